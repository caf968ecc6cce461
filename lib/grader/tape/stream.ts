// Creates a stream to which tape can write its TAP output, so that a callback gets the text.

import { Writable } from 'node:stream';

/** The stream never asks tape to pause, because tape prints its totals while the process exits. */
export const createTapStream = (print: (text: string) => void): Writable =>
  new Writable({
    decodeStrings: false,
    highWaterMark: Number.MAX_SAFE_INTEGER,
    write(text: string, _, done) {
      print(text);
      done();
    },
  });
