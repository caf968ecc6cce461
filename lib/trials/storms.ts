// Trials of storms: messages are lost, duplicated, late and out of order, links are cut, and nodes crash. When the faults stop,
// the nodes must serve their clients again.

import { Clients } from '../cluster/clients.ts';
import type { Random } from '../cluster/random.ts';
import { randomFrom, seededTiming } from '../cluster/random.ts';
import type { Run } from '../cluster/run.ts';
import type { Faults, Load } from '../cluster/schedule.ts';
import { isJoint, votersOf } from './administrator.ts';
import { appliedWithinMs, elect, neverAnswered, replicate, serve } from './expectations.ts';
import { endJoint } from './members.ts';
import type { Abilities, Trial } from './trial.ts';
import { miss, nodesNamed, restartAll } from './trial.ts';

/** How long the faults last. */
const stormMs = 2000;

/** Messages overtake each other, and one in twenty is held up for long. */
export const stormyTiming = (random: Random) => ({
  ...seededTiming(random, { low: 1, high: 60 }),
  latency: () => random.between(1, 60) + (random.chance(0.05) ? random.between(0, 400) : 0),
});

/** Nodes crash often, also in the middle of a step, and most of them restart. */
export const stormyFaults: Faults = {
  drop: 0.1,
  duplicate: 0.1,
  partitionEveryMs: 300,
  crashEveryMs: 400,
  crashWithin: 0.01,
  restartEveryMs: 250,
};

const inStorm = {
  runs: 2,
  timing: stormyTiming,
  nodes: (seed: number) => nodesNamed(3 + 2 * (seed % 3)),
};

const says = (more: string, then: string) =>
  `Messages are lost, late, and duplicated, links are cut, ${more}. When the faults stop, ${then}.`;

export const stormsWithRestarts: Trial = {
  name: 'storms-with-restarts',
  title: 'Survives storms and restarts',
  paper: '§5.2, §5.4.3, §5.6, thesis §3.8',
  says: says(
    'and nodes crash and restart',
    'a leader serves its clients, and every node catches up',
  ),
  ...inStorm,
  play(run) {
    run.runFor(stormMs, { ...stormyFaults, requestEveryMs: 30 });
    run.heal();
    serve(run, 'last=1');
    restartAll(run);
    replicate(run, 'last=2');
  },
};

/** Named clients ask until they are answered; one answer in ten is lost during the storm. */
function clientStorm(run: Run, seed: number, more: Load): Clients {
  const clients = new Clients(['Ann', 'Ben', 'Cleo'], randomFrom(seed), { deaf: 0.1, pause: 120 });
  run.runFor(stormMs, { ...stormyFaults, ...more, clients });
  clients.hearAll();
  restartAll(run);
  run.heal();
  return clients;
}

/** The clients go on with what they were asking for. */
function answerAll(run: Run, clients: Clients): void {
  const since = run.cluster.now;
  for (let waitedMs = 0; waitedMs < 5 * appliedWithinMs; waitedMs += 100) {
    run.runFor(100, { clients });
    if (clients.unansweredSince(since) === undefined) return;
  }
  // Clients remember what they have heard, so this part of a run cannot be played again by itself.
  miss(`${clients.unansweredSince(since)} asks again and again, but gets no answer`, neverAnswered);
}

export const stormsWithClients: Trial = {
  name: 'storms-with-clients',
  title: 'Serves its clients through storms and restarts',
  paper: '§5.6, §8, thesis §6.3, §6.4',
  says: says('nodes crash and restart, and answers are lost', 'every client gets its answer'),
  ...inStorm,
  play(run, seed) {
    const clients = clientStorm(run, seed, {});
    const { nodes } = run.cluster;
    // A majority is enough.
    for (const id of nodes.slice(-Math.floor(nodes.length / 2))) run.crash(id);
    serve(run, 'last=1');
    answerAll(run, clients);
  },
};

export const stormsWithChanges: Trial = {
  name: 'storms-with-changes',
  title: 'Changes its members through storms and restarts',
  paper: '§6, §8, thesis §3.10, §4.1, §4.2, §4.3',
  says: says(
    'nodes crash and restart, and nodes are told to join, to leave, or to lead',
    'all members follow one leader and every client gets its answer',
  ),
  ...inStorm,
  play(run, seed, { clients: named, transfers = false }) {
    const orders = { administerEveryMs: 150, transfers };
    const clients = named && clientStorm(run, seed, orders);
    if (!clients) run.runFor(stormMs, { ...stormyFaults, ...orders, requestEveryMs: 60 });
    restartAll(run);
    run.heal();
    endJoint(run);
    if (clients) answerAll(run, clients);
  },
};

/** How long the administrators are busy. */
const busyMs = 2200;

export const constantChanges: Trial = {
  name: 'constant-changes',
  title: 'Members and leaders keep changing',
  paper: '§6, thesis §3.10, §4.1, §4.2, §4.3',
  says:
    'One change follows another, and leaders hand over in the middle of them. Messages are late, and some leaders are hardly ' +
    'heard. In the end, one leader has finished the last change and serves its clients.',
  runs: 3,
  nodes: () => nodesNamed(5),
  // One message in ten may arrive when somebody else leads.
  timing: (random) => ({
    ...seededTiming(random),
    latency: () => (random.chance(0.1) ? random.between(20, 400) : random.between(1, 20)),
  }),
  play(run, seed, abilities) {
    const random = randomFrom(seed);
    const load = abilities.clients
      ? { clients: new Clients(['Ann'], random, { pause: 150 }) }
      : { requestEveryMs: 20 };
    while (run.cluster.now < busyMs && !run.violation) {
      run.runFor(random.between(1, 25), { duplicate: 0.1, ...load });
      giveOrder(run, random, abilities);
    }
    run.heal();
    elect(run);
    endJoint(run);
  },
};

/** Tells a leader to replace most of the members or, above all in the middle of a change, to hand over. */
function giveOrder(run: Run, random: Random, { clients, transfers }: Abilities): void {
  const { nodes } = run.cluster;
  const leader = nodes.findLast((id) => run.stateOf(id).role === 'leader');
  if (random.chance(0.05)) run.heal();
  if (leader === undefined) return;
  const isChanging = isJoint(run, leader);
  const read = random.pick(['index', 'lease'] as const);
  if (isChanging && clients)
    run.request(leader, { client: 'Ben', sequence: run.steps, command: 'x?', read });
  if (transfers && random.chance(isChanging ? 0.9 : 0.3)) {
    // Administrators may disagree.
    for (let count = random.between(1, 2); count > 0; count--)
      run.transfer(leader, random.pick(nodes));
  } else if (random.chance(0.1)) {
    const heard = random.pick(nodes);
    for (const id of nodes) if (id !== leader && id !== heard) run.cut(leader, id);
  } else {
    const members = votersOf(run, leader);
    const voters = nodes.filter((id) => random.chance(members.includes(id) ? 0.2 : 0.9));
    if (voters.length > 1) run.change(leader, ...voters);
  }
}
