// Reads a JSON file that a person edits.

import type * as Jsonc from 'jsonc-parser';
import { savedText } from '../saved-text.ts';
import { FileTooLarge, readWhole } from '../whole-file.ts';
import { UsageError } from './flags.ts';

/** This leaves room for the stored results of a large class. */
const maxBytes = 100_000_000;

/** Its value. Throws UsageError with the line of a syntax error. */
export function readJson(path: string, shownAs = path): unknown {
  const text = readText(path, shownAs);
  try {
    return JSON.parse(text);
  } catch {
    throw new UsageError(`${shownAs}:${syntaxErrorIn(text)}`);
  }
}

function readText(path: string, shownAs: string): string {
  try {
    return savedText(readWhole(path, maxBytes));
  } catch (error) {
    throw error instanceof FileTooLarge ? new UsageError(`${shownAs}: ${error.message}.`) : error;
  }
}

/** `3: this is not valid JSON (comma expected).` JSON.parse often doesn't say where. */
function syntaxErrorIn(text: string): string {
  const { parse, printParseErrorCode } = require('jsonc-parser') as typeof Jsonc;
  const errors: Jsonc.ParseError[] = [];
  parse(text, errors, { disallowComments: true });
  const [first] = errors;
  const before = text.slice(0, first?.offset).trimEnd();
  if (before.endsWith(',') && /[\]}]/.test(text.charAt(first?.offset ?? 0)))
    return `${before.split('\n').length}: this is not valid JSON (remove the last comma).`;
  const words = first && printParseErrorCode(first.error).replace(/\B(?=[A-Z])/g, ' ');
  const line = text.slice(0, first?.offset).split('\n').length;
  return `${line}: this is not valid JSON${words ? ` (${words.toLowerCase()})` : ''}.`;
}
