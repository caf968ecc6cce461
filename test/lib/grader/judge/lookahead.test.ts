// A grading can have several stages, such as the capstone's milestones. While a run is played for
// one stage, a `Lookahead` checks it for the later stages, too, so that they can skip it. Such a
// run is "shared". Each stage must still get the verdict that it would get alone.

import test from 'tape';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { everyStep } from '../../../../lib/checks/property.ts';
import { unsafe } from '../../../../lib/checks/stakes.ts';
import { fixedRun } from '../../../../lib/chapter/graded-run.ts';
import { rubricOf } from '../../../../lib/chapter/rubric.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { Lookahead } from '../../../../lib/grader/judge/lookahead.ts';
import { Precheck } from '../../../../lib/grader/judge/precheck.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { forgettingTimer, loaded, nodeAfter } from '../../../chapters/capstone/partial.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const voting = chapterNamed('03-voting');

/** In run 0, nothing happens. In run 1, A becomes a candidate, and crashes if nodes can restart. */
const twoRuns = {
  name: 'two-runs',
  runs: 2,
  nodes: () => ['A', 'B', 'C'],
  play(run, seed, abilities) {
    if (seed === 0) return;
    run.timeout('A');
    if (abilities.restarts) run.crash('A');
  },
};

/** A stage with only those two runs, chapter 3's checks, and any further abilities or checks. */
const stageWith = (additions = {}) => ({
  ...voting,
  scenariosFrom: [],
  rubric: rubricOf([{ runs: [fixedRun(twoRuns)], checks: voting.rubric.checks }, additions], {
    idea: [],
  }),
});

/** A stage with a further safety check. `breaks` returns two facts if a step violates it. */
const stageThatChecks = (breaks) =>
  stageWith({ checks: [unsafe(everyStep({ name: 'Odd', paper: '', says: '', breaks }), 'Harm.')] });

/** Only run 1 violates this. */
const forbidsCandidates = ({ state }) =>
  state.role === 'candidate' ? ['one', 'other'] : undefined;

/**
 * Judges our node for the first stage. Returns the numbers of the runs that the later stage may
 * skip, and the failure of the first stage, if any.
 */
function judgeFirstStage({ first = stageWith(), later }) {
  const lookahead = new Lookahead([later], 1);
  const verdict = computeVerdict(first, voting.node, 1, { lookahead });
  return {
    sharedRuns: lookahead.listPassedRuns(0)[0].places,
    failure: verdict.unsafe ?? verdict.contract ?? verdict.exhausted,
  };
}

test('both runs are shared if the stages differ in an ability that the script ignores', (t) => {
  const later = stageWith({ abilities: { repairs: true } });

  const { sharedRuns, failure } = judgeFirstStage({ later });

  t.deepEqual([sharedRuns, failure], [[0, 1], undefined]);
  t.end();
});

test('a run is not shared if it depends on an ability in which the stages differ', (t) => {
  const later = stageWith({ abilities: { restarts: true } });

  const { sharedRuns, failure } = judgeFirstStage({ later });

  t.deepEqual([sharedRuns, failure], [[0], undefined]);
  t.end();
});

test('a run that fails only in a later stage is not shared, and costs nothing now', (t) => {
  const throwsAtCandidates = (step) => forbidsCandidates(step) && step.nothing.here;
  const cases = [
    { why: 'run 1 violates a check', later: stageThatChecks(forbidsCandidates), expected: [0] },
    { why: 'a check throws in run 1', later: stageThatChecks(throwsAtCandidates), expected: [0] },
    {
      why: 'the later stage requires a log, which the node lacks in both runs',
      later: { ...stageWith(), node: chapterNamed('04-replication').node },
      expected: [],
    },
  ];

  for (const { why, later, expected } of cases) {
    const { sharedRuns, failure } = judgeFirstStage({ later });

    t.deepEqual([sharedRuns, failure], [expected, undefined], why);
  }
  t.end();
});

test('a run is not shared if a violation in the first stage has stopped its checks', (t) => {
  const first = stageThatChecks(forbidsCandidates);

  const { sharedRuns } = judgeFirstStage({ first, later: stageWith() });

  t.deepEqual(sharedRuns, [0]);
  t.end();
});

test("a shared run is not skipped if earlier stages have used over half of the node's limits", (t) => {
  const stageUsing30Percent = { places: [0], shareUsed: 0.3 };
  const afterOneStage = new Precheck({ passed: [stageUsing30Percent] });
  const afterTwoStages = new Precheck({ passed: [stageUsing30Percent, stageUsing30Percent] });

  const maySkipAt30 = afterOneStage.advanceAndMaySkip(0);
  const maySkipAt60 = afterTwoStages.advanceAndMaySkip(0);

  t.deepEqual([maySkipAt30, maySkipAt60], [true, false]);
  t.end();
});

/** Judges a node, which may skip the `passed` runs. Returns the results without their timings. */
function judgeAndCountRuns(milestone, node, passed) {
  let runs = 0;
  const options = { precheck: new Precheck({ passed }), beforeRun: () => runs++ };
  const results = buildTestResults(milestone, computeVerdict(milestone, node, 1, options));
  return { runs, results: results.map((result) => ({ ...result, milliseconds: 0 })) };
}

longTest('"Commit safely" plays fewer runs after "Repair", and has the same results', (t) => {
  const [, , repair, commitSafely] = milestones;
  // Two sources that fail "Commit safely", the fourth milestone.
  const withThreeMilestones = nodeAfter(3);
  const withFourAndTimerBug = forgettingTimer(nodeAfter(4));

  for (const text of [withThreeMilestones, withFourAndTimerBug]) {
    const node = loaded(text);
    const lookahead = new Lookahead([commitSafely], 1);
    computeVerdict(repair, node, 1, { lookahead });
    const passedInRepair = lookahead.listPassedRuns(0);

    const alone = judgeAndCountRuns(commitSafely, node, []);
    const afterRepair = judgeAndCountRuns(commitSafely, node, passedInRepair);

    t.ok(alone.results.some(({ status }) => status === 'failed'));
    t.deepEqual(afterRepair.results, alone.results);
    t.ok(afterRepair.runs < alone.runs, `${afterRepair.runs} of ${alone.runs} runs`);
  }
  t.end();
});
