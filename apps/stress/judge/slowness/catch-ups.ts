// Counts the round trips that a leader needs to find where a follower's log matches its own.

import type { EvidenceItem } from '../checks.ts';
import type { ParsedAppendEntries, RecordedMessage } from '../message.ts';
import { hasMessageKind } from '../message.ts';
import type { SlownessAdvice } from './advice.ts';
import { DurationSamples, formatRoundedMs } from './advice.ts';
import { isLogRefusal } from './stuck-leaders.ts';

/** A leader that skips whole terms takes a step of one entry only now and then. */
const manySingleSteps = 8;
/** With a round trip for each conflicting term, it hardly ever needs this many. */
const manyRoundTrips = 25;
/** A retry that takes longer than this has waited for something. */
const promptMs = 20;

/** Only a refusal of another prevLogIndex counts, so that lost and repeated messages add nothing. */
interface Search {
  readonly first: readonly [request: RecordedMessage, refusal: RecordedMessage];
  second?: RecordedMessage;
  last: RecordedMessage<ParsedAppendEntries>;
  prevIndex: number;
  /** Where and when the last refusal reached the leader. */
  heard: { readonly line: number; readonly ms: number };
  isRetried: boolean;
  refusals: number;
  /** Those within one term of the leader's log. Any other may be the step back by a whole term. */
  singleSteps: number;
  /** The steps back into another term of the leader's log. */
  termSteps: number;
  /** True once prevLogIndex has gone up again. */
  hasRisen: boolean;
  readonly pauses: DurationSamples;
  accepted?: RecordedMessage;
}

export class SlowCatchUpDetector {
  private readonly searches = new Map<string, Search>();
  private longest: Search | undefined;

  send(sent: RecordedMessage): void {
    if (!hasMessageKind(sent, 'AppendEntries')) return;
    const search = this.searchOf(sent);
    if (!search || search.isRetried) return;
    search.isRetried = true;
    search.pauses.add(sent.ms - search.heard.ms);
  }

  deliver(
    reply: RecordedMessage,
    request: RecordedMessage | undefined,
    line: number,
    ms: number,
  ): void {
    if (!request || !hasMessageKind(reply, 'Reply') || !hasMessageKind(request, 'AppendEntries')) {
      return;
    }
    const key = `${request.from} ${request.to}`;
    const prevIndex = request.parsed.prev?.index;
    const search = this.searchOf(request);
    if (prevIndex === undefined || (search && request.line < search.heard.line)) return;
    if (search && reply.parsed.success) {
      search.accepted = request;
      this.searches.delete(key);
    }
    if (!isLogRefusal(reply, request) || prevIndex === search?.prevIndex) return;
    const latest = { last: request, prevIndex, heard: { line, ms }, isRetried: false };
    if (!search) {
      const counts = {
        refusals: 1,
        singleSteps: 0,
        termSteps: 0,
        hasRisen: false,
        pauses: new DurationSamples(),
      };
      this.searches.set(key, { first: [request, reply], ...latest, ...counts });
      return;
    }
    search.refusals++;
    const isSameTerm = request.parsed.prev?.term === search.last.parsed.prev?.term;
    if (isSameTerm && prevIndex === search.prevIndex - 1) search.singleSteps++;
    search.hasRisen ||= prevIndex > search.prevIndex;
    if (!isSameTerm && !search.hasRisen) search.termSteps++;
    search.second ??= request;
    Object.assign(search, latest);
    const isSlow =
      search.singleSteps >= manySingleSteps || search.refusals - search.termSteps >= manyRoundTrips;
    if (isSlow && search.refusals > (this.longest?.refusals ?? 0)) this.longest = search;
  }

  advice(): SlownessAdvice | undefined {
    if (!this.longest) return undefined;
    const { first, second, last, refusals, singleSteps, hasRisen, pauses, accepted } = this.longest;
    const [request, refusal] = first;
    const { from: leader, to: follower } = request;
    const pauseMs = pauses.quantileMs(0.5);
    const isByOne = singleSteps >= manySingleSteps;
    const says = [
      accepted
        ? `${leader} needed ${refusals + 1} round trips to find where the log of ${follower} matches its own.`
        : `After ${refusals} round trips, ${leader} had still not found where the log of ${follower} matches its own.`,
      isByOne && `It went back by a single entry ${singleSteps} times within a term.`,
      pauseMs > promptMs &&
        `After a refusal, it typically waited ${formatRoundedMs(pauseMs)} to try again.`,
    ];
    const remedy = [
      isByOne
        ? 'Figure 2 allows that, but it is slow. Let a refusal say where the conflicting term begins, or where the log ends, and go back there in one step (§5.3).'
        : `One round trip for each conflicting term is enough (§5.3). Check how a refusal changes nextIndex${hasRisen ? ', and what raises it again' : ''}.`,
      pauseMs > promptMs && 'Retry at once, without waiting for the next heartbeat.',
    ];
    const exhibits: (EvidenceItem | undefined)[] = [
      [request, 'the first try'],
      [refusal, `${follower} refuses`],
      second && [second, 'the second try'],
      accepted ? [accepted, `${follower} accepts this one`] : [last, 'the last one refused'],
    ];
    return {
      topic: 'catch-up',
      says: says.filter(Boolean).join(' '),
      exhibits: exhibits.filter((each) => each !== undefined),
      remedy: remedy.filter(Boolean).join(' '),
    };
  }

  private searchOf({ from, to, parsed: says }: RecordedMessage): Search | undefined {
    const search = this.searches.get(`${from} ${to}`);
    return search?.last.parsed.term === says.term ? search : undefined;
  }
}
