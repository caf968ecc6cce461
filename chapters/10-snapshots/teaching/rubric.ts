// How chapter 10 is graded.

import { differentLogs, lostEntry, wrongAnswer } from '../../../lib/checks/harms.ts';
import {
  chunkIsSignOfLife,
  oldSnapshotsChangeNothing,
  oneStreamOfChunks,
  snapshotCoversLog,
  snapshotIsApplied,
  snapshotIsTrue,
  snapshotKeepsWhatFollows,
  snapshotsNameTheirEnd,
  snapshotsReplaceConflicts,
} from '../../../lib/checks/properties/snapshot.ts';
import { departure, difference, unsafe } from '../../../lib/checks/stakes.ts';
import { diskIsCompacted } from '../../../lib/checks/properties/advisory.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { crossedSnapshots } from '../../../lib/trials/safety/crossed-snapshots.ts';
import {
  interrupted,
  leftBehind,
  shortLogs,
  unheard,
} from '../../../lib/trials/liveness/snapshots.ts';
import {
  lateSnapshots,
  snapshotAgain,
  voteAfterSnapshot,
} from '../../../lib/trials/safety/late-snapshots.ts';
import { relay } from '../../../lib/trials/safety/snapshot-relay.ts';
import { stormsWithClients } from '../../../lib/trials/liveness/survive-storms.ts';
import { rubric as before } from '../../09-clients/teaching/rubric.ts';

export const snapshots: Feature = {
  checks: [
    unsafe(snapshotCoversLog, lostEntry),
    unsafe(snapshotsNameTheirEnd, lostEntry),
    unsafe(snapshotIsTrue, wrongAnswer),
    unsafe(snapshotKeepsWhatFollows, lostEntry),
    unsafe(snapshotsReplaceConflicts, differentLogs),
    unsafe(oldSnapshotsChangeNothing, wrongAnswer),
    departure(snapshotIsApplied, 'A node does not use the snapshot that it has.'),
    departure(chunkIsSignOfLife, 'A node may start an election while it receives a snapshot.'),
    difference(oneStreamOfChunks, 'Each heartbeat starts one more stream of chunks.'),
  ],
  goals: [leftBehind, unheard, interrupted],
  shortRuns: [lateSnapshots, snapshotAgain, voteAfterSnapshot, crossedSnapshots],
  heavyRuns: [relay],
};

/** For each chapter whose exercise asks for compact-log. */
export const compactsDisk = difference(
  diskIsCompacted,
  'A node discards entries only in memory, so the log on its disk keeps growing.',
);

export const rubric = rubricOf([...before.features, snapshots], {
  idea: [shortLogs, leftBehind],
  checks: [compactsDisk],
  goals: [stormsWithClients],
});
