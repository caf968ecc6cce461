// Detects dead ends in challenges, the puzzles in which a player acts as the network. A goal lists
// its needs, such as `anElection`, and the player has lost once a need can never be met. In each
// need, `return undefined` means "there is still hope", and a string says why the player has lost.
// Each comment first states the need, and then why giving up is justified.
//
// - A node is available if it runs or can be restarted. Otherwise it is "down for good".
// - The holders of an entry are the nodes that store it. A rival is an entry that can't be in the
//   same log with it.
// - An entry is settled if all future leaders will have it. Its anchor is a settled entry, at or
//   after it in the log, that no current leader or message in flight can overwrite either.
// - A message is relevant if it is in flight, and its receiver is available and in no newer term.

import { successOf } from '../node-readers/messages.ts';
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

/** Tells the player why the need can never be met. Returns undefined if it still might be. */
export type Need = (position: ChallengePosition) => string | undefined;

// Needs for running nodes and leaders

/** A node has to do something. A node that is down does nothing until it is restarted. */
export function running(node: NodeId): Need {
  return (position) => {
    if (isAvailable(position, node)) return undefined;
    return `${node} is down for good, and you can't reach the goal without it.`;
  };
}

/** A node has to get a message. If all other nodes are down, it must be in flight already. */
export function aMessageTo(node: NodeId): Need {
  return (position) => {
    if (listAvailableNodes(position).some(({ id }) => id !== node)) return undefined;
    if (listRelevantMessages(position).some(({ to }) => to === node)) return undefined;
    return `${describeDownNodes(position)}, so ${node} will never hear from a leader again.`;
  };
}

/**
 * Some node has to win an election, and a node that is down casts no new vote. This assumes that
 * candidates count votes correctly.
 */
export const anElection: Need = (position) => {
  const available = listAvailableNodes(position);
  if (available.some((state) => canWin(position, state, available))) return undefined;
  return describeNoElection(position);
};

/** Some node has to lead: either a current leader, or the winner of a new election. */
export const aLeader: Need = (position) =>
  listCurrentLeaders(position).length > 0 ? undefined : anElection(position);

/**
 * Some node has to lead a later term than another leader. Without a new election, both must be
 * among the leaders so far.
 */
export const aLaterLeader: Need = (position) => {
  const currentLeaders = listCurrentLeaders(position);
  const pastLeaders = listStatesAfterSteps(position).filter(({ role }) => role === 'leader');
  const earliestTerm = Math.min(...[...pastLeaders, ...currentLeaders].map(termOf));

  if (currentLeaders.some((leader) => termOf(leader) > earliestTerm)) return undefined;
  return anElection(position);
};

/**
 * Some node has to lead, in a cluster whose voters change one at a time. A current leader may still
 * get out of trouble by removing a voter. Without a leader, no new list of voters appears, so a
 * candidate must use a list that is in a log, in a snapshot, or in flight.
 */
export const aLeaderOfAnyVoters: Need = (position) => {
  if (listCurrentLeaders(position).length > 0) return undefined;
  if (isSnapshotInFlight(position)) return undefined;

  const snapshotsAndEntries = Object.values(position.world.states).flatMap((state) => [
    state.snapshot,
    ...listIndexedEntries(state),
  ]);
  const electorates = [...snapshotsAndEntries, ...listEntriesInFlight(position)].flatMap(
    (source) => source?.configuration ?? [],
  );

  const available = listAvailableNodes(position);
  const mayWin = (state: NodeState) =>
    electorates.some((voters) => canWin(position, state, available, voters));
  return available.some(mayWin) ? undefined : describeNoElection(position);
};

// Needs for log entries

/**
 * A leader has to commit an entry. A node that is down counts toward the majority only if it has
 * already sent that leader an acknowledgment.
 */
export const aCommit: Need = (position) => {
  const { nodes } = position.world;
  const majority = majoritySizeOf(nodes);
  if (listAvailableNodes(position).length >= majority) return undefined;

  const messages = listRelevantMessages(position);
  for (const leader of listCurrentLeaders(position)) {
    const mayAcknowledge = (id: NodeId) =>
      isAvailable(position, id) ||
      (leader.matchIndex?.[id] ?? 0) > 0 ||
      messages.some((reply) => successOf(reply) && reply.from === id && reply.to === leader.id);
    if (nodes.filter(mayAcknowledge).length >= majority) return undefined;
  }

  return `${describeDownNodes(position)}, so no leader can get a majority to acknowledge an entry.`;
};

