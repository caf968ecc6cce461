// Shrinks the exhaustive search by forgetting sent messages that no longer seem to matter, so that
// states which differ only in such messages become one. There are two modes:
// - `stale` forgets each reply that would change nothing now, and each request of an older term.
// - `dead` forgets only replies that should never matter again, and verifies that afterward.
//
// A state is an array with a "local state" at each node's position, and one last element that is
// no node's. A local state is a "server" (a node's state, disk, and timers) and the messages that
// it has sent. Local states, servers, messages, and sets of messages are all integer ids.

import { isVoteReply } from '../../node-readers/messages.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import type { LocalSteps } from './local-steps.ts';
import { outOfBoundsId } from './node-steps.ts';
import type { MessageFilterMode } from './problem.ts';
import { emptySetId, IntPairMemo } from './tables.ts';

export class MessageFilter {
  private readonly mode: MessageFilterMode;
  private readonly localSteps: LocalSteps;
  /** Maps a set of messages and their receiver to the subset that is worth keeping. */
  private readonly keptMessages = new IntPairMemo((messageSetId, serverId) => {
    const { eventSets } = this.localSteps.nodeSteps;
    const keptIds: number[] = [];
    for (const messageId of eventSets.membersOf(messageSetId)) {
      if (!this.mayForget(messageId, serverId)) keptIds.push(messageId);
      else if (this.mode === 'dead') this.recordForgottenReply(messageId, serverId);
    }
    return eventSets.of(keptIds);
  });
  /** For each reply that the `dead` mode has forgotten, its receivers at those times. */
  private readonly receiversByForgottenReply = new Map<number, Set<number>>();

  constructor(mode: MessageFilterMode, localSteps: LocalSteps) {
    this.mode = mode;
    this.localSteps = localSteps;
  }

  /** Filters the messages to and from the node at `position`, which has just taken a step. */
  apply(state: Int32Array, position: number, localIdBefore: number): void {
    const { localSteps } = this;
    const nodeCount = state.length - 1;
    const localIdNow = state[position] ?? 0;
    const hasChanged = localSteps.serverOf(localIdNow) !== localSteps.serverOf(localIdBefore);

    for (let other = 0; other < nodeCount; other++) {
      // Messages to this node were filtered before, so they need another look only if it changed.
      if (hasChanged) this.filterLink(state, other, position);
      const hasSent =
        localSteps.messagesTo(localIdNow, other) !== localSteps.messagesTo(localIdBefore, other);
      if (hasSent) this.filterLink(state, position, other);
    }
  }

  applyToAll(state: Int32Array): void {
    const nodeCount = state.length - 1;
    for (let from = 0; from < nodeCount; from++) {
      for (let to = 0; to < nodeCount; to++) this.filterLink(state, from, to);
    }
  }

  /**
   * Verifies, after a search, that each forgotten reply would have changed nothing, either at the
   * time or in any later state of its receiver. `listRenamed` returns a server's version under each
   * permutation of the nodes' names, with the permutations always in the same order.
   */
  forgotOnlyDeadReplies(listRenamed: (serverId: number) => readonly number[]): boolean {
    const successors = this.buildSuccessorGraph(listRenamed);
    for (const [messageId, receivers] of this.receiversByForgottenReply) {
      // A loop over a Set also visits what is added during the loop.
      const reachable = new Set(receivers);
      for (const serverId of reachable) {
        if (!this.doesNothing(messageId, serverId)) return false;
        for (const successor of successors.get(serverId) ?? []) reachable.add(successor);
      }
    }
    return true;
  }

  /** Maps each server to the servers that it has become in one step, under any naming of nodes. */
  private buildSuccessorGraph(listRenamed: (serverId: number) => readonly number[]) {
    const successors = new Map<number, number[]>();
    const addEdge = (from: number, to: number) => {
      const known = successors.get(from);
      if (known) known.push(to);
      else successors.set(from, [to]);
    };

    for (const [from, to] of this.localSteps.nodeSteps.allSteps()) {
      if (from === to || to === outOfBoundsId) continue;
      addEdge(from, to);

      // The search visits just one naming of each state, so add the step under the other namings.
      const renamedTargets = listRenamed(to);
      for (const [permutation, renamedSource] of listRenamed(from).entries()) {
        const renamedTarget = renamedTargets[permutation];
        if (renamedTarget !== undefined) addEdge(renamedSource, renamedTarget);
      }
    }
    return successors;
  }

  /** Filters the messages from one node to another, by changing `state` in place. */
  private filterLink(state: Int32Array, from: number, to: number): void {
    const { localSteps } = this;
    const sender = state[from] ?? 0;
    const messageSetId = localSteps.messagesTo(sender, to);
    if (messageSetId === emptySetId) return;

    const keptSetId = this.keptMessages.of(messageSetId, localSteps.serverOf(state[to] ?? 0));
    if (keptSetId !== messageSetId) state[from] = localSteps.withMessages(sender, to, keptSetId);
  }

  private mayForget(messageId: number, receiverId: number): boolean {
    const { nodeSteps } = this.localSteps;
    const { handles: message } = nodeSteps.events.value(messageId);
    if (!message || !isMessage(message)) return false;

    // PreVote messages have a `nextTerm`. A term that a message lacks counts as 0.
    const { term, nextTerm } = { term: 0, nextTerm: 0, ...message };
    const { role, currentTerm = 0 } = nodeSteps.server(receiverId).state;
    const ageInTerms = currentTerm - Math.max(term, nextTerm);

    if (!isReply(message)) return this.mode === 'stale' && ageInTerms > 0;
    if (!this.doesNothing(messageId, receiverId)) return false;
    if (this.mode === 'stale') return true;

    // A reply of a later term may matter once the receiver gets there.
    if (ageInTerms < 0) return false;
    // A leader that has more to send may still act on a reply of its current term.
    const mayPromptLeader = ageInTerms === 0 && role === 'leader' && !isVoteReply(message);
    return !mayPromptLeader;
  }

  private recordForgottenReply(messageId: number, receiverId: number): void {
    const receivers = this.receiversByForgottenReply.get(messageId) ?? new Set<number>();
    receivers.add(receiverId);
    this.receiversByForgottenReply.set(messageId, receivers);
  }

  private doesNothing(messageId: number, serverId: number): boolean {
    const outcome = this.localSteps.nodeSteps.outcomeOf(serverId, messageId);
    return outcome.server === serverId && outcome.isIdle && outcome.sends.length === 0;
  }
}
