// Checks a leader's replication state (nextIndex and matchIndex) and its commit rule.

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

/** Invariant: within a term, a follower's log matches its leader's up to matchIndex (Fig. 2). Checked whenever either side changes. */
export const matchIndexIsReplicated = everyStep({
  name: 'matchIndex is true',
  paper: '§5.3, Fig. 2 matchIndex',
  says: 'A follower stores everything that its leader counts as stored by it.',
  watch() {
    const latest = new Map<NodeId, NodeStep>();
    /** Each leader's matchIndex when it was elected. It is left to `matchIndexStartsAtZero` and `matchIndexIsReset`. */
    const initialMatchIndex = new Map<NodeId, NodeState['matchIndex']>();
    const checkMatchIndex = (
      leader: NodeStep,
      follower: NodeId,
      oldFollowerLog?: Log,
    ): Contradiction | undefined => {
      const { state } = leader;
      const matchIndex = state.matchIndex?.[follower] ?? 0;
      if (matchIndex === initialMatchIndex.get(state.id)?.[follower]) return undefined;
      const followerStep = latest.get(follower);
      // Skip a follower in a newer term, whose new leader may have truncated its log.
      if (
        matchIndex === 0 ||
        !followerStep ||
        (followerStep.state.currentTerm ?? 0) > (state.currentTerm ?? 0)
      ) {
        return undefined;
      }
      // By Log Matching, comparing the terms at matchIndex covers all entries before it. A compacted index can't be compared.
      const leaderLog = logOf(state);
      const followerLog = logOf(followerStep.state);
      const isCompacted =
        matchIndex < Math.max(leaderLog.lastIncludedIndex, followerLog.lastIncludedIndex) &&
        matchIndex <= Math.min(leaderLog.lastIndex, followerLog.lastIndex);
      const term = followerLog.termAt(matchIndex);
      if (isCompacted || (term !== undefined && leaderLog.termAt(matchIndex) === term)) {
        return undefined;
      }
      const says = `${state.id} counts ${follower} as storing its log up to ${matchIndex}`;
      const counts = { step: leader.step, says };
      const leaderEntryTerm = leaderLog.termAt(matchIndex);
      const instead =
        leaderEntryTerm === undefined ? 'has none' : `has one of term ${leaderEntryTerm}`;
      const holds =
        matchIndex > followerLog.lastIndex
          ? `the log of ${follower} ends at ${followerLog.lastIndex}`
          : `${follower} stores an entry${term === undefined ? '' : ` of term ${term}`} at ${matchIndex}, where ${state.id} ${instead}`;
      // If the follower has just truncated its log, the mistake is the follower's, although the property is about the leader.
      const hasTruncated =
        oldFollowerLog && oldFollowerLog.firstDifference(followerLog) <= oldFollowerLog.lastIndex;
      const deletes = hasTruncated ? `${follower} deletes entries, so ` : '';
      const stores = { step: followerStep.step, says: deletes + holds };
      return leader.step <= followerStep.step ? [counts, stores.says] : [stores, counts.says];
    };
    return (now, before) => {
      const { node, state } = now;
      latest.set(node, now);
      if (before && !isLeaderInSameTerm(before.state, state)) {
        initialMatchIndex.set(node, state.matchIndex);
      }
      const pairsAsLeader =
        state.role === 'leader' && before?.state.matchIndex !== state.matchIndex
          ? state.peers.map((peer) => [now, peer] as const)
          : [];
      const leaders = before?.state.log === state.log ? [] : [...latest.values()];
      const pairsAsFollower = leaders
        .filter((other) => other.state.role === 'leader')
        .filter((other) => other.state.currentTerm === state.currentTerm)
        .map((leader) => [leader, node] as const);
      for (const [leader, follower] of [...pairsAsLeader, ...pairsAsFollower]) {
        const old = follower === node && now.event && before ? logOf(before.state) : undefined;
        const found = checkMatchIndex(leader, follower, old);
        if (found) return found;
      }
      return undefined;
    };
  },
});

