// Checks terms, votes, and leaders from the messages alone: one vote per term, a majority for each
// leader, one leader per term, and no request accepted from an older term. A check returns a
// *proof*, the messages that show the bug. A node may send a message long after building it, so a
// message proves only what was true at some earlier time.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { ReceivedRequest } from './reply-matcher.ts';
import type { ParsedReply, ParsedRequestVote, RecordedMessage } from './message.ts';
import { hasMessageKind, leaderTermOf } from './message.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';

interface Candidacy {
  readonly request: RecordedMessage<ParsedRequestVote>;
  /** The messages that the candidate has received and that may be votes, by their senders. */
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
  private readonly clusterSize: number;
  private readonly candidacies = new Map<string, Candidacy>();
  private readonly latestCandidacies = new Map<NodeId, Candidacy>();
  /** The first vote of each node in each term. */
  private readonly votes = new Map<string, Vote>();
  /** The highest term that each node is known to have reached. */
  private readonly reachedTerms = new Map<NodeId, ReachedTerm>();
  /**
   * The highest term in which each node has voted or acknowledged entries. It must remember that
   * term after a crash, whereas forgetting a later one does no harm.
   */
  private readonly promisedTerms = new Map<NodeId, ReachedTerm>();
  /** The terms in which a node has sent something that we do not understand. */
  private readonly unreadTerms = new Set<string>();

  constructor(clusterSize: number) {
    this.clusterSize = clusterSize;
  }

  /** The first request for votes of a node in a term. */
  requestOf(node: NodeId, term: number): RecordedMessage<ParsedRequestVote> | undefined {
    return this.candidacies.get(keyOf(node, term))?.request;
  }

  send(sent: RecordedMessage): Proof | undefined {
    const { from, parsed } = sent;
    if (parsed.kind === 'Unknown' && parsed.term !== undefined) {
      this.unreadTerms.add(keyOf(from, parsed.term));
    }
    if (hasMessageKind(sent, 'RequestVote')) this.recordCandidacy(sent);

    const term = leaderTermOf(sent);
    if (term === undefined) return undefined;
    raiseTerm(this.reachedTerms, term, sent);
    const first = this.leaders.get(term);
    if (first?.from === from) return undefined;
    if (!first) this.leaders.set(term, sent);
    return this.judgeLeader(sent, term, first);
  }

  private recordCandidacy(request: RecordedMessage<ParsedRequestVote>): void {
    const { from } = request;
    const { term } = request.parsed;
    raiseTerm(this.reachedTerms, term, request);
    if (this.candidacies.has(keyOf(from, term))) return;

    const candidacy = { request, votes: new Map<NodeId, RecordedMessage>() };
    this.candidacies.set(keyOf(from, term), candidacy);
    const latest = this.latestCandidacies.get(from);
    if (!latest || term > latest.request.parsed.term) this.latestCandidacies.set(from, candidacy);
    this.terms.add(term);
  }

  /**
   * Credits a candidate with every message that may be a vote, so that no leader is wrongly accused
   * of lacking a majority. `request` is the one that the message answers, if that is known.
   */
  deliver(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    const { from, to, parsed } = sent;
    if (!mayBeVote(sent, request)) return;

    let term = request?.parsed.term;
    if (parsed.kind === 'Reply') term ??= parsed.term;
    // If the term identifies no candidacy, the latest one gets the vote.
    const candidacyOfTerm = term === undefined ? undefined : this.candidacies.get(keyOf(to, term));
    const candidacy = candidacyOfTerm ?? this.latestCandidacies.get(to);
    candidacy?.votes.set(from, sent);
  }

  /** Judges a reply, given its request and the line on which that was delivered. */
  answer(
    { request, line }: ReceivedRequest,
    reply: RecordedMessage<ParsedReply>,
  ): Proof | undefined {
    const { kind, term } = request.parsed;
    const isVote = kind === 'RequestVote';
    // Any other request, such as a pre-vote, need not carry its sender's real term.
    const isFromCandidateOrLeader = isVote || leaderTermOf(request) !== undefined;
    if (term === undefined || !isFromCandidateOrLeader) return undefined;

    const node = reply.from;
    const isAccepted = isVote
      ? reply.parsed.voteGranted
      : kind === 'AppendEntries' && reply.parsed.success;
    if (!isAccepted) {
      const replyTerm = reply.parsed.term;
      // Some programs only repeat the request's term, so only a later term is surely the node's.
      if (replyTerm !== undefined && replyTerm > term) {
        raiseTerm(this.reachedTerms, replyTerm, reply);
      }
      return undefined;
    }

    const reached = this.reachedTerms.get(node);
    // A thread may agree to a request, and send its reply after the node has reached a later term.
    const arrivedAfterTermChange = reached !== undefined && reached.sent.line < line;
    if (reached && reached.term > term && arrivedAfterTermChange) {
      const action = isVote ? 'voted for' : 'accepted an AppendEntries from';
      return {
        rule: stressChecks.olderTerm,
        says: `${node} was already in term ${reached.term} when it ${action} ${request.from} in term ${term}.`,
        exhibits: [
          [reached.sent, `${node} is in term ${reached.term}`],
          [request, `this request of term ${term} reaches ${node} after that`],
          [reply, `${node} agrees to it`],
        ],
        promiser: node,
      };
    }

    raiseTerm(this.reachedTerms, term, reply);
    raiseTerm(this.promisedTerms, term, reply);
    return isVote ? this.judgeVote({ request, reply }, term) : undefined;
  }

