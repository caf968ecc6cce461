// What a win has shown: the guarantee that it breaks, or else what is surprising about it.

import type { Contradiction } from '../../story/moment/contradictions.ts';
import { allOf, sayEntry } from '../../story/moment/contradictions.ts';
import type { Moment } from '../../story/moment/moment.ts';
import { noOp } from '../../node/key-value.ts';
import { leadersIn } from '../../story/moment/reach.ts';
import { logsOf } from '../../story/narrator/changes.ts';
import type { Attempt } from './attempt.ts';
import { momentsOfAttempt } from './attempt.ts';

type WinEvidence = Pick<Contradiction, 'says' | 'marks'>;

/** Undefined if the attempt is not won, or if there is nothing to point at. */
export function findingOf(played: Attempt): WinEvidence | undefined {
  const moment = momentsOfAttempt(played)[played.wonAt ?? -1];
  if (!moment) return undefined;
  return (
    moment.contradiction ?? undoneEntries(moment) ?? deletedEntry(moment) ?? rivalLeaders(moment)
  );
}

/** The node of the winning step, before and after it. */
const changeIn = ({ happened, before, world }: Moment) =>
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
  const { old, from } = logsOf(before, after);
  const deleted = old.entriesFrom(from);
  const place = Math.max(
    0,
    deleted.findIndex(({ command }) => command !== noOp),
  );
  const entry = deleted[place];
  return (
    entry && {
      says: `${after.id} had ${sayEntry(entry)} at index ${from + place}, and has deleted it.`,
      marks: [{ node: after.id, index: from + place, entry }],
    }
  );
}

function rivalLeaders({ world }: Moment): WinEvidence | undefined {
  const nodes = leadersIn(world).map(({ id }) => id);
  if (nodes.length < 2) return undefined;
  return { says: `${allOf(nodes)} act as the leader.`, marks: nodes.map((node) => ({ node })) };
}