export const nextIndexAfterMatchIndex = everyStep({
  name: 'nextIndex is after matchIndex',
  paper: '§5.3, Fig. 2 nextIndex; our own addition',
  says: 'A leader need not send again what it knows to be stored, so nextIndex stays above matchIndex, and above 0.',
  breaks({ node, state: { role, peers, nextIndex, matchIndex } }) {
    if (role !== 'leader' || !nextIndex || !matchIndex) return undefined;
    const peer = peers.find((id) => (nextIndex[id] ?? Infinity) <= (matchIndex[id] ?? 0));
    if (peer === undefined) return undefined;
    const counts = `${node} has matchIndex ${matchIndex[peer] ?? 0} for ${peer}`;
    return [counts, `${node} has nextIndex ${nextIndex[peer]} for ${peer}`];
  },
});

export const acknowledgmentsAdvanceNextIndex = everyStep({
  name: 'An acknowledgment moves nextIndex on',
  paper: '§5.3, Fig. 2 Leaders 3',
  says: 'When a leader learns that a follower stores more, it sends the entries after that next. Otherwise, it would send them forever.',
  breaks({ node, state }, before) {
    const { role, peers, nextIndex = {}, matchIndex = {} } = state;
    const oldMatchIndex = before?.state.matchIndex;
    if (
      role !== 'leader' ||
      !before ||
      !isLeaderInSameTerm(before.state, state) ||
      oldMatchIndex === matchIndex
    ) {
      return undefined;
    }
    const peer = peers.find((id) => {
      const index = matchIndex[id] ?? 0;
      return index > (oldMatchIndex?.[id] ?? 0) && (nextIndex[id] ?? Infinity) <= index;
    });
    if (peer === undefined) return undefined;
    const learns = `${node} raises its matchIndex for ${peer} to ${matchIndex[peer]}`;
    const has = nextIndex[peer] === before.state.nextIndex?.[peer] ? 'still has' : 'now has';
    return [learns, `${node} ${has} nextIndex ${nextIndex[peer]} for ${peer}`];
  },
});

type QuorumTest = (replicas: ReadonlySet<NodeId>) => boolean;
type StoredBy = (index: number) => ReadonlySet<NodeId>;

/** Tracks which nodes have ever stored each entry, and calls `judge` whenever a leader advances its commitIndex. */
function watchCommits(
  judge: (
    leader: NodeState,
    log: Log,
    storedBy: StoredBy,
    intersectsQuorums: QuorumTest,
    configurations: readonly Configuration[],
  ) => string | undefined,
): Watch {
  const logs = new Map<NodeId, Log>();
  const replicas = new Map<string, Set<NodeId>>();
  return (now, before) => {
    const { node, state } = now;
    const log = logOf(state);
    const oldLog = logs.get(node) ?? Log.empty;
    if (oldLog !== log) {
      logs.set(node, log);
      for (let index = oldLog.firstDifference(log); index <= log.lastIndex; index++) {
        const key = `${index} ${log.termAt(index)}`;
        replicas.set(key, (replicas.get(key) ?? new Set()).add(node));
      }
    }
    const { commitIndex = 0 } = state;
    // Judge only the commits that a leader decides during the run.
    if (
      !before ||
      !commitsAsLeader(now, before) ||
      commitIndex <= (before.state.commitIndex ?? 0)
    ) {
      return undefined;
    }
    // Skip a discarded entry: without its term, we can't tell which other nodes have stored it.
    if (commitIndex < log.lastIncludedIndex) return undefined;
    const storedBy = (index: number) => {
      const holders = new Set(replicas.get(`${index} ${log.termAt(index)}`));
      for (const [id, other] of logs) if (other.lastIncludedIndex >= index) holders.add(id);
      return holders;
    };
    const groups = listStepConfigurations(now, before);
    const says = judge(
      state,
      log,
      storedBy,
      (holders) => groups.some((each) => intersectsEveryQuorum(each, holders)),
      groups,
    );
    return says === undefined ? undefined : [says, `${node} commits up to ${commitIndex}`];
  };
}

