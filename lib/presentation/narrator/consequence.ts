// Says why a change in a cluster matters: who has a majority, and what that decides.
// Nodes may lack rules, so each sentence is counted from the world. None promises anything about the future.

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

/** More would not be read. */
const mostSentences = 2;
const numerals = ['None', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven'];

const cutOffLeadersIn = (world: World): NodeState[] =>
  leadersIn(world).filter((state) => countsVotes(world) && !reachesMajority(world, state));

/** `3 of 5`; `2 of 3 old and 3 of 5 new` while the voters change. */
function sayCount(state: NodeState, nodes: ReadonlySet<NodeId>): string {
  const groups = groupsOf(state);
  const ages = groups.length > 1 ? [' old', ' new'] : [];
  return groups
    .map(
      (group, place) =>
        `${group.filter((id) => nodes.has(id)).length} of ${group.length}${ages[place] ?? ''}`,
    )
    .join(' and ');
}

/** Until the members can change, every node votes. */
const membersOf = ({ configuration }: NodeState): string => (configuration ? 'voters' : 'nodes');

function sayStopped(world: World): string {
  const running = runningIn(world);
  const hasLogs = Object.values(world.states).some(({ log }) => log !== undefined);
  const groups = running.flatMap(groupsOf);
  const [voters = []] = groups;
  const most = Math.max(
    ...running.map(({ id }) => voters.filter((each) => reachOf(world, id).has(each)).length),
  );
  const some = numerals[most];
  const all = numerals[voters.length]?.toLowerCase();
  const isAgreed = groups.every((group) => group.toSorted().join() === voters.toSorted().join());
  const areApart = most < running.filter(({ id }) => voters.includes(id)).length;
  const down = voters.filter((id) => world.down.has(id));
  const cut = islandsOf(world).length > 1 ? 'the network split' : 'links cut';
  const cause = down.length > 0 ? `${list(down)} down and ${cut}` : cut;
  const count = areApart
    ? `With ${cause}, a node can get at most ${some?.toLowerCase()} of ${all} votes.`
    : `Only ${some?.toLowerCase()} of ${all} ${running[0] && membersOf(running[0])} ${most === 1 ? 'is' : 'are'} running.`;
  const fact =
    running.length === 0
      ? 'No node is running.'
      : isAgreed && most > 0 && some && all
        ? count
        : 'No node can reach a majority of the voters.';
  return `${fact} Raft needs a majority to elect a leader${hasLogs ? ' or commit an entry' : ''}.`;
}

function sayCutOff(world: World, leader: NodeState): string {
  const count = sayCount(leader, reachOf(world, leader.id));
  return `${leader.id} still thinks it leads, but it is down to ${count} ${membersOf(leader)}${leader.log ? ', too few to commit an entry' : ', which is no majority'}.`;
}

/** What stands in the way of a cluster right now: it has no majority, or a leader has none. Otherwise empty. */
export function describeMissingMajority(world: World): string {
  if (hasNoReachableMajority(world)) return sayStopped(world);
  const [leader] = cutOffLeadersIn(world);
  return leader ? sayCutOff(world, leader) : '';
}

function sayReach(before: World, after: World): string {
  if (hasNoReachableMajority(after)) {
    const says = sayStopped(after);
    return hasNoReachableMajority(before) && says === sayStopped(before) ? '' : says;
  }
  if (hasNoReachableMajority(before)) {
    return 'Now a majority is up and connected, which is what Raft needs to go on.';
  }
  const known = cutOffLeadersIn(before).map(({ id }) => id);
  const leader = cutOffLeadersIn(after).find(({ id }) => !known.includes(id));
  return leader ? sayCutOff(after, leader) : '';
}

/** One node, before and after. */
interface Change {
  readonly was: NodeState;
  readonly is: NodeState;
  /** True if the sentence before has told what the node did. Then only the reason is left to say. */
  readonly isTold: boolean;
}

const isOnlyVoter = (state: NodeState): boolean => groupsOf(state).flat().join() === state.id;

function sayElected({ was, is, isTold }: Change): string {
  const votes = fieldOf(is, 'votesGranted');
  const isNew =
    is.role === 'leader' && (was.role !== 'leader' || was.currentTerm !== is.currentTerm);
  if (!isNew || !Array.isArray(votes) || votes.length === 0) return '';
  // A new leader may already have changed the voters who elected it.
  const voters = new Set(votes.map(String));
  const counted = [was, is].find((state) => isMajority(groupsOf(state), voters));
  const [wins, leads] = isTold
    ? ['It has', 'It has']
    : [`${is.id} wins with`, `${is.id} leads with`];
  if (!counted) return `${leads} only ${sayCount(was, voters)} votes, which is no majority.`;
  return groupsOf(counted).flat().length === 1
    ? `${wins} ${isOnlyVoter(counted) ? 'its own vote, and there is no other' : 'the vote of the only'} voter.`
    : `${wins} ${sayCount(counted, voters)} votes, a majority.`;
}

function sayCommitted({ was, is, isTold }: Change, { states }: World): string {
  const { id, role, currentTerm, commitIndex = 0 } = is;
  const log = pickLogHolding(commitIndex, was, is);
  const entry = log.entryAt(commitIndex);
  // A leader that has removed itself steps down as it commits that.
  const leads = role === 'leader' || (was.role === 'leader' && was.currentTerm === currentTerm);
  if (!leads || !entry || commitIndex <= (was.commitIndex ?? 0)) return '';
  const holders = new Set(
    Object.values(states)
      .filter((state) => {
        const theirs = logOf(state);
        return commitIndex < theirs.lastIncludedIndex || theirs.termAt(commitIndex) === entry.term;
      })
      .map((state) => state.id),
  );
  const what = formatEntryRange(commitIndex, commitIndex, log);
  // Committing a joint configuration makes a leader append the next one, by which it has not counted.
  const counted = [was, is].find((state) => isMajority(groupsOf(state), holders));
  const on = `${sayCount(counted ?? (commitIndex <= logOf(was).lastIndex ? was : is), holders)} ${membersOf(is)}`;
  if (!counted) {
    return isTold
      ? `But ${what} is on only ${on}, which is no majority.`
      : `${id} counts ${what} as committed, although it is on only ${on}.`;
  }
  if (isOnlyVoter(counted)) {
    return isTold ? 'Its own copy is enough.' : `${id} is the only voter, and commits ${what}.`;
  }
  if (groupsOf(counted).flat().length === 1) return `The only voter has ${what}, which is enough.`;
  // The picture counts the copies that the leader knows of. More nodes may have one.
  const known = new Set([...findKnownHolders(is, commitIndex)].filter((each) => holders.has(each)));
  const fact =
    known.size < holders.size && isMajority(groupsOf(counted), known)
      ? `Now ${id} knows that ${what} is on ${sayCount(counted, known)} ${membersOf(is)}`
      : `Now ${what} is on ${on}`;
  if (entry.term !== currentTerm) {
    return isTold
      ? `${fact}. But it is from an earlier term, so real Raft would not commit it yet.`
      : `${fact}, so ${id} counts it as committed, although it is from an earlier term.`;
  }
  const majority = groupsOf(counted).length > 1 ? 'a majority of each group' : 'a majority';
  return `${fact}, ${majority}${isTold ? '' : `, so ${id} commits it`}.`;
}

/** The moment of Figure 8. A run that hides majorities is about something else, and must not give that away. */
function sayHeldBack({ was, is }: Change, shows?: Shows): string {
  if (shows?.majorities === false) return '';
  const { id, role, currentTerm = 0, commitIndex = 0 } = is;
  const log = logOf(is);
  const isStored = (index: number, { matchIndex = {} }: NodeState) => {
    const others = Object.keys(matchIndex).filter((node) => (matchIndex[node] ?? 0) >= index);
    return isMajority(groupsOf(is), new Set([id, ...others]));
  };
  const index = Math.max(0, ...Object.values(is.matchIndex ?? {}).filter((at) => isStored(at, is)));
  const isOld = (log.entryAt(index)?.term ?? currentTerm) < currentTerm;
  const isKnown = was.role === 'leader' && was.currentTerm === currentTerm && isStored(index, was);
  if (role !== 'leader' || index <= commitIndex || !isOld || isKnown) return '';
  return `A majority has ${formatEntryRange(index, index, log)}, but it is from an earlier term, so ${id} does not commit it yet.`;
}

/** A leader has learned of another copy, and still has too few. That is soon out of date, so it is told only step by step. */
export function describeTooFewCopies(was: NodeState, is: NodeState, shows?: Shows): string {
  const index = findPendingIndex(is);
  if (is.role !== 'leader' || was.role !== 'leader' || index === undefined) return '';
  if (listChangePhrases(was, is).length > 0) return '';
  if (shows?.majorities === false && logOf(is).termAt(index) !== is.currentTerm) return '';
  const known = findKnownHolders(is, index);
  const groups = groupsOf(is);
  if (known.size <= findKnownHolders(was, index).size || isMajority(groups, known)) return '';
  const needs = groups.length > 1 ? 'It needs a majority of each group' : 'That is no majority yet';
  return `${is.id} knows that ${formatEntryRange(index, index, logOf(is))} is on ${sayCount(is, known)} ${membersOf(is)}. ${needs}.`;
}

function sayReplaced({ was, is, isTold }: Change, { states }: World): string {
  const { old, log, from } = diffNodeLogs(was, is);
  const lost = old.entryAt(from);
  const kept = log.entryAt(from);
  if (!lost || !kept || lost.term === kept.term) return '';
  const wasCommitted = Object.values(states).some(
    (state) => (state.commitIndex ?? 0) >= from && logOf(state).termAt(from) === lost.term,
  );
  const first = formatEntryRange(from, from, old);
  if (wasCommitted) {
    return isTold
      ? `But ${first} from term ${lost.term} counted as committed.`
      : `${is.id} loses ${first}, although it counted as committed.`;
  }
  if (isTold) return "Its log conflicted with the leader's, and the leader's log wins.";
  const what = formatEntryRange(from, old.lastIndex, old);
  return `On ${is.id}, ${what} conflicted with the leader's log, and the leader's log wins.`;
}

const sayDeposed = ({ was, is, isTold }: Change): string =>
  was.role === 'leader' && is.role === 'follower' && (is.currentTerm ?? 0) > (was.currentTerm ?? 0)
    ? `${isTold ? 'It' : is.id} led term ${was.currentTerm}, and steps down because it has seen a newer term.`
    : '';

/**
 * What matters about the way from one moment to a later one, or nothing.
 * `told` is the node whose actions the sentence before has told.
 */
export function describeConsequence(
  before: World,
  after: World,
  told?: NodeId,
  shows?: Shows,
): string {
  const changes = runningIn(after).flatMap((is) => {
    const was = before.states[is.id];
    return was && !before.down.has(is.id) ? { was, is, isTold: is.id === told } : [];
  });
  const kinds = [
    changes.map(sayElected),
    changes.map(sayDeposed),
    changes.map((change) => sayReplaced(change, before)),
    changes.map((change) => sayCommitted(change, after) || sayHeldBack(change, shows)),
  ];
  const reach = [sayReach(before, after)];
  // “It” must follow the sentence that names the node.
  return (told === undefined ? [reach, ...kinds] : [...kinds, reach])
    .flatMap((sentences) => sentences.find(Boolean) ?? [])
    .slice(0, mostSentences)
    .join(' ');
}
