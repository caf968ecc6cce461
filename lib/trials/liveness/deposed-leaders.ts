// Exposes state that outlives a leader's term, such as a flag that a leadership transfer or a
// membership change is in progress. Each run steers the nodes (see drivers/steering.ts) so that the
// leader A is deposed at one stage of such an operation, and is then elected again. A must then
// serve a client, and do what an administrator asks.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { changeVotersTo, crashAllExcept, isJoint, votersOf } from '../drivers/administrator.ts';
import {
  appliedWithinMs,
  findOrWaitForLeader,
  expectAnswered,
  expectAsOneCheck,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import { Steering } from '../drivers/steering.ts';
import { symptoms } from '../symptoms.ts';
import type { ShortRun } from '../trial.ts';
import { isolate, leads, missGoal, catchMissedGoal, firstNodeIds, nodesExcept } from '../trial.ts';

/** What an administrator asks of A. */
interface Operation {
  readonly name: string;
  /** For messages, as in "A is asked to change the voters". */
  readonly request: string;
  readonly nodeCount: number;
  /** What happens between A's election and the request. */
  prepare(steer: Steering): void;
  begin(run: Run): void;
  /** Expects the current leader to carry out another operation of this kind. */
  expectAnother(run: Run): void;
  readonly interruptions: readonly Interruption[];
}

/** When and why A steps down. */
type Interruption =
  /** Messages arrive until this holds. Then another node is elected, and A learns of its term. */
  | { readonly when: (run: Run) => boolean }
  /** A is cut off before the request, until it steps down within its term (thesis §6.2). */
  | 'cut off';

/** The voters when A gets the request. */
const initialVoters = firstNodeIds(3);

/**
 * How long A is cut off before it gets the request. It is less than an election timeout, so A still
 * leads. But A then steps down for lack of a quorum before it would give up on a transfer.
 */
const silenceBeforeRequestMs = 120;

/** How often the administrator asks for a transfer. The leader may give one up (thesis §3.10). */
const maxTransferRequests = 5;

const immediately = () => true;

const isTimeoutNowInFlight = ({ cluster }: Run) =>
  cluster.inFlight.some(({ message }) => message.type === 'TimeoutNow');

export const deposedDuringTransfer = interruptAtEachStage({
  name: 'deposed-during-transfer',
  request: 'transfer leadership to B',
  nodeCount: 3,
  prepare() {},
  begin(run) {
    // B lacks this write, so A can't send TimeoutNow yet.
    run.request('A', 'x=lost');
    run.dropAll();
    run.transfer('A', 'B');
  },
  expectAnother: expectTransfer,
  interruptions: [
    { when: immediately },
    { when: isTimeoutNowInFlight },
    { when: (run) => leads(run, 'B') },
    'cut off',
  ],
});

export const deposedDuringChange = interruptAtEachStage({
  name: 'deposed-during-change',
  request: 'change the voters',
  nodeCount: 4,
  prepare(steer) {
    // All four nodes start as voters. Remove D, so that the change can add it.
    steer.run.change('A', ...initialVoters);
    steer.deliverUntil('A', steer.run.cluster.nodes, (run) => !hasDAsVoter(run, 'A'));
    steer.dropWaiting();
    steer.commitWrite('A', initialVoters);
  },
  begin(run) {
    // Replacing C takes a joint configuration. A node that changes one voter at a time refuses it.
    const votersWithoutC = ['A', 'B', 'D'];
    const { effects = [] } = run.change('A', ...votersWithoutC);
    const isRefused = effects.some((effect) => effect.type === 'answer' && !effect.applied);
    if (isRefused) run.change('A', ...initialVoters, 'D');
  },
  expectAnother: expectRemoval,
  interruptions: [
    // D is catching up.
    { when: immediately },
    // Only A has the first entry of the change, so the next leader overwrites it.
    { when: (run) => hasDAsVoter(run, 'A') },
    // B has the change's first configuration, and A has appended the final one, which is not joint.
    // The next leader finishes the change.
    { when: (run) => hasDAsVoter(run, 'B') && !isJoint(run, 'A') },
    'cut off',
  ],
});

/** Whether D is a voter in the configuration that a node uses. */
function hasDAsVoter(run: Run, id: NodeId): boolean {
  return votersOf(run, id).includes('D');
}

/**
 * Builds a script with one run for each interruption. The whole run is one check, so that the
 * grader never shortens it: the failure's message cites step numbers.
 */
function interruptAtEachStage(operation: Operation): ShortRun {
  const { name, nodeCount, interruptions } = operation;
  return {
    name,
    runs: interruptions.length,
    ignoresAbilities: true,
    namesCircumstances: true,
    nodes: () => firstNodeIds(nodeCount),
    play(run, seed) {
      const interruption =
        interruptions[seed % interruptions.length] ?? missGoal('there is no stage');
      expectAsOneCheck(run, (run) => expectRecovery(run, operation, interruption));
    },
  };
}

function expectRecovery(run: Run, operation: Operation, interruption: Interruption): void {
  // The grader's report may list only later steps, so the failure's message names these two.
  let askedInStep = 0;
  let steppedDownInStep = 0;
  run.listen(({ act, node, before, after }) => {
    const hasSteppedDown = steppedDownInStep > 0;
    if (node !== 'A' || hasSteppedDown) return;
    if (act.type === 'transfer' || act.type === 'change') askedInStep = run.steps;
    if (before?.role === 'leader' && after?.role !== 'leader') steppedDownInStep = run.steps;
  });

  // Nodes that can't be steered into the situation have done nothing wrong.
  const steer = new Steering(run);
  const setupFailure = catchMissedGoal(() => deposeAndReelect(steer, operation, interruption));
  if (setupFailure) return;

  const missed = catchMissedGoal(() => {
    expectAnswered(run, 'y=1');
    operation.expectAnother(run);
  });
  if (!missed) return;
  // The grader shortens a long message (`truncateFact`), which would cut off the advice at its end.
  missGoal(
    `A is asked to ${operation.request} in step ${askedInStep}, ` +
      `steps down in step ${steppedDownInStep}, and is reelected. Then, ${missed.message}. ` +
      'Check that stepping down clears all state left by that request',
    symptoms.stuckAfterReelection,
  );
}

function deposeAndReelect(steer: Steering, operation: Operation, interruption: Interruption): void {
  const { run } = steer;
  const { nodes } = run.cluster;
  const followers = nodesExcept(run, 'A');

  steer.elect('A', ...followers);
  steer.commitWrite('A', nodes);
  operation.prepare(steer);

  if (interruption === 'cut off') {
    isolate(run, 'A');
    run.runFor(silenceBeforeRequestMs);
    if (!leads(run, 'A')) missGoal('A steps down before the request');
    operation.begin(run);
    waitFor(run, appliedWithinMs, () => !leads(run, 'A'));
    run.heal();
  } else {
    operation.begin(run);
    steer.deliverUntil('A', nodes, interruption.when);
    steer.dropWaiting();
  }

  // Another node leads for a while, and repairs A's log, so that A can win again.
  const successor = followers.find((id) => leads(run, id)) ?? 'B';
  if (!leads(run, successor)) steer.elect(successor, ...nodesExcept(run, 'A', successor));
  steer.commitWrite(successor, nodes);
  steer.replicate(successor, 'A');

  steer.elect('A', ...followers);
  steer.fireHeartbeat('A');
  steer.deliverWithin(nodes);
  crashAllExcept(run, votersOf(run, 'A'));
}

/** Expects the leader to do its part of a transfer. Other runs test that the target then wins. */
function expectTransfer(run: Run): void {
  const leader = findOrWaitForLeader(run);
  const [target = leader.id] = nodesExcept(run, leader.id);
  const hasHandedOver = () => isTimeoutNowInFlight(run) || !stillLeads(run, leader);
  for (let requests = 0; requests < maxTransferRequests; requests++) {
    run.transfer(leader.id, target);
    if (waitFor(run, appliedWithinMs / 2, hasHandedOver)) return;
  }
  missGoal(
    `${leader.id} is asked ${maxTransferRequests} times to transfer leadership to ${target}, but never does`,
  );
}

function expectRemoval(run: Run): void {
  const { id } = findOrWaitForLeader(run);
  const voters = votersOf(run, id);
  const removed = voters.findLast((voter) => voter !== id);
  const remaining = voters.filter((voter) => voter !== removed);
  changeVotersTo(run, remaining);
}
