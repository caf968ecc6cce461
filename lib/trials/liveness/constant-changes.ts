// A trial (a graded test of a simulated cluster) in which membership changes and leadership
// transfers overlap at random. It exposes bugs such as a candidate in a joint configuration (§6)
// that counts only the votes of the old voters.

import { Clients } from '../../cluster/clients.ts';
import type { Random } from '../../cluster/random.ts';
import { randomFrom, createSeededTiming } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import { isChangeInProgress, isJoint, votersOf } from '../drivers/administrator.ts';
import { expectMinimalQuorumServes } from '../nemesis/interrupted-changes.ts';
import type { Abilities, Trial } from '../trial.ts';
import { leads, firstNodeIds } from '../trial.ts';

const minBusyMs = 2000;
const maxBusyMs = 2600;

/**
 * After `minBusyMs`, the administrators stop as soon as a change is in progress, so that a minimal
 * quorum has to finish it. At `maxBusyMs`, they stop in any case.
 */
function isBusyPhaseOver(run: Run): boolean {
  const endMs = isChangeInProgress(run) ? minBusyMs : maxBusyMs;
  return run.cluster.now >= endMs;
}

export const constantChanges: Trial = {
  name: 'constant-changes',
  title: 'Members and leaders keep changing',
  paper: '§6, thesis §3.10, §4.1, §4.2, §4.3',
  says:
    'Membership changes follow one another, and leadership is transferred while they are in progress. ' +
    'Messages are delayed, and some leaders can reach hardly any other node. ' +
    'In the end, a bare majority (of both the old and the new configuration, during joint consensus) must be enough to finish the last change and serve the clients.',
  runs: 3,
  nodes: () => firstNodeIds(5),
  // One message in ten is so slow that it may arrive under the next leader.
  timing: (random) => ({
    ...createSeededTiming(random),
    latency: () => (random.chance(0.1) ? random.between(20, 400) : random.between(1, 20)),
  }),
  play(run, seed, abilities) {
    const random = randomFrom(seed);
    const load = abilities.clients
      ? { clients: new Clients(['Ann'], random, { maxPauseMs: 150 }) }
      : { requestEveryMs: 20 };

    while (!isBusyPhaseOver(run) && !run.violation) {
      run.runFor(random.between(1, 25), { duplicate: 0.1, ...load });
      disturbLeader(run, random, abilities);
    }

    // All nodes but a smallest possible quorum crash. The leader either crashes, too, or stays.
    const leaderOutcome = seed % 2 === 0 ? 'goes' : 'stays';
    expectMinimalQuorumServes(run, leaderOutcome, abilities);
  },
};

/**
 * Does one of three things to the leader: asks it for a transfer (most likely in a joint
 * configuration), cuts most of its outgoing links, or asks it to replace most voters.
 */
function disturbLeader(run: Run, random: Random, { clients, transfers }: Abilities): void {
  const { nodes } = run.cluster;
  const leader = nodes.findLast((id) => leads(run, id));
  if (random.chance(0.05)) run.heal();
  if (leader === undefined) return;

  // A client also reads during a joint configuration, by ReadIndex or from the leader's lease.
  const read = random.pick(['index', 'lease'] as const);
  if (isJoint(run, leader) && clients) {
    run.request(leader, { client: 'Ben', sequence: run.steps, command: 'x?', read });
  }

  if (transfers && random.chance(isJoint(run, leader) ? 0.9 : 0.3)) {
    // Two transfers may name different targets.
    for (let count = random.between(1, 2); count > 0; count--) {
      run.transfer(leader, random.pick(nodes));
    }
  } else if (random.chance(0.1)) {
    const stillReachable = random.pick(nodes);
    for (const id of nodes) if (id !== leader && id !== stillReachable) run.cut(leader, id);
  } else {
    // Few of the old voters stay, and most of the other nodes join.
    const oldVoters = votersOf(run, leader);
    const newVoters = nodes.filter((id) => random.chance(oldVoters.includes(id) ? 0.2 : 0.9));
    if (newVoters.length > 1) run.change(leader, ...newVoters);
  }
}
