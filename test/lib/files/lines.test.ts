// `readLineBatches` splits a file into lines while its bytes arrive in chunks. The lines must be
// the same wherever the chunks end, even in the middle of a character or of a line ending.

import test from 'tape';
import { readLineBatches } from '../../../lib/files/lines.ts';
import { longTest } from '../../tiers.ts';

async function readLines(bytes, { chunkSize }) {
  async function* chunks() {
    for (let at = 0; at < bytes.length; at += chunkSize) yield bytes.subarray(at, at + chunkSize);
  }

  const lines = [];
  for await (const batch of readLineBatches(chunks())) lines.push(...batch);
  return lines;
}

test('every line ending and encoding gives the same lines in chunks of any size', async (t) => {
  const lines = ['a', 'ü€', 'last'];
  const byteOrderMark = '\ufeff';
  const chunkSizes = [1, 2, 3, 5, 100];

  // In text mode, Windows turns \r\n into \r\r\n.
  for (const ending of ['\n', '\r\n', '\r', '\r\r\n']) {
    for (const encoding of ['utf8', 'utf16le'] as const) {
      // With \r, this also covers a last line that has no ending.
      const lastEnding = ending === '\r' ? '' : ending;
      const bytes = Buffer.from(byteOrderMark + lines.join(ending) + lastEnding, encoding);

      const results = await Promise.all(
        chunkSizes.map((chunkSize) => readLines(bytes, { chunkSize })),
      );

      const expected = chunkSizes.map(() => lines);
      t.deepEqual(results, expected, `${JSON.stringify(ending)} in ${encoding}`);
    }
  }
});

test('two CRs without an LF enclose an empty line, and a final CR adds none', async (t) => {
  const lines = await readLines(Buffer.from('a\r\rb\r'), { chunkSize: 1 });

  t.deepEqual(lines, ['a', '', 'b']);
});

test('a file of one byte is read, although it is too short to show its encoding', async (t) => {
  const lines = await readLines(Buffer.from('a'), { chunkSize: 1 });

  t.deepEqual(lines, ['a']);
});

longTest('a line of 40 megabytes is read whole', async (t) => {
  const bytes = Buffer.from(`${'x'.repeat(40e6)}\nb`);

  const lines = await readLines(bytes, { chunkSize: 64 * 1024 });

  const lengths = lines.map(({ length }) => length);
  t.deepEqual(lengths, [40e6, 1]);
});
