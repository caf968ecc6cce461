// What a goal can need. A need says why it can never be met anymore, or nothing if it still might be.
// The comment of each says why it never gives up too early, and which rules it relies on.

import { successOf } from '../meaning/messages.ts';
import type { NodeId, NodeState, Snapshot } from '../node/contract.ts';
import { noOp } from '../node/key-value.ts';
import { logOf } from '../node/log.ts';
import { list } from '../trace/format-values.ts';
import type { IndexedEntry, ChallengePosition } from './prospects.ts';
import {
  listDistinctEntries,
  findAnchorEntry,
  canWin,
  listEntriesInMessage,
  listIndexedEntries,
  has,
  holdersOf,
  nodeIdsOf,
  isSettled,
  listCurrentLeaders,
  listAvailableNodes,
  majoritySizeOf,
  listRelevantMessages,
  termOf,
  listVotersSoFar,
} from './prospects.ts';

export type Need = (at: ChallengePosition) => string | undefined;

/** `A is`, or `A and B are`. */
const who = (ids: readonly NodeId[], one: string, several: string) =>
  `${list(ids)} ${ids.length === 1 ? one : several}`;

const areDown = ({ world }: ChallengePosition) =>
  `${who([...world.down], 'is', 'are')} down for good`;

const named = ({ command, term }: IndexedEntry) =>
  `${command === noOp ? 'the no-op' : command} from term ${term}`;

const theyStore = (at: ChallengePosition, entry: IndexedEntry) =>
  `${who(nodeIdsOf(holdersOf(at, entry)), 'stores', 'store')} ${named(entry)}`;

/** Why an entry is settled. */
function onlyTheyWin(at: ChallengePosition, entry: IndexedEntry): string {
  const { nodes, down } = at.world;
  const holders = holdersOf(at, entry).length;
  if (holders === nodes.length) return `every node stores ${named(entry)}`;
  const isMinority = holders < majoritySizeOf(nodes) && down.size > 0;
  const also = isMinority ? ` with ${list([...down].sort())} down,` : '';
  return `${theyStore(at, entry)}, and${also} no node without it can win an election`;
}

const withCommand = (entries: readonly IndexedEntry[], command: string) =>
  entries.filter((entry) => entry.command === command);

const isLiving = (at: ChallengePosition, node: NodeId) =>
  nodeIdsOf(listAvailableNodes(at)).includes(node);

const canElect = (at: ChallengePosition) =>
  listAvailableNodes(at).some((state) => canWin(at, state, listAvailableNodes(at)));

const noElection = (at: ChallengePosition) =>
  `${areDown(at)}, so nobody can get votes from a majority anymore.`;

/** A node has to do something. One that is down does nothing until it is restarted. */
export const running =
  (node: NodeId): Need =>
  (at) =>
    isLiving(at, node) ? undefined : `${node} is down for good, and the goal needs it.`;

/** A node has to get a message. If all others are down, only those in flight are left. */
export const aMessageTo =
  (node: NodeId): Need =>
  (at) =>
    listAvailableNodes(at).some(({ id }) => id !== node) ||
    listRelevantMessages(at).some(({ to }) => to === node)
      ? undefined
      : `${areDown(at)}, so ${node} will never hear from a leader again.`;

/** Somebody has to win an election. A node that is down gives no new vote. Candidates must count votes correctly. */
export const anElection: Need = (at) => (canElect(at) ? undefined : noElection(at));

/** Somebody has to lead: a node that does so now, or the winner of an election. */
export const aLeader: Need = (at) =>
  listCurrentLeaders(at).length > 0 ? undefined : anElection(at);

/** Somebody has to lead a later term than another leader. Without a new election, both are among the leaders so far. */
export const aLaterLeader: Need = (at) => {
  const sofar = at.steps.flatMap(({ after }) => (after?.role === 'leader' ? [after] : []));
  const first = Math.min(...[...sofar, ...listCurrentLeaders(at)].map(termOf));
  return listCurrentLeaders(at).some((leader) => termOf(leader) > first)
    ? undefined
    : anElection(at);
};

/** A leader has to commit. A node that is down counts only for a leader that it has already sent an acknowledgment. */
export const aCommit: Need = (at) => {
  const { nodes } = at.world;
  const countsFor = (leader: NodeState) => (id: NodeId) =>
    isLiving(at, id) ||
    (leader.matchIndex?.[id] ?? 0) > 0 ||
    listRelevantMessages(at).some(
      (reply) => successOf(reply) && reply.from === id && reply.to === leader.id,
    );
  const most = Math.max(
    listAvailableNodes(at).length,
    ...listCurrentLeaders(at).map((leader) => nodes.filter(countsFor(leader)).length),
  );
  if (most >= majoritySizeOf(nodes)) return undefined;
  return `${areDown(at)}, so no leader can get a majority to acknowledge an entry.`;
};

