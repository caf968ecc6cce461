// When a player wins a challenge, we point at what went wrong in the cluster. This file finds that
// evidence in the winning step: a broken guarantee of Raft, or else something surprising, such as a
// deleted entry. A moment is a step with the cluster's states before and after it.

import type { Contradiction } from '../../presentation/moment/contradictions.ts';
import { formatBothOrAll, formatEntryCommand } from '../../presentation/moment/contradictions.ts';
import type { Moment } from '../../presentation/moment/moment.ts';
import { noOp } from '../../node/key-value.ts';
import { leadersIn } from '../../presentation/moment/reach.ts';
import { diffNodeLogs } from '../../presentation/narrator/changes.ts';
import type { Attempt } from './attempt.ts';
import { listAttemptMoments } from './attempt.ts';

/** A sentence for the player, and the nodes or entries that the picture highlights. */
type WinEvidence = Pick<Contradiction, 'says' | 'marks'>;

/** Returns undefined if the attempt is not won, or if there is nothing to point at. */
export function findWinEvidence(attempt: Attempt): WinEvidence | undefined {
  if (attempt.wonAt === undefined) return undefined;

  const moment = listAttemptMoments(attempt)[attempt.wonAt];
  if (!moment) return undefined;

  // The strongest evidence comes first. A contradiction is a broken guarantee.
  return (
    moment.contradiction ??
    findRollback(moment) ??
    findDeletedEntry(moment) ??
    findRivalLeaders(moment)
  );
}

/** Returns the states of the node that took the step. */
function actingNodeStatesOf({ lastStep, before, world }: Moment) {
  const node = lastStep?.node ?? '';
  return { before: before.states[node], after: world.states[node] };
}

function findRollback(moment: Moment): WinEvidence | undefined {
  const { before, after } = actingNodeStatesOf(moment);
  if (!after) return undefined;

  const appliedBefore = before?.lastApplied ?? 0;
  const appliedNow = after.lastApplied ?? 0;
  if (appliedNow >= appliedBefore) return undefined;

  return {
    says: `${after.id} had applied entry ${appliedBefore}, and is now back at the state after entry ${appliedNow}.`,
    marks: [{ node: after.id, index: appliedBefore }],
  };
}

function findDeletedEntry(moment: Moment): WinEvidence | undefined {
  const { before, after } = actingNodeStatesOf(moment);
  if (!before || !after) return undefined;

  const { old: oldLog, from: firstChangedIndex } = diffNodeLogs(before, after);
  const deleted = oldLog.entriesFrom(firstChangedIndex);

  // Show the first deleted command of a client, or the first deleted entry if all are no-ops.
  const firstCommandOffset = deleted.findIndex(({ command }) => command !== noOp);
  const offset = firstCommandOffset === -1 ? 0 : firstCommandOffset;
  const entry = deleted[offset];
  if (!entry) return undefined;

  const index = firstChangedIndex + offset;
  return {
    says: `${after.id} had ${formatEntryCommand(entry)} at index ${index}, and has deleted it.`,
    marks: [{ node: after.id, index, entry }],
  };
}

function findRivalLeaders({ world }: Moment): WinEvidence | undefined {
  const nodes = leadersIn(world).map(({ id }) => id);
  if (nodes.length < 2) return undefined;
  return {
    says: `${formatBothOrAll(nodes)} act as the leader.`,
    marks: nodes.map((node) => ({ node })),
  };
}
