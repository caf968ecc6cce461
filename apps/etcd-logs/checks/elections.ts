// Checks terms, votes, and elections, as far as an event trace shows them. Each check sees one
// event of a node (`now`), and that node's previous event (`before`), which is undefined after a
// start or missing events. It reports a violation as two contradicting statements (see
// ../check.ts). A "receive" event shows the state before the message is handled; the next event
// shows its effect.

import {
  candidateVotesForItself,
  electionSafety,
  newerTermIsAdopted,
  oneVotePerTerm,
  termsNeverDecrease,
  voteIsKept,
} from '../../../lib/checks/properties/election.ts';
import { isMajority, describeVoterCount } from '../../../lib/checks/quorums.ts';
import {
  staleLeadersChangeNothing,
  timeoutsStartElections,
  staleCandidatesGetNoVote,
} from '../../../lib/checks/properties/rpc-handling.ts';
import { leadersAreElected } from '../../../lib/checks/properties/vote-counting.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import type { LogCheck } from '../check.ts';
import { checkBetweenRestarts, toObservedNodeStep } from '../check.ts';
import { isFromLeader } from '../observation.ts';

/** A leader shows in a node's own role, and also as the sender of a message only leaders send. */
const electionSafetyCheck: LogCheck = {
  property: electionSafety,
  watch() {
    const checker = electionSafety.watch();
    const lastTermLed = new Map<NodeId, number>();
    const recordLeader = (node: NodeId, currentTerm: number, line: number) => {
      if (lastTermLed.get(node) === currentTerm) return undefined;
      lastTermLed.set(node, currentTerm);
      return checker(toObservedNodeStep({ line, node, role: 'leader', currentTerm }), undefined);
    };

    return ({ line, node, role, currentTerm, message }) => {
      if (role === 'leader' && currentTerm !== undefined) {
        const contradiction = recordLeader(node, currentTerm, line);
        if (contradiction) return contradiction;
      }
      if (!message || !isFromLeader(message)) return undefined;
      return recordLeader(message.from, message.term, line);
    };
  },
};

/**
 * A crash can undo a vote that nobody has heard of. So the votes that a node holds or sends are
 * compared only until it restarts, but the votes that candidates receive are compared for good.
 */
const oneVotePerTermCheck: LogCheck = {
  property: oneVotePerTerm,
  watch() {
    const checkVotedFor = checkBetweenRestarts(oneVotePerTerm).watch();
    const checkReceivedVote = oneVotePerTerm.watch();
    const lastSentVotes = new Map<
      NodeId,
      { readonly to: NodeId; readonly term: number; readonly line: number }
    >();

    return (now, before, context) => {
      const { event, line, node, message } = now;
      if (!before) lastSentVotes.delete(node);
      const contradiction = checkVotedFor(now, before, context);
      if (contradiction) return contradiction;

      if (message?.type !== 'RequestVoteReply' || !message.voteGranted) return undefined;
      const { from, to, term } = message;
      if (event === 'receive') {
        const voterStep = toObservedNodeStep({ line, node: from, votedFor: to, currentTerm: term });
        return checkReceivedVote(voterStep, undefined);
      }

      // The node is sending this vote.
      const previousVote = lastSentVotes.get(node);
      lastSentVotes.set(node, { to, term, line });
      const isSecondCandidateInTerm = previousVote?.term === term && previousVote.to !== to;
      if (!isSecondCandidateInTerm) return undefined;
      const describeVote = (candidate: NodeId) => `${node} votes for ${candidate} in term ${term}`;
      return [{ step: previousVote.line, says: describeVote(previousVote.to) }, describeVote(to)];
    };
  },
};

