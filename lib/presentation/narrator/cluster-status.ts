// Says where a cluster stands when a reader's experiment has come to rest: who leads, how the logs compare, and which faults remain.
// Nodes may lack rules, so each sentence is read from the world, and none promises more than the steps that were played ahead.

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

/** A sentence about these nodes, in the singular or the plural. Without nodes, it is empty. */
const sayOf = (nodes: readonly NodeId[], one: string, several: string): string =>
  nodes.length === 0 ? '' : `${list(nodes)} ${nodes.length === 1 ? one : several}.`;

/** The sentences leave out the terms of other nodes, because a node that is cut off may run for one term after another. */
function sayLeaders(newest: readonly NodeState[], outdated: readonly NodeState[]): string[] {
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

/** A log that is `behind` is shorter, and has no conflict with the entries that the other one has not discarded. */
function compareLog(state: NodeState, other: NodeState): 'matches' | 'behind' | 'differs' {
  const [log, theirs] = [logOf(state), logOf(other)];
  if (log.firstDifference(theirs) <= log.lastIndex) return 'differs';
  return log.lastIndex < theirs.lastIndex ? 'behind' : 'matches';
}

function sayWhetherLogsMatch(states: readonly NodeState[]): string {
  if (states.length < 2 || states.every((state) => logOf(state).lastIndex === 0)) return '';
  const match = states.every((one) => states.every((each) => compareLog(one, each) === 'matches'));
  const negation = states.length > 2 ? "don't all " : "don't ";
  return `The logs of ${list(idsOf(states))} ${match ? '' : negation}match.`;
}

/** A leader may send nothing to a node that is no voter, so that node's log is not called behind. */
function sayFollowers(running: readonly NodeState[], leader: NodeState): string[] {
  const isVoter = ({ id }: NodeState) => groupsOf(leader).flat().includes(id);
  const compared = running.filter((state) => state === leader || isVoter(state));
  const sayLogs = (kind: ReturnType<typeof compareLog>, one: string, several: string) => {
    const nodes = idsOf(compared.filter((state) => compareLog(state, leader) === kind));
    const owners = nodes.map((id) => `${id}'s`);
    return sayOf(owners, `log ${one} ${leader.id}'s`, `logs ${several} ${leader.id}'s`);
  };
  const unlike = [
    sayLogs('behind', 'is still behind', 'are still behind'),
    sayLogs('differs', 'differs from', 'differ from'),
  ];
  const others = idsOf(running.filter((state) => !isVoter(state)));
  const where = `in ${leader.id}'s configuration`;
  return [
    ...(unlike.some(Boolean) ? unlike : [sayWhetherLogsMatch(compared)]),
    sayOf(others, `is not a voter ${where}`, `are not voters ${where}`),
  ];
}

/** The nodes of Paxos have a chosen value instead of a log. */
function sayChosen(running: readonly NodeState[]): string[] {
  const chosenBy = (state: NodeState) => fieldOf(state, 'chosen');
  const values = new Set(running.map(chosenBy).filter((value) => typeof value === 'string'));
  const whoHas = (value: unknown) => idsOf(running.filter((state) => chosenBy(state) === value));
  return [
    ...[...values].map((value) =>
      sayOf(whoHas(value), `takes ${value} as chosen`, `take ${value} as chosen`),
    ),
    sayOf(whoHas(null), 'knows of no chosen value', 'know of no chosen value'),
  ];
}

function sayNetwork(world: World): string[] {
  const sides = islandsOf(world).toSorted((one, other) => one.length - other.length);
  if (sides.length === 1) {
    return world.cut.size === 0
      ? []
      : [world.cut.size > 1 ? 'Some links are cut.' : 'A link is cut.'];
  }
  const others = sides.length === 2 ? list(sides[1] ?? []) : 'the others';
  return sides
    .slice(0, -1)
    .map((side) => sayOf(side, `is cut off from ${others}`, `are cut off from ${others}`));
}

/** `B leads term 2. C's log is still behind B's. A is down.` Of a node that is down, it says nothing else. */
export function describeClusterStatus(world: World): string {
  const running = runningIn(world);
  if (running.length === 0) return 'Every node is down.';
  const leaders = leadersIn(world);
  const isOutdated = ({ currentTerm = 0 }: NodeState) =>
    leaders.some((each) => (each.currentTerm ?? 0) > currentTerm);
  const newest = leaders.filter((each) => !isOutdated(each));
  const [leader, rival] = newest;
  const down = world.nodes.filter((id) => world.down.has(id));
  return [
    ...sayLeaders(newest, leaders.filter(isOutdated)),
    ...(leader && !rival ? sayFollowers(running, leader) : [sayWhetherLogsMatch(running)]),
    ...sayChosen(running),
    sayOf(down, 'is down', 'are down'),
    ...sayNetwork(world),
  ]
    .filter(Boolean)
    .join(' ');
}

/** The first step after `step` at which the cluster stands differently. */
export function findNextStatusChange(moments: readonly Moment[], step: number): number | undefined {
  const [now, ...later] = moments.slice(step);
  const standing = now && describeClusterStatus(now.world);
  return later.find(({ world }) => describeClusterStatus(world) !== standing)?.step;
}

/** Where the cluster stands, and for how many more steps that was seen to hold. */
export function describeLastingStatus(world: World, steps: number): string {
  const span = steps === 1 ? 'step' : `${steps} steps`;
  const outlook = steps > 0 ? ` That doesn't change by itself in the next ${span}.` : '';
  return describeClusterStatus(world) + outlook;
}
