// Reads a user's file into memory, unless it is too large. The file may also be a pipe or a device,
// which reports no size and may never end, so the limit is enforced while reading, too.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { describeFileTooLarge } from './saved-text.ts';

/** The message gives the limit and the size. The caller has to add the name of the file. */
export class FileTooLarge extends Error {}

export function readFileWithLimit(file: string, maxBytes: number): Buffer {
  const descriptor = openSync(file, 'r');
  try {
    const { size } = fstatSync(descriptor);
    if (size > maxBytes) throw new FileTooLarge(describeFileTooLarge(maxBytes, size));

    // The buffer has a spare byte, which reveals a file that is longer than its reported size.
    let bytes = Buffer.allocUnsafe(size + 1);
    let length = 0;
    while (length <= maxBytes) {
      if (length === bytes.length) {
        const grownSize = Math.min(2 * length, maxBytes + 1);
        bytes = Buffer.concat([bytes], grownSize);
      }
      const bytesRead = readSync(descriptor, bytes, length, bytes.length - length, null);
      if (bytesRead === 0) return bytes.subarray(0, length);
      length += bytesRead;
    }
    throw new FileTooLarge(describeFileTooLarge(maxBytes));
  } finally {
    closeSync(descriptor);
  }
}
