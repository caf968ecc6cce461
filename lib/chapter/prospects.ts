// Works out what can still happen in a challenge, a puzzle in which the player acts as the network:
// who can win an election, and which entries every future leader will have. needs.ts uses the
// answers to tell a player that they have lost. A false alarm would be worse than none, so when in
// doubt, these functions answer that the player can still change things.

import { isGrantedVote } from '../node-readers/messages.ts';
import type { Powers } from '../cluster/moves.ts';
import type { Step } from '../cluster/step.ts';
import type { World } from '../cluster/world.ts';
import type { Message, NodeId, NodeState } from '../node/contract.ts';
import type { Entry } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import { leadersIn } from '../presentation/moment/reach.ts';

/** The state of a challenge between two moves. */
export interface ChallengePosition {
  /** The nodes' states, the messages in flight, and which nodes are down. */
  readonly world: World;
  /** The steps that the player has caused so far. */
  readonly steps: readonly Step[];
  /** The kinds of move that the player may make. */
  readonly powers: Powers;
}

/**
 * An entry with its log index. By Log Matching, it also stands for all entries before it (§5.3).
 */
export interface IndexedEntry extends Entry {
  readonly index: number;
}

/** The fields of Figure 2 that a message may have. */
interface Rpc extends Message {
  readonly term?: number;
  readonly prevLogIndex?: number;
  readonly entries?: readonly Entry[];
  readonly leaderCommit?: number;
}

export const termOf = ({ currentTerm = 0 }: NodeState): number => currentTerm;

export const nodeIdsOf = (states: readonly NodeState[]): NodeId[] => states.map(({ id }) => id);

export const majoritySizeOf = (voters: readonly NodeId[]): number =>
  Math.floor(voters.length / 2) + 1;

export function listIndexedEntries(state: NodeState): IndexedEntry[] {
  const log = logOf(state);
  const firstIndex = log.lastIncludedIndex + 1;
  return log.entriesFrom(1).map((entry, offset) => ({ ...entry, index: firstIndex + offset }));
}

export const listEntriesInMessage = ({ prevLogIndex = 0, entries = [] }: Rpc): IndexedEntry[] =>
  entries.map((entry, offset) => ({ ...entry, index: prevLogIndex + 1 + offset }));

/** Whether a node stores an entry. An entry that its snapshot covers is assumed to match. */
export const has = (state: NodeState, { index, term }: IndexedEntry): boolean =>
  logOf(state).mayHold(index, term);

export const holdersOf = ({ world }: ChallengePosition, entry: IndexedEntry): NodeState[] =>
  Object.values(world.states).filter((state) => has(state, entry));

/**
 * Lists the nodes that are running or can be restarted. Partitions are ignored, because a player
 * who can cut the network can also heal it.
 */
export const listAvailableNodes = ({ world, powers }: ChallengePosition): NodeState[] =>
  Object.values(world.states).filter(({ id }) => powers.restart || !world.down.has(id));

export const listCurrentLeaders = ({ world }: ChallengePosition): NodeState[] => leadersIn(world);

/**
 * Lists the messages in flight that can still have an effect, because their receiver is available
 * and is in no newer term. Their sender may be down. A message without a term is never stale.
 */
export function listRelevantMessages(position: ChallengePosition): Rpc[] {
  const available = listAvailableNodes(position);
  return position.world.inFlight
    .map(({ message }): Rpc => message)
    .filter(({ to, term = Infinity }) =>
      available.some((state) => state.id === to && termOf(state) <= term),
    );
}

/**
 * Lists the other nodes that have voted for a candidate in its term, even if the reply is still in
 * flight. Such a vote counts whatever has become of the voter.
 */
export function listVotersSoFar(position: ChallengePosition, candidate: NodeState): NodeId[] {
  if (candidate.role !== 'candidate') return [];

  const votesGranted: unknown = 'votesGranted' in candidate ? candidate.votesGranted : undefined;
  const isCounted = (id: NodeId) => Array.isArray(votesGranted) && votesGranted.includes(id);
  const votersInFlight = listRelevantMessages(position)
    .filter((reply) => isGrantedVote(reply) && reply.to === candidate.id)
    .map(({ from }) => from);

  const peers = position.world.nodes.filter((id) => id !== candidate.id);
  return peers.filter((id) => isCounted(id) || votersInFlight.includes(id));
}

