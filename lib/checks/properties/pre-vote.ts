// Checks PreVote (thesis §9.6), which keeps a node that can't win from disrupting a leader. It serves availability, not safety.

import { voteOf } from '../../meaning/fields.ts';
import { messageField, isPreVote, isPreVoteReply, voteGrantedOf } from '../../meaning/messages.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import { list } from '../../trace/format-values.ts';
import { listSentMessages, resetsElectionTimer } from '../effects.ts';
import type { NodeStep } from '../property.ts';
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
  says: 'A node that is asked for a pre-vote keeps its term, its vote, its role and its timers, unless the candidate is in a newer term.',
  needsHistory: true,
  breaks: unlessCrashed(({ event, effects, received, state }, before) => {
    if (!event || !isPreVote(event) || event.type.endsWith('Reply')) return undefined;
    if (hasResigned(before, state)) return undefined;
    // The voter may adopt the candidate's current term (Fig. 2 All Servers 2), but not the next term, which has not begun.
    const term = received ? termOf(received.sender) : 0;
    if (term > termOf(before) && term === termOf(state) && !state.votedFor) return undefined;
    const changes = [
      termOf(state) !== termOf(before) && `its term to ${termOf(state)}`,
      voteOf(state) !== voteOf(before) && `its votedFor to ${voteOf(state) ?? 'none'}`,
      state.role !== before.role && `its role to ${state.role}`,
    ].filter((each) => each !== false);
    if (changes.length === 0 && !resetsElectionTimer(effects)) return undefined;
    return [
      `${state.id} is asked for a pre-vote`,
      changes.length > 0
        ? `${state.id} changes ${list(changes)}`
        : `${state.id} restarts its election timer`,
    ];
  }),
});

export const preVotesPredictVotes = everyStep({
  name: 'A pre-vote says what a vote would be',
  paper: 'thesis §9.6, §4.2.3',
  says: 'A node says yes to a pre-vote only if it neither leads nor hears from a leader, and the log of the candidate is up to date. If all of that holds, it may say no only if it is a candidate itself, or in a newer term.',
  needsHistory: true,
  watch() {
    const successors = new TransferTargets();
    const judge = unlessCrashed(({ event, received, effects, state, contact }, before) => {
      if (!received || !event || !isPreVote(event)) return undefined;
      const isGranted = findVoteGranted(effects, `${event.type}Reply`);
      const { sender } = received;
      // Granting a stale pre-vote deposes nobody, since the proposed term is at most the voter's. `stalePreVotesAreRefused` reports it.
      if (termOf(sender) < termOf(before)) return undefined;
      const says = `${before.id} says ${isGranted ? 'yes' : 'no'} to the pre-vote of ${sender.id}`;
      const isLeaderOutgoing =
        termOf(state) > termOf(before) ||
        [sender, before].some((each) => successors.has(each.id, termOf(each)));
      if (isGranted && !isLeaderOutgoing && (contact?.follows || before.role === 'leader')) {
        const leader = before.role === 'leader' ? 'leads' : 'hears from the leader of';
        return [`${before.id} ${leader} term ${termOf(before)}`, says];
      }
      if (isGranted === undefined) return undefined;
      if (!isUpToDate(sender, before)) {
        return isGranted ? [describeLogComparison(sender, before), says] : undefined;
      }
      const mayRefuse = contact?.hears || ['leader', 'candidate'].includes(before.role);
      // Skip a sender that already leads: a sole voter wins in the step in which it asks, so its log may be newer than its request.
      if (isGranted || mayRefuse || sender.role === 'leader') return undefined;
      return [
        `${before.id} hears from no leader and could vote for ${sender.id}${formatLogComparisonSuffix(sender, before)}`,
        says,
      ];
    });
    return (now, before) => {
      successors.see(now, before);
      return judge(now, before);
    };
  },
});

export const refusalsEndWithContactTimer = everyStep({
  name: 'A contact timer ends the refusal of pre-votes',
  paper: 'thesis §4.2.3, §9.6',
  says: 'A follower refuses pre-votes for the shortest election timeout after it has heard from a leader, not for its own, random one.',
  needsHistory: true,
  breaks: unlessCrashed(({ node, event, received, effects, contact, isRunning }, before) => {
    if (!event || !received || !isRunning || !isPreVote(event) || isReply(event)) return undefined;
    const { sender } = received;
    const hasOtherReason = !isUpToDate(sender, before) || termOf(sender) < termOf(before);
    if (before.role !== 'follower' || !contact?.follows || hasOtherReason) return undefined;
    // A follower may reuse its heartbeat timer to measure how long ago it heard from a leader.
    if (isRunning('contact') || isRunning('heartbeat')) return undefined;
    if (findVoteGranted(effects, `${event.type}Reply`) !== false) return undefined;
    return [
      `only the election timer of ${node} is running`,
      `${node} says no to the pre-vote of ${sender.id}, because it has heard from a leader`,
    ];
  }),
});

