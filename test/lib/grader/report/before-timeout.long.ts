// When the clock stops a program, its report still has what the runs had found.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { formatTextReport } from '../../../../lib/grader/report/text.ts';
import { timedProgram } from '../sandbox/timed-program.ts';

const assignment = assignmentNamed('05-conflict-backoff');
const { init, step: correct } = assignment.node;
const all = planRuns(assignment, 1);
const first = (wanted, count) => all.filter(({ kind }) => kind === wanted).slice(0, count);

const votesTwice = (me, event) =>
  correct(event.type === 'RequestVote' ? { ...me, votedFor: null } : me, event);

function panics(me, event) {
  if (event.type !== 'HeartbeatTimeout') return correct(me, event);
  throw new Error("thread 'main' panicked at main.rs:7:1:\nboom\nnote: run with RUST_BACKTRACE=1");
}

/** Grades a program that answers in the first runs, and then stalls in the last one. */
function graded(t, step, before, last) {
  let stalls = false;
  const node = timedProgram(t, { init, step }, () => (stalls ? Infinity : 0));
  const play = (...given) => {
    stalls = true;
    last.script.play(...given);
  };
  const plans = [...before, { ...last, script: { ...last.script, play } }];
  const { results } = assessNode(assignment, node, 1, { plans, attacks: [] }).explained({
    traced: node,
  });
  const tests = results.map((result) => ({ ...result, points: 0, maxPoints: 1 }));
  return {
    results,
    passed: results.filter(({ status }) => status === 'passed').map(({ id }) => id.split('/')[1]),
    text: formatTextReport({ submission: 'node', tests }).replaceAll(/\s+│\s+/g, ' '),
  };
}

const lastGoal = all.findLast(({ kind, goal }) => kind === 'fixed' && goal);
const [heavy] = first('heavy', 1);

test('a crash before the timeout is shown with its line, and no test passes', (t) => {
  const { text, passed } = graded(t, panics, first('fixed', 1), lastGoal);
  t.match(text, /within 10 s.*Before it timed out, the program crashed at main.rs:7: .* boom/);
  t.deepEqual(passed, []);
  t.end();
});

test('a violation before the timeout is shown, but only in its own test', (t) => {
  const { text, passed, results } = graded(t, votesTwice, first('small', 60), lastGoal);
  t.match(text, /within 10 s.*already failed before the program timed out: .* votes for/);
  t.deepEqual(passed, []);
  t.deepEqual(
    results.filter(({ details }) => details).map(({ id }) => id),
    [`${assignment.name}/safety`],
  );
  t.end();
});

test('the timeout itself is not shown as an earlier failure', (t) => {
  const { text } = graded(t, correct, [], lastGoal);
  t.match(text, /within 10 s/);
  t.doesNotMatch(text, /Before it timed out|before the program timed out/);
  t.end();
});

test('a stall in the heavy runs hides neither an earlier violation nor the line of a crash', (t) => {
  const { passed, text } = graded(t, votesTwice, first('small', 60), heavy);
  t.notOk(passed.includes('safety'));
  t.match(text, /votes for/);
  t.match(graded(t, panics, first('fixed', 1), heavy).text, /The node throws at main.rs:7/);
  t.end();
});
