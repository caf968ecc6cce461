// What a win has shown: the guarantee that it breaks, or else what is surprising about it.

import type { Contradiction } from '../../presentation/moment/contradictions.ts';
import { formatBothOrAll, formatEntryCommand } from '../../presentation/moment/contradictions.ts';
import type { Moment } from '../../presentation/moment/moment.ts';
import { noOp } from '../../node/key-value.ts';
import { leadersIn } from '../../presentation/moment/reach.ts';
import { diffNodeLogs } from '../../presentation/narrator/changes.ts';
import type { Attempt } from './attempt.ts';
import { listAttemptMoments } from './attempt.ts';

type WinEvidence = Pick<Contradiction, 'says' | 'marks'>;

/** Undefined if the attempt is not won, or if there is nothing to point at. */
export function findWinEvidence(played: Attempt): WinEvidence | undefined {
  const moment = listAttemptMoments(played)[played.wonAt ?? -1];
  if (!moment) return undefined;
  return (
    moment.contradiction ?? undoneEntries(moment) ?? deletedEntry(moment) ?? rivalLeaders(moment)
  );
}

/** The node of the winning step, before and after it. */
const changeIn = ({ lastStep: happened, before, world }: Moment) =>
  [before, world].map(({ states }) => states[happened?.node ?? '']);

function undoneEntries(moment: Moment): WinEvidence | undefined {
  const [before, after] = changeIn(moment);
  const [was = 0, is = 0] = [before?.lastApplied, after?.lastApplied];
  if (!after || is >= was) return undefined;
  return {
    says: `${after.id} had applied entry ${was}, and is now back at the state after entry ${is}.`,
    marks: [{ node: after.id, index: was }],
  };
}

function deletedEntry(moment: Moment): WinEvidence | undefined {
  const [before, after] = changeIn(moment);
  if (!before || !after) return undefined;
  const { old, from } = diffNodeLogs(before, after);
  const deleted = old.entriesFrom(from);
  const place = Math.max(
    0,
    deleted.findIndex(({ command }) => command !== noOp),
  );
  const entry = deleted[place];
  return (
    entry && {
      says: `${after.id} had ${formatEntryCommand(entry)} at index ${from + place}, and has deleted it.`,
      marks: [{ node: after.id, index: from + place, entry }],
    }
  );
}

function rivalLeaders({ world }: Moment): WinEvidence | undefined {
  const nodes = leadersIn(world).map(({ id }) => id);
  if (nodes.length < 2) return undefined;
  return {
    says: `${formatBothOrAll(nodes)} act as the leader.`,
    marks: nodes.map((node) => ({ node })),
  };
}
