// Checks a leader's replication state (nextIndex and matchIndex) and its commit rule, against what
// the other nodes really store. A check sees one step of one node (`now`) and that node's previous
// step (`before`). It returns two sentences that contradict each other, or undefined if all is well
// (see ../property.ts). A configuration is a list of groups of voters: one group, or two during
// joint consensus. The "replicas" of an entry are the nodes that have ever stored it.

import type { NodeId, NodeState } from '../../node/contract.ts';
import type { Configuration } from '../../node/log.ts';
import { Log, logOf } from '../../node/log.ts';
import type { Contradiction, NodeStep, Watch } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import {
  listStepConfigurations,
  groupsOf,
  isMajority,
  isSameConfiguration,
  intersectsEveryQuorum,
  describeVoterCount,
} from '../quorums.ts';
import { commitsAsLeader, isLeaderInSameTerm, termOf } from '../steps.ts';

/**
 * Invariant: within a term, a follower's log matches its leader's up to matchIndex (Fig. 2).
 * Checked whenever either side changes.
 */
export const matchIndexIsReplicated = everyStep({
  name: 'matchIndex is true',
  paper: '§5.3, Fig. 2 matchIndex',
  says: "A follower's log matches the leader's log up to the leader's matchIndex for that follower.",
  watch() {
    const latestSteps = new Map<NodeId, NodeStep>();
    /**
     * Each leader's matchIndex when it was elected. Those values are not checked here, but by
     * `matchIndexStartsAtZero` and `matchIndexIsReset`.
     */
    const initialMatchIndex = new Map<NodeId, NodeState['matchIndex']>();

    /**
     * Checks a leader's latest step against a follower's. `now` is the step that has just changed
     * one of the two nodes, and `before` is the previous step of that node.
     */
    const checkPair = (leader: NodeStep, followerId: NodeId, now: NodeStep, before?: NodeStep) => {
      const matchIndex = leader.state.matchIndex?.[followerId] ?? 0;
      if (matchIndex === 0) return undefined;
      if (matchIndex === initialMatchIndex.get(leader.state.id)?.[followerId]) return undefined;

      const follower = latestSteps.get(followerId);
      if (!follower) return undefined;

      // Skip a follower in a newer term, whose new leader may have truncated its log.
      if ((follower.state.currentTerm ?? 0) > (leader.state.currentTerm ?? 0)) return undefined;
      if (mayMatchUpTo(matchIndex, logOf(leader.state), logOf(follower.state))) return undefined;

      const isFollowerStep = followerId === now.node && now.event !== undefined;
      const followerBefore = isFollowerStep ? before?.state : undefined;
      return reportFalseMatchIndex(matchIndex, leader, follower, followerBefore);
    };

    return (now, before) => {
      const { node, state } = now;
      latestSteps.set(node, now);

      // Every step overwrites this until the node leads, so the step that elects it is the last.
      if (before && !isLeaderInSameTerm(before.state, state)) {
        initialMatchIndex.set(node, state.matchIndex);
      }

      // If a leader's matchIndex has changed, check it against every follower.
      if (state.role === 'leader' && before?.state.matchIndex !== state.matchIndex) {
        for (const peer of state.peers) {
          const contradiction = checkPair(now, peer, now, before);
          if (contradiction) return contradiction;
        }
      }

      // If the node's log has changed, check it against the leader of its term.
      if (before?.state.log === state.log) return undefined;
      for (const other of latestSteps.values()) {
        if (other.state.role !== 'leader' || other.state.currentTerm !== state.currentTerm) {
          continue;
        }
        const contradiction = checkPair(other, node, now, before);
        if (contradiction) return contradiction;
      }
      return undefined;
    };
  },
});

/**
 * By Log Matching, comparing the terms at an index covers all entries before it. A compacted index
 * can't be compared, so it is assumed to match.
 */
function mayMatchUpTo(index: number, leaderLog: Log, followerLog: Log): boolean {
  const isCompacted = index < Math.max(leaderLog.lastIncludedIndex, followerLog.lastIncludedIndex);
  const doBothReachIndex = index <= Math.min(leaderLog.lastIndex, followerLog.lastIndex);
  if (isCompacted && doBothReachIndex) return true;

  const term = followerLog.termAt(index);
  return term !== undefined && leaderLog.termAt(index) === term;
}

