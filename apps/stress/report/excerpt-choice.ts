// A recording of a stress run has one event on each line, and far too many to show. This file
// chooses the lines for a short excerpt. If the judge has a finding (a broken rule), these are the
// messages that prove it, its exhibits, and a few events before each. Otherwise, they are the last
// events of the run.

import type { LineSource } from '../../../lib/files/lines.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import type { StressJudge } from '../judge/judge.ts';
import type { RecordedMessage } from '../judge/message.ts';
import { leaderTermOf } from '../judge/message.ts';
import type { MessageDecoder } from './excerpt-messages.ts';
import { isRoutineMessage } from './excerpt-messages.ts';
import type { TimedEvent } from '../judge/recording.ts';
import { isFaultEvent, readRecording } from '../judge/recording.ts';

/** A message is context only if it was sent at most this long before an exhibit or the end. */
export const excerptContextMs = 1000;
/** The exhibits share this many messages of context. */
const maxContext = 10;
/** These two limits apply before each exhibit, and before the end. */
const maxFaults = 4;
const maxLeaders = 2;
/** This limit keeps memory bounded. */
const maxRememberedMessages = 1000;

export interface ChosenEvents {
  /** The lines on which the chosen messages are sent, and those of the chosen faults. */
  readonly lines: ReadonlySet<number>;
  /** The time of the first of them. */
  readonly fromMs: number;
}

type EventLocation = Pick<RecordedMessage, 'line' | 'ms'>;

export async function chooseExcerptEvents(
  source: LineSource,
  judge: StressJudge,
  decode: MessageDecoder,
): Promise<ChosenEvents> {
  const chooser = new EventChooser(judge, decode);
  await readRecording(
    source,
    (event, line) => {
      if (event.ms < chooser.startMs - excerptContextMs) return true;
      chooser.see(event, line);

      // Reading stops at the line that completes the proof.
      return line !== judge.finding?.line;
    },
    judge.header.group,
  );
  return chooser.finish();
}

/**
 * Collects the latest few events in each category, and chooses them when an exhibit or the end
 * comes. With separate categories, frequent messages can't push out a fault or a new leader.
 */
class EventChooser {
  /** The time of the first exhibit, or else a time shortly before the end of the run. */
  readonly startMs: number;
  private readonly judge: StressJudge;
  private readonly decode: MessageDecoder;
  private readonly exhibits: readonly RecordedMessage[];
  private readonly exhibitLines: ReadonlySet<number>;
  /** The node that the proof accuses. What others do among themselves says little about it. */
  private readonly suspect: NodeId | undefined;
  private readonly messagesPerExhibit: number;

  private readonly chosen: EventLocation[];
  /** The events since the last exhibit that may still be chosen. */
  private readonly recentByCategory = new Map<string, EventLocation[]>();
  /** For each exhibit that is a reply, the request that it answers. */
  private readonly requests = new Map<RecordedMessage, RecordedMessage>();
  /** The latest messages by line, in a run without a finding. */
  private readonly sentMessages = new Map<number, RecordedMessage>();
  private latestLeaderTerm = -Infinity;

  constructor(judge: StressJudge, decode: MessageDecoder) {
    const { finding } = judge;
    const exhibits = finding?.exhibits.map(([sent]) => sent).sort((a, b) => a.line - b.line) ?? [];
    this.judge = judge;
    this.decode = decode;
    this.exhibits = exhibits;
    this.exhibitLines = new Set(exhibits.map(({ line }) => line));
    // A `promiser` is a node that broke a promise, such as a vote. Most other proofs end with a
    // message of the node at fault.
    this.suspect = finding?.promiser ?? exhibits.at(-1)?.from;
    this.startMs = exhibits[0]?.ms ?? judge.ms - excerptContextMs;
    this.messagesPerExhibit = Math.ceil(maxContext / Math.max(1, exhibits.length));
    this.chosen = [...exhibits];
  }

  see(event: TimedEvent, line: number): void {
    const { ms } = event;
    if (event.type === 'send') {
      this.seeMessage(this.decode(event, line));
    } else if (this.exhibitLines.has(line)) {
      // An exhibit can also be a node's report, such as that it has applied an entry.
      this.chooseRecent(ms);
    } else if (event.type === 'deliver') {
      // The last message that a node got may be what it crashed on.
      const sent = this.sentMessages.get(event.sent);
      if (sent && this.judge.header.nodes.includes(sent.to)) this.remember(`to ${sent.to}`, sent);
    } else if (isFaultEvent(event) && ms >= this.startMs) {
      const hitsSuspect = 'node' in event && event.node === this.suspect;
      // Each type of fault that hits the suspect has its own category, so its latest is shown.
      if (hitsSuspect) this.remember(event.type, { line, ms });
      else this.remember('fault', { line, ms }, maxFaults);
    }
  }

  finish(): ChosenEvents {
    this.chooseRecent(this.judge.ms);
    const chosen = [...this.chosen, ...this.requests.values()];
    return {
      lines: new Set(chosen.map(({ line }) => line)),
      fromMs: Math.min(this.judge.ms, ...chosen.map(({ ms }) => ms)),
    };
  }

  private seeMessage(sent: RecordedMessage): void {
    const { suspect, sentMessages } = this;
    const leaderTerm = leaderTermOf(sent) ?? -Infinity;
    const isFromNewLeader = leaderTerm > this.latestLeaderTerm;
    const isRelevant = suspect === undefined || suspect === sent.from || suspect === sent.to;
    this.latestLeaderTerm = Math.max(this.latestLeaderTerm, leaderTerm);

    if (this.exhibitLines.has(sent.line)) {
      this.chooseRecent(sent.ms);
    } else if (isFromNewLeader && sent.ms >= this.startMs) {
      this.remember('leader', sent, maxLeaders);
    } else if (isRelevant && !isRoutineMessage(sent)) {
      this.remember('message', sent, this.messagesPerExhibit);
    }

    for (const exhibit of this.exhibits) {
      if (isReplyTo(exhibit, sent)) this.requests.set(exhibit, sent);
    }

    // Deliveries matter only in a run without a finding, where `see` looks their messages up.
    if (this.judge.finding) return;
    sentMessages.set(sent.line, sent);
    const [oldestLine = 0] = sentMessages.keys();
    if (sentMessages.size > maxRememberedMessages) sentMessages.delete(oldestLine);
  }

  private remember(category: string, event: EventLocation, limit = 1): void {
    const earlier = this.recentByCategory.get(category) ?? [];
    this.recentByCategory.set(category, [...earlier, event].slice(-limit));
  }

  private chooseRecent(nowMs: number): void {
    for (const [category, events] of this.recentByCategory) {
      for (const event of events) {
        const isStale = category === 'message' && event.ms < nowMs - excerptContextMs;
        if (!isStale) this.chosen.push(event);
      }
    }
    this.recentByCategory.clear();
  }
}

const isReplyTo = (reply: RecordedMessage, request: RecordedMessage) =>
  request.id !== undefined &&
  request.id !== null &&
  reply.inReplyTo === request.id &&
  reply.from === request.to &&
  reply.to === request.from &&
  reply.line > request.line;
