// Records a run as docs/api.md tells the user of an exercise to.

import test from 'tape';
import { record, solution } from '../../../apps/api/index.ts';
import * as exercise from '../../../chapters/03-voting/exercise.ts';

const options = { nodes: ['A', 'B', 'C'] };

test("whoever records an exercise's default export is told to import its node by name", async (t) => {
  // Such an import gives undefined in CommonJS, and all exports in an ES module.
  for (const imported of [undefined, exercise])
    t.throws(() => record(imported, options, () => {}), /import \{ voting \}/);
  t.equal(record(exercise.voting, options, () => {}).header.chapter, '03-voting');
});

test('deliver returns what one handler did', async (t) => {
  record(solution(3), options, (run) => {
    run.timeout('A');
    const { before, after, effects } = run.deliver('RequestVote', 'A', 'B');
    t.deepEqual([before.votedFor, after.votedFor], [null, 'A']);
    t.ok(effects.some(({ message }) => message?.voteGranted));
  });
});
