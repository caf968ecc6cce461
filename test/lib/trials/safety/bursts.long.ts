// The heavy runs find what needs long logs or a busy leader, and cost a node nothing unless it is unsafe.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { LimitError } from '../../../../lib/grader/sandbox/errors.ts';
import { ProcessNode } from '../../../../lib/grader/sandbox/process-node.ts';
import { graded } from '../../../../tools/zoo.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { designOf } from '../../../plain/family/design.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { pythonWith } from '../../../plain/python.ts';
import { readProbeCommits } from '../../../bugs/edited.ts';

const repair = assignmentNamed('capstone-repair');
const pastTheBatch = [['["leaderCommit"], last_new)', '["leaderCommit"], len(me["log"]))']];

/** After a skip to the first index of a term, a batch can end before the entries that conflict. */
const skipsTerms = [
  [
    'index=prev)',
    'index=prev, hint=len(me["log"]) + 1 if prev > len(me["log"]) else ' +
      '[entry["term"] for entry in me["log"]].index(term_at(me, prev)) + 1)',
  ],
  ['[peer] -= 1', '[peer] = max(m["hint"], me["matchIndex"][peer] + 1)'],
];

const underLoad = (assignment, node) =>
  assessNode(assignment, node, 1, {
    plans: planRuns(assignment, 1).filter(({ kind }) => kind === 'heavy'),
  });

const failedIn = (results) => results.filter(({ status }) => status === 'failed');

function withBatch(batch, mistakes, use) {
  const edits = [['BATCH = 4', `BATCH = ${batch}`], ...skipsTerms, ...mistakes];
  const node = new ProcessNode(pythonWith('test/plain/raft.py', edits));
  try {
    use(node);
  } finally {
    node.stop();
  }
}

test('a follower that commits past the end of a batch is unsafe, with batches of 3 to 32', (t) => {
  for (const batch of [3, 4, 8, 16, 32]) {
    for (const assignment of [repair, assignmentNamed('capstone-restart')]) {
      withBatch(batch, pastTheBatch, (node) =>
        t.equal(
          underLoad(assignment, node).verdict.unsafe?.harm,
          'A node can apply the wrong entry, or an entry that it does not have.',
          `${assignment.name}, ${batch}`,
        ),
      );
    }
  }
  t.end();
});

test('its run is shortened to little more than one batch, and the rule is named', (t) => {
  withBatch(4, pastTheBatch, (node) => {
    const { shortest, cause } = underLoad(repair, node).explained().diagnosis;
    t.ok(shortest.acts.length <= 35, `${shortest.acts.length} steps`);
    t.equal(cause?.rule, 'learn-commit-index');
  });
  t.end();
});

test('without the mistake, that node is safe, even with one entry for each heartbeat', (t) => {
  withBatch(1, [], (node) => t.deepEqual(failedIn(underLoad(repair, node).unexplained()), []));
  t.end();
});

test('a follower that takes the commit index from the probe of a read is unsafe', async (t) => {
  const clients = assignmentNamed('09-clients');
  const node = await readProbeCommits();
  const { diagnosis, results } = underLoad(clients, node).explained();
  t.equal(results.find(({ isMain }) => isMain).id, '09-clients/safety');
  // Either the probe must not carry that index, or the follower must not trust it.
  const { rule, alternative } = diagnosis.cause;
  t.deepEqual([rule, alternative?.rule], ['confirm-read', 'read-by-index']);
  t.ok(diagnosis.shortest.acts.length <= 25, `${diagnosis.shortest.acts.length} steps`);
  t.end();
});

test('wrong entries that outlast a snapshot are found, also if only a crash leaves them there', (t) => {
  for (const mistake of ['conflicting-suffix-kept', 'log-cut-after-the-snapshot']) {
    const { chapter, node } = bugs.find(({ name }) => name === mistake);
    const { unsafe } = underLoad(assignmentNamed(chapter), node).verdict;
    t.equal(unsafe?.check.property.name, 'Log Matching', mistake);
  }
  t.end();
});

/** Expects a member of the family to be safe, and unsafe once `mistake` takes its steps. */
function isFoundIn(t, seed, mistake, choices = {}) {
  const design = { ...designOf(seed), names: 'usual', ...choices };
  const { init, step } = nodeWith(design);
  const unsafeIn = (node) => underLoad(assignmentFor(design), node).verdict.unsafe;
  t.equal(unsafeIn({ init, step }), undefined);
  t.ok(unsafeIn({ init, step: (state, event) => mistake(step, state, event) }));
  t.end();
}

test('a vote for any log in a transfer is found, when TimeoutNow arrives after the leader gave up', (t) =>
  isFoundIn(t, 344, (step, state, event) =>
    step(state, event.isTransfer ? { ...event, lastLogTerm: event.term } : event),
  ));

test('an old acknowledgment that counts is found, when it arrives after a restart and a reelection', (t) =>
  isFoundIn(t, 320, (step, state, event) => {
    const isOld = event.type === 'AppendEntriesReply' && event.term < state.currentTerm;
    return step(state, isOld ? { ...event, term: state.currentTerm } : event);
  }));

test('wrong entries that outlast a snapshot are found, also if the leader is slow to apply', (t) =>
  isFoundIn(t, 592, (step, state, event) => {
    const result = step(state, event);
    if (event.type !== 'InstallSnapshot') return result;
    const entries = logOf(state).entriesFrom(logOf(result.state).lastIncludedIndex + 1);
    return { ...result, state: { ...result.state, log: { ...result.state.log, entries } } };
  }));

test('a log that is cut in a write of its own is found, also if a write that changes nothing follows', (t) =>
  isFoundIn(t, 530, (step, state, event) => {
    const result = step(state, event);
    const apart = (effect) => {
      const { upTo, ...rest } = effect.fields?.log ?? {};
      if (upTo === undefined || rest.lastIncludedIndex === undefined) return effect;
      const cut = { ...effect, fields: { log: { upTo } } };
      return [{ ...effect, fields: { ...effect.fields, log: rest } }, cut];
    };
    return { ...result, effects: result.effects.flatMap(apart) };
  }));

test('a commit past the batch is found, also if the node compacts its log early', (t) => {
  const choices = {
    entriesPerMessage: 3,
    entriesPerSnapshot: 10,
    trailingEntries: 0,
    backoff: 'commitIndex',
  };
  isFoundIn(
    t,
    320,
    (step, state, event) => {
      const result = step(state, event);
      if (event.type !== 'AppendEntries' || !result.effects.some(({ message }) => message?.success))
        return result;
      const known = Math.min(event.leaderCommit, logOf(result.state).lastIndex);
      return {
        ...result,
        state: { ...result.state, commitIndex: Math.max(result.state.commitIndex, known) },
      };
    },
    { ...choices, heartbeat: 'entries', pipelines: false, alsoSaves: 'nothing' },
  );
});

test('a node that throws or uses up its limits only in the heavy runs keeps its points', (t) => {
  const errors = [
    new Error('the log is full'),
    new LimitError('its steps take too long', { isFinal: true }),
  ];
  for (const error of errors) {
    let isGone = false;
    const step = (state, event) => {
      isGone ||= state.log.lastIndex > 66;
      if (isGone) throw error;
      return repair.node.step(state, event);
    };
    const { failed } = graded({ chapter: repair.name, node: { init: repair.node.init, step } });
    t.ok(isGone);
    t.deepEqual(failed, [], error.message);
  }
  t.end();
});
