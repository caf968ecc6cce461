// Finds the majorities that nodes are waiting for or have just reached: who counts, and who is counted so far.

import { isNo } from '../../meaning/messages.ts';
import { groupsOf, isMajority } from '../../checks/quorums.ts';
import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import type { Message, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import type { Configuration } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { fieldOf, listFieldEntries, roundOf } from './step-summary.ts';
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
  /** `read`: the nodes that have confirmed the leader since a read came. `replies`: those that CheckQuorum counts. `reach`: those that it can talk to. */
  readonly of:
    | 'votes'
    | 'pre-votes'
    | 'copies'
    | 'read'
    | 'replies'
    | 'reach'
    | 'promises'
    | 'acceptances';
  /** It takes a majority of each. */
  readonly groups: Configuration;
  readonly counted: ReadonlySet<NodeId>;
  /** The entry whose copies are counted. */
  readonly index?: number;
  /** The round that a read waits for. */
  readonly round?: number;
}

/** What a candidate of Raft or Paxos, or a leader of Paxos, keeps its count in. */
const fieldsByRole = {
  'pre-candidate': [['pre-votes', 'preVotesGranted']],
  candidate: [
    ['votes', 'votesGranted'],
    ['promises', 'promises'],
  ],
  leader: [['acceptances', 'acceptedBy']],
  follower: [],
} as const;

function countIn(state: NodeState, role: NodeState['role']): Tally | undefined {
  const [of, field] = fieldsByRole[role]?.find(([, name]) => fieldOf(state, name)) ?? [];
  if (!of) return undefined;
  const value = fieldOf(state, field);
  const nodes = Array.isArray(value)
    ? value.map(String)
    : listFieldEntries(state, field).map(([id]) => id);
  return nodes.length > 0
    ? { state, of, groups: groupsOf(state), counted: new Set(nodes) }
    : undefined;
}

/** In the step in which it has counted, a leader may already have changed the voters. */
function asCounted(
  tally: Tally | undefined,
  was: NodeState,
  isLastStep: boolean,
): Tally | undefined {
  const groups = [...(isLastStep ? [groupsOf(was)] : []), ...(tally ? [tally.groups] : [])].find(
    (each) => tally && isMajority(each, tally.counted),
  );
  if (tally && groups) return { ...tally, groups };
  // A node that lacks a rule may make do with less.
  return tally && isLastStep ? { ...tally, groups: groupsOf(was) } : undefined;
}

/** The nodes of which a leader knows that they have an entry. */
export const findKnownHolders = (leader: NodeState, index: number): Set<NodeId> =>
  new Set([
    ...(index <= logOf(leader).lastIndex ? [leader.id] : []),
    ...Object.entries(leader.matchIndex ?? {}).flatMap(([node, at]) => (at >= index ? node : [])),
  ]);

/**
 * The entry that a leader is waiting for: the first command of its own term, or else its last entry. An older entry is worth a
 * count only if it has a majority and the leader still waits, as in Figure 8. Of those, the last one counts: the narrator names it, too.
 */
export function findPendingIndex(leader: NodeState): number | undefined {
  const log = logOf(leader);
  const first = Math.max(leader.commitIndex ?? 0, log.lastIncludedIndex) + 1;
  if (first > log.lastIndex || !leader.matchIndex) return undefined;
  const hasMajority = (index: number) =>
    isMajority(groupsOf(leader), findKnownHolders(leader, index));
  const place = log
    .entriesFrom(first, 8)
    .findIndex(
      ({ command, term }, offset) =>
        command !== noOp && (term === leader.currentTerm || hasMajority(first + offset)),
    );
  const heldBack = Object.values(leader.matchIndex).filter(
    (index) =>
      index <= log.lastIndex && log.termAt(index) !== leader.currentTerm && hasMajority(index),
  );
  return place < 0 ? log.lastIndex : Math.max(first + place, ...heldBack);
}

