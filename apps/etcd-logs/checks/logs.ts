// Checks how Raft logs grow, and what nodes say about their logs, as far as an event trace shows
// it. Each check sees one event of a node (`now`), and that node's previous event (`before`), which
// is undefined after a start or missing events. It reports a violation as two contradicting
// statements (see ../check.ts). The terms of entries are inferred, so some are unknown.

import { matchIndexIsReplicated } from '../../../lib/checks/properties/leader.ts';
import { leaderAppendOnly, logMatching } from '../../../lib/checks/properties/log.ts';
import { changesOverlap } from '../../../lib/checks/properties/membership.ts';
import { startsFromDisk } from '../../../lib/checks/properties/persistence.ts';
import type { Contradiction } from '../../../lib/checks/property.ts';
import { isSafeTransition, isSameConfiguration } from '../../../lib/checks/quorums.ts';
import { formatVoters } from '../../../lib/trace/format-values.ts';
import { electionRestriction } from '../../../lib/checks/properties/rpc-handling.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import type { LogCheck, LogCheckContext } from '../check.ts';
import { onlyTermsLimitation } from '../check.ts';
import type { LogTermTracker } from '../log-terms.ts';
import { knownTermAt } from '../log-terms.ts';
import type { LogMessage, Observation } from '../observation.ts';

const leaderAppendOnlyCheck: LogCheck = {
  property: leaderAppendOnly,
  limitation: "Only the length of a leader's log can be checked.",
  watch: () => (now, before) => {
    const { node, role, currentTerm: term, lastIndex } = now;
    const stillLeads =
      role === 'leader' && before?.role === 'leader' && before.currentTerm === term;
    if (!stillLeads) return undefined;
    if (lastIndex === undefined || lastIndex >= (before.lastIndex ?? 0)) return undefined;

    const says = `${node} leads term ${term} with a log that ends at index ${before.lastIndex}`;
    return [
      { step: before.line, says },
      `${node} still leads term ${term}, and its log ends at index ${lastIndex}`,
    ];
  },
};

const logMatchingCheck: LogCheck = {
  property: logMatching,
  limitation: onlyTermsLimitation,
  watch: () => (now, _before, context) => {
    const { node, event, message } = now;
    if (event !== 'send' || !message) return undefined;

    if (message.type === 'AppendEntriesReply') return checkAcceptance(node, message, context.logs);
    if (message.type === 'AppendEntries') {
      return checkClaim(node, { index: message.prevLogIndex, term: message.prevLogTerm }, context);
    }
    if (message.type === 'RequestVote') {
      return checkClaim(node, { index: message.lastLogIndex, term: message.lastLogTerm }, context);
    }
    return undefined;
  },
};

/** Checks a node's claim that its entry at `index` is of `term`. */
function checkClaim(
  node: NodeId,
  { index, term }: { readonly index: number; readonly term: number },
  { logs, leaders }: LogCheckContext,
): Contradiction | undefined {
  const log = logs.of(node);
  if (!log) return undefined;

  const claim = `${node} says that its entry at index ${index} has term ${term}`;
  const storedTerm = knownTermAt(log, index);
  if (storedTerm !== undefined && storedTerm !== term) {
    return [`${node} stores an entry of term ${storedTerm} at index ${index}`, claim];
  }

  // An entry can only be where the leader of its term created it. That is unknown for entries from
  // before the trace, and for a leader whose election the trace does not show.
  const creator = index > leaders.initialLastIndex ? leaders.of(term) : undefined;
  if (creator?.lastIndexAtElection === undefined) return undefined;
  if (index > creator.lastIndexAtElection) return undefined;
  const says = `the entries of term ${term} begin after index ${creator.lastIndexAtElection}`;
  return [{ step: creator.line, says }, claim];
}

/** A follower must not accept entries that follow an entry that it does not have. */
function checkAcceptance(
  node: NodeId,
  reply: LogMessage & { readonly type: 'AppendEntriesReply' },
  logs: LogTermTracker,
): Contradiction | undefined {
  const request = logs.lastReceivedBy(node)?.message;
  if (request?.type !== 'AppendEntries' || request.term !== reply.term) return undefined;
  // This is the follower's log from before it handled the request.
  const log = logs.previousLog;
  if (!log || !reply.success) return undefined;

  const { prevLogIndex: index, prevLogTerm: term, entries } = request;
  // An etcd follower that has committed beyond prevLogIndex accepts nothing, but still reports
  // success, with its commitIndex as the matchIndex.
  if (reply.matchIndex !== index + entries) return undefined;

  const accepts = `${node} accepts entries that follow an entry of term ${term} at index ${index}`;
  if (index > log.lastIndex) return [`the log of ${node} ends at index ${log.lastIndex}`, accepts];
  const storedTerm = knownTermAt(log, index);
  if (storedTerm === undefined || storedTerm === term) return undefined;
  return [`${node} stores an entry of term ${storedTerm} at index ${index}`, accepts];
}

