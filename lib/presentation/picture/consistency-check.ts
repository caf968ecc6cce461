// Finds what a picture should show of Raft's consistency check (§5.3). An AppendEntries names the
// index and term of the entry before its new entries, and the follower rejects the message unless
// its own log has an entry with that index and term.

import { isNo } from '../../node-readers/messages.ts';
import { fieldOf } from '../moment/step-summary.ts';
import { formatShortLabel } from '../narrator/messages.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { Scene } from './scene.ts';

/** A log position that the check compares. */
export interface ComparedEntry {
  readonly node: NodeId;
  readonly index: number;
  /** The result of the check, which is set only for the follower's log. */
  readonly matches?: boolean;
}

/** Returns the entries compared by the message that has just arrived, or else by one in flight. */
export function findComparedEntries({ features, moment }: Scene): ComparedEntry[] {
  const { lastStep, before, world, contradiction } = moment;
  if (!features.consistencyCheck || contradiction) return [];

  const event = lastStep?.event;
  const arrived = event && isMessage(event) && previousEntryOf(event) ? event : undefined;
  const findInFlight = () => world.inFlight.find((sent) => previousEntryOf(sent.message))?.message;
  const message = arrived ?? findInFlight();
  const previous = message && previousEntryOf(message);
  if (!previous) return [];

  const { index, term } = previous;
  const leaderEntry = { node: message.from, index };
  if (!arrived) return [leaderEntry];

  const matches = logOf(before.states[message.to] ?? {}).termAt(index) === term;
  return [leaderEntry, { node: message.to, index, matches }];
}

/**
 * Labels a request that names a previous entry, or a rejection caused by a different term there.
 */
export function formatConsistencyCheckLabel(
  message: Message,
  { features, moment }: Scene,
): string | undefined {
  if (!features.consistencyCheck) return undefined;

  const previous = previousEntryOf(message);
  if (previous) {
    return `${formatShortLabel(message)} after index ${previous.index}, term ${previous.term}`;
  }

  // A rejection repeats the request's prevLogIndex, but not its term, so we compare the two logs.
  const index = fieldOf(message, 'prevLogIndex');
  if (typeof index !== 'number' || !isNo(message)) return undefined;

  const followerTerm = logOf(moment.world.states[message.from] ?? {}).termAt(index);
  const leaderTerm = logOf(moment.world.states[message.to] ?? {}).termAt(index);
  if (!followerTerm || !leaderTerm || followerTerm === leaderTerm) return undefined;
  return `no: index ${index} differs`;
}

/** Returns the entry that a request asks the follower to check. Index 0 names no entry. */
function previousEntryOf(message: Message) {
  const index = fieldOf(message, 'prevLogIndex');
  const term = fieldOf(message, 'prevLogTerm');
  return typeof index === 'number' && typeof term === 'number' && index > 0
    ? { index, term }
    : undefined;
}
