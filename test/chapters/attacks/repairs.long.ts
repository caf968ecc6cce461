// The measurement in docs/grader.md.

import test from 'tape';
import { countRepairs } from './repairs.ts';

test('each of the last four repairs of chapter 3 raises the points, in any order', async (t) => {
  t.deepEqual(await countRepairs('03-voting', 4), { falls: [], stays: 0, rises: 32 });
});
