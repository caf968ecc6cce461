// Runs a cluster without a script, as a discrete-event simulation. The virtual clock jumps to
// whatever is due next: a message, a timer, a client's request, or a randomly injected fault. That
// becomes an "act", which is one input to the cluster. A seed gives the same run on every machine,
// so changing the order or the number of random draws changes every seeded run.

import type { Violation } from '../checks/property.ts';
import type { NodeId, TimerName } from '../node/contract.ts';
import { timerNames } from '../node/contract.ts';
import type { Clients } from './clients.ts';
import type { Cluster } from './cluster.ts';
import type { Random } from './random.ts';
import type { Act, Envelope, NodeAct, Step } from './step.ts';

/** The faults to inject. Probabilities are from 0 to 1, and intervals are averages. */
export interface Faults {
  /** For each message: the chance that it is lost. */
  readonly drop?: number;
  /** For each message: the chance that a second copy arrives. */
  readonly duplicate?: number;
  /** How often links are cut at random or restored. */
  readonly partitionEveryMs?: number;
  /** How often a node crashes, as long as a majority stays up. */
  readonly crashEveryMs?: number;
  /**
   * For each step of a node: the chance that it crashes in the middle, as long as a majority stays
   * up.
   */
  readonly crashWithin?: number;
  /** How often a node that is down restarts. */
  readonly restartEveryMs?: number;
}

/** What clients and administrators ask for. */
export interface Load {
  /** How often a random node is asked to set a key. Nobody waits for the answer. */
  readonly requestEveryMs?: number;
  /** How often an administrator asks for other voters, or for another leader. */
  readonly administerEveryMs?: number;
  /** False if the administrator never asks for another leader. */
  readonly transfers?: boolean;
  /** Clients that wait for their answers, and retry. */
  readonly clients?: Clients;
}

/** Without faults, a due message or timer results in exactly one act. */
const noFaults: Faults = {};

/** A node that crashes during a step has carried out at most this many effects. */
const maxEffectsBeforeCrash = 6;

/**
 * Beyond this many messages in flight, the network drops them. That bounds a message storm from a
 * faulty node.
 */
const networkCapacity = 300;

/** The keys that the requests of `requestEveryMs` write to. */
const keys = ['x', 'y', 'z'];

/** A fault or a request that recurs at random intervals. */
interface Recurring {
  readonly everyMs: number;
  /** Returns undefined if the act is not possible at this time. */
  readonly drawAct: () => Act | undefined;
  dueAt: number;
}

/** What a schedule needs of a run. */
interface ScheduledRun {
  readonly cluster: Cluster;
  readonly violation: Violation | undefined;
  act(act: Act): Step;
}

/** Lets a cluster run for a while on its virtual clock, or until something goes wrong. */
export function runRandomSchedule(
  run: ScheduledRun,
  random: Random,
  milliseconds: number,
  during: Faults & Load = {},
): void {
  const { cluster } = run;
  const { clients } = during;
  const endAt = cluster.now + milliseconds;
  const recurring = scheduleRecurringActs(cluster, random, during);

  while (!run.violation) {
    const due = findNextDue(cluster);
    const nextRecurring = findEarliest(recurring);
    const now = Math.min(
      due?.at ?? Infinity,
      nextRecurring?.dueAt ?? Infinity,
      clients?.dueAt ?? Infinity,
    );
    if (now > endAt) {
      cluster.advanceTo(endAt);
      return;
    }
    cluster.advanceTo(now);

    // In a tie, a recurring act comes first, then a message or timer, and then a client.
    let acts: readonly (Act | undefined)[];
    if (nextRecurring?.dueAt === now) {
      acts = [nextRecurring.drawAct()];
      nextRecurring.dueAt = now + drawIntervalMs(random, nextRecurring.everyMs);
    } else if (due?.at === now) {
      acts = actsFor(cluster, due, random, during);
    } else {
      acts = [clients?.ask(cluster)];
    }

    for (const act of acts) {
      if (!act) continue;
      const step = run.act(maybeAddCrash(cluster, random, act, during.crashWithin));
      clients?.see(step);
    }
  }
}