/**
 * A running node has to lack a committed entry, where nodes never delete entries. If no more than a majority runs, the majority
 * that stores the entry then includes a node that is down, so the entry is in its log already.
 */
export const aNodeLeftOut: Need = (at) => {
  const up = listAvailableNodes(at);
  const ofDown = Object.values(at.world.states)
    .filter(({ id }) => !isLiving(at, id))
    .flatMap(listIndexedEntries);
  if (up.length > majoritySizeOf(at.world.nodes)) return undefined;
  if (ofDown.some((entry) => up.some((state) => !has(state, entry)))) return undefined;
  return `${areDown(at)}, so every entry that gets committed is on all the nodes that still run.`;
};

/**
 * A node has to delete an entry that conflicts with its leader's. If no more than a majority runs, a new leader needs the votes
 * of all, so it has the longest log. If everything else is a part of that log, it stays that way. Voters must compare logs.
 */
export const aConflict: Need = (at) => {
  const up = listAvailableNodes(at);
  if (up.length > majoritySizeOf(at.world.nodes)) return undefined;
  if (
    listCurrentLeaders(at).length > 1 ||
    up.some((each) => listVotersSoFar(at, each).length > 0)
  ) {
    return undefined;
  }
  const [longest] = up.toSorted((one, other) => logOf(other).lastIndex - logOf(one).lastIndex);
  const source = listCurrentLeaders(at)[0] ?? longest;
  const entries = [
    ...up.flatMap(listIndexedEntries),
    ...listRelevantMessages(at).flatMap(listEntriesInMessage),
  ];
  if (!source) return `${areDown(at)}.`;
  if (!entries.every((entry) => has(source, entry))) return undefined;
  return `${areDown(at)}, and no conflict can arise among the rest, so no log will be cut short.`;
};

/** A command has to vanish from every log. The log of a node that is down stays as it is. */
export const noCopyOutOfReach =
  (command: string): Need =>
  (at) => {
    const keeper = Object.values(at.world.states).find(
      (state) =>
        !isLiving(at, state.id) && withCommand(listIndexedEntries(state), command).length > 0,
    );
    return (
      keeper && `${keeper.id} is down for good, so nothing can remove ${command} from its log.`
    );
  };

/**
 * A node that has a command has to end up without it. Once an entry with the command has an anchor, every leader has that entry,
 * and nothing in flight replaces it. A node could still lose another entry with the same command, so there must be none.
 */
export const anOverwrite =
  (command: string): Need =>
  (at) => {
    const [entry, ...others] = withCommand(listDistinctEntries(at), command);
    const anchor = entry && findAnchorEntry(at, entry);
    if (!anchor) return undefined;
    const hasAll = (other: IndexedEntry) =>
      holdersOf(at, other).every((state) => has(state, entry));
    if (!others.every(hasAll)) return undefined;
    return `Nothing can overwrite ${command} anymore: ${onlyTheyWin(at, anchor)}.`;
  };

/**
 * Nodes have to apply both a command and something else in its place, in either order. If no node has committed a rival entry so
 * far, that takes a leader without the command.
 */
export const aRivalCommit =
  (command: string): Need =>
  (at) => {
    const [entry] = withCommand(listDistinctEntries(at), command);
    const [holder] = entry ? holdersOf(at, entry) : [];
    if (!entry || !holder) return undefined;
    const isRival = (state: NodeState) => {
      const index = Math.min(state.commitIndex ?? 0, entry.index);
      return logOf(state).termAt(index) !== logOf(holder).termAt(index);
    };
    if (at.steps.some(({ after }) => after && isRival(after))) return undefined;
    return aCommit(at) ?? anOverwrite(command)(at);
  };

/** The oldest entry with a command that is in a log or in flight. */
const firstEntry = (at: ChallengePosition, command: string) =>
  withCommand(
    [...listDistinctEntries(at), ...listRelevantMessages(at).flatMap(listEntriesInMessage)],
    command,
  )
    .sort((one, other) => one.term - other.term)
    .at(0);

/** The settled entries that can never be in one log with this one: the terms in a log never decrease. */
const settledAgainst = (at: ChallengePosition, entry: IndexedEntry) =>
  listDistinctEntries(at).filter(
    (rival) =>
      (rival.index >= entry.index || rival.term > entry.term) &&
      holdersOf(at, rival).every((state) => !has(state, entry)) &&
      isSettled(at, rival),
  );

/**
 * A leader has to have the first entry with a command. It can come only from a running node or from a message in flight.
 * And once a rival entry is settled, no new leader has it.
 */
