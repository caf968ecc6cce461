// Checks habits of the reference solutions that Raft doesn't require. A node that does otherwise is
// safe, so it only gets a note. A check returns two sentences that contradict each other, or
// undefined if all is well (see ../property.ts). On a simulated disk, `synced` is what survives a
// crash, and `latest` also has the writes that are not yet durable. A check gets one step of a
// node, and under `unlessCrashed` also its state `before` that step.

import { voteOf } from '../../node-readers/fields.ts';
import { messageField } from '../../node-readers/messages.ts';
import { afterWrite } from '../../node/disk.ts';
import { logOf } from '../../node/log.ts';
import type { Message, NodeEvent, NodeId, NodeState } from '../../node/contract.ts';
import { watchWritesBeforeSends } from '../effects.ts';
import type { Property } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { termOf } from '../steps.ts';

/**
 * A rule of our solution that is tried after every event, and whose conditions read only the state.
 */
interface AnyEventRule {
  readonly name: string;
  readonly paper: string;
  readonly on: 'any event';
  readonly conditions: readonly { holds(me: NodeState, event: NodeEvent): boolean }[];
}

/**
 * Makes a property that a node leaves none of a rule's work for later events. For example, a node
 * that applies only one committed entry in each step violates it.
 */
export function finishesAtOnce({ name, paper, conditions }: AnyEventRule): Property {
  return everyStep({
    name: `One step finishes ${name}`,
    paper: `${paper}; our own addition`,
    says: `The rule ${name} finishes all of its work in one step, and leaves none for the next event.`,
    breaks: unlessCrashed(({ node, event, state }, before) => {
      const hasWork = (me: NodeState) => event && conditions.every((each) => each.holds(me, event));
      // A scripted run may begin with work left to do, so report only work that arose in this step.
      if (!hasWork(state) || hasWork(before)) return undefined;
      return [`the rule ${name} has more to do on ${node}`, `${node} ends its step`];
    }),
  });
}

/** The index of the last entry that a message carries. Undefined if it carries none. */
function lastIndexSentIn(message: Message): number | undefined {
  const entries = messageField(message, 'entries');
  if (!Array.isArray(entries) || entries.length === 0) return undefined;
  return Number(messageField(message, 'prevLogIndex')) + entries.length;
}

export const leaderWritesBeforeSending = everyStep({
  name: 'A leader writes before it sends',
  paper: 'thesis §10.2.1 allows either order; our own addition',
  says: 'A leader writes an entry to its disk before it sends the entry to a follower.',
  isAboutDisks: true,
  // For each message, this gets the sender's state in memory, and what is durable at the send.
  breaks: watchWritesBeforeSends((message, memory, saved) => {
    const { lastIndex } = logOf(saved);
    const lastIndexSent = lastIndexSentIn(message);
    if (memory.role !== 'leader' || lastIndexSent === undefined) return undefined;

    // The text completes the sentence "A has … on its disk".
    return lastIndexSent > lastIndex ? `a log that ends at index ${lastIndex}` : undefined;
  }),
});

/**
 * The opposite of `leaderWritesBeforeSending`, for a leader that should overlap its own write with
 * those of its followers. An entry that is sent only in a later step, as part of a batch, is fine.
 */
export const leaderSendsBeforeWriting = everyStep({
  name: 'A leader sends before it writes',
  paper: 'thesis §10.2.1 allows either order; our own addition',
  says: "A leader that writes and sends a client's command in the same step sends the command first.",
  isAboutDisks: true,
  breaks: unlessCrashed(({ node, event, state, effects = [], diskBefore }, before) => {
    if (event?.type !== 'ClientRequest' || !diskBefore) return undefined;
    const { lastIndex } = logOf(state);
    if (lastIndex <= logOf(before).lastIndex) return undefined;

    let disk = diskBefore;
    for (const effect of effects) {
      if (effect.type === 'persist') disk = afterWrite(disk, effect);
      if (effect.type !== 'send' || lastIndexSentIn(effect.message) !== lastIndex) continue;

      // The first send decides. A later rule may send the entry again in the same step.
      if (logOf(disk.synced).lastIndex < lastIndex) return undefined;
      return [
        `${node} writes entry ${lastIndex} to its disk`,
        `${node} sends that entry to ${effect.message.to} only afterward`,
      ];
    }
    return undefined;
  }),
});

export const staleVoteIsClearedOnDisk = everyStep({
  name: 'A new term is written without the old vote',
  paper: 'Fig. 2 Persistent state; our own addition',
  says: 'If a node has not voted in its current term, its votedFor is still empty after a restart.',
  isAboutDisks: true,
  watch() {
    /**
     * Each node's state after its latest event, to compare with the state that it recovers at a
     * restart.
     */
    const statesAfterEvent = new Map<NodeId, NodeState>();

    return ({ node, state, event, lost, restarted }) => {
      // `lost` is the state that the node would have reached, had it not crashed during the step.
      if (event || lost) statesAfterEvent.set(node, lost ?? state);

      const { votedFor } = state;
      if (!restarted || !votedFor) return undefined;

      const previous = statesAfterEvent.get(node);
      if (!previous || termOf(previous) !== termOf(state)) return undefined;
      if (voteOf(previous)) return undefined;

      return [
        `${node} has not voted in term ${termOf(previous)}`,
        `${node} restarts with a vote for ${votedFor}`,
      ];
    };
  },
});

export const diskIsCompacted = everyStep({
  name: 'Discarded entries leave the disk',
  paper: '§7; our own addition',
  says: 'A node that discards entries deletes them from its disk in the same step.',
  isAboutDisks: true,
  breaks: unlessCrashed(({ node, state, restarted, diskAfter }, before) => {
    // A restart can't write. It may drop the entries that its snapshot covers, if the node crashed
    // between saving that snapshot and trimming its log.
    if (restarted) return undefined;

    const lastDiscardedIndex = logOf(state).lastIncludedIndex;
    if (!diskAfter || lastDiscardedIndex <= logOf(before).lastIncludedIndex) return undefined;

    const lastDiscardedOnDisk = logOf(diskAfter.latest).lastIncludedIndex;
    const isDiskBehind = lastDiscardedOnDisk < lastDiscardedIndex;
    if (!isDiskBehind) return undefined;

    return [
      `${node} discards its entries up to index ${lastDiscardedIndex}`,
      `the log on its disk begins at index ${lastDiscardedOnDisk + 1}`,
    ];
  }),
});
