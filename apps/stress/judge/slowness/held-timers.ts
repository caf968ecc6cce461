// Finds nodes that reset their election timer when they refuse a vote, which lets candidates that
// can't win hold back those that can. Timers are not recorded, so we measure waits: the time from a
// legitimate reset (Figure 2) to the node's next campaign. Waits without a refusal show the
// program's normal timeouts. A wait with a refusal is "held" if it is clearly longer than those.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { EvidenceItem } from '../checks.ts';
import type { ParsedReply, RecordedMessage } from '../message.ts';
import { hasMessageKind, leaderTermOf } from '../message.ts';
import type { SlownessAdvice } from './advice.ts';
import { DurationSamples, formatRoundedMs } from './advice.ts';

/** With fewer timeouts than this, their range is not known. */
const minTimeouts = 8;
/** These quantiles stand for a short and a long timeout. A busy machine distorts the extremes. */
const quantiles = { short: 0.1, long: 0.9 };
/** A wait is too long if it exceeds a long timeout by this factor. */
const tooLongFactor = 1.25;
/** A single held wait may be chance, unless it exceeds a long timeout by this factor. */
const farTooLongFactor = 3;
const minHeldWaits = 2;
/** Memory stays bounded, and this many waits settle the matter. */
const maxWaits = 1000;

/** The time since a node last had a reason to reset its election timer. */
interface Wait {
  /** The message that reset the timer, with a caption. */
  readonly start: EvidenceItem;
  readonly startMs: number;
  refusals: number;
  lastRefusal?: RecordedMessage;
  /**
   * The last refusal by which the node entered a new term. Many programs reset the timer only then.
   */
  newTermMs?: number;
  /** The RequestVote or PreVote that ended the wait. */
  campaign?: RecordedMessage;
}

/** A wait that did not end in a campaign is known to have lasted until its last refusal. */
function lengthMs({ startMs, campaign, lastRefusal }: Wait): number {
  const end = campaign ?? lastRefusal;
  return end ? end.ms - startMs : 0;
}

export class HeldTimerDetector {
  /** No wait is known for a leader, or after anything that may have reset the timer. */
  private readonly waits = new Map<NodeId, Wait>();
  /** The highest term in which each node has sent a message. Below, -1 means none yet. */
  private readonly terms = new Map<NodeId, number>();
  /** The waits without a refusal that ended in an election. */
  private readonly timeouts = new DurationSamples();
  private readonly waitsWithRefusals: Wait[] = [];

  /** Notes a message as it is sent. `request` is the one that it answers, if that is certain. */
  send(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    const { from, parsed, ms } = sent;
    // A reply's `to` is the kind of request that its type names, if it names any.
    const kindByName = parsed.kind === 'Reply' ? parsed.to : undefined;
    const answeredKind = request?.parsed.kind ?? kindByName;

    // A pre-vote names a term that its sender has not entered.
    const isPreVote = parsed.kind === 'PreVote' || answeredKind === 'PreVote';
    const isNewTerm = !isPreVote && (parsed.term ?? -1) > (this.terms.get(from) ?? -1);
    if (isNewTerm && parsed.term !== undefined) this.terms.set(from, parsed.term);

    if (parsed.kind === 'PreVote') {
      this.noteCampaign(sent);
      this.waits.delete(from);
    } else if (parsed.kind === 'RequestVote' && isNewTerm) {
      this.noteCampaign(sent);
      this.beginWait(from, [sent, `${from} starts an election`], ms);
    } else if (parsed.kind === 'Unknown' || leaderTermOf(sent) !== undefined) {
      this.waits.delete(from);
    } else if (hasMessageKind(sent, 'Reply')) {
      // A reply to a pre-vote, or to an unknown request, may come with a reset of the timer.
      if (isPreVote || !answeredKind) this.waits.delete(from);
      else if (answeredKind === 'RequestVote') this.noteVote(sent, isNewTerm);
    }
  }

  private noteCampaign(campaign: RecordedMessage): void {
    const wait = this.waits.get(campaign.from);
    if (!wait) return;

    wait.campaign = campaign;
    if (wait.refusals === 0) this.timeouts.add(campaign.ms - wait.startMs);
  }

