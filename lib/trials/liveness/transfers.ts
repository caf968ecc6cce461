// A trial (a graded test of a simulated cluster) of leadership transfer (thesis §3.10). It exposes
// a transfer that never ends: either the leader keeps taking commands, so that the target never
// catches up, or it never aborts a failed transfer, so that clients stay blocked.

import type { Random } from '../../cluster/random.ts';
import { randomFrom } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { votersOf } from '../drivers/administrator.ts';
import {
  findOrWaitForLeader,
  waitForLeader,
  findAgreedLeader,
  expectAnswered,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import type { Abilities, Trial } from '../trial.ts';
import { expectGoal, leads, logAt, missGoal, firstNodeIds, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

export const transferUnderLoad: Trial = {
  name: 'handing-over-under-load',
  title: 'Leadership is handed over under load',
  paper: 'thesis §3.10, §4.2.3, §6.4.1',
  says:
    'The target of a leadership transfer must become leader soon, no matter how many commands arrive in the meantime. ' +
    'If the target is too far behind to catch up in time, the leader may abort the transfer; the test then requests it again later. ' +
    'The cluster must serve clients again if the target crashes or never gets TimeoutNow, and also after repeated or conflicting requests from administrators. ' +
    'If a leader steps down during a transfer and is reelected, it must still serve clients and carry out transfers.',
  runs: 2,
  nodes: (seed) => firstNodeIds(seed % 2 === 0 ? 3 : 5),
  play(run, seed, abilities) {
    if (seed % 2 === 1) {
      repeatTransferRequests(run, randomFrom(seed), abilities);
      return expectAnswered(run, 'x=1');
    }

    transferDuringWrites(run);
    // The second transfer shows whether the first has left any state behind.
    transferDuringWrites(run);
    expectAnswered(run, 'y=1');

    failTransfer(run, 'y=2', loseTimeoutNow);
    failTransfer(run, 'y=3', (run, target) => run.crash(target));
  },
};

/**
 * How long the target gets to catch up: one heartbeat for each of the 110 writes (10 + 33 + 67) of
 * the first attempt below.
 */
const catchUpMs = 6000;

/** Asks for a transfer while a client writes every 3 ms, and expects the target to take over. */
const transferDuringWrites = (run: Run) =>
  expectGoal(run, symptoms.transferStarves, (run) => {
    const leader = waitForLeader(run);
    const [target = leader.id] = nodesExcept(run, leader.id);
    const sendWrites = (count: number) => {
      for (let remaining = count; remaining > 0 && stillLeads(run, leader); remaining--) {
        run.request(leader.id, `x=${run.steps}`);
        run.runFor(3);
      }
    };
    const lastIndexOf = (id: NodeId) => logAt(run, id).lastIndex;
    // Once the leader has stepped down, the target gets a moment to win its election.
    const waitForTakeover = () => {
      if (stillLeads(run, leader)) return leads(run, target);
      return waitFor(run, 100, () => leads(run, target));
    };

    sendWrites(10);
    run.transfer(leader.id, target);
    const indexAtTransfer = lastIndexOf(leader.id);

    // Write for 300 ms in all. After the first 100 ms (two heartbeat intervals), note whether the
    // leader has stopped appending, so that the lagging target can catch up.
    sendWrites(33);
    const hasPausedForTarget =
      lastIndexOf(leader.id) === indexAtTransfer && lastIndexOf(target) < indexAtTransfer;
    sendWrites(67);
    if (waitForTakeover()) return;

    // A leader that stops taking commands, and gives up on a target that takes too long to catch
    // up, does what it should (thesis §3.10). So it is asked again when the target is only one
    // entry behind.
    if (hasPausedForTarget && stillLeads(run, leader)) {
      waitFor(run, catchUpMs, () => lastIndexOf(target) === lastIndexOf(leader.id));
      sendWrites(1);
      run.attempt({ type: 'transfer', node: leader.id, target });
      sendWrites(100);
      if (waitForTakeover()) return;
    }
    missGoal(
      `${leader.id} was asked to transfer leadership to ${target}, but ${target} is not the leader`,
    );
  });

/**
 * Starts a transfer, and injects a fault. After about an election timeout, the leader must abort it
 * (thesis §3.10).
 */
function failTransfer(
  run: Run,
  command: string,
  injectFault: (run: Run, target: NodeId) => unknown,
) {
  const leader = findOrWaitForLeader(run).id;
  const [target = leader] = nodesExcept(run, leader);
  run.transfer(leader, target);
  injectFault(run, target);
  expectAnswered(run, command);

  // A transfer suspends the leader's lease. Ask for a read from that lease, so that a safety check
  // can see whether the leader has gone back to using it too early.
  run.request(leader, { client: 'Ann', sequence: run.steps, command: 'y?', read: 'lease' });
}

/** Drops the first TimeoutNow. The target keeps replying to everything else. */
function loseTimeoutNow(run: Run): void {
  const findTimeoutNow = () =>
    run.cluster.inFlight.find(({ message }) => message.type === 'TimeoutNow');
  for (let waitedMs = 0; waitedMs < 200 && !findTimeoutNow(); waitedMs++) run.runFor(1);
  const envelope = findTimeoutNow();
  if (envelope) run.act({ type: 'drop', message: run.cluster.addressOf(envelope) });
}

/** The longest pause between an administrator's requests. */
const retryEveryMs = 60;

/**
 * Repeats a transfer request without waiting, mixed with other transfers and membership changes. In
 * odd rounds, the target is down.
 */
export function repeatTransferRequests(run: Run, random: Random, { changes }: Abilities): void {
  const { nodes } = run.cluster;
  for (let round = 0; round < 4 && !run.violation; round++) {
    const firstLeader = waitForLeader(run).id;
    const target = random.pick(votersOf(run, firstLeader).filter((id) => id !== firstLeader));
    const isDown = round % 2 === 1;
    if (isDown) run.crash(target);

    // Remove one of the five nodes. The other four keep a quorum even if the target is down.
    const removedNode = random.pick(nodes);
    const voters = nodes.filter((id) => id !== removedNode);

    for (let count = 0; count < 5; count++) {
      const leader = findAgreedLeader(run)?.id;
      if (leader !== undefined) {
        sendAdminRequests(run, random, {
          leader,
          target,
          voters: changes ? voters : undefined,
          isRepeat: count > 0,
        });
      }
      run.runFor(random.between(1, retryEveryMs), { requestEveryMs: retryEveryMs });
    }
    if (isDown) run.restart(target);
  }
}

interface AdminRequests {
  readonly leader: NodeId;
  /** The node that the leader is asked to hand over to. */
  readonly target: NodeId;
  /** The voters to ask for, or undefined if the nodes don't support membership changes. */
  readonly voters: readonly NodeId[] | undefined;
  /** A repeat may include a transfer to a random node, and may be sent in reverse order. */
  readonly isRepeat: boolean;
}

function sendAdminRequests(
  run: Run,
  random: Random,
  { leader, target, voters, isRepeat }: AdminRequests,
): void {
  const requests: (() => unknown)[] = [() => run.transfer(leader, target)];
  if (voters) requests.push(() => run.change(leader, ...voters));

  if (isRepeat) {
    if (random.chance(0.3)) {
      requests.unshift(() => run.transfer(leader, random.pick(run.cluster.nodes)));
    }
    if (random.chance(0.5)) requests.reverse();
  }
  for (const send of requests) send();
}