/**
 * A running node has to lack a committed entry. If at most a bare majority is available, the
 * majority that stores the entry must then include a node that is down, so the entry must be in
 * that node's log already. This assumes that nodes never delete entries.
 */
export const aNodeLeftOut: Need = (position) => {
  const available = listAvailableNodes(position);
  if (available.length > majoritySizeOf(position.world.nodes)) return undefined;

  const entriesOfDownNodes = listUnavailableNodes(position).flatMap(listIndexedEntries);
  const isMissingSomewhere = (entry: IndexedEntry) => available.some((state) => !has(state, entry));
  if (entriesOfDownNodes.some(isMissingSomewhere)) return undefined;

  return `${describeDownNodes(position)}, so every entry that gets committed is on all the nodes that are still running.`;
};

/**
 * A node has to delete an entry that conflicts with its leader's. If at most a bare majority is
 * available, a new leader needs all of their votes, so it has the longest log. If all other entries
 * are part of that log, no conflict can arise. This assumes that voters compare logs.
 */
export const aConflict: Need = (position) => {
  const available = listAvailableNodes(position);
  const leaders = listCurrentLeaders(position);
  if (available.length > majoritySizeOf(position.world.nodes)) return undefined;
  // Two leaders may append different entries.
  if (leaders.length > 1) return undefined;
  // A candidate that already has votes may win without the votes of all available nodes.
  if (available.some((state) => listVotersSoFar(position, state).length > 0)) return undefined;

  const [nodeWithLongestLog] = available.toSorted(
    (one, other) => logOf(other).lastIndex - logOf(one).lastIndex,
  );
  const currentOrNextLeader = leaders[0] ?? nodeWithLongestLog;
  if (!currentOrNextLeader) return `${describeDownNodes(position)}.`;

  const mayConflict = (entry: IndexedEntry) => !has(currentOrNextLeader, entry);
  if (listReachableEntries(position).some(mayConflict)) return undefined;

  return `${describeDownNodes(position)}, and the other nodes' logs can no longer conflict with a leader's, so no log will be truncated.`;
};

/** A command has to vanish from every log, but the log of a node that is down never changes. */
export function noCopyOutOfReach(command: string): Need {
  return (position) => {
    const holder = listUnavailableNodes(position).find((state) => storesCommand(state, command));
    if (!holder) return undefined;
    return `${holder.id} is down for good, so nothing can remove ${command} from its log.`;
  };
}

/**
 * A node that stores a command has to lose it. Once an entry with the command has an anchor, every
 * leader has that entry, and nothing in flight replaces it.
 */
export function anOverwrite(command: string): Need {
  return (position) => {
    const [entry, ...duplicates] = filterByCommand(listDistinctEntries(position), command);
    if (!entry) return undefined;

    const anchor = findAnchorEntry(position, entry);
    if (!anchor) return undefined;

    // A node that has the command only in a different entry could still lose it.
    const otherHolders = duplicates.flatMap((duplicate) => holdersOf(position, duplicate));
    if (otherHolders.some((state) => !has(state, entry))) return undefined;

    return `Nothing can overwrite ${command} anymore: ${describeWhySettled(position, anchor)}.`;
  };
}

/**
 * Nodes have to apply both a command and a rival entry at its index, in either order. If no node
 * has committed a rival so far, that takes a leader without the command.
 */
export function aRivalCommit(command: string): Need {
  return (position) => {
    const [entry] = filterByCommand(listDistinctEntries(position), command);
    if (!entry) return undefined;

    const [holder] = holdersOf(position, entry);
    if (!holder) return undefined;

    // By Log Matching, it is enough to compare the last committed entry up to the command's index.
    const hasCommittedRival = (state: NodeState) => {
      const index = Math.min(state.commitIndex ?? 0, entry.index);
      return logOf(state).termAt(index) !== logOf(holder).termAt(index);
    };
    if (listStatesAfterSteps(position).some(hasCommittedRival)) return undefined;

    // So the command must still be overwritten, and its rival committed. Either may be impossible.
    return aCommit(position) ?? anOverwrite(command)(position);
  };
}

/**
 * A leader has to have the oldest entry with a command. That entry can come only from an available
 * node or a message in flight. And once a rival is settled, no new leader has the entry.
 */
