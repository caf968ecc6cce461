// In the later runs of `discardedConfiguration`, two changes are committed, a third is truncated,
// and a follower takes a snapshot. The runs must bring that about with different designs of Raft,
// and catch a follower whose snapshot then holds the wrong voters.

import test from 'tape';
import { listSafetyProperties } from '../../../../lib/chapter/rubric.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { discardedConfiguration } from '../../../../lib/trials/safety/discarded-configuration.ts';
import { snapshotEnds } from '../../../../lib/trials/safety/truncated-configuration.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { chapterNamed } from '../../../support.ts';

const { rubric, node: ourNode } = chapterNamed('11-membership');

const wrongVoters = /A snapshot holds the members of the cluster/;

/** A correct node with all features, and with these design choices. */
const buildCorrectNode = (choices) =>
  nodeWith({
    ...hosts['with-everything'],
    names: 'usual',
    entriesPerSnapshot: 10,
    appliesPerStep: Infinity,
    ...choices,
  });

/** Plays one run with all safety checks, and returns the grader's message if it fails. */
function findProblem(node, snapshotEnd) {
  // The run with seed 0 has no truncation.
  const seed = 1 + snapshotEnds.indexOf(snapshotEnd);
  const properties = listSafetyProperties(rubric);
  return playTrial(discardedConfiguration, node, seed, properties, rubric.abilities).problem;
}

/**
 * Plants a mistake in the first snapshot that a node takes after a configuration was truncated.
 * `pickVoters` gets the snapshot's last index, the index of the configuration that the node fell
 * back on, the truncated voters, and the initial ones. It returns wrong voters, or nothing.
 */
const withWrongSnapshot = (node, pickVoters) => ({
  ...node,
  step(before, event) {
    const { state, effects } = node.step(before, event);
    if (event.type !== 'AppendEntries') return { state, effects };

    const oldLog = logOf(before);
    const oldIndex = oldLog.lastConfigurationIndex;
    const isTruncated = oldIndex > 0 && !logOf(state).mayHold(oldIndex, oldLog.termAt(oldIndex));
    const rollback = isTruncated
      ? { latestIndex: findPreviousIndex(oldLog), truncated: before.configuration }
      : before.rollback;
    if (state.snapshot === before.snapshot) return { state: { ...state, rollback }, effects };

    const initial = [[state.id, ...state.peers].sort()];
    const end = state.snapshot.lastIncludedIndex;
    const configuration = rollback && pickVoters({ ...rollback, end, initial });
    const snapshot = configuration ? { ...state.snapshot, configuration } : state.snapshot;
    const withSnapshot = (effect) =>
      effect.fields?.snapshot ? { ...effect, fields: { ...effect.fields, snapshot } } : effect;
    return {
      state: { ...state, snapshot, rollback: undefined },
      effects: effects.map(withSnapshot),
    };
  },
});

/** The index of the last configuration but one. */
const findPreviousIndex = (log) => log.upTo(log.lastConfigurationIndex - 1).lastConfigurationIndex;

const forgetsEarlierVoters = ({ end, latestIndex, initial }) => end < latestIndex && initial;

test('our node passes wherever its snapshot ends', (t) => {
  for (const end of snapshotEnds) t.equal(findProblem(ourNode, end), undefined, end);
  t.end();
});

const designs = [
  { changes: 'single' },
  { changes: 'joint' },
  { changes: 'joint', entriesPerSnapshot: 4, entriesPerMessage: 2 },
  { changes: 'joint', appliesPerStep: 1 },
  { changes: 'single', entriesPerSnapshot: 40, trailingEntries: 16 },
];

for (const choices of designs) {
  test(`with ${JSON.stringify(choices)}, only a node that forgets earlier voters fails`, (t) => {
    const correct = buildCorrectNode(choices);
    const faulty = withWrongSnapshot(correct, forgetsEarlierVoters);

    t.equal(findProblem(correct, 'before'), undefined);
    t.match(findProblem(faulty, 'before'), wrongVoters);
    t.end();
  });
}

for (const changes of ['single', 'joint']) {
  const correct = buildCorrectNode({ changes });

  test(`with ${changes} changes, a wrong snapshot at the latest configuration fails`, (t) => {
    const faulty = withWrongSnapshot(
      correct,
      ({ end, latestIndex, initial }) => end === latestIndex && initial,
    );

    t.equal(findProblem(correct, 'at'), undefined);
    t.match(findProblem(faulty, 'at'), wrongVoters);
    t.end();
  });

  test(`with ${changes} changes, a later snapshot with the truncated voters fails`, (t) => {
    const faulty = withWrongSnapshot(
      correct,
      ({ end, latestIndex, truncated }) => end > latestIndex && truncated,
    );

    t.equal(findProblem(correct, 'after'), undefined);
    // The snapshot replaces every configuration entry, so its voters are the latest that are stored.
    t.match(findProblem(faulty, 'after'), /The latest configuration is in force/);
    t.end();
  });
}

test('a node that never compacts passes', (t) => {
  const node = buildCorrectNode({ entriesPerSnapshot: Infinity });

  for (const end of snapshotEnds) t.equal(findProblem(node, end), undefined, end);
  t.end();
});
