// The grader reads a node's state and effects by fixed names and shapes: the contract. A node that
// breaks it must never crash the grader, and gets one sentence of advice on what to change.
// `capstone-elect` and `capstone-replicate` are stages of the capstone, without and with a log.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { writeRunTrace } from '../../../../apps/grader/debug/write-run.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { recordFailureTrace } from '../../../../lib/grader/render/trace.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { ProcessNode } from '../../../../lib/grader/child-process/process-node.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import figure2 from '../../../plain/figure-2.ts';
import { pythonWith } from '../../../plain/python.ts';
import { findGraderProblem } from './malformed.ts';
import { listAccusations, planSampleRuns } from '../witness.ts';

const folder = createFolderWith({});

test('the grader produces a result for each of 30 random nodes with malformed output', (t) => {
  const seeds = Array.from({ length: 30 }, (_, seed) => seed);

  const graderProblems = seeds.flatMap((seed) => findGraderProblem(seed, folder) ?? []);

  t.deepEqual(graderProblems, []);
  t.end();
});

/** Plays only the assignment's first run that has a goal to reach, and returns the verdict. */
function judgeFirstRun(assignment, node) {
  const plansWithGoal = planRuns(assignment, 1).filter(({ goal }) => goal);
  return computeVerdict(assignment, node, 1, { plans: plansWithGoal.slice(0, 1) });
}

/** Returns the advice about the contract, or undefined if the node keeps it. */
function adviceFor(node, assignmentName = 'capstone-replicate') {
  return judgeFirstRun(assignmentNamed(assignmentName), node).contract;
}

/** Returns the advice for a correct Python node after these edits, each `[old text, new text]`. */
function adviceForPython(edits, assignmentName) {
  const node = new ProcessNode(pythonWith('test/cases/capstone/correct.py', edits));
  try {
    return adviceFor(node, assignmentName);
  } finally {
    node.stop();
  }
}

/** The correct node keeps entry i in `log[i - 1]`. These edits move it to `log[i]`. */
const indexIsListPosition = [
  ['return len(self.log)', 'return len(self.log) - 1'],
  ['self.log[self.lastApplied - 1]', 'self.log[self.lastApplied]'],
  ['entries=self.log[prev:]', 'entries=self.log[prev + 1:]'],
  ['self.log[:index - 1]', 'self.log[:index]'],
  ['self.log[index - 1:]', 'self.log[index:]'],
];

/** Edits after which the first entry has index 0, and -1 means "no entry". */
const zeroBased = [
  ...indexIsListPosition,
  ['"upTo": index - 1, "from": index', '"upTo": index, "from": index + 1'],
  ['self.log[index - 1]["term"] if index > 0', 'self.log[index]["term"] if index >= 0'],
  ['{peer: 0 for', '{peer: -1 for'],
  ['"commitIndex": 0', '"commitIndex": -1'],
  ['"lastApplied": 0', '"lastApplied": -1'],
];

/** Edits after which `log[0]` is this Python value, and the first real entry is `log[1]`. */
const withDummy = (entry) => [
  ...indexIsListPosition,
  ['self.log[index - 1]["term"] if index > 0', 'self.log[index]["term"] if index > 0'],
  ['saved.get("log", [])', `[${entry}] + saved.get("log", [])`],
];

test('a node that counts from 0 in its state or in an effect is told to count from 1', (t) => {
  const appliesFromZero = [['"index": self.lastApplied,', '"index": self.lastApplied - 1,']];
  const persistsFromZero = [['"from": index,', '"from": index - 1,']];

  t.match(
    adviceForPython(zeroBased),
    /^`commitIndex` and `lastApplied` start at -1, but log indexes must start at 1/,
  );
  t.match(
    adviceForPython(appliesFromZero),
    /^an `apply` effect uses index 0 for the first entry, but log indexes must start at 1/,
  );
  t.match(
    adviceForPython(persistsFromZero),
    /^a `persist` effect writes an entry at index 0, but log indexes must start at 1/,
  );
  t.end();
});

