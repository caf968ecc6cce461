// Learns from the messages what is needed to aim faults: who leads, and how long the program's election timeout is.

import { leaderTermOf } from './judge/message.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { StressNetwork, Packet } from './network.ts';

const samples = 9;
const minTimeoutMs = 100;
export const maxEstimatedTimeoutMs = 8000;
const recentSenders = 40;

export class LeaderTracker {
  /** The highest term that has had a leader. */
  term = 0;
  /** Until it is measured: how long the cluster has needed to serve with a new leader. */
  guessMs = 1000;
  /** When a leader last tried a place in a follower's log that it had not tried before, or committed more. */
  advancedMs = 0;
  /** When the leader of the highest term last sent a leader's message. */
  ledMs = 0;
  /** Gets every message between two nodes. */
  watcher: ((packet: Packet) => void) | undefined;
  /** When a request of Raft last reached each node. */
  readonly askedMs = new Map<NodeId, number>();
  private leaderId: NodeId | undefined;
  private readonly heardMs = new Map<NodeId, number>();
  private readonly lowestTried = new Map<NodeId, number>();
  private committed = 0;
  private timeoutsMs: number[] = [];
  private senders: NodeId[] = [];

  constructor(network: StressNetwork, now: () => number) {
    network.onSend = (packet) => this.see(packet);
    network.onDeliver = ({ sent }) => {
      if (leaderTermOf(sent) === undefined) return;
      this.heardMs.set(sent.to, now());
      this.askedMs.set(sent.to, now());
    };
  }

  /** If we don't understand the messages, it is the node that sends the most. */
  get leader(): NodeId | undefined {
    const count = (node: NodeId) => this.senders.filter((each) => each === node).length;
    return this.leaderId ?? this.senders.toSorted((a, b) => count(b) - count(a))[0];
  }

  get hasMeasured(): boolean {
    return this.timeoutsMs.length > 0;
  }

  get timeoutMs(): number {
    const median = this.timeoutsMs.toSorted((a, b) => a - b)[this.timeoutsMs.length >> 1];
    return Math.min(maxEstimatedTimeoutMs, Math.max(minTimeoutMs, median ?? this.guessMs));
  }

  private see(packet: Packet): void {
    const { sent, request } = packet;
    const { from, parsed: says, ms } = sent;
    if (!this.leaderId) this.senders = [...this.senders.slice(-recentSenders), from];
    const led = leaderTermOf(sent);
    if (led !== undefined && (led > this.term || !this.leaderId)) {
      [this.term, this.leaderId] = [led, from];
      this.lowestTried.clear();
    }
    if (led === this.term) this.ledMs = ms;
    const heardMs = this.heardMs.get(from);
    if ((says.kind === 'RequestVote' || says.kind === 'PreVote') && heardMs !== undefined) {
      this.timeoutsMs = [...this.timeoutsMs.slice(1 - samples), ms - heardMs];
      this.heardMs.delete(from);
    }
    if (says.kind === 'AppendEntries' && (says.leaderCommit ?? 0) > this.committed) {
      [this.committed, this.advancedMs] = [says.leaderCommit ?? 0, ms];
    }
    const tried = request?.parsed.kind === 'AppendEntries' ? request.parsed.prev?.index : undefined;
    const lowest = this.lowestTried.get(from) ?? Infinity;
    if (tried !== undefined && tried < lowest) {
      this.lowestTried.set(from, tried);
      if (lowest !== Infinity) this.advancedMs = ms;
    }
    this.watcher?.(packet);
  }
}
