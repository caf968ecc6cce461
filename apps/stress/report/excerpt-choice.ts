// Chooses the lines of a recording that a moment shows: the messages of the proof, and a bounded amount of context.

import type { LineSource } from '../../../lib/lines.ts';
import type { StressJudge } from '../judge/judge.ts';
import type { RecordedMessage } from '../judge/message.ts';
import { leaderTermOf } from '../judge/message.ts';
import type { MessageDecoder } from './excerpt-messages.ts';
import { isRoutineMessage } from './excerpt-messages.ts';
import { isFaultEvent, readRecording } from '../judge/recording.ts';

/** Older messages are no context. */
export const excerptContextMs = 1000;
/** Messages of context in all. The exhibits share them. */
const maxContext = 10;
/** Before each exhibit, or before the end. */
const maxFaults = 4;
const maxLeaders = 2;

export interface ChosenEvents {
  /** The lines on which the chosen messages are sent, and those of the chosen faults. */
  readonly lines: ReadonlySet<number>;
  /** The time of the first of them. */
  readonly fromMs: number;
}

type Place = Pick<RecordedMessage, 'line' | 'ms'>;

const answers = (reply: RecordedMessage, request: RecordedMessage) =>
  (request.id ?? null) !== null &&
  reply.inReplyTo === request.id &&
  reply.from === request.to &&
  reply.to === request.from &&
  reply.line > request.line;

export async function chooseExcerptEvents(
  source: LineSource,
  judge: StressJudge,
  decode: MessageDecoder,
): Promise<ChosenEvents> {
  const { finding } = judge;
  const exhibits = finding?.exhibits.map(([sent]) => sent).sort((a, b) => a.line - b.line) ?? [];
  const proof = new Set(exhibits.map(({ line }) => line));
  // The node whose message completes the proof. What others do among themselves says little about it.
  const suspect = finding?.promiser ?? exhibits.at(-1)?.from;
  const firstMs = exhibits[0]?.ms ?? judge.ms - excerptContextMs;
  const share = Math.ceil(maxContext / Math.max(1, exhibits.length));
  const chosen: Place[] = [...exhibits];
  /** The latest few of each sort, since the last exhibit. */
  const recent = new Map<string, Place[]>();
  const note = (sort: string, place: Place, most = 1) =>
    recent.set(sort, [...(recent.get(sort) ?? []), place].slice(-most));
  const keepRecent = (ms: number) => {
    for (const [sort, places] of recent) {
      chosen.push(
        ...places.filter((each) => sort !== 'message' || each.ms >= ms - excerptContextMs),
      );
    }
    recent.clear();
  };
  const requests = new Map<RecordedMessage, RecordedMessage>();
  /** Without a proof: the latest messages on their way. The last one that a node got may be what it crashed on. */
  const flying = new Map<number, RecordedMessage>();
  let ledTerm = -Infinity;

  const send = (sent: RecordedMessage) => {
    const term = leaderTermOf(sent) ?? -Infinity;
    if (proof.has(sent.line)) keepRecent(sent.ms);
    else if (term > ledTerm && sent.ms >= firstMs) note('leader', sent, maxLeaders);
    else if (!isRoutineMessage(sent) && [sent.from, sent.to, undefined].includes(suspect)) {
      note('message', sent, share);
    }
    ledTerm = Math.max(ledTerm, term);
    for (const exhibit of exhibits) if (answers(exhibit, sent)) requests.set(exhibit, sent);
    if (finding) return;
    flying.set(sent.line, sent);
    const [oldest = 0] = flying.keys();
    if (flying.size > 1000) flying.delete(oldest);
  };

  await readRecording(
    source,
    (event, line) => {
      const { ms } = event;
      if (ms < firstMs - excerptContextMs) return true;
      if (event.type === 'send') send(decode(event, line));
      else if (proof.has(line)) keepRecent(ms);
      else if (event.type === 'deliver') {
        const sent = flying.get(event.sent);
        if (sent && judge.header.nodes.includes(sent.to)) note(`to ${sent.to}`, sent);
      } else if (isFaultEvent(event) && ms >= firstMs) {
        const isSuspects = 'node' in event && event.node === suspect;
        note(isSuspects ? event.type : 'fault', { line, ms }, isSuspects ? 1 : maxFaults);
      }
      return line !== finding?.line;
    },
    judge.header.group,
  );
  keepRecent(judge.ms);
  chosen.push(...requests.values());
  return {
    lines: new Set(chosen.map(({ line }) => line)),
    fromMs: Math.min(judge.ms, ...chosen.map(({ ms }) => ms)),
  };
}
