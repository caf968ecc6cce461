// The run gets a follower to discard a configuration for a snapshot, with different designs.

import test from 'tape';
import { listSafetyProperties } from '../../../../lib/chapter/rubric.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { discardedConfiguration } from '../../../../lib/trials/safety/discarded-configuration.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { chapterNamed } from '../../../support.ts';

const { rubric, node: ours } = chapterNamed('11-membership');

const designWith = (choices) =>
  nodeWith({ ...hosts['with-everything'], names: 'usual', entriesPerSnapshot: 10, ...choices });

const problemOf = (node) =>
  playTrial(discardedConfiguration, node, 0, listSafetyProperties(rubric), rubric.abilities)
    .problem;

/** Whether some node installs a snapshot that ends before a configuration that it discards. */
function discardsLaterConfiguration(node) {
  const run = new Run(node, { nodes: discardedConfiguration.nodes(0) });
  let isDiscarded = false;
  run.listen(({ event, before, after }) => {
    if (event?.type !== 'InstallSnapshot') return;
    isDiscarded ||= logOf(before).lastConfigurationIndex > logOf(after).lastIndex;
  });
  discardedConfiguration.play(run, 0, rubric.abilities);
  return isDiscarded;
}

test('our follower discards a configuration with a higher index than the snapshot', (t) => {
  t.ok(discardsLaterConfiguration(ours));
  t.equal(problemOf(ours), undefined);
  t.end();
});

test('the run adapts to how a leader compacts, sends its snapshot, and changes the members', (t) => {
  for (const choices of [
    { entriesPerSnapshot: 40 },
    { trailingEntries: 16 },
    { charactersPerChunk: 100 },
    { changes: 'joint' },
    { changes: 'single' },
  ]) {
    t.ok(discardsLaterConfiguration(designWith(choices)), JSON.stringify(choices));
  }
  t.end();
});

test('a node that never compacts passes', (t) => {
  t.equal(problemOf(designWith({ entriesPerSnapshot: Infinity })), undefined);
  t.end();
});

test('a follower that keeps the discarded configuration is noticed', (t) => {
  const { node, correct } = bugs.find(({ name }) => name === 'install-keeps-discarded-members');

  t.equal(problemOf(correct), undefined);
  t.match(problemOf(node), /The latest configuration is in force/);
  t.end();
});
