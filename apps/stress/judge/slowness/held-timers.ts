// Finds nodes that put off their own election after they have refused a vote. Timers are not recorded, so it compares waits.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { EvidenceItem } from '../checks.ts';
import type { RecordedMessage } from '../message.ts';
import { hasMessageKind, leaderTermOf } from '../message.ts';
import type { SlownessAdvice } from './advice.ts';
import { DurationSamples, formatRoundedMs } from './advice.ts';

/** With fewer timeouts than this, their range is not known. */
const minTimeouts = 8;
/** The shares of the timeouts that count as short and as long. A busy machine distorts the extremes. */
const shares = { short: 0.1, long: 0.9 };
/** A wait is too long if it exceeds a long timeout by this factor. */
const tooLong = 1.25;
/** One such wait may be chance, unless it exceeds it by this factor. */
const farTooLong = 3;
const minWaits = 2;
/** Memory stays bounded, and this many waits settle the matter. */
const maxWaits = 1000;

/** The time since a node last had a reason to reset its election timer. */
interface Wait {
  readonly start: EvidenceItem;
  readonly startMs: number;
  refusals: number;
  lastRefusal?: RecordedMessage;
  /** The last refusal by which the node entered a new term. Many programs reset the timer only then. */
  newTermMs?: number;
  campaign?: RecordedMessage;
}

const lengthMs = ({ startMs, campaign, lastRefusal }: Wait) =>
  ((campaign ?? lastRefusal)?.ms ?? startMs) - startMs;

export class HeldTimerDetector {
  /** No wait is known for a leader, or after anything that may have reset the timer. */
  private readonly waits = new Map<NodeId, Wait>();
  private readonly terms = new Map<NodeId, number>();
  /** The waits without a refusal that ended in an election. */
  private readonly timeouts = new DurationSamples();
  private readonly withRefusals: Wait[] = [];

  send(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    const { from, parsed: says, ms } = sent;
    const asked = request?.parsed.kind ?? (says.kind === 'Reply' ? says.to : undefined);
    const isPreVote = says.kind === 'PreVote' || asked === 'PreVote';
    const isNewTerm = !isPreVote && (says.term ?? -1) > (this.terms.get(from) ?? -1);
    if (isNewTerm && says.term !== undefined) this.terms.set(from, says.term);
    const wait = this.waits.get(from);
    if (says.kind === 'PreVote' || (says.kind === 'RequestVote' && isNewTerm)) {
      if (wait) wait.campaign = sent;
      if (wait?.refusals === 0) this.timeouts.add(ms - wait.startMs);
      if (isPreVote) this.waits.delete(from);
      else this.begin(from, [sent, `${from} starts an election`], ms);
    } else if (says.kind === 'Unknown' || leaderTermOf(sent) !== undefined) this.waits.delete(from);
    else if (says.kind !== 'Reply') return;
    else if (asked !== 'RequestVote') {
      if (isPreVote || !asked) this.waits.delete(from);
    } else if (says.voteGranted) this.begin(from, [sent, `${from} grants a vote`], ms);
    else if (says.voteGranted === undefined) this.waits.delete(from);
    else if (wait) {
      if (wait.refusals++ === 0 && this.withRefusals.length < maxWaits) {
        this.withRefusals.push(wait);
      }
      wait.lastRefusal = sent;
      if (isNewTerm) wait.newTermMs = ms;
    }
  }

  deliver(sent: RecordedMessage, ms: number): void {
    const { to } = sent;
    const led = leaderTermOf(sent);
    const term = this.terms.get(to) ?? -1;
    // A candidate that a reply turns into a follower may start its timer anew.
    const isDeposed = hasMessageKind(sent, 'Reply') && (sent.parsed.term ?? term) > term;
    if (led !== undefined && led >= term) this.begin(to, [sent, `${to} hears from a leader`], ms);
    else if (led !== undefined || isDeposed || hasMessageKind(sent, 'Unknown')) {
      this.waits.delete(to);
    }
  }

  interrupt(node: NodeId): void {
    this.waits.delete(node);
  }

  /** True if the waits so far, however few, point to timers that a refusal resets. */
  get areSuspect(): boolean {
    return this.heldWaits().length > 0;
  }

  advice(): SlownessAdvice | undefined {
    if (this.timeouts.count < minTimeouts) return undefined;
    const longMs = this.timeouts.quantileMs(shares.long);
    const held = this.heldWaits();
    const [worst] = held.sort((a, b) => lengthMs(b) - lengthMs(a));
    if (!worst?.lastRefusal) return undefined;
    if (held.length < minWaits && lengthMs(worst) < farTooLong * longMs) return undefined;
    const { start, refusals, lastRefusal, campaign } = worst;
    const node = lastRefusal.from;
    const refused = refusals === 1 ? 'a vote request' : `${refusals} vote requests`;
    const often = held.length > 1 ? ` There were ${held.length} such waits.` : '';
    const end: EvidenceItem[] = campaign ? [[campaign, `only now does ${node} ask for votes`]] : [];
    return {
      topic: 'timer',
      says:
        `For ${formatRoundedMs(lengthMs(worst))}, ${node} heard from no leader and granted no vote, but started no election. In that time it refused ${refused}.${often} ` +
        `Without a refusal, nine in ten elections started within ${formatRoundedMs(longMs)}.`,
      exhibits: [start, [lastRefusal, `the last refusal of ${node} in that time`], ...end],
      remedy:
        "The usual cause is resetting the election timer on every RequestVote, or on every newer term. Reset it only when you grant a vote, start an election, or hear from the current leader (Fig. 2). Otherwise, candidates that can't win hold back those that can.",
    };
  }

  /** The waits with a refusal that were too long. There are none if as many others show that the timers keep running. */
  private heldWaits(): Wait[] {
    const { timeouts, withRefusals } = this;
    const shortMs = timeouts.quantileMs(shares.short);
    const longMs = timeouts.quantileMs(shares.long);
    const held = withRefusals.filter((wait) => lengthMs(wait) > tooLong * longMs);
    // An election that comes this soon after a refusal shows that the timer kept running.
    const unheld = withRefusals.filter(
      ({ campaign, newTermMs = -Infinity }) =>
        campaign && campaign.ms - newTermMs < shortMs / tooLong,
    );
    return held.length > unheld.length ? held : [];
  }

  private begin(node: NodeId, start: EvidenceItem, startMs: number): void {
    this.waits.set(node, { start, startMs, refusals: 0 });
  }
}
