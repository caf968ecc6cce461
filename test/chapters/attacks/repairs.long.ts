// Checks the claim in docs/scoring.md that fixing a bug in chapter 3 raises the points. The bugs are
// those of the simulated student in students/03-voting.ts, and a repair is the fix of one of them.

import test from 'tape';
import { countRepairs } from './repairs.ts';

test('each of the last four repairs of chapter 3 raises the points, in any order', async (t) => {
  const repairCount = 4;
  // Each repair can be made after any subset of the other three.
  const caseCount = repairCount * 2 ** (repairCount - 1);

  const effectsOnPoints = await countRepairs('03-voting', repairCount);

  t.deepEqual(effectsOnPoints, { falls: [], stays: 0, rises: caseCount });
});
