// Checks membership changes (§6, thesis §4), during which two disjoint quorums must never be able
// to decide independently. A configuration is a list of groups of voters: one group, or the old and
// the new one during joint consensus. A check sees one step of one node (`now`) and that node's
// previous step (`before`). It returns two sentences that contradict each other, or undefined if
// all is well (see ../property.ts). `lost` is set if the node crashed during the step.

import { configurationOf, snapshotOf } from '../../node-readers/fields.ts';
import { successOf } from '../../node-readers/messages.ts';
import type { Configuration } from '../../node/log.ts';
import type { NodeEvent, NodeId, NodeState, Snapshot } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { Log, logOf } from '../../node/log.ts';
import { formatValue, formatVoters } from '../../trace/format-values.ts';
import { watchMajorityOfLogs } from './leader.ts';
import type { Contradiction, NodeStep, Watch } from '../property.ts';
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
 * Finds the latest configuration entry up to index `upTo`. If the log has none, this falls back on
 * the snapshot's configuration, and gives the last discarded index as its index.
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

  // A log may keep entries that its snapshot covers, so the snapshot may reach past `upTo`. If an
  // entry in that stretch changes the voters, the snapshot doesn't show the voters at `upTo`.
  const countPastUpTo = (snapshot?.lastIncludedIndex ?? 0) - upTo;
  const isSnapshotTooNew = log.entriesFrom(upTo + 1, countPastUpTo).some(configurationOf);
  return {
    index: log.lastIncludedIndex,
    configuration: isSnapshotTooNew ? undefined : configurationOf(snapshot),
  };
}

/**
 * Invariant: a node uses the latest configuration in its log (§6). So it falls back to an earlier
 * one if that entry is truncated.
 */
export const configurationIsLatest = everyStep({
  name: 'The latest configuration is in force',
  paper: '§6, thesis §4.1',
  says: 'A node uses the latest configuration in its log, committed or not.',
  watch() {
    /**
     * The voters with which each node started. They count until its log or its snapshot has others.
     */
    const initialVoters = new Map<NodeId, Configuration>();

    return ({ node, state, lost }, before) => {
      const { configuration, log, snapshot } = state;
      // Skip a step that ends in a crash, since it shows only what is on disk.
      if (!configuration || lost) return undefined;
      if (!before) initialVoters.set(node, configuration);

      const previous = before?.lost ? undefined : before?.state;
      const isUnchanged =
        previous?.configuration === configuration &&
        previous.log === log &&
        previous.snapshot === snapshot;
      if (isUnchanged) return undefined;

      const expected =
        findLatestConfiguration(logOf(state), snapshot).configuration ?? initialVoters.get(node);
      if (!expected || isSameConfiguration(expected, configuration)) return undefined;
      return [
        `the latest configuration that ${node} stores has the voters ${formatVoters(expected)}`,
        `${node} uses the voters ${formatVoters(configuration)}`,
      ];
    };
  },
});

/** A configuration entry that a leader has just appended. */
interface ConfigurationChange {
  /** The leader's state after the step. */
  readonly leader: NodeState;
  readonly index: number;
  readonly next: Configuration;
  /** The configuration that `next` replaces, if it is known. */
  readonly previous: Configuration | undefined;
}

/**
 * Makes a check that calls `describeProblem` for each configuration entry that a leader appends.
 * That function returns undefined for an entry that is in order.
 */
function checkAppendedConfigurations(
  describeProblem: (change: ConfigurationChange) => string | undefined,
): Watch {
  return ({ node, state, event }, before) => {
    if (!before || state.role !== 'leader' || !event) return undefined;

    const log = logOf(state);
    const oldLastIndex = logOf(before.state).lastIndex;
    // Fall back on the configuration before the step, unless a sole voter has appended entries and
    // already discarded them.
    const oldConfiguration =
      log.lastIncludedIndex <= oldLastIndex ? before.state.configuration : undefined;

    for (let index = oldLastIndex + 1; index <= log.lastIndex; index++) {
      const next = configurationOf(log.entryAt(index));
      if (!next) continue;

      const previous =
        findLatestConfiguration(log, state.snapshot, index - 1).configuration ?? oldConfiguration;
      const problem = describeProblem({ leader: state, index, next, previous });
      if (problem === undefined) continue;
      return [
        problem,
        `${node} appends a configuration with voters ${formatVoters(next)} at index ${index}`,
      ];
    }
    return undefined;
  };
}