function findEarliest(recurring: readonly Recurring[]): Recurring | undefined {
  let earliest: Recurring | undefined;
  for (const candidate of recurring) {
    if (!earliest || candidate.dueAt < earliest.dueAt) earliest = candidate;
  }
  return earliest;
}

/** Draws an interval whose average is about `averageMs`. */
const drawIntervalMs = (random: Random, averageMs: number) => random.between(1, 2 * averageMs);

/** Returns the next message or timeout if there are no faults, or undefined if none is due. */
export function nextAct(cluster: Cluster, random: Random): Act | undefined {
  const due = findNextDue(cluster);
  if (!due) return undefined;

  const [act] = actsFor(cluster, due, random, noFaults);
  return act;
}

/** Returns when the next message or timer is due, in virtual milliseconds, or Infinity. */
export const nextDueAt = (cluster: Cluster): number => findNextDue(cluster)?.at ?? Infinity;

/**
 * Like `nextAct`, but messages to `node` are dropped, and no election timer fires. Returns
 * undefined if nothing else is due by `untilMs`.
 */
export function nextActWhileWaiting(
  cluster: Cluster,
  random: Random,
  node: NodeId,
  untilMs: number,
): Act | undefined {
  const due = findNextDue(cluster, ['heartbeat', 'contact']);
  if (!due || due.at > untilMs) return undefined;

  const [act] = actsFor(cluster, due, random, noFaults);
  if (act?.type === 'deliver' && act.message.to === node) {
    return { type: 'drop', message: act.message };
  }
  return act;
}

/** Schedules the first occurrence of each fault and request that has an interval in `during`. */
function scheduleRecurringActs(
  cluster: Cluster,
  random: Random,
  during: Faults & Load,
): Recurring[] {
  const upNodes = () => cluster.nodes.filter((node) => cluster.isUp(node));
  const recurring: Recurring[] = [];
  const repeat = (everyMs: number | undefined, drawAct: Recurring['drawAct']) => {
    if (everyMs === undefined) return;
    recurring.push({ everyMs, drawAct, dueAt: cluster.now + drawIntervalMs(random, everyMs) });
  };

  repeat(during.partitionEveryMs, () => drawNetworkChange(cluster.nodes, random));
  repeat(during.crashEveryMs, () =>
    mayCrash(cluster) ? { type: 'crash', node: random.pick(upNodes()) } : undefined,
  );
  repeat(during.restartEveryMs, () => {
    const downNodes = cluster.nodes.filter((node) => !cluster.isUp(node));
    return downNodes.length > 0 ? { type: 'restart', node: random.pick(downNodes) } : undefined;
  });
  repeat(during.requestEveryMs, () => {
    const command = `${random.pick(keys)}=${Math.round(cluster.now)}`;
    return { type: 'request', node: random.pick(upNodes()), command };
  });
  repeat(during.administerEveryMs, () => drawAdministratorAct(cluster, random, upNodes(), during));
  return recurring;
}

/** A timer that runs out, or a message that arrives. */
interface Due {
  readonly at: number;
  readonly cause: Extract<Act, { type: 'timeout' }> | Envelope;
}

/**
 * Finds the message or timer that is due first. In a tie, messages come before timers, and older
 * messages before newer ones.
 */
function findNextDue(cluster: Cluster, timers: readonly TimerName[] = timerNames): Due | undefined {
  let first: Envelope | undefined;
  for (const envelope of cluster.inFlight) {
    if (!first || envelope.dueAt < first.dueAt) first = envelope;
  }

  let at = first?.dueAt ?? Infinity;
  let cause: Due['cause'] | undefined = first;
  for (const node of cluster.nodes) {
    for (const timer of timers) {
      const dueAt = cluster.timerDue(node, timer) ?? Infinity;
      if (dueAt >= at) continue;
      at = dueAt;
      cause = { type: 'timeout', node, timer };
    }
  }

  return cause && { at, cause };
}