/** How many voters have stored the entry that a leader commits. Other nodes, and other entries at that index, don't count. */
function sayReplicaCount(
  leader: NodeState,
  replicas: ReadonlySet<NodeId>,
  configurations: readonly Configuration[],
): string {
  // Prefer a joint configuration, because a leader may leave it in the step that commits it.
  const groups = configurations.find(({ length }) => length > 1) ?? groupsOf(leader);
  const share = describeVoterCount(groups, leader.configuration ? 'voters' : 'nodes', replicas);
  return `${share} ever stored the entry that ${leader.id} has at ${leader.commitIndex}`;
}

/** Objects to a commit unless more than half of each group of voters has stored the entry. */
export const watchMajorityOfLogs = (): Watch =>
  watchCommits((leader, log, storedBy, intersectsQuorums, configurations) => {
    const replicas = storedBy(leader.commitIndex ?? 0);
    return configurations.some((groups) => isMajority(groups, replicas))
      ? undefined
      : sayReplicaCount(leader, replicas, configurations);
  });

/** Invariant: each committed entry was stored by some node of every quorum (§5.3). By Log Matching, checking the last suffices. */
export const commitNeedsMajority = everyStep({
  name: 'A committed entry is stored',
  paper: '§5.3, Fig. 2 Leaders 4',
  says: 'A leader commits an entry only when every quorum contains a node that has stored it.',
  watch: () =>
    watchCommits((leader, log, storedBy, intersectsQuorums, configurations) => {
      const { commitIndex = 0 } = leader;
      const replicas = storedBy(commitIndex);
      if (intersectsQuorums(replicas)) return undefined;
      return sayReplicaCount(leader, replicas, configurations);
    }),
});

/**
 * The paper requires more than half. With fixed members, exactly half is still safe, because it intersects every quorum that can
 * elect a leader.
 */
export const halfDoesNotCommit = everyStep({
  name: 'A commit needs more than half',
  paper: '§5.3, Fig. 2 Leaders 4',
  says: 'In a cluster of even size, a leader does not commit an entry that exactly half of the nodes have stored.',
  watch() {
    const watch = watchCommits((leader, log, storedBy, intersectsQuorums, configurations) => {
      const { commitIndex = 0 } = leader;
      const replicas = storedBy(commitIndex);
      if (!intersectsQuorums(replicas) || isMajority(groupsOf(leader), replicas)) return undefined;
      return sayReplicaCount(leader, replicas, configurations);
    });
    let isFixedAndEven = true;
    return (now, before) => {
      if (!isFixedAndEven) return undefined;
      const { state } = now;
      const previous = before?.state ?? state;
      isFixedAndEven =
        groupsOf(state).every((group) => group.length % 2 === 0) &&
        (previous.configuration === state.configuration ||
          isSameConfiguration(groupsOf(previous), groupsOf(state)));
      return isFixedAndEven ? watch(now, before) : undefined;
    };
  },
});

/** Invariant: no entry of an earlier term is committed just because a majority has it (§5.4.2). Figure 8 shows how it can be lost. */
export const commitNeedsOwnTerm = everyStep({
  name: 'A leader commits by an entry of its own term',
  paper: '§5.4.2, Fig. 2 Leaders 4',
  says: 'Entries of older terms are committed only together with one of the current term.',
  watch() {
    const commitIndexes = new Map<NodeId, number>();
    /** The highest commitIndex of the leaders that each node has heard from. It may commit that far later, even as a leader. */
    const heardCommitIndex = new Map<NodeId, number>();
    const watch = watchCommits((leader, log, storedBy, intersectsQuorums) => {
      const { id, commitIndex = 0, currentTerm } = leader;
      if (commitIndex <= (heardCommitIndex.get(id) ?? 0)) return undefined;
      // An entry that every voter stores is safe to commit, because nothing can replace it (§5.4.2).
      const replicas = storedBy(commitIndex);
      if (groupsOf(leader).every((group) => group.every((id) => replicas.has(id)))) {
        return undefined;
      }
      for (let index = log.lastIndex; index >= commitIndex; index--) {
        if (log.termAt(index) !== currentTerm) break;
        if (intersectsQuorums(storedBy(index))) return undefined;
      }
      const term = log.termAt(commitIndex);
      return term === undefined || term === currentTerm
        ? `no entry of term ${currentTerm} at index ${commitIndex} or later is on a majority`
        : `${id} leads term ${currentTerm}, and its entry at index ${commitIndex} is from term ${term}`;
    });
    return (now, before) => {
      const { node, state, event, restarted } = now;
      commitIndexes.set(node, state.commitIndex ?? 0);
      if (restarted) heardCommitIndex.delete(node);
      if (event?.type === 'AppendEntries' && 'from' in event) {
        heardCommitIndex.set(
          node,
          Math.max(heardCommitIndex.get(node) ?? 0, commitIndexes.get(event.from) ?? 0),
        );
      }
      return watch(now, before);
    };
  },
});

