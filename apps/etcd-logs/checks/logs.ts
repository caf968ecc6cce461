// Checks how logs grow, and what nodes say about them, as far as a log of events shows it.

import { matchIndexIsReplicated } from '../../../lib/checks/properties/leader.ts';
import { leaderAppendOnly, logMatching } from '../../../lib/checks/properties/log.ts';
import { changesOverlap } from '../../../lib/checks/properties/membership.ts';
import { startsFromDisk } from '../../../lib/checks/properties/persistence.ts';
import type { Contradiction } from '../../../lib/checks/property.ts';
import { isSafeTransition, isSameConfiguration } from '../../../lib/checks/quorums.ts';
import { formatVoters } from '../../../lib/trace/format-values.ts';
import { electionRestriction } from '../../../lib/checks/properties/rpc-handling.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import type { LogCheck } from '../check.ts';
import { onlyTermsLimitation } from '../check.ts';
import type { LogTermTracker } from '../log-terms.ts';
import { knownTermAt } from '../log-terms.ts';
import type { LogMessage, Observation } from '../observation.ts';

const appendOnly: LogCheck = {
  property: leaderAppendOnly,
  limitation: 'It sees only how long the log of a leader is.',
  watch: () => (now, before) => {
    const { node, role, currentTerm: term, lastIndex } = now;
    if (role !== 'leader' || before?.role !== 'leader' || before.currentTerm !== term) {
      return undefined;
    }
    if (lastIndex === undefined || lastIndex >= (before.lastIndex ?? 0)) return undefined;
    const stores = `${node} leads term ${term} with a log that ends at ${before.lastIndex}`;
    return [
      { step: before.line, says: stores },
      `${node} still leads term ${term}, and its log ends at ${lastIndex}`,
    ];
  },
};

const matching: LogCheck = {
  property: logMatching,
  limitation: onlyTermsLimitation,
  watch:
    () =>
    ({ node, event, message }, _before, { logs, leaders }) => {
      if (event !== 'send' || !message) return undefined;
      if (message.type === 'AppendEntriesReply') return accepted(node, message, logs);
      const said =
        message.type === 'AppendEntries'
          ? { index: message.prevLogIndex, term: message.prevLogTerm }
          : message.type === 'RequestVote'
            ? { index: message.lastLogIndex, term: message.lastLogTerm }
            : undefined;
      const log = logs.of(node);
      if (!said || !log) return undefined;
      const { index, term } = said;
      const says = `${node} says that its entry at ${index} is of term ${term}`;
      const known = knownTermAt(log, index);
      if (known !== undefined && known !== term) {
        return [`${node} stores an entry of term ${known} at ${index}`, says];
      }
      // An entry can only be where the leader of its term has created it.
      const creator = index > leaders.initialLastIndex ? leaders.of(term) : undefined;
      if (creator?.lastIndexAtElection === undefined || index > creator.lastIndexAtElection) {
        return undefined;
      }
      const begins = `the entries of term ${term} begin after ${creator.lastIndexAtElection}`;
      return [{ step: creator.line, says: begins }, says];
    },
};

/** A follower must not store entries after one that it does not have. */
function accepted(
  node: NodeId,
  reply: LogMessage & { readonly type: 'AppendEntriesReply' },
  logs: LogTermTracker,
): Contradiction | undefined {
  const cause = logs.lastReceivedBy(node);
  const log = logs.before;
  if (cause?.message.type !== 'AppendEntries' || cause.message.term !== reply.term) {
    return undefined;
  }
  const { prevLogIndex: index, prevLogTerm: term, entries } = cause.message;
  // A follower that has committed more than that answers with what it has committed.
  if (!log || !reply.success || reply.matchIndex !== index + entries) return undefined;
  const accepts = `${node} accepts entries that follow one of term ${term} at ${index}`;
  if (index > log.lastIndex) return [`the log of ${node} ends at ${log.lastIndex}`, accepts];
  const known = knownTermAt(log, index);
  if (known === undefined || known === term) return undefined;
  return [`${node} stores an entry of term ${known} at ${index}`, accepts];
}

const sayTold = (node: NodeId, upTo: number) =>
  `${node} tells the leader that it stores its log up to ${upTo}`;

const toldTruly: LogCheck = {
  property: matchIndexIsReplicated,
  watch() {
    /** Up to where each node has told the leader of a term that it stores its log. */
    const told = new Map<NodeId, Told>();
    return ({ node, line, event, message, currentTerm: term, lastIndex }, before) => {
      if (!before) told.delete(node);
      if (term === undefined || lastIndex === undefined) return undefined;
      const known = told.get(node);
      if (known?.term === term && lastIndex < known.upTo) {
        return [
          { step: known.line, says: sayTold(node, known.upTo) },
          `the log of ${node} ends at ${lastIndex}`,
        ];
      }
      if (event !== 'send' || message?.type !== 'AppendEntriesReply' || !message.success) {
        return undefined;
      }
      const { matchIndex: upTo } = message;
      if (upTo > lastIndex) return [`the log of ${node} ends at ${lastIndex}`, sayTold(node, upTo)];
      if (known?.term !== term || upTo > known.upTo) told.set(node, { term, upTo, line });
      return undefined;
    };
  },
};

interface Told {
  readonly term: number;
  readonly upTo: number;
  readonly line: number;
}

