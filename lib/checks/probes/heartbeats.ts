// What a follower makes of a heartbeat while its log differs from the leader's. That is rare, so the nodes are asked what they
// would do.

import type { NodeEvent, NodeState } from '../../node/contract.ts';
import { isMessage, timeoutEvent } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { messagesIn } from '../effects.ts';
import type { Contradiction, NodeStep } from '../property.ts';
import { everyStep, ifCompleted } from '../property.ts';
import { field, isFromLeader, termOf } from '../steps.ts';

export const onlyMatchingEntriesCount = everyStep({
  name: 'Only entries that match the leader count',
  paper: '§5.3, Fig. 2 AppendEntries 2 and 5',
  says: 'After any heartbeat of its leader, a follower commits and acknowledges only entries that the leader has, too.',
  needsHistory: true,
  breaks: ifCompleted((now, before) => {
    const { received, ask } = now;
    if (!received || !ask || !isFromLeader(now)) return undefined;
    const { sender } = received;
    const [log, other] = [logOf(before), logOf(sender)];
    if (sender.role !== 'leader' || termOf(sender) < termOf(before)) return undefined;
    // The leader may have sent the follower more since this message.
    if (log.lastTerm >= termOf(sender) || log.firstDifference(other) > log.lastIndex)
      return undefined;
    // By its next heartbeat, the leader may have committed its whole log, and gone back to its first entry.
    const leader = { ...sender, commitIndex: other.lastIndex };
    const nextIndex = { ...leader.nextIndex, [before.id]: other.lastIncludedIndex + 1 };
    return (
      afterHeartbeat(leader, before, ask) ??
      (leader.nextIndex && afterHeartbeat({ ...leader, nextIndex }, before, ask))
    );
  }),
});

/** What would go wrong if the next heartbeat of a leader arrived now. That needs no names of the fields of messages. */
function afterHeartbeat(
  leader: NodeState,
  follower: NodeState,
  ask: NonNullable<NodeStep['ask']>,
): Contradiction | undefined {
  const { id } = follower;
  const beat = ask(leader, timeoutEvent.heartbeat);
  const event = messagesIn(beat?.effects).find(({ to }) => to === id);
  const then = event && ask(follower, event);
  if (!beat || !then) return undefined;
  const end = logOf(then.state).firstDifference(logOf(beat.state)) - 1;
  const fact = `the logs of ${id} and ${leader.id}, which leads term ${termOf(leader)}, match only up to index ${end}`;
  const asked = { event, when: 'instead' } as const;
  const { commitIndex = 0 } = then.state;
  if (commitIndex > Math.max(end, follower.commitIndex ?? 0))
    return [fact, `after a heartbeat, ${id} would commit up to index ${commitIndex}`, asked];
  const reply = messagesIn(then.effects).find(({ to }) => to === leader.id);
  const counted = (reply && ask(beat.state, reply)?.state.matchIndex?.[id]) ?? 0;
  if (counted <= Math.max(end, leader.matchIndex?.[id] ?? 0)) return undefined;
  return [fact, `after a heartbeat, ${id} would be counted up to index ${counted}`, asked];
}

/** With these fields, a message is still true without its entries (Fig. 2). */
const ofHeartbeats = new Set(
  'type from to term leaderId prevLogIndex prevLogTerm entries leaderCommit round'.split(' '),
);

/** The heartbeat that the leader could have sent instead of entries. Undefined if the node names its fields in another way. */
function heartbeatFor(event: NodeEvent | undefined) {
  if (event?.type !== 'AppendEntries' || !isMessage(event)) return undefined;
  const [index, term] = [field(event, 'prevLogIndex'), field(event, 'prevLogTerm')];
  const entries: unknown = field(event, 'entries');
  const isKnown = Object.keys(event).every((name) => ofHeartbeats.has(name));
  if (!isKnown || typeof index !== 'number' || typeof term !== 'number' || !Array.isArray(entries))
    return undefined;
  return { index, term, end: index + entries.length, heartbeat: { ...event, entries: [] } };
}

/** Figure 2 lets a leader send such a heartbeat. If the node's own leaders never do, a wrong answer to it does no harm. */
export const heartbeatsAreChecked = everyStep({
  name: 'A heartbeat is checked like entries',
  paper: '§5.3, Fig. 2 AppendEntries 2 and 5',
  says: 'A follower accepts a heartbeat only if its log matches at prevLogIndex. That says nothing about later entries.',
  needsHistory: true,
  watch() {
    /** Up to which index a node is known to have the same log as the leader of a term. */
    const known = new Map<string, number>();
    return ifCompleted(({ node, event, received, ask }, before) => {
      const message = heartbeatFor(event);
      if (!message || !received || !ask) return undefined;
      const { sender } = received;
      if (termOf(sender) < termOf(before)) return undefined;
      const leader = `${node} ${termOf(sender)}`;
      const log = logOf(before);
      const matches = log.mayHold(message.index, message.term);
      // Every leader has what is committed.
      const { commitIndex: committed = 0 } = before;
      const end = Math.max(committed, known.get(leader) ?? 0, matches ? message.index : 0);
      known.set(leader, matches ? Math.max(end, message.end) : end);
      // If nothing comes after it, nothing can go wrong.
      if (matches && log.lastIndex <= end) return undefined;
      // By now, the leader may have committed more.
      const leaderCommit = Math.max(
        log.lastIndex,
        Number(field(message.heartbeat, 'leaderCommit')),
      );
      const asked = { event: { ...message.heartbeat, leaderCommit }, when: 'instead' } as const;
      const { state = before, effects = [] } = ask(before, asked.event) ?? {};
      const logs = `the logs of ${node} and ${sender.id}, which leads term ${termOf(sender)},`;
      const heartbeat = `a heartbeat with prevLogIndex ${message.index}`;
      if (!matches && messagesIn(effects).some((reply) => field(reply, 'success') === true)) {
        const fact = `${logs} do not match at index ${message.index}`;
        return [fact, `${node} would accept ${heartbeat}`, asked];
      }
      const { commitIndex = 0 } = state;
      if (commitIndex <= end) return undefined;
      const fact = `${logs} are known to match only up to index ${end}`;
      return [fact, `after ${heartbeat}, ${node} would commit up to index ${commitIndex}`, asked];
    });
  },
});
