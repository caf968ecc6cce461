// Recognizes and reads a student's source files. On the way to us, browsers, editors, and course
// platforms rename them (`exercise (1).ts.txt`), and students save them in the wrong format.

import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { decodeSavedText, UndecodableFile } from '../../../lib/files/decode.ts';
import {
  maxSourceBytes,
  maxSourceCharacters,
  sourceLimitText,
  stripMarkdownFence,
} from '../../../lib/files/saved-text.ts';
import type { SubmissionFile } from '../../../lib/student-code/submitted.ts';
import { sourceExtensionPattern } from '../../../lib/exercise/imports.ts';
import type { IntakeFile } from './items.ts';
import { NeedsRepairError, NotRunError, SubmissionRefusedError } from './items.ts';

/** Whether a file is TypeScript or JavaScript. An exercise may have lost its extension. */
export const isScriptFileName = (name: string): boolean =>
  (sourceExtensionPattern.test(name) && !/\.d\.ts$/i.test(name)) ||
  /^exercise[^.]*(\.txt)?$/i.test(name);

/** Returns a script's name in lowercase, without extensions: `exercise` for `Exercise.TS`. */
export const stemOf = (name: string): string =>
  name
    .replace(sourceExtensionPattern, '')
    .replace(/\.txt$/i, '')
    .toLowerCase();

/**
 * Returns the stem without what browsers, file managers, and Canvas add to the name of a copy. It
 * is `util` for `util (1)`, `util-<UUID>`, `util-2`, `util copy 2`, and `util - Copy`.
 */
export const originalStemOf = (name: string): string =>
  stemOf(name).replace(
    /( ?\(\d+\)|-[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|-\d+|( -)? copy( \d+)?)+$/,
    '',
  );

export const isNameOfCopy = (name: string): boolean => stemOf(name) !== originalStemOf(name);

/** Throws NeedsRepairError if the bytes can't be decoded, because their code may be correct. */
export function decodeSubmittedText(bytes: Uint8Array, name: string): string {
  try {
    return decodeSavedText(bytes, sanitizeLine(name));
  } catch (error) {
    throw error instanceof UndecodableFile ? new NeedsRepairError(error.message) : error;
  }
}

/**
 * Reads a file's code, and labels it with `name` for messages. If the student's file is unusable,
 * the result has an empty text and a `problem`. Throws NotRunError if it can't be decoded.
 */
export async function readSubmittedFile(file: IntakeFile, name: string): Promise<SubmissionFile> {
  const unusable = (problem: string) => ({ name, text: '', problem });
  const tooLong = unusable(`${file.name} is too long: ${sourceLimitText}`);
  if (file.bytes > maxSourceBytes) return tooLong;

  try {
    const text = decodeSubmittedText(await file.read(), name || file.name);
    if (text.length > maxSourceCharacters) return tooLong;

    // RTF, PDF, and zip files (such as .docx) begin like this.
    if (/^(\{\\rtf|%PDF|PK\p{Cc})/u.test(text)) {
      return unusable(
        `${file.name} is a document or an archive, not a source file; save the code as plain text`,
      );
    }

    const code = stripMarkdownFence(text);
    return code === undefined
      ? unusable(
          `${file.name} contains several Markdown code blocks; the file must contain only the code`,
        )
      : { name, text: code };
  } catch (error) {
    if (error instanceof NotRunError) throw error;
    if (error instanceof SubmissionRefusedError) return unusable(error.message.replace(/\.$/, ''));
    throw error;
  }
}

/**
 * Reads a file's code only to tell what kind of file it is, so an unrelated file must not stop the
 * grading. UTF-16 without a byte order mark is close enough to ASCII once its zero bytes are gone.
 */
export async function peekAtSubmittedFile(file: IntakeFile): Promise<SubmissionFile> {
  try {
    return await readSubmittedFile(file, file.name);
  } catch (error) {
    if (!(error instanceof NotRunError)) throw error;
    const text = (await file.read()).toString('latin1').replaceAll('\0', '');
    return { name: file.name, text, problem: error.message };
  }
}
