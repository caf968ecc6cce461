// Whatever a node returns, it gets a result. What the grader cannot read gets one sentence that says what to change.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { writeRunTrace } from '../../../../apps/grader/debug/write-run.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { recordFailureTrace } from '../../../../lib/grader/render/trace.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { ProcessNode } from '../../../../lib/grader/sandbox/process-node.ts';
import { graded } from '../../../../tools/zoo.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import figure2 from '../../../plain/figure-2.ts';
import { pythonWith } from '../../../plain/python.ts';
import { findGraderProblem } from './malformed.ts';

const folder = createFolderWith({});

test('a node with malformed states and effects always gets a result', (t) => {
  const seeds = Array.from({ length: 30 }, (_, seed) => seed);
  t.deepEqual(
    seeds.flatMap((seed) => findGraderProblem(seed, folder) ?? []),
    [],
  );
  t.end();
});

/** What the first run of a milestone shows about the contract. */
function adviceFor(node, name = 'capstone-replicate') {
  const assignment = assignmentNamed(name);
  return computeVerdict(assignment, node, 1, {
    plans: planRuns(assignment, 1)
      .filter(({ goal }) => goal)
      .slice(0, 1),
  }).contract;
}

/** The same for the correct capstone in Python, with some of its text replaced. */
function adviceForPython(edits, name) {
  const node = new ProcessNode(pythonWith('test/cases/capstone/correct.py', edits));
  try {
    return adviceFor(node, name);
  } finally {
    node.stop();
  }
}

/** The index of an entry is its place in the list. */
const byPlace = [
  ['return len(self.log)', 'return len(self.log) - 1'],
  ['self.log[self.lastApplied - 1]', 'self.log[self.lastApplied]'],
  ['entries=self.log[prev:]', 'entries=self.log[prev + 1:]'],
  ['self.log[:index - 1]', 'self.log[:index]'],
  ['self.log[index - 1:]', 'self.log[index:]'],
];

const zeroBased = [
  ...byPlace,
  ['"upTo": index - 1, "from": index', '"upTo": index, "from": index + 1'],
  ['self.log[index - 1]["term"] if index > 0', 'self.log[index]["term"] if index >= 0'],
  ['{peer: 0 for', '{peer: -1 for'],
  ['"commitIndex": 0', '"commitIndex": -1'],
  ['"lastApplied": 0', '"lastApplied": -1'],
];

const withDummy = (entry) => [
  ...byPlace,
  ['self.log[index - 1]["term"] if index > 0', 'self.log[index]["term"] if index > 0'],
  ['saved.get("log", [])', `[${entry}] + saved.get("log", [])`],
];

test('a log that counts from 0 is told to count from 1', (t) => {
  t.match(
    adviceForPython(zeroBased),
    /^`commitIndex` and `lastApplied` start at -1, but log indexes must start at 1/,
  );
  const asCount = [['"index": self.lastApplied,', '"index": self.lastApplied - 1,']];
  t.match(
    adviceForPython(asCount),
    /^an `apply` effect uses index 0 for the first entry, but log indexes must start at 1/,
  );
  const onDisk = [['"from": index,', '"from": index - 1,']];
  t.match(
    adviceForPython(onDisk),
    /^a `persist` effect writes an entry at index 0, but log indexes must start at 1/,
  );
  t.end();
});

test('a log with a dummy entry is told to leave it out, however the entry is spelled', (t) => {
  for (const entry of [
    '{"term": 0, "command": None}',
    '{"term": 0, "command": ""}',
    '{"term": -1, "command": "dummy"}',
    '{"term": 0}',
    'None',
  ]) {
    t.match(
      adviceForPython(withDummy(entry)),
      /^the log starts with a dummy entry, which is not allowed/,
      entry,
    );
  }
  t.end();
});

test('before there is a log, only one that cannot be read is refused', (t) => {
  t.equal(adviceForPython(zeroBased, 'capstone-elect'), undefined);
  t.equal(adviceForPython(withDummy('{"term": 0}'), 'capstone-elect'), undefined);
  t.match(
    adviceForPython(withDummy('None'), 'capstone-elect'),
    /^the log starts with a dummy entry, which is not allowed/,
  );
  t.end();
});

const startingWith = (fields) => ({
  ...figure2,
  init: (...given) => ({ ...figure2.init(...given), ...fields }),
});

test('a real first entry is no dummy, and applying the wrong entry is no way to count', (t) => {
  t.equal(adviceFor(startingWith({ log: [{ term: 0, command: 'no-op' }] })), undefined);
  t.equal(adviceForPython([['self.log[self.lastApplied - 1]', 'self.log[-1]']]), undefined);
  t.end();
});

test('a field that cannot be read is named, with what it must be', (t) => {
  t.deepEqual(
    [{ log: { 1: 'x' } }, { votedFor: -1 }].map((fields) => adviceFor(startingWith(fields))),
    [
      'log must be an array of entries, not {"1":"x"}',
      'votedFor must be a node name or null, not -1',
    ],
  );
  t.end();
});

/** Writes the index into each entry on its disk, and leaves out a `leaderId` that it does not know. */
const withHabits = (node) => ({
  init: node.init,
  step(before, event) {
    const { state, effects } = node.step(before, event);
    const changed = effects.map((effect) => {
      if (effect.type === 'answer') return { ...effect, leaderId: effect.leaderId ?? undefined };
      const log = effect.fields?.log;
      if (!log?.entries) return effect;
      const entries = log.entries.map((entry, place) => ({ ...entry, index: log.from + place }));
      return { ...effect, fields: { ...effect.fields, log: { ...log, entries } } };
    });
    return { state, effects: changed };
  },
});

test('more fields in an entry cost nothing, and a run with them can be shown', (t) => {
  t.deepEqual(graded({ chapter: 'figure-2', node: withHabits(figure2) }).failed, []);
  const node = withHabits({
    init: figure2.init,
    step(state, event) {
      if (logOf(state).lastIndex > 0) throw new Error('oops');
      return figure2.step(state, event);
    },
  });
  const assignment = assignmentNamed('figure-2');
  const verdict = computeVerdict(assignment, node, 1, {
    plans: planRuns(assignment, 1)
      .filter(({ goal }) => goal)
      .slice(0, 1),
  });
  const trace = recordFailureTrace(
    assignment,
    node,
    diagnoseWorstFailure(assignment, node, verdict).shortest,
  );
  t.match(writeRunTrace(trace, { folder }).picture, /<svg/);
  t.end();
});
