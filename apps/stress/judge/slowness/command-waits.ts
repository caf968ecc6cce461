// Measures how long a leader keeps a client's write before it sends new entries, although a follower is ready for them.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { RecordedMessage } from '../message.ts';
import { hasMessageKind } from '../message.ts';
import type { SlownessAdvice } from './advice.ts';
import { DurationSamples, formatRoundedMs } from './advice.ts';

/** Fewer writes than this have no telling median. */
const minWrites = 8;
/** A leader may collect a batch for this long. */
const promptMs = 15;
/** On a busy machine everything is slow, so the wait must also be this many times what a follower takes to answer. */
const minRatio = 3;
/** Entries that follow the previous request within this share of the time between heartbeats have not waited for one. */
const offBeat = 0.75;
/** Some writes are never answered. */
const maxOpen = 100;

interface Write {
  readonly request: RecordedMessage;
  readonly arrivedMs: number;
  /** The first message with new entries after that. The write can't have been sent earlier. */
  next?: RecordedMessage;
}

interface Leader {
  readonly term: number;
  lastIndex: number;
  /** The last request to each follower. */
  readonly asked: Map<NodeId, RecordedMessage>;
  /** The followers that have acknowledged all that was sent. A leader that waits for one of the others may wait for the network. */
  readonly ready: Set<NodeId>;
  writes: Write[];
}

export class CommandWaitDetector {
  private readonly leaders = new Map<NodeId, Leader>();
  private readonly waits = new DurationSamples();
  private readonly answers = new DurationSamples();
  /** The time since the previous request to a follower that is ready, for a heartbeat and for new entries. */
  private readonly gaps = { heartbeat: new DurationSamples(), entries: new DurationSamples() };
  /** The first writes that were measured, of which a typical one is shown. */
  private readonly examples: { write: RecordedMessage; next: RecordedMessage; waitMs: number }[] =
    [];

  send(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    if (request) this.answers.add(sent.ms - request.ms);
    if (!hasMessageKind(sent, 'AppendEntries') || !sent.parsed.prev) return;
    const { term, prev, count } = sent.parsed;
    const known = this.leaders.get(sent.from);
    const leader: Leader =
      known?.term === term
        ? known
        : { term, lastIndex: -1, asked: new Map(), ready: new Set(), writes: [] };
    this.leaders.set(sent.from, leader);
    const previous = leader.asked.get(sent.to);
    if (previous && leader.ready.has(sent.to)) {
      this.gaps[count === 0 ? 'heartbeat' : 'entries'].add(sent.ms - previous.ms);
    }
    leader.asked.set(sent.to, sent);
    leader.ready.delete(sent.to);
    if (prev.index + count <= leader.lastIndex) return;
    leader.lastIndex = prev.index + count;
    leader.ready.clear();
    for (const write of leader.writes) write.next ??= sent;
  }

  deliver(reply: RecordedMessage, request: RecordedMessage | undefined): void {
    const leader = this.leaders.get(reply.to);
    if (!request || leader?.asked.get(reply.from) !== request) return;
    if (
      !hasMessageKind(request, 'AppendEntries') ||
      !hasMessageKind(reply, 'Reply') ||
      !reply.parsed.success
    ) {
      return;
    }
    const { prev, count } = request.parsed;
    if (prev && prev.index + count === leader.lastIndex) leader.ready.add(reply.from);
  }

  /** Takes a message from or to a client. Only a write that succeeds is known to have become an entry. */
  deliverOfClient(sent: RecordedMessage, ms: number): void {
    const asked = this.leaders.get(sent.to);
    if (asked?.ready.size && (sent.type === 'write' || sent.type === 'cas')) {
      asked.writes = [...asked.writes.slice(-maxOpen), { request: sent, arrivedMs: ms }];
    }
    const leader = this.leaders.get(sent.from);
    const write = leader?.writes.find(
      ({ request }) => request.from === sent.to && request.id === sent.inReplyTo,
    );
    if (!leader || !write) return;
    leader.writes = leader.writes.filter((each) => each !== write);
    if (!write.next || sent.type === 'error') return;
    const waitMs = write.next.ms - write.arrivedMs;
    this.waits.add(waitMs);
    if (this.examples.length < maxOpen) {
      this.examples.push({ write: write.request, next: write.next, waitMs });
    }
  }

  interrupt(node: NodeId): void {
    this.leaders.delete(node);
  }

  advice(): SlownessAdvice | undefined {
    const medianMs = this.waits.quantileMs(0.5);
    const usualMs = Math.max(promptMs, minRatio * this.answers.quantileMs(0.5));
    const [typical] = this.examples.toSorted(
      (a, b) => Math.abs(a.waitMs - medianMs) - Math.abs(b.waitMs - medianMs),
    );
    if (!typical || this.waits.count < minWrites || medianMs <= usualMs) return undefined;
    const { write, next, waitMs } = typical;
    const { heartbeat, entries } = this.gaps;
    const cause =
      entries.quantileMs(0.5) < offBeat * heartbeat.quantileMs(0.5)
        ? "The entries don't wait for the next heartbeat, so look for a sleep or a batch that holds them back."
        : 'The usual cause is that entries go out only with the next heartbeat.';
    return {
      topic: 'commands',
      says: `A write typically waited ${formatRoundedMs(medianMs)} at the leader before any new entry was sent, although a follower was ready for it. That is the median of ${this.waits.count} writes.`,
      exhibits: [
        [write, `a write for the leader, ${write.to}`],
        [next, `its first new entry, ${formatRoundedMs(waitMs)} after the write arrived`],
      ],
      remedy: `${cause} Send AppendEntries as soon as a command is in the log; in a lab, let Start trigger it.`,
    };
  }
}