export const aLeaderWith =
  (command: string): Need =>
  (at) => {
    const entry = firstEntry(at, command);
    if (!entry) return `No log has ${command} anymore.`;
    if (listCurrentLeaders(at).some((leader) => has(leader, entry))) return undefined;
    const copies = [
      ...listAvailableNodes(at).flatMap(listIndexedEntries),
      ...listRelevantMessages(at).flatMap(listEntriesInMessage),
    ];
    if (!copies.some(({ index, term }) => index === entry.index && term === entry.term)) {
      return `No running node has ${named(entry)}, and no message can bring it anymore.`;
    }
    const [rival] = settledAgainst(at, entry);
    return rival && `No leader will ever have ${named(entry)}: ${onlyTheyWin(at, rival)}.`;
  };

/** A majority has to store a command that no client can repeat. Nodes that are down, or keep a settled rival, never get it. */
export const aMajorityWith =
  (command: string): Need =>
  (at) => {
    const entry = firstEntry(at, command);
    if (!entry) return `No log has ${command} anymore.`;
    const rivals = settledAgainst(at, entry);
    const able = Object.values(at.world.states).filter(
      (state) =>
        has(state, entry) || (isLiving(at, state.id) && !rivals.some((each) => has(state, each))),
    );
    const isSpreading = listRelevantMessages(at).some(
      (each) => withCommand(listEntriesInMessage(each), command)[0],
    );
    if (able.length >= majoritySizeOf(at.world.nodes)) {
      return isSpreading ? undefined : aLeaderWith(command)(at);
    }
    const why = rivals[0] ? onlyTheyWin(at, rivals[0]) : areDown(at);
    return `No majority will ever store ${command}: ${why}.`;
  };

/**
 * Every node has to apply the first entry, where nodes delete no entries and leaders never step back. Two different first entries
 * both stay, and only one can be committed. An empty log is filled only by a leader that starts at index 1, which a new leader
 * does only if its own log is empty.
 */
export const everyLogInStep: Need = (at) => {
  const [first, rival] = listDistinctEntries(at).filter(({ index }) => index === 1);
  if (!first) return undefined;
  if (rival) {
    return `At index 1, ${theyStore(at, first)} and ${theyStore(at, rival)}, and these nodes can't delete entries yet.`;
  }
  const behind = listAvailableNodes(at).find((state) => {
    const { id } = state;
    const isServedBy = (leader: NodeState) =>
      termOf(leader) >= termOf(state) && (leader.id === id || leader.nextIndex?.[id] === 1);
    return (
      !has(state, first) &&
      !listCurrentLeaders(at).some(isServedBy) &&
      !listRelevantMessages(at).some(({ to, prevLogIndex }) => to === id && prevLogIndex === 0)
    );
  });
  if (!behind || !isSettled(at, first)) return undefined;
  return `${behind.id} has missed ${first.command}, and a new leader can't go back to send it an older entry yet.`;
};

/** The index at which a command was first applied, and the nodes that have not got that far. */
function behindOn({ steps, world }: ChallengePosition, command: string) {
  const applied = steps
    .flatMap(({ effects = [] }) => effects)
    .find((effect) => effect.type === 'apply' && effect.command === command);
  if (applied?.type !== 'apply') return undefined;
  const { index } = applied;
  const behind = Object.values(world.states).filter(({ lastApplied = 0 }) => lastApplied < index);
  return { index, behind };
}

/**
 * A node has to lead without having applied a committed command, where nodes don't restart. It leads or runs already, or it must
 * get the entry first (§5.4.1), and from a node that had applied it, the entry comes with the news that it is committed.
 */
export const aLeaderBehind =
  (command: string): Need =>
  (at) => {
    const found = behindOn(at, command);
    if (!found) return undefined;
    const { index, behind } = found;
    const mayLead = (state: NodeState) =>
      state.role === 'leader' ||
      listVotersSoFar(at, state).length > 0 ||
      withCommand(listIndexedEntries(state), command).length > 0 ||
      listRelevantMessages(at).some(
        ({ to, entries = [], leaderCommit = 0 }) =>
          to === state.id && leaderCommit < index && entries.some((e) => e.command === command),
      );
    if (behind.some(mayLead)) return undefined;
    return behind.length === 0
      ? `Every node has applied ${command}, so nobody has the old value anymore.`
      : `Only ${who(nodeIdsOf(behind), 'has', 'have')} the old value, and can't lead without getting ${command} and applying it.`;
  };

/**
 * The same, where a leader answers reads only after it has committed an entry of its own term. Then it has applied everything
 * that was committed before it won, so only a node that leads already will do.
 */