  /** After a crash, we hold a node only to the last term in which it promised something. */
  kill(node: NodeId): void {
    const promised = this.promisedTerms.get(node);
    if (promised) this.reachedTerms.set(node, promised);
    else this.reachedTerms.delete(node);
  }

  private judgeVote(vote: Vote, term: number): Proof | undefined {
    const { from: node, to: candidate } = vote.reply;
    const first = this.votes.get(keyOf(node, term)) ?? vote;
    this.votes.set(keyOf(node, term), first);
    if (first.reply.to === candidate) return undefined;
    return {
      rule: stressChecks.oneVote,
      says: `${node} voted for both ${first.reply.to} and ${candidate} in term ${term}.`,
      exhibits: [first, vote].flatMap(citeVote),
      promiser: node,
    };
  }

  /** Judges a node that begins to act as leader. `otherLeader` shows another leader of its term. */
  private judgeLeader(
    sent: RecordedMessage,
    term: number,
    otherLeader: RecordedMessage | undefined,
  ): Proof | undefined {
    const node = sent.from;
    const candidacy = this.candidacies.get(keyOf(node, term));
    const leads: EvidenceItem = [sent, `${node} acts as the leader of term ${term}`];
    const majorityProof = candidacy && this.judgeMajority(candidacy, leads);
    if (majorityProof) return majorityProof;

    // If we have seen no request for votes at all, we may just not recognize them.
    const hasSkippedElection = !candidacy && this.terms.size > 0;
    const note = hasSkippedElection ? `, in which ${node} never asked for votes` : '';
    if (otherLeader) {
      return {
        rule: stressChecks.electionSafety,
        says: `${otherLeader.from} and ${node} both acted as the leader of term ${term}${note}.`,
        exhibits: [[otherLeader, `${otherLeader.from} acts as the leader of term ${term}`], leads],
      };
    }
    if (!hasSkippedElection) return undefined;

    // A message that we do not understand may have been its request for votes.
    if (this.unreadTerms.has(keyOf(node, term))) return undefined;

    const rival = [...this.latestCandidacies.values()].find(
      ({ request }) => request.parsed.term === term,
    );
    const asks: EvidenceItem[] = rival
      ? [[rival.request, `${rival.request.from} asks for votes`]]
      : [];
    return {
      rule: stressChecks.majority,
      says: `${node} acted as the leader of term ${term}${note}.`,
      exhibits: [...asks, leads],
    };
  }

  private judgeMajority({ request, votes }: Candidacy, leads: EvidenceItem): Proof | undefined {
    const node = request.from;
    const { term } = request.parsed;
    const needed = Math.floor(this.clusterSize / 2) + 1;
    const asks: EvidenceItem = [request, `${node} votes for itself, and asks the others`];

    // A candidate may give up and vote for a rival, but then it must not count its own vote.
    const voteForRival = this.votes.get(keyOf(node, term));
    const ownVotes = voteForRival ? 0 : 1;
    if (votes.size + ownVotes >= needed) return undefined;

    if (voteForRival && votes.size + 1 >= needed) {
      return {
        rule: stressChecks.oneVote,
        says: `${node} voted for ${voteForRival.reply.to} in term ${term}, and also counted its own vote.`,
        exhibits: [asks, ...citeVote(voteForRival), leads],
      };
    }
    const receivedVotes = [...votes].map(([voter, vote]): EvidenceItem => [
      vote,
      `${voter} votes for ${node}`,
    ]);
    return {
      rule: stressChecks.majority,
      says: `${node} acted as the leader of term ${term} with ${votes.size + 1} of ${this.clusterSize} votes, including its own.`,
      exhibits: [asks, ...receivedVotes, leads],
    };
  }
}

function mayBeVote({ parsed }: RecordedMessage, request: RecordedMessage | undefined): boolean {
  if (parsed.kind === 'Unknown') return true;
  if (parsed.kind !== 'Reply' || parsed.voteGranted === false) return false;
  // A reply's `to` is the kind of request that its type names, if it names any.
  const requestKind = request?.parsed.kind ?? parsed.to;
  return requestKind === undefined || requestKind === 'RequestVote';
}

function raiseTerm(terms: Map<NodeId, ReachedTerm>, term: number, sent: RecordedMessage): void {
  if (term > (terms.get(sent.from)?.term ?? -Infinity)) terms.set(sent.from, { term, sent });
}

const citeVote = ({ request, reply }: Vote): EvidenceItem[] => [
  [request, `${request.from} asks for the vote`],
  [reply, `${reply.from} votes for ${reply.to}`],
];
