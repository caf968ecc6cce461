// What can still happen in a challenge: who can win an election, and which entries every future leader will have.
// Whenever these functions are in doubt, they answer that the player can still change things.

import { isGrantedVote } from '../meaning/messages.ts';
import type { Powers } from '../cluster/moves.ts';
import type { Step } from '../cluster/step.ts';
import type { World } from '../cluster/world.ts';
import type { Message, NodeId, NodeState } from '../node/contract.ts';
import type { Entry } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import { leadersIn } from '../presentation/moment/reach.ts';

/** A challenge between two moves. */
export interface ChallengePosition {
  readonly world: World;
  /** Those of the player so far. */
  readonly steps: readonly Step[];
  readonly powers: Powers;
}

/** An entry with its place. By Log Matching, it also stands for all entries before it (§5.3). */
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

export const listIndexedEntries = (state: NodeState): IndexedEntry[] =>
  logOf(state)
    .entriesFrom(1)
    .map((entry, place) => ({ ...entry, index: logOf(state).lastIncludedIndex + 1 + place }));

export const listEntriesInMessage = ({ prevLogIndex = 0, entries = [] }: Rpc): IndexedEntry[] =>
  entries.map((entry, place) => ({ ...entry, index: prevLogIndex + 1 + place }));

export const has = (state: NodeState, { index, term }: IndexedEntry): boolean =>
  logOf(state).mayHold(index, term);

export const holdersOf = ({ world }: ChallengePosition, entry: IndexedEntry): NodeState[] =>
  Object.values(world.states).filter((state) => has(state, entry));

/** The nodes that run, or can be restarted. A partition is ignored, because whoever can cut can also heal. */
export const listAvailableNodes = ({ world, powers }: ChallengePosition): NodeState[] =>
  Object.values(world.states).filter(({ id }) => powers.restart || !world.down.has(id));

export const listCurrentLeaders = ({ world }: ChallengePosition): NodeState[] => leadersIn(world);

/** The messages in flight that can still count: their receiver lives, and is in no newer term. Their sender may be down. */
export const listRelevantMessages = (at: ChallengePosition): Rpc[] =>
  at.world.inFlight
    .map(({ message }): Rpc => message)
    .filter(({ to, term = Infinity }) =>
      listAvailableNodes(at).some((state) => state.id === to && termOf(state) <= term),
    );

/** The others that have voted for a candidate in its term. Such a vote counts whatever has become of the voter. */
export function listVotersSoFar(at: ChallengePosition, candidate: NodeState): NodeId[] {
  if (candidate.role !== 'candidate') return [];
  const counted: unknown = 'votesGranted' in candidate && candidate.votesGranted;
  const replies = listRelevantMessages(at).filter(
    (reply) => isGrantedVote(reply) && reply.to === candidate.id,
  );
  return at.world.nodes.filter(
    (id) =>
      id !== candidate.id &&
      ((Array.isArray(counted) && counted.includes(id)) || replies.some(({ from }) => from === id)),
  );
}

/** Whether the votes given so far, and those of the willing nodes, are a majority of these voters. */
export function canWin(
  at: ChallengePosition,
  candidate: NodeState,
  willing: readonly NodeState[],
  voters = at.world.nodes,
): boolean {
  const votes = [candidate.id, ...nodeIdsOf(willing), ...listVotersSoFar(at, candidate)];
  return voters.filter((id) => votes.includes(id)).length >= majoritySizeOf(voters);
}

/** The terms of the leaders, and of the messages in flight, that could put something else in the place of an entry. */
function rivalTerms(at: ChallengePosition, entry: IndexedEntry): number[] {
  const holders = holdersOf(at, entry);
  const isRival = (message: Rpc) => {
    const last = listEntriesInMessage(message).at(-1);
    if (!last) return message.type === 'InstallSnapshot';
    return !holders.some((state) => logOf(state).termAt(last.index) === last.term);
  };
  return [
    ...listCurrentLeaders(at)
      .filter((leader) => !has(leader, entry))
      .map(termOf),
    ...listRelevantMessages(at)
      .filter(isRival)
      .map(({ term = Infinity }) => term),
  ];
}

/**
 * Whether the nodes that store an entry will keep it, and every node that wins an election from now on will have it.
 *
 * This is the argument of §5.4.3. Rivals from terms before the entry's are rejected by the nodes that store it. So if there is no
 * later rival, those nodes keep it until the first node without it wins. Until then, that node's log stays as it is, or ends
 * with something older than the entry. So it gets a new vote from a node that stores the entry only if its log is ahead of
 * the entry now. If its possible votes are no majority, there is no such first node.
 *
 * The nodes must compare logs, count votes, delete entries, and write to disk as Figure 2 says. It does not matter when they
 * commit. `electorates` are all the lists of voters by which a candidate may count.
 */
export function isSettled(
  at: ChallengePosition,
  entry: IndexedEntry,
  electorates = [at.world.nodes],
): boolean {
  if (rivalTerms(at, entry).some((term) => term > entry.term)) return false;
  const without = listAvailableNodes(at).filter((state) => !has(state, entry));
  return !without.some((candidate) => {
    const willing = logOf(candidate).lastTerm > entry.term ? listAvailableNodes(at) : without;
    return electorates.some((voters) => canWin(at, candidate, willing, voters));
  });
}

/** The entries of all logs, each once, by index. */
export function listDistinctEntries({ world }: ChallengePosition): IndexedEntry[] {
  const all = Object.values(world.states).flatMap(listIndexedEntries);
  const distinct = new Map(all.map((entry) => [`${entry.index} ${entry.term}`, entry]));
  return [...distinct.values()].sort((one, other) => one.index - other.index);
}

/** A settled entry that is this one or follows it in a log, and that no leader and no message in flight contradicts. */
export const findAnchorEntry = (
  at: ChallengePosition,
  entry: IndexedEntry,
  electorates = [at.world.nodes],
): IndexedEntry | undefined =>
  listDistinctEntries(at).find(
    (anchor) =>
      anchor.index >= entry.index &&
      holdersOf(at, anchor).every((state) => has(state, entry)) &&
      rivalTerms(at, anchor).length === 0 &&
      isSettled(at, anchor, electorates),
  );