/**
 * Invariant: a leader begins a change only after the last one is committed (thesis §4.1). Quorums
 * two changes apart may be disjoint.
 */
export const oneChangeAtATime = everyStep({
  name: 'One change at a time',
  paper: '§6, thesis §4.1; the correction of 2015',
  says: 'A leader appends a configuration only after the previous one is committed. For a single-server change, the leader must also have committed an entry from its own term.',
  breaks: checkAppendedConfigurations(({ leader, index, next, previous }) => {
    const log = logOf(leader);
    const { id, commitIndex = 0, currentTerm, snapshot } = leader;
    // The step may have committed the new entry as well, but only the entries before it count.
    const lastCommit = Math.min(commitIndex, index - 1);
    const previousChange = findLatestConfiguration(log, snapshot, index - 1);
    if (previousChange.index > lastCommit) {
      return `${id} does not know that the configuration at index ${previousChange.index} is committed`;
    }

    // Joint consensus needs no entry of the leader's term: two rival joint configurations both need
    // a majority of the old voters.
    const isJoint = next.length > 1 || (previous?.length ?? 0) > 1;
    if (isJoint || log.termAt(lastCommit) === currentTerm) return undefined;
    return `${id} leads term ${currentTerm} and has not yet committed an entry from that term (commitIndex ${lastCommit})`;
  }),
});

/**
 * Invariant: the quorums of consecutive configurations intersect (§6, thesis §4.1), so they can't
 * decide independently.
 */
export const changesOverlap = everyStep({
  name: 'Old and new voters overlap',
  paper: '§6, thesis §4.1, §4.3, Fig. 4.2, Fig. 4.3',
  says: 'A leader can add or remove one voter directly. Any larger change takes two steps: first a joint configuration of the current voters and the new voters, and then a configuration of only the new voters.',
  breaks: checkAppendedConfigurations(({ next, previous }) => {
    if (!previous || isSafeTransition(previous, next)) return undefined;

    const joint = previous.length > 1 ? 'the joint groups ' : '';
    return `the previous voters were ${joint}${formatVoters(previous)}`;
  }),
});

/** The nodes that have accepted a leader's requests in its last two heartbeat intervals. */
interface RecentContacts {
  sinceHeartbeat: Set<NodeId>;
  inIntervalBefore: Set<NodeId>;
}

export const leaderStaysUntilRemoved = everyStep({
  name: 'A leader stays until its removal is committed',
  paper: '§6, thesis §4.2.2',
  says: 'A leader that removes itself from the cluster keeps leading until the new configuration is committed.',
  watch() {
    const contactsByLeader = new Map<NodeId, RecentContacts>();

    return ({ node, state, event }, before) => {
      if (!isLeaderInSameTerm(before?.state, state)) {
        contactsByLeader.delete(node);
        return undefined;
      }
      if (!event) return undefined;

      const contacts: RecentContacts = contactsByLeader.get(node) ?? {
        sinceHeartbeat: new Set(),
        inIntervalBefore: new Set(),
      };
      contactsByLeader.set(node, contacts);

      // Only a successful reply counts as contact, because designs differ on votes and rejections.
      const accepts = isMessage(event) && successOf(event) === true;
      if (accepts && messageTermOf(event, state) === termOf(state)) {
        contacts.sinceHeartbeat.add(event.from);
      }

      const { configuration, commitIndex = 0 } = state;
      const stepsDown = state.role !== 'leader';
      // Decide this first, because a heartbeat makes us forget the older interval.
      const stepsDownDespiteQuorum =
        stepsDown && configuration && !mayHaveLostQuorum(event, configuration, contacts);

      if (event.type === 'HeartbeatTimeout') {
        contacts.inIntervalBefore = contacts.sinceHeartbeat;
        contacts.sinceHeartbeat = new Set();
      }
      if (!stepsDownDespiteQuorum) return undefined;

      // A leader that is a voter may step down at any time.
      if (configuration.flat().includes(node)) return undefined;

      const latest = findLatestConfiguration(logOf(state), state.snapshot);
      if (latest.index <= commitIndex) return undefined;

      return [
        `${node} stores a configuration with voters ${formatVoters(configuration)} at index ${latest.index}`,
        `${node} steps down with commitIndex ${commitIndex}`,
      ];
    };
  },
});

