// Checks membership changes (§6, thesis §4), during which two disjoint quorums must never be able to decide independently.

import { configurationOf, snapshotOf } from '../../meaning/fields.ts';
import { successOf } from '../../meaning/messages.ts';
import type { Configuration } from '../../node/log.ts';
import type { NodeId, NodeState, Snapshot } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { Log, logOf } from '../../node/log.ts';
import { formatValue, formatVoters } from '../../trace/format-values.ts';
import { watchMajorityOfLogs } from './leader.ts';
import type { Contradiction, NodeStep } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import {
  isSafeTransition,
  isQuorumInStep,
  isMajority,
  isSameConfiguration,
  reportMissingQuorum,
} from '../quorums.ts';
import {
  commitsAsLeader,
  isLeaderInSameTerm,
  formatLogEnd,
  TransferTargets,
  messageTermOf,
  termOf,
} from '../steps.ts';

/**
 * The latest configuration in a log up to `upTo`, or else the snapshot's, with its index. A log may keep entries that its snapshot
 * covers. If such an entry after `upTo` is a configuration, the snapshot's configuration is too new, and none is returned.
 */
function findLatestConfiguration(
  log: Log,
  snapshot: Snapshot | null | undefined,
  upTo = log.lastIndex,
) {
  for (let index = upTo; index > log.lastIncludedIndex; index--) {
    const configuration = configurationOf(log.entryAt(index));
    if (configuration) return { index, configuration };
  }
  const laterEntries = log.entriesFrom(upTo + 1, (snapshot?.lastIncludedIndex ?? 0) - upTo);
  const isNewer = laterEntries.some(configurationOf);
  return {
    index: log.lastIncludedIndex,
    configuration: isNewer ? undefined : configurationOf(snapshot),
  };
}

/** Invariant: a node uses the latest configuration in its log (§6). So it falls back to an earlier one if that entry is truncated. */
export const configurationIsLatest = everyStep({
  name: 'The latest configuration is in force',
  paper: '§6, thesis §4.1',
  says: 'A node uses the latest configuration in its log, committed or not.',
  watch() {
    /** The voters with which each node started. They count until its log or its snapshot has others. */
    const initialVoters = new Map<NodeId, Configuration>();
    return ({ node, state, lost }, before) => {
      const { configuration, log, snapshot } = state;
      // Skip a step that ends in a crash, since it shows only what is on disk.
      if (!configuration || lost) return undefined;
      if (!before) initialVoters.set(node, configuration);
      const previous = before?.lost ? undefined : before?.state;
      if (
        previous?.configuration === configuration &&
        previous.log === log &&
        previous.snapshot === snapshot
      ) {
        return undefined;
      }
      const expected =
        findLatestConfiguration(logOf(state), snapshot).configuration ?? initialVoters.get(node);
      if (!expected || isSameConfiguration(expected, configuration)) return undefined;
      return [
        `${node} stores the voters ${formatVoters(expected)}`,
        `${node} uses the voters ${formatVoters(configuration)}`,
      ];
    };
  },
});

/** Calls `judge` for each configuration entry that a leader appends. It returns what is wrong with the entry, if anything. */
const checkAppendedConfigurations =
  (
    judge: (
      leader: NodeState,
      log: Log,
      index: number,
      next: Configuration,
      previous: Configuration | undefined,
    ) => string | undefined,
  ) =>
  ({ node, state, event }: NodeStep, before: NodeStep | undefined) => {
    if (!before || state.role !== 'leader' || !event) return undefined;
    const log = logOf(state);
    const { lastIndex: oldEnd } = logOf(before.state);
    // Fall back on the configuration before the step, unless a sole voter has appended entries and already discarded them.
    const oldConfiguration =
      log.lastIncludedIndex <= oldEnd ? before.state.configuration : undefined;
    for (let index = oldEnd + 1; index <= log.lastIndex; index++) {
      const configuration = configurationOf(log.entryAt(index));
      if (!configuration) continue;
      const previous =
        findLatestConfiguration(log, state.snapshot, index - 1).configuration ?? oldConfiguration;
      const problem = judge(state, log, index, configuration, previous);
      if (problem === undefined) continue;
      return [
        problem,
        `${node} appends the voters ${formatVoters(configuration)} at ${index}`,
      ] as const;
    }
    return undefined;
  };

/**
 * Invariant: a leader begins a change only after the last one is committed (thesis §4.1). Quorums two changes apart may be
 * disjoint.
 */
