// Finds a leader that holds a client's write back, usually until its next heartbeat. The wait of a
// write lasts from its arrival to the leader's next request with new entries. It is measured only
// if a follower was ready, which means that it had acknowledged everything that the leader had
// sent. Otherwise, the leader may just be waiting for the network.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { RecordedMessage } from '../message.ts';
import { hasMessageKind } from '../message.ts';
import type { SlownessAdvice } from './advice.ts';
import { DurationSamples, formatRoundedMs } from './advice.ts';

/** The median of fewer writes than this means little. */
const minWrites = 8;
/** A leader may collect a batch for this long. */
const promptMs = 15;
/**
 * On a busy machine everything is slow, so the wait must also be this many times what a follower
 * takes to answer.
 */
const minRatio = 3;
/**
 * Entries that follow the previous request within this share of the time between heartbeats have
 * not waited for one.
 */
const offBeatShare = 0.75;
/** Some writes are never answered, so the oldest are forgotten. */
const maxOpenWrites = 100;
const maxExamples = 100;

interface Write {
  readonly request: RecordedMessage;
  readonly arrivedMs: number;
  /**
   * The first request with new entries after the arrival. The write can't have been sent earlier.
   */
  next?: RecordedMessage;
}

interface Leader {
  readonly term: number;
  /** The highest index that its requests have covered, or -1 before the first request. */
  lastIndex: number;
  /** The last request to each follower. */
  readonly lastRequests: Map<NodeId, RecordedMessage>;
  /** The followers that have acknowledged everything up to `lastIndex`. */
  readonly ready: Set<NodeId>;
  /** The writes that the leader has not answered yet. */
  writes: Write[];
}

export class CommandWaitDetector {
  private readonly leaders = new Map<NodeId, Leader>();
  private readonly waits = new DurationSamples();
  private readonly replyTimes = new DurationSamples();
  /**
   * The time since the previous request to a follower that is ready, for a heartbeat and for new
   * entries.
   */
  private readonly gaps = { heartbeat: new DurationSamples(), entries: new DurationSamples() };
  /** The first writes that were measured. The advice shows the one closest to the median. */
  private readonly examples: { write: RecordedMessage; next: RecordedMessage; waitMs: number }[] =
    [];

  /** Notes a message between nodes. `request` is the one that it answers, if that is certain. */
  send(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    if (request) this.replyTimes.add(sent.ms - request.ms);
    if (!hasMessageKind(sent, 'AppendEntries') || !sent.parsed.prev) return;

    const { term, prev, count } = sent.parsed;
    const known = this.leaders.get(sent.from);
    const leader: Leader =
      known?.term === term
        ? known
        : { term, lastIndex: -1, lastRequests: new Map(), ready: new Set(), writes: [] };
    this.leaders.set(sent.from, leader);

    const previous = leader.lastRequests.get(sent.to);
    if (previous && leader.ready.has(sent.to)) {
      this.gaps[count === 0 ? 'heartbeat' : 'entries'].add(sent.ms - previous.ms);
    }
    leader.lastRequests.set(sent.to, sent);
    leader.ready.delete(sent.to);

    const hasNoNewEntries = prev.index + count <= leader.lastIndex;
    if (hasNoNewEntries) return;
    leader.lastIndex = prev.index + count;
    leader.ready.clear();
    for (const write of leader.writes) write.next ??= sent;
  }

  /** Marks a follower as ready once it has accepted the last request, and that covers the log. */
  deliver(reply: RecordedMessage, request: RecordedMessage | undefined): void {
    const leader = this.leaders.get(reply.to);
    if (!request || leader?.lastRequests.get(reply.from) !== request) return;
    if (!hasMessageKind(request, 'AppendEntries')) return;
    if (!hasMessageKind(reply, 'Reply') || !reply.parsed.success) return;

    const { prev, count } = request.parsed;
    if (prev && prev.index + count === leader.lastIndex) leader.ready.add(reply.from);
  }

  /** Notes the arrival of a message from or to a client. */
  deliverOfClient(sent: RecordedMessage, ms: number): void {
    this.openWrite(sent, ms);
    this.closeWrite(sent);
  }

  /** Starts to measure if the message is a write for a leader that has a ready follower. */
  private openWrite(sent: RecordedMessage, arrivedMs: number): void {
    const leader = this.leaders.get(sent.to);
    if (!leader || leader.ready.size === 0) return;
    if (sent.type !== 'write' && sent.type !== 'cas') return;

    leader.writes = [...leader.writes.slice(-maxOpenWrites), { request: sent, arrivedMs }];
  }

  /** Records the wait if the message is a leader's answer to an open write. */
  private closeWrite(sent: RecordedMessage): void {
    const leader = this.leaders.get(sent.from);
    const write = leader?.writes.find(
      ({ request }) => request.from === sent.to && request.id === sent.inReplyTo,
    );
    if (!leader || !write) return;
    leader.writes = leader.writes.filter((each) => each !== write);

    // Only a write that succeeds is known to have become an entry.
    if (!write.next || sent.type === 'error') return;
    const waitMs = write.next.ms - write.arrivedMs;
    this.waits.add(waitMs);
    if (this.examples.length < maxExamples) {
      this.examples.push({ write: write.request, next: write.next, waitMs });
    }
  }

  /** Forgets a node that stops or starts running, because that time is not its fault. */
  interrupt(node: NodeId): void {
    this.leaders.delete(node);
  }

  advice(): SlownessAdvice | undefined {
    const medianMs = this.waits.quantileMs(0.5);
    const acceptableMs = Math.max(promptMs, minRatio * this.replyTimes.quantileMs(0.5));
    const [typical] = this.examples.toSorted(
      (a, b) => Math.abs(a.waitMs - medianMs) - Math.abs(b.waitMs - medianMs),
    );
    if (!typical || this.waits.count < minWrites) return undefined;
    if (medianMs <= acceptableMs) return undefined;

    const { write, next, waitMs } = typical;
    const { heartbeat, entries } = this.gaps;
    const areEntriesOffBeat = entries.quantileMs(0.5) < offBeatShare * heartbeat.quantileMs(0.5);
    const cause = areEntriesOffBeat
      ? 'The entries are not waiting for the next heartbeat, so look for a sleep or for batching that delays them.'
      : 'The usual cause is that entries go out only with the next heartbeat.';
    return {
      topic: 'commands',
      says: `A write typically waited ${formatRoundedMs(medianMs)} at the leader before any new entry was sent, although a follower was ready to receive entries. That wait is the median of ${this.waits.count} writes.`,
      exhibits: [
        [write, `a write for the leader, ${write.to}`],
        [next, `its first new entry, ${formatRoundedMs(waitMs)} after the write arrived`],
      ],
      remedy: `${cause} Send AppendEntries as soon as a command is in the log. In a 6.5840 lab, have Start() trigger the sending.`,
    };
  }
}