/** A node has told the leader of `term` that it stores that leader's log up to the index `upTo`. */
interface Acknowledgment {
  readonly term: number;
  readonly upTo: number;
  readonly line: number;
}

const describeAcknowledgment = (node: NodeId, upTo: number) =>
  `${node} acknowledges the leader's entries up to index ${upTo}`;

/** A node must have the entries that it acknowledges, and keep them for the rest of the term. */
const matchIndexIsReplicatedCheck: LogCheck = {
  property: matchIndexIsReplicated,
  watch() {
    const highestAcknowledgments = new Map<NodeId, Acknowledgment>();
    return ({ node, line, event, message, currentTerm: term, lastIndex }, before) => {
      if (!before) highestAcknowledgments.delete(node);
      if (term === undefined || lastIndex === undefined) return undefined;

      const highest = highestAcknowledgments.get(node);
      if (highest?.term === term && lastIndex < highest.upTo) {
        return [
          { step: highest.line, says: describeAcknowledgment(node, highest.upTo) },
          `the log of ${node} ends at index ${lastIndex}`,
        ];
      }

      if (event !== 'send' || message?.type !== 'AppendEntriesReply') return undefined;
      if (!message.success) return undefined;
      const upTo = message.matchIndex;
      if (upTo > lastIndex) {
        return [
          `the log of ${node} ends at index ${lastIndex}`,
          describeAcknowledgment(node, upTo),
        ];
      }
      if (highest?.term !== term || upTo > highest.upTo) {
        highestAcknowledgments.set(node, { term, upTo, line });
      }
      return undefined;
    };
  },
};

/** A node may vote only for a candidate whose log is at least as up-to-date as its own (§5.4.1). */
const electionRestrictionCheck: LogCheck = {
  property: electionRestriction,
  watch: () => (now, _before, context) => {
    const { node, event, message, lastIndex } = now;
    if (event !== 'send' || message?.type !== 'RequestVoteReply') return undefined;
    if (!message.voteGranted) return undefined;

    const request = context.logs.lastReceivedBy(node);
    if (request?.message.type !== 'RequestVote') return undefined;
    const { from: candidate, lastLogIndex, lastLogTerm } = request.message;
    if (candidate !== message.to) return undefined;

    const log = context.logs.of(node);
    if (!log || lastIndex === undefined) return undefined;
    const voterLastTerm = knownTermAt(log, lastIndex);
    if (voterLastTerm === undefined) return undefined;
    if (lastLogTerm > voterLastTerm) return undefined;
    if (lastLogTerm === voterLastTerm && lastLogIndex >= lastIndex) return undefined;

    const candidateEnd = `the log of ${candidate} ends with term ${lastLogTerm} at index ${lastLogIndex}`;
    const voterEnd = `the log of ${node} ends with term ${voterLastTerm} at index ${lastIndex}`;
    return [
      { step: request.line, says: `${candidateEnd}, and ${voterEnd}` },
      `${node} votes for ${candidate}`,
    ];
  },
};

const startsFromDiskCheck: LogCheck = {
  property: startsFromDisk,
  limitation: 'Only what a node told others before it crashed can be checked.',
  watch() {
    const checker = new PersistenceChecker();
    return (now, before) => checker.observe(now, before);
  },
};

/** What a node has promised in replies that others have received, and so must have on its disk. */
interface PromisedState {
  readonly line: number;
  readonly term: number;
  readonly vote?: NodeId | undefined;
  /** The highest index that the node has acknowledged. */
  readonly upTo: number;
}

/** Checks that a node restarts with the term, the vote, and the entries that it has promised. */
class PersistenceChecker {
  private readonly promises = new Map<NodeId, PromisedState>();
  private readonly currentTerms = new Map<NodeId, number>();
  private readonly removedNodes = new Set<NodeId>();

