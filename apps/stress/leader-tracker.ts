// To aim its faults, a stress run must know who leads, and how long the program's election timeout
// is. We can't see the nodes' state, so this file infers both from their messages. The public
// fields that say "when" are times on the recorder's clock.

import { leaderTermOf } from './judge/message.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { StressNetwork, Packet } from './network.ts';

const maxTimeoutSamples = 9;
const minTimeoutMs = 100;
export const maxEstimatedTimeoutMs = 8000;
const maxRecentSenders = 40;

export class LeaderTracker {
  /** The highest term that has had a leader. */
  term = 0;
  /**
   * Stands in for the election timeout until that is measured. It is how long the cluster has
   * needed to serve with a new leader.
   */
  guessMs = 1000;
  /** When a leader last probed a lower index of a follower's log, or committed more entries. */
  advancedMs = 0;
  /** When the leader of the highest term last sent a leader's message. */
  ledMs = 0;
  /** Gets every message between two nodes. */
  watcher: ((packet: Packet) => void) | undefined;
  /** When a leader's request last reached each node. */
  readonly askedMs = new Map<NodeId, number>();
  private leaderId: NodeId | undefined;
  /**
   * When each node last heard from a leader, as in `askedMs`. A node's entry is removed at its next
   * bid for votes, so that repeated bids give no further samples of the timeout.
   */
  private readonly heardMs = new Map<NodeId, number>();
  /** For each follower, the lowest prevLogIndex that it has answered under this leader. */
  private readonly lowestTried = new Map<NodeId, number>();
  /** The highest leaderCommit in any message so far. */
  private committed = 0;
  private timeoutsMs: number[] = [];
  /** The senders of the latest messages, for as long as no leader is known. */
  private senders: NodeId[] = [];

  constructor(network: StressNetwork, now: () => number) {
    network.onSend = (packet) => this.see(packet);
    network.onDeliver = ({ sent }) => {
      if (leaderTermOf(sent) === undefined) return;
      this.heardMs.set(sent.to, now());
      this.askedMs.set(sent.to, now());
    };
  }

  /** If we don't understand the messages, we take the node that sends the most for the leader. */
  get leader(): NodeId | undefined {
    const count = (node: NodeId) => this.senders.filter((each) => each === node).length;
    return this.leaderId ?? this.senders.toSorted((a, b) => count(b) - count(a))[0];
  }

  get hasMeasured(): boolean {
    return this.timeoutsMs.length > 0;
  }

  /** The estimated election timeout: the median of the recent samples, within limits. */
  get timeoutMs(): number {
    const median = this.timeoutsMs.toSorted((a, b) => a - b)[
      Math.floor(this.timeoutsMs.length / 2)
    ];
    return Math.min(maxEstimatedTimeoutMs, Math.max(minTimeoutMs, median ?? this.guessMs));
  }

  private see(packet: Packet): void {
    this.trackLeader(packet);
    this.sampleTimeout(packet);
    this.trackProgress(packet);
    this.watcher?.(packet);
  }

  private trackLeader({ sent }: Packet): void {
    if (!this.leaderId) this.senders = [...this.senders.slice(-maxRecentSenders), sent.from];

    const ledTerm = leaderTermOf(sent);
    const isLeaderMessage = ledTerm !== undefined;
    if (!isLeaderMessage) return;
    if (ledTerm > this.term || !this.leaderId) {
      this.term = ledTerm;
      this.leaderId = sent.from;
      this.lowestTried.clear();
    }
    if (ledTerm === this.term) this.ledMs = sent.ms;
  }

  /** A sample is the time from a node's last contact with a leader to its first bid for votes. */
  private sampleTimeout({ sent: { from, parsed, ms } }: Packet): void {
    if (parsed.kind !== 'RequestVote' && parsed.kind !== 'PreVote') return;
    const heardMs = this.heardMs.get(from);
    if (heardMs === undefined) return;

    this.timeoutsMs = [...this.timeoutsMs.slice(1 - maxTimeoutSamples), ms - heardMs];
    this.heardMs.delete(from);
  }

  private trackProgress({ sent: { from, parsed, ms }, request }: Packet): void {
    const leaderCommit = parsed.kind === 'AppendEntries' ? (parsed.leaderCommit ?? 0) : 0;
    if (leaderCommit > this.committed) {
      this.committed = leaderCommit;
      this.advancedMs = ms;
    }

    // A leader that repairs a follower's log probes ever lower indexes, which is progress, too.
    // Only a reply has a `request`, so from here on, `from` is the follower.
    if (request?.parsed.kind !== 'AppendEntries') return;
    const tried = request.parsed.prev?.index;
    const lowest = this.lowestTried.get(from) ?? Infinity;
    if (tried !== undefined && tried < lowest) {
      this.lowestTried.set(from, tried);
      const isFirstProbe = lowest === Infinity;
      if (!isFirstProbe) this.advancedMs = ms;
    }
  }
}
