// Reads a user's file into memory, unless it is too large.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { describeFileTooLarge } from './saved-text.ts';

/** Its message has the limit and the size, but not the name of the file. */
export class FileTooLarge extends Error {}

export function readFileWithLimit(file: string, maxBytes: number): Buffer {
  const descriptor = openSync(file, 'r');
  try {
    const { size } = fstatSync(descriptor);
    if (size > maxBytes) throw new FileTooLarge(describeFileTooLarge(maxBytes, size));
    // A pipe or a device doesn't tell its size, and may never end.
    let bytes = Buffer.allocUnsafe(size + 1);
    let length = 0;
    while (length <= maxBytes) {
      if (length === bytes.length) {
        bytes = Buffer.concat([bytes], Math.min(2 * length, maxBytes + 1));
      }
      const count = readSync(descriptor, bytes, length, bytes.length - length, null);
      if (count === 0) return bytes.subarray(0, length);
      length += count;
    }
    throw new FileTooLarge(describeFileTooLarge(maxBytes));
  } finally {
    closeSync(descriptor);
  }
}
