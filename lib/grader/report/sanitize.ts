// A student's program can influence the text of a report, and could use it to control a terminal,
// send commands to GitHub Actions, or flood the output. This file makes such text safe for every
// report format, and has the pieces of text that the formats share. Each adds its own escaping.

import { stripVTControlCharacters } from 'node:util';
import type { TestResult } from './report.ts';
import { isPassed, isWaiting } from './report.ts';

/** Like `sanitizeLines`, but collapses all whitespace, so that the result is one line. */
export const sanitizeLine = (text: string, limit = 300): string =>
  sanitizeLines(text, limit).replace(/\s+/gu, ' ');

/**
 * Cuts the text at `limit` characters, and adds a note of how many were left out. Removes terminal
 * sequences, turns every kind of line break into `\n`, and puts `\ufffd` in place of each character
 * that a format could not hold or a reader would not see.
 */
export function sanitizeLines(text: string, limit = 16_000): string {
  const excess = text.length - limit;
  const printable = stripVTControlCharacters(excess > 0 ? text.slice(0, limit) : text)
    .replace(/\r\n?|[\v\f\u0085\u2028\u2029]/gu, '\n')
    .replace(unprintable, '\ufffd');
  const safe = escapeWorkflowCommands(printable).trimEnd();
  return excess > 0 ? `${safe}\n… and ${excess} more characters` : safe;
}

/**
 * Matches control characters other than `\t` and `\n`, lone surrogates, noncharacters, and the
 * characters that change the writing direction.
 */
const unprintable = /(?![\t\n])[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}\p{Bidi_Control}]/gu;

/**
 * GitHub Actions obeys `::` at the start of a printed line, even after spaces, and `##[` anywhere.
 * So `::error` becomes `: :error`, and `##[error]` becomes `# #[error]`.
 */
const escapeWorkflowCommands = (text: string): string =>
  text.replace(/^([^\S\n]*):(?=:)/gmu, '$1: ').replaceAll('##[', '# #[');

/** Joins a test's verdict, location, details, and notes. `limit` applies to the details. */
export function explainTest(test: TestResult, limit?: number): string {
  const { verdict, finding, details } = test;
  // The details of a blamed rule or an exception already give the location.
  const blamesRule = finding !== undefined;
  const isLocationInDetails = blamesRule || details.includes(`${test.file}:${test.line}`);
  const locationLines = isLocationInDetails ? [] : formatLocationLines(test);
  const head = [sanitizeLine(verdict), ...locationLines].join('\n');
  return [head, sanitizeLines(details, limit), ...formatTestNotes(test)]
    .filter((part) => part !== '')
    .join('\n\n');
}

export const formatTestPoints = ({ points, maxPoints }: TestResult): string =>
  `(${points} of ${maxPoints})`;

/** The mark before a test that has run. Only a mistake gets a cross. */
export function markOf(test: TestResult): string {
  if (isPassed(test)) return '✓';
  return isWaiting(test) ? '○' : '✗';
}

/**
 * A test's name for a reader that knows only passes and failures. It would put a cross beside "Is
 * safe" for a node that was never unsafe, so the name has to say that the test only waits.
 */
export const formatNameWithWaiting = (test: TestResult): string =>
  `${isWaiting(test) ? '[waiting] ' : ''}${sanitizeLine(test.name)}`;

/** A test's label in a list: `Voting: one vote a term (2 of 2)`. */
export const formatNameWithPoints = (test: TestResult): string =>
  `${sanitizeLine(test.name)} ${formatTestPoints(test)}`;

export const formatTestNotes = ({ notes = [] }: TestResult): string[] =>
  notes.map((note) => `Note: ${sanitizeLine(note, 1000)}`);

function formatLocationLines({ file, line }: TestResult): string[] {
  if (file === undefined) return [];
  return [`Place: ${sanitizeLine(file)}${line === undefined ? '' : `:${line}`}`];
}
