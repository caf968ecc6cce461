// Checks PreVote (thesis §9.6), which keeps a node that can't win from disrupting a leader. It
// serves availability, not safety. A check returns two sentences that contradict each other, or
// undefined if all is well (see ../property.ts). `before` and `state` are a node's states before
// and after a step, and `received.sender` is the sender's state at the time of sending.
// `contact.hears` means that the node may have heard from a leader recently, which excuses a
// refusal. `contact.follows` means that it certainly has, which can require one.

import { voteOf } from '../../node-readers/fields.ts';
import {
  messageField,
  isPreVote,
  isPreVoteReply,
  voteGrantedOf,
} from '../../node-readers/messages.ts';
import type { Message, NodeEvent, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import { list } from '../../trace/format-values.ts';
import { listSentMessages, resetsElectionTimer } from '../effects.ts';
import type { Contradiction, NodeStep } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { groupsOf, isMajority, reportMissingQuorum } from '../quorums.ts';
import {
  findVoteGranted,
  hasResigned,
  isFromLeader,
  isUpToDate,
  describeLogComparison,
  formatLogComparisonSuffix,
  TransferTargets,
  termOf,
} from '../steps.ts';

export const preVotesChangeNothing = everyStep({
  name: 'A pre-vote changes nothing',
  paper: 'thesis §9.6',
  says: 'A node that is asked for a pre-vote keeps its term, its vote, its role, and its timers. The exception is a request from a candidate that is already in a newer term.',
  needsHistory: true,
  breaks: unlessCrashed(({ event, effects, received, state }, before) => {
    if (!event || !isPreVote(event) || isReply(event)) return undefined;

    // A leader that was removed from the cluster may step down during any event.
    if (hasResigned(before, state)) return undefined;

    // The voter may adopt the candidate's current term (Fig. 2 All Servers 2), but not the next
    // term, which has not begun.
    const senderTerm = received ? termOf(received.sender) : 0;
    const adoptsSenderTerm = senderTerm > termOf(before) && senderTerm === termOf(state);
    if (adoptsSenderTerm && !state.votedFor) return undefined;

    const changes = listChanges(before, state);
    if (changes.length === 0 && !resetsElectionTimer(effects)) return undefined;

    const reaction =
      changes.length > 0 ? `changes ${list(changes)}` : 'restarts its election timer';
    return [`${state.id} is asked for a pre-vote`, `${state.id} ${reaction}`];
  }),
});

function listChanges(before: NodeState, after: NodeState): string[] {
  const changes: string[] = [];
  if (termOf(after) !== termOf(before)) changes.push(`its term to ${termOf(after)}`);
  if (voteOf(after) !== voteOf(before)) changes.push(`its votedFor to ${voteOf(after) ?? 'none'}`);
  if (after.role !== before.role) changes.push(`its role to ${after.role}`);
  return changes;
}

export const preVotesPredictVotes = everyStep({
  name: 'A pre-vote says what a vote would be',
  paper: 'thesis §9.6, §4.2.3',
  says: "A node grants a pre-vote only if it is not the leader, does not hear from a leader, and finds the candidate's log up to date. If those conditions are met, the node must grant the pre-vote, unless the node is itself a candidate or is in a newer term.",
  needsHistory: true,
  watch() {
    const successors = new TransferTargets();

    // `voter` is the node's state before it handles the request.
    const checkReply = unlessCrashed(({ event, received, effects, state, contact }, voter) => {
      if (!received || !event || !isPreVote(event)) return undefined;

      // Granting a stale pre-vote deposes nobody, since the proposed term is at most the voter's.
      // `stalePreVotesAreRefused` reports it.
      const candidate = received.sender;
      if (termOf(candidate) < termOf(voter)) return undefined;

      const isGranted = findVoteGranted(effects, `${event.type}Reply`);
      if (isGranted === undefined) return undefined;
      if (!isGranted) return checkRefusal(voter, candidate, contact);

      // The voter's leader needs no protection if the voter has just adopted a newer term, or if a
      // leadership transfer has chosen either the candidate or the voter as the successor.
      const isLeaderOutgoing =
        termOf(state) > termOf(voter) ||
        successors.has(candidate.id, termOf(candidate)) ||
        successors.has(voter.id, termOf(voter));
      const hasLeader = contact?.follows || voter.role === 'leader';
      const saysYes = `${voter.id} grants a pre-vote to ${candidate.id}`;
      if (hasLeader && !isLeaderOutgoing) {
        const verb = voter.role === 'leader' ? 'leads' : 'hears from the leader of';
        return [`${voter.id} ${verb} term ${termOf(voter)}`, saysYes];
      }

      if (isUpToDate(candidate, voter)) return undefined;
      return [describeLogComparison(candidate, voter), saysYes];
    });

    return (now, before) => {
      successors.see(now, before);
      return checkReply(now, before);
    };
  },
});

/** Objects if a voter that has refused a pre-vote had no reason to. */
function checkRefusal(
  voter: NodeState,
  candidate: NodeState,
  contact: NodeStep['contact'],
): Contradiction | undefined {
  if (!isUpToDate(candidate, voter)) return undefined;
  if (contact?.hears || voter.role === 'leader' || voter.role === 'candidate') return undefined;

  // Skip a sender that already leads: a sole voter wins in the step in which it asks, so its log
  // may be newer than its request.
  if (candidate.role === 'leader') return undefined;

  return [
    `${voter.id} hears from no leader and could vote for ${candidate.id}${formatLogComparisonSuffix(candidate, voter)}`,
    `${voter.id} refuses ${candidate.id}'s pre-vote request`,
  ];
}

export const refusalsEndWithContactTimer = everyStep({
  name: 'A contact timer ends the refusal of pre-votes',
  paper: 'thesis §4.2.3, §9.6',
  says: 'After hearing from a leader, a follower refuses pre-votes for the minimum election timeout, not for its own randomized timeout.',
  needsHistory: true,
  breaks: unlessCrashed(({ node, event, received, effects, contact, isRunning }, before) => {
    if (!event || !isPreVote(event) || isReply(event)) return undefined;
    if (!received || !isRunning) return undefined;
    if (before.role !== 'follower' || !contact?.follows) return undefined;

    const { sender } = received;
    const hasOtherReason = !isUpToDate(sender, before) || termOf(sender) < termOf(before);
    if (hasOtherReason) return undefined;

    // A follower may reuse its heartbeat timer to measure how long ago it heard from a leader.
    if (isRunning('contact') || isRunning('heartbeat')) return undefined;

    const hasRefused = findVoteGranted(effects, `${event.type}Reply`) === false;
    if (!hasRefused) return undefined;

    return [
      `only the election timer of ${node} is running`,
      `${node} refuses ${sender.id}'s pre-vote request because ${node} has heard from a leader`,
    ];
  }),
});

export const stalePreVotesAreRefused = everyStep({
  name: 'A pre-vote from an older term is refused',
  paper: 'thesis §9.6; our own addition',
  says: "A node refuses a pre-vote request if the candidate's next term is not newer than the node's current term. If the node hears from no leader, it also sends its current term to the candidate.",
  needsHistory: true,
  breaks: unlessCrashed(({ event, received, effects, contact }, before) => {
    if (!received || !event || !isPreVote(event) || isReply(event)) return undefined;
    const { sender } = received;
    if (termOf(sender) >= termOf(before)) return undefined;

    const asks = `${sender.id} was in term ${termOf(sender)} when it asked for a pre-vote, and ${before.id} is in term ${termOf(before)}`;
    if (findVoteGranted(effects, `${event.type}Reply`)) {
      return [asks, `${before.id} grants the pre-vote`];
    }

    // A node that leads or hears from a leader leaves it to the leader's messages to tell the term.
    if (contact?.hears || before.role === 'leader') return undefined;

    if (sendsCurrentTerm(before, sender, effects)) return undefined;
    return [asks, `${before.id} does not send its term to ${sender.id}`];
  }),
});

const sendsCurrentTerm = (from: NodeState, to: NodeState, effects: NodeStep['effects']): boolean =>
  listSentMessages(effects).some(
    (each) => each.to === to.id && messageField(each, 'term') === termOf(from),
  );

/**
 * The voters that have granted a node a pre-vote in one round, the node itself included. Each maps
 * to the term that the node was in when it sent the request.
 */
type Grants = Map<NodeId, number>;

export const electionsNeedPreVotes = everyStep({
  name: 'An election needs pre-votes from a majority',
  paper: 'thesis §9.6',
  says: 'A node starts an election only after a quorum has granted pre-votes that the node requested in its current term.',
  needsHistory: true,
  watch() {
    /** Has an entry for each node that has begun a round of pre-votes, until a leader ends it. */
    const grantsByNode = new Map<NodeId, Grants>();
    /** For each node, the step in which a leader's message ended its latest round of pre-votes. */
    const roundEndSteps = new Map<NodeId, number>();
    /**
     * Whether any node has used PreVote. A design without it already fails a liveness test, so it
     * is not penalized again here.
     */
    let usesPreVote = false;

    /** Ends, begins, or adds a grant to the node's round. `term` is its term before the step. */
    const trackRound = (
      { step, node, event, received, state, effects }: NodeStep,
      term: number,
    ) => {
      // A node that follows a leader has given up, so its pre-votes don't count anymore.
      const hearsLeader =
        received && isFromLeader({ event, received }) && termOf(received.sender) >= term;
      if (hearsLeader && state.role === 'follower' && grantsByNode.has(node)) {
        grantsByNode.delete(node);
        roundEndSteps.set(node, step);
      }

      // The target of a leadership transfer may ask for pre-votes, too.
      const startsTransferPreVote =
        event?.type === 'TimeoutNow' && listSentMessages(effects).some(isPreVote);
      if (startsTransferPreVote || event?.type === 'ElectionTimeout') {
        grantsByNode.set(node, new Map([[node, term]]));
      }

      const grants = grantsByNode.get(node);
      if (grants && received?.asked && isGrantedPreVote(event)) {
        // `asked` is this node's own state when it sent the request. Replies may arrive out of
        // order, so keep the newest term.
        grants.set(event.from, Math.max(grants.get(event.from) ?? 0, termOf(received.asked)));
      }
    };

    return unlessCrashed((now, before) => {
      const { node, state, effects } = now;
      const oldTerm = termOf(before);
      usesPreVote ||= listSentMessages(effects).some(isPreVote);
      trackRound(now, oldTerm);

      const startsElection = state.role === 'candidate' && termOf(state) !== oldTerm;
      if (!usesPreVote || !startsElection) return undefined;

      if (!needsPreVotes(now)) return undefined;

      // Only a grant to a request from the term that the node is now leaving counts.
      const grants = grantsByNode.get(node);
      const voters = new Set<NodeId>();
      for (const [voter, requestTerm] of grants ?? []) {
        if (requestTerm === oldTerm) voters.add(voter);
      }
      if (isMajority(groupsOf(state), voters)) return undefined;

      if (!grants) return reportElectionWithoutRound(node, roundEndSteps.get(node));
      return reportTooFewPreVotes(now, oldTerm, grants, voters);
    });
  },
});

/**
 * Whether a step that leaves a candidate in a new term must rest on pre-votes. An election that
 * TimeoutNow starts (thesis §3.10) needs none.
 */
function needsPreVotes({ node, event, state }: NodeStep): boolean {
  if (event?.type === 'ElectionTimeout' || isGrantedPreVote(event)) return true;
  if (!event || !isMessage(event) || !isPreVoteReply(event)) return false;

  // A node may just adopt the term of a refusal. It has started an election if it votes for itself.
  return voteOf(state) === node;
}

function isGrantedPreVote(event: NodeEvent | undefined): event is Message {
  if (!event || !isMessage(event)) return false;
  return isPreVoteReply(event) && voteGrantedOf(event) === true;
}

function reportElectionWithoutRound(node: NodeId, roundEndStep: number | undefined): Contradiction {
  if (roundEndStep === undefined) {
    return [`${node} is not asking for pre-votes`, `${node} starts an election`];
  }
  return [
    { step: roundEndStep, says: `${node} hears from a leader, which ends any round of pre-votes` },
    `${node} starts an election without a new round of pre-votes`,
  ];
}

/** Explains why `validVoters`, whose grants are from `oldTerm`, are not a quorum. */
function reportTooFewPreVotes(
  { node, state }: NodeStep,
  oldTerm: number,
  grants: Grants,
  validVoters: ReadonlySet<NodeId>,
): Contradiction {
  const groups = groupsOf(state);
  const stands = `${node} starts an election in term ${termOf(state)}`;

  // The node may have counted replies to requests from another term.
  const staleGrants = [...grants].filter(([id]) => id !== node && !validVoters.has(id));
  if (staleGrants.length > 0 && isMajority(groups, new Set([node, ...grants.keys()]))) {
    const sentences = staleGrants.map(
      ([id, requestTerm]) =>
        `${id}'s pre-vote answers a request that ${node} sent in term ${requestTerm}`,
    );
    return [sentences.join(' and '), stands];
  }

  // Or only the node's pre-vote for itself is out of date.
  const votersWithSelf = new Set([...validVoters, node]);
  if (isMajority(groups, votersWithSelf)) {
    return [
      `${node} has gone from term ${grants.get(node)} to term ${oldTerm} during its round of pre-votes`,
      `${stands} without a new round`,
    ];
  }

  const lacks = (others: string) =>
    `since it last asked for pre-votes, it has received no pre-vote from ${others} for a request sent in term ${oldTerm}`;
  return reportMissingQuorum(votersWithSelf, state, lacks, 'starts an election');
}

/**
 * This matters for liveness. Without PreVote, a node may ignore a stale leader, because its own
 * next election deposes that leader. With PreVote, it could be stuck in its newer term forever: it
 * doesn't follow the leader, and the others refuse its pre-votes.
 */
export const staleLeadersAreToldTheTerm = everyStep({
  name: 'A node in an older term is told the newer one',
  paper: '§5.1, Fig. 2 AppendEntries 1',
  says: 'When a node hears from the leader of an older term, the node replies with its own term.',
  needsHistory: true,
  breaks: unlessCrashed(({ event, received, effects }, before) => {
    if (!received || event?.type !== 'AppendEntries') return undefined;
    const { sender } = received;
    if (termOf(sender) >= termOf(before) || sendsCurrentTerm(before, sender, effects)) {
      return undefined;
    }
    return [
      `${before.id} is in term ${termOf(before)}`,
      `${before.id} does not send that term to ${sender.id}, the leader of term ${termOf(sender)}`,
    ];
  }),
});
