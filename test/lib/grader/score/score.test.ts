// Which graded tests a node fails, given its verdict (the failures that the grader's runs found).
// The made-up assignment has five tests: `paper` (the node neither throws nor departs from the Raft
// paper), `safety`, and three goals, which a cluster must reach in time: `idea` (for the chapter's
// new idea), `second`, and `third`. docs/scoring.md promises these policies to teachers.

import test from 'tape';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { FloodError } from '../../../../lib/grader/judge/play.ts';
import {
  findGoalFailureReason,
  findPaperFailureReason,
  findSafetyFailureReason,
} from '../../../../lib/grader/score/score.ts';
import { LimitError } from '../../../../lib/student-code/errors.ts';
import {
  assignment,
  departure,
  difference,
  idea,
  missedGoals,
  second,
  third,
  throwFailure,
  unsafe,
  verdictWith,
} from '../made-up.ts';

const { goals } = assignment.rubric;

/** Returns the names of the tests that this verdict fails, such as 'idea safety'. */
function listFailedTests(verdict, waivedGoals?: string[]) {
  const tests = [
    ...goals.map((goal) => ({ name: goal.name, reason: findGoalFailureReason(goal, verdict) })),
    { name: 'paper', reason: findPaperFailureReason(goals, verdict) },
    { name: 'safety', reason: findSafetyFailureReason(assignment, verdict, waivedGoals) },
  ];
  return tests
    .filter(({ reason }) => reason)
    .map(({ name }) => name)
    .join(' ');
}

const allTests = 'idea second third paper safety';

// Parts of verdicts. A node "floods" if a run has to be stopped for too many messages.
const departs = { departures: [departure] };
const throws = { threw: throwFailure, departures: [throwFailure] };
const throwsInGoal = { threw: throwFailure, missed: new Map([[second, throwFailure]]) };
const stalls = { noProgress: { says: 'It stalls.', isTotal: false } };
const stallsTotally = { noProgress: { says: 'It stalls.', isTotal: true } };
const floods = { keepsFlooding: true };

test('a node fails the tests that its mistakes cost, and no others', (t) => {
  // Columns: what the node does, what the verdict has, and the tests that fail.
  const cases = [
    ['does nothing wrong', {}, ''],
    ['differs from our lesson', { differences: [difference] }, ''],
    ['departs from the paper', departs, 'paper'],
    ['misses a goal', missedGoals(second), 'second'],
    ['misses two goals', missedGoals(second, third), 'second third'],
    // The departure may be why the goal was missed, and one mistake must not cost points twice.
    ['misses a goal and departs', { ...missedGoals(second), ...departs }, 'second'],
    // A node that does nothing is safe, so `safety` also requires progress.
    ['lacks the new idea', missedGoals(idea), 'idea safety'],
    ['reaches no goal', missedGoals(...goals), allTests],
    ['is unsafe', { unsafe }, 'paper safety'],
    ['is unsafe and misses a goal', { unsafe, ...missedGoals(second) }, 'second paper safety'],
    ['throws', throws, 'paper'],
    ['throws and misses a goal', { ...throws, ...missedGoals(second) }, 'second paper'],
    ['misses a goal because it throws', throwsInGoal, 'second paper'],
    ['stops making progress', stalls, 'safety'],
    // This node may have memorized the runs for the goals, so they don't count.
    ['elects nobody in the random runs', stallsTotally, allTests],
    ['keeps flooding', { ...floods, ...missedGoals(idea) }, 'idea paper safety'],
    ['uses up a limit before its safety is known', { exhausted: 'it loops' }, 'safety'],
  ];

  for (const [behavior, findings, failed] of cases) {
    t.equal(listFailedTests(verdictWith(findings)), failed, behavior);
  }
  t.end();
});

test('if a course gives no points for the new idea, lacking only that does not fail safety', (t) => {
  // Columns: what the node does, what the verdict has, the goals without points, and failed tests.
  const cases = [
    ['lacks the idea', missedGoals(idea), ['idea'], 'idea'],
    ['lacks the idea, and another goal is waived', missedGoals(idea), ['second'], 'idea safety'],
    ['is also unsafe', { unsafe, ...missedGoals(idea) }, ['idea'], 'idea paper safety'],
    ['also floods', { ...floods, ...missedGoals(idea) }, ['idea'], 'idea paper safety'],
    ['reaches no goal', missedGoals(...goals), ['idea'], allTests],
  ];

  for (const [behavior, findings, waivedGoals, failed] of cases) {
    t.equal(listFailedTests(verdictWith(findings), waivedGoals), failed, behavior);
  }
  t.end();
});

test('of several reasons to fail safety or a goal, the failing run is the one given', (t) => {
  const verdict = verdictWith({ unsafe, ...missedGoals(...goals), ...stallsTotally });

  t.equal(findSafetyFailureReason(assignment, verdict), unsafe);
  t.equal(findGoalFailureReason(second, verdict), verdict.missed.get(second));
  t.end();
});

