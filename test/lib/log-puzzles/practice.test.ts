// Practice problems: they are decided, favor the two fallacies, and explain each mistake.

import test from 'tape';
import { listWrongChoices, generatePracticeProblem } from '../../../lib/log-puzzles/practice.ts';

const problems = Array.from({ length: 150 }, (_, seed) => generatePracticeProblem(seed));
const ofKind = (kind) => problems.filter((problem) => problem.kind === kind);
const rightOf = ({ choices }) => [...choices.keys()].filter((place) => choices[place].isRight);
const shareOf = (kind, is) => ofKind(kind).filter(is).length / ofKind(kind).length;

test('a seed repeats its problem, other seeds give other logs, and all are decided', (t) => {
  t.deepEqual(generatePracticeProblem(7), problems[7]);
  t.deepEqual(problems[1].logs, [[3], [], [3], [2, 2], [3]], 'a shared link keeps its problem');
  t.equal(new Set(problems.map(({ logs }) => JSON.stringify(logs))).size, problems.length);
  t.doesNotMatch(JSON.stringify(problems), /undecided|undefined/);
  t.end();
});

test('each shortcut fails in most problems, but not in all', (t) => {
  const longest = shareOf('winners', ({ logs, choices }) =>
    logs.some(
      (log, node) => !choices[node].isRight && logs.every(({ length }) => length <= log.length),
    ),
  );
  const majority = shareOf('safe', ({ analysis }) =>
    analysis.entries.some(({ holders, safety }) => holders.length >= 3 && safety.answer !== 'safe'),
  );
  const possible = shareOf('possible', ({ choices }) => choices[0].isRight);
  for (const share of [longest, majority]) t.ok(share > 0.6 && share < 0.95, String(share));
  t.ok(possible > 0.25 && possible < 0.75, String(possible));
  t.end();
});

test('the right answer has no mistake, and no answer is never right', (t) => {
  t.deepEqual(
    problems.flatMap((problem) => listWrongChoices(problem, rightOf(problem))),
    [],
  );
  t.ok(problems.every((problem) => listWrongChoices(problem, []).length > 0));
  t.end();
});

test('each wrong index gets its own reason', (t) => {
  for (const problem of ofKind('safe')) {
    const reasons = problem.choices.flatMap((_, index) =>
      listWrongChoices(problem, [index]).map(({ subject }) => subject.index),
    );
    t.deepEqual(rightOf(problem), [problem.analysis.safeUpTo]);
    t.equal(new Set(reasons).size, problem.choices.length - 1);
  }
  t.end();
});

test('a node that is wrongly picked gets a reason about that node, and then one that is left out', (t) => {
  for (const problem of ofKind('winners')) {
    const losers = [0, 1, 2, 3, 4].filter((node) => !problem.analysis.votes[node].canWin);
    t.deepEqual(
      listWrongChoices(problem, losers).map(({ subject }) => subject.node),
      [...losers, ...rightOf(problem)],
    );
  }
  t.end();
});
