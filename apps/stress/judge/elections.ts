// Checks terms, votes, and leaders. A node has sent a message some time after it made it, so a message proves only what was true earlier.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { ReceivedRequest } from './reply-matcher.ts';
import type { ParsedReply, ParsedRequestVote, RecordedMessage } from './message.ts';
import { hasMessageKind, leaderTermOf } from './message.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';

interface Candidacy {
  readonly request: RecordedMessage<ParsedRequestVote>;
  /** The messages that it has received and that may be votes, by their senders. */
  readonly votes: Map<NodeId, RecordedMessage>;
}

interface Vote {
  readonly request: RecordedMessage;
  readonly reply: RecordedMessage;
}

/** A term that a node has reached, and the message that shows it. */
interface ReachedTerm {
  readonly term: number;
  readonly sent: RecordedMessage;
}

const keyOf = (node: NodeId, term: number) => `${node} ${term}`;

export class ElectionChecker {
  /** The first message of the leader of each term. */
  readonly leaders = new Map<number, RecordedMessage>();
  /** The terms in which somebody has asked for votes. */
  readonly terms = new Set<number>();
  private readonly size: number;
  private readonly candidacies = new Map<string, Candidacy>();
  private readonly latest = new Map<NodeId, Candidacy>();
  private readonly votes = new Map<string, Vote>();
  private readonly reached = new Map<NodeId, ReachedTerm>();
  /** The same, but only by votes and acknowledgments. To forget any other term in a crash does no harm. */
  private readonly promised = new Map<NodeId, ReachedTerm>();
  /** The terms in which a node has sent something that we do not understand. */
  private readonly unreadTerms = new Set<string>();

  constructor(size: number) {
    this.size = size;
  }

  /** The first request for votes of a node in a term. */
  requestOf(node: NodeId, term: number): RecordedMessage<ParsedRequestVote> | undefined {
    return this.candidacies.get(keyOf(node, term))?.request;
  }

  send(sent: RecordedMessage): Proof | undefined {
    const { from, parsed: says } = sent;
    if (says.kind === 'Unknown' && says.term !== undefined) {
      this.unreadTerms.add(keyOf(from, says.term));
    }
    if (hasMessageKind(sent, 'RequestVote')) {
      const { term } = sent.parsed;
      raise(this.reached, term, sent);
      if (this.candidacies.has(keyOf(from, term))) return undefined;
      const candidacy = { request: sent, votes: new Map<NodeId, RecordedMessage>() };
      this.candidacies.set(keyOf(from, term), candidacy);
      if (term > (this.latest.get(from)?.request.parsed.term ?? -Infinity)) {
        this.latest.set(from, candidacy);
      }
      this.terms.add(term);
    }
    const term = leaderTermOf(sent);
    if (term === undefined) return undefined;
    raise(this.reached, term, sent);
    const first = this.leaders.get(term);
    if (first?.from === from) return undefined;
    if (!first) this.leaders.set(term, sent);
    return this.judgeLeader(sent, term, first);
  }

  /** `request` is the one that the message answers, if that is known. */
  deliver(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    const { from, to, parsed: says } = sent;
    // A message that we do not understand may be a vote.
    const mayBeVote = says.kind === 'Unknown' || says.kind === 'Reply';
    if (!mayBeVote) return;
    if (says.kind === 'Reply') {
      const answers = request?.parsed.kind ?? says.to ?? 'RequestVote';
      if (answers !== 'RequestVote' || says.voteGranted === false) return;
    }
    const term = request?.parsed.term ?? (says.kind === 'Reply' ? says.term : undefined);
    const exact = term === undefined ? undefined : this.candidacies.get(keyOf(to, term));
    (exact ?? this.latest.get(to))?.votes.set(from, sent);
  }

