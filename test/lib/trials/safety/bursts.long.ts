// In the grader's heavy runs, clients send bursts of writes, so that logs get longer than a batch
// (the most entries that a leader sends in one message). These runs must find the mistakes that
// need long logs or a busy leader, and must cost a node no points unless it is unsafe.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { LimitError } from '../../../../lib/student-code/errors.ts';
import { graded } from '../../../../tools/zoo.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { designOf } from '../../../plain/family/design.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { readProbeCommits } from '../../../bugs/edited.ts';
import { gradeByRuns, runsOfKind } from '../some-runs.ts';

const repairAssignment = assignmentNamed('capstone-repair');

const gradeByHeavyRuns = ({ name }, node) => gradeByRuns(name, node, runsOfKind('heavy'));

/** Its leader goes back by whole terms, so a batch can end before the entries that conflict. */
const buildBatchingNode = (entriesPerMessage, mistake?) =>
  nodeWith({ ...hosts['eight-by-term'], names: 'usual', noOp: 'none', entriesPerMessage, mistake });

test('a follower that commits past the end of a batch is unsafe, with batches of 3 to 32', (t) => {
  for (const batchSize of [3, 4, 8, 16, 32]) {
    for (const assignment of [repairAssignment, assignmentNamed('capstone-restart')]) {
      const node = buildBatchingNode(batchSize, 'commits-past-the-request');

      const { unsafe } = gradeByHeavyRuns(assignment, node).verdict;

      t.equal(
        unsafe?.harm,
        'A node can apply the wrong entry, or an entry that it does not have.',
        `${assignment.name}, batches of ${batchSize}`,
      );
    }
  }
  t.end();
});

test('a commit past the batch is shown in at most 35 steps, and blamed on the right rule', (t) => {
  const node = buildBatchingNode(4, 'commits-past-the-request');

  const { shortest, cause } = gradeByHeavyRuns(repairAssignment, node).explained().diagnosis;

  t.ok(shortest.acts.length <= 35, `${shortest.acts.length} steps`);
  t.equal(cause?.rule, 'learn-commit-index');
  t.end();
});

test('a node without a mistake passes, even with batches of one entry', (t) => {
  const results = gradeByHeavyRuns(repairAssignment, buildBatchingNode(1)).unexplained();

  const failures = results.filter(({ status }) => status === 'failed');
  t.deepEqual(failures, []);
  t.end();
});

test('a follower that takes the commit index from the probe of a read is unsafe', async (t) => {
  // To confirm a read, this leader sends a message of its own, with leaderCommit. A follower adopts
  // that index without comparing logs.
  const node = await readProbeCommits();

  const { diagnosis, results } = gradeByHeavyRuns(assignmentNamed('09-clients'), node).explained();

  const mainFailure = results.find(({ isMain }) => isMain);
  t.equal(mainFailure.id, '09-clients/safety');
  // Either the follower's rule must not trust that index, or the leader's rule must not send it.
  const { rule, alternative } = diagnosis.cause;
  t.deepEqual([rule, alternative?.rule], ['confirm-read', 'read-by-index']);
  t.ok(diagnosis.shortest.acts.length <= 25, `${diagnosis.shortest.acts.length} steps`);
  t.end();
});

test('conflicting entries that outlast a snapshot are found, also if that takes a crash', (t) => {
  for (const mistake of ['conflicting-suffix-kept', 'log-cut-after-the-snapshot']) {
    const { chapter, node } = bugs.find(({ name }) => name === mistake);

    const { unsafe } = gradeByHeavyRuns(assignmentNamed(chapter), node).verdict;

    t.equal(unsafe?.check.property.name, 'Log Matching', mistake);
  }
  t.end();
});

/**
 * Asserts that the heavy runs find a design safe, but unsafe once `faultyStep(step, state, event)`
 * wraps its `step`. `designOf(seed)` draws such a design: a correct combination of the choices in
 * which implementations of Raft differ. The end of each title says what is special about its case.
 */
function assertUnsafeOnlyWith(t, drawnDesign, faultyStep) {
  // A faulty step needs to know the names of the fields.
  const design = { ...drawnDesign, names: 'usual' };
  const { init, step } = nodeWith(design);
  const faultyNode = { init, step: (state, event) => faultyStep(step, state, event) };
  const findUnsafety = (node) => gradeByHeavyRuns(assignmentFor(design), node).verdict.unsafe;

  t.equal(findUnsafety({ init, step }), undefined, 'safe without the mistake');
  t.ok(findUnsafety(faultyNode), 'unsafe with the mistake');
}

