// Plays rounds of elections without a clock. In each round, a random group of nodes elects a
// leader, whose entries reach only some followers. Messages of earlier rounds may arrive at any
// time. Of our scripts, these expose the most bugs per step, such as a follower that accepts a
// stale leader. All choices share one random generator, so adding or reordering a draw changes the
// rest of a run.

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

/**
 * Defines runs of eight rounds. They check only safety, because a membership change may leave too
 * few voters to make progress.
 */
const defineRounds = (name: string, size: number, runs: number): ShortRun => ({
  name,
  runs,
  nodes: () => firstNodeIds(size),
  play(run, seed, abilities) {
    if (abilities.changes) changeMembers(run);
    playRounds(run, 8, abilities);
  },
});

export const roundsOfThree: ShortRun = {
  ...defineRounds('rounds-of-three', 3, 10),
  runsBesideHeavy: 5,
  isVaried: true,
};

/**
 * Exposes a candidate that keeps the votes of an earlier election. That takes five nodes: with
 * three, a single vote wins.
 */
export const roundsOfFive: ShortRun = {
  ...defineRounds('rounds-of-five', 5, 6),
  runsBesideHeavy: 3,
};

/**
 * Exposes state that outlives the faults and blocks progress, such as a nextIndex that never backs
 * off far enough.
 */