const actsFor = (cluster: Cluster, { cause }: Due, random: Random, faults: Faults) =>
  'timer' in cause ? [cause] : drawArrivalActs(cluster, cause, random, faults);

/** Decides whether a message that is due is dropped, delivered, or duplicated and delivered. */
function drawArrivalActs(
  cluster: Cluster,
  envelope: Envelope,
  random: Random,
  { drop = 0, duplicate = 0 }: Faults,
): readonly Act[] {
  const { from, to } = envelope.message;
  const message = cluster.addressOf(envelope);
  const arrives =
    cluster.isUp(to) &&
    cluster.connected(from, to) &&
    cluster.inFlight.length <= networkCapacity &&
    !random.chance(drop);
  if (!arrives) return [{ type: 'drop', message }];

  const deliver: Act = { type: 'deliver', message };
  return random.chance(duplicate) ? [{ type: 'duplicate', message }, deliver] : [deliver];
}

/** True for an act that a node handles, so that the node can crash in the middle. */
export const isNodeAct = (act: Act): act is NodeAct =>
  ['deliver', 'timeout', 'request', 'change', 'transfer'].includes(act.type);

/** With the chance `crashWithin`, makes the node that handles the act crash in the middle. */
function maybeAddCrash(cluster: Cluster, random: Random, act: Act, crashWithin = 0): Act {
  if (!isNodeAct(act) || !random.chance(crashWithin) || !mayCrash(cluster)) return act;
  return { ...act, crashAfter: random.between(0, maxEffectsBeforeCrash) };
}

/** True if a majority of all nodes would still be up after one more crash. */
function mayCrash(cluster: Cluster): boolean {
  const upAfterCrash = cluster.nodes.filter((node) => cluster.isUp(node)).length - 1;
  return upAfterCrash > cluster.nodes.length / 2;
}

/** Heals the network, cuts one link in one direction, or splits the nodes into two groups. */
function drawNetworkChange(nodes: readonly NodeId[], random: Random): Act {
  if (random.chance(0.3)) return { type: 'heal' };

  const from = random.pick(nodes);
  const to = random.pick(nodes);
  if (random.chance(0.3) && from !== to) return { type: 'cut', from, to };

  const left = nodes.filter(() => random.chance(0.5));
  return { type: 'partition', groups: [left, nodes.filter((node) => !left.includes(node))] };
}

/**
 * Draws an administrator's request, which goes to a leader if there is one. A quarter ask for
 * another leader (if allowed), a quarter for a random set of voters, and the rest add or remove one
 * voter.
 */
function drawAdministratorAct(
  cluster: Cluster,
  random: Random,
  up: readonly NodeId[],
  { transfers = true }: Load,
): Act {
  const leaders = up.filter((node) => cluster.stateOf(node).role === 'leader');
  const node = random.pick(leaders.length > 0 ? leaders : up);
  const target = random.pick(cluster.nodes);
  const roll = random.between(1, 4);
  const wantsTransfer = roll === 1;
  const wantsRandomVoters = roll === 2;
  if (wantsTransfer && transfers) return { type: 'transfer', node, target };

  // During a joint consensus, the last group of the configuration is the new one.
  const current = cluster.stateOf(node).configuration?.at(-1) ?? cluster.nodes;
  const withTargetToggled = current.includes(target)
    ? current.filter((voter) => voter !== target)
    : [...current, target];
  const randomVoters = cluster.nodes.filter(() => random.chance(0.6));
  const voters = wantsRandomVoters ? randomVoters : withTargetToggled;

  // A cluster needs at least one voter.
  return { type: 'change', node, voters: voters.length > 0 ? [...voters].sort() : [target] };
}
