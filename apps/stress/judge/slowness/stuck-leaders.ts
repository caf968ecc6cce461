// Finds a leader that receives the same refusal again and again, and never tries another
// prevLogIndex, so that the follower can't catch up. The result is a proof, which fails the run, so
// every innocent explanation must be ruled out first. A message's `line` is its position in the
// recording, and serves to order events. A message of kind 'Unknown' is one that we can't read.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { Proof } from '../checks.ts';
import { stressChecks } from '../checks.ts';
import type { ParsedAppendEntries, RecordedMessage } from '../message.ts';
import { lastCoveredIndex, hasMessageKind, leaderTermOf } from '../message.ts';
import { formatRoundedMs } from './advice.ts';

/**
 * A correct leader may handle a refusal late, while its heartbeats go on. But it does not ignore
 * this many refusals for this long.
 */
export const stallThreshold = { rounds: 30, ms: 2000 };
/**
 * How long a leader may wait for a lost reply, or a follower may install a snapshot. A lost call of
 * labrpc takes up to 7 s.
 */
export const maxExcusedWaitMs = 10_000;
/**
 * A leader that has more requests open than this is not judged until they are too old to matter.
 */
const maxOpenRequests = 1000;

/**
 * Refusals of one prevLogIndex. In each round, the request was sent after the refusal before it had
 * reached the leader.
 */
interface Streak {
  /** The first request of the streak, and its refusal. */
  readonly request: RecordedMessage;
  readonly refusal: RecordedMessage;
  rounds: number;
  /** The line on which the last counted refusal was delivered. */
  heardLine: number;
  /** The value of `heardLine` when the streak was halfway to `stallThreshold.rounds`. */
  halfwayLine: number;
}

/** What a leader has sent to one follower in its term. */
interface Link {
  readonly term: number;
  /** The prevLogIndex of the latest message, if it had one. */
  prevIndex: number | undefined;
  /** The line of the first request since prevLogIndex last changed. */
  sinceLine: number;
  /** The requests whose reply has not reached the leader, by line. */
  readonly open: Map<number, RecordedMessage>;
  /**
   * Up to here, the follower may have acknowledged the log. A leader need not go back before its
   * matchIndex.
   */
  matchIndex: number;
  /** The link is not judged before this time, because its open requests were forgotten. */
  excusedUntilMs: number;
  streak: Streak | undefined;
}

/** True if a follower says no in the leader's own term, which is about its log. */
export const isLogRefusal = (
  { parsed }: RecordedMessage,
  request: RecordedMessage<ParsedAppendEntries>,
): boolean =>
  parsed.kind === 'Reply' && parsed.success === false && parsed.term === request.parsed.term;

export class StuckLeaderDetector {
  /** Keyed by "leader follower". */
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
    if (!link) return;
    // An unreadable message may be the leader's attempt at a repair, so it ends a streak, too.
    if (term !== link.term && !hasMessageKind(sent, 'Unknown')) return;

    const prevIndex = hasMessageKind(sent, 'AppendEntries') ? sent.parsed.prev?.index : undefined;
    if (prevIndex === undefined || prevIndex !== link.prevIndex) {
      link.prevIndex = prevIndex;
      link.sinceLine = sent.line;
      link.streak = undefined;
    }

