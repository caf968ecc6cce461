// The tally of many runs of the course's tests decides the exit code of `stress --tests`.

import test from 'tape';
import { CourseTestTally } from '../../../../apps/stress/virtual/test-tally.ts';

const passedRun = {
  ending: { reason: 'done' },
  breaksRule: false,
  hasAdvice: false,
  hasHiddenRules: false,
};

/** Tallies one passed run for each number of checked rules. Its seed is its position. */
function tallyPassedRuns(...ruleCounts) {
  const tally = new CourseTestTally();
  for (const [seed, rules] of ruleCounts.entries()) {
    tally.add({ test: 'TestBasic', seed }, { ...passedRun, rules });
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

test('passed tests are undecided if an unknown name kept a rule off in one run, which is shown', async (t) => {
  const tally = new CourseTestTally();

  tally.add({ test: 'TestBasic', seed: 0 }, { ...passedRun, rules: 9, hasHiddenRules: true });
  tally.add({ test: 'TestBasic', seed: 1 }, { ...passedRun, rules: 4 });

  t.deepEqual([tally.verdict, tally.chosen.seed], ['undecided', 0]);
  t.match(tally.counts, /^unknown names kept rules from being checked in 1 of 2 runs/);
});
