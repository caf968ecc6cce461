// Finds a leader that is slow to locate the point where a follower's log matches its own. Such a
// search begins with a refused AppendEntries, and ends with an accepted one. Going back one entry
// at a time is correct, but can take hundreds of round trips. The optimization in §5.3 needs just
// one for each conflicting term.

import type { EvidenceItem } from '../checks.ts';
import type { ParsedAppendEntries, RecordedMessage } from '../message.ts';
import { hasMessageKind } from '../message.ts';
import type { SlownessAdvice } from './advice.ts';
import { DurationSamples, formatRoundedMs } from './advice.ts';
import { isLogRefusal } from './stuck-leaders.ts';

/** A leader that skips whole terms takes a step of one entry only now and then. */
const manySingleSteps = 8;
/** A leader that takes one round trip for each conflicting term hardly ever needs this many. */
const manyRoundTrips = 25;
/** A retry that takes longer than this has waited for something. */
const promptMs = 20;

/**
 * Only the refusal of a new prevLogIndex counts, so that lost and repeated messages add nothing.
 */
interface Search {
  readonly first: readonly [request: RecordedMessage, refusal: RecordedMessage];
  /** The second refused request. */
  second?: RecordedMessage;
  /** The latest refused request, and its prevLogIndex. */
  last: RecordedMessage<ParsedAppendEntries>;
  prevIndex: number;
  /** The line of the recording and the time at which the latest refusal reached the leader. */
  heard: { readonly line: number; readonly ms: number };
  /** True if the leader has sent another request since that refusal. */
  isRetried: boolean;
  refusals: number;
  /**
   * Steps back by one entry within a term. A step into another term may be a skip of a whole term.
   */
  singleSteps: number;
  /** Steps back into another term of the leader's log. */
  termSteps: number;
  /** True once prevLogIndex has gone up again. */
  hasRisen: boolean;
  /** The times from a refusal to the next request. */
  readonly pauses: DurationSamples;
  /** The request that ended the search. */
  accepted?: RecordedMessage;
}

export class SlowCatchUpDetector {
  /** The searches in progress, keyed by "leader follower". */
  private readonly searches = new Map<string, Search>();
  /**
   * The slow search with the most refusals, which is the one that the advice describes. It is not a
   * copy, so the advice also covers how that search went on, and how it ended.
   */
  private longest: Search | undefined;

  send(sent: RecordedMessage): void {
    if (!hasMessageKind(sent, 'AppendEntries')) return;
    const search = this.findSearch(sent);
    if (!search || search.isRetried) return;
    search.isRetried = true;
    search.pauses.add(sent.ms - search.heard.ms);
  }

  /** Notes a message as it arrives. `request` is the one that it answers, if that is certain. */
  deliver(
    reply: RecordedMessage,
    request: RecordedMessage | undefined,
    line: number,
    ms: number,
  ): void {
    if (!request || !hasMessageKind(reply, 'Reply') || !hasMessageKind(request, 'AppendEntries')) {
      return;
    }

    const prevIndex = request.parsed.prev?.index;
    if (prevIndex === undefined) return;

    const key = `${request.from} ${request.to}`;
    const search = this.findSearch(request);
    // A request that left before the latest refusal arrived is not the leader's reaction to it.
    if (search && request.line < search.heard.line) return;

    if (search && reply.parsed.success) {
      search.accepted = request;
      this.searches.delete(key);
    }
    // Only a refusal begins or continues a search, so an accepted request also returns here.
    if (!isLogRefusal(reply, request)) return;
    const isRepeatedRefusal = prevIndex === search?.prevIndex;
    if (isRepeatedRefusal) return;

    const latest = { last: request, prevIndex, heard: { line, ms }, isRetried: false };
    if (!search) {
      this.searches.set(key, {
        first: [request, reply],
        ...latest,
        refusals: 1,
        singleSteps: 0,
        termSteps: 0,
        hasRisen: false,
        pauses: new DurationSamples(),
      });
      return;
    }

    countStep(search, request, prevIndex);
    Object.assign(search, latest);
    if (isSlow(search) && search.refusals > (this.longest?.refusals ?? 0)) this.longest = search;
  }

  advice(): SlownessAdvice | undefined {
    return this.longest && buildAdvice(this.longest);
  }

  /** Finds the search that a request continues. A search from another term does not count. */
  private findSearch({ from, to, parsed }: RecordedMessage): Search | undefined {
    const search = this.searches.get(`${from} ${to}`);
    return search?.last.parsed.term === parsed.term ? search : undefined;
  }
}

/**
 * Counts the step from `search.last` to a newly refused request. Call it before updating `last`.
 */
function countStep(
  search: Search,
  request: RecordedMessage<ParsedAppendEntries>,
  prevIndex: number,
): void {
  search.refusals++;
  search.second ??= request;
  search.hasRisen ||= prevIndex > search.prevIndex;

  const isSameTerm = request.parsed.prev?.term === search.last.parsed.prev?.term;
  if (isSameTerm && prevIndex === search.prevIndex - 1) search.singleSteps++;
  // A step into another term is excused as necessary (see `isSlow`). That holds only while
  // prevLogIndex keeps falling, and so passes each term once. After a rise, no step is excused.
  if (!isSameTerm && !search.hasRisen) search.termSteps++;
}

/** A round trip that skips a whole term is necessary, so it does not count against the leader. */
const isSlow = ({ singleSteps, refusals, termSteps }: Search) =>
  singleSteps >= manySingleSteps || refusals - termSteps >= manyRoundTrips;

function buildAdvice(search: Search): SlownessAdvice {
  const { first, second, last, refusals, singleSteps, hasRisen, pauses, accepted } = search;
  const [request, refusal] = first;
  const { from: leader, to: follower } = request;

  const observations = [
    accepted
      ? `The leader ${leader} needed ${refusals + 1} round trips to find where ${follower}'s log matches its own.`
      : `After ${refusals} round trips, the leader ${leader} still had not found where ${follower}'s log matches its own.`,
  ];
  const remedies: string[] = [];
  if (singleSteps >= manySingleSteps) {
    observations.push(`The leader backed up by just one entry ${singleSteps} times within a term.`);
    remedies.push(
      'Figure 2 allows backing up one entry at a time, but that is slow. When a follower refuses an AppendEntries, have it report where the conflicting term begins, or where its log ends. The leader can then back up to that point in one step (§5.3).',
    );
  } else {
    const alsoRaises = hasRisen ? '. Also find out why nextIndex goes back up' : '';
    remedies.push(
      `A leader can find the match with just one round trip per conflicting term (§5.3). Check how the leader changes nextIndex when an AppendEntries is refused${alsoRaises}.`,
    );
  }

  const medianPauseMs = pauses.quantileMs(0.5);
  if (medianPauseMs > promptMs) {
    observations.push(
      `After a refusal, the leader typically waited ${formatRoundedMs(medianPauseMs)} before retrying.`,
    );
    remedies.push('Retry immediately, without waiting for the next heartbeat.');
  }

  const exhibits: EvidenceItem[] = [
    [request, 'the first try'],
    [refusal, `${follower} refuses`],
  ];
  if (second) exhibits.push([second, 'the second try']);
  exhibits.push(
    accepted
      ? [accepted, `${follower} accepts this one`]
      : [last, 'the last request that was refused'],
  );

  return { topic: 'catch-up', says: observations.join(' '), exhibits, remedy: remedies.join(' ') };
}
