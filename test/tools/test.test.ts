// `npm test` must not take a broken run for a good one.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { runFiles } from '../../tools/test.ts';
import { emptyFolder } from '../apps/database/folders.ts';

test('a test file that ends its process counts as a failed test', async (t) => {
  const file = join(emptyFolder(t), 'quits.ts');
  writeFileSync(file, 'process.exit(0);');
  const printed: string[] = [];
  const counts = await runFiles([file], (text) => printed.push(text));
  t.deepEqual(counts, { passed: 0, failed: 1 });
  t.match(printed.join(''), /quits\.ts\nnot ok/, 'and is named');
});