/** A leader that has lost its quorum may step down (CheckQuorum, thesis §6.2). */
function mayHaveLostQuorum(
  event: NodeEvent,
  configuration: Configuration,
  { sinceHeartbeat, inIntervalBefore }: RecentContacts,
): boolean {
  // These two timers measure an election timeout by themselves, however few heartbeats the leader
  // has sent meanwhile.
  if (event.type === 'ElectionTimeout' || event.type === 'ContactTimeout') return true;
  if (event.type !== 'HeartbeatTimeout') return false;

  return !isMajority(configuration, new Set([...sinceHeartbeat, ...inIntervalBefore]));
}

/**
 * How many heartbeats a removed leader may still send: enough for a leadership transfer (thesis
 * §4.2.2).
 */
const heartbeatsToLeave = 12;

export const removedLeaderLeaves = everyStep({
  name: 'A removed leader steps down',
  paper: '§6, thesis §4.2.2',
  says: 'A leader steps down once a configuration that does not include the leader is committed.',
  watch() {
    /** The heartbeats that a leader has sent since it applied its removal, by `leader term`. */
    const heartbeats = new Map<string, number>();

    return unlessCrashed(({ node, state, event }) => {
      const { role, configuration, currentTerm, lastApplied = 0 } = state;
      if (event?.type !== 'HeartbeatTimeout' || role !== 'leader') return undefined;
      if (!configuration || configuration.flat().includes(node)) return undefined;

      // Start counting only once the leader has applied its removal, since it may not notice
      // earlier.
      if (findLatestConfiguration(logOf(state), state.snapshot).index > lastApplied) {
        return undefined;
      }

      const count = (heartbeats.get(`${node} ${currentTerm}`) ?? 0) + 1;
      heartbeats.set(`${node} ${currentTerm}`, count);
      if (count < heartbeatsToLeave) return undefined;
      return [
        `${node} committed a configuration with voters ${formatVoters(configuration)} at least ${count} heartbeats ago`,
        `${node} still leads`,
      ];
    });
  },
});

/**
 * Invariant: a snapshot holds the configuration as of its last index (§7). A later one may still be
 * truncated from the log.
 */
export const snapshotHoldsMembers = everyStep({
  name: 'A snapshot holds the members of the cluster',
  paper: '§7, thesis §5.1',
  says: 'A snapshot holds the latest configuration as of its last included index, not a later configuration.',
  watch() {
    /**
     * The configuration at the end of each snapshot, by index and term, to check the nodes that
     * only receive the snapshot.
     */
    const votersByEnd = new Map<string, Configuration>();

    return ({ node, state, lost }, before) => {
      const snapshot = snapshotOf(state);
      if (!snapshot || !before || lost || before.state.snapshot === snapshot) return undefined;

      const { lastIncludedIndex: upTo, lastIncludedTerm, configuration } = snapshot;
      const log = logOf(before.state);
      const end = `${upTo} ${lastIncludedTerm}`;

      // If the node had the snapshot's last entry, its old log shows the right voters. Otherwise,
      // it has received the snapshot, and we use what the log of the snapshot's maker showed.
      const hadLastEntry = log.termAt(upTo) === lastIncludedTerm;
      const expected = hadLastEntry
        ? findLatestConfiguration(log, before.state.snapshot, upTo).configuration
        : votersByEnd.get(end);
      if (!state.configuration || !expected) return undefined;
      votersByEnd.set(end, expected);

      if (configuration && isSameConfiguration(expected, configuration)) return undefined;
      const holds = configuration ? formatVoters(configuration) : formatValue(null);
      return [
        `the voters as of index ${upTo} are ${formatVoters(expected)}`,
        `${node} has a snapshot up to index ${upTo} with the voters ${holds}`,
      ];
    };
  },
});