/**
 * Whether a candidate gets a majority of `voters` from its own vote, the votes cast so far, and the
 * votes of the `willing` nodes.
 */
export function canWin(
  position: ChallengePosition,
  candidate: NodeState,
  willing: readonly NodeState[],
  voters = position.world.nodes,
): boolean {
  const votes = [candidate.id, ...nodeIdsOf(willing), ...listVotersSoFar(position, candidate)];
  return voters.filter((id) => votes.includes(id)).length >= majoritySizeOf(voters);
}

/** Lists the terms of an entry's rivals: the leaders and messages that could overwrite it. */
function listRivalTerms(position: ChallengePosition, entry: IndexedEntry): number[] {
  const holders = holdersOf(position, entry);
  const isRival = (message: Rpc) => {
    const lastEntry = listEntriesInMessage(message).at(-1);
    // Of the messages without entries, only a snapshot can replace a log.
    if (!lastEntry) return message.type === 'InstallSnapshot';

    // If a holder has the message's last entry, the message agrees with that holder's log.
    return !holders.some((state) => logOf(state).termAt(lastEntry.index) === lastEntry.term);
  };

  const rivalLeaders = listCurrentLeaders(position).filter((leader) => !has(leader, entry));
  const rivalMessages = listRelevantMessages(position).filter(isRival);
  // No receiver can reject a message without a term as stale, so it counts as the newest.
  const messageTerms = rivalMessages.map(({ term }) => term ?? Infinity);
  return [...rivalLeaders.map(termOf), ...messageTerms];
}

/**
 * Whether an entry is settled: the nodes that store it (its holders) will keep it, and every node
 * that wins an election from now on will have it.
 *
 * The argument is that of §5.4.3:
 * 1. The holders reject rivals from terms before the entry's. So if no rival has a later term,
 *    they keep the entry unless a non-holder wins an election.
 * 2. A holder votes for a non-holder only if the non-holder's log ends in a later term than the
 *    entry's. Until a non-holder wins, each non-holder's log stays as it is, or ends with
 *    something older than the entry. So only a log that is ahead of the entry now gets that vote.
 * 3. So the entry is settled if no non-holder has a majority among the votes that are left for it.
 *
 * The nodes must compare logs, count votes, delete entries, and write to disk as Figure 2 says. It
 * does not matter when they commit. `electorates` holds every list of voters among which a
 * candidate might count its majority.
 */
export function isSettled(
  position: ChallengePosition,
  entry: IndexedEntry,
  electorates = [position.world.nodes],
): boolean {
  if (listRivalTerms(position, entry).some((term) => term > entry.term)) return false;

  const available = listAvailableNodes(position);
  const nonHolders = available.filter((state) => !has(state, entry));
  const mayWin = (candidate: NodeState) => {
    const isAheadOfEntry = logOf(candidate).lastTerm > entry.term;
    const willing = isAheadOfEntry ? available : nonHolders;
    return electorates.some((voters) => canWin(position, candidate, willing, voters));
  };
  return !nonHolders.some(mayWin);
}

/** Lists the entries of all logs, without duplicates, sorted by index. */
export function listDistinctEntries({ world }: ChallengePosition): IndexedEntry[] {
  const all = Object.values(world.states).flatMap(listIndexedEntries);
  const distinct = new Map(all.map((entry) => [`${entry.index} ${entry.term}`, entry]));
  return [...distinct.values()].sort((one, other) => one.index - other.index);
}

/**
 * Finds an anchor, which keeps `entry` from ever being overwritten. An anchor is a settled entry
 * without rivals that either is `entry` or follows it in a log.
 */
export function findAnchorEntry(
  position: ChallengePosition,
  entry: IndexedEntry,
  electorates = [position.world.nodes],
): IndexedEntry | undefined {
  return listDistinctEntries(position).find((anchor) => {
    const isAtOrAfterEntry =
      anchor.index >= entry.index &&
      holdersOf(position, anchor).every((state) => has(state, entry));
    if (!isAtOrAfterEntry) return false;

    const hasRivals = listRivalTerms(position, anchor).length > 0;
    return !hasRivals && isSettled(position, anchor, electorates);
  });
}
