// In the grader's run `snapshotOfPrefix`, the follower B installs a snapshot that covers only the
// start of its log. B must keep the later entries, and go on using a configuration among them. The
// run must bring that about with different correct designs of Raft. The zoo's
// `install-reverts-members` is a follower that it catches.

import test from 'tape';
import { compactLog } from '../../../../chapters/13-database/database.ts';
import { listSafetyProperties } from '../../../../lib/chapter/rubric.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { replacing } from '../../../../lib/rules/node.ts';
import { rulesFor } from '../../../../lib/rules/rule.ts';
import { snapshotOfPrefix } from '../../../../lib/trials/safety/snapshot-of-prefix.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { paces } from '../../../plain/family/paces.ts';
import { chapterNamed } from '../../../support.ts';

const { rubric } = chapterNamed('11-membership');

/**
 * Plays the run with all safety checks, and returns the violation if there is one. Otherwise, it
 * lists the entries that B kept after the snapshot, each as 'command' or 'configuration'.
 */
function findKeptEntriesOrViolation(node, abilities = rubric.abilities) {
  const run = new Run(node, {
    nodes: snapshotOfPrefix.nodes(0),
    properties: listSafetyProperties(rubric),
  });
  let kept;
  run.listen(({ event, before }) => {
    if (event?.type !== 'InstallSnapshot' || event.to !== 'B') return;

    const oldLog = logOf(before);
    const newLog = logOf(run.stateOf('B'));
    const hasInstalled = newLog.lastIncludedIndex > oldLog.lastIncludedIndex;
    if (hasInstalled && newLog.lastIndex === oldLog.lastIndex) {
      kept ??= newLog.entriesFrom(newLog.lastIncludedIndex + 1);
    }
  });

  snapshotOfPrefix.play(run, 0, abilities);
  return run.violation ?? kept?.map((entry) => (entry.configuration ? 'configuration' : 'command'));
}

/** A correct node with all features, and with these design choices. */
const buildCorrectNode = (choices) =>
  nodeWith({
    ...paces['keeps entries behind a snapshot'],
    entriesPerSnapshot: 10,
    trailingEntries: 0,
    pipelines: false,
    ...choices,
  });

test('our follower keeps a command after the snapshot, or a configuration if members can change', (t) => {
  const noAbilities = {};

  const inChapter10 = findKeptEntriesOrViolation(chapterNamed('10-snapshots').node, noAbilities);
  const inChapter11 = findKeptEntriesOrViolation(chapterNamed('11-membership').node);

  t.deepEqual(inChapter10, ['command']);
  t.deepEqual(inChapter11, ['configuration']);
  t.end();
});

test("the database's follower keeps a configuration, if it compacts early enough for the run", (t) => {
  // The database's own rule waits for more entries than the run writes.
  const compactsEarly = rulesFor().refine(compactLog, {
    when: {
      'the log has enough applied entries': (me) => me.lastApplied - me.log.lastIncludedIndex >= 10,
    },
  });
  const node = replacing(chapterNamed('13-database').node, compactsEarly);

  t.deepEqual(findKeptEntriesOrViolation(node), ['configuration']);
  t.end();
});

test('the run adapts to when a leader compacts, sends, and commits', (t) => {
  const variations = [
    { entriesPerSnapshot: 7 },
    { entriesPerSnapshot: 40 },
    { trailingEntries: 3 },
    { entriesPerMessage: 2 },
    { pipelines: true },
    { sendsAtOnce: false, heartbeat: 'atMatchIndex' },
    { commitsAt: 'heartbeat' },
    { changes: 'joint', charactersPerChunk: 100 },
  ];

  for (const choices of variations) {
    const node = buildCorrectNode(choices);

    t.deepEqual(findKeptEntriesOrViolation(node), ['configuration'], JSON.stringify(choices));
  }
  t.end();
});

test('a node that never installs such a snapshot, or never compacts, passes', (t) => {
  for (const choices of [{ skipsKnownSnapshot: true }, { entriesPerSnapshot: Infinity }]) {
    const node = buildCorrectNode(choices);
    const properties = listSafetyProperties(rubric);

    const { problem } = playTrial(snapshotOfPrefix, node, 0, properties, rubric.abilities);

    t.equal(problem, undefined, Object.keys(choices).join());
  }
  t.end();
});
