// Steps and questions that the attacks of chapter 11 share. A configuration is one group of voters,
// or two during joint consensus (§6).

import {
  countInFlight,
  electA,
  five,
  leads,
  timeOut,
} from '../../../../lib/chapter/attack-moves.ts';
import { failsJob } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { votersOf } from '../../../../lib/trials/drivers/administrator.ts';
import { commandOf } from '../../state.ts';

/** Whether a node uses the configuration that has only these voters. */
export const hasVoters = (run: Run, id: NodeId, ...voters: NodeId[]): boolean =>
  commandOf(run.stateOf(id).configuration ?? []) === commandOf([voters]);

/**
 * Fires these nodes' timers until none of them leads or hears from a leader. All messages are lost.
 */
export function loseLeader(run: Run, ...nodes: NodeId[]): void {
  for (const node of nodes) {
    run.attempt({ type: 'timeout', node, timer: 'contact' });
    while (leads(run, node)) run.timeout(node);
  }
  run.dropAll();
}

/**
 * Elects A, and has it begin to replace B and C with D and E. B and C are cut off, so A can't
 * commit the joint configuration.
 */
export function replaceUnreachable(run: Run): void {
  electA(run);
  run.partition(['A', 'D', 'E'], ['B', 'C']);
  run.change('A', 'A', 'D', 'E');
  run.settle();
}

/**
 * Checks the ordinary job of begin-change: a leader whose whole log is committed makes a change.
 */
export function changeTo(run: Run, leader: NodeId, ...voters: NodeId[]): void {
  run.change(leader, ...voters);
  run.settle();
  if (!hasVoters(run, leader, ...voters)) {
    failsJob({
      network: `${leader} leads, and its whole log is committed. An administrator asks for the voters [${voters.join(', ')}].`,
      node: `Your ${leader} does not make that change.`,
      risk: 'The rule is too strict, because there is nothing left to wait for.',
      hints: [
        'Which part of your condition is false here? What would the leader be waiting for?',
        'A leader whose whole log is committed may begin a change (thesis §4.1). The entry at commitIndex is itself committed.',
        'The condition must hold if `latestConfiguration(me).index <= me.commitIndex` and `me.log.termAt(me.commitIndex) === me.currentTerm`.',
      ],
    });
  }
}

/**
 * Makes all five nodes voters, one at a time. A refused request is repeated after a write and a
 * heartbeat.
 */
function growToFive(run: Run, leader: NodeId): void {
  for (const node of five) {
    const voters = five.filter((id) => id === node || votersOf(run, leader).includes(id));
    // There is nothing more to ask once the change is made, or the leader has stepped down.
    const isOver = () => hasVoters(run, leader, ...voters) || !leads(run, leader);

    for (let tries = 0; tries < 2 && !isOver(); tries++) {
      run.change(leader, ...voters);
      run.settle();
      if (!isOver()) run.request(leader, 'x=0');
      if (!isOver()) timeOut(run, leader, 'heartbeat');
    }

    // This last attempt ends the attack if the leader still refuses.
    if (!isOver()) changeTo(run, leader, ...voters);
  }
}

/**
 * Keeps only the newest message of each type on each link. A reply may cause another request, so
 * the messages would otherwise pile up.
 */
function dropOvertaken(run: Run): void {
  const messages = run.cluster.inFlight.map(({ message }) => message);
  for (const { type, from, to } of messages) {
    if (countInFlight(run, type, from, to) > 1) run.drop(type, from, to);
  }
}

/**
 * The reference rules finish a removal within four writes. The rest are for a rule that waits for a
 * heartbeat, a snapshot, or another request.
 */
const maxWrites = 15;

/**
 * Grows the cluster to five voters, and checks that two of them can be removed while clients write.
 * Each write reaches the leader before the replies to the previous write, so the log always ends in
 * an uncommitted entry. `hints` are for a rule that waits until the whole log is committed.
 */
export function removeTwoWhileBusy(
  run: Run,
  leader: NodeId,
  leaving: readonly [NodeId, NodeId],
  hints: Hint,
): void {
  run.prologue(() => growToFive(run, leader));

  const staying = five.filter((id) => !leaving.includes(id));
  const isOver = () => {
    if (!leads(run, leader)) return true;
    // A leader that removes itself is not done until it has stepped down.
    return hasVoters(run, leader, ...staying) && staying.includes(leader);
  };

  for (let round = 0; round < maxWrites && !isOver(); round++) {
    run.request(leader, `x=${round + 1}`);

    const voters = votersOf(run, leader);
    const nextToLeave = leaving.find((id) => voters.includes(id));
    // In joint consensus, the configuration is not just one group of all the voters.
    const isJoint = !hasVoters(run, leader, ...voters);
    if (nextToLeave && !isJoint) {
      // A leader may accept only single-server changes (thesis §4.1), so every other request
      // removes just one node.
      const withoutNext = five.filter((id) => id !== nextToLeave && voters.includes(id));
      const requestedVoters = round % 2 === 0 ? staying : withoutNext;
      run.change(leader, ...requestedVoters);
    }

    // Every third round has a heartbeat.
    if (round % 3 === 2) run.timeout(leader, 'heartbeat');
    dropOvertaken(run);
    run.deliverAll();
  }
  if (isOver()) return;

  failsJob({
    network: `Clients keep writing. An administrator asks ${leader} to remove ${leaving.join(' and ')}, two of five voters, and retries if it refuses.`,
    node: `After ${maxWrites} writes, your ${leader} ${describeStall(run, leader)}.`,
    risk: 'The rule is too strict: the busy cluster still depends on a machine that has to go.',
    hints,
  });
}

/** Describes where a removal is stuck, in words that follow the leader's name. */
function describeStall(run: Run, leader: NodeId): string {
  const voters = votersOf(run, leader);
  if (!voters.includes(leader)) return 'still leads, although it is no longer a voter';
  return hasVoters(run, leader, ...voters)
    ? `still has the voters [${voters.join(', ')}]`
    : 'is still in joint consensus';
}
