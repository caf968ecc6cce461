// The tally of many runs of the course's tests decides the exit code of `stress --tests`.

import test from 'tape';
import { CourseTestTally } from '../../../../apps/stress/virtual/test-tally.ts';

/** Tallies one passed run for each number of checked rules. Its seed is its position. */
function tallyPassedRuns(...ruleCounts) {
  const tally = new CourseTestTally();
  for (const [seed, rules] of ruleCounts.entries()) {
    const outcome = { rules, ending: { reason: 'done' }, breaksRule: false, hasAdvice: false };
    tally.add({ test: 'TestBasic', seed }, outcome);
  }
  return tally;
}

test('passed tests are undecided if no message rule could be checked in any run', async (t) => {
  t.equal(tallyPassedRuns(0, 0).verdict, 'undecided');
});

test('if only some passed runs could be checked, the verdict holds, and one of those is shown', async (t) => {
  const { verdict, chosen } = tallyPassedRuns(13, 0);

  t.deepEqual([verdict, chosen.seed], ['holds', 0]);
});
