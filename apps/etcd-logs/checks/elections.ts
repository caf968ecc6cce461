// Checks terms, votes and leaders, as far as a log shows them.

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

/** Who leads is in the state of a node, and in each message that only leaders send. */
const oneLeader: LogCheck = {
  property: electionSafety,
  watch() {
    const watch = electionSafety.watch();
    const latest = new Map<NodeId, number>();
    const leads = (node: NodeId, currentTerm: number, line: number) => {
      if (latest.get(node) === currentTerm) return undefined;
      latest.set(node, currentTerm);
      return watch(toObservedNodeStep({ line, node, role: 'leader', currentTerm }), undefined);
    };
    return ({ line, node, role, currentTerm, message }) =>
      (role === 'leader' && currentTerm !== undefined
        ? leads(node, currentTerm, line)
        : undefined) ??
      (message && isFromLeader(message) ? leads(message.from, message.term, line) : undefined);
  },
};

/**
 * A crash can undo a vote that nobody has heard of, so the votes in the state of a node are compared only until it restarts. The
 * votes that candidates have received are compared for good.
 */
const oneVote: LogCheck = {
  property: oneVotePerTerm,
  watch() {
    const own = checkBetweenRestarts(oneVotePerTerm).watch();
    const heard = oneVotePerTerm.watch();
    const given = new Map<
      NodeId,
      { readonly to: NodeId; readonly term: number; readonly line: number }
    >();
    return (now, before, seen) => {
      const { event, line, node, message } = now;
      if (!before) given.delete(node);
      const wrong = own(now, before, seen);
      if (wrong || message?.type !== 'RequestVoteReply' || !message.voteGranted) return wrong;
      const { from, to, term } = message;
      if (event === 'receive') {
        return heard(
          toObservedNodeStep({ line, node: from, votedFor: to, currentTerm: term }),
          undefined,
        );
      }
      const last = given.get(node);
      given.set(node, { to, term, line });
      if (last?.term !== term || last.to === to) return undefined;
      const votes = (candidate: NodeId) => `${node} votes for ${candidate} in term ${term}`;
      return [{ step: last.line, says: votes(last.to) }, votes(to)];
    };
  },
};

const noVoteForOldTerms: LogCheck = {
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

const elected: LogCheck = {
  property: leadersAreElected,
  watch:
    () =>
    ({ node, role, currentTerm: term, configuration: groups }, before, { leaders }) => {
      if (role !== 'leader' || before?.currentTerm === undefined) return undefined;
      if (before.role === 'leader' && before.currentTerm === term) return undefined;
      const leads = `${node} leads term ${term}`;
      if (before.role !== 'candidate' || before.currentTerm !== term) {
        const was = `${node} is ${before.role} in term ${before.currentTerm}`;
        return [{ step: before.line, says: was }, leads];
      }
      const candidacy = leaders.candidacyOf(node);
      if (!candidacy || !groups || isMajority(groups, candidacy.voters)) return undefined;
      const share = describeVoterCount(groups, 'nodes', candidacy.voters);
      return [{ step: candidacy.line, says: `${share} voted for ${node} in term ${term}` }, leads];
    },
};

const inNewTerm: LogCheck = {
  property: timeoutsStartElections,
  watch:
    () =>
    ({ node, role, currentTerm: term }, before) => {
      if (role !== 'candidate' || before?.role === 'candidate' || before?.currentTerm !== term) {
        return undefined;
      }
      return [
        { step: before?.line ?? 0, says: `${node} is ${before?.role} in term ${term}` },
        `${node} stands for election in term ${term}`,
      ];
    },
};

const adopted: LogCheck = {
  property: newerTermIsAdopted,
  watch: () => (now, before) => {
    const { message, currentTerm: was } = before ?? {};
    if (before?.event !== 'receive' || !message || was === undefined) return undefined;
    const { type, term } = message;
    // A node that hears from a leader may ignore RequestVote (thesis §4.2.3).
    if (type === 'RequestVote' || term <= was || (now.currentTerm ?? term) >= term) {
      return undefined;
    }
    return [
      { step: before.line, says: `${now.node} receives a message from term ${term}` },
      `${now.node} is in term ${now.currentTerm}`,
    ];
  },
};

const oldLeadersIgnored: LogCheck = {
  property: staleLeadersChangeNothing,
  watch: () => (now, before) => {
    const { node, lastIndex, commitIndex, role } = now;
    const { message, currentTerm: term = 0 } = before ?? {};
    if (before?.event !== 'receive' || !message || !isFromLeader(message) || message.term >= term) {
      return undefined;
    }
    const isSame = lastIndex === before.lastIndex && commitIndex === before.commitIndex;
    if (role === 'leader' || isSame) return undefined;
    return [
      { step: before.line, says: `${node} is in term ${term}` },
      `${node} obeys ${message.from}, which leads term ${message.term}`,
    ];
  },
};

export const electionChecks: readonly LogCheck[] = [
  oneLeader,
  elected,
  inNewTerm,
  oneVote,
  noVoteForOldTerms,
  checkBetweenRestarts(voteIsKept),
  checkBetweenRestarts(candidateVotesForItself),
  checkBetweenRestarts(termsNeverDecrease),
  adopted,
  oldLeadersIgnored,
];