  observe(now: Observation, before: Observation | undefined): Contradiction | undefined {
    const { node, line, event, currentTerm, lastIndex, message } = now;
    this.dropVoidPromises(now, before);

    const promised = this.promises.get(node);
    if (promised && lastIndex !== undefined && lastIndex < promised.upTo) {
      // The leader of a later term may delete entries, but a crash must not.
      this.promises.set(node, { ...promised, upTo: lastIndex });
      if (event === 'start') {
        const says = `${node} has acknowledged the leader's entries up to index ${promised.upTo}`;
        return [
          { step: promised.line, says },
          `${node} restarts with a log that ends at index ${lastIndex}`,
        ];
      }
    }

    if (currentTerm !== undefined) this.currentTerms.set(node, currentTerm);
    // The term and the vote first show in the event after the start.
    if (promised && before?.event === 'start') {
      const contradiction = checkTermAndVote(now, promised);
      if (contradiction) return contradiction;
    }

    if (event === 'receive' && message) this.recordPromise(message, line);
    return undefined;
  }

  private dropVoidPromises(now: Observation, before: Observation | undefined): void {
    const { node, event, lastIndex } = now;
    if (now.isAfterGap) this.promises.delete(node);

    // A node that was removed may come back as a new member, with an empty disk.
    for (const id of listRemovedVoters(now, before)) this.removedNodes.add(id);
    if (event === 'start' && this.removedNodes.has(node)) {
      this.promises.delete(node);
      const isBackAsNewMember = lastIndex === 0;
      if (isBackAsNewMember) this.removedNodes.delete(node);
    }
  }

  private recordPromise(message: LogMessage, line: number): void {
    const { type, from, to, term } = message;
    if (type !== 'RequestVoteReply' && type !== 'AppendEntriesReply') return;

    // If nodes wrote separate files, a reply may appear before its sender has reached that term.
    // Then it proves nothing about a restart.
    const senderTerm = this.currentTerms.get(from);
    if ((senderTerm ?? 0) < term) return;
    const old = this.promises.get(from) ?? { line, term: 0, upTo: 0 };
    if (term < old.term) return;

    // A vote binds for one term, whereas acknowledged entries carry over to the next.
    let vote = term === old.term ? old.vote : undefined;
    if (type === 'RequestVoteReply' && message.voteGranted) vote = to;
    const acknowledges = type === 'AppendEntriesReply' && message.success && senderTerm === term;
    const upTo = acknowledges ? Math.max(old.upTo, message.matchIndex) : old.upTo;

    const promisesMore = term > old.term || vote !== old.vote || upTo > old.upTo;
    if (promisesMore) this.promises.set(from, { line, term, vote, upTo });
  }
}

function checkTermAndVote(
  { node, currentTerm: term, votedFor }: Observation,
  promised: PromisedState,
): Contradiction | undefined {
  if (term === undefined) return undefined;
  if (term < promised.term) {
    return [
      { step: promised.line, says: `${node} has replied in term ${promised.term}` },
      `${node} restarts in term ${term}`,
    ];
  }

  const { vote } = promised;
  if (term !== promised.term || vote === undefined || votedFor === vote) return undefined;
  return [
    { step: promised.line, says: `${node} has voted for ${vote} in term ${term}` },
    `${node} restarts with a vote for ${votedFor ?? 'nobody'} in term ${term}`,
  ];
}

/** Lists the voters that have left a node's configuration since its previous event. */
function listRemovedVoters(
  { configuration }: Observation,
  before: Observation | undefined,
): NodeId[] {
  const oldConfiguration = before?.configuration;
  if (!oldConfiguration || !configuration || oldConfiguration === configuration) return [];
  return oldConfiguration.flat().filter((id) => !configuration.flat().includes(id));
}

const changesOverlapCheck: LogCheck = {
  property: changesOverlap,
  watch:
    () =>
    ({ node, configuration }, before, { logs }) => {
      const previous = before?.configuration;
      if (!previous || !configuration || previous === configuration) return undefined;
      // A snapshot skips the changes before it.
      if (logs.lastReceivedBy(node)?.message.type === 'InstallSnapshot') return undefined;
      if (isSameConfiguration(previous, configuration)) return undefined;
      if (isSafeTransition(previous, configuration)) return undefined;
      return [
        { step: before.line, says: `the voters of ${node} are ${formatVoters(previous)}` },
        `the voters of ${node} are ${formatVoters(configuration)}`,
      ];
    },
};

export const logReplicationChecks: readonly LogCheck[] = [
  leaderAppendOnlyCheck,
  logMatchingCheck,
  matchIndexIsReplicatedCheck,
  electionRestrictionCheck,
  startsFromDiskCheck,
  changesOverlapCheck,
];