test('a vote for any log in a transfer is found, when TimeoutNow arrives after the leader gave up', (t) => {
  // In a leadership transfer, the candidate's log always seems up to date.
  function voteForAnySuccessor(step, state, event) {
    return step(state, event.isTransfer ? { ...event, lastLogTerm: event.term } : event);
  }

  assertUnsafeOnlyWith(t, designOf(344), voteForAnySuccessor);
  t.end();
});

test('an old acknowledgment that counts is found, when it arrives after a restart and a reelection', (t) => {
  function takeOldReplyAsCurrent(step, state, event) {
    const isOld = event.type === 'AppendEntriesReply' && event.term < state.currentTerm;
    return step(state, isOld ? { ...event, term: state.currentTerm } : event);
  }

  assertUnsafeOnlyWith(t, designOf(320), takeOldReplyAsCurrent);
  t.end();
});

test('conflicting entries that outlast a snapshot are found, also if the leader is slow to apply', (t) => {
  // The follower keeps the entries after a snapshot, even if its log conflicts with that snapshot.
  function keepEntriesAfterSnapshot(step, state, event) {
    const result = step(state, event);
    if (event.type !== 'InstallSnapshot') return result;

    const entries = logOf(state).entriesFrom(logOf(result.state).lastIncludedIndex + 1);
    return { ...result, state: { ...result.state, log: { ...result.state.log, entries } } };
  }

  assertUnsafeOnlyWith(t, designOf(592), keepEntriesAfterSnapshot);
  t.end();
});

test('a log that is cut in a write of its own is found, also if a write that changes nothing follows', (t) => {
  // One write discards the start of the log for a snapshot, and cuts off its end (`upTo`). This
  // makes two writes of it, so a crash between them leaves the conflicting entries on disk.
  function splitWrite(effect) {
    const { upTo, ...rest } = effect.fields?.log ?? {};
    if (upTo === undefined || rest.lastIncludedIndex === undefined) return [effect];

    const withoutCut = { ...effect, fields: { ...effect.fields, log: rest } };
    const cut = { ...effect, fields: { log: { upTo } } };
    return [withoutCut, cut];
  }
  function cutLogSeparately(step, state, event) {
    const result = step(state, event);
    return { ...result, effects: result.effects.flatMap(splitWrite) };
  }

  assertUnsafeOnlyWith(t, designOf(530), cutLogSeparately);
  t.end();
});

test('a commit past the batch is found, also if the node compacts its log early', (t) => {
  const design = {
    ...designOf(320),
    entriesPerMessage: 3,
    entriesPerSnapshot: 10,
    trailingEntries: 0,
    backoff: 'commitIndex',
    heartbeat: 'entries',
    pipelines: false,
    alsoSaves: 'nothing',
  };
  // The follower limits leaderCommit to the end of its own log, instead of the end of the request.
  function commitUpToOwnLog(step, state, event) {
    const result = step(state, event);
    const isAccepted =
      event.type === 'AppendEntries' && result.effects.some(({ message }) => message?.success);
    if (!isAccepted) return result;

    const limited = Math.min(event.leaderCommit, logOf(result.state).lastIndex);
    const commitIndex = Math.max(result.state.commitIndex, limited);
    return { ...result, state: { ...result.state, commitIndex } };
  }

  assertUnsafeOnlyWith(t, design, commitUpToOwnLog);
  t.end();
});

test('a node that throws or uses up its limits only in the heavy runs keeps its points', (t) => {
  const ours = repairAssignment.node;
  // Our node's log reaches 79 entries in the heavy runs, and at most 35 in the others. Any limit
  // between those two will do.
  const maxLogLength = 66;
  const errors = [
    new Error('the log is full'),
    new LimitError('its steps take too long', { isFinal: true }),
  ];

  for (const error of errors) {
    let hasGivenUp = false;
    const step = (state, event) => {
      if (state.log.lastIndex > maxLogLength) hasGivenUp = true;
      if (hasGivenUp) throw error;
      return ours.step(state, event);
    };

    const { failed } = graded({ chapter: repairAssignment.name, node: { init: ours.init, step } });

    t.ok(hasGivenUp, 'some run makes the node throw');
    t.deepEqual(failed, [], error.message);
  }
  t.end();
});
