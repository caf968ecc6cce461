// Sanitizes text from a student's program for all result formats. Each format's writer adds its own escaping.

import { stripVTControlCharacters } from 'node:util';
import type { TestResult } from './report.ts';

/** The text in one line, at most about `limit` characters. */
export const sanitizeLine = (text: string, limit = 300): string =>
  sanitizeLines(text, limit).replace(/\s+/gu, ' ');

/**
 * The text in lines that end with `\n`, at most about `limit` characters, and a note of what was left out. Without
 * terminal sequences, and with `\ufffd` for every character that a format could not hold or a reader would not see.
 */
export function sanitizeLines(text: string, limit = 16_000): string {
  const left = text.length - limit;
  const kept = stripVTControlCharacters(left > 0 ? text.slice(0, limit) : text)
    .replace(/\r\n?|[\v\f\u0085\u2028\u2029]/gu, '\n')
    .replace(unprintable, '\ufffd');
  const safe = escapeWorkflowCommands(kept).trimEnd();
  return left > 0 ? `${safe}\n… and ${left} more characters` : safe;
}

/** Control characters but `\t` and `\n`, lone surrogates, non-characters, and what turns the writing direction. */
const unprintable = /(?![\t\n])[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}\p{Bidi_Control}]/gu;

/** GitHub Actions obeys `::` at the start of a printed line, whatever spaces precede it, and `##[` anywhere. */
const escapeWorkflowCommands = (text: string): string =>
  text.replace(/^([^\S\n]*):(?=:)/gmu, '$1: ').replaceAll('##[', '# #[');

/** A test's verdict, location, details, and notes as one text. The details are cut at about `limit` characters. */
export function explainTest(test: TestResult, limit?: number): string {
  const { verdict, finding, details } = test;
  // The details of a blamed rule or an exception already give the location.
  const hasLocation = finding !== undefined || details.includes(`${test.file}:${test.line}`);
  const head = [sanitizeLine(verdict), ...(hasLocation ? [] : placeLines(test))].join('\n');
  return [head, sanitizeLines(details, limit), ...formatTestNotes(test)]
    .filter((part) => part !== '')
    .join('\n\n');
}

/** A test's label in a list: `Voting: one vote a term (2 of 2)`. */
export const formatNameWithPoints = ({ name, points, maxPoints }: TestResult): string =>
  `${sanitizeLine(name)} (${points} of ${maxPoints})`;

export const formatTestNotes = ({ notes = [] }: TestResult): string[] =>
  notes.map((note) => `Note: ${sanitizeLine(note, 1000)}`);

function placeLines({ file, line }: TestResult): string[] {
  if (file === undefined) return [];
  return [`Place: ${sanitizeLine(file)}${line === undefined ? '' : `:${line}`}`];
}
