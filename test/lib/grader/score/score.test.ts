// What counts in each kind of run, and which tests a verdict fails, as docs/grader.md promises.

import test from 'tape';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { FloodError } from '../../../../lib/grader/judge/play.ts';
import {
  findGoalFailureReason,
  findPaperFailureReason,
  findSafetyFailureReason,
} from '../../../../lib/grader/score/score.ts';
import { LimitError } from '../../../../lib/grader/sandbox/errors.ts';
import { assignment, departure, difference, idea, missedGoals, second, third } from '../made-up.ts';
import { throwFailure, unsafe, verdictWith } from '../made-up.ts';

const { goals } = assignment.rubric;

/** The tests against which the policy has a reason. */
const failedBy = (verdict, waived?: string[]) =>
  [
    ...goals.map((goal) => [goal.name, findGoalFailureReason(goal, verdict)]),
    ['paper', findPaperFailureReason(goals, verdict)],
    ['safety', findSafetyFailureReason(assignment, verdict, waived)],
  ]
    .flatMap(([name, reason]) => (reason ? name : []))
    .join(' ');

const all = 'idea second third paper safety';
const departs = { departures: [departure] };
const throws = { threw: throwFailure, departures: [throwFailure] };
const throwsInGoal = { threw: throwFailure, missed: new Map([[second, throwFailure]]) };
const stalls = (isTotal: boolean) => ({ noProgress: { says: 'It stalls.', isTotal } });

test('a node fails the tests that its mistakes cost, and no others', (t) => {
  for (const [node, found, failed] of [
    ['does nothing wrong', {}, ''],
    ['differs from our lesson', { differences: [difference] }, ''],
    ['departs from the paper', departs, 'paper'],
    ['misses a goal', missedGoals(second), 'second'],
    ['misses two goals', missedGoals(second, third), 'second third'],
    ['misses a goal and departs', { ...missedGoals(second), ...departs }, 'second'],
    ['lacks the new idea', missedGoals(idea), 'idea safety'],
    ['reaches no goal', missedGoals(...goals), all],
    ['is unsafe', { unsafe }, 'paper safety'],
    ['is unsafe and misses a goal', { unsafe, ...missedGoals(second) }, 'second paper safety'],
    ['throws', throws, 'paper'],
    ['throws and misses a goal', { ...throws, ...missedGoals(second) }, 'second paper'],
    ['misses a goal because it throws', throwsInGoal, 'second paper'],
    ['stops making progress', stalls(false), 'safety'],
    ['elects nobody in the random runs', stalls(true), all],
    ['keeps flooding', { keepsFlooding: true, ...missedGoals(idea) }, 'idea paper safety'],
    ['uses up a limit before its safety is known', { exhausted: 'it loops' }, 'safety'],
  ])
    t.equal(failedBy(verdictWith(found)), failed, node);
  t.end();
});

test('a course that gives no points for the new idea waives only that for safety', (t) => {
  for (const [node, found, waived, failed] of [
    ['lacks the idea', missedGoals(idea), ['idea'], 'idea'],
    ['lacks the idea, and another goal is waived', missedGoals(idea), ['second'], 'idea safety'],
    ['is also unsafe', { unsafe, ...missedGoals(idea) }, ['idea'], 'idea paper safety'],
    ['also floods', { keepsFlooding: true, ...missedGoals(idea) }, ['idea'], 'idea paper safety'],
    ['reaches no goal', missedGoals(...goals), ['idea'], all],
  ])
    t.equal(failedBy(verdictWith(found), waived), failed, node);
  t.end();
});

test('a test fails with the run that shows why, unless a goal has shown that run already', (t) => {
  const paper = (found) => findPaperFailureReason(goals, verdictWith(found));
  const worst = verdictWith({ unsafe, ...missedGoals(...goals), ...stalls(true) });
  t.equal(findSafetyFailureReason(assignment, worst), unsafe);
  t.equal(findGoalFailureReason(second, worst), worst.missed.get(second));
  t.equal(paper({ departures: [departure, throwFailure], threw: throwFailure }), departure);
  t.equal(paper({ ...throws, ...missedGoals(second) }), throwFailure);
  t.equal(paper(throwsInGoal), throwFailure.harm);
  t.end();
});

/**
 * Judges runs such as `small throws`: their kind, and what a node does in their first step, which may be to break the check of that
 * name. In a second step, it does what comes after that. `played` has the runs in the order in which they began.
 */
function judged(...runs: string[]) {
  const played: string[] = [];
  const step = (state) => {
    if (state.id === 'throws') throw new Error('oops');
    if (state.id === 'loops') throw new LimitError('it loops');
    return { state, effects: [] };
  };
  const plans = runs.map((run) => {
    const [kind, ...nodes] = run.split(' ');
    const play = (cluster) => {
      played.push(run);
      if (nodes[0] === 'floods') throw new FloodError('it floods');
      for (const node of nodes) cluster.request(node, 'x=1');
    };
    const goal = kind === 'fixed' && nodes[0] === 'floods' ? idea : undefined;
    return { kind, seed: 0, goal, script: { nodes: () => nodes, play } };
  });
  return {
    played,
    verdict: computeVerdict(assignment, { ...assignment.node, step }, 1, { plans }),
  };
}

test('unsafe behavior counts in every kind of run, and the rest only in the fixed ones', (t) => {
  for (const [deed, inFixed, inOthers] of [
    ['rests', '', ''],
    ['guarantee', 'paper safety', 'paper safety'],
    ['unsafe', 'paper safety', 'paper safety'],
    ['departure', 'paper', ''],
    ['throws', 'paper', ''],
    ['loops', 'paper', ''],
    ['floods', 'idea safety', ''],
  ])
    for (const kind of ['fixed', 'small', 'drawn', 'heavy']) {
      const run = `${kind} ${deed}`;
      t.equal(failedBy(judged(run).verdict), kind === 'fixed' ? inFixed : inOthers, run);
    }
  t.end();
});

test('a throw ends a small or a heavy run, and hides nothing unsafe in the others', (t) => {
  const kinds = ['small', 'fixed', 'drawn', 'further', 'heavy'];
  const caught = kinds.filter((kind) => judged(`${kind} throws unsafe`).verdict.unsafe);
  t.deepEqual(caught, ['fixed', 'drawn', 'further']);
  t.end();
});

test('heavy runs come last, and so do the small cases once a step was stopped', (t) => {
  const runs = ['heavy A', 'small A', 'drawn A', 'fixed A'];
  for (const [first, ...order] of [
    ['fixed rests', 'small A', 'drawn A', 'fixed A', 'heavy A'],
    ['fixed loops', 'drawn A', 'fixed A', 'heavy A', 'small A'],
  ])
    t.deepEqual(judged(first, ...runs).played, [first, ...order], first);
  t.end();
});

test('after ten floods, a node that lacks the new idea fails paper, too', (t) => {
  for (const [floods, failed] of [
    [9, 'idea safety'],
    [10, 'idea paper safety'],
  ])
    t.equal(failedBy(judged(...Array(floods).fill('fixed floods')).verdict), failed, `${floods}`);
  t.end();
});
