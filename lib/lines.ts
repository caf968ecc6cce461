// Splits a file into lines while it is read, in Node and in a browser.

import { savedText } from './saved-text.ts';

/** A file or a pipe. It can be read more than once. */
export interface Source {
  readonly name: string;
  lines(): AsyncIterable<readonly string[]>;
}

/** Input that cannot be checked. The message says why, and what to do. */
export class UnusableLog extends Error {}

/** The lines of a file, many at a time. If reading fails, it throws only after the last line that could be read. */
export async function* linesOf(
  bytes: AsyncIterable<Uint8Array>,
): AsyncGenerator<readonly string[]> {
  const decoder = new TextDecoder();
  const start: number[] = [];
  // UTF-16 comes from a Windows shell or an editor, so it is small enough to be decoded at once.
  const wide: Uint8Array[] = [];
  let rest = '';
  try {
    for await (const chunk of bytes) {
      start.push(...chunk.subarray(0, 2 - start.length));
      if (start.some((byte) => byte === 0 || byte >= 0xfe)) {
        wide.push(chunk);
        continue;
      }
      const text = rest + decoder.decode(chunk, { stream: true });
      const lines = text.split(text.includes('\r') ? /\r?\n/ : '\n');
      rest = lines.pop() ?? '';
      yield lines;
    }
  } finally {
    if (wide.length > 0) yield savedText(joined(wide)).replace(/\n$/, '').split('\n');
    else if (rest !== '') yield [rest];
  }
}

function joined(chunks: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    all.set(chunk, at);
    at += chunk.length;
  }
  return all;
}

/** True if a file begins like one that gzip has written. */
export const isGzipped = (start: Uint8Array): boolean => start[0] === 0x1f && start[1] === 0x8b;
