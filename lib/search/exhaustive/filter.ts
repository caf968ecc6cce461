// Forgets messages that can no longer do anything, so that states that differ only in them become one.

import { isVoteReply } from '../../meaning/messages.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import type { LocalSteps } from './local-steps.ts';
import type { MessageFilterMode } from './problem.ts';
import { IntPairMemo } from './tables.ts';

export class MessageFilter {
  private readonly filter: MessageFilterMode;
  private readonly localSteps: LocalSteps;
  /** The messages of a set that a server still needs. */
  private readonly needed = new IntPairMemo((messages, server) => {
    const { eventSets } = this.localSteps.nodeSteps;
    return eventSets.of(
      eventSets.membersOf(messages).filter((message) => !this.forgets(message, server)),
    );
  });
  /** For each forgotten reply, the servers that it was sent to. */
  private readonly forgotten = new Map<number, Set<number>>();

  constructor(filter: MessageFilterMode, localSteps: LocalSteps) {
    this.filter = filter;
    this.localSteps = localSteps;
  }

  /** Forgets messages to and from the node at a place after it has changed. `before` is the node before that. */
  apply(state: Int32Array, place: number, before: number): void {
    const { localSteps } = this;
    const now = state[place] ?? 0;
    const hasChanged = localSteps.serverOf(now) !== localSteps.serverOf(before);
    for (let other = 0; other < state.length - 1; other++) {
      if (hasChanged) this.thin(state, other, place);
      const hasSent = localSteps.messagesTo(now, other) !== localSteps.messagesTo(before, other);
      if (hasSent) this.thin(state, place, other);
    }
  }

  applyToAll(state: Int32Array): void {
    for (let from = 0; from < state.length - 1; from++) {
      for (let to = 0; to < state.length - 1; to++) this.thin(state, from, to);
    }
  }

  /**
   * Whether each forgotten reply would have changed nothing, then and in every later state of its receiver. `renamed`
   * gives the same server under the other names.
   */
  forgotOnlyDeadReplies(renamed: (server: number) => readonly number[]): boolean {
    const next = new Map<number, number[]>();
    const link = (from: number, to: number) => {
      const known = next.get(from);
      if (known) known.push(to);
      else next.set(from, [to]);
    };
    for (const [from, to] of this.localSteps.nodeSteps.allSteps()) {
      if (from === to || to < 0) continue;
      link(from, to);
      const others = renamed(to);
      renamed(from).forEach((other, nth) => link(other, others[nth] ?? other));
    }
    for (const [message, servers] of this.forgotten) {
      const seen = new Set(servers);
      for (const server of seen) {
        if (!this.doesNothing(message, server)) return false;
        for (const after of next.get(server) ?? []) seen.add(after);
      }
    }
    return true;
  }

  private thin(state: Int32Array, from: number, to: number): void {
    const { localSteps } = this;
    const sender = state[from] ?? 0;
    const messages = localSteps.messagesTo(sender, to);
    if (messages === 0) return;
    const needed = this.needed.of(messages, localSteps.serverOf(state[to] ?? 0));
    if (needed !== messages) state[from] = localSteps.withMessages(sender, to, needed);
  }

  private forgets(event: number, server: number): boolean {
    const { nodeSteps } = this.localSteps;
    const { handles: message } = nodeSteps.events.value(event);
    if (!message || !isMessage(message)) return false;
    const { term, nextTerm } = { term: 0, nextTerm: 0, ...message };
    const { role, currentTerm = 0 } = nodeSteps.server(server).state;
    const age = currentTerm - Math.max(term, nextTerm);
    if (!isReply(message)) return this.filter === 'stale' && age > 0;
    if (!this.doesNothing(event, server)) return false;
    if (this.filter === 'stale') return true;
    // A leader that has more to send may still act on a reply of its own term.
    const isToLeader = role === 'leader' && !isVoteReply(message);
    if (age < 0 || (age === 0 && isToLeader)) return false;
    const known = this.forgotten.get(event) ?? new Set<number>();
    this.forgotten.set(event, known.add(server));
    return true;
  }

  private doesNothing(event: number, server: number): boolean {
    const { server: after, sends, isIdle } = this.localSteps.nodeSteps.outcomeOf(server, event);
    return after === server && isIdle && sends.length === 0;
  }
}
