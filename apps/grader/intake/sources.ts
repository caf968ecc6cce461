// Recognizes source files by their names, however they were renamed on the way, and reads them.

import {
  maxSourceBytes,
  maxSourceCharacters,
  savedText,
  sourceLimit,
  unfenced,
} from '../../../lib/saved-text.ts';
import type { OwnFile } from '../../../lib/grader/sandbox/submitted.ts';
import { sourceExtension } from '../../../lib/exercise/imports.ts';
import type { File } from './items.ts';
import { Refused } from './items.ts';

export const isSource = (name: string): boolean =>
  (sourceExtension.test(name) && !/\.d\.ts$/i.test(name)) || /^exercise[^.]*(\.txt)?$/i.test(name);

/** `exercise` for `Exercise.TS`. */
export const stemOf = (name: string): string =>
  name
    .replace(sourceExtension, '')
    .replace(/\.txt$/i, '')
    .toLowerCase();

/** The same without what browsers, file managers, and Canvas add to the name of a copy: `util (1)`, `util copy`, `util-2`, or a UUID. */
export const originalStemOf = (name: string): string =>
  stemOf(name).replace(
    /( ?\(\d+\)|-[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|-\d+|( -)? copy( \d+)?)+$/,
    '',
  );

export const isCopy = (name: string): boolean => stemOf(name) !== originalStemOf(name);

export async function readSource(file: File, name: string): Promise<OwnFile> {
  const unusable = (problem: string) => ({ name, text: '', problem });
  const tooLong = unusable(`${file.name} is too long: ${sourceLimit}`);
  if (file.bytes > maxSourceBytes) return tooLong;
  try {
    const text = savedText(await file.read());
    if (text.length > maxSourceCharacters) return tooLong;
    if (/^(\{\\rtf|%PDF|PK\p{Cc})/u.test(text))
      return unusable(`${file.name} is a document or an archive; save the code as plain text`);
    const code = unfenced(text);
    return code === undefined
      ? unusable(`${file.name} has several blocks of Markdown; save only the code`)
      : { name, text: code };
  } catch (error) {
    if (error instanceof Refused) return unusable(error.message.replace(/\.$/, ''));
    throw error;
  }
}