const dummyAdvice = /^the log starts with a dummy entry, which is not allowed/;

test('a log with a dummy entry is told to leave it out, however the entry is spelled', (t) => {
  const dummies = [
    '{"term": 0, "command": None}',
    '{"term": 0, "command": ""}',
    '{"term": -1, "command": "dummy"}',
    '{"term": 0}',
    'None',
  ];

  for (const dummy of dummies) {
    const advice = adviceForPython(withDummy(dummy));

    t.match(advice, dummyAdvice, dummy);
  }
  t.end();
});

test('if only elections are graded, index 0 and a dummy are allowed, unless it is None', (t) => {
  t.equal(adviceForPython(zeroBased, 'capstone-elect'), undefined);
  t.equal(adviceForPython(withDummy('{"term": 0}'), 'capstone-elect'), undefined);
  // The grader can't read None as an entry at all.
  t.match(adviceForPython(withDummy('None'), 'capstone-elect'), dummyAdvice);
  t.end();
});

/** A correct node, except that its first state has these fields. */
const startingWith = (fields) => ({
  ...figure2,
  init: (...args) => ({ ...figure2.init(...args), ...fields }),
});

test('a log that starts with a real entry at index 1 is not said to have a dummy', (t) => {
  const node = startingWith({ log: [{ term: 0, command: 'no-op' }] });

  t.equal(adviceFor(node), undefined);
  t.end();
});

test('a node that applies the wrong entry is not said to count from 0', (t) => {
  const appliesLastEntry = [['self.log[self.lastApplied - 1]', 'self.log[-1]']];

  t.equal(adviceForPython(appliesLastEntry), undefined);
  t.end();
});

test('the advice on a field of the wrong type names the field and the right type', (t) => {
  const nodes = [startingWith({ log: { 1: 'x' } }), startingWith({ votedFor: -1 })];

  const advice = nodes.map((node) => adviceFor(node));

  t.deepEqual(advice, [
    'log must be an array of entries, not {"1":"x"}',
    'votedFor must be a node name or null, not -1',
  ]);
  t.end();
});

/**
 * Gives a node two harmless habits: it writes an `index` into each entry on its disk, and its
 * answers have an undefined `leaderId` in place of null.
 */
const withHarmlessHabits = (node) => ({
  init: node.init,
  step(before, event) {
    const { state, effects } = node.step(before, event);
    const changedEffects = effects.map((effect) => {
      if (effect.type === 'answer') return { ...effect, leaderId: effect.leaderId ?? undefined };

      const log = effect.fields?.log;
      if (!log?.entries) return effect;
      const entries = log.entries.map((entry, offset) => ({ ...entry, index: log.from + offset }));
      return { ...effect, fields: { ...effect.fields, log: { ...log, entries } } };
    });
    return { state, effects: changedEffects };
  },
});

test('an extra field in each entry and an undefined leaderId fail no test', (t) => {
  const assignment = assignmentNamed('figure-2');
  const plans = planSampleRuns(assignment);

  t.deepEqual(listAccusations(assignment, withHarmlessHabits(figure2), plans), []);
  t.end();
});

test('a failing run with an extra field in each entry still gets a diagram', (t) => {
  const assignment = assignmentNamed('figure-2');
  // The node throws only after it has written an entry, so that the failing run has that write.
  const node = withHarmlessHabits({
    init: figure2.init,
    step(state, event) {
      if (logOf(state).lastIndex > 0) throw new Error('oops');
      return figure2.step(state, event);
    },
  });

  const verdict = judgeFirstRun(assignment, node);
  const { shortest } = diagnoseWorstFailure(assignment, node, verdict);
  const trace = recordFailureTrace(assignment, node, shortest);
  const { picture } = writeRunTrace(trace, { folder });

  t.match(picture, /<svg/);
  t.end();
});