const copies = (state: NodeState, index: number): Tally => ({
  ...{ state, index, groups: groupsOf(state) },
  of: 'copies',
  counted: findKnownHolders(state, index),
});

/** A leader, and the nodes that have replied to this round or a later one. */
export const findRoundConfirmers = (leader: NodeState, round: number): Set<NodeId> =>
  new Set([
    leader.id,
    ...listFieldEntries(leader, 'roundAnswered').flatMap(([node, last]) =>
      Number(last) >= round ? node : [],
    ),
  ]);

function readOf(waiting: NodeState | undefined, state: NodeState): Tally | undefined {
  const [[, oldest] = []] = listFieldEntries(waiting, 'waitingReads');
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

const reach = (world: World, state: NodeState): Tally => ({
  ...{ state, groups: groupsOf(state) },
  of: 'reach',
  counted: reachOf(world, state.id),
});

/** What a leader has achieved since it was in an earlier state. */
function achievedSince(
  was: NodeState | undefined,
  is: NodeState,
  isLastStep = false,
): Tally | undefined {
  const { commitIndex = 0 } = is;
  if (!was) return undefined;
  const hasLed = was.role === 'leader' && was.currentTerm === is.currentTerm;
  const fresh = logOf(is).entriesFrom(
    (was.commitIndex ?? 0) + 1,
    commitIndex - (was.commitIndex ?? 0),
  );
  const hasCommitted = commitIndex > (was.commitIndex ?? 0) && is.matchIndex !== undefined;
  if (hasCommitted && (hasLed || fresh.some(({ command }) => command !== noOp))) {
    return asCounted(copies(is, commitIndex), was, isLastStep);
  }
  if (!hasLed) return asCounted(countIn(is, 'candidate'), was, isLastStep);
  return listFieldEntries(is, 'waitingReads').length === 0 ? readOf(was, is) : undefined;
}

/** Who had replied to a leader when its election timer ran out, if that has just happened. */
function repliesTo({ before, lastStep: happened }: Moment, is: NodeState): Tally | undefined {
  const was = before.states[is.id];
  const heardFrom = fieldOf(was, 'heardFrom');
  const isChecking = happened?.node === is.id && happened.event?.type === 'ElectionTimeout';
  if (!isChecking || was?.role !== 'leader' || !Array.isArray(heardFrom)) return undefined;
  const counted = new Set([is.id, ...heardFrom.map(String)]);
  return { state: is, of: 'replies', groups: groupsOf(was), counted };
}

function tallyOfLeader(moment: Moment, since: World, is: NodeState): Tally | undefined {
  const { world, before } = moment;
  const index = findPendingIndex(is);
  const pending = index === undefined ? undefined : copies(is, index);
  const { command, term } = logOf(is).entryAt(index ?? 0) ?? {};
  const isCutOff = countsVotes(world) && !reachesMajority(world, is);
  // An old entry may have many more copies than a leader that is cut off knows of. That matters only below a majority.
  const isTelling = !isCutOff || (pending && isMajority(pending.groups, pending.counted));
  const isCommand = command !== noOp && (term === is.currentTerm || isTelling);
  return (
    achievedSince(before.states[is.id], is, true) ??
    readOf(is, is) ??
    countIn(is, 'leader') ??
    (isCommand ? pending : undefined) ??
    repliesTo(moment, is) ??
    achievedSince(since.states[is.id], is) ??
    (isCutOff ? undefined : pending) ??
    (countsVotes(world) && (isCutOff || islandsOf(world).length > 1) ? reach(world, is) : undefined)
  );
}

/** What a leader has counted in the step in which it has finished its work, and stepped down. */
function lastCountOf({ before, lastStep: happened }: Moment, is: NodeState): Tally | undefined {
  const was = before.states[is.id];
  const event = happened?.event;
  if (was?.role !== 'leader' || was.currentTerm !== is.currentTerm || !event || !isMessage(event)) {
    return undefined;
  }
  const { commitIndex = 0 } = is;
  const tally =
    commitIndex > (was.commitIndex ?? 0) ? copies(was, commitIndex) : countIn(was, 'leader');
  return tally && { ...tally, state: is, counted: new Set([...tally.counted, event.from]) };
}

/** The majority that a node in a contradiction has relied on. */
function reliedOn({ contradiction }: Moment, state: NodeState): Tally | undefined {
  const { marks = [], answers = [] } = contradiction ?? {};
  const mark = marks.find(({ node }) => node === state.id);
  const { index, entry } = mark ?? {};
  if (entry && index) {
    const tally = copies(state, index);
    return logOf(state).mayHold(index, entry.term) && isMajority(tally.groups, tally.counted)
      ? tally
      : undefined;
  }
  const votes = countIn(state, 'candidate');
  // Its election matters if it has a rival, or lacks another node's entry. A fault in a log alone has nothing to do with votes.
  const isAboutElection = marks.some(
    (other) => other.node !== state.id && (other.entry !== undefined || other.index === undefined),
  );
  return mark &&
    isAboutElection &&
    answers.length === 0 &&
    votes &&
    isMajority(votes.groups, votes.counted)
    ? votes
    : undefined;
}

/** A write that has stalled is no copy yet. */
function withoutStalled({ diskFaults }: Moment, tally: Tally): Tally {
  const { id } = tally.state;
  if (tally.of !== 'copies' || diskFaults[id]?.type !== 'stalls') return tally;
  return { ...tally, counted: new Set([...tally.counted].filter((each) => each !== id)) };
}

/** True once the node has acted on its count. One with other rules may still wait, although it has a majority. */
export function isTallyConcluded({ state, of, index = 0, round = 0 }: Tally): boolean {
  const waits = ([, read]: readonly [string, unknown]) => (roundOf(read) ?? Infinity) <= round;
  return {
    votes: state.role === 'leader',
    'pre-votes': state.role !== 'pre-candidate',
    promises: state.role === 'leader',
    replies: state.role === 'leader',
    copies: (state.commitIndex ?? 0) >= index,
    read: !listFieldEntries(state, 'waitingReads').some(waits),
    acceptances: Boolean(fieldOf(state, 'chosen')),
    // That is a fact about the network, and needs no decision.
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

/** The nodes that are not counted yet, but whose yes is in flight on a link that works. */
export function findYesesInFlight(tally: Tally, { inFlight, cut }: World): Set<NodeId> {
  const { state, of, counted, index = 0, round = 0 } = tally;
  const { currentTerm = 0 } = state;
  const isCurrent = (reply: Message) => {
    const term = Number(fieldOf(reply, 'term'));
    if (of !== 'pre-votes') return term === currentTerm;
    // A pre-vote names the term that it is about, and its voter may be behind. Other programs send only one term.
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
      Number(fieldOf(message, 'lastIndex') ?? 0) >= index &&
      (roundOf(message) ?? 0) >= round,
  );
  return new Set(yeses.map(({ message }) => message.from));
}

/** Those of the newest terms first. What a leader has achieved after the world `since` is still news. */
export function computeTallies(moment: Moment, since: World): Tally[] {
  const { world } = moment;
  const running = runningIn(world);
  const tallies = running
    .flatMap(
      (state) =>
        (state.role === 'leader'
          ? (reliedOn(moment, state) ?? tallyOfLeader(moment, since, state))
          : (countIn(state, state.role) ??
            lastCountOf(moment, state) ??
            repliesTo(moment, state))) ?? [],
    )
    .map((tally) => withoutStalled(moment, tally))
    .sort((one, other) => (other.state.currentTerm ?? 0) - (one.state.currentTerm ?? 0));
  const voter = running.find((each) => groupsOf(each).flat().includes(each.id));
  return tallies.length === 0 && hasNoReachableMajority(world) && voter
    ? [reach(world, voter)]
    : tallies;
}
