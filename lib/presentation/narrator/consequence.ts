// Explains why a change in a cluster matters: who has a majority, and what that decides. For
// example: "B wins with 2 of 3 votes, a majority." The nodes may lack some of Raft's rules, so each
// sentence is counted from the world (the cluster's state), and none predicts the future.
// `Shows` holds the switches with which a run's author hides topics. With `countsOnly`, a majority
// may decide nothing, so the sentences give the counts, and draw no conclusion from them.
// Each `describe…` function returns an empty string if it has nothing to report.

import { groupsOf, isMajority } from '../../checks/quorums.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { Shows } from '../../trace/trace.ts';
import { list } from '../../trace/format-values.ts';
import { fieldOf } from '../moment/step-summary.ts';
import {
  countsVotes,
  hasNoReachableMajority,
  leadersIn,
  reachesMajority,
  reachOf,
  runningIn,
} from '../moment/reach.ts';
import { findKnownHolders, findPendingIndex } from '../moment/tallies.ts';
import { listChangePhrases, diffNodeLogs, pickLogHolding, formatEntryRange } from './changes.ts';

/** A longer explanation would not be read. */
const maxSentences = 2;
const numerals = ['None', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven'];

const cutOffLeadersIn = (world: World): NodeState[] =>
  leadersIn(world).filter((state) => countsVotes(world) && !reachesMajority(world, state));

/** Counts the voters among `nodes`: `3 of 5`, or in a joint configuration, `2 of 3 old and…`. */
function formatCount(state: NodeState, nodes: ReadonlySet<NodeId>): string {
  const groups = groupsOf(state);
  const ages = groups.length > 1 ? [' old', ' new'] : [];
  return groups
    .map((group, position) => {
      const count = group.filter((id) => nodes.has(id)).length;
      return `${count} of ${group.length}${ages[position] ?? ''}`;
    })
    .join(' and ');
}

/** The noun in "2 of 3 nodes". With a configuration, some nodes may not vote, so it is "voters". */
const membersOf = ({ configuration }: NodeState): string => (configuration ? 'voters' : 'nodes');

function describeStoppedCluster(world: World): string {
  const hasLogs = Object.values(world.states).some(({ log }) => log !== undefined);
  const purpose = hasLogs ? 'elect a leader or commit an entry' : 'elect a leader';
  return `${describeVoterShortage(world)} Raft needs a majority to ${purpose}.`;
}

function describeVoterShortage(world: World): string {
  const running = runningIn(world);
  const [firstRunning] = running;
  if (!firstRunning) return 'No node is running.';

  const groups = running.flatMap(groupsOf);
  const [voters = []] = groups;
  const maxReachable = Math.max(
    ...running.map(({ id }) => voters.filter((each) => reachOf(world, id).has(each)).length),
  );

  // Numbers are given only if all nodes agree on who votes, and both numbers have a numeral.
  const reachable = numerals[maxReachable]?.toLowerCase();
  const total = numerals[voters.length]?.toLowerCase();
  const isAgreed = groups.every((group) => group.toSorted().join() === voters.toSorted().join());
  if (!isAgreed || maxReachable === 0 || !reachable || !total) {
    return 'No node can reach a majority of the voters.';
  }

  // If some node reaches every running voter, then crashes alone are to blame, not the network.
  const runningVoters = running.filter(({ id }) => voters.includes(id));
  if (maxReachable >= runningVoters.length) {
    const verb = maxReachable === 1 ? 'is' : 'are';
    return `Only ${reachable} of ${total} ${membersOf(firstRunning)} ${verb} running.`;
  }

  const down = voters.filter((id) => world.down.has(id));
  const networkFault = islandsOf(world).length > 1 ? 'the network split' : 'links cut';
  const cause = down.length > 0 ? `${list(down)} down and ${networkFault}` : networkFault;
  return `With ${cause}, a node can get at most ${reachable} of ${total} votes.`;
}

function describeCutOffLeader(world: World, leader: NodeState): string {
  const count = formatCount(leader, reachOf(world, leader.id));
  const verdict = leader.log ? 'too few to commit an entry' : 'which is no majority';
  return `${leader.id} still thinks it leads, but it is down to ${count} ${membersOf(leader)}, ${verdict}.`;
}

/** Describes a cluster in which no node can reach a majority, or else a leader that can't. */
export function describeMissingMajority(world: World): string {
  if (hasNoReachableMajority(world)) return describeStoppedCluster(world);
  const [leader] = cutOffLeadersIn(world);
  return leader ? describeCutOffLeader(world, leader) : '';
}

/** Reports that the cluster has lost or regained its majority, or that a leader is cut off. */
function describeReachChange(before: World, after: World): string {
  if (hasNoReachableMajority(after)) {
    const says = describeStoppedCluster(after);
    return hasNoReachableMajority(before) && says === describeStoppedCluster(before) ? '' : says;
  }
  if (hasNoReachableMajority(before)) {
    return 'Now a majority is up and connected, which is what Raft needs to go on.';
  }

  const alreadyCutOff = cutOffLeadersIn(before).map(({ id }) => id);
  const leader = cutOffLeadersIn(after).find(({ id }) => !alreadyCutOff.includes(id));
  return leader ? describeCutOffLeader(after, leader) : '';
}

interface NodeChange {
  readonly before: NodeState;
  readonly after: NodeState;
  /** True if the preceding sentence says what the node did, so that only the reason is left. */
  readonly isMentioned: boolean;
}

const isOnlyVoter = (state: NodeState): boolean => groupsOf(state).flat().join() === state.id;

/** True if the node was leader before, in the term that it is in afterward. */
const wasLeadingSameTerm = (before: NodeState, after: NodeState): boolean =>
  before.role === 'leader' && before.currentTerm === after.currentTerm;

/**
 * Finds the state among whose voters these nodes are a majority. The voters may change in the step
 * that counts them: committing a joint configuration makes a leader append the next one.
 */
const findStateWithMajority = ({ before, after }: NodeChange, nodes: ReadonlySet<NodeId>) =>
  [before, after].find((state) => isMajority(groupsOf(state), nodes));

function describeElection(change: NodeChange, shows?: Shows): string {
  const { before, after, isMentioned } = change;
  if (after.role !== 'leader' || wasLeadingSameTerm(before, after)) return '';
  const votes = fieldOf(after, 'votesGranted');
  if (!Array.isArray(votes) || votes.length === 0) return '';

  const voters = new Set(votes.map(String));
  if (shows?.countsOnly) {
    const opening = isMentioned ? 'It has' : `${after.id} leads with`;
    return `${opening} ${formatCount(before, voters)} votes.`;
  }

  const deciding = findStateWithMajority(change, voters);
  if (!deciding) {
    const opening = isMentioned ? 'It has' : `${after.id} leads with`;
    return `${opening} only ${formatCount(before, voters)} votes, which is no majority.`;
  }

  const opening = isMentioned ? 'It has' : `${after.id} wins with`;
  if (isOnlyVoter(deciding)) return `${opening} its own vote, and there is no other voter.`;
  // The only voter is another node, so the winner is outside its own configuration.
  if (groupsOf(deciding).flat().length === 1) return `${opening} the vote of the only voter.`;
  return `${opening} ${formatCount(deciding, voters)} votes, a majority.`;
}

/** Finds the nodes that really store an entry. A snapshot beyond its index counts as a copy. */
function findHolders({ states }: World, index: number, term: number): Set<NodeId> {
  const holders = Object.values(states).filter((state) => {
    const log = logOf(state);
    return index < log.lastIncludedIndex || log.termAt(index) === term;
  });
  return new Set(holders.map(({ id }) => id));
}

/** The last entry that a leader has just committed. */
interface Commit {
  readonly index: number;
  readonly term: number;
  readonly entryName: string;
  readonly holders: ReadonlySet<NodeId>;
}

function findCommit({ before, after }: NodeChange, world: World): Commit | undefined {
  // A leader that has removed itself steps down as it commits that change.
  if (after.role !== 'leader' && !wasLeadingSameTerm(before, after)) return undefined;
  const index = after.commitIndex ?? 0;
  if (index <= (before.commitIndex ?? 0)) return undefined;

  const log = pickLogHolding(index, before, after);
  const entry = log.entryAt(index);
  if (!entry) return undefined;
  const entryName = formatEntryRange(index, index, log);
  return { index, term: entry.term, entryName, holders: findHolders(world, index, entry.term) };
}

function describeCommit(change: NodeChange, world: World, shows?: Shows): string {
  const commit = findCommit(change, world);
  if (!commit) return '';
  if (shows?.countsOnly) return describeCommitCount(change, commit);

  const { after, isMentioned } = change;
  const { id } = after;
  const { entryName } = commit;

  const deciding = findStateWithMajority(change, commit.holders);
  if (!deciding) return describeCommitWithoutMajority(change, commit);
  if (isOnlyVoter(deciding)) {
    return isMentioned
      ? 'Its own copy is enough.'
      : `${id} is the only voter, and commits ${entryName}.`;
  }
  if (groupsOf(deciding).flat().length === 1) {
    return `The only voter has ${entryName}, which is enough.`;
  }

  const copies = describeCopies(commit, after, deciding);
  if (commit.term !== after.currentTerm) {
    return isMentioned
      ? `${copies}. But it is from an earlier term, so real Raft would not commit it yet.`
      : `${copies}, so ${id} counts it as committed, although it is from an earlier term.`;
  }
  const majority = groupsOf(deciding).length > 1 ? 'a majority of each group' : 'a majority';
  return isMentioned ? `${copies}, ${majority}.` : `${copies}, ${majority}, so ${id} commits it.`;
}

/** Gives the count that the leader has acted on, as the picture does, if the leader keeps one. */
function describeCommitCount(
  { before, after, isMentioned }: NodeChange,
  { index, entryName, holders }: Commit,
): string {
  const { id, matchIndex } = after;
  const known = matchIndex ? findKnownHolders(after, index) : holders;
  const counted = new Set([...holders].filter((holder) => known.has(holder)));
  const copies = `${entryName} is on ${formatCount(before, counted)} ${membersOf(after)}`;
  const sentence = counted.size < holders.size ? `Now ${id} knows that ${copies}` : `Now ${copies}`;
  return isMentioned ? `${sentence}.` : `${sentence}, and ${id} commits it.`;
}

function describeCommitWithoutMajority(
  { before, after, isMentioned }: NodeChange,
  { index, entryName, holders }: Commit,
): string {
  // The voters may have changed in this step. The old ones count if the entry is older than that.
  const wasInLog = index <= logOf(before).lastIndex;
  const counting = wasInLog ? before : after;
  const count = `${formatCount(counting, holders)} ${membersOf(after)}`;
  return isMentioned
    ? `But ${entryName} is on only ${count}, which is no majority.`
    : `${after.id} counts ${entryName} as committed, although it is on only ${count}.`;
}

/**
 * An entry may have more copies than the leader knows of. The picture shows the leader's count, so
 * the text does too, if that count is a majority among the voters of the `deciding` state.
 */
function describeCopies(
  { index, entryName, holders }: Commit,
  leader: NodeState,
  deciding: NodeState,
): string {
  const known = new Set([...findKnownHolders(leader, index)].filter((id) => holders.has(id)));
  const members = membersOf(leader);
  return known.size < holders.size && isMajority(groupsOf(deciding), known)
    ? `Now ${leader.id} knows that ${entryName} is on ${formatCount(deciding, known)} ${members}`
    : `Now ${entryName} is on ${formatCount(deciding, holders)} ${members}`;
}

/** Explains Figure 8: an entry of an earlier term has reached a majority, but is not committed. */
function describeWithheldCommit({ before, after }: NodeChange, shows?: Shows): string {
  // A run that hides majorities is about something else, and must not give this rule away.
  if (shows?.majorities === false || shows?.countsOnly) return '';
  const { id, role, currentTerm = 0, commitIndex = 0 } = after;
  if (role !== 'leader') return '';

  // Find the highest index that a majority has, as far as the leader knows.
  const hasMajority = (index: number, { matchIndex = {} }: NodeState) => {
    const others = Object.keys(matchIndex).filter((node) => (matchIndex[node] ?? 0) >= index);
    return isMajority(groupsOf(after), new Set([id, ...others]));
  };
  const matchIndexes = Object.values(after.matchIndex ?? {});
  const index = Math.max(0, ...matchIndexes.filter((each) => hasMajority(each, after)));
  if (index <= commitIndex) return '';

  const log = logOf(after);
  const isFromEarlierTerm = (log.entryAt(index)?.term ?? currentTerm) < currentTerm;
  const wasKnown =
    before.role === 'leader' && before.currentTerm === currentTerm && hasMajority(index, before);
  if (!isFromEarlierTerm || wasKnown) return '';
  return `A majority has ${formatEntryRange(index, index, log)}, but it is from an earlier term, so ${id} does not commit it yet.`;
}

/**
 * Reports that a leader has learned of another copy of an entry, and still has too few. That is
 * soon out of date, so `describeConsequence` leaves it out.
 */
export function describeTooFewCopies(before: NodeState, after: NodeState, shows?: Shows): string {
  const index = findPendingIndex(after);
  if (after.role !== 'leader' || before.role !== 'leader' || index === undefined) return '';

  // Any other change, such as a commit, is more worth telling.
  if (listChangePhrases(before, after).length > 0) return '';

  // A run that hides majorities must not draw attention to the copies of an earlier term's entry.
  if (shows?.majorities === false && logOf(after).termAt(index) !== after.currentTerm) return '';

  const holders = findKnownHolders(after, index);
  if (holders.size <= findKnownHolders(before, index).size) return '';

  const entryName = formatEntryRange(index, index, logOf(after));
  const count = `${after.id} knows that ${entryName} is on ${formatCount(after, holders)} ${membersOf(after)}.`;
  if (shows?.countsOnly) return count;

  const groups = groupsOf(after);
  if (isMajority(groups, holders)) return '';
  const verdict =
    groups.length > 1 ? 'It needs a majority of each group' : 'That is no majority yet';
  return `${count} ${verdict}.`;
}

function describeReplacedEntries(
  { before, after, isMentioned }: NodeChange,
  worldBefore: World,
): string {
  // `from` is the first index at which the old and the new log differ.
  const { old, log, from } = diffNodeLogs(before, after);
  const lost = old.entryAt(from);
  const replacement = log.entryAt(from);
  if (!lost || !replacement || lost.term === replacement.term) return '';

  const wasCommitted = Object.values(worldBefore.states).some(
    (state) => (state.commitIndex ?? 0) >= from && logOf(state).termAt(from) === lost.term,
  );
  if (wasCommitted) {
    const entryName = formatEntryRange(from, from, old);
    return isMentioned
      ? `But ${entryName} from term ${lost.term} counted as committed.`
      : `${after.id} loses ${entryName}, although it counted as committed.`;
  }

  if (isMentioned) return "Its log conflicted with the leader's, and the leader's log wins.";
  const entries = formatEntryRange(from, old.lastIndex, old);
  return `On ${after.id}, ${entries} conflicted with the leader's log, and the leader's log wins.`;
}

/** Reports that a running node has replaced entries of its log with those of a leader. */
export function describeOverwrite(before: World, after: World): string {
  const sentences = listNodeChanges(before, after).map((change) =>
    describeReplacedEntries(change, before),
  );
  return sentences.find(Boolean) ?? '';
}

/** Pairs the old and the new state of each node that runs in both worlds. */
function listNodeChanges(before: World, after: World, mentionedNode?: NodeId): NodeChange[] {
  const changes: NodeChange[] = [];
  for (const state of runningIn(after)) {
    const oldState = before.states[state.id];
    if (!oldState || before.down.has(state.id)) continue;
    changes.push({ before: oldState, after: state, isMentioned: state.id === mentionedNode });
  }
  return changes;
}

function describeStepDown({ before, after, isMentioned }: NodeChange): string {
  if (before.role !== 'leader' || after.role !== 'follower') return '';
  const hasNewerTerm = (after.currentTerm ?? 0) > (before.currentTerm ?? 0);
  if (!hasNewerTerm) return '';
  return `${isMentioned ? 'It' : after.id} led term ${before.currentTerm}, and steps down because it has seen a newer term.`;
}

/**
 * Explains what matters about the change from one world to a later one. `mentionedNode` is the node
 * whose actions the caller has described in the preceding sentence.
 */
export function describeConsequence(
  before: World,
  after: World,
  mentionedNode?: NodeId,
  shows?: Shows,
): string {
  const changes = listNodeChanges(before, after, mentionedNode);

  // Each kind of change is reported for at most one node.
  const aboutNodes = [
    changes.map((change) => describeElection(change, shows)),
    changes.map(describeStepDown),
    changes.map((change) => describeReplacedEntries(change, before)),
    changes.map(
      (change) => describeCommit(change, after, shows) || describeWithheldCommit(change, shows),
    ),
  ].map((sentences) => sentences.find(Boolean));
  const aboutReach = shows?.countsOnly ? '' : describeReachChange(before, after);

  // A sentence that begins with "It" must directly follow the sentence that names the node.
  const sentences =
    mentionedNode === undefined ? [aboutReach, ...aboutNodes] : [...aboutNodes, aboutReach];
  return sentences.filter(Boolean).slice(0, maxSentences).join(' ');
}