export const oneChangeAtATime = everyStep({
  name: 'One change at a time',
  paper: '§6, thesis §4.1; the correction of 2015',
  says: 'A leader appends a configuration only after the previous one is committed. To change one voter at once, it also needs a committed entry of its own term.',
  breaks: checkAppendedConfigurations((leader, log, index, next, previous) => {
    const { id, commitIndex = 0, currentTerm, snapshot } = leader;
    const lastCommit = Math.min(commitIndex, index - 1);
    const previousChange = findLatestConfiguration(log, snapshot, index - 1);
    if (previousChange.index > lastCommit) {
      return `${id} does not know that the configuration at ${previousChange.index} is committed`;
    }
    // Joint consensus needs no entry of the leader's term: two rival joint configurations both need a majority of the old voters.
    const isJoint = next.length > 1 || (previous?.length ?? 0) > 1;
    if (isJoint || log.termAt(lastCommit) === currentTerm) return undefined;
    return `${id} leads term ${currentTerm} and is at commitIndex ${lastCommit}, before any entry of that term`;
  }),
});

/** Invariant: the quorums of consecutive configurations intersect (§6, thesis §4.1), so they can't decide independently. */
export const changesOverlap = everyStep({
  name: 'Old and new voters overlap',
  paper: '§6, thesis §4.1, §4.3, Fig. 4.2, Fig. 4.3',
  says: 'A configuration differs from the previous one by at most one voter, or is joint and has the previous one as its old voters. After a joint configuration come its new voters alone.',
  breaks: checkAppendedConfigurations((leader, log, index, next, previous) =>
    previous && !isSafeTransition(previous, next)
      ? `the voters were ${previous.length > 1 ? 'the joint groups ' : ''}${formatVoters(previous)}`
      : undefined,
  ),
});

export const leaderStaysUntilRemoved = everyStep({
  name: 'A leader stays until its removal is committed',
  paper: '§6, thesis §4.2.2',
  says: 'A leader that has removed itself leads until that configuration is committed.',
  watch() {
    /** By leader: the nodes that have accepted a request since its latest heartbeat, and those in the interval before. */
    const contacts = new Map<NodeId, readonly [Set<NodeId>, Set<NodeId>]>();
    return ({ node, state, event }, before) => {
      if (!isLeaderInSameTerm(before?.state, state)) {
        contacts.delete(node);
        return undefined;
      }
      const [sinceHeartbeat, lastInterval] = contacts.get(node) ?? [
        new Set<NodeId>(),
        new Set<NodeId>(),
      ];
      // Only a successful reply counts as contact, because designs differ on votes and rejections.
      const accepts = event && isMessage(event) && successOf(event) === true;
      if (accepts && messageTermOf(event, state) === termOf(state)) sinceHeartbeat.add(event.from);
      const isHeartbeat = event?.type === 'HeartbeatTimeout';
      contacts.set(
        node,
        isHeartbeat ? [new Set(), sinceHeartbeat] : [sinceHeartbeat, lastInterval],
      );
      const { configuration, commitIndex = 0 } = state;
      if (!configuration || state.role === 'leader' || !event) return undefined;
      // A leader that has lost its quorum may step down (CheckQuorum, thesis §6.2). These two timers measure an election timeout
      // by themselves, however few heartbeats it has sent meanwhile.
      if (event.type === 'ElectionTimeout' || event.type === 'ContactTimeout') return undefined;
      if (
        isHeartbeat &&
        !isMajority(configuration, new Set([...sinceHeartbeat, ...lastInterval]))
      ) {
        return undefined;
      }
      const latest = findLatestConfiguration(logOf(state), state.snapshot);
      // A leader that is a voter may step down at any time.
      if (configuration.flat().includes(node) || latest.index <= commitIndex) return undefined;
      return [
        `${node} stores the voters ${formatVoters(configuration)} at ${latest.index}`,
        `${node} steps down with commitIndex ${commitIndex}`,
      ];
    };
  },
});

/** How many heartbeats a removed leader may still send: enough for a leadership transfer (thesis §4.2.2). */
const heartbeatsToLeave = 12;