const staleCandidatesGetNoVoteCheck: LogCheck = {
  property: staleCandidatesGetNoVote,
  watch:
    () =>
    ({ event, node, currentTerm, message }) => {
      if (event !== 'send' || message?.type !== 'RequestVoteReply' || !message.voteGranted) {
        return undefined;
      }
      if (currentTerm === undefined || message.term >= currentTerm) return undefined;
      return [
        `${node} is in term ${currentTerm}`,
        `${node} votes for ${message.to} in term ${message.term}`,
      ];
    },
};

/** A new leader must have been a candidate in the same term, with votes from a majority. */
const leadersAreElectedCheck: LogCheck = {
  property: leadersAreElected,
  watch: () => (now, before, context) => {
    const { node, role, currentTerm: term, configuration } = now;
    if (role !== 'leader' || before?.currentTerm === undefined) return undefined;
    if (before.role === 'leader' && before.currentTerm === term) return undefined;

    const leads = `${node} leads term ${term}`;
    if (before.role !== 'candidate' || before.currentTerm !== term) {
      const says = `${node} is ${before.role} in term ${before.currentTerm}`;
      return [{ step: before.line, says }, leads];
    }

    const candidacy = context.leaders.candidacyOf(node);
    if (!candidacy || !configuration) return undefined;
    if (isMajority(configuration, candidacy.voters)) return undefined;
    const count = describeVoterCount(configuration, 'nodes', candidacy.voters);
    return [{ step: candidacy.line, says: `${count} voted for ${node} in term ${term}` }, leads];
  },
};

/** A node that becomes a candidate must move to a new term. */
const timeoutsStartElectionsCheck: LogCheck = {
  property: timeoutsStartElections,
  watch: () => (now, before) => {
    const { node, role, currentTerm: term } = now;
    const becomesCandidate = role === 'candidate' && before?.role !== 'candidate';
    if (!becomesCandidate || before?.currentTerm !== term) return undefined;
    return [
      { step: before?.line ?? 0, says: `${node} is ${before?.role} in term ${term}` },
      `${node} stands for election in term ${term}`,
    ];
  },
};

const newerTermIsAdoptedCheck: LogCheck = {
  property: newerTermIsAdopted,
  watch: () => (now, before) => {
    if (before?.event !== 'receive' || !before.message) return undefined;
    if (before.currentTerm === undefined || now.currentTerm === undefined) return undefined;

    const { type, term } = before.message;
    // A node that hears from a leader may ignore RequestVote (thesis §4.2.3).
    if (type === 'RequestVote') return undefined;
    const wasNotNewer = term <= before.currentTerm;
    const isAdopted = now.currentTerm >= term;
    if (wasNotNewer || isAdopted) return undefined;
    return [
      { step: before.line, says: `${now.node} receives a message from term ${term}` },
      `${now.node} is in term ${now.currentTerm}`,
    ];
  },
};

const staleLeadersChangeNothingCheck: LogCheck = {
  property: staleLeadersChangeNothing,
  watch: () => (now, before) => {
    if (before?.event !== 'receive') return undefined;
    const { message, currentTerm: term = 0 } = before;
    if (!message || !isFromLeader(message) || message.term >= term) return undefined;

    const { node, lastIndex, commitIndex, role } = now;
    // A leader appends and commits by itself, so a change need not come from the message.
    if (role === 'leader') return undefined;
    if (lastIndex === before.lastIndex && commitIndex === before.commitIndex) return undefined;
    return [
      { step: before.line, says: `${node} is in term ${term}` },
      `${node} obeys ${message.from}, which leads term ${message.term}`,
    ];
  },
};

export const electionChecks: readonly LogCheck[] = [
  electionSafetyCheck,
  leadersAreElectedCheck,
  timeoutsStartElectionsCheck,
  oneVotePerTermCheck,
  staleCandidatesGetNoVoteCheck,
  checkBetweenRestarts(voteIsKept),
  checkBetweenRestarts(candidateVotesForItself),
  checkBetweenRestarts(termsNeverDecrease),
  newerTermIsAdoptedCheck,
  staleLeadersChangeNothingCheck,
];
