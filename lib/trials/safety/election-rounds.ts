// Plays rounds of elections in which a random subset of the nodes gets each message. They expose the most bugs per step, such as a
// follower that accepts a stale leader.

import { Clients } from '../../cluster/clients.ts';
import type { Random } from '../../cluster/random.ts';
import { electionTimeoutRangeMs, heartbeatInterval } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Act } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import type { RandomDeliveryOptions } from '../drivers/deliver.ts';
import {
  fireHeartbeat,
  findMostUpToDateNode,
  deliverAtRandom,
  delayAllInFlight,
  startElection,
} from '../drivers/deliver.ts';
import { waitForLeader, expectReplicated, expectAnswered } from '../drivers/expectations.ts';
import type { Abilities, ShortRun, Trial } from '../trial.ts';
import { leads, firstNodeIds } from '../trial.ts';

/** Runs of eight rounds. They check only safety, because a membership change may leave too few voters to make progress. */
const roundsOf = (name: string, size: number, runs: number): ShortRun => ({
  name,
  runs,
  nodes: () => firstNodeIds(size),
  play(run, seed, abilities) {
    if (abilities.changes) changeMembers(run, run.random);
    playRounds(run, run.random, 8, abilities);
  },
});

export const roundsOfThree: ShortRun = {
  ...roundsOf('rounds-of-three', 3, 10),
  runsBesideHeavy: 5,
  isVaried: true,
};

/** Exposes a candidate that keeps the votes of an earlier election. That takes five nodes: with three, a single vote wins. */
export const roundsOfFive: ShortRun = { ...roundsOf('rounds-of-five', 5, 6), runsBesideHeavy: 3 };

/** Exposes state that outlives the faults and blocks progress, such as a nextIndex that never backs off far enough. */
export const recovery: Trial = {
  name: 'recovery',
  title: 'Recovers after many leaders',
  paper: '§5.2, §5.3, §5.6',
  says: 'Leaders come and go, and each reaches only some of the others. When the faults stop, the nodes follow one leader. If they repair their logs, it serves its clients and every node catches up.',
  runs: 12,
  nodes: () => firstNodeIds(3),
  play(run, seed, abilities) {
    playRounds(run, run.random, 4, abilities);
    // Start one more election, so that a new leader has to find out how far the logs agree.
    const { nodes } = run.cluster;
    const states = nodes.map((id) => run.stateOf(id));
    const followers = states.filter(({ role }) => role !== 'leader');
    if (abilities.clients) expireLeases(run);
    startElection(run, nodes, findMostUpToDateNode(followers.length > 0 ? followers : states));
    deliverAtRandom(run, run.random, nodes, { arrive: 1, duplicate: 0 });
    waitForLeader(run);
    if (!abilities.repairs) return;
    expectAnswered(run, 'y=1');
    expectReplicated(run, 'y=2');
  },
};

/**
 * In each round, a random group loses its leader, and one of its nodes starts an election. What a leader then appends reaches only
 * some followers. Messages of earlier rounds may arrive at any time.
 */
function playRounds(run: Run, random: Random, count: number, abilities: Abilities): void {
  const { commands, restarts, clients } = abilities;
  const duplicate = random.pick([0, 0.1, 0.4]);
  // The chance that a message arrives in its round, and the chance that an undelivered message stays in flight for the next round.
  const [arrive, keepChance] = random.pick([
    [1, 0],
    [0.9, 1],
    [0.7, 1],
  ]);
  // Isolated leaders leave logs behind that have little in common (Fig. 7).
  const isolationChance = random.pick([0.1, 0.4, 0.8]);
  const crashes = restarts ? random.pick([0, 0.3]) : 0;
  const { cluster } = run;
  const nextRequest = clients && random.chance(0.5) ? createClients(run, random) : undefined;
  /** The last leader and the nodes that it replicated to. The next group tends to exclude them. */
  let lastReplicas: readonly NodeId[] = [];
  let candidate: NodeId = '';
  for (let round = 0; round < count && !run.violation; round++) {
    // The next-to-last round isolates its leader, and in the last round, a bare majority goes on without it.
    const isNextToLast = round === count - 2;
    const isLast = round === count - 1;
    if (restarts && random.chance(0.3)) {
      const node = random.pick(cluster.nodes);
      run.attempt({ type: 'crash', node });
      run.attempt({ type: 'restart', node });
    }
    const clusterSize = cluster.nodes.length;
    const size =
      isLast || random.chance(0.7)
        ? Math.floor(clusterSize / 2) + 1
        : random.between(2, clusterSize);
    const group = sample(
      cluster.nodes,
      size,
      random,
      isLast || random.chance(0.7) ? lastReplicas : [],
    );
    const lateIds = new Set(cluster.inFlight.filter(() => random.chance(0.5)).map(({ id }) => id));
    if (nextRequest) expireLeases(run);
    if (random.chance(0.3)) stepDown(run, random, { arrive, duplicate });
    // The same candidate may lose several times in a row. It can win only if its log is up to date, so we favor the best log.
    if (!group.includes(candidate) || random.chance(0.5)) candidate = random.pick(group);
    if (random.chance(0.7)) candidate = findMostUpToDateNode(group.map((id) => run.stateOf(id)));
    startElection(run, group, candidate);
    // In some rounds, a new leader's first AppendEntries are delayed.
    const isIsolated = !isLast && (isNextToLast || random.chance(isolationChance));
    const delaysFirstAppend = isIsolated || random.chance(0.5);
    const until = () => delaysFirstAppend && leads(run, candidate);
    deliverAtRandom(run, random, group, { arrive, duplicate, lateIds, until, crashes });
    for (const id of group) {
      if (!leads(run, id)) continue;
      lastReplicas = appendAndReplicate(run, random, {
        id,
        group,
        isIsolated,
        arrive,
        duplicate,
        crashes,
        commands,
        nextRequest,
      });
    }
    for (const envelope of [...cluster.inFlight]) {
      if (!random.chance(keepChance)) {
        run.attempt({ type: 'drop', message: cluster.addressOf(envelope) });
      }
    }
  }
}