/**
 * Contrasts what a leader counts with what its follower stores, in the order of their steps.
 * `followerBefore` is the follower's previous state, if it has just handled an event.
 */
function reportFalseMatchIndex(
  matchIndex: number,
  leader: NodeStep,
  follower: NodeStep,
  followerBefore: NodeState | undefined,
): Contradiction {
  const counts = `${leader.state.id} believes that ${follower.node}'s log matches its own up to index ${matchIndex}`;

  // If the follower has just truncated its log, the mistake is the follower's, although the
  // property is about the leader.
  const oldLog = followerBefore && logOf(followerBefore);
  const hasTruncated = oldLog && oldLog.firstDifference(logOf(follower.state)) <= oldLog.lastIndex;
  const deletes = hasTruncated ? `${follower.node} deletes entries, so ` : '';
  const stores = deletes + describeMismatch(matchIndex, leader.state, follower);

  return leader.step <= follower.step
    ? [{ step: leader.step, says: counts }, stores]
    : [{ step: follower.step, says: stores }, counts];
}

function describeMismatch(index: number, leader: NodeState, follower: NodeStep): string {
  const log = logOf(follower.state);
  if (index > log.lastIndex) return `the log of ${follower.node} ends at index ${log.lastIndex}`;

  const followerTerm = log.termAt(index);
  const leaderTerm = logOf(leader).termAt(index);
  const ofTerm = followerTerm === undefined ? '' : ` of term ${followerTerm}`;
  const instead = leaderTerm === undefined ? 'has none' : `has one of term ${leaderTerm}`;
  return `${follower.node} stores an entry${ofTerm} at index ${index}, where ${leader.id} ${instead}`;
}

export const nextIndexAfterMatchIndex = everyStep({
  name: 'nextIndex is after matchIndex',
  paper: '§5.3, Fig. 2 nextIndex; our own addition',
  says: 'A leader does not need to resend entries that it knows a follower stores, so nextIndex stays above matchIndex and above 0.',
  breaks({ node, state: { role, peers, nextIndex, matchIndex } }) {
    if (role !== 'leader' || !nextIndex || !matchIndex) return undefined;

    // A peer without a nextIndex passes, and a missing matchIndex counts as 0.
    const peer = peers.find((id) => (nextIndex[id] ?? Infinity) <= (matchIndex[id] ?? 0));
    if (peer === undefined) return undefined;

    const counts = `${node} has matchIndex ${matchIndex[peer] ?? 0} for ${peer}`;
    return [counts, `${node} has nextIndex ${nextIndex[peer]} for ${peer}`];
  },
});

export const acknowledgmentsAdvanceNextIndex = everyStep({
  name: 'An acknowledgment moves nextIndex on',
  paper: '§5.3, Fig. 2 Leaders 3',
  says: 'When a follower acknowledges entries, the leader moves nextIndex past them. Otherwise, the leader would resend those entries forever.',
  breaks({ node, state }, before) {
    const { role, peers, nextIndex = {}, matchIndex = {} } = state;
    if (role !== 'leader' || !before || !isLeaderInSameTerm(before.state, state)) return undefined;

    const oldMatchIndex = before.state.matchIndex;
    if (oldMatchIndex === matchIndex) return undefined;

    const peer = peers.find((id) => {
      const index = matchIndex[id] ?? 0;
      const hasMatchIndexRisen = index > (oldMatchIndex?.[id] ?? 0);
      // A peer without a nextIndex passes.
      return hasMatchIndexRisen && (nextIndex[id] ?? Infinity) <= index;
    });
    if (peer === undefined) return undefined;

    const learns = `${node} raises its matchIndex for ${peer} to ${matchIndex[peer]}`;
    const has = nextIndex[peer] === before.state.nextIndex?.[peer] ? 'still has' : 'now has';
    return [learns, `${node} ${has} nextIndex ${nextIndex[peer]} for ${peer}`];
  },
});

