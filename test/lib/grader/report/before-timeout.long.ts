// When a student's program stops answering, its report must still show what the earlier runs found.
// A plan is the script and the seed of one run. Fixed runs are the same for every student, small
// runs try every case up to some size, and heavy runs use long logs.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { formatTextReport } from '../../../../lib/grader/report/text.ts';
import { timedProgram } from '../child-process/timed-program.ts';
import { noLineInTime, regex } from '../../../phrases.ts';

const assignment = assignmentNamed('05-conflict-backoff');
const { init, step: correctStep } = assignment.node;

const allPlans = planRuns(assignment, 1);
const firstPlans = (kind, count) => allPlans.filter((plan) => plan.kind === kind).slice(0, count);

const oneFixedRun = firstPlans('fixed', 1);
/** Enough small runs to catch a node that votes twice. */
const smallRuns = firstPlans('small', 60);
const lastRunWithGoal = allPlans.findLast(({ goal, isExtra }) => goal && !isExtra);
const [heavyRun] = firstPlans('heavy', 1);

/** Forgets its vote whenever it is asked for one. */
const votesTwice = (me, event) =>
  correctStep(event.type === 'RequestVote' ? { ...me, votedFor: null } : me, event);

/** Crashes like a Rust program whenever a heartbeat is due. */
function panics(me, event) {
  if (event.type !== 'HeartbeatTimeout') return correctStep(me, event);
  throw new Error("thread 'main' panicked at main.rs:7:1:\nboom\nnote: run with RUST_BACKTRACE=1");
}

/**
 * Grades a program that answers with `step` in the runs `answersIn`, and then never answers in the
 * run `stallsIn`. Returns the results, the names of the passed tests, and the text report.
 */
function gradeStallingProgram(t, { step, answersIn, stallsIn }) {
  let isStalling = false;
  const node = timedProgram(t, { init, step }, () => (isStalling ? Infinity : 0));
  const stallAndPlay = (...args) => {
    isStalling = true;
    stallsIn.script.play(...args);
  };
  const plans = [...answersIn, { ...stallsIn, script: { ...stallsIn.script, play: stallAndPlay } }];

  const assessment = assessNode(assignment, node, 1, { plans, attacks: [] });
  const { results } = assessment.explained({ traced: node });

  const passed = results.filter(({ status }) => status === 'passed');
  const tests = results.map((result) => ({ ...result, points: 0, maxPoints: 1 }));
  return {
    results,
    passed: passed.map(({ id }) => id.split('/')[1]),
    // The report wraps its explanations behind a margin of "│". This joins their lines again.
    text: formatTextReport({ submission: 'node', tests }).replaceAll(/\s+│\s+/g, ' '),
  };
}

test('a crash before the timeout is shown with its line, and no test passes', (t) => {
  const program = { step: panics, answersIn: oneFixedRun, stallsIn: lastRunWithGoal };

  const { text, passed } = gradeStallingProgram(t, program);

  // "… did not print a line within 10 s; … Before it timed out, the program crashed at main.rs:7:
  // panicked at main.rs:7:1: boom"
  t.match(text, /within 10 s.*Before it timed out, the program crashed at main.rs:7: .* boom/);
  t.deepEqual(passed, []);
  t.end();
});

test('a second vote before the timeout is shown, but only in the test of safety', (t) => {
  const program = { step: votesTwice, answersIn: smallRuns, stallsIn: lastRunWithGoal };

  const { text, passed, results } = gradeStallingProgram(t, program);

  // "… did not print a line within 10 s; … This test had already failed before the program timed
  // out: In step 2, C votes for B in term 1. But in step 6, C votes for A in term 1."
  t.match(text, /within 10 s.*already failed before the program timed out: .* votes for/);
  t.deepEqual(passed, []);
  const idsWithDetails = results.filter(({ details }) => details).map(({ id }) => id);
  t.deepEqual(idsWithDetails, [`${assignment.name}/safety`]);
  t.end();
});

test('the timeout itself is not shown as an earlier failure', (t) => {
  const program = { step: correctStep, answersIn: [], stallsIn: lastRunWithGoal };

  const { text } = gradeStallingProgram(t, program);

  t.match(text, regex`${noLineInTime} 10 s`);
  t.doesNotMatch(text, /Before it timed out|before the program timed out/);
  t.end();
});

test('a stall in a heavy run does not hide an earlier second vote', (t) => {
  const program = { step: votesTwice, answersIn: smallRuns, stallsIn: heavyRun };

  const { passed, text } = gradeStallingProgram(t, program);

  t.notOk(passed.includes('safety'));
  // "In step 2, C votes for B in term 1. But in step 4, C votes for A in term 1."
  t.match(text, /votes for \w in term/);
  t.end();
});

test('a stall in a heavy run does not hide the line of an earlier crash', (t) => {
  const program = { step: panics, answersIn: oneFixedRun, stallsIn: heavyRun };

  const { text } = gradeStallingProgram(t, program);

  t.match(text, /The node throws at main.rs:7/);
  t.end();
});