  private noteVote(reply: RecordedMessage<ParsedReply>, isNewTerm: boolean): void {
    const { from, parsed, ms } = reply;
    if (parsed.voteGranted) {
      this.beginWait(from, [reply, `${from} grants a vote`], ms);
      return;
    }
    // An answer that we can't read may have granted the vote.
    if (parsed.voteGranted === undefined) {
      this.waits.delete(from);
      return;
    }

    const wait = this.waits.get(from);
    if (!wait) return;
    if (wait.refusals === 0 && this.waitsWithRefusals.length < maxWaits) {
      this.waitsWithRefusals.push(wait);
    }
    wait.refusals++;
    wait.lastRefusal = reply;
    if (isNewTerm) wait.newTermMs = ms;
  }

  deliver(sent: RecordedMessage, ms: number): void {
    const { to } = sent;
    const receiverTerm = this.terms.get(to) ?? -1;

    const leaderTerm = leaderTermOf(sent);
    if (leaderTerm !== undefined) {
      if (leaderTerm >= receiverTerm) {
        this.beginWait(to, [sent, `${to} hears from a leader`], ms);
      } else {
        // A stale leader should not reset the timer, but it may, so the wait becomes unknown.
        this.waits.delete(to);
      }
      return;
    }

    // A candidate that a reply turns into a follower may start its timer anew.
    const isDeposed =
      hasMessageKind(sent, 'Reply') && (sent.parsed.term ?? receiverTerm) > receiverTerm;
    if (isDeposed || hasMessageKind(sent, 'Unknown')) this.waits.delete(to);
  }

  /** Discards the wait of a node that stops or starts running. */
  interrupt(node: NodeId): void {
    this.waits.delete(node);
  }

  /** True if the waits so far, however few, point to timers that a refusal resets. */
  get areSuspect(): boolean {
    return this.listHeldWaits().length > 0;
  }

  advice(): SlownessAdvice | undefined {
    if (this.timeouts.count < minTimeouts) return undefined;

    const longMs = this.timeouts.quantileMs(quantiles.long);
    const held = this.listHeldWaits();
    const [worst] = held.sort((a, b) => lengthMs(b) - lengthMs(a));
    if (!worst?.lastRefusal) return undefined;
    if (held.length < minHeldWaits && lengthMs(worst) < farTooLongFactor * longMs) return undefined;

    const { start, refusals, lastRefusal, campaign } = worst;
    const node = lastRefusal.from;
    const refused = refusals === 1 ? 'a vote request' : `${refusals} vote requests`;
    const often = held.length > 1 ? ` There were ${held.length} such waits.` : '';
    const end: EvidenceItem[] = campaign ? [[campaign, `only now does ${node} ask for votes`]] : [];
    return {
      topic: 'timer',
      says:
        `For ${formatRoundedMs(lengthMs(worst))}, ${node} heard from no leader and granted no vote, but started no election. In that time it refused ${refused}.${often} ` +
        `By comparison, nodes that had not refused a vote request started 90% of their elections within ${formatRoundedMs(longMs)}.`,
      exhibits: [start, [lastRefusal, `the last refusal of ${node} in that time`], ...end],
      remedy:
        "The usual cause is resetting the election timer on every RequestVote, or on every newer term. Reset the timer only when you grant a vote, start an election, or hear from the current leader (Fig. 2). Otherwise, candidates that can't win keep delaying the nodes that can.",
    };
  }

  /**
   * Returns the held waits, or none if at least as many waits show that the timers keep running.
   */
  private listHeldWaits(): Wait[] {
    const { timeouts, waitsWithRefusals } = this;
    const shortMs = timeouts.quantileMs(quantiles.short);
    const longMs = timeouts.quantileMs(quantiles.long);
    const held = waitsWithRefusals.filter((wait) => lengthMs(wait) > tooLongFactor * longMs);

    // An election that comes this soon after a refusal shows that the timer kept running.
    const unheld = waitsWithRefusals.filter(({ campaign, newTermMs }) => {
      if (!campaign || newTermMs === undefined) return false;
      return campaign.ms - newTermMs < shortMs / tooLongFactor;
    });
    return held.length > unheld.length ? held : [];
  }

  private beginWait(node: NodeId, start: EvidenceItem, startMs: number): void {
    this.waits.set(node, { start, startMs, refusals: 0 });
  }
}
