// Reads a JSON file that a person edits.

import { readFileSync } from 'node:fs';
import type * as Jsonc from 'jsonc-parser';
import { savedText } from '../saved-text.ts';
import { UsageError } from './flags.ts';

/** Its value. Throws UsageError with the line of a syntax error. */
export function readJson(path: string, shownAs = path): unknown {
  const text = savedText(readFileSync(path));
  try {
    return JSON.parse(text);
  } catch {
    throw new UsageError(`${shownAs}:${syntaxErrorIn(text)}`);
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
