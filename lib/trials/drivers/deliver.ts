// Lets a test script decide what happens next in a simulated cluster, instead of the clock. It can
// fire timers by hand, and deliver the messages within a group of nodes, in order or at random.
// A script delays a message by putting its id in a set, `lateIds`, and delivers it once stale.
// `run.attempt` skips an act that is impossible, such as firing a timer that is not running.

import type { Random } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Envelope, Step } from '../../cluster/step.ts';
import type { Message, NodeId, NodeState } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { listCrashPoints } from './crash-points.ts';
import { leads, missGoal } from '../trial.ts';

/**
 * Makes the nodes of a group lose contact with their leader, and then makes `candidate` start an
 * election.
 */
export function startElection(run: Run, group: readonly NodeId[], candidate: NodeId): void {
  for (const id of group) run.attempt({ type: 'timeout', node: id, timer: 'contact' });
  // With CheckQuorum, a leader may need two timeouts to step down, and a third to become a
  // candidate.
  for (let tries = 0; tries < 3; tries++) {
    run.attempt({ type: 'timeout', node: candidate, timer: 'election' });
    const isCandidateOrPreCandidate = run.stateOf(candidate).role.endsWith('candidate');
    if (isCandidateOrPreCandidate) return;
  }
}

/**
 * The most elections to start for one candidate. In the first, it may only learn that its term is
 * stale.
 */
export const maxElectionAttempts = 4;

/**
 * Starts elections until `candidate` wins a new term. `deliver` is the network: it delivers the
 * messages of one election.
 */
export function winElection(
  run: Run,
  candidate: NodeId,
  voters: readonly NodeId[],
  deliver: () => void,
): void {
  for (let tries = 0; tries < maxElectionAttempts && !run.violation; tries++) {
    // Some nodes ignore RequestVote until their own election timer runs out (leader stickiness,
    // thesis §4.2.3). So after two failed elections, let the voters' timers run out.
    if (tries === 2) timeOutAndDropRequests(run, voters);
    startElection(run, [candidate, ...voters], candidate);
    deliver();
    if (leads(run, candidate)) return;
  }
  missGoal(`${candidate} is not elected`);
}

function timeOutAndDropRequests(run: Run, nodes: readonly NodeId[]): void {
  const requests = nodes.flatMap(
    (node) => run.attempt({ type: 'timeout', node, timer: 'election' })?.sent ?? [],
  );
  for (const request of requests) {
    if (run.cluster.inFlight.includes(request)) {
      run.act({ type: 'drop', message: run.cluster.addressOf(request) });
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
  /**
   * Whether the messages that a node sends on getting a reply, such as a retry after a rejection,
   * are added to `lateIds`.
   */
  readonly delaysFollowUps?: boolean;
  /** The most messages to consider; random if not given. */
  readonly maxMessages?: number;
  /**
   * The chance that a node crashes and restarts between two writes, if a message makes it write
   * more than once.
   */
  readonly crashes?: number;
  /** Delivery stops as soon as this holds. */
  readonly until?: () => boolean;
}

/**
 * Delivers the messages within a group in random order, including those that the deliveries cause.
 */
export function deliverAtRandom(
  run: Run,
  random: Random,
  group: readonly NodeId[],
  options: RandomDeliveryOptions,
): void {
  const { lateIds, until } = options;
  // By default, the limit is usually generous. Sometimes it is small, so that delivery stops while
  // requests and replies are still in flight.
  const limit = options.maxMessages ?? (random.chance(0.7) ? 60 : random.between(1, 12));

  const consideredIds = new Set<number>();
  for (let count = 0; count < limit && !run.violation; count++) {
    const waiting = run.cluster.inFlight.filter(
      ({ id, message }) => !consideredIds.has(id) && !lateIds?.has(id) && isWithin(group, message),
    );
    if (waiting.length === 0 || until?.()) return;

    const envelope = random.pick(waiting);
    consideredIds.add(envelope.id);
    if (random.chance(options.arrive)) deliverWithFaults(run, random, envelope, options);
  }
}

const isWithin = (group: readonly NodeId[], { from, to }: Message): boolean =>
  group.includes(from) && group.includes(to);

/** Delivers one message. By chance, the network duplicates it, or its receiver crashes. */
function deliverWithFaults(
  run: Run,
  random: Random,
  envelope: Envelope,
  { duplicate, crashes = 0, delaysFollowUps, lateIds }: RandomDeliveryOptions,
): void {
  const message = run.cluster.addressOf(envelope);
  if (random.chance(duplicate)) run.act({ type: 'duplicate', message });

  const crashAfter = random.chance(crashes)
    ? pickCrashPoint(run, random, envelope.message)
    : undefined;
  let step: Step | undefined;
  if (crashAfter === undefined) {
    step = run.attempt({ type: 'deliver', message });
  } else {
    step = run.attempt({ type: 'deliver', message, crashAfter });
    run.attempt({ type: 'restart', node: message.to });
  }

  if (delaysFollowUps && isReply(envelope.message)) {
    for (const { id } of step?.sent ?? []) lateIds?.add(id);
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
  /**
   * Selects the messages to duplicate. Each copy is added to `lateIds`, so that a script can
   * deliver it when it is stale.
   */
  readonly keepsCopyOf?: ((message: Message) => boolean) | undefined;
  /** Delivery stops as soon as this holds. */
  readonly until?: () => boolean;
}

/** The limit for one call of `deliverInOrder`, in case nodes answer each other forever. */
const maxDeliveries = 200;

/**
 * Delivers the messages within a group in the order in which they were sent, including those that
 * the deliveries cause.
 */
export function deliverInOrder(
  run: Run,
  group: readonly NodeId[],
  { lateIds, keepsCopyOf, until }: OrderedDelivery = {},
): void {
  const { cluster } = run;
  for (let count = 0; count < maxDeliveries && !run.violation && !until?.(); count++) {
    const next = cluster.inFlight.find(
      ({ id, message }) => !lateIds?.has(id) && isWithin(group, message),
    );
    if (!next) return;

    const message = cluster.addressOf(next);
    if (keepsCopyOf?.(next.message)) {
      const { copy } = run.act({ type: 'duplicate', message });
      if (copy) lateIds?.add(copy.id);
    }
    run.act({ type: 'deliver', message });
  }
}

/**
 * A random `crashAfter` between two disk writes of the receiver; undefined if the message causes
 * fewer than two.
 */
function pickCrashPoint({ cluster }: Run, random: Random, message: Message): number | undefined {
  const points = listCrashPoints(cluster, message.to, message);
  return points.length > 0 ? random.pick(points).crashAfter : undefined;
}

/** The node with the most up-to-date log (§5.4.1). */
export function findMostUpToDateNode(states: readonly NodeState[]): NodeId {
  const compareLogs = (one: NodeState, other: NodeState) => {
    const oneLog = logOf(one);
    const otherLog = logOf(other);
    return oneLog.lastTerm - otherLog.lastTerm || oneLog.lastIndex - otherLog.lastIndex;
  };
  return states.reduce((best, each) => (compareLogs(each, best) > 0 ? each : best)).id;
}