/** A round's leader, and how likely its messages are to be lost or duplicated. */
interface RoundLeader extends RandomDeliveryOptions {
  readonly id: NodeId;
  /** The nodes that took part in the election. */
  readonly group: readonly NodeId[];
  /** Whether it is isolated, so that its entries reach no follower. */
  readonly isIsolated: boolean;
  /** Whether the nodes have a log, and so take commands. */
  readonly commands: true | undefined;
  /** Returns the next request of a client with a session, addressed to `node`. */
  readonly nextRequest: ((node: NodeId) => Act | undefined) | undefined;
}

/** Creates two clients with sessions, which retry until they are answered. */
function createClients(run: Run, random: Random): RoundLeader['nextRequest'] {
  const clients = new Clients(['Ann', 'Ben'], random, {
    keys: ['x'],
    answerLossChance: 0.1,
    lateDuplicateChance: 0.1,
  });
  run.listen((step) => clients.see(step));
  return (node) => {
    const act = clients.ask(run.cluster);
    return act?.type === 'request' ? { ...act, node } : undefined;
  };
}

/** Makes a leader step down by CheckQuorum (thesis §6.2), and then delivers delayed messages, such as replies to it. */
function stepDown(run: Run, random: Random, chances: RandomDeliveryOptions): void {
  const { nodes } = run.cluster;
  const leader = nodes.find((id) => leads(run, id));
  if (leader === undefined) return;
  run.attempt({ type: 'timeout', node: leader, timer: 'election' });
  run.attempt({ type: 'timeout', node: leader, timer: 'election' });
  if (!leads(run, leader)) deliverAtRandom(run, random, nodes, { ...chances, maxMessages: 9 });
}

/** The first leader starts a membership change, so that later leaders find an unfinished change in their logs. */
function changeMembers(run: Run, random: Random): void {
  const { nodes } = run.cluster;
  const node = random.pick(nodes);
  run.attempt({ type: 'timeout', node, timer: 'election' });
  deliverAtRandom(run, random, nodes, { arrive: 1, duplicate: 0 });
  // A second request may arrive while the first change is still in progress.
  for (let remaining = random.between(1, 2); remaining > 0; remaining--) {
    const voters = sample(nodes, random.between(1, nodes.length - 1), random);
    run.attempt({ type: 'change', node, voters });
  }
}

/** Expires leases before an election (thesis §6.4.1). These rounds have no clock, so it fires an election timeout's worth of heartbeats. */
function expireLeases(run: Run): void {
  for (const node of run.cluster.nodes) {
    for (
      let elapsedMs = 0;
      elapsedMs < electionTimeoutRangeMs.low;
      elapsedMs += heartbeatInterval
    ) {
      fireHeartbeat(run, node);
    }
  }
}

/** A leader takes some commands, and replicates them to random nodes. Returns those nodes, including the leader. */
function appendAndReplicate(run: Run, random: Random, leader: RoundLeader): readonly NodeId[] {
  const { id, group, isIsolated, commands, nextRequest, ...chances } = leader;
  const { cluster } = run;
  // Its entries may also reach nodes that took no part in the election.
  const reachable = random.chance(0.5) ? group : cluster.nodes;
  const others = isIsolated ? [] : sample(reachable, random.between(1, reachable.length), random);
  const entryReceivers = [...new Set([id, ...others])];
  // Sometimes all commands are the same, so that only the term distinguishes two entries at one index.
  const distinctCommands = random.pick([1, Infinity]);
  const request = () =>
    ({ type: 'request', node: id, command: `x=${run.steps % distinctCommands}` }) as const;
  for (
    let remaining = random.pick(isIsolated ? [1, 4, 9] : [0, 1, 4, 9]);
    commands && remaining > 0;
    remaining--
  ) {
    run.attempt(nextRequest?.(id) ?? request());
  }
  // Sometimes the next heartbeat overtakes the entries.
  const delaysEntries = random.chance(0.3);
  if (!delaysEntries) deliverAtRandom(run, random, entryReceivers, chances);
  const lateIds = delaysEntries ? delayAllInFlight(run) : new Set<number>();
  if (delaysEntries || random.chance(0.5)) fireHeartbeat(run, id);
  // The heartbeat may reach followers that missed the entries.
  const heartbeatReceivers = !isIsolated && random.chance(0.5) ? group : entryReceivers;
  deliverAtRandom(run, random, heartbeatReceivers, { ...chances, lateIds });
  // These last entries are not delivered in this round, so followers have only a prefix of the term's entries.
  if (commands && random.chance(0.3)) {
    for (let remaining = random.between(1, 4); remaining > 0; remaining--) {
      run.attempt(request());
    }
  }
  return entryReceivers;
}

/** Picks `size` random items, and includes those in `avoid` only if there are too few others. */
function sample<T>(
  items: readonly T[],
  size: number,
  random: Random,
  avoid: readonly T[] = [],
): T[] {
  const remaining = [...items];
  while (remaining.length > size) {
    const avoided = remaining.filter((item) => avoid.includes(item));
    remaining.splice(remaining.indexOf(random.pick(avoided.length > 0 ? avoided : remaining)), 1);
  }
  return remaining;
}