  answer(
    { request, line }: ReceivedRequest,
    reply: RecordedMessage<ParsedReply>,
  ): Proof | undefined {
    const { kind, term } = request.parsed;
    const isVote = kind === 'RequestVote';
    if (term === undefined || (!isVote && leaderTermOf(request) === undefined)) return undefined;
    const node = reply.from;
    const isYes = isVote
      ? reply.parsed.voteGranted
      : kind === 'AppendEntries' && reply.parsed.success;
    if (!isYes) {
      // Some programs only repeat the term of the request, so only a later one is known to be the node's own.
      const { term: said = term } = reply.parsed;
      const isOwnTerm = said > term;
      if (isOwnTerm) raise(this.reached, said, reply);
      return undefined;
    }
    const reached = this.reached.get(node);
    // A thread may agree to a request, and send its reply after the node has reached a later term.
    const cameAfter = reached !== undefined && reached.sent.line < line;
    if (reached && reached.term > term && cameAfter) {
      const obeys = isVote ? 'voted for' : 'accepted an AppendEntries from';
      return {
        rule: stressChecks.olderTerm,
        says: `${node} was already in term ${reached.term} when it ${obeys} ${request.from} in term ${term}.`,
        exhibits: [
          [reached.sent, `${node} is in term ${reached.term}`],
          [request, `this request of term ${term} reaches ${node} after that`],
          [reply, `${node} agrees to it`],
        ],
        promiser: node,
      };
    }
    raise(this.reached, term, reply);
    raise(this.promised, term, reply);
    return isVote ? this.judgeVote({ request, reply }, term) : undefined;
  }

  kill(node: NodeId): void {
    const promised = this.promised.get(node);
    if (promised) this.reached.set(node, promised);
    else this.reached.delete(node);
  }

  private judgeVote(vote: Vote, term: number): Proof | undefined {
    const { from: node, to: candidate } = vote.reply;
    const first = this.votes.get(keyOf(node, term)) ?? vote;
    this.votes.set(keyOf(node, term), first);
    if (first.reply.to === candidate) return undefined;
    return {
      rule: stressChecks.oneVote,
      says: `${node} voted for both ${first.reply.to} and ${candidate} in term ${term}.`,
      exhibits: [first, vote].flatMap(exhibitsOf),
      promiser: node,
    };
  }

  private judgeLeader(
    sent: RecordedMessage,
    term: number,
    other: RecordedMessage | undefined,
  ): Proof | undefined {
    const node = sent.from;
    const candidacy = this.candidacies.get(keyOf(node, term));
    const leads: EvidenceItem = [sent, `${node} acts as the leader of term ${term}`];
    const lack = candidacy && this.judgeMajority(candidacy, leads);
    if (lack) return lack;
    const never =
      candidacy || this.terms.size === 0 ? '' : `, in which ${node} never asked for votes`;
    if (other) {
      return {
        rule: stressChecks.electionSafety,
        says: `${other.from} and ${node} both acted as the leader of term ${term}${never}.`,
        exhibits: [[other, `${other.from} acts as the leader of term ${term}`], leads],
      };
    }
    // A message that we do not understand may have been its request for votes.
    const mayHaveAsked = this.unreadTerms.has(keyOf(node, term));
    if (never === '' || mayHaveAsked) return undefined;
    const rival = [...this.latest.values()].find(({ request }) => request.parsed.term === term);
    const asks: EvidenceItem[] = rival
      ? [[rival.request, `${rival.request.from} asks for votes`]]
      : [];
    return {
      rule: stressChecks.majority,
      says: `${node} acted as the leader of term ${term}${never}.`,
      exhibits: [...asks, leads],
    };
  }

  private judgeMajority({ request, votes }: Candidacy, leads: EvidenceItem): Proof | undefined {
    const node = request.from;
    const { term } = request.parsed;
    const needed = Math.floor(this.size / 2) + 1;
    const asks: EvidenceItem = [request, `${node} votes for itself, and asks the others`];
    // A candidate may give up and vote for a rival. It only must not count its own vote then.
    const given = this.votes.get(keyOf(node, term));
    if (votes.size + (given ? 0 : 1) >= needed) return undefined;
    if (given && votes.size + 1 >= needed) {
      return {
        rule: stressChecks.oneVote,
        says: `${node} voted for ${given.reply.to} in term ${term}, and also counted its own vote.`,
        exhibits: [asks, ...exhibitsOf(given), leads],
      };
    }
    const got = [...votes].map(([voter, vote]): EvidenceItem => [
      vote,
      `${voter} votes for ${node}`,
    ]);
    return {
      rule: stressChecks.majority,
      says: `${node} acted as the leader of term ${term} with ${votes.size + 1} of ${this.size} votes, its own included.`,
      exhibits: [asks, ...got, leads],
    };
  }
}

function raise(terms: Map<NodeId, ReachedTerm>, term: number, sent: RecordedMessage): void {
  if (term > (terms.get(sent.from)?.term ?? -Infinity)) terms.set(sent.from, { term, sent });
}

const exhibitsOf = ({ request, reply }: Vote): EvidenceItem[] => [
  [request, `${request.from} asks for the vote`],
  [reply, `${reply.from} votes for ${reply.to}`],
];
