// Summarizes a cluster after a reader's experiment has come to rest: who leads, how the logs
// compare, and which faults remain. The nodes may lack some of Raft's rules, so each sentence is
// read from their states, and none promises more than the steps that were simulated ahead.

import { groupsOf } from '../../checks/quorums.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { list } from '../../trace/format-values.ts';
import { formatBothOrAll } from '../moment/contradictions.ts';
import { fieldOf } from '../moment/step-summary.ts';
import type { Moment } from '../moment/moment.ts';
import { leadersIn, runningIn } from '../moment/reach.ts';

export const clusterStatusTitle = 'Where the cluster stands';

const idsOf = (states: readonly NodeState[]): NodeId[] => states.map(({ id }) => id);

/** Makes a sentence about these nodes, in the singular or plural. It is empty for no nodes. */
const describeNodes = (nodes: readonly NodeId[], one: string, several: string): string =>
  nodes.length === 0 ? '' : `${list(nodes)} ${nodes.length === 1 ? one : several}.`;

/**
 * Names the leaders of the newest term, and then any of older terms. The terms of other nodes are
 * left out: a node that is cut off may keep raising its term, which would soon outdate the text.
 */
function describeLeaders(newest: readonly NodeState[], outdated: readonly NodeState[]): string[] {
  const [first] = newest;
  if (!first) return ['Nobody leads.'];
  const term = first.currentTerm === undefined ? '' : ` term ${first.currentTerm}`;
  return [
    newest.length > 1
      ? `${formatBothOrAll(idsOf(newest))} lead${term}.`
      : `${first.id} leads${term}.`,
    ...outdated.map(({ id, currentTerm }) => `${id} still thinks it leads term ${currentTerm}.`),
  ];
}

/** A log is `behind` if it is shorter, and agrees with the entries that the other still has. */
function compareLog(state: NodeState, other: NodeState): 'matches' | 'behind' | 'differs' {
  const log = logOf(state);
  const otherLog = logOf(other);
  if (log.firstDifference(otherLog) <= log.lastIndex) return 'differs';
  return log.lastIndex < otherLog.lastIndex ? 'behind' : 'matches';
}

function describeWhetherLogsMatch(states: readonly NodeState[]): string {
  if (states.length < 2 || states.every((state) => logOf(state).lastIndex === 0)) return '';
  const match = states.every((one) => states.every((each) => compareLog(one, each) === 'matches'));
  const negation = states.length > 2 ? "don't all " : "don't ";
  return `The logs of ${list(idsOf(states))} ${match ? '' : negation}match.`;
}

/** Compares the voters' logs with the leader's. A non-voter may get no entries, so it is exempt. */
function describeFollowers(running: readonly NodeState[], leader: NodeState): string[] {
  const isVoter = ({ id }: NodeState) => groupsOf(leader).flat().includes(id);
  const compared = running.filter((state) => state === leader || isVoter(state));
  const describeLogs = (kind: ReturnType<typeof compareLog>, one: string, several: string) => {
    const nodes = idsOf(compared.filter((state) => compareLog(state, leader) === kind));
    const owners = nodes.map((id) => `${id}'s`);
    return describeNodes(owners, `log ${one} ${leader.id}'s`, `logs ${several} ${leader.id}'s`);
  };

  const mismatches = [
    describeLogs('behind', 'is still behind', 'are still behind'),
    describeLogs('differs', 'differs from', 'differ from'),
  ];
  const nonVoters = idsOf(running.filter((state) => !isVoter(state)));
  const where = `in ${leader.id}'s configuration`;
  return [
    ...(mismatches.some(Boolean) ? mismatches : [describeWhetherLogsMatch(compared)]),
    describeNodes(nonVoters, `is not a voter ${where}`, `are not voters ${where}`),
  ];
}

/** The nodes of Paxos have a chosen value instead of a log. */
function describeChosenValues(running: readonly NodeState[]): string[] {
  const chosenBy = (state: NodeState) => fieldOf(state, 'chosen');
  const values = new Set(running.map(chosenBy).filter((value) => typeof value === 'string'));
  // A Paxos node without a chosen value has `null`. A Raft node lacks the field, and is left out.
  const whoHas = (value: unknown) => idsOf(running.filter((state) => chosenBy(state) === value));
  return [
    ...[...values].map((value) =>
      describeNodes(whoHas(value), `takes ${value} as chosen`, `take ${value} as chosen`),
    ),
    describeNodes(whoHas(null), 'knows of no chosen value', 'know of no chosen value'),
  ];
}

function describeNetwork(world: World): string[] {
  const sides = islandsOf(world).toSorted((one, other) => one.length - other.length);
  if (sides.length === 1) {
    if (world.cut.size === 0) return [];
    return [world.cut.size > 1 ? 'Some links are cut.' : 'A link is cut.'];
  }

  // The network is split. Every side gets a sentence but the last, which is the largest.
  const others = sides.length === 2 ? list(sides[1] ?? []) : 'the others';
  return sides
    .slice(0, -1)
    .map((side) => describeNodes(side, `is cut off from ${others}`, `are cut off from ${others}`));
}

/** For example: `B leads term 2. C's log is still behind B's. A is down.` */
export function describeClusterStatus(world: World): string {
  const running = runningIn(world);
  if (running.length === 0) return 'Every node is down.';

  // A node that is down is only reported as down, whatever its role and log were.
  const leaders = leadersIn(world);
  const isOutdated = ({ currentTerm = 0 }: NodeState) =>
    leaders.some((each) => (each.currentTerm ?? 0) > currentTerm);
  const newest = leaders.filter((each) => !isOutdated(each));
  const soleLeader = newest.length === 1 ? newest[0] : undefined;
  const down = world.nodes.filter((id) => world.down.has(id));
  return [
    ...describeLeaders(newest, leaders.filter(isOutdated)),
    ...(soleLeader ? describeFollowers(running, soleLeader) : [describeWhetherLogsMatch(running)]),
    ...describeChosenValues(running),
    describeNodes(down, 'is down', 'are down'),
    ...describeNetwork(world),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Finds the first step after `step` at which the summary would read differently. */
export function findNextStatusChange(moments: readonly Moment[], step: number): number | undefined {
  const [now, ...later] = moments.slice(step);
  const status = now && describeClusterStatus(now.world);
  return later.find(({ world }) => describeClusterStatus(world) !== status)?.step;
}

/** Summarizes the cluster, and adds for how many more steps the summary was seen to hold. */
export function describeLastingStatus(world: World, steps: number): string {
  const span = steps === 1 ? 'step' : `${steps} steps`;
  const outlook = steps > 0 ? ` That doesn't change by itself in the next ${span}.` : '';
  return describeClusterStatus(world) + outlook;
}
