// The random scheduler, a discrete-event simulation: whatever is due next on the virtual clock happens, and faults are injected
// at random. It is deterministic, so a seed gives the same run on every machine.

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
  /** Links are cut at random or restored. */
  readonly partitionEveryMs?: number;
  /** A node crashes, as long as a majority stays up. */
  readonly crashEveryMs?: number;
  /** For each step of a node: the chance that it crashes in the middle, as long as a majority stays up. */
  readonly crashWithin?: number;
  /** A node that is down restarts. */
  readonly restartEveryMs?: number;
}

/** What clients and administrators ask for. */
export interface Load {
  /** Some client asks some node to set a key. */
  readonly requestEveryMs?: number;
  /** An administrator asks for other voters, or for another leader. */
  readonly administerEveryMs?: number;
  /** False if the administrator never asks for another leader. */
  readonly transfers?: boolean;
  /** Clients that ask, wait, and ask again. */
  readonly clients?: Clients;
}

/** A node that crashes during a step has carried out at most this many effects. */
const maxEffectsBeforeCrash = 6;

/** Beyond this many messages in flight, the network drops them. That bounds a message storm from a faulty node. */
const networkCapacity = 300;

/** The keys that seeded clients write to. */
const keys = ['x', 'y', 'z'];

/** A fault or a request that recurs at random intervals. */
interface Recurring {
  readonly everyMs: number;
  readonly act: () => Act | undefined;
  at: number;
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
  const end = cluster.now + milliseconds;
  const recurring = recurringActs(cluster, random, during);
  while (!run.violation) {
    const due = nextDue(cluster);
    const next = recurring.reduce<Recurring | undefined>(
      (first, each) => (first && first.at <= each.at ? first : each),
      undefined,
    );
    const at = Math.min(due?.at ?? Infinity, next?.at ?? Infinity, clients?.dueAt ?? Infinity);
    if (at > end) return cluster.advanceTo(end);
    cluster.advanceTo(at);
    let acts: readonly (Act | undefined)[];
    if (next?.at === at) {
      acts = [next.act()];
      next.at = at + random.between(1, 2 * next.everyMs);
    } else if (due?.at === at) acts = actsFor(cluster, due, random, during);
    else acts = [clients?.ask(cluster)];
    for (const act of acts) {
      if (!act) continue;
      const step = run.act(withCrash(cluster, random, act, during.crashWithin));
      clients?.see(step);
    }
  }
}

/** What happens next on the virtual clock if nobody interferes; undefined when nothing is due any more. */
export function nextAct(cluster: Cluster, random: Random): Act | undefined {
  const due = nextDue(cluster);
  return due && actsFor(cluster, due, random, {})[0];
}

/** When that happens, in virtual milliseconds. */
export const nextDueAt = (cluster: Cluster): number => nextDue(cluster)?.at ?? Infinity;

/**
 * What happens next while a node receives nothing and no election timer runs out. Undefined when nothing else is due by
 * `untilMs`.
 */
export function nextActWhileWaiting(
  cluster: Cluster,
  random: Random,
  node: NodeId,
  untilMs: number,
): Act | undefined {
  const due = nextDue(cluster, ['heartbeat', 'contact']);
  if (!due || due.at > untilMs) return undefined;
  const [act] = actsFor(cluster, due, random, {});
  return act?.type === 'deliver' && act.message.to === node
    ? { type: 'drop', message: act.message }
    : act;
}