/** A step in which a leader advances its commitIndex. */
interface Commit {
  /** The leader's state after the step. */
  readonly leader: NodeState;
  readonly commitIndex: number;
  /** The configurations by which the leader may have counted during the step. */
  readonly configurations: readonly Configuration[];
  /** The replicas of the leader's entry at an index, including nodes that have compacted it. */
  readonly findReplicas: (index: number) => ReadonlySet<NodeId>;
}

/**
 * Tracks which nodes have ever stored each entry, and calls `describeProblem` whenever a leader
 * advances its commitIndex. That function returns undefined for a commit that is in order.
 */
function watchCommits(describeProblem: (commit: Commit) => string | undefined): Watch {
  const logs = new Map<NodeId, Log>();
  /** The key is `index term`. */
  const replicasByEntry = new Map<string, Set<NodeId>>();

  const recordLog = (node: NodeId, log: Log) => {
    const oldLog = logs.get(node) ?? Log.empty;
    if (oldLog === log) return;

    logs.set(node, log);
    for (let index = oldLog.firstDifference(log); index <= log.lastIndex; index++) {
      const key = `${index} ${log.termAt(index)}`;
      replicasByEntry.set(key, (replicasByEntry.get(key) ?? new Set()).add(node));
    }
  };

  return (now, before) => {
    const { node, state } = now;
    const log = logOf(state);
    recordLog(node, log);

    // Judge only the commits that a leader decides during the run.
    const { commitIndex = 0 } = state;
    if (!before || !commitsAsLeader(now, before)) return undefined;
    if (commitIndex <= (before.state.commitIndex ?? 0)) return undefined;

    // Skip a discarded entry: without its term, we can't tell which other nodes have stored it.
    if (commitIndex < log.lastIncludedIndex) return undefined;

    const findReplicas = (index: number) => {
      const replicas = new Set(replicasByEntry.get(`${index} ${log.termAt(index)}`));
      for (const [id, otherLog] of logs) {
        if (otherLog.lastIncludedIndex >= index) replicas.add(id);
      }
      return replicas;
    };
    const configurations = listStepConfigurations(now, before);
    const problem = describeProblem({ leader: state, commitIndex, configurations, findReplicas });
    return problem === undefined
      ? undefined
      : [problem, `${node} commits up to index ${commitIndex}`];
  };
}

/** True if, in some configuration of the step, every quorum contains one of these replicas. */
const isInEveryQuorum = ({ configurations }: Commit, replicas: ReadonlySet<NodeId>): boolean =>
  configurations.some((groups) => intersectsEveryQuorum(groups, replicas));

/**
 * Says how many voters have stored the entry that a leader commits. Nonvoters, and other entries at
 * that index, don't count.
 */
function describeReplicaCount(
  { leader, configurations }: Commit,
  replicas: ReadonlySet<NodeId>,
): string {
  // Prefer a joint configuration, because a leader may leave it in the step that commits it.
  const groups = configurations.find(({ length }) => length > 1) ?? groupsOf(leader);
  const share = describeVoterCount(groups, leader.configuration ? 'voters' : 'nodes', replicas);
  return `${share} ever stored the entry that ${leader.id} has at index ${leader.commitIndex}`;
}

/** Objects to a commit unless more than half of each group of voters has stored the entry. */
export const watchMajorityOfLogs = (): Watch =>
  watchCommits((commit) => {
    const replicas = commit.findReplicas(commit.commitIndex);
    if (commit.configurations.some((groups) => isMajority(groups, replicas))) return undefined;
    return describeReplicaCount(commit, replicas);
  });

/**
 * Invariant: each committed entry was stored by some node of every quorum (§5.3). By Log Matching,
 * it suffices to check the entry at commitIndex.
 */
export const commitNeedsMajority = everyStep({
  name: 'A committed entry is stored',
  paper: '§5.3, Fig. 2 Leaders 4',
  says: 'A leader commits an entry only when enough nodes have stored the entry that every quorum includes at least one of them.',
  watch: () =>
    watchCommits((commit) => {
      const replicas = commit.findReplicas(commit.commitIndex);
      if (isInEveryQuorum(commit, replicas)) return undefined;
      return describeReplicaCount(commit, replicas);
    }),
});

/**
 * The paper requires more than half. With fixed members, exactly half is still safe, because it
 * intersects every quorum that can elect a leader.
 */
