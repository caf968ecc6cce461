// Reads a user's text file from the disk.

import { readFileSync, statSync } from 'node:fs';
import { decodeSavedText } from './decode.ts';

/** Returns the text with `\n` for every line ending. Throws UndecodableFile, or a system error. */
export const readSavedText = (path: string): string => decodeSavedText(readFileSync(path), path);

/**
 * For a caller that can do without the text. Returns an empty string if the path is not a file that
 * can be read and decoded. For example, an editor may remove a file briefly while it saves.
 */
export function readSavedTextOrEmpty(path: string): string {
  try {
    return statSync(path).isFile() ? readSavedText(path) : '';
  } catch {
    return '';
  }
}
