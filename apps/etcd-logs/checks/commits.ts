// Checks what leaders and followers commit, as far as an event trace shows it. Each check sees one
// event of a node (`now`), and that node's previous event (`before`), which is undefined after a
// start or missing events. It reports a violation as two contradicting statements (see
// ../check.ts). A leader's `lastIndexAtElection` is undefined if the trace does not show its
// election.

import { followersNeverCommitAhead } from '../../../lib/checks/properties/follower.ts';
import { commitNeedsMajority, commitNeedsOwnTerm } from '../../../lib/checks/properties/leader.ts';
import {
  commitIndexNeverDecreases,
  leaderCompleteness,
  stateMachineSafety,
} from '../../../lib/checks/properties/log.ts';
import { isMajority, describeVoterCount } from '../../../lib/checks/quorums.ts';
import type { Contradiction } from '../../../lib/checks/property.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import type { LogCheck, LogCheckContext } from '../check.ts';
import { onlyTermsLimitation } from '../check.ts';
import type { ObservedLeader, ObservedLeaders } from '../leaders.ts';
import { knownTermAt } from '../log-terms.ts';
import type { LogMessage, Observation } from '../observation.ts';
import { listDifferingRangeStarts, unknownTermRange } from '../term-ranges.ts';
import { binarySearchFirst } from '../binary-search.ts';

/** Returns the leader that raises its commitIndex in this event, if its election was seen. */
function findCommittingLeader(
  { node, role, currentTerm = 0, commitIndex = 0 }: Observation,
  before: Observation | undefined,
  leaders: ObservedLeaders,
): ObservedLeader | undefined {
  if (role !== 'leader' || before?.role !== 'leader') return undefined;
  if (before.commitIndex === undefined || commitIndex <= before.commitIndex) return undefined;

  const leader = leaders.of(currentTerm);
  return leader?.node === node && leader.lastIndexAtElection !== undefined ? leader : undefined;
}

const describeCommit = ({ node, committed, term }: ObservedLeader) =>
  `${node} commits up to index ${committed} in term ${term}`;

const commitNeedsMajorityCheck: LogCheck = {
  property: commitNeedsMajority,
  watch: () => (now, before, context) => {
    const leader = findCommittingLeader(now, before, context.leaders);
    const { configuration } = now;
    if (!leader || !configuration) return undefined;
    // The acknowledgments may be among the events that are missing from the trace.
    if (leader.committed <= leader.unsureUpToIndex) return undefined;

    const { node, committed, acknowledged } = leader;
    const replicas = new Set<NodeId>();
    for (const [id, index] of acknowledged) {
      if (index >= committed) replicas.add(id);
    }
    if (isMajority(configuration, replicas)) return undefined;
    // A leader may have counted just before it changed the configuration.
    if (before?.configuration && isMajority(before.configuration, replicas)) return undefined;

    const count = describeVoterCount(configuration, 'nodes', replicas);
    const says = `${count} had acknowledged the entry at index ${committed} to ${node}`;
    return [{ step: before?.line ?? now.line, says }, describeCommit(leader)];
  },
};

const commitNeedsOwnTermCheck: LogCheck = {
  property: commitNeedsOwnTerm,
  watch: () => (now, before, context) => {
    const leader = findCommittingLeader(now, before, context.leaders);
    if (leader?.lastIndexAtElection === undefined) return undefined;
    if (leader.committed > leader.lastIndexAtElection) return undefined;

    const says = `the entries of term ${leader.term} begin after index ${leader.lastIndexAtElection}`;
    return [{ step: leader.line, says }, describeCommit(leader)];
  },
};

const followersNeverCommitAheadCheck: LogCheck = {
  property: followersNeverCommitAhead,
  watch: () => (now, before, context) =>
    now.event === 'send' && now.message?.type === 'Heartbeat'
      ? checkSentHeartbeat(now, now.message, context)
      : checkFollowerCommit(now, before, context),
};

