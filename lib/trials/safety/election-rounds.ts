// Rounds of elections in which chance decides who hears what. They find the most mistakes for the fewest steps.

import { Clients } from '../../cluster/clients.ts';
import type { Random } from '../../cluster/random.ts';
import { electionTimeout, heartbeatInterval } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Act } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import type { Exchange } from '../drivers/deliver.ts';
import { beat, bestOf, exchange, holdBack, startElection } from '../drivers/deliver.ts';
import { elect, replicate, serve } from '../drivers/expectations.ts';
import type { Abilities, ShortRun, Trial } from '../trial.ts';
import { leads, nodesNamed } from '../trial.ts';

/** Once the members have changed, there may be too few of them to go on, so these runs have no goal. */
const roundsOf = (name: string, size: number, runs: number): ShortRun => ({
  name,
  runs,
  nodes: () => nodesNamed(size),
  play(run, seed, abilities) {
    if (abilities.changes) changeMembers(run, run.random);
    rounds(run, run.random, 8, abilities);
  },
});

export const roundsOfThree: ShortRun = {
  ...roundsOf('rounds-of-three', 3, 10),
  runsBesideHeavy: 5,
  isVaried: true,
};

/** Only in a larger cluster can a candidate collect votes in several elections. */
export const roundsOfFive: ShortRun = { ...roundsOf('rounds-of-five', 5, 6), runsBesideHeavy: 3 };

export const recovery: Trial = {
  name: 'recovery',
  title: 'Recovers after many leaders',
  paper: '§5.2, §5.3, §5.6',
  says: 'Leaders come and go, and each reaches only some of the others. When the faults stop, the nodes follow one leader. If they repair their logs, it serves its clients and every node catches up.',
  runs: 12,
  nodes: () => nodesNamed(3),
  play(run, seed, abilities) {
    rounds(run, run.random, 4, abilities);
    // A new leader has to find out how far the logs agree.
    const { nodes } = run.cluster;
    const states = nodes.map((id) => run.stateOf(id));
    const followers = states.filter(({ role }) => role !== 'leader');
    if (abilities.clients) letLeasesEnd(run);
    startElection(run, nodes, bestOf(followers.length > 0 ? followers : states));
    exchange(run, run.random, nodes, { arrive: 1, duplicate: 0 });
    elect(run);
    if (!abilities.repairs) return;
    serve(run, 'y=1');
    replicate(run, 'y=2');
  },
};

/**
 * In each round, some nodes lose their leader, and one of them starts an election. What the leaders append then reaches only
 * some of the others. Messages of earlier rounds may arrive at any time.
 */
function rounds(run: Run, random: Random, count: number, abilities: Abilities): void {
  const { commands, restarts, clients } = abilities;
  const duplicate = random.pick([0, 0.1, 0.4]);
  // Where fewer messages arrive at once, more of them arrive late.
  const [arrive, keep] = random.pick([
    [1, 0],
    [0.9, 1],
    [0.7, 1],
  ]);
  // Leaders that reach nobody leave logs behind that have little in common (Fig. 7).
  const alone = random.pick([0.1, 0.4, 0.8]);
  const crashes = restarts ? random.pick([0, 0.3]) : 0;
  const { cluster } = run;
  const ask = clients && random.chance(0.5) ? asking(run, random) : undefined;
  /** The nodes that the last leader told what it appended. */
  let told: readonly NodeId[] = [];
  let candidate: NodeId = '';
  for (let round = 0; round < count && !run.violation; round++) {
    // In the end, a leader appends much that nobody gets, and the others go on without it.
    const isLeft = round === count - 2;
    const goesOn = round === count - 1;
    if (restarts && random.chance(0.3)) {
      const node = random.pick(cluster.nodes);
      run.attempt({ type: 'crash', node });
      run.attempt({ type: 'restart', node });
    }
    const all = cluster.nodes.length;
    const size = goesOn || random.chance(0.7) ? Math.floor(all / 2) + 1 : random.between(2, all);
    const group = sample(cluster.nodes, size, random, goesOn || random.chance(0.7) ? told : []);
    const late = new Set(cluster.inFlight.filter(() => random.chance(0.5)).map(({ id }) => id));
    if (ask) letLeasesEnd(run);
    if (random.chance(0.3)) stepDown(run, random, { arrive, duplicate });
    // The same node may fail several times in a row. Only one whose log is good enough can win.
    if (!group.includes(candidate) || random.chance(0.5)) candidate = random.pick(group);
    if (random.chance(0.7)) candidate = bestOf(group.map((id) => run.stateOf(id)));
    startElection(run, group, candidate);
    // Sometimes, the first messages of a new leader are late.
    const isAlone = !goesOn && (isLeft || random.chance(alone));
    const isSilent = isAlone || random.chance(0.5);
    const until = () => isSilent && leads(run, candidate);
    exchange(run, random, group, { arrive, duplicate, late, until, crashes });
    for (const id of group) {
      if (!leads(run, id)) continue;
      told = lead(run, random, { id, group, isAlone, arrive, duplicate, crashes, commands, ask });
    }
    for (const envelope of [...cluster.inFlight]) {
      if (!random.chance(keep)) run.attempt({ type: 'drop', message: cluster.addressOf(envelope) });
    }
  }
}