export const matchIndexOnlyGrows = everyStep({
  name: 'matchIndex only grows',
  paper: 'Fig. 2 matchIndex',
  says: 'While it leads a term, a leader never forgets how much a follower stores.',
  breaks(now, before) {
    const { node, state } = now;
    if (!before || state.role !== 'leader' || !isLeaderInSameTerm(before.state, state)) {
      return undefined;
    }
    const oldMatchIndex = before.state.matchIndex ?? {};
    const newMatchIndex = state.matchIndex ?? {};
    if (oldMatchIndex === newMatchIndex) return undefined;
    // Compare only lasting members: a leader may forget a node that it removes, and a node that rejoins starts from 0.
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
  says: 'A leader begins its term without knowing what any follower stores.',
  breaks({ node, state }, before) {
    const { role, currentTerm, matchIndex = {}, peers } = state;
    if (role !== 'leader' || !before || isLeaderInSameTerm(before.state, state)) return undefined;
    const peerWithMatch = peers.find((peer) => (matchIndex[peer] ?? 0) > 0);
    if (peerWithMatch === undefined) return undefined;
    const becomes = `${node} becomes leader of term ${currentTerm}`;
    return [becomes, `${node} has matchIndex ${matchIndex[peerWithMatch]} for ${peerWithMatch}`];
  },
});

/** Invariant: no matchIndex carries over from an earlier term (Fig. 2). Only the step that wins an election needs checking. */
export const matchIndexIsReset = everyStep({
  name: 'matchIndex starts over in each term',
  paper: 'Fig. 2 Volatile state on leaders',
  says: 'A leader does not trust what it knew in an earlier term, because another leader may have replaced those entries.',
  breaks({ node, state }, before) {
    const { role, currentTerm, matchIndex = {}, peers } = state;
    if (role !== 'leader' || !before || isLeaderInSameTerm(before.state, state)) return undefined;
    const old = before.state.matchIndex ?? {};
    const peerWithOldMatch = peers.find((id) => (old[id] ?? 0) > 0 && matchIndex[id] === old[id]);
    if (peerWithOldMatch === undefined) return undefined;
    const becomes = `${node} becomes leader of term ${currentTerm}`;
    return [
      becomes,
      `${node} keeps matchIndex ${old[peerWithOldMatch]} for ${peerWithOldMatch} from an earlier term`,
    ];
  },
});

/** Invariant: a reply to an RPC of an earlier term never raises matchIndex. Either log may have been truncated since then. */
export const staleRepliesAreIgnored = everyStep({
  name: 'A reply counts only in the term of its request',
  paper: '§5.1, §5.3, Fig. 2 matchIndex',
  says: 'A leader learns nothing about a log from a reply to something that it sent in an earlier term.',
  needsHistory: true,
  breaks: unlessCrashed(({ event, received, state }, before) => {
    const requester = received?.asked;
    if (!requester || event?.type !== 'AppendEntriesReply' || termOf(requester) >= termOf(before)) {
      return undefined;
    }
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
