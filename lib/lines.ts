// Splits a file into lines while it is read, in Node and in a browser.

import { detectEncoding } from './saved-text.ts';

/** A file or a pipe. It can be read more than once. */
export interface LineSource {
  readonly name: string;
  lines(): AsyncIterable<readonly string[]>;
}

/** Input that cannot be checked. The message says why, and what to do. */
export class UnusableLog extends Error {}

/** Half of what a string can hold. A lab under `stress` may print many megabytes in one line. */
export const maxLineLength = 256 * 2 ** 20;

export const createLineTooLongError = (name: string, line: number): UnusableLog =>
  new UnusableLog(
    `Line ${line} of ${name} is longer than ${maxLineLength / 2 ** 20} MB. Expected a log with one event in each line.`,
  );

/** CR CR LF is one ending: Windows makes it of a CR LF that is written as text. */
const lineEnding = /\r{0,2}\n|\r/;

/**
 * The lines of a file, many at a time. If reading fails, it throws only after the last line that could be read. A line that is too
 * long throws UnusableLog.
 */
export async function* readLineBatches(
  bytes: AsyncIterable<Uint8Array>,
  name = 'the log',
): AsyncGenerator<readonly string[]> {
  // The line that has begun is never searched again, and a CR waits for the LF that may follow it.
  let rest = '';
  let held = '';
  let count = 0;
  try {
    for await (const decoded of textOf(bytes)) {
      const text = held + decoded;
      held = /\r*$/.exec(text.slice(-2))?.[0] ?? '';
      const lines = text
        .slice(0, text.length - held.length)
        .split(text.includes('\r') ? lineEnding : '\n');
      lines[0] = rest + lines[0];
      if (lines[0].length > maxLineLength) {
        [rest, held] = ['', ''];
        throw createLineTooLongError(name, count + 1);
      }
      rest = lines.pop() ?? '';
      count += lines.length;
      yield lines;
    }
  } finally {
    if (rest !== '' || held !== '') yield [rest];
  }
}

/** The first two bytes tell the encoding. */
async function* textOf(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let start = new Uint8Array();
  for await (const chunk of bytes) {
    if (decoder) {
      yield decoder.decode(chunk, { stream: true });
      continue;
    }
    const before = start;
    start = new Uint8Array(before.length + chunk.length);
    start.set(before);
    start.set(chunk, before.length);
    if (start.length < 2) continue;
    decoder = new TextDecoder(detectEncoding(start));
    yield decoder.decode(start, { stream: true });
  }
  if (!decoder) yield new TextDecoder().decode(start);
}

/** True if a file begins like one that gzip has written. */
export const isGzipped = (start: Uint8Array): boolean => start[0] === 0x1f && start[1] === 0x8b;

/** What a line of JSON says, or undefined if it is none. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
