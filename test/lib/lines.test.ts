// A file gives the same lines, wherever its chunks end.

import test from 'tape';
import { readLineBatches } from '../../lib/lines.ts';
import { longTest } from '../tiers.ts';

async function read(bytes: Uint8Array, size: number): Promise<string[]> {
  async function* chunks() {
    for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
  }
  const lines: string[] = [];
  for await (const some of readLineBatches(chunks())) lines.push(...some);
  return lines;
}

test('every line ending and encoding gives the same lines in chunks of any size', async (t) => {
  const lines = ['a', 'ü€', 'last'];
  for (const ending of ['\n', '\r\n', '\r', '\r\r\n'])
    for (const encoding of ['utf8', 'utf16le'] as const) {
      const bytes = Buffer.from(
        `\ufeff${lines.join(ending)}${ending === '\r' ? '' : ending}`,
        encoding,
      );
      const sizes = [1, 2, 3, 5, 100];
      t.deepEqual(
        await Promise.all(sizes.map((size) => read(bytes, size))),
        sizes.map(() => lines),
        `${JSON.stringify(ending)} in ${encoding}`,
      );
    }
  t.deepEqual(await read(Buffer.from('a\r\rb\r'), 1), ['a', '', 'b']);
  t.deepEqual(await read(Buffer.from('a'), 1), ['a']);
});

longTest('a line of many megabytes is read whole', async (t) => {
  const lines = await read(Buffer.from(`${'x'.repeat(40e6)}\nb`), 1 << 16);
  t.deepEqual(
    lines.map(({ length }) => length),
    [40e6, 1],
  );
});
