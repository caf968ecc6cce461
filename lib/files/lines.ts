// Splits a log file into lines while it is being read, so that a huge file need not fit in memory.
// It accepts any line endings, and works in Node.js and in a browser.

import { decodeChunks } from './decode.ts';

/** A file or a pipe. Each call of `lines` reads it from the start, in batches of lines. */
export interface LineSource {
  readonly name: string;
  lines(): AsyncIterable<readonly string[]>;
}

/** Thrown for input that cannot be checked. The message says why, and what to do. */
export class UnusableLog extends Error {}

/**
 * This is half of what a string can hold. The limit is generous, because a student's program that
 * the `stress` command tests may print many megabytes in one line.
 */
export const maxLineLength = 256 * 2 ** 20;

export const createLineTooLongError = (name: string, line: number): UnusableLog =>
  new UnusableLog(
    `Line ${line} of ${name} is longer than ${maxLineLength / 2 ** 20} MB. Expected a log with one event per line.`,
  );

/** CR CR LF counts as one ending, because Windows turns CR LF into that in text mode. */
const lineEnding = /\r{0,2}\n|\r/;

/**
 * Yields the lines of a file, a batch for each chunk of bytes. If reading fails, the error is
 * thrown after the last line that could be read. Throws UnusableLog if a line is too long, and
 * UndecodableFile if the bytes can't be decoded.
 */
export async function* readLineBatches(
  bytes: AsyncIterable<Uint8Array>,
  name = 'the log',
): AsyncGenerator<readonly string[]> {
  // The unfinished line is kept apart from new text, so that it is not searched again and again.
  let unfinishedLine = '';
  // Up to two CRs at the end of a chunk wait for the LF that may begin the next chunk.
  let pendingCrs = '';
  let lineCount = 0;

  try {
    for await (const chunk of decodeChunks(bytes, name)) {
      const text = pendingCrs + chunk;
      pendingCrs = trailingCrsOf(text);

      // Splitting at a string is faster than at a pattern, and most text has no CR.
      const separator = text.includes('\r') ? lineEnding : '\n';
      const lines = text.slice(0, text.length - pendingCrs.length).split(separator);
      lines[0] = unfinishedLine + lines[0];
      if (lines[0].length > maxLineLength) {
        // Keep the `finally` block from yielding the overlong line.
        unfinishedLine = '';
        pendingCrs = '';
        throw createLineTooLongError(name, lineCount + 1);
      }

      unfinishedLine = lines.pop() ?? '';
      lineCount += lines.length;
      yield lines;
    }
  } finally {
    // The last line is yielded here, so that the caller gets it even if reading has failed. It may
    // lack a line ending, or be an empty line that ends with a CR.
    if (unfinishedLine !== '' || pendingCrs !== '') yield [unfinishedLine];
  }
}

function trailingCrsOf(text: string): string {
  if (text.endsWith('\r\r')) return '\r\r';
  return text.endsWith('\r') ? '\r' : '';
}

/** Whether a file starts with the two magic bytes of gzip. */
export const isGzipped = (start: Uint8Array): boolean => start[0] === 0x1f && start[1] === 0x8b;

/** Returns undefined if the text is not valid JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