test('paper fails with its first failing run, or with a sentence if a goal shows that run', (t) => {
  const departsThenThrows = verdictWith({
    departures: [departure, throwFailure],
    threw: throwFailure,
  });
  const throwsOutsideGoal = verdictWith({ ...throws, ...missedGoals(second) });
  const missesGoalByThrowing = verdictWith(throwsInGoal);

  t.equal(findPaperFailureReason(goals, departsThenThrows), departure);
  t.equal(findPaperFailureReason(goals, throwsOutsideGoal), throwFailure);
  t.equal(findPaperFailureReason(goals, missesGoalByThrowing), throwFailure.harm);
  t.end();
});

test('a node that reaches no goal is told that paper waits, and nothing about points', (t) => {
  const reason = findPaperFailureReason(goals, verdictWith(missedGoals(...goals)));

  t.match(reason, /waits until the node passes a test that checks for progress/);
  t.doesNotMatch(reason, /points/);
  t.end();
});

/**
 * A node whose ID says what it does in a step:
 * - `throws` throws, and `loops` hits a limit of the sandbox.
 * - `guarantee`, `unsafe`, and `departure` break the made-up check of that name and severity.
 * - Any other, such as `rests` or `A`, does nothing wrong.
 */
const nodeThatActsOutItsId = {
  ...assignment.node,
  step(state) {
    if (state.id === 'throws') throw new Error('oops');
    if (state.id === 'loops') throw new LimitError('it loops');
    return { state, effects: [] };
  },
};

/**
 * Judges runs such as 'small throws unsafe': the kind of run, and then the IDs of nodes that each
 * take one step. With the ID `floods`, the run floods instead. `played` has the runs in order.
 *
 * The kinds are `fixed` and `further` (the same for everybody), `small` (enumerated small cases),
 * `drawn` (dependent on the grading's seed), and `heavy` (more load than a node must handle).
 */
function judgeRuns(...runs: string[]) {
  const played: string[] = [];
  const plans = runs.map((run) => {
    const [kind, ...ids] = run.split(' ');
    const isFlood = ids[0] === 'floods';
    const play = (cluster) => {
      played.push(run);
      if (isFlood) throw new FloodError('it floods');
      for (const id of ids) cluster.request(id, 'x=1');
    };
    // A fixed run that floods is a run for the goal `idea`, which the node thus misses.
    const goal = kind === 'fixed' && isFlood ? idea : undefined;
    return { kind, seed: 0, goal, script: { nodes: () => ids, play } };
  });

  const verdict = computeVerdict(assignment, nodeThatActsOutItsId, 1, { plans });
  return { played, verdict };
}

test('unsafe behavior costs points in every kind of run, other mistakes only in fixed runs', (t) => {
  const cases = [
    { behavior: 'rests', failedInFixed: '', failedInOthers: '' },
    { behavior: 'guarantee', failedInFixed: 'paper safety', failedInOthers: 'paper safety' },
    { behavior: 'unsafe', failedInFixed: 'paper safety', failedInOthers: 'paper safety' },
    { behavior: 'departure', failedInFixed: 'paper', failedInOthers: '' },
    { behavior: 'throws', failedInFixed: 'paper', failedInOthers: '' },
    { behavior: 'loops', failedInFixed: 'paper', failedInOthers: '' },
    { behavior: 'floods', failedInFixed: 'idea safety', failedInOthers: '' },
  ];

  for (const { behavior, failedInFixed, failedInOthers } of cases) {
    for (const kind of ['fixed', 'small', 'drawn', 'heavy']) {
      const run = `${kind} ${behavior}`;

      const { verdict } = judgeRuns(run);

      t.equal(listFailedTests(verdict), kind === 'fixed' ? failedInFixed : failedInOthers, run);
    }
  }
  t.end();
});

test('an unsafe step after a throw is found, except in small and heavy runs, which end there', (t) => {
  const kinds = ['small', 'fixed', 'drawn', 'heavy'];

  const foundIn = kinds.filter((kind) => judgeRuns(`${kind} throws unsafe`).verdict.unsafe);

  t.deepEqual(foundIn, ['fixed', 'drawn']);
  t.end();
});

test('heavy runs are played last, and so are small ones once the node has hit a limit', (t) => {
  const laterRuns = ['heavy A', 'small A', 'drawn A', 'fixed A'];
  const cases = [
    { firstRun: 'fixed rests', order: ['small A', 'drawn A', 'fixed A', 'heavy A'] },
    { firstRun: 'fixed loops', order: ['drawn A', 'fixed A', 'heavy A', 'small A'] },
  ];

  for (const { firstRun, order } of cases) {
    const { played } = judgeRuns(firstRun, ...laterRuns);

    t.deepEqual(played, [firstRun, ...order], firstRun);
  }
  t.end();
});

test('after ten floods, a node that lacks the new idea fails paper, too', (t) => {
  // At `maxFloods`, the grader gives up checking the node.
  const cases = [
    { floodCount: 9, failed: 'idea safety' },
    { floodCount: 10, failed: 'idea paper safety' },
  ];

  for (const { floodCount, failed } of cases) {
    const { verdict } = judgeRuns(...Array(floodCount).fill('fixed floods'));

    t.equal(listFailedTests(verdict), failed, `${floodCount} floods`);
  }
  t.end();
});
