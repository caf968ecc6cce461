// The run gets a follower to install a snapshot of a prefix of its log, with different designs.

import test from 'tape';
import { compactLog } from '../../../../chapters/13-database/database.ts';
import { listSafetyProperties } from '../../../../lib/chapter/rubric.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { replacing } from '../../../../lib/rules/node.ts';
import { rulesFor } from '../../../../lib/rules/rule.ts';
import { snapshotOfPrefix } from '../../../../lib/trials/safety/snapshot-of-prefix.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { paces } from '../../../plain/family/paces.ts';
import { chapterNamed } from '../../../support.ts';

const { rubric } = chapterNamed('11-membership');
const bug = bugs.find(({ name }) => name === 'install-reverts-members');

/** The kinds of the entries that B had before a snapshot arrived, and still has after installing it. */
function keptBy(node, abilities = rubric.abilities) {
  const run = new Run(node, {
    nodes: snapshotOfPrefix.nodes(0),
    properties: listSafetyProperties(rubric),
  });
  let kept;
  run.listen(({ event, before }) => {
    if (event?.type !== 'InstallSnapshot' || event.to !== 'B') return;
    const [old, log] = [logOf(before), logOf(run.stateOf('B'))];
    if (log.lastIncludedIndex > old.lastIncludedIndex && log.lastIndex === old.lastIndex)
      kept ??= log.entriesFrom(log.lastIncludedIndex + 1);
  });
  snapshotOfPrefix.play(run, 0, abilities);
  return run.violation ?? kept?.map((entry) => (entry.configuration ? 'configuration' : 'command'));
}

const designWith = (choices) =>
  nodeWith({
    ...paces['keeps entries behind a snapshot'],
    entriesPerSnapshot: 10,
    trailingEntries: 0,
    pipelines: false,
    ...choices,
  });

test('our follower keeps an entry after the snapshot, which is a configuration if members can change', (t) => {
  t.deepEqual(keptBy(chapterNamed('10-snapshots').node, {}), ['command']);
  t.deepEqual(keptBy(chapterNamed('11-membership').node), ['configuration']);
  t.end();
});

test("so does the database's follower, if it compacts early enough for the run", (t) => {
  const compactsEarly = rulesFor().refine(compactLog, {
    when: {
      'the log has enough applied entries': (me) => me.lastApplied - me.log.lastIncludedIndex >= 10,
    },
  });
  const node = replacing(chapterNamed('13-database').node, compactsEarly);
  t.deepEqual(keptBy(node), ['configuration']);
  t.end();
});

test('the run adapts to when a leader compacts, sends, and commits', (t) => {
  for (const choices of [
    { entriesPerSnapshot: 7 },
    { entriesPerSnapshot: 40 },
    { trailingEntries: 3 },
    { entriesPerMessage: 2 },
    { pipelines: true },
    { sendsAtOnce: false, heartbeat: 'atMatchIndex' },
    { commitsAt: 'heartbeat' },
    { changes: 'joint', charactersPerChunk: 100 },
  ])
    t.deepEqual(keptBy(designWith(choices)), ['configuration'], JSON.stringify(choices));
  t.end();
});

test('a node that never installs such a snapshot, or never compacts, passes', (t) => {
  for (const choices of [{ skipsKnownSnapshot: true }, { entriesPerSnapshot: Infinity }]) {
    const node = designWith(choices);
    const { problem } = playTrial(
      snapshotOfPrefix,
      node,
      0,
      listSafetyProperties(rubric),
      rubric.abilities,
    );
    t.equal(problem, undefined, Object.keys(choices).join());
  }
  t.end();
});

test('a follower that goes back to the voters of the snapshot is noticed', (t) => {
  t.deepEqual(keptBy(bug.correct), ['configuration']);
  t.equal(keptBy(bug.node).property, 'The latest configuration is in force');
  t.end();
});