/** etcd's heartbeat compares no logs, so it may commit only what its receiver has acknowledged. */
function checkSentHeartbeat(
  { node, currentTerm = 0 }: Observation,
  { to, leaderCommit }: LogMessage & { readonly type: 'Heartbeat' },
  { leaders }: LogCheckContext,
): Contradiction | undefined {
  const leader = leaders.of(currentTerm);
  if (leader?.lastIndexAtElection === undefined || leader.node !== node) return undefined;

  // Acknowledgments up to `unsureUpToIndex` may be missing from the trace.
  const acknowledged = leader.acknowledged.get(to) ?? 0;
  const commitsTooMuch = leaderCommit > Math.max(acknowledged, leader.unsureUpToIndex);
  if (!commitsTooMuch) return undefined;
  return [
    `${node} knows that the log of ${to} matches its own up to index ${acknowledged}`,
    `${node} tells ${to} to commit up to index ${leaderCommit}`,
  ];
}

/** A follower may commit only as far as the last message that it received allows. */
function checkFollowerCommit(
  { node, role, commitIndex = 0 }: Observation,
  before: Observation | undefined,
  { logs }: LogCheckContext,
): Contradiction | undefined {
  if (role === 'leader' || before?.role === 'leader') return undefined;
  const oldCommitIndex = before?.commitIndex;
  if (oldCommitIndex === undefined || commitIndex <= oldCommitIndex) return undefined;

  const received = logs.lastReceivedBy(node);
  // A node that founds its cluster commits the first configuration without any message.
  if (!received) return undefined;
  const allowed = commitLimitOf(received.message);
  if (commitIndex <= allowed) return undefined;

  const says = `${node} learns that its log is committed up to index ${Math.max(oldCommitIndex, allowed)}`;
  return [{ step: received.line, says }, `${node} commits up to index ${commitIndex}`];
}

/** Returns the highest index that a message lets a follower commit. */
function commitLimitOf(message: LogMessage): number {
  if (message.type === 'AppendEntries') {
    return Math.min(message.leaderCommit, message.prevLogIndex + message.entries);
  }
  if (message.type === 'Heartbeat') return message.leaderCommit;
  if (message.type === 'InstallSnapshot') return message.lastIncludedIndex;
  // Other messages let it commit nothing.
  return 0;
}

const commitIndexNeverDecreasesCheck: LogCheck = {
  property: commitIndexNeverDecreases,
  watch: () => (now, before) => {
    const { node, commitIndex, lastIndex } = now;
    if (commitIndex === undefined) return undefined;

    const says = `${node} has commitIndex ${commitIndex}`;
    if (lastIndex !== undefined && commitIndex > lastIndex) {
      return [`the log of ${node} ends at index ${lastIndex}`, says];
    }

    const oldCommitIndex = before?.commitIndex ?? 0;
    if (!before || commitIndex >= oldCommitIndex) return undefined;
    return [{ step: before.line, says: `${node} has commitIndex ${oldCommitIndex}` }, says];
  },
};

const leaderCompletenessCheck: LogCheck = {
  property: leaderCompleteness,
  limitation: onlyTermsLimitation,
  watch() {
    const verifiedCommits = new VerifiedCommits();
    return (now, before, { leaders }) => {
      const leader = leaders.of(now.currentTerm ?? 0);
      if (now.role !== 'leader' || leader?.node !== now.node) return undefined;
      verifiedCommits.markUnverified(leader);

      // A new leader must have what the leaders of earlier terms committed.
      const isJustElected = leader.line === now.line;
      if (isJustElected) {
        for (const earlier of verifiedCommits.takeLeadersToVerify(leader)) {
          const says = describeMissingCommit(leader, earlier);
          if (says === undefined) continue;
          return [{ step: earlier.committedLine, says: describeCommit(earlier) }, says];
        }
      }

      // An old leader may still commit after others were elected. They must have those entries,
      // too.
      const { all } = leaders;
      const hasHighestTerm = all.at(-1) === leader;
      if (hasHighestTerm) return undefined;
      if (!findCommittingLeader(now, before, leaders)) return undefined;
      const firstLater = binarySearchFirst(all, ({ term }) => term > leader.term);
      for (const later of all.slice(firstLater)) {
        const says = describeMissingCommit(later, leader);
        if (says !== undefined) return [{ step: later.line, says }, describeCommit(leader)];
      }
      return undefined;
    };
  },
};