export const removedLeaderLeaves = everyStep({
  name: 'A removed leader steps down',
  paper: '§6, thesis §4.2.2',
  says: 'A leader steps down once a configuration without it is committed.',
  watch() {
    const heartbeats = new Map<string, number>();
    return unlessCrashed(({ node, state, event }) => {
      const { role, configuration, currentTerm, lastApplied = 0 } = state;
      if (event?.type !== 'HeartbeatTimeout' || role !== 'leader') return undefined;
      if (!configuration || configuration.flat().includes(node)) return undefined;
      // Start counting only once the leader has applied its removal, since it may not notice earlier.
      if (findLatestConfiguration(logOf(state), state.snapshot).index > lastApplied) {
        return undefined;
      }
      const count = (heartbeats.get(`${node} ${currentTerm}`) ?? 0) + 1;
      heartbeats.set(`${node} ${currentTerm}`, count);
      if (count < heartbeatsToLeave) return undefined;
      return [
        `${node} committed the voters ${formatVoters(configuration)} at least ${count} heartbeats ago`,
        `${node} still leads`,
      ];
    });
  },
});

/** Invariant: a snapshot holds the configuration as of its last index (§7). A later one may still be truncated from the log. */
export const snapshotHoldsMembers = everyStep({
  name: 'A snapshot holds the members of the cluster',
  paper: '§7, thesis §5.1',
  says: 'A snapshot holds the latest configuration up to its last index, and no later one.',
  watch() {
    /** The configuration at the end of each snapshot, by index and term, to check the nodes that only receive the snapshot. */
    const votersByEnd = new Map<string, Configuration>();
    return ({ node, state, lost }, before) => {
      const snapshot = snapshotOf(state);
      if (!snapshot || !before || lost || before.state.snapshot === snapshot) return undefined;
      const { lastIncludedIndex: upTo, lastIncludedTerm, configuration } = snapshot;
      const log = logOf(before.state);
      const end = `${upTo} ${lastIncludedTerm}`;
      const expected =
        log.termAt(upTo) === lastIncludedTerm
          ? findLatestConfiguration(log, before.state.snapshot, upTo).configuration
          : votersByEnd.get(end);
      if (!state.configuration || !expected) return undefined;
      votersByEnd.set(end, expected);
      if (configuration && isSameConfiguration(expected, configuration)) return undefined;
      const holds = configuration ? formatVoters(configuration) : formatValue(null);
      return [
        `the voters up to ${upTo} are ${formatVoters(expected)}`,
        `${node} has a snapshot up to ${upTo} with the voters ${holds}`,
      ];
    };
  },
});

export const newVotersHaveCaughtUp = everyStep({
  name: 'A new voter has caught up',
  paper: 'thesis §4.2.1',
  says: 'A leader gives a node a vote only once that node stores what was in the log when the leader was asked to add it.',
  watch() {
    const logs = new Map<NodeId, Log>();
    /** By leader, term, and new voter: the leader's log at the first request. `hasCaughtUp` stays true even after a truncation. */
    const addRequests = new Map<string, { voter: NodeId; goalLog: Log; hasCaughtUp?: boolean }>();
    const judge = checkAppendedConfigurations(
      ({ id, currentTerm }, log, index, next, previous = next) => {
        const voters = previous.flat();
        for (const voter of next.flat()) {
          const { goalLog, hasCaughtUp } = addRequests.get(`${id} ${currentTerm} ${voter}`) ?? {};
          addRequests.delete(`${id} ${currentTerm} ${voter}`);
          if (!goalLog || hasCaughtUp || voters.includes(voter) || voter === id) continue;
          const voterLog = logs.get(voter) ?? Log.empty;
          return `the log of ${id} ended at ${formatLogEnd(goalLog)} when it was asked to add ${voter}, whose log now ends at ${formatLogEnd(voterLog)}`;
        }
        return undefined;
      },
    );
    return (now, before) => {
      const { node, state, event } = now;
      logs.set(node, logOf(state));
      const voters = before && event && 'voters' in event ? event.voters : [];
      for (const voter of voters) {
        const key = `${node} ${state.currentTerm} ${voter}`;
        addRequests.set(
          key,
          addRequests.get(key) ?? { voter, goalLog: logOf(before?.state ?? state) },
        );
      }
      for (const each of addRequests.values()) {
        const { lastIndex, lastTerm } = each.goalLog;
        each.hasCaughtUp ||= (logs.get(each.voter) ?? Log.empty).mayHold(lastIndex, lastTerm);
      }
      return judge(now, before);
    };
  },
});