export function aLeaderWith(command: string): Need {
  return (position) => {
    const entry = findOldestEntry(position, command);
    if (!entry) return `No log has ${command} anymore.`;
    if (listCurrentLeaders(position).some((leader) => has(leader, entry))) return undefined;

    const isReachable = listReachableEntries(position).some(
      ({ index, term }) => index === entry.index && term === entry.term,
    );
    if (!isReachable) {
      return `No running node has ${formatEntry(entry)}, and no message can deliver that entry anymore.`;
    }

    const [rival] = listSettledRivals(position, entry);
    if (!rival) return undefined;
    return `No leader will ever have ${formatEntry(entry)}: ${describeWhySettled(position, rival)}.`;
  };
}

/**
 * A majority has to store a command that no client can send again. A node never gets the entry if
 * it is down, or if it stores a settled rival.
 */
export function aMajorityWith(command: string): Need {
  return (position) => {
    const entry = findOldestEntry(position, command);
    if (!entry) return `No log has ${command} anymore.`;

    const rivals = listSettledRivals(position, entry);
    const mayGetEntry = (state: NodeState) =>
      isAvailable(position, state.id) && !rivals.some((rival) => has(state, rival));
    const possibleHolders = Object.values(position.world.states).filter(
      (state) => has(state, entry) || mayGetEntry(state),
    );
    if (possibleHolders.length < majoritySizeOf(position.world.nodes)) {
      const [rival] = rivals;
      const reason = rival ? describeWhySettled(position, rival) : describeDownNodes(position);
      return `No majority will ever store ${command}: ${reason}.`;
    }

    // Enough nodes could take the entry, but it must also reach them: in a message that is already
    // in flight, or from a leader that has it.
    const isInFlight = filterByCommand(listEntriesInFlight(position), command).length > 0;
    return isInFlight ? undefined : aLeaderWith(command)(position);
  };
}

/**
 * Every node has to apply the entry at index 1. This assumes that nodes delete no entries, and that
 * leaders never lower `nextIndex`. That leaves two dead ends:
 * - Two logs have different first entries. Both stay, and only one can be committed.
 * - A node has missed a settled first entry. Every new leader has that entry, and so starts sending
 *   after it.
 */
export const everyLogInStep: Need = (position) => {
  const [first, rival] = listDistinctEntries(position).filter(({ index }) => index === 1);
  if (!first) return undefined;
  if (rival) {
    return `At index 1, ${describeHolders(position, first)} and ${describeHolders(position, rival)}, but in this chapter, nodes can't delete conflicting entries.`;
  }

  const leftBehind = listAvailableNodes(position).find(
    (state) => !has(state, first) && !mayGetFirstEntry(position, state),
  );
  if (!leftBehind || !isSettled(position, first)) return undefined;

  return `${leftBehind.id} has missed ${first.command}, and in this chapter, a new leader can't go back and send older entries.`;
};

/** Whether a current leader or a message in flight can still fill a node's log from index 1. */
function mayGetFirstEntry(position: ChallengePosition, state: NodeState): boolean {
  const { id } = state;
  const startsAtFirstEntry = (leader: NodeState) =>
    termOf(leader) >= termOf(state) && (leader.id === id || leader.nextIndex?.[id] === 1);
  if (listCurrentLeaders(position).some(startsAtFirstEntry)) return true;

  return listRelevantMessages(position).some(
    ({ to, prevLogIndex }) => to === id && prevLogIndex === 0,
  );
}

/**
 * A leader has to lack an entry, in a cluster of three where `forgetfulNode` can lose its disk. If
 * the other two store the entry, and no leader has lacked it so far, nothing can replace it, and
 * they vote for no node without it (§5.4.1).
 */
export function aLeaderWithout(entry: IndexedEntry, forgetfulNode: NodeId): Need {
  return (position) => {
    const { states, inFlight } = position.world;
    const others = Object.values(states).filter(({ id }) => id !== forgetfulNode);
    if (!others.every((state) => has(state, entry))) return undefined;

    const hasLeaderLackedEntry = listStatesAfterSteps(position).some(
      (state) => state.role === 'leader' && !has(state, entry),
    );
    if (hasLeaderLackedEntry) return undefined;

    // An earlier vote may still count, even in a term that its receiver has forgotten.
    const isVoteInFlight = inFlight.some(
      ({ message }) => message.type === 'RequestVoteReply' && message.to === forgetfulNode,
    );
    if (isVoteInFlight) return undefined;

    return `${list(nodeIdsOf(others))} both store ${entry.command} and keep their disks, so no node without that entry can win an election.`;
  };
}

// Needs for stale state

/**
 * A node has to lead while it is behind: it has not applied a command that another node has.
 * Unless it leads or has votes already, it needs the entry to win (§5.4.1). But a message that
 * brings the entry with a high enough `leaderCommit` makes the node apply it, too, so only an
 * earlier message helps. This assumes that nodes don't restart.
 */
