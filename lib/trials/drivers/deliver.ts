// Drives a run without its clock: fires timers by hand, and delivers the messages within a group of nodes, in order or at random.

import type { Random } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Message, NodeId, NodeState } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { listCrashPoints } from './crash-points.ts';
import { leads, missGoal } from '../trial.ts';

/** Makes the nodes of a group lose contact with their leader, and then makes `candidate` start an election. */
export function startElection(run: Run, group: readonly NodeId[], candidate: NodeId): void {
  for (const id of group) run.attempt({ type: 'timeout', node: id, timer: 'contact' });
  // With CheckQuorum, a leader may need two timeouts to step down, and a third to become a candidate.
  for (let tries = 0; tries < 3; tries++) {
    run.attempt({ type: 'timeout', node: candidate, timer: 'election' });
    if (run.stateOf(candidate).role.endsWith('candidate')) return;
  }
}

/** The most elections to start for one candidate. In the first, it may only learn that its term is stale. */
export const maxElectionAttempts = 4;

/** Starts elections until `candidate` wins a new term. `deliver` is the network: it delivers the messages of one election. */
export function winElection(
  run: Run,
  candidate: NodeId,
  voters: readonly NodeId[],
  deliver: () => void,
): void {
  for (let tries = 0; tries < maxElectionAttempts && !run.violation; tries++) {
    // Some nodes ignore RequestVote until their own election timer runs out (leader stickiness, thesis §4.2.3).
    if (tries === 2) timeOutAndDropRequests(run, voters);
    startElection(run, [candidate, ...voters], candidate);
    deliver();
    if (leads(run, candidate)) return;
  }
  missGoal(`${candidate} is not elected`);
}

function timeOutAndDropRequests(run: Run, nodes: readonly NodeId[]): void {
  const sent = nodes.flatMap(
    (node) => run.attempt({ type: 'timeout', node, timer: 'election' })?.sent ?? [],
  );
  for (const each of sent) {
    if (run.cluster.inFlight.includes(each)) {
      run.act({ type: 'drop', message: run.cluster.addressOf(each) });
    }
  }
}

export interface RandomDeliveryOptions {
  /** The chance that a message is delivered. Otherwise, it stays in flight. */
  readonly arrive: number;
  /** The chance that the network duplicates a message that it delivers. */
  readonly duplicate: number;
  /** The ids of delayed messages, which stay in flight. */
  readonly lateIds?: Set<number>;
  /** Whether the messages that a node sends on getting a reply, such as a retry after a rejection, are added to `lateIds`. */
  readonly delaysFollowUps?: boolean;
  /** The most messages to consider; random if not given. */
  readonly maxMessages?: number;
  /** The chance that a node crashes and restarts between two writes, if a message makes it write more than once. */
  readonly crashes?: number;
  /** Delivery stops as soon as this holds. */
  readonly until?: () => boolean;
}

/** Delivers the messages within a group in random order, including those that the deliveries cause. */
export function deliverAtRandom(
  run: Run,
  random: Random,
  group: readonly NodeId[],
  {
    arrive,
    duplicate,
    lateIds,
    delaysFollowUps,
    until,
    crashes = 0,
    ...limits
  }: RandomDeliveryOptions,
): void {
  const { cluster } = run;
  const consideredIds = new Set<number>();
  // A small limit leaves some requests and replies in flight.
  const limit = limits.maxMessages ?? (random.chance(0.7) ? 60 : random.between(1, 12));
  for (let count = 0; count < limit && !run.violation; count++) {
    const waiting = cluster.inFlight.filter(
      ({ id, message: { from, to } }) =>
        !consideredIds.has(id) && !lateIds?.has(id) && group.includes(from) && group.includes(to),
    );
    if (waiting.length === 0 || until?.()) return;
    const envelope = random.pick(waiting);
    consideredIds.add(envelope.id);
    if (!random.chance(arrive)) continue;
    const message = cluster.addressOf(envelope);
    if (random.chance(duplicate)) run.act({ type: 'duplicate', message });
    const crashAfter = random.chance(crashes)
      ? pickCrashPoint(run, random, envelope.message)
      : undefined;
    const { sent = [] } =
      run.attempt({ type: 'deliver', message, ...(crashAfter !== undefined && { crashAfter }) }) ??
      {};
    if (crashAfter !== undefined) run.attempt({ type: 'restart', node: message.to });
    if (!delaysFollowUps || !isReply(envelope.message)) continue;
    for (const { id } of sent) lateIds?.add(id);
  }
}

export const fireHeartbeat = (run: Run, node: NodeId) =>
  run.attempt({ type: 'timeout', node, timer: 'heartbeat' });

/** Sends a node a write with a value that no other step of the run has. */
export const sendUniqueWrite = (run: Run, node: NodeId) =>
  run.attempt({ type: 'request', node, command: `x=${run.steps}` });

/** Adds the id of every message in flight to `lateIds`, and returns that set. */
export function delayAllInFlight({ cluster }: Run, lateIds = new Set<number>()): Set<number> {
  for (const { id } of cluster.inFlight) lateIds.add(id);
  return lateIds;
}

interface OrderedDelivery {
  /** The ids of delayed messages, which stay in flight. */
  readonly lateIds?: Set<number>;
  /** Selects the messages to duplicate. Each copy is added to `lateIds`, so that a script can deliver it when it is stale. */
  readonly keepsCopyOf?: ((message: Message) => boolean) | undefined;
  /** Delivery stops as soon as this holds. */
  readonly until?: () => boolean;
}

/** The limit for one call of `deliverInOrder`, in case nodes answer each other forever. */
const maxDeliveries = 200;

/** Delivers the messages within a group in the order in which they were sent, including those that the deliveries cause. */
export function deliverInOrder(
  run: Run,
  group: readonly NodeId[],
  { lateIds, keepsCopyOf, until }: OrderedDelivery = {},
): void {
  const { cluster } = run;
  for (let count = 0; count < maxDeliveries && !run.violation && !until?.(); count++) {
    const next = cluster.inFlight.find(
      ({ id, message: { from, to } }) =>
        !lateIds?.has(id) && group.includes(from) && group.includes(to),
    );
    if (!next) return;
    const message = cluster.addressOf(next);
    const copy = keepsCopyOf?.(next.message) && run.act({ type: 'duplicate', message }).copy;
    if (copy) lateIds?.add(copy.id);
    run.act({ type: 'deliver', message });
  }
}

/** A random `crashAfter` between two disk writes of the receiver; undefined if the message causes fewer than two. */
function pickCrashPoint({ cluster }: Run, random: Random, message: Message): number | undefined {
  const points = listCrashPoints(cluster, message.to, message);
  return points.length > 0 ? random.pick(points).crashAfter : undefined;
}

/** The node with the most up-to-date log (§5.4.1). */
export function findMostUpToDateNode(states: readonly NodeState[]): NodeId {
  const compareLogs = (one: NodeState, other: NodeState) => {
    const mine = logOf(one);
    const theirs = logOf(other);
    return mine.lastTerm - theirs.lastTerm || mine.lastIndex - theirs.lastIndex;
  };
  return states.reduce((best, each) => (compareLogs(each, best) > 0 ? each : best)).id;
}