export const halfDoesNotCommit = everyStep({
  name: 'A commit needs more than half',
  paper: '§5.3, Fig. 2 Leaders 4',
  says: 'In a cluster of even size, a leader does not commit an entry that exactly half of the nodes have stored.',
  watch() {
    const checkCommit = watchCommits((commit) => {
      const replicas = commit.findReplicas(commit.commitIndex);
      const isExactlyHalf =
        isInEveryQuorum(commit, replicas) && !isMajority(groupsOf(commit.leader), replicas);
      return isExactlyHalf ? describeReplicaCount(commit, replicas) : undefined;
    });

    // The check is off for the rest of a run once a group has an odd size, or the voters change.
    let isFixedAndEven = true;

    return (now, before) => {
      if (!isFixedAndEven) return undefined;

      const { state } = now;
      const previous = before?.state ?? state;
      const isEven = groupsOf(state).every((group) => group.length % 2 === 0);
      isFixedAndEven = isEven && hasSameVoters(previous, state);
      return isFixedAndEven ? checkCommit(now, before) : undefined;
    };
  },
});

const hasSameVoters = (before: NodeState, after: NodeState): boolean =>
  before.configuration === after.configuration ||
  isSameConfiguration(groupsOf(before), groupsOf(after));

/**
 * Invariant: no entry of an earlier term is committed just because a majority has it (§5.4.2).
 * Figure 8 shows how it can be lost.
 */
export const commitNeedsOwnTerm = everyStep({
  name: 'A leader commits by an entry of its own term',
  paper: '§5.4.2, Fig. 2 Leaders 4',
  says: 'A leader commits entries from older terms only by committing an entry from its current term.',
  watch() {
    /** The current commitIndex of each node. */
    const commitIndexes = new Map<NodeId, number>();
    /**
     * The highest commitIndex of the leaders that each node has heard from. It may commit that far
     * later, even as a leader.
     */
    const heardCommitIndexes = new Map<NodeId, number>();

    const checkCommit = watchCommits((commit) => {
      if (commit.commitIndex <= (heardCommitIndexes.get(commit.leader.id) ?? 0)) return undefined;
      return describeUnsafeCommit(commit);
    });

    return (now, before) => {
      const { node, state, event, restarted } = now;
      commitIndexes.set(node, state.commitIndex ?? 0);
      if (restarted) heardCommitIndexes.delete(node);
      if (event?.type === 'AppendEntries' && 'from' in event) {
        const senderCommitIndex = commitIndexes.get(event.from) ?? 0;
        heardCommitIndexes.set(
          node,
          Math.max(heardCommitIndexes.get(node) ?? 0, senderCommitIndex),
        );
      }
      return checkCommit(now, before);
    };
  },
});

/** Says why the entry's replicas don't justify the commit (§5.4.2). Undefined if they do. */
function describeUnsafeCommit(commit: Commit): string | undefined {
  const { leader, commitIndex, findReplicas } = commit;
  const { id, currentTerm } = leader;
  const log = logOf(leader);

  // An entry that every voter stores is safe to commit, because nothing can replace it (§5.4.2).
  const replicas = findReplicas(commitIndex);
  const isOnEveryVoter = groupsOf(leader).every((group) =>
    group.every((voter) => replicas.has(voter)),
  );
  if (isOnEveryVoter) return undefined;

  // An entry of the leader's term that is in every quorum also protects all entries before it.
  for (let index = log.lastIndex; index >= commitIndex; index--) {
    if (log.termAt(index) !== currentTerm) break;
    if (isInEveryQuorum(commit, findReplicas(index))) return undefined;
  }

  const term = log.termAt(commitIndex);
  return term === undefined || term === currentTerm
    ? `no entry of term ${currentTerm} at index ${commitIndex} or later is stored on a majority`
    : `${id} leads term ${currentTerm}, and its entry at index ${commitIndex} is from term ${term}`;
}