export function aLeaderBehind(command: string): Need {
  return (position) => {
    const index = findAppliedIndex(position, command);
    if (index === undefined) return undefined;

    const mayGetEntryUncommitted = (id: NodeId) =>
      listRelevantMessages(position).some(
        ({ to, entries = [], leaderCommit = 0 }) =>
          to === id && leaderCommit < index && entries.some((entry) => entry.command === command),
      );
    const mayLead = (state: NodeState) =>
      state.role === 'leader' ||
      listVotersSoFar(position, state).length > 0 ||
      storesCommand(state, command) ||
      mayGetEntryUncommitted(state.id);

    const behind = listNodesBehind(position, index);
    if (behind.some(mayLead)) return undefined;
    if (behind.length === 0) {
      return `Every node has applied ${command}, so nobody has the old value anymore.`;
    }
    return `Only ${formatNodesWithVerb(nodeIdsOf(behind), 'has', 'have')} the old value. To become leader, a node would first have to get ${command} and apply it.`;
  };
}

/**
 * Like `aLeaderBehind`, but for leaders that answer reads only after they have committed an entry
 * of their own term. By then, a new leader has applied everything that was committed before it won,
 * so only a node that leads already will do.
 */
export function anOldLeaderBehind(command: string): Need {
  return (position) => {
    const index = findAppliedIndex(position, command);
    if (index === undefined) return undefined;
    if (listNodesBehind(position, index).some(({ role }) => role === 'leader')) return undefined;

    return `No leader has the old value anymore, and a new leader applies ${command} before it answers a read.`;
  };
}

/**
 * A node has to get a snapshot from before some write. A late rejection can make a leader send its
 * snapshot even to a node that is up to date. So this gives up only once every node has a newer
 * snapshot, and none is being sent.
 */
export function anOldSnapshot(isNewer: (snapshot: Snapshot) => boolean): Need {
  const maySendOldSnapshot = (state: NodeState) => {
    if (!state.snapshot || !isNewer(state.snapshot)) return true;

    // `sending` has a leader's unfinished transfers, which may be of an earlier snapshot.
    return 'sending' in state && Object.keys(state.sending ?? {}).length > 0;
  };

  return (position) => {
    if (listAvailableNodes(position).some(maySendOldSnapshot)) return undefined;
    if (isSnapshotInFlight(position)) return undefined;
    return 'Every node has a newer snapshot by now, and no copy of the old snapshot is in flight.';
  };
}

// Needs for challenges in which the player can ask for just one change of the voters

/** A leader has to win among the old voters. None can once the change has an anchor. */
export function aLeaderOfTheOldVoters(
  oldVoters: readonly NodeId[],
  newVoters: readonly NodeId[],
): Need {
  return (position) => {
    const anchor = findAnchorOfChange(position, [oldVoters, newVoters]);
    if (!anchor) return undefined;

    const holders = list(nodeIdsOf(holdersOf(position, anchor)));
    return `Nobody can be elected under the old configuration anymore: ${holders} store the change, and won't vote for a node that lacks it.`;
  };
}

/**
 * A node has to win an election after the change has removed it. Once the change has an anchor, new
 * leaders send the node nothing. So unless it is being sent entries now, it never gets a settled
 * entry that it lacks.
 */
export function aWinAfterRemoval(node: NodeId, newVoters: readonly NodeId[]): Need {
  return (position) => {
    const state = position.world.states[node];
    if (!state) return undefined;
    if (!findAnchorOfChange(position, [position.world.nodes, newVoters])) return undefined;

    const isKnownToLeader = listCurrentLeaders(position).some(
      ({ id, nextIndex = {} }) => id === node || node in nextIndex,
    );
    const hasEntriesInFlight = listRelevantMessages(position).some(
      ({ to, entries = [] }) => to === node && entries.length > 0,
    );
    if (isKnownToLeader || hasEntriesInFlight) return undefined;

    const missed = listDistinctEntries(position).find(
      (entry) => !has(state, entry) && isSettled(position, entry, [newVoters]),
    );
    if (!missed) return undefined;
    return `${describeHolders(position, missed)}. ${node} can't win an election without that entry, but no leader sends entries to a removed node.`;
  };
}

/** `electorates` holds every list of voters among which a candidate might count its majority. */
function findAnchorOfChange(position: ChallengePosition, electorates: (readonly NodeId[])[]) {
  return listDistinctEntries(position)
    .filter(({ configuration }) => configuration)
    .map((change) => findAnchorEntry(position, change, electorates))
    .find((anchor) => anchor !== undefined);
}

