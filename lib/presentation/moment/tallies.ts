// Finds the majorities that nodes are waiting for or have just reached, so that a picture can show
// "2 of 3 votes". A "tally" is one such count: which node counts what, who may be counted, and who
// is counted so far. A node may count several things at once, but gets only its most telling tally.
// A "world" is the cluster's state, and a "moment" is a step with the worlds before and after it.
// Tallies are read from the nodes' states, which may lack fields or follow faulty rules.

import { isNo } from '../../node-readers/messages.ts';
import { groupsOf, isMajority } from '../../checks/quorums.ts';
import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import type { Message, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import type { Configuration, Entry } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { fieldOf, listFieldEntries, roundOf } from './step-summary.ts';
import type { ContradictionMark } from './contradictions.ts';
import type { Moment } from './moment.ts';
import {
  countsVotes,
  hasNoReachableMajority,
  reachesMajority,
  reachOf,
  runningIn,
} from './reach.ts';

export interface Tally {
  /** The node that counts. */
  readonly state: NodeState;
  /**
   * - `copies`: the nodes that are known to store an entry.
   * - `read`: the nodes that have confirmed the leader since a read arrived.
   * - `replies`: the nodes that a leader with CheckQuorum has heard from.
   * - `reach`: the nodes that the network lets this node talk to.
   * - `promises` and `acceptances`: the two phases of Paxos.
   */
  readonly of:
    | 'votes'
    | 'pre-votes'
    | 'copies'
    | 'read'
    | 'replies'
    | 'reach'
    | 'promises'
    | 'acceptances';
  /** The voters. A joint configuration has two groups, and needs a majority of each. */
  readonly groups: Configuration;
  readonly counted: ReadonlySet<NodeId>;
  /** The entry whose copies are counted. */
  readonly index?: number;
  /** The round that a read waits for. */
  readonly round?: number;
}

/** For each role, the kinds of tally that a state stores, and the field that holds each. */
const fieldsByRole = {
  'pre-candidate': [['pre-votes', 'preVotesGranted']],
  candidate: [
    ['votes', 'votesGranted'],
    ['promises', 'promises'],
  ],
  leader: [['acceptances', 'acceptedBy']],
  follower: [],
} as const;

/** Reads the count that a node keeps for a role. A leader still has its votes as a candidate. */
function readStoredTally(state: NodeState, role: NodeState['role']): Tally | undefined {
  const stored = fieldsByRole[role]?.find(([, field]) => fieldOf(state, field));
  if (!stored) return undefined;
  const [of, field] = stored;

  // The field is either a list of nodes, or a record with nodes as its keys.
  const value = fieldOf(state, field);
  const nodes = Array.isArray(value)
    ? value.map(String)
    : listFieldEntries(state, field).map(([id]) => id);
  if (nodes.length === 0) return undefined;
  return { state, of, groups: groupsOf(state), counted: new Set(nodes) };
}

/** How long ago the earlier state is with which a leader's state is compared. */
type Span = 'last step' | 'several steps';

/** Gives a tally that the leader has acted on the voters by which it counted. */
function withDecidingVoters(tally: Tally, earlier: NodeState, span: Span): Tally | undefined {
  // The voters of long ago say nothing, so the tally is shown only if it still is a majority.
  if (span === 'several steps') {
    return isMajority(tally.groups, tally.counted) ? tally : undefined;
  }

  // The leader may have changed the voters in the very step in which it counted.
  const oldGroups = groupsOf(earlier);
  const deciding = [oldGroups, tally.groups].find((groups) => isMajority(groups, tally.counted));

  // A node that lacks a rule may have acted without a majority of either.
  return { ...tally, groups: deciding ?? oldGroups };
}

/** Finds the nodes that, as far as the leader knows, store the entry at this index. */
export const findKnownHolders = (leader: NodeState, index: number): Set<NodeId> =>
  new Set([
    ...(index <= logOf(leader).lastIndex ? [leader.id] : []),
    ...Object.entries(leader.matchIndex ?? {}).flatMap(([node, at]) => (at >= index ? node : [])),
  ]);

/** How many uncommitted entries are searched for a client's command. */
const maxEntriesSearched = 8;

/**
 * Picks the uncommitted entry whose copies to count: normally the first that is not a no-op, or
 * else the last entry. An entry of an earlier term is worth a count only if it is "held back": it
 * has a majority, but the leader must not commit it by counting (Figure 8).
 */
export function findPendingIndex(leader: NodeState): number | undefined {
  const log = logOf(leader);
  const firstUncommitted = Math.max(leader.commitIndex ?? 0, log.lastIncludedIndex) + 1;
  if (firstUncommitted > log.lastIndex || !leader.matchIndex) return undefined;

  const hasMajority = (index: number) =>
    isMajority(groupsOf(leader), findKnownHolders(leader, index));
  const isWorthCounting = ({ command, term }: Entry, offset: number) =>
    command !== noOp && (term === leader.currentTerm || hasMajority(firstUncommitted + offset));
  const commandOffset = log
    .entriesFrom(firstUncommitted, maxEntriesSearched)
    .findIndex(isWorthCounting);
  if (commandOffset < 0) return log.lastIndex;

  // If several entries are held back, the narration speaks of the last, so the picture does, too.
  const heldBackIndexes = Object.values(leader.matchIndex).filter(
    (index) =>
      index <= log.lastIndex && log.termAt(index) !== leader.currentTerm && hasMajority(index),
  );
  return Math.max(firstUncommitted + commandOffset, ...heldBackIndexes);
}

const tallyCopies = (state: NodeState, index: number): Tally => ({
  state,
  index,
  groups: groupsOf(state),
  of: 'copies',
  counted: findKnownHolders(state, index),
});

/** Finds the leader and the nodes that have replied to this round of heartbeats or a later one. */
export const findRoundConfirmers = (leader: NodeState, round: number): Set<NodeId> =>
  new Set([
    leader.id,
    ...listFieldEntries(leader, 'roundAnswered').flatMap(([node, last]) =>
      Number(last) >= round ? node : [],
    ),
  ]);

/** Counts, in `state`, the confirmations for the oldest read that waits in the state `waiting`. */
function tallyRead(waiting: NodeState | undefined, state: NodeState): Tally | undefined {
  const oldest = listFieldEntries(waiting, 'waitingReads')[0]?.[1];
  const round = fieldOf(oldest, 'round');
  if (typeof round !== 'number') return undefined;
  return {
    state,
    of: 'read',
    round,
    groups: groupsOf(state),
    counted: findRoundConfirmers(state, round),
  };
}

const tallyReach = (world: World, state: NodeState): Tally => ({
  state,
  groups: groupsOf(state),
  of: 'reach',
  counted: reachOf(world, state.id),
});

/** Finds the majority behind a commit, an election, or a read that followed an earlier state. */
function tallyAchievement(
  earlier: NodeState | undefined,
  leader: NodeState,
  span: Span,
): Tally | undefined {
  if (!earlier) return undefined;
  const { commitIndex = 0 } = leader;
  const oldCommitIndex = earlier.commitIndex ?? 0;
  const wasLeading = earlier.role === 'leader' && earlier.currentTerm === leader.currentTerm;

  // If a new leader has committed nothing but no-ops, its election is of more interest.
  const committed = logOf(leader).entriesFrom(oldCommitIndex + 1, commitIndex - oldCommitIndex);
  const hasCommitted = commitIndex > oldCommitIndex && leader.matchIndex !== undefined;
  if (hasCommitted && (wasLeading || committed.some(({ command }) => command !== noOp))) {
    return withDecidingVoters(tallyCopies(leader, commitIndex), earlier, span);
  }

  if (!wasLeading) {
    const votes = readStoredTally(leader, 'candidate');
    return votes && withDecidingVoters(votes, earlier, span);
  }

  // If the reads that waited earlier are all gone, their confirmation is the achievement.
  const hasWaitingReads = listFieldEntries(leader, 'waitingReads').length > 0;
  return hasWaitingReads ? undefined : tallyRead(earlier, leader);
}

/** If a leader's election timer has just run out, counts the nodes that it had heard from. */
function tallyQuorumCheck({ before, lastStep }: Moment, state: NodeState): Tally | undefined {
  const hasTimedOut = lastStep?.node === state.id && lastStep.event?.type === 'ElectionTimeout';
  if (!hasTimedOut) return undefined;

  const earlier = before.states[state.id];
  const heardFrom = fieldOf(earlier, 'heardFrom');
  if (earlier?.role !== 'leader' || !Array.isArray(heardFrom)) return undefined;

  const counted = new Set([state.id, ...heardFrom.map(String)]);
  return { state, of: 'replies', groups: groupsOf(earlier), counted };
}

/** Picks the most telling of the things that a leader counts. */
function pickLeaderTally(moment: Moment, since: World, leader: NodeState): Tally | undefined {
  const { world, before } = moment;

  // First comes what it has achieved in this step, and then a read or a Paxos value that waits.
  const justAchieved = tallyAchievement(before.states[leader.id], leader, 'last step');
  if (justAchieved) return justAchieved;
  const waiting = tallyRead(leader, leader) ?? readStoredTally(leader, 'leader');
  if (waiting) return waiting;

  // Next comes a client's command that is not committed yet.
  const index = findPendingIndex(leader);
  const pending = index === undefined ? undefined : tallyCopies(leader, index);
  const isCutOff = countsVotes(world) && !reachesMajority(world, leader);
  if (pending && isCommandWorthCounting(pending, isCutOff)) return pending;

  const quorumCheck = tallyQuorumCheck(moment, leader);
  if (quorumCheck) return quorumCheck;
  const achievedEarlier = tallyAchievement(since.states[leader.id], leader, 'several steps');
  if (achievedEarlier) return achievedEarlier;

  // Being cut off matters more than any other pending entry, such as a no-op. A split that leaves
  // the leader its majority matters least.
  if (isCutOff) return tallyReach(world, leader);
  if (pending) return pending;
  const isSplit = countsVotes(world) && islandsOf(world).length > 1;
  return isSplit ? tallyReach(world, leader) : undefined;
}

function isCommandWorthCounting(pending: Tally, isLeaderCutOff: boolean): boolean {
  const { state, index = 0, groups, counted } = pending;
  const entry = logOf(state).entryAt(index);
  if (entry?.command === noOp) return false;
  if (entry?.term === state.currentTerm) return true;

  // An entry of an earlier term may have many more copies than a leader that is cut off knows of.
  // So a count below a majority would mislead.
  return !isLeaderCutOff || isMajority(groups, counted);
}

/** Finds what a leader counted in the step in which it finished its work and stepped down. */
function tallyFinalCount({ before, lastStep }: Moment, state: NodeState): Tally | undefined {
  const earlier = before.states[state.id];
  if (earlier?.role !== 'leader' || earlier.currentTerm !== state.currentTerm) return undefined;
  const event = lastStep?.event;
  if (!event || !isMessage(event)) return undefined;

  // Take the count from before the step, and add the sender of the reply that completed it.
  const { commitIndex = 0 } = state;
  const hasCommitted = commitIndex > (earlier.commitIndex ?? 0);
  const tally = hasCommitted
    ? tallyCopies(earlier, commitIndex)
    : readStoredTally(earlier, 'leader');
  return tally && { ...tally, state, counted: new Set([...tally.counted, event.from]) };
}

/**
 * If a broken guarantee (a contradiction) involves this leader, finds the majority that the leader
 * relied on. Its `marks` name the nodes and entries at fault, and `answers` the wrong answers.
 */
function tallyBehindContradiction({ contradiction }: Moment, state: NodeState): Tally | undefined {
  const { marks = [], answers = [] } = contradiction ?? {};
  const mark = marks.find(({ node }) => node === state.id);
  if (!mark) return undefined;

  // If one of the leader's entries is marked, and is still in its log, show that entry's copies.
  const { index, entry } = mark;
  if (entry && index) {
    if (!logOf(state).mayHold(index, entry.term)) return undefined;
    const copies = tallyCopies(state, index);
    return isMajority(copies.groups, copies.counted) ? copies : undefined;
  }

  // The leader's election matters if another node is marked as a whole (a rival), or for an entry
  // that it applied (which the leader lacks). A mark with a bare index is a fault in a log alone.
  // And if clients got wrong answers, the picture is about those instead.
  const isRivalOrApplied = (other: ContradictionMark) =>
    other.index === undefined || other.entry !== undefined;
  const isAboutElection = marks.some((other) => other.node !== state.id && isRivalOrApplied(other));
  if (!isAboutElection || answers.length > 0) return undefined;
  const votes = readStoredTally(state, 'candidate');
  return votes && isMajority(votes.groups, votes.counted) ? votes : undefined;
}

/** Leaves out a leader's own copy of an entry while its write to disk is stalled. */
function withoutStalledCopy({ diskFaults }: Moment, tally: Tally): Tally {
  const { id } = tally.state;
  if (tally.of !== 'copies' || diskFaults[id]?.type !== 'stalls') return tally;
  return { ...tally, counted: new Set([...tally.counted].filter((each) => each !== id)) };
}

/** True once the node has acted on its count. Its rules may make it wait despite a majority. */
export function isTallyConcluded({ state, of, index = 0, round = 0 }: Tally): boolean {
  const isStillWaiting = ([, read]: readonly [string, unknown]) =>
    (roundOf(read) ?? Infinity) <= round;
  return {
    votes: state.role === 'leader',
    'pre-votes': state.role !== 'pre-candidate',
    promises: state.role === 'leader',
    replies: state.role === 'leader',
    copies: (state.commitIndex ?? 0) >= index,
    read: !listFieldEntries(state, 'waitingReads').some(isStillWaiting),
    acceptances: Boolean(fieldOf(state, 'chosen')),
    // Reach is a fact about the network, and needs no decision.
    reach: true,
  }[of];
}

const replyTypes: Partial<Record<Tally['of'], string>> = {
  votes: 'RequestVoteReply',
  'pre-votes': 'PreVoteReply',
  copies: 'AppendEntriesReply',
  read: 'AppendEntriesReply',
  promises: 'PrepareReply',
  acceptances: 'AcceptReply',
};

/** Finds the nodes that are not counted yet, but whose yes is in flight on a link that works. */
export function findYesesInFlight(tally: Tally, { inFlight, cut }: World): Set<NodeId> {
  const { state, of, counted, index = 0, round = 0 } = tally;
  const { currentTerm = 0 } = state;
  const isCurrent = (reply: Message) => {
    const term = Number(fieldOf(reply, 'term'));
    if (of !== 'pre-votes') return term === currentTerm;

    // Our pre-vote replies name the term that they are about, and the voter's own term may be
    // behind. Other implementations send only one term.
    const nextTerm = fieldOf(reply, 'nextTerm');
    if (nextTerm === undefined) return term >= currentTerm;
    return nextTerm === currentTerm + 1 && term <= currentTerm;
  };

  const yeses = inFlight.filter(
    ({ message }) =>
      message.to === state.id &&
      !cut.has(linkKey(message.from, message.to)) &&
      message.type === replyTypes[of] &&
      // A follower that rejects entries still confirms who leads.
      (of === 'read' || !isNo(message)) &&
      !counted.has(message.from) &&
      isCurrent(message) &&
      // The reply must cover the entry or the round. A tally without one has 0, which all cover.
      Number(fieldOf(message, 'lastIndex') ?? 0) >= index &&
      (roundOf(message) ?? 0) >= round,
  );
  return new Set(yeses.map(({ message }) => message.from));
}

function pickTally(moment: Moment, since: World, state: NodeState): Tally | undefined {
  if (state.role === 'leader') {
    return tallyBehindContradiction(moment, state) ?? pickLeaderTally(moment, since, state);
  }

  // A candidate counts its votes. Any other node has a tally only if it has just stepped down,
  // either because its work is done, or because it has not heard from a majority.
  return (
    readStoredTally(state, state.role) ??
    tallyFinalCount(moment, state) ??
    tallyQuorumCheck(moment, state)
  );
}

/**
 * Returns at most one tally for each running node, newest term first. A majority that a leader has
 * reached after the world `since` is still worth showing.
 */
export function computeTallies(moment: Moment, since: World): Tally[] {
  const { world } = moment;
  const running = runningIn(world);
  const tallies = running
    .flatMap((state) => pickTally(moment, since, state) ?? [])
    .map((tally) => withoutStalledCopy(moment, tally))
    .sort((one, other) => (other.state.currentTerm ?? 0) - (one.state.currentTerm ?? 0));
  if (tallies.length > 0 || !hasNoReachableMajority(world)) return tallies;

  // Nobody is counting, so show why the cluster is stuck.
  const voter = running.find((each) => groupsOf(each).flat().includes(each.id));
  return voter ? [tallyReach(world, voter)] : [];
}