export const recovery: Trial = {
  name: 'recovery',
  title: 'Recovers after many leaders',
  paper: '§5.2, §5.3, §5.6',
  says:
    'In this test, leaders come and go, and each leader reaches only some of the nodes. When the faults stop, the nodes must agree on one leader. ' +
    'If the nodes implement log repair, that leader must also serve clients, and every node must catch up.',
  runs: 12,
  nodes: () => firstNodeIds(3),
  play(run, seed, abilities) {
    playRounds(run, 4, abilities);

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

/** The random choices that hold for all rounds of a run. */
interface RoundSettings {
  /** The chance that a message arrives in its round. */
  readonly arrive: number;
  /** The chance that a message is duplicated. */
  readonly duplicate: number;
  /** The chance that a node crashes between two disk writes of a step. */
  readonly crashes: number;
  /** The chance that an undelivered message stays in flight for the next round. */
  readonly keepChance: number;
  /** The chance that a leader is isolated. Such leaders leave logs that differ widely (Fig. 7). */
  readonly isolationChance: number;
  /** Whether the nodes have a log, and so take commands. */
  readonly takesCommands: boolean;
  /** In a run with client sessions, returns a client's next request, addressed to `node`. */
  readonly nextRequest: ((node: NodeId) => Act | undefined) | undefined;
}

/** The random choices of one round. */
interface Round {
  /** The nodes that take part in the election. */
  readonly group: readonly NodeId[];
  /** Whether the leader is isolated, so that its entries reach no follower. */
  readonly isIsolated: boolean;
}

/**
 * Plays `count` rounds. The next-to-last round isolates its leader, and in the last round, a bare
 * majority goes on without that leader.
 */
function playRounds(run: Run, count: number, abilities: Abilities): void {
  const { cluster, random } = run;
  const settings = drawSettings(run, abilities);
  const { arrive, duplicate, crashes } = settings;
  // The last leader and the nodes that it replicated to. The next group tends to exclude them.
  let lastReplicas: readonly NodeId[] = [];
  let lastCandidate: NodeId | undefined;

  for (let round = 0; round < count && !run.violation; round++) {
    const isEarlyRound = round < count - 2;
    const isNextToLast = round === count - 2;
    const isLast = round === count - 1;

    if (abilities.restarts && random.chance(0.3)) restartRandomNode(run);
    const group = drawGroup(run, lastReplicas, isLast);
    // About half of the old messages are held back during the election.
    const lateIds = new Set(cluster.inFlight.filter(() => random.chance(0.5)).map(({ id }) => id));
    // Clients with sessions may read from a lease, which must expire before the next election.
    const hasSessions = settings.nextRequest !== undefined;
    if (hasSessions) expireLeases(run);
    if (random.chance(0.3)) makeLeaderStepDown(run, { arrive, duplicate });

    const candidate = drawCandidate(run, group, lastCandidate);
    lastCandidate = candidate;
    startElection(run, group, candidate);

    const isIsolated = isEarlyRound ? random.chance(settings.isolationChance) : isNextToLast;
    // To delay a new leader's first AppendEntries, stop delivering as soon as it has won.
    const delaysFirstAppend = isIsolated || random.chance(0.5);
    const until = () => delaysFirstAppend && leads(run, candidate);
    deliverAtRandom(run, random, group, { arrive, duplicate, lateIds, until, crashes });

    for (const id of group) {
      if (leads(run, id)) {
        lastReplicas = appendAndReplicate(run, id, { group, isIsolated }, settings);
      }
    }
    dropAtRandom(run, settings.keepChance);
  }
}

function drawSettings(run: Run, { commands, restarts, clients }: Abilities): RoundSettings {
  const { random } = run;
  const duplicate = random.pick([0, 0.1, 0.4]);
  const { arrive, keepChance } = random.pick([
    { arrive: 1, keepChance: 0 },
    { arrive: 0.9, keepChance: 1 },
    { arrive: 0.7, keepChance: 1 },
  ]);
  const isolationChance = random.pick([0.1, 0.4, 0.8]);
  const crashes = restarts ? random.pick([0, 0.3]) : 0;
  const nextRequest = clients && random.chance(0.5) ? createClients(run) : undefined;
  const takesCommands = Boolean(commands);
  return { arrive, duplicate, crashes, keepChance, isolationChance, takesCommands, nextRequest };
}

function restartRandomNode(run: Run): void {
  const node = run.random.pick(run.cluster.nodes);
  run.attempt({ type: 'crash', node });
  run.attempt({ type: 'restart', node });
}

/**
 * Usually, and always in the last round, the group is a bare majority that avoids `lastReplicas`.
 */
function drawGroup(
  { cluster, random }: Run,
  lastReplicas: readonly NodeId[],
  isLastRound: boolean,
): NodeId[] {
  const { nodes } = cluster;
  const isBareMajority = isLastRound || random.chance(0.7);
  const size = isBareMajority ? Math.floor(nodes.length / 2) + 1 : random.between(2, nodes.length);
  const avoidsLastReplicas = isLastRound || random.chance(0.7);
  return sample(nodes, size, random, avoidsLastReplicas ? lastReplicas : []);
}

/**
 * Usually picks the node with the best log, because only an up-to-date log can win. Otherwise, it
 * picks a random node, or the previous candidate, which may thus lose several times in a row.
 */
function drawCandidate(run: Run, group: readonly NodeId[], previous: NodeId | undefined): NodeId {
  const { random } = run;
  const canRepeat = previous !== undefined && group.includes(previous);
  const repeats = canRepeat && !random.chance(0.5);
  const fallback = repeats ? previous : random.pick(group);

  const prefersBestLog = random.chance(0.7);
  return prefersBestLog ? findMostUpToDateNode(group.map((id) => run.stateOf(id))) : fallback;
}

function dropAtRandom(run: Run, keepChance: number): void {
  const { cluster, random } = run;
  for (const envelope of [...cluster.inFlight]) {
    if (!random.chance(keepChance)) {
      run.attempt({ type: 'drop', message: cluster.addressOf(envelope) });
    }
  }
}

/** Creates two clients with sessions, which retry until they are answered. */
function createClients(run: Run): RoundSettings['nextRequest'] {
  const clients = new Clients(['Ann', 'Ben'], run.random, {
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

/**
 * Makes a leader step down by CheckQuorum (thesis §6.2), and then delivers delayed messages, such
 * as replies to it.
 */
function makeLeaderStepDown(run: Run, chances: RandomDeliveryOptions): void {
  const { nodes } = run.cluster;
  const leader = nodes.find((id) => leads(run, id));
  if (leader === undefined) return;

  // The first timeout may still find recent replies, but the second finds none.
  run.attempt({ type: 'timeout', node: leader, timer: 'election' });
  run.attempt({ type: 'timeout', node: leader, timer: 'election' });
  if (!leads(run, leader)) deliverAtRandom(run, run.random, nodes, { ...chances, maxMessages: 9 });
}

/**
 * The first leader starts a membership change, so that later leaders find an unfinished change in
 * their logs.
 */
function changeMembers(run: Run): void {
  const { random } = run;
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

/**
 * Lets leaders' leases expire before an election (thesis §6.4.1). These rounds have no clock, so
 * this fires as many heartbeats as fit in an election timeout.
 */
function expireLeases(run: Run): void {
  const heartbeats = Math.ceil(electionTimeoutRangeMs.low / heartbeatInterval);
  for (const node of run.cluster.nodes) {
    for (let count = 0; count < heartbeats; count++) fireHeartbeat(run, node);
  }
}

/**
 * A leader takes some commands, and replicates them to random nodes. Returns those nodes, including
 * the leader.
 */
function appendAndReplicate(
  run: Run,
  leader: NodeId,
  { group, isIsolated }: Round,
  settings: RoundSettings,
): readonly NodeId[] {
  const { cluster, random } = run;
  const { arrive, duplicate, crashes, takesCommands, nextRequest } = settings;
  const chances = { arrive, duplicate, crashes };

  // The entries may also reach nodes that took no part in the election.
  const reachable = random.chance(0.5) ? group : cluster.nodes;
  const others = isIsolated ? [] : sample(reachable, random.between(1, reachable.length), random);
  const entryReceivers = [...new Set([leader, ...others])];

  // Sometimes all commands are the same, so that only the term distinguishes two entries at one
  // index.
  const repeatsCommand = random.pick([true, false]);
  const createWrite = (): Act => ({
    type: 'request',
    node: leader,
    command: `x=${repeatsCommand ? 0 : run.steps}`,
  });
  const writeCount = random.pick(isIsolated ? [1, 4, 9] : [0, 1, 4, 9]);
  if (takesCommands) {
    for (let count = 0; count < writeCount; count++) {
      // Send a plain write if the run has no sessions, or no client has a request to send.
      run.attempt(nextRequest?.(leader) ?? createWrite());
    }
  }

  // Sometimes the next heartbeat overtakes the entries.
  const delaysEntries = random.chance(0.3);
  const lateIds = new Set<number>();
  if (delaysEntries) delayAllInFlight(run, lateIds);
  else deliverAtRandom(run, random, entryReceivers, chances);

  // The heartbeat may reach followers that missed the entries.
  if (delaysEntries || random.chance(0.5)) fireHeartbeat(run, leader);
  const heartbeatReceivers = !isIsolated && random.chance(0.5) ? group : entryReceivers;
  deliverAtRandom(run, random, heartbeatReceivers, { ...chances, lateIds });

  // These last entries are not delivered in this round, so followers have only a prefix of the
  // term's entries.
  if (takesCommands && random.chance(0.3)) {
    for (let remaining = random.between(1, 4); remaining > 0; remaining--) {
      run.attempt(createWrite());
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
    const removed = random.pick(avoided.length > 0 ? avoided : remaining);
    remaining.splice(remaining.indexOf(removed), 1);
  }
  return remaining;
}
