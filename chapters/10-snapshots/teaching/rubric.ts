// How chapter 10 is graded: by the features of chapter 9, and by snapshots. A feature lists checks,
// which must hold at every step, goals, which the cluster must reach in time, and the runs that
// test them (see lib/chapter/rubric.ts). A check is wrapped in its severity (see
// lib/checks/stakes.ts).

import { differentLogs, lostEntry, wrongAnswer } from '../../../lib/checks/harms.ts';
import {
  chunkResetsElectionTimer,
  oldSnapshotsChangeNothing,
  repliesDoNotMultiplyChunks,
  snapshotCoversLog,
  snapshotIsApplied,
  snapshotMatchesAppliedState,
  snapshotKeepsLogSuffix,
  lastIncludedTermIsCorrect,
  snapshotsReplaceConflicts,
} from '../../../lib/checks/properties/snapshot.ts';
import { departure, difference, unsafe } from '../../../lib/checks/stakes.ts';
import { diskIsCompacted } from '../../../lib/checks/properties/advisory.ts';
import { extraRun, fixedRun, goalRun, heavyRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { crossedSnapshots } from '../../../lib/trials/safety/crossed-snapshots.ts';
import {
  interruptedSnapshots,
  catchUpBySnapshot,
  logCompaction,
  lostAcknowledgments,
} from '../../../lib/trials/liveness/snapshots.ts';
import {
  lateSnapshots,
  duplicateSnapshot,
  voteAfterSnapshot,
} from '../../../lib/trials/safety/late-snapshots.ts';
import { repeatedMessages } from '../../../lib/trials/safety/repeated-messages.ts';
import { snapshotOfPrefix } from '../../../lib/trials/safety/snapshot-of-prefix.ts';
import { snapshotRelay } from '../../../lib/trials/safety/snapshot-relay.ts';
import { stormsWithClients } from '../../../lib/trials/liveness/survive-storms.ts';
import type { Trial } from '../../../lib/trials/trial.ts';
import { logAt, restartAll } from '../../../lib/trials/trial.ts';
import { rubric as previousRubric } from '../../09-clients/teaching/rubric.ts';

export const snapshots: Feature = {
  checks: [
    unsafe(snapshotCoversLog, lostEntry),
    unsafe(lastIncludedTermIsCorrect, lostEntry),
    unsafe(snapshotMatchesAppliedState, wrongAnswer),
    unsafe(snapshotKeepsLogSuffix, lostEntry),
    unsafe(snapshotsReplaceConflicts, differentLogs),
    unsafe(oldSnapshotsChangeNothing, wrongAnswer),
    departure(snapshotIsApplied, 'A node does not use the snapshot that it has.'),
    departure(
      chunkResetsElectionTimer,
      'A node might start an election while it receives a snapshot.',
    ),
    difference(repliesDoNotMultiplyChunks, 'Each heartbeat starts one more stream of chunks.'),
  ],
  runs: [
    goalRun(catchUpBySnapshot),
    goalRun(lostAcknowledgments),
    goalRun(interruptedSnapshots),
    fixedRun(lateSnapshots),
    fixedRun(duplicateSnapshot),
    fixedRun(voteAfterSnapshot),
    fixedRun(crossedSnapshots),
    extraRun(snapshotOfPrefix),
    extraRun(repeatedMessages),
    heavyRun(snapshotRelay),
  ],
};

/** This check is not part of the feature. Each chapter whose exercise has compact-log adds it. */
export const compactsDisk = difference(
  diskIsCompacted,
  'A node discards entries only in memory, so the log on its disk keeps growing.',
);

/**
 * If no node ever discards an entry, a follower catches up without a snapshot, as it did in chapter
 * 9. That must earn nothing here. A node may compact later than ours, so the run goes on until the
 * logs have to be short.
 */
const catchUpWithShortLogs: Trial = {
  ...catchUpBySnapshot,
  play(run, seed, abilities) {
    catchUpBySnapshot.play(run, seed, abilities);

    const hasAnyCompacted = run.cluster.nodes.some((id) => logAt(run, id).lastIncludedIndex > 0);
    if (hasAnyCompacted) return;

    restartAll(run);
    logCompaction.play(run, seed, abilities);
  },
};

/** The points for safety require the `idea` goals. Later chapters inherit only the features. */
export const rubric = rubricOf([...previousRubric.features, snapshots], {
  idea: [logCompaction, catchUpWithShortLogs],
  checks: [compactsDisk],
  runs: [goalRun(stormsWithClients)],
});
