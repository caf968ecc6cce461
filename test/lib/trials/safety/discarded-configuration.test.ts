// In the grader's run `discardedConfiguration`, a snapshot replaces a follower's log, which has an
// uncommitted configuration. The run must bring that about with different correct designs of Raft.
// The zoo's `install-keeps-discarded-members` is a follower that it catches.

import test from 'tape';
import { listSafetyProperties } from '../../../../lib/chapter/rubric.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { discardedConfiguration } from '../../../../lib/trials/safety/discarded-configuration.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { chapterNamed } from '../../../support.ts';

const { rubric, node: ourNode } = chapterNamed('11-membership');

/** A correct node with all features, and with these design choices. */
const buildCorrectNode = (choices) =>
  nodeWith({ ...hosts['with-everything'], names: 'usual', entriesPerSnapshot: 10, ...choices });

/** Plays the run with all safety checks, and returns the grader's message if it fails. */
function findProblem(node) {
  const properties = listSafetyProperties(rubric);
  return playTrial(discardedConfiguration, node, 0, properties, rubric.abilities).problem;
}

/** Whether, in the run, some node installs a snapshot that ends before its latest configuration. */
function discardsLaterConfiguration(node) {
  const run = new Run(node, { nodes: discardedConfiguration.nodes(0) });
  let isDiscarded = false;
  run.listen(({ event, before, after }) => {
    if (event?.type !== 'InstallSnapshot') return;
    if (logOf(before).lastConfigurationIndex > logOf(after).lastIndex) isDiscarded = true;
  });

  discardedConfiguration.play(run, 0, rubric.abilities);
  return isDiscarded;
}

test('our follower discards a configuration with a higher index than the snapshot, and passes', (t) => {
  t.ok(discardsLaterConfiguration(ourNode));
  t.equal(findProblem(ourNode), undefined);
  t.end();
});

test('the run adapts to how a leader compacts, sends its snapshot, and changes the members', (t) => {
  const variations = [
    { entriesPerSnapshot: 40 },
    { trailingEntries: 16 },
    { charactersPerChunk: 100 },
    { changes: 'joint' },
    { changes: 'single' },
  ];

  for (const choices of variations) {
    const node = buildCorrectNode(choices);

    t.ok(discardsLaterConfiguration(node), JSON.stringify(choices));
  }
  t.end();
});

test('a node that never compacts passes', (t) => {
  const node = buildCorrectNode({ entriesPerSnapshot: Infinity });

  t.equal(findProblem(node), undefined);
  t.end();
});