interface Leader extends Exchange {
  readonly id: NodeId;
  /** The nodes that it asked for their vote. */
  readonly group: readonly NodeId[];
  /** Whether it reaches nobody. */
  readonly isAlone: boolean;
  /** Whether it takes commands. */
  readonly commands: true | undefined;
  /** What its named clients ask for. */
  readonly ask: ((node: NodeId) => Act | undefined) | undefined;
}

/** Clients that ask this node next, and ask again until they are answered. */
function asking(run: Run, random: Random): Leader['ask'] {
  const clients = new Clients(['Ann', 'Ben'], random, { keys: ['x'], deaf: 0.1, late: 0.1 });
  run.listen((step) => clients.see(step));
  return (node) => {
    const act = clients.ask(run.cluster);
    return act?.type === 'request' ? { ...act, node } : undefined;
  };
}

/** A leader that has heard from nobody steps down (thesis §6.2), and then gets replies that were late. */
function stepDown(run: Run, random: Random, chances: Exchange): void {
  const { nodes } = run.cluster;
  const leader = nodes.find((id) => leads(run, id));
  if (leader === undefined) return;
  run.attempt({ type: 'timeout', node: leader, timer: 'election' });
  run.attempt({ type: 'timeout', node: leader, timer: 'election' });
  if (!leads(run, leader)) exchange(run, random, nodes, { ...chances, most: 9 });
}

/** The first leader begins to change the members, so that the next ones find an unfinished change in their logs. */
function changeMembers(run: Run, random: Random): void {
  const { nodes } = run.cluster;
  const node = random.pick(nodes);
  run.attempt({ type: 'timeout', node, timer: 'election' });
  exchange(run, random, nodes, { arrive: 1, duplicate: 0 });
  // Another change may come too early.
  for (let left = random.between(1, 2); left > 0; left--) {
    const voters = sample(nodes, random.between(1, nodes.length - 1), random);
    run.attempt({ type: 'change', node, voters });
  }
}

/** By the time that a node no longer waits for a leader, that leader has sent some heartbeats (thesis §6.4.1). */
function letLeasesEnd(run: Run): void {
  for (const node of run.cluster.nodes) {
    for (let sent = 0; sent < electionTimeout.low; sent += heartbeatInterval) beat(run, node);
  }
}

/** A leader gets some commands. Returns the nodes that it tells. */
function lead(run: Run, random: Random, leader: Leader): readonly NodeId[] {
  const { id, group, isAlone, commands, ask, ...chances } = leader;
  const { cluster } = run;
  // Also nodes that it did not ask for their vote may hear from it.
  const near = random.chance(0.5) ? group : cluster.nodes;
  const others = isAlone ? [] : sample(near, random.between(1, near.length), random);
  const hears = [...new Set([id, ...others])];
  // Only its term tells an entry from another one with the same command.
  const different = random.pick([1, Infinity]);
  const request = () =>
    ({ type: 'request', node: id, command: `x=${run.steps % different}` }) as const;
  for (let left = random.pick(isAlone ? [1, 4, 9] : [0, 1, 4, 9]); commands && left > 0; left--) {
    run.attempt(ask?.(id) ?? request());
  }
  // Sometimes, the entries do not arrive in time, and the next heartbeat does.
  const isLate = random.chance(0.3);
  if (!isLate) exchange(run, random, hears, chances);
  const late = isLate ? holdBack(run) : new Set<number>();
  if (isLate || random.chance(0.5)) beat(run, id);
  // Some that missed the entries hear the heartbeat.
  const hearing = !isAlone && random.chance(0.5) ? group : hears;
  exchange(run, random, hearing, { ...chances, late });
  // What it appends after that reaches nobody in time, so the others have only some of the entries of its term.
  if (commands && random.chance(0.3)) {
    for (let left = random.between(1, 4); left > 0; left--) {
      run.attempt(request());
    }
  }
  return hears;
}

/** Some of the items. Those to avoid are left out first. */
function sample<T>(
  items: readonly T[],
  size: number,
  random: Random,
  avoid: readonly T[] = [],
): T[] {
  const left = [...items];
  while (left.length > size) {
    const worse = left.filter((item) => avoid.includes(item));
    left.splice(left.indexOf(random.pick(worse.length > 0 ? worse : left)), 1);
  }
  return left;
}