export const candidatesDoNotDisruptLeader = everyStep({
  name: 'A leader is not disturbed',
  paper: '§6, thesis §4.2.3',
  says: 'A node that leads, or hears from a leader, adopts no newer term from a candidate, unless that leader asked for the election.',
  needsHistory: true,
  watch() {
    const successors = new TransferTargets();
    return (now, before) => {
      successors.see(now, before);
      const { node, state, event, received, contact, isRunning } = now;
      const previous = before?.state;
      if (!received || event?.type !== 'RequestVote') return undefined;
      // If the node has no field `hearsLeader`, we infer it from its timers, unless it may be measuring the time with a heartbeat
      // timer.
      const hears = previous?.hearsLeader ?? (contact?.follows && !isRunning?.('heartbeat'));
      if (
        !previous ||
        !(hears || previous.role === 'leader') ||
        previous.currentTerm === state.currentTerm
      ) {
        return undefined;
      }
      if (successors.has(received.sender.id, termOf(received.sender) - 1)) return undefined;
      const does = previous.role === 'leader' ? 'leads' : 'hears from the leader of';
      // After a restart, a node only assumes that there is a leader.
      const knowsNoLeader =
        previous.role !== 'leader' && 'leaderId' in previous && !previous.leaderId;
      return [
        knowsNoLeader
          ? `${node} may have heard from a leader within the last election timeout`
          : `${node} ${does} term ${formatValue(previous.currentTerm)}`,
        `${node} adopts term ${formatValue(state.currentTerm)} from a candidate`,
      ];
    };
  },
});

/** If matchIndex is an array, we can't tell which node each element belongs to. */
const hasReadableMatchIndex = ({ state }: NodeStep, before?: NodeStep): boolean =>
  !!state.matchIndex &&
  !Array.isArray(state.matchIndex) &&
  !Array.isArray(before?.state.matchIndex);

/** Invariant: a commit needs a quorum, which in joint consensus is a majority of each group (§6). */
export const commitNeedsJointQuorum = everyStep({
  name: 'Every group of voters commits',
  paper: '§6, thesis §4.1, §4.3',
  says: 'A leader commits an entry only when it knows that a majority of each group of voters has stored it.',
  watch() {
    // If we can't read the leader's matchIndex, we count the logs that have stored the entry. The leader can't know of more
    // replicas than exist.
    const checkQuorumByLogs = watchMajorityOfLogs();
    return (now, before) => {
      const byLogs = checkQuorumByLogs(now, before);
      return hasReadableMatchIndex(now, before) ? checkQuorumByMatchIndex(now, before) : byLogs;
    };
  },
});

function checkQuorumByMatchIndex(
  now: NodeStep,
  before: NodeStep | undefined,
): Contradiction | undefined {
  const { node, state } = now;
  const { role, commitIndex = 0, matchIndex = {} } = state;
  if (!before || !commitsAsLeader(now, before) || commitIndex <= (before.state.commitIndex ?? 0)) {
    return undefined;
  }
  const indexes = Object.entries({ ...before.state.matchIndex, ...matchIndex });
  // A leader that resigns may reset matchIndex after it has counted, so the old values count, too.
  const resigns = role !== 'leader';
  if (resigns) indexes.push(...Object.entries(before.state.matchIndex ?? {}));
  // A leader may count a reply and forget its sender in the same step. Then assume that the sender stores everything.
  const { event } = now;
  if (event && isMessage(event) && (resigns || !(event.from in matchIndex))) {
    indexes.push([event.from, Infinity]);
  }
  const sayNotCounted = (index: number) => (others: string) =>
    `does not count ${others} as storing the entry at ${index}`;
  const replicasOf = (index: number) =>
    new Set([
      ...indexes.flatMap(([id, upTo]) => (upTo >= index ? [id] : [])),
      ...(logOf(state).lastIndex >= index ? [node] : []),
    ]);
  const {
    configuration: oldConfiguration = [],
    commitIndex: oldCommit = 0,
    snapshot,
  } = before.state;
  // The step that commits a joint configuration may also end it, but both groups have to store it first.
  const jointIndex =
    oldConfiguration.length > 1 ? findLatestConfiguration(logOf(before.state), snapshot).index : 0;
  if (
    oldCommit < jointIndex &&
    jointIndex <= commitIndex &&
    !isMajority(oldConfiguration, replicasOf(jointIndex))
  ) {
    return reportMissingQuorum(
      replicasOf(jointIndex),
      before.state,
      sayNotCounted(jointIndex),
      `commits up to ${commitIndex}`,
    );
  }
  const replicas = replicasOf(commitIndex);
  return isQuorumInStep(replicas, now, before)
    ? undefined
    : reportMissingQuorum(
        replicas,
        state,
        sayNotCounted(commitIndex),
        `commits up to ${commitIndex}`,
      );
}