/** The first request to a leader, in its term, that names a node as a voter. */
interface AddRequest {
  readonly voter: NodeId;
  /** The leader's log at that time, which the new voter has to store. */
  readonly goalLog: Log;
  /** Once true, it stays true, even if the voter's log is truncated later. */
  hasCaughtUp: boolean;
}

export const newVotersHaveCaughtUp = everyStep({
  name: 'A new voter has caught up',
  paper: 'thesis §4.2.1',
  says: 'A leader makes a node a voter only after that node has caught up. The node must store every entry that the leader had when the request to add the node arrived.',
  watch() {
    const logs = new Map<NodeId, Log>();
    /** The key is `leader term voter`. */
    const addRequests = new Map<string, AddRequest>();

    const checkNewVoters = checkAppendedConfigurations(({ leader, next, previous }) => {
      const { id, currentTerm } = leader;
      // If the previous configuration is not known, no voter counts as new.
      const oldVoters = (previous ?? next).flat();

      for (const voter of next.flat()) {
        const key = `${id} ${currentTerm} ${voter}`;
        const request = addRequests.get(key);
        addRequests.delete(key);
        if (!request || request.hasCaughtUp) continue;
        if (oldVoters.includes(voter) || voter === id) continue;

        const voterLog = logs.get(voter) ?? Log.empty;
        return `the log of ${id} ended at ${formatLogEnd(request.goalLog)} when ${id} was asked to add ${voter}, but the log of ${voter} now ends at ${formatLogEnd(voterLog)}`;
      }
      return undefined;
    });

    return (now, before) => {
      const { node, state, event } = now;
      logs.set(node, logOf(state));

      // An event with `voters` asks the node to change the membership to those voters.
      if (before && event && 'voters' in event) {
        for (const voter of event.voters) {
          const key = `${node} ${state.currentTerm} ${voter}`;
          if (addRequests.has(key)) continue;
          addRequests.set(key, { voter, goalLog: logOf(before.state), hasCaughtUp: false });
        }
      }

      for (const request of addRequests.values()) {
        const { lastIndex, lastTerm } = request.goalLog;
        const voterLog = logs.get(request.voter) ?? Log.empty;
        request.hasCaughtUp ||= voterLog.mayHold(lastIndex, lastTerm);
      }

      return checkNewVoters(now, before);
    };
  },
});

export const candidatesDoNotDisruptLeader = everyStep({
  name: 'A leader is not disturbed',
  paper: '§6, thesis §4.2.3',
  says: "A node that is the leader, or hears from one, does not adopt a candidate's newer term. The exception is an election that the leader asked for.",
  needsHistory: true,
  watch() {
    const successors = new TransferTargets();

    return (now, before) => {
      successors.see(now, before);
      const { node, state, event, received, contact, isRunning } = now;
      if (!before || !received || event?.type !== 'RequestVote') return undefined;

      const previous = before.state;
      if (previous.currentTerm === state.currentTerm) return undefined;

      // Trust the node's own field `hearsLeader`, if it has one. Otherwise, use `contact.follows`,
      // which is inferred from its election and contact timeouts. That inference may be wrong for a
      // node that runs a heartbeat timer, since it could measure the leader's silence by that.
      const hearsLeader = previous.hearsLeader ?? (contact?.follows && !isRunning?.('heartbeat'));
      if (!hearsLeader && previous.role !== 'leader') return undefined;

      // The leader of the term before may have chosen the candidate in a leadership transfer.
      const candidate = received.sender;
      if (successors.has(candidate.id, termOf(candidate) - 1)) return undefined;

      return [
        describeLeaderContact(node, previous),
        `${node} adopts term ${formatValue(state.currentTerm)} from a candidate`,
      ];
    };
  },
});