    if (link.open.size >= maxOpenRequests) {
      link.open.clear();
      link.excusedUntilMs = sent.ms + maxExcusedWaitMs;
    }
    link.open.set(sent.line, sent);
  }

  /** Notes a message as it arrives. `request` is the one that it answers, if that is certain. */
  deliver(
    sent: RecordedMessage,
    request: RecordedMessage | undefined,
    line: number,
    ms: number,
  ): Proof | undefined {
    const { parsed } = sent;
    if (parsed.kind === 'InstallSnapshot' || (parsed.kind === 'Unknown' && parsed.mayHoldEntries)) {
      this.snapshotMs.set(sent.to, ms);
    }

    const link = this.links.get(`${sent.to} ${sent.from}`);
    if (!link) return undefined;
    if (parsed.kind !== 'Reply' && parsed.kind !== 'Unknown') return undefined;

    if (request) {
      // Only the first reply to a request of this link counts.
      const wasOpen = link.open.delete(request.line);
      if (!wasOpen) return undefined;
      if (hasMessageKind(request, 'AppendEntries') && isLogRefusal(sent, request)) {
        return this.countRefusal(link, request, sent, line, ms);
      }
    } else if (parsed.kind === 'Reply' && parsed.to?.endsWith('Vote')) {
      // A vote has nothing to do with replication.
      return undefined;
    }

    // Any other message may have acknowledged entries. Without its request, `lastCoveredIndex`
    // assumes that it acknowledged all of them, unless it is a plain refusal.
    link.streak = undefined;
    const isUnpairedRefusal = !request && parsed.kind === 'Reply' && parsed.success === false;
    if (!isUnpairedRefusal) link.matchIndex = Math.max(link.matchIndex, lastCoveredIndex(request));
    return undefined;
  }

  /** Ends all streaks when a node stops or starts running, because that time proves nothing. */
  interrupt(): void {
    for (const link of this.links.values()) link.streak = undefined;
  }

  private countRefusal(
    link: Link,
    request: RecordedMessage<ParsedAppendEntries>,
    refusal: RecordedMessage,
    line: number,
    ms: number,
  ): Proof | undefined {
    const { prevIndex, streak } = link;
    if (prevIndex === undefined) return undefined;
    const mayBeAcknowledged = prevIndex <= link.matchIndex;
    if (mayBeAcknowledged) return undefined;

    // A request that left before the previous refusal arrived is not the leader's reaction to it.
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
    streak.rounds++;
    if (streak.rounds <= stallThreshold.rounds / 2) streak.halfwayLine = line;

    const spanMs = request.ms - streak.refusal.ms;
    if (streak.rounds < stallThreshold.rounds || spanMs < stallThreshold.ms) return undefined;
    if (this.isExcused(link, streak, request.to, ms)) return undefined;

    const { from: leader, to: follower } = request;
    const orHeartbeat = request.parsed.count === 0 ? ', even if it was only a heartbeat' : '';
    return {
      rule: stressChecks.backsUp,
      indexes: [prevIndex],
      says:
        `In term ${link.term}, ${leader} sent prevLogIndex ${prevIndex} to ${follower} and was refused ${streak.rounds} times in a row, over ${formatRoundedMs(ms - streak.request.ms)}. ` +
        `In that time, the leader never tried an earlier entry, so ${follower} can't catch up. Check that the leader lowers nextIndex whenever an AppendEntries is refused${orHeartbeat}. Also check that a hint in the follower's reply can't lead back to the same index.`,
      exhibits: [
        [streak.request, `${leader} asks whether ${follower} has entry ${prevIndex}`],
        [
          streak.refusal,
          `${follower} refuses in the same term, and ${leader} receives the refusal`,
        ],
        [
          request,
          `after ${streak.rounds - 1} such refusals, ${leader} still asks about the same entry`,
        ],
        [refusal, `${follower} refuses again`],
      ],
    };
  }

  /** True if a correct leader might still behave like this. */
  private isExcused(link: Link, streak: Streak, follower: NodeId, ms: number): boolean {
    if (ms < link.excusedUntilMs) return true;

    // The follower may still be installing a snapshot.
    const snapshotMs = this.snapshotMs.get(follower);
    if (snapshotMs !== undefined && ms < snapshotMs + maxExcusedWaitMs) return true;

    // Heartbeats may go on, with their replies ignored, while the thread that repairs the log waits
    // for a lost message. Only an old request counts, because recent ones are open in any case.
    return [...link.open.values()].some(
      (open) => open.line < streak.halfwayLine && ms < open.ms + maxExcusedWaitMs,
    );
  }
}