/** Describes the log of `leader` if it lacks the last entry that `earlier` committed. */
function describeMissingCommit(
  leader: ObservedLeader,
  earlier: ObservedLeader,
): string | undefined {
  const { lastIndexAtElection: lastIndex, ranges } = leader;
  if (lastIndex === undefined) return undefined;

  const index = earlier.committed;
  const leads = `${leader.node} leads term ${leader.term}`;
  if (lastIndex < index) return `${leads} with a log that ends at index ${lastIndex}`;

  // The entry must have the earlier leader's term only if that leader created it.
  if (earlier.lastIndexAtElection === undefined) return undefined;
  if (index <= earlier.lastIndexAtElection) return undefined;
  const entryTerm = knownTermAt({ ranges, lastIndex }, index);
  if (entryTerm === undefined || entryTerm === earlier.term) return undefined;
  return `${leads} with an entry of term ${entryTerm} at index ${index}`;
}

/**
 * Avoids comparing each new leader with every earlier one. If the previous leader's log had a
 * commit, and the new leader's log is the same up to that index, then it has the commit, too.
 */
class VerifiedCommits {
  private readonly unverified = new Set<ObservedLeader>();
  /** The commits that are in the previous leader's log, ordered by index. */
  private readonly verified: { readonly index: number; readonly leader: ObservedLeader }[] = [];
  private previousRanges = unknownTermRange;

  /** Notes that a leader is active, and so may have committed more. */
  markUnverified(leader: ObservedLeader): void {
    this.unverified.add(leader);
  }

  /**
   * Returns the earlier leaders whose commits a new leader may lack, and marks them as verified.
   */
  takeLeadersToVerify({ term, lastIndexAtElection, ranges }: ObservedLeader): ObservedLeader[] {
    if (lastIndexAtElection === undefined) return [];

    // `ranges` holds the terms of a log's entries. Commits from the first index at which this log
    // differs from the previous leader's, or beyond its end, must be verified again.
    const firstDifference = listDifferingRangeStarts(this.previousRanges, ranges)[0] ?? Infinity;
    const firstChangedIndex = Math.min(lastIndexAtElection + 1, firstDifference);
    this.previousRanges = ranges;
    const outdated = this.verified.splice(this.findPosition(firstChangedIndex));
    for (const { leader } of outdated) this.unverified.add(leader);

    // These count as verified in advance: if the caller finds a commit missing, the check ends.
    const earlierLeaders = [...this.unverified]
      .filter((leader) => leader.term < term)
      .sort((a, b) => a.term - b.term);
    for (const leader of earlierLeaders) {
      const index = leader.committed;
      this.unverified.delete(leader);
      this.verified.splice(this.findPosition(index + 1), 0, { index, leader });
    }
    return earlierLeaders;
  }

  private findPosition(minIndex: number): number {
    return binarySearchFirst(this.verified, ({ index }) => index >= minIndex);
  }
}

/** An entry that a node commits must have the term of the leader that committed that index. */
const stateMachineSafetyCheck: LogCheck = {
  property: stateMachineSafety,
  limitation: onlyTermsLimitation,
  watch: () => (now, before, context) => {
    const { node, commitIndex = 0, currentTerm = 0 } = now;
    if (before?.commitIndex === undefined || commitIndex <= before.commitIndex) return undefined;
    const log = context.logs.of(node);
    if (!log) return undefined;

    const entryTerm = knownTermAt(log, commitIndex);
    const leader = context.leaders.findCommitter(commitIndex, currentTerm);
    if (!leader || entryTerm === undefined || leader.term === entryTerm) return undefined;

    const describe = (id: NodeId, term: number) =>
      `${id} commits an entry of term ${term} at index ${commitIndex}`;
    return [
      { step: leader.committedLine, says: describe(leader.node, leader.term) },
      describe(node, entryTerm),
    ];
  },
};

export const commitChecks: readonly LogCheck[] = [
  stateMachineSafetyCheck,
  leaderCompletenessCheck,
  commitNeedsMajorityCheck,
  commitNeedsOwnTermCheck,
  followersNeverCommitAheadCheck,
  commitIndexNeverDecreasesCheck,
];
