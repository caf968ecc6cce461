// Finds a leader that receives the same refusal again and again, and never tries another prevLogIndex.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { Proof } from '../checks.ts';
import { stressChecks } from '../checks.ts';
import type { ParsedAppendEntries, RecordedMessage } from '../message.ts';
import { lastCoveredIndex, hasMessageKind, leaderTermOf } from '../message.ts';
import { formatRoundedMs } from './advice.ts';

/** A leader may handle a refusal late, while its heartbeats go on. But not this many of them, for this long. */
export const stallThreshold = { rounds: 30, ms: 2000 };
/** How long a leader may wait for a lost reply, or a follower may install a snapshot. A lost call of labrpc takes up to 7 s. */
export const maxExcusedWaitMs = 10_000;
/** A leader that has more requests open than this is not judged until they are too old to matter. */
const maxOpen = 1000;

/** Refusals of one prevLogIndex. In each round, the request was sent after the refusal before it had reached the leader. */
interface Streak {
  readonly request: RecordedMessage;
  readonly refusal: RecordedMessage;
  rounds: number;
  /** Where the last counted refusal was delivered. */
  heardLine: number;
  /** The same, halfway to `patience.rounds`. */
  halfwayLine: number;
}

/** What a leader has sent to one follower in its term. */
interface Link {
  readonly term: number;
  prevIndex: number | undefined;
  /** The first request since prevLogIndex last changed. */
  sinceLine: number;
  /** The requests whose reply has not reached the leader, by line. */
  readonly open: Map<number, RecordedMessage>;
  /** Up to here, the follower may have acknowledged the log. A leader need not go back before its matchIndex. */
  matchIndex: number;
  excusedUntilMs: number;
  streak: Streak | undefined;
}

/** True if a follower says no in the leader's own term, which is about its log. */
export const isLogRefusal = (
  { parsed: says }: RecordedMessage,
  request: RecordedMessage<ParsedAppendEntries>,
): boolean => says.kind === 'Reply' && says.success === false && says.term === request.parsed.term;

export class StuckLeaderDetector {
  private readonly links = new Map<string, Link>();
  /** When each node last received what may be a snapshot. */
  private readonly snapshotMs = new Map<NodeId, number>();

  send(sent: RecordedMessage): void {
    const key = `${sent.from} ${sent.to}`;
    const term = leaderTermOf(sent);
    if (term !== undefined && term > (this.links.get(key)?.term ?? -Infinity)) {
      this.links.set(key, {
        term,
        prevIndex: undefined,
        sinceLine: sent.line,
        open: new Map(),
        matchIndex: 0,
        excusedUntilMs: 0,
        streak: undefined,
      });
    }
    const link = this.links.get(key);
    if (!link || (term !== link.term && !hasMessageKind(sent, 'Unknown'))) return;
    const prevIndex = hasMessageKind(sent, 'AppendEntries') ? sent.parsed.prev?.index : undefined;
    if (prevIndex === undefined || prevIndex !== link.prevIndex) {
      link.prevIndex = prevIndex;
      link.sinceLine = sent.line;
      link.streak = undefined;
    }
    if (link.open.size >= maxOpen) {
      link.open.clear();
      link.excusedUntilMs = sent.ms + maxExcusedWaitMs;
    }
    link.open.set(sent.line, sent);
  }

  /** `request` is the one that the message answers, if that is certain. */
  deliver(
    sent: RecordedMessage,
    request: RecordedMessage | undefined,
    line: number,
    ms: number,
  ): Proof | undefined {
    const { parsed: says } = sent;
    if (says.kind === 'InstallSnapshot' || (says.kind === 'Unknown' && says.mayHoldEntries)) {
      this.snapshotMs.set(sent.to, ms);
    }
    const link = this.links.get(`${sent.to} ${sent.from}`);
    if (!link || (says.kind !== 'Reply' && says.kind !== 'Unknown')) return undefined;
    if (request && !link.open.delete(request.line)) return undefined;
    if (request && hasMessageKind(request, 'AppendEntries') && isLogRefusal(sent, request)) {
      return this.refuse(link, request, sent, line, ms);
    }
    if (says.kind === 'Reply' && !request && says.to?.endsWith('Vote')) return undefined;
    link.streak = undefined;
    if (request || says.kind === 'Unknown' || says.success !== false) {
      link.matchIndex = Math.max(link.matchIndex, lastCoveredIndex(request));
    }
    return undefined;
  }

  /** The time for which a node is paused or down says nothing about it. */
  interrupt(): void {
    for (const link of this.links.values()) link.streak = undefined;
  }

  private refuse(
    link: Link,
    request: RecordedMessage<ParsedAppendEntries>,
    refusal: RecordedMessage,
    line: number,
    ms: number,
  ) {
    const { prevIndex, streak } = link;
    if (prevIndex === undefined || prevIndex <= link.matchIndex) return undefined;
    if (request.line < (streak?.heardLine ?? link.sinceLine)) return undefined;
    if (!streak) {
      link.streak = {
        request,
        refusal,
        rounds: 1,
        heardLine: line,
        halfwayLine: line,
      };
      return undefined;
    }
    streak.heardLine = line;
    if (++streak.rounds <= stallThreshold.rounds / 2) streak.halfwayLine = line;
    const spanMs = request.ms - streak.refusal.ms;
    if (streak.rounds < stallThreshold.rounds || spanMs < stallThreshold.ms) return undefined;
    const { from: leader, to: follower } = request;
    const isInstalling = ms < (this.snapshotMs.get(follower) ?? -Infinity) + maxExcusedWaitMs;
    // Heartbeats may go on, with their replies ignored, while the thread that repairs the log waits for a lost message.
    const isWaiting = [...link.open.values()].some(
      (open) => open.line < streak.halfwayLine && ms < open.ms + maxExcusedWaitMs,
    );
    if (isInstalling || isWaiting || ms < link.excusedUntilMs) return undefined;
    const orHeartbeat = request.parsed.count === 0 ? ', also that of a heartbeat,' : ',';
    return {
      rule: stressChecks.backsUp,
      indexes: [prevIndex],
      says:
        `In term ${link.term}, ${leader} sent ${follower} prevLogIndex ${prevIndex} and received a refusal ${streak.rounds} times in a row, over ${formatRoundedMs(ms - streak.request.ms)}. ` +
        `In that time it tried no earlier entry, so ${follower} can't catch up. Check that every refusal lowers nextIndex${orHeartbeat} and that a follower's hint can't lead back to the same index.`,
      exhibits: [
        [streak.request, `${leader} asks whether ${follower} has entry ${prevIndex}`],
        [streak.refusal, `${follower} refuses in the same term, and this reaches ${leader}`],
        [request, `after ${streak.rounds - 1} such refusals, ${leader} still asks the same`],
        [refusal, `${follower} refuses again`],
      ],
    } satisfies Proof;
  }
}