export const stalePreVotesAreRefused = everyStep({
  name: 'A pre-vote from an older term is refused',
  paper: 'thesis §9.6; our own addition',
  says: 'A node says no to a candidate whose next term is not newer than its own, and tells it that term, unless it hears from a leader.',
  needsHistory: true,
  breaks: unlessCrashed(({ event, received, effects, contact }, before) => {
    if (!received || !event || !isPreVote(event) || isReply(event)) return undefined;
    const { sender } = received;
    if (termOf(sender) >= termOf(before)) return undefined;
    const asks = `${sender.id} was in term ${termOf(sender)} when it asked, and ${before.id} is in term ${termOf(before)}`;
    if (findVoteGranted(effects, `${event.type}Reply`)) return [asks, `${before.id} says yes`];
    // A node that hears from a leader leaves it to the leader to tell the candidate.
    if (contact?.hears || before.role === 'leader' || tellsTerm(before, sender, effects)) {
      return undefined;
    }
    return [asks, `${before.id} does not tell ${sender.id} its term`];
  }),
});

const tellsTerm = (from: NodeState, to: NodeState, effects: NodeStep['effects']): boolean =>
  listSentMessages(effects).some(
    (each) => each.to === to.id && messageField(each, 'term') === termOf(from),
  );

export const electionsNeedPreVotes = everyStep({
  name: 'An election needs pre-votes from a majority',
  paper: 'thesis §9.6',
  says: 'A node starts an election only after a quorum has granted it a pre-vote in this term.',
  needsHistory: true,
  watch() {
    /** For each node that is asking for pre-votes: the voters that have granted one, each with the term in which the request was sent. */
    const grants = new Map<NodeId, Map<NodeId, number>>();
    /** For each node: the step in which a leader's message ended its latest round of pre-votes. */
    const endedIn = new Map<NodeId, number>();
    /** Whether any node has used PreVote. A design without it already fails a liveness test, so it is not penalized again here. */
    let usesPreVote = false;
    return unlessCrashed(({ step, node, event, received, state, effects }, before) => {
      usesPreVote ||= listSentMessages(effects).some(isPreVote);
      const term = termOf(before);
      // A node that follows a leader has given up, so its pre-votes no longer count.
      const hearsLeader =
        isFromLeader({ event, received }) && received && termOf(received.sender) >= term;
      if (hearsLeader && state.role === 'follower' && grants.delete(node)) endedIn.set(node, step);
      // The target of a leadership transfer may ask for pre-votes, too.
      const startsTransferPreVote =
        event?.type === 'TimeoutNow' && listSentMessages(effects).some(isPreVote);
      if (startsTransferPreVote || event?.type === 'ElectionTimeout') {
        grants.set(node, new Map([[node, term]]));
      }
      const isGrant =
        event !== undefined &&
        isMessage(event) &&
        isPreVoteReply(event) &&
        voteGrantedOf(event) === true;
      const requester = received?.asked;
      const grantTerms = grants.get(node);
      if (isGrant && grantTerms && requester) {
        grantTerms.set(event.from, Math.max(grantTerms.get(event.from) ?? 0, termOf(requester)));
      }
      // An election that TimeoutNow starts (thesis §3.10) needs no pre-votes.
      const needsPreVotes = isGrant || event?.type === 'ElectionTimeout';
      if (!needsPreVotes || state.role !== 'candidate' || termOf(state) === term) return undefined;
      const groups = groupsOf(state);
      const allGrants = [...(grantTerms ?? [])];
      const voters = new Set(
        allGrants.flatMap(([id, requestTerm]) => (requestTerm === term ? id : [])),
      );
      if (!usesPreVote || isMajority(groups, voters)) return undefined;
      if (!grantTerms) {
        const ended = endedIn.get(node);
        const says = `${node} hears from a leader, which ends any round of pre-votes`;
        return ended === undefined
          ? [`${node} is not asking for pre-votes`, `${node} stands for election`]
          : [{ step: ended, says }, `${node} stands for election without a new round`];
      }
      const staleGrants = allGrants
        .filter(([id]) => id !== node && !voters.has(id))
        .map(
          ([id, requestTerm]) =>
            `${id}'s yes is to a request from when ${node} was in term ${requestTerm}`,
        );
      if (staleGrants.length > 0 && isMajority(groups, new Set([node, ...grantTerms.keys()]))) {
        return [staleGrants.join(' and '), `${node} stands for election in term ${termOf(state)}`];
      }
      // Only its own yes is out of date.
      if (isMajority(groups, voters.add(node))) {
        return [
          `${node} has gone from term ${grantTerms.get(node)} to term ${term} during its round of pre-votes`,
          `${node} stands for election in term ${termOf(state)} without a new round`,
        ];
      }
      const lacks = (others: string) =>
        `since it last asked, it has received no yes from ${others} to what it sent while in term ${term}`;
      return reportMissingQuorum(voters, state, lacks, 'stands for election');
    });
  },
});

/**
 * Liveness. Without PreVote, a node may ignore a stale leader, because its own next election deposes that leader. With PreVote,
 * it could be stuck in its newer term forever: it doesn't follow the leader, and the others refuse its pre-votes.
 */
export const staleLeadersAreToldTheTerm = everyStep({
  name: 'A node in an older term is told the newer one',
  paper: '§5.1, Fig. 2 AppendEntries 1',
  says: 'A node replies with its own term to a leader of an older one.',
  needsHistory: true,
  breaks: unlessCrashed(({ event, received, effects }, before) => {
    if (!received || event?.type !== 'AppendEntries') return undefined;
    const { sender } = received;
    if (termOf(sender) >= termOf(before) || tellsTerm(before, sender, effects)) return undefined;
    return [
      `${before.id} is in term ${termOf(before)}`,
      `${before.id} does not say so to ${sender.id}, the leader of term ${termOf(sender)}`,
    ];
  }),
});