function recurringActs(cluster: Cluster, random: Random, during: Faults & Load): Recurring[] {
  const up = () => cluster.nodes.filter((node) => cluster.isUp(node));
  const down = () => cluster.nodes.filter((node) => !cluster.isUp(node));
  const kinds: readonly [number | undefined, () => Act | undefined][] = [
    [during.partitionEveryMs, () => splitAtRandom(cluster.nodes, random)],
    [
      during.crashEveryMs,
      () => (mayCrash(cluster) ? { type: 'crash', node: random.pick(up()) } : undefined),
    ],
    [
      during.restartEveryMs,
      () => (down().length > 0 ? { type: 'restart', node: random.pick(down()) } : undefined),
    ],
    [
      during.requestEveryMs,
      () => {
        const command = `${random.pick(keys)}=${Math.round(cluster.now)}`;
        return { type: 'request', node: random.pick(up()), command };
      },
    ],
    [during.administerEveryMs, () => administer(cluster, random, up(), during)],
  ];
  return kinds.flatMap(([everyMs, act]) =>
    everyMs === undefined
      ? []
      : [{ everyMs, act, at: cluster.now + random.between(1, 2 * everyMs) }],
  );
}

/** A timer that runs out, or a message that arrives. */
interface Due {
  readonly at: number;
  readonly what: Extract<Act, { type: 'timeout' }> | Envelope;
}

/** The message or timer that is due first; messages come before timers, and older ones before newer ones. */
function nextDue(cluster: Cluster, timers: readonly TimerName[] = timerNames): Due | undefined {
  let first: Envelope | undefined;
  for (const envelope of cluster.inFlight) {
    if (!first || envelope.dueAt < first.dueAt) first = envelope;
  }
  let at = first?.dueAt ?? Infinity;
  let what: Due['what'] | undefined = first;
  for (const node of cluster.nodes) {
    for (const timer of timers) {
      const dueAt = cluster.timerDue(node, timer) ?? Infinity;
      if (dueAt >= at) continue;
      at = dueAt;
      what = { type: 'timeout', node, timer };
    }
  }
  return what && { at, what };
}

const actsFor = (cluster: Cluster, { what }: Due, random: Random, faults: Faults) =>
  'timer' in what ? [what] : arrival(cluster, what, random, faults);

/** What becomes of a message that is due. */
function arrival(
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

/** The act, or one in which the node that handles it crashes. */
function withCrash(cluster: Cluster, random: Random, act: Act, crashWithin = 0): Act {
  if (!isNodeAct(act) || !random.chance(crashWithin) || !mayCrash(cluster)) return act;
  return { ...act, crashAfter: random.between(0, maxEffectsBeforeCrash) };
}

/** True if a majority of all nodes would still be up after one more crash. */
function mayCrash(cluster: Cluster): boolean {
  const up = cluster.nodes.filter((node) => cluster.isUp(node)).length;
  return 2 * (up - 1) > cluster.nodes.length;
}

function splitAtRandom(nodes: readonly NodeId[], random: Random): Act {
  if (random.chance(0.3)) return { type: 'heal' };
  const from = random.pick(nodes);
  const to = random.pick(nodes);
  if (random.chance(0.3) && from !== to) return { type: 'cut', from, to };
  const left = nodes.filter(() => random.chance(0.5));
  return { type: 'partition', groups: [left, nodes.filter((node) => !left.includes(node))] };
}

/**
 * An administrator asks a leader, if there is one: for one node more or less, for any other set of voters, or for
 * another leader.
 */
function administer(
  cluster: Cluster,
  random: Random,
  up: readonly NodeId[],
  { transfers = true }: Load,
): Act {
  const leaders = up.filter((node) => cluster.stateOf(node).role === 'leader');
  const node = random.pick(leaders.length > 0 ? leaders : up);
  const other = random.pick(cluster.nodes);
  const kind = random.between(1, 4);
  if (kind === 1 && transfers) return { type: 'transfer', node, target: other };
  const now = cluster.stateOf(node).configuration?.at(-1) ?? cluster.nodes;
  const byOne = now.includes(other) ? now.filter((each) => each !== other) : [...now, other];
  const any = cluster.nodes.filter(() => random.chance(0.6));
  const voters = kind === 2 ? any : byOne;
  return { type: 'change', node, voters: voters.length > 0 ? [...voters].sort() : [other] };
}