export const anOldLeaderBehind =
  (command: string): Need =>
  (at) => {
    const behind = behindOn(at, command)?.behind;
    if (!behind || behind.some(({ role }) => role === 'leader')) return undefined;
    return `No leader has the old value anymore, and a new one applies ${command} before it answers a read.`;
  };

/**
 * A node has to get a snapshot from before some write. A late rejection can make a leader send its snapshot even to a node that is
 * up to date, so this gives up only once every node has a newer one, and none is being sent.
 */
export const anOldSnapshot =
  (isNewer: (snapshot: Snapshot) => boolean): Need =>
  (at) => {
    const maySend = (state: NodeState) =>
      !state.snapshot ||
      !isNewer(state.snapshot) ||
      ('sending' in state && Object.keys(state.sending ?? {}).length > 0);
    if (
      listAvailableNodes(at).some(maySend) ||
      listRelevantMessages(at).some(({ type }) => type === 'InstallSnapshot')
    ) {
      return undefined;
    }
    return 'Every node has a newer snapshot by now, and no copy of the old one is on its way.';
  };

/**
 * Somebody has to lead, where the voters change one at a time. A leader may still get out of trouble by removing a voter. Without
 * one, no new list of voters appears, so a candidate counts by one that is in a log, in a snapshot, or in flight.
 */
export const aLeaderOfAnyVoters: Need = (at) => {
  const sources = [
    ...Object.values(at.world.states).flatMap((state) => [
      state.snapshot,
      ...listIndexedEntries(state),
    ]),
    ...listRelevantMessages(at).flatMap(listEntriesInMessage),
  ];
  const electorates = sources.flatMap((each) => each?.configuration ?? []);
  const mayWin = (state: NodeState) =>
    electorates.some((voters) => canWin(at, state, listAvailableNodes(at), voters));
  const isOpen =
    listCurrentLeaders(at).length > 0 ||
    listRelevantMessages(at).some(({ type }) => type === 'InstallSnapshot');
  return isOpen || listAvailableNodes(at).some(mayWin) ? undefined : noElection(at);
};

/**
 * A leader has to lack an entry, where one node of three can lose its disk. If the other two store the entry, and no leader has
 * lacked it so far, nothing can replace it, and they vote for no node without it (§5.4.1). A vote from before that may still
 * count, even in a term that its receiver has forgotten.
 */
export const aLeaderWithout =
  (entry: IndexedEntry, forgetful: NodeId): Need =>
  (at) => {
    const { states, inFlight } = at.world;
    const others = Object.values(states).filter(({ id }) => id !== forgetful);
    const hasLed = at.steps.some(({ after }) => after?.role === 'leader' && !has(after, entry));
    const hasVote = inFlight.some(
      ({ message: { type, to } }) => type === 'RequestVoteReply' && to === forgetful,
    );
    if (hasLed || hasVote || !others.every((state) => has(state, entry))) return undefined;
    return `${list(nodeIdsOf(others))} both store ${entry.command} and keep their disks, so no node without it can win an election.`;
  };

/** The anchor of a change of the voters, whichever voters a candidate counts by. */
const settledChange = (at: ChallengePosition, electorates: (readonly NodeId[])[]) =>
  listDistinctEntries(at)
    .filter(({ configuration }) => configuration)
    .map((change) => findAnchorEntry(at, change, electorates))
    .find((anchor) => anchor);

/** A leader has to count by the old voters, where only one change can be asked for. Once that has an anchor, none does. */
export const aLeaderOfTheOldVoters =
  (old: readonly NodeId[], voters: readonly NodeId[]): Need =>
  (at) => {
    const anchor = settledChange(at, [old, voters]);
    if (!anchor) return undefined;
    return `Nobody can win with the old voters anymore: ${list(nodeIdsOf(holdersOf(at, anchor)))} store the change, and won't vote for a node that lacks it.`;
  };

/**
 * A node has to win an election after the only possible change has removed it. Once that change has an anchor, new leaders send
 * the node nothing. So if nobody is sending it entries now, it never gets past a settled entry that it lacks.
 */
export const aWinAfterRemoval =
  (node: NodeId, voters: readonly NodeId[]): Need =>
  (at) => {
    const state = at.world.states[node];
    const anchor = settledChange(at, [at.world.nodes, voters]);
    const isServed =
      listCurrentLeaders(at).some(({ id, nextIndex = {} }) => id === node || node in nextIndex) ||
      listRelevantMessages(at).some(({ to, entries = [] }) => to === node && entries.length > 0);
    if (!state || !anchor || isServed) return undefined;
    const missed = listDistinctEntries(at).find(
      (entry) => !has(state, entry) && isSettled(at, entry, [voters]),
    );
    return (
      missed &&
      `${theyStore(at, missed)}, which ${node} needs to win, but no leader sends entries to a removed node.`
    );
  };
