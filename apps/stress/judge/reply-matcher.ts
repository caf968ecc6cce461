// Works out which request a reply answers. Many programs put no `in_reply_to` into their replies,
// and a node with threads may handle requests in any order. A wrong pair could accuse a correct
// program, so a pair is made only if it is certain. A request is *open* from its delivery until it
// is answered, or *forgotten*: we give up on learning its outcome.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { ParsedMessage, ParsedReply, RecordedMessage } from './message.ts';

/** A request that a node has received. */
export interface ReceivedRequest {
  readonly request: RecordedMessage;
  /** The line of the delivery. The node handles it at some time between this and its reply. */
  readonly line: number;
}

/** The requests from one node to another. */
interface Link {
  open: ReceivedRequest[];
  /** For each group of requests that we can't tell apart, the number of replies so far. */
  readonly unassigned: Map<string, number>;
  /**
   * The highest term of a request that is not tracked, or `noTerm`. A reply of this term or a lower
   * one may answer such a request.
   */
  forgottenTerm: number;
}

const noTerm = -1;

/** The limit for each link, so that requests without a reply don't fill the memory. */
const maxOpen = 64;

const isVote = (kind: string | undefined) => kind === 'RequestVote' || kind === 'PreVote';

/** True if it makes no difference which of two requests was answered. */
const areInterchangeable = ({ request: a }: ReceivedRequest, { request: b }: ReceivedRequest) =>
  a === b ||
  (isVote(a.parsed.kind) && a.parsed.kind === b.parsed.kind && a.parsed.term === b.parsed.term);

/** Identifies a group of requests by whether they ask for votes, and by their range of terms. */
function buildGroupKey(requests: readonly ReceivedRequest[]): string {
  const terms = requests.map(({ request }) => request.parsed.term ?? 0);
  const areVotes = requests.some(({ request }) => isVote(request.parsed.kind));
  return `${areVotes} ${Math.min(...terms)} ${Math.max(...terms)}`;
}

/** True if a reply without `in_reply_to` is about something other than this request. */
function isAboutOtherRequest(
  { to, success, matchIndex = 0 }: ParsedReply,
  { request: { parsed } }: ReceivedRequest,
) {
  if (parsed.kind !== 'AppendEntries') return false;
  // Some programs answer a snapshot with the reply to AppendEntries, but none does the opposite.
  const isAboutSnapshot = to === 'InstallSnapshot';
  // A follower may acknowledge entries once more, as when they have reached its disk.
  const isAboutEarlier =
    success === true && matchIndex > 0 && matchIndex < (parsed.prev?.index ?? 0);
  return isAboutSnapshot || isAboutEarlier;
}

export class ReplyMatcher {
  /** The outer key is the receiver of the requests, and the inner key is their sender. */
  private readonly links = new Map<NodeId, Map<NodeId, Link>>();
  private readonly forget: (asked: ReceivedRequest) => void;
  /**
   * The kinds of reply that some node has sent without a request. Any other reply of such a kind
   * may be unsolicited, too.
   */
  private readonly unsolicitedKinds = new Set<string>();

  /** `forget` gets each request whose outcome will never be known. */
  constructor(forget: (asked: ReceivedRequest) => void) {
    this.forget = forget;
  }

  /** The requests that a node may be handling, or may have handled. */
  openAt(node: NodeId): ReceivedRequest[] {
    const all: ReceivedRequest[] = [];
    for (const { open } of this.links.get(node)?.values() ?? []) all.push(...open);
    return all;
  }

  deliver(request: RecordedMessage, line: number): void {
    const link = this.linkOf(request.to, request.from);
    link.open.push({ request, line });
    const oldest = link.open.length > maxOpen ? link.open.shift() : undefined;
    if (!oldest) return;
    link.forgottenTerm = Math.max(link.forgottenTerm, oldest.request.parsed.term ?? 0);
    this.forget(oldest);
  }

  /**
   * Takes note of a message that we cannot read. It may be a request, and get a reply like any
   * other.
   */
  deliverUnread({
    from,
    to,
    parsed,
  }: RecordedMessage<ParsedMessage & { readonly kind: 'Unknown' }>): void {
    // `because` is set if the message has a name or a field of Raft's, but can't be read as such.
    const mayBeRequest = parsed.term !== undefined || parsed.because !== undefined;
    if (!mayBeRequest) return;
    const link = this.linkOf(to, from);
    link.forgottenTerm = Math.max(link.forgottenTerm, parsed.term ?? 0);
  }

  kill(node: NodeId): void {
    for (const asked of this.openAt(node)) this.forget(asked);
    this.links.delete(node);
  }

