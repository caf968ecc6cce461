// Which request a reply answers. A node with threads may handle requests in any order, so a pair is made only if it is certain.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { ParsedMessage, ParsedReply, RecordedMessage } from './message.ts';

/** A request that a node has received. */
export interface ReceivedRequest {
  readonly request: RecordedMessage;
  /** The line of the delivery. The node handles it at some time between this and its reply. */
  readonly line: number;
}

/** What one node has asked another, as far as no reply is known. */
interface Link {
  open: ReceivedRequest[];
  /** For each group of requests, the replies that may belong to any of them. */
  readonly unassigned: Map<string, number>;
  /** Up to this term, requests were forgotten, so a reply without `in_reply_to` may be for one of those. */
  forgottenTerm: number;
}

/** Requests that get no reply must not fill the memory. */
const maxOpen = 64;

const isVote = (kind: string | undefined) => kind === 'RequestVote' || kind === 'PreVote';

/** True if it makes no difference which of two requests was answered. */
const isSame = ({ request: a }: ReceivedRequest, { request: b }: ReceivedRequest) =>
  a === b ||
  (isVote(a.parsed.kind) && a.parsed.kind === b.parsed.kind && a.parsed.term === b.parsed.term);

/** A name for requests of one kind, from some term up to another. */
function groupOf(requests: readonly ReceivedRequest[]): string {
  const terms = requests.map(({ request }) => request.parsed.term ?? 0);
  const areVotes = requests.some(({ request }) => isVote(request.parsed.kind));
  return `${areVotes} ${Math.min(...terms)} ${Math.max(...terms)}`;
}

/** True if a reply without `in_reply_to` is about something other than this request. */
function isAboutOther(
  { to, success, matchIndex = 0 }: ParsedReply,
  { request: { parsed: says } }: ReceivedRequest,
) {
  if (says.kind !== 'AppendEntries') return false;
  // Some programs answer a snapshot with the reply to AppendEntries, but none does the opposite.
  const isAboutSnapshot = to === 'InstallSnapshot';
  // A follower may acknowledge entries once more, as when they have reached its disk.
  const isAboutEarlier = success === true && matchIndex > 0 && matchIndex < (says.prev?.index ?? 0);
  return isAboutSnapshot || isAboutEarlier;
}

export class ReplyMatcher {
  /** By the node that was asked, and the one that asked. */
  private readonly links = new Map<NodeId, Map<NodeId, Link>>();
  private readonly forget: (asked: ReceivedRequest) => void;
  /** The kinds of reply that a node has sent without being asked. Then the others of that kind may be such replies, too. */
  private readonly unasked = new Set<string>();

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

  /** Takes note of a message that we cannot read. It may be a request, and get a reply like any other. */
  deliverUnread({
    from,
    to,
    parsed: says,
  }: RecordedMessage<ParsedMessage & { readonly kind: 'Unknown' }>): void {
    const mayBeRequest = says.term !== undefined || says.because !== undefined;
    if (!mayBeRequest) return;
    const link = this.linkOf(to, from);
    link.forgottenTerm = Math.max(link.forgottenTerm, says.term ?? 0);
  }

  kill(node: NodeId): void {
    for (const asked of this.openAt(node)) this.forget(asked);
    this.links.delete(node);
  }

  /** The request that a reply answers, if that is certain. */
  answer(reply: RecordedMessage<ParsedReply>): ReceivedRequest | undefined {
    const link = this.linkOf(reply.from, reply.to);
    const hasId = reply.inReplyTo !== undefined && reply.inReplyTo !== null;
    const possible = hasId
      ? link.open.filter(({ request }) => request.id === reply.inReplyTo)
      : this.byTerm(link, reply.parsed);
    const [first] = possible;
    if (!first) return undefined;
    if (!hasId && possible.every((each) => isAboutOther(reply.parsed, each))) return undefined;
    if (possible.every((each) => isSame(each, first))) {
      // This may be the reply to any copy. So the earliest stays, for the last reply may be the one to it.
      link.open = link.open.filter((each) => each !== possible.at(-1));
      // etcd tells a stale leader the newer term in a reply whose other fields are all zero, which reads as "not rejected".
      const { term = 0, success, matchIndex } = reply.parsed;
      const onlyTellsTerm =
        success && matchIndex === 0 && term > (first.request.parsed.term ?? term);
      if (!onlyTellsTerm) return first;
      this.forget(first);
      return undefined;
    }
    const group = hasId ? JSON.stringify(reply.inReplyTo) : groupOf(possible);
    this.countUnassigned(link, group, possible);
    return undefined;
  }

  /** Once several requests have got as many replies, all are answered, although we can't tell how. */
  private countUnassigned(link: Link, group: string, possible: readonly ReceivedRequest[]): void {
    const replies = (link.unassigned.get(group) ?? 0) + 1;
    link.unassigned.set(group, replies);
    if (replies < possible.length) return;
    link.unassigned.delete(group);
    link.open = link.open.filter((each) => !possible.includes(each));
    for (const asked of possible) this.forget(asked);
  }

  /** The requests that a reply without `in_reply_to` may answer. */
  private byTerm(
    link: Link,
    { to, term, success, voteGranted, matchIndex = 0 }: ParsedReply,
  ): ReceivedRequest[] {
    if (!to) return [];
    const open = link.open.filter(({ request: { parsed: says } }) =>
      to === 'PreVote' ? says.kind === to : isVote(says.kind) === isVote(to),
    );
    const hasForgotten = link.forgottenTerm >= 0;
    if (open.length === 0 && !hasForgotten) this.unasked.add(to);
    const mayBeUnasked = this.unasked.has(to);
    if (mayBeUnasked) return [];

    // A pre-vote is for a term that nobody is in yet, so the term of a reply does not tell which one it answers.
    const hasPreVote = open.some(({ request }) => request.parsed.kind === 'PreVote');
    if (term === undefined || hasPreVote) return hasForgotten ? [] : open;

    const mayAnswerForgotten = term <= link.forgottenTerm;
    if (mayAnswerForgotten) return [];

    const current = open.filter(({ request }) => request.parsed.term === term);
    // A vote, or an acknowledgment up to an index, is for the term that it names.
    const isForItsTerm = isVote(to) ? voteGranted === true : success === true && matchIndex > 0;
    if (isForItsTerm) return current;

    // Any other reply may only tell the sender of an older request about this term, whether or not it says no.
    const mayAnswerOlder =
      hasForgotten || open.some(({ request }) => (request.parsed.term ?? term) < term);
    if (!mayAnswerOlder) return current;
    if (hasForgotten) return [];
    const possible = open.filter(({ request }) => (request.parsed.term ?? term) <= term);
    this.countUnassigned(link, groupOf(possible), possible);
    return [];
  }

  private linkOf(asked: NodeId, asker: NodeId): Link {
    const links = this.links.get(asked) ?? new Map<NodeId, Link>();
    const link = links.get(asker) ?? { open: [], unassigned: new Map(), forgottenTerm: -1 };
    this.links.set(asked, links.set(asker, link));
    return link;
  }
}