export const matchIndexOnlyGrows = everyStep({
  name: 'matchIndex only grows',
  paper: 'Fig. 2 matchIndex',
  says: 'Within its term, a leader never lowers its matchIndex for a follower.',
  breaks(now, before) {
    const { node, state } = now;
    if (!before || state.role !== 'leader' || !isLeaderInSameTerm(before.state, state)) {
      return undefined;
    }

    const oldMatchIndex = before.state.matchIndex ?? {};
    const newMatchIndex = state.matchIndex ?? {};
    if (oldMatchIndex === newMatchIndex) return undefined;

    // Compare only lasting members: a leader may forget a node that it removes, and a node that
    // rejoins starts from 0.
    const staysMember = (id: NodeId) =>
      listStepConfigurations(now, before).every((groups) => groups.flat().includes(id));
    const peer = state.peers.find(
      (id) => (newMatchIndex[id] ?? 0) < (oldMatchIndex[id] ?? 0) && staysMember(id),
    );
    if (peer === undefined) return undefined;

    const had = {
      step: before.step,
      says: `${node} has matchIndex ${oldMatchIndex[peer]} for ${peer}`,
    };
    return [had, `${node} has matchIndex ${newMatchIndex[peer] ?? 0} for ${peer}`];
  },
});

export const matchIndexStartsAtZero = everyStep({
  name: 'A new leader knows nothing yet',
  paper: 'Fig. 2 matchIndex',
  says: 'A leader begins its term without knowing what any follower stores, so matchIndex starts at 0.',
  breaks({ node, state }, before) {
    const { role, currentTerm, matchIndex = {}, peers } = state;
    if (role !== 'leader' || !before || isLeaderInSameTerm(before.state, state)) return undefined;

    const peerWithMatch = peers.find((peer) => (matchIndex[peer] ?? 0) > 0);
    if (peerWithMatch === undefined) return undefined;

    const becomes = `${node} becomes leader of term ${currentTerm}`;
    return [becomes, `${node} has matchIndex ${matchIndex[peerWithMatch]} for ${peerWithMatch}`];
  },
});

/**
 * Invariant: no matchIndex carries over from an earlier term (Fig. 2). Only the step that wins an
 * election needs checking.
 */
export const matchIndexIsReset = everyStep({
  name: 'matchIndex starts over in each term',
  paper: 'Fig. 2 Volatile state on leaders',
  says: 'A leader does not reuse matchIndex values from an earlier term, because another leader might have replaced entries since then.',
  breaks({ node, state }, before) {
    const { role, currentTerm, matchIndex = {}, peers } = state;
    if (role !== 'leader' || !before || isLeaderInSameTerm(before.state, state)) return undefined;

    const oldMatchIndex = before.state.matchIndex ?? {};
    const peerWithOldMatch = peers.find(
      (id) => (oldMatchIndex[id] ?? 0) > 0 && matchIndex[id] === oldMatchIndex[id],
    );
    if (peerWithOldMatch === undefined) return undefined;

    const becomes = `${node} becomes leader of term ${currentTerm}`;
    return [
      becomes,
      `${node} keeps matchIndex ${oldMatchIndex[peerWithOldMatch]} for ${peerWithOldMatch} from an earlier term`,
    ];
  },
});

/**
 * Invariant: a reply to an RPC of an earlier term never raises matchIndex. Either log may have been
 * truncated since then.
 */
export const staleRepliesAreIgnored = everyStep({
  name: 'A reply counts only in the term of its request',
  paper: '§5.1, §5.3, Fig. 2 matchIndex',
  says: 'A reply to a request that the leader sent in an earlier term does not tell the leader what the follower stores now.',
  needsHistory: true,
  breaks: unlessCrashed(({ event, received, state }, before) => {
    if (event?.type !== 'AppendEntriesReply' || !received?.asked) return undefined;

    // `asked` is this node's own state when it sent the request.
    const requester = received.asked;
    if (termOf(requester) >= termOf(before)) return undefined;

    const follower = received.sender.id;
    const oldMatchIndex = before.matchIndex?.[follower] ?? 0;
    const newMatchIndex = state.matchIndex?.[follower] ?? 0;
    if (newMatchIndex <= oldMatchIndex || state.role !== 'leader') return undefined;

    return [
      `${state.id} receives ${follower}'s reply to a message that ${state.id} sent while it was in term ${termOf(requester)}`,
      `${state.id} leads term ${termOf(state)} and sets matchIndex to ${newMatchIndex} for ${follower}`,
    ];
  }),
});
