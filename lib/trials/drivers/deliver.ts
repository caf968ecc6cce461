// Lets messages arrive within a group of nodes, without a clock.

import type { Random } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Message, NodeId, NodeState } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { gapsBetweenWrites } from './crash-points.ts';
import { leads, miss } from '../trial.ts';

/** A node starts an election in a group that no longer hears from a leader. */
export function startElection(run: Run, group: readonly NodeId[], candidate: NodeId): void {
  for (const id of group) run.attempt({ type: 'timeout', node: id, timer: 'contact' });
  // A leader first has to notice that it hears from nobody.
  for (let tries = 0; tries < 3; tries++) {
    run.attempt({ type: 'timeout', node: candidate, timer: 'election' });
    if (run.stateOf(candidate).role.endsWith('candidate')) return;
  }
}

/** An attempt may only teach a candidate the term. */
export const maxElections = 4;

/** A node stands until it wins a new term. `deliver` is the network: it lets the messages of one attempt arrive. */
export function winElection(
  run: Run,
  candidate: NodeId,
  voters: readonly NodeId[],
  deliver: () => void,
): void {
  for (let tries = 0; tries < maxElections && !run.violation; tries++) {
    // Some nodes stand by their leader until their own election timeout (thesis §4.2.3).
    if (tries === 2) timeOutUnheard(run, voters);
    startElection(run, [candidate, ...voters], candidate);
    deliver();
    if (leads(run, candidate)) return;
  }
  miss(`${candidate} is not elected`);
}

function timeOutUnheard(run: Run, nodes: readonly NodeId[]): void {
  const sent = nodes.flatMap(
    (node) => run.attempt({ type: 'timeout', node, timer: 'election' })?.sent ?? [],
  );
  for (const each of sent) {
    if (run.cluster.inFlight.includes(each))
      run.act({ type: 'drop', message: run.cluster.addressOf(each) });
  }
}

export interface Exchange {
  /** The chance that a message arrives, and that it arrives twice. */
  readonly arrive: number;
  readonly duplicate: number;
  /** Messages that do not arrive yet. */
  readonly late?: Set<number>;
  /** Whether what a node sends because of a reply is late, too. */
  readonly isShort?: boolean;
  /** The most messages that arrive; up to chance if not given. */
  readonly most?: number;
  /** The chance that a node crashes and restarts between two writes, if a message makes it write more than once. */
  readonly crashes?: number;
  /** Ends it early. */
  readonly until?: () => boolean;
}

/** Messages within a group arrive, and those that they cause. */
export function exchange(
  run: Run,
  random: Random,
  group: readonly NodeId[],
  { arrive, duplicate, late, isShort, until, crashes = 0, ...limits }: Exchange,
): void {
  const { cluster } = run;
  const passed = new Set<number>();
  // Sometimes, it ends before all replies have arrived.
  const most = limits.most ?? (random.chance(0.7) ? 60 : random.between(1, 12));
  for (let count = 0; count < most && !run.violation; count++) {
    const waiting = cluster.inFlight.filter(
      ({ id, message: { from, to } }) =>
        !passed.has(id) && !late?.has(id) && group.includes(from) && group.includes(to),
    );
    if (waiting.length === 0 || until?.()) return;
    const envelope = random.pick(waiting);
    passed.add(envelope.id);
    if (!random.chance(arrive)) continue;
    const message = cluster.addressOf(envelope);
    if (random.chance(duplicate)) run.act({ type: 'duplicate', message });
    const crashAfter = random.chance(crashes)
      ? betweenWrites(run, random, envelope.message)
      : undefined;
    const { sent = [] } =
      run.attempt({ type: 'deliver', message, ...(crashAfter !== undefined && { crashAfter }) }) ??
      {};
    if (crashAfter !== undefined) run.attempt({ type: 'restart', node: message.to });
    if (!isShort || !isReply(envelope.message)) continue;
    for (const { id } of sent) late?.add(id);
  }
}

/** The heartbeat timer of a node runs out, if it is running. */
export const beat = (run: Run, node: NodeId) =>
  run.attempt({ type: 'timeout', node, timer: 'heartbeat' });

/** A client sends a command that no other step of the run has. */
export const write = (run: Run, node: NodeId) =>
  run.attempt({ type: 'request', node, command: `x=${run.steps}` });

/** Adds every message in flight to those that are late, and returns them all. */
export function holdBack({ cluster }: Run, late = new Set<number>()): Set<number> {
  for (const { id } of cluster.inFlight) late.add(id);
  return late;
}

interface Conversation {
  /** Messages that do not arrive yet. */
  readonly late?: Set<number>;
  /** The messages of which the network keeps a copy. It is late. */
  readonly copied?: ((message: Message) => boolean) | undefined;
  /** Ends it early. */
  readonly until?: () => boolean;
}

/** Enough for two nodes that go on forever to show it. */
const maxDeliveries = 200;

/** Messages within a group arrive in the order in which they were sent, and so do those that they cause. */
export function converse(
  run: Run,
  group: readonly NodeId[],
  { late, copied, until }: Conversation = {},
): void {
  const { cluster } = run;
  for (let count = 0; count < maxDeliveries && !run.violation && !until?.(); count++) {
    const next = cluster.inFlight.find(
      ({ id, message: { from, to } }) =>
        !late?.has(id) && group.includes(from) && group.includes(to),
    );
    if (!next) return;
    const message = cluster.addressOf(next);
    const copy = copied?.(next.message) && run.act({ type: 'duplicate', message }).copy;
    if (copy) late?.add(copy.id);
    run.act({ type: 'deliver', message });
  }
}

/** A number of effects after which the receiver of a message has begun to write, but is not done. */
function betweenWrites({ cluster }: Run, random: Random, message: Message): number | undefined {
  const gaps = gapsBetweenWrites(cluster, message.to, message);
  return gaps.length > 0 ? random.pick(gaps).crashAfter : undefined;
}

/** The node with the most up-to-date log (§5.4.1). */
export function bestOf(states: readonly NodeState[]): NodeId {
  const better = (one: NodeState, other: NodeState) => {
    const mine = logOf(one);
    const theirs = logOf(other);
    return mine.lastTerm - theirs.lastTerm || mine.lastIndex - theirs.lastIndex;
  };
  return states.reduce((best, each) => (better(each, best) > 0 ? each : best)).id;
}