// Queries

function isAvailable(position: ChallengePosition, node: NodeId): boolean {
  return nodeIdsOf(listAvailableNodes(position)).includes(node);
}

function listUnavailableNodes(position: ChallengePosition): NodeState[] {
  return Object.values(position.world.states).filter(({ id }) => !isAvailable(position, id));
}

/** Lists every state that a node has reached in one of the player's steps. */
function listStatesAfterSteps({ steps }: ChallengePosition): NodeState[] {
  return steps.map(({ after }) => after).filter((state) => state !== undefined);
}

function isSnapshotInFlight(position: ChallengePosition): boolean {
  return listRelevantMessages(position).some(({ type }) => type === 'InstallSnapshot');
}

function listEntriesInFlight(position: ChallengePosition): IndexedEntry[] {
  return listRelevantMessages(position).flatMap(listEntriesInMessage);
}

/** Lists the entries that can still spread, from an available node or a message in flight. */
function listReachableEntries(position: ChallengePosition): IndexedEntry[] {
  const stored = listAvailableNodes(position).flatMap(listIndexedEntries);
  return [...stored, ...listEntriesInFlight(position)];
}

function filterByCommand(entries: readonly IndexedEntry[], command: string): IndexedEntry[] {
  return entries.filter((entry) => entry.command === command);
}

function storesCommand(state: NodeState, command: string): boolean {
  return listIndexedEntries(state).some((entry) => entry.command === command);
}

/** Of the entries with a command, in logs or in flight, finds the one with the lowest term. */
function findOldestEntry(position: ChallengePosition, command: string): IndexedEntry | undefined {
  const entries = [...listDistinctEntries(position), ...listEntriesInFlight(position)];
  return filterByCommand(entries, command)
    .sort((one, other) => one.term - other.term)
    .at(0);
}

/** Lists the settled entries that can never be in the same log as `entry`. */
function listSettledRivals(position: ChallengePosition, entry: IndexedEntry): IndexedEntry[] {
  return listDistinctEntries(position).filter((other) => {
    // An entry with a lower index may come before `entry` in a log. That is ruled out only if it
    // has a later term, because the terms in a log never decrease.
    const mayPrecedeEntry = other.index < entry.index && other.term <= entry.term;
    if (mayPrecedeEntry) return false;

    const sharesLogWithEntry = holdersOf(position, other).some((state) => has(state, entry));
    if (sharesLogWithEntry) return false;

    return isSettled(position, other);
  });
}

/** Finds the log index at which a command was first applied. */
function findAppliedIndex({ steps }: ChallengePosition, command: string): number | undefined {
  for (const effect of steps.flatMap((step) => step.effects ?? [])) {
    if (effect.type === 'apply' && effect.command === command) return effect.index;
  }
  return undefined;
}

function listNodesBehind({ world }: ChallengePosition, index: number): NodeState[] {
  return Object.values(world.states).filter((state) => (state.lastApplied ?? 0) < index);
}

// Wording

/** Gives `A is` or `A and B are`, for example. */
function formatNodesWithVerb(ids: readonly NodeId[], singular: string, plural: string): string {
  return `${list(ids)} ${ids.length === 1 ? singular : plural}`;
}

function formatEntry({ command, term }: IndexedEntry): string {
  return `${command === noOp ? 'the no-op' : command} from term ${term}`;
}

function describeDownNodes({ world }: ChallengePosition): string {
  return `${formatNodesWithVerb([...world.down], 'is', 'are')} down for good`;
}

function describeNoElection(position: ChallengePosition): string {
  return `${describeDownNodes(position)}, so nobody can get votes from a majority anymore.`;
}

function describeHolders(position: ChallengePosition, entry: IndexedEntry): string {
  const holders = nodeIdsOf(holdersOf(position, entry));
  return `${formatNodesWithVerb(holders, 'stores', 'store')} ${formatEntry(entry)}`;
}

function describeWhySettled(position: ChallengePosition, entry: IndexedEntry): string {
  const { nodes, down } = position.world;
  const holderCount = holdersOf(position, entry).length;
  if (holderCount === nodes.length) return `every node stores ${formatEntry(entry)}`;

  const dependsOnDownNodes = holderCount < majoritySizeOf(nodes) && down.size > 0;
  const condition = dependsOnDownNodes ? ` with ${list([...down].sort())} down,` : '';
  return `${describeHolders(position, entry)}, and${condition} no node without that entry can win an election`;
}