  /** The request that a reply answers, if that is certain. */
  answer(reply: RecordedMessage<ParsedReply>): ReceivedRequest | undefined {
    const link = this.linkOf(reply.from, reply.to);
    const hasId = reply.inReplyTo !== undefined && reply.inReplyTo !== null;
    const possibleRequests = hasId
      ? link.open.filter(({ request }) => request.id === reply.inReplyTo)
      : this.listPossibleRequests(link, reply.parsed);
    const [first] = possibleRequests;
    if (!first) return undefined;
    if (!hasId && possibleRequests.every((each) => isAboutOtherRequest(reply.parsed, each))) {
      return undefined;
    }

    if (!possibleRequests.every((each) => areInterchangeable(each, first))) {
      const group = hasId ? JSON.stringify(reply.inReplyTo) : buildGroupKey(possibleRequests);
      this.countUnassigned(link, group, possibleRequests);
      return undefined;
    }

    // The reply may be to any copy of the request. We close the latest and keep the earliest,
    // because even the last reply may be to the earliest delivery.
    link.open = link.open.filter((each) => each !== possibleRequests.at(-1));

    // etcd tells a stale leader the newer term in a reply whose other fields are all zero, which
    // reads as "not rejected".
    const { term = 0, success, matchIndex } = reply.parsed;
    const onlyAnnouncesTerm =
      success && matchIndex === 0 && term > (first.request.parsed.term ?? term);
    if (onlyAnnouncesTerm) {
      this.forget(first);
      return undefined;
    }
    return first;
  }

  /**
   * Counts a reply that may answer any of several requests. Once there are as many replies as
   * requests, all have been answered, and they are forgotten because we can't tell how.
   */
  private countUnassigned(
    link: Link,
    group: string,
    possibleRequests: readonly ReceivedRequest[],
  ): void {
    const replies = (link.unassigned.get(group) ?? 0) + 1;
    link.unassigned.set(group, replies);
    if (replies < possibleRequests.length) return;
    link.unassigned.delete(group);
    link.open = link.open.filter((each) => !possibleRequests.includes(each));
    for (const asked of possibleRequests) this.forget(asked);
  }

  /**
   * Lists the requests that a reply without `in_reply_to` may answer, or none if it must stay
   * unpaired. It also records a reply that is unsolicited, or that may answer an older term. `to`
   * is the kind of request that the reply's type names.
   */
  private listPossibleRequests(
    link: Link,
    { to, term, success, voteGranted, matchIndex = 0 }: ParsedReply,
  ): ReceivedRequest[] {
    if (!to) return [];

    // The reply to a vote may also serve for pre-votes, and AppendEntries' for snapshots.
    const open = link.open.filter(({ request: { parsed } }) =>
      to === 'PreVote' ? parsed.kind === to : isVote(parsed.kind) === isVote(to),
    );
    const hasForgotten = link.forgottenTerm > noTerm;
    if (open.length === 0 && !hasForgotten) this.unsolicitedKinds.add(to);
    const mayBeUnsolicited = this.unsolicitedKinds.has(to);
    if (mayBeUnsolicited) return [];

    // A pre-vote is for a term that nobody is in yet, so the term of a reply does not tell which
    // one it answers.
    const hasPreVote = open.some(({ request }) => request.parsed.kind === 'PreVote');
    if (term === undefined || hasPreVote) return hasForgotten ? [] : open;

    const mayAnswerForgotten = term <= link.forgottenTerm;
    if (mayAnswerForgotten) return [];

    const current = open.filter(({ request }) => request.parsed.term === term);
    // A vote, or an acknowledgment up to an index, is for the term that it names.
    const isForItsTerm = isVote(to) ? voteGranted === true : success === true && matchIndex > 0;
    if (isForItsTerm) return current;

    // Any other reply, whether or not it refuses, may only tell the sender of an older request
    // about this term.
    const mayAnswerOlder =
      hasForgotten || open.some(({ request }) => (request.parsed.term ?? term) < term);
    if (!mayAnswerOlder) return current;
    if (hasForgotten) return [];

    // The reply stays unpaired, but it is counted, so that these requests are closed in the end.
    const possibleRequests = open.filter(({ request }) => (request.parsed.term ?? term) <= term);
    this.countUnassigned(link, buildGroupKey(possibleRequests), possibleRequests);
    return [];
  }

  private linkOf(receiver: NodeId, sender: NodeId): Link {
    const links = this.links.get(receiver) ?? new Map<NodeId, Link>();
    const link = links.get(sender) ?? { open: [], unassigned: new Map(), forgottenTerm: noTerm };
    this.links.set(receiver, links.set(sender, link));
    return link;
  }
}