const votesGoToGood: LogCheck = {
  property: electionRestriction,
  watch:
    () =>
    ({ node, event, message, lastIndex }, _before, { logs }) => {
      if (event !== 'send' || message?.type !== 'RequestVoteReply' || !message.voteGranted) {
        return undefined;
      }
      const cause = logs.lastReceivedBy(node);
      const log = logs.of(node);
      if (cause?.message.type !== 'RequestVote' || cause.message.from !== message.to) {
        return undefined;
      }
      const own = log && lastIndex !== undefined ? knownTermAt(log, lastIndex) : undefined;
      const { lastLogIndex: index, lastLogTerm: term } = cause.message;
      if (own === undefined || lastIndex === undefined) return undefined;
      if (term > own || (term === own && index >= lastIndex)) return undefined;
      const says = (who: NodeId, at: number, of: number) =>
        `the log of ${who} ends with term ${of} at ${at}`;
      return [
        {
          step: cause.line,
          says: `${says(message.to, index, term)}, and ${says(node, lastIndex, own)}`,
        },
        `${node} votes for ${message.to}`,
      ];
    },
};

/** What a node has promised in replies that have arrived, so that it must be on its disk. */
interface Promised {
  readonly line: number;
  readonly term: number;
  readonly vote?: NodeId | undefined;
  readonly upTo: number;
}

/** The voters that a node has dropped since its last event. */
function removedBy({ configuration }: Observation, before: Observation | undefined): NodeId[] {
  const was = before?.configuration;
  if (!was || !configuration || was === configuration) return [];
  return was.flat().filter((id) => !configuration.flat().includes(id));
}

const fromDisk: LogCheck = {
  property: startsFromDisk,
  limitation: 'It sees only what the node has told others before the crash.',
  watch() {
    const promises = new Map<NodeId, Promised>();
    const terms = new Map<NodeId, number>();
    /** A node that was removed may come back as a new member, with an empty disk. */
    const removed = new Set<NodeId>();
    return (now, before) => {
      const { node, line, event, currentTerm: term, votedFor, lastIndex, message } = now;
      if (now.isAfterGap) promises.delete(node);
      for (const id of removedBy(now, before)) removed.add(id);
      if (event === 'start' && removed.has(node)) {
        promises.delete(node);
        if (lastIndex === 0) removed.delete(node);
      }
      const promised = promises.get(node);
      if (promised && lastIndex !== undefined && lastIndex < promised.upTo) {
        // A leader of a later term may have deleted entries. Only a crash must not.
        promises.set(node, { ...promised, upTo: lastIndex });
        if (event === 'start') {
          const stores = `${node} has told the leader that it stores its log up to ${promised.upTo}`;
          return [
            { step: promised.line, says: stores },
            `${node} restarts with a log that ends at ${lastIndex}`,
          ];
        }
      }
      if (term !== undefined) terms.set(node, term);
      if (promised && before?.event === 'start' && term !== undefined) {
        const { vote } = promised;
        if (term < promised.term) {
          return [
            { step: promised.line, says: `${node} has replied in term ${promised.term}` },
            `${node} restarts in term ${term}`,
          ];
        }
        if (term === promised.term && vote !== undefined && votedFor !== vote) {
          return [
            { step: promised.line, says: `${node} has voted for ${vote} in term ${term}` },
            `${node} restarts with a vote for ${votedFor ?? 'nobody'} in term ${term}`,
          ];
        }
      }
      if (event === 'receive' && message) keep(message, line);
      return undefined;
    };

    function keep(message: LogMessage, line: number): void {
      const { type, from, to, term } = message;
      const isReply = type === 'RequestVoteReply' || type === 'AppendEntriesReply';
      // If nodes wrote separate logs, a reply may come before the node sends it. Then it proves nothing about a restart.
      if (!isReply || (terms.get(from) ?? 0) < term) return;
      const known = promises.get(from) ?? { line, term: 0, upTo: 0 };
      if (term < known.term) return;
      const votes = type === 'RequestVoteReply' && message.voteGranted;
      const stores = type === 'AppendEntriesReply' && message.success && terms.get(from) === term;
      const next = {
        term,
        vote: votes ? to : term === known.term ? known.vote : undefined,
        upTo: stores ? Math.max(known.upTo, message.matchIndex) : known.upTo,
      };
      const isNew = next.term > known.term || next.vote !== known.vote || next.upTo > known.upTo;
      if (isNew) promises.set(from, { line, ...next });
    }
  },
};

const overlapping: LogCheck = {
  property: changesOverlap,
  watch:
    () =>
    ({ node, configuration }, before, { logs }) => {
      const was = before?.configuration;
      if (!was || !configuration || was === configuration) return undefined;
      // A snapshot skips the changes before it.
      if (logs.lastReceivedBy(node)?.message.type === 'InstallSnapshot') return undefined;
      if (isSameConfiguration(was, configuration) || isSafeTransition(was, configuration)) {
        return undefined;
      }
      return [
        { step: before.line, says: `the voters of ${node} are ${formatVoters(was)}` },
        `the voters of ${node} are ${formatVoters(configuration)}`,
      ];
    },
};

export const logReplicationChecks: readonly LogCheck[] = [
  appendOnly,
  matching,
  toldTruly,
  votesGoToGood,
  fromDisk,
  overlapping,
];
