// Shows the consistency check: the entry that an AppendEntries names, and whether the follower has it.

import { isNo } from '../../meaning/messages.ts';
import { fieldOf } from '../moment/step-summary.ts';
import { formatShortLabel } from '../narrator/messages.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { Scene } from './scene.ts';

function namedBy(message: Message) {
  const index = fieldOf(message, 'prevLogIndex');
  const term = fieldOf(message, 'prevLogTerm');
  return typeof index === 'number' && typeof term === 'number' && index > 0
    ? { index, term }
    : undefined;
}

/** A place in a log that is compared. Only the follower's has a result. */
export interface ComparedEntry {
  readonly node: NodeId;
  readonly index: number;
  readonly matches?: boolean;
}

/** What the message that has just arrived compares, or else one that is on its way. */
export function findComparedEntries({ features: topics, moment }: Scene): ComparedEntry[] {
  const { lastStep: happened, before, world, contradiction } = moment;
  if (!topics.consistencyCheck || contradiction) return [];
  const event = happened?.event;
  const arrived = event && isMessage(event) && namedBy(event) ? event : undefined;
  const message = arrived ?? world.inFlight.find((each) => namedBy(each.message))?.message;
  const named = message && namedBy(message);
  if (!named) return [];
  const { index, term } = named;
  const matches = logOf(before.states[message.to] ?? {}).termAt(index) === term;
  return [
    { node: message.from, index },
    ...(arrived ? [{ node: message.to, index, matches }] : []),
  ];
}

/** The words on a message that names an entry, or on the reply of a follower that has another one there. */
export function formatConsistencyCheckLabel(
  message: Message,
  { features: topics, moment }: Scene,
): string | undefined {
  if (!topics.consistencyCheck) return undefined;
  const named = namedBy(message);
  if (named) return `${formatShortLabel(message)} after index ${named.index}, term ${named.term}`;
  const index = fieldOf(message, 'prevLogIndex');
  if (typeof index !== 'number' || !isNo(message)) return undefined;
  const [mine, theirs] = [message.from, message.to].map((id) =>
    logOf(moment.world.states[id] ?? {}).termAt(index),
  );
  return mine && theirs && mine !== theirs ? `no: index ${index} differs` : undefined;
}