function describeLeaderContact(node: NodeId, state: NodeState): string {
  const term = formatValue(state.currentTerm);
  if (state.role === 'leader') return `${node} leads term ${term}`;

  // After a restart, a node only assumes that there is a leader.
  const knowsNoLeader = 'leaderId' in state && !state.leaderId;
  if (knowsNoLeader) {
    return `${node} might have heard from a leader within the last election timeout`;
  }

  return `${node} hears from the leader of term ${term}`;
}

/** If matchIndex is an array, we can't tell which node each element belongs to. */
const hasReadableMatchIndex = ({ state }: NodeStep, before?: NodeStep): boolean =>
  Boolean(state.matchIndex) &&
  !Array.isArray(state.matchIndex) &&
  !Array.isArray(before?.state.matchIndex);

/**
 * Invariant: a commit needs a quorum, which in joint consensus is a majority of each group (§6).
 */
export const commitNeedsJointQuorum = everyStep({
  name: 'Every group of voters commits',
  paper: '§6, thesis §4.1, §4.3',
  says: 'A leader commits an entry only when it knows that a majority of the voters has stored the entry. During joint consensus, that takes separate majorities of the old and the new configuration.',
  watch() {
    // If we can't read the leader's matchIndex, we count the logs that have stored the entry. The
    // leader can't know of more replicas than exist.
    const checkQuorumByLogs = watchMajorityOfLogs();

    return (now, before) => {
      // The check by logs has to see every step, even if its result is not used.
      const byLogs = checkQuorumByLogs(now, before);
      return hasReadableMatchIndex(now, before) ? checkQuorumByMatchIndex(now, before) : byLogs;
    };
  },
});

function checkQuorumByMatchIndex(
  now: NodeStep,
  before: NodeStep | undefined,
): Contradiction | undefined {
  const { state } = now;
  const { commitIndex = 0 } = state;
  if (!before || !commitsAsLeader(now, before)) return undefined;
  if (commitIndex <= (before.state.commitIndex ?? 0)) return undefined;

  const matchIndexes = listCountableMatchIndexes(now, before.state);
  const findReplicas = (index: number) => {
    const replicas = new Set<NodeId>();
    for (const [id, matchIndex] of matchIndexes) {
      if (matchIndex >= index) replicas.add(id);
    }
    if (logOf(state).lastIndex >= index) replicas.add(now.node);
    return replicas;
  };
  const reportTooFewReplicas = (index: number, leader: NodeState) =>
    reportMissingQuorum(
      findReplicas(index),
      leader,
      (others) => `does not count ${others} as storing the entry at index ${index}`,
      `commits up to index ${commitIndex}`,
    );

  // The step that commits a joint configuration may also end it, but both groups have to store it
  // first.
  const { configuration: oldConfiguration = [], commitIndex: oldCommitIndex = 0 } = before.state;
  const wasJoint = oldConfiguration.length > 1;
  const jointIndex = wasJoint
    ? findLatestConfiguration(logOf(before.state), before.state.snapshot).index
    : 0;
  const commitsJointEntry = oldCommitIndex < jointIndex && jointIndex <= commitIndex;
  if (commitsJointEntry && !isMajority(oldConfiguration, findReplicas(jointIndex))) {
    return reportTooFewReplicas(jointIndex, before.state);
  }

  if (isQuorumInStep(findReplicas(commitIndex), now, before)) return undefined;
  return reportTooFewReplicas(commitIndex, state);
}

/** Lists every matchIndex that a leader may have counted in a step. A node may appear twice. */
function listCountableMatchIndexes(
  { state, event }: NodeStep,
  before: NodeState,
): [NodeId, number][] {
  const { role, matchIndex = {} } = state;
  const matchIndexes = Object.entries({ ...before.matchIndex, ...matchIndex });

  // A leader that steps down may reset matchIndex after it has counted, so the old values count,
  // too.
  const stepsDown = role !== 'leader';
  if (stepsDown) matchIndexes.push(...Object.entries(before.matchIndex ?? {}));

  // A leader may count a reply and forget its sender in the same step. Then assume that the sender
  // stores everything.
  if (event && isMessage(event) && (stepsDown || !(event.from in matchIndex))) {
    matchIndexes.push([event.from, Infinity]);
  }
  return matchIndexes;
}
