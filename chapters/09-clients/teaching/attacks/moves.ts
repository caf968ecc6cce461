// Shared steps for the attacks in which clients write and read. The cluster has the nodes A, B, and
// C, and the clients are Ann and Ben. A prologue marks steps that only set the scene.

import {
  campaign,
  exchangeNewest,
  collectClientResults,
  timeOut,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { ClientCommand, NodeId } from '../../../../lib/node/contract.ts';
import { setByAnn, setByBen } from '../../scenarios/requests.ts';

/** Returns the value of a key in a node's state machine, or `nothing`, for use in a sentence. */
export function valueAt(run: Run, id: NodeId, key: string): string {
  const machine: unknown = Reflect.get(run.stateOf(id), 'machine');
  return String(Reflect.get(Object(machine), key) ?? 'nothing');
}

/**
 * Sends requests to a leader, delivers every message, and returns the results that clients get. A
 * heartbeat follows, because a leader may wait until then to confirm a read with a majority.
 */
export const ask = (run: Run, leader: NodeId, ...requests: (ClientCommand | string)[]) =>
  collectClientResults(run, () => {
    for (const request of requests) run.request(leader, request);
    run.settle();
    timeOut(run, leader, 'heartbeat');
  });

/** As a prologue, A is elected, and every node applies x=1. */
export const startWithX = (run: Run): void =>
  run.prologue(() => {
    timeOut(run, 'A');
    ask(run, 'A', setByAnn);
  });

/** The voter loses contact with its leader, and elects the candidate. */
export function takeOver(run: Run, candidate: NodeId, voter: NodeId): void {
  if (run.stateOf(voter).hearsLeader) run.timeout(voter, 'contact');
  campaign(run, candidate, voter);
}

/** Commits Ben's x=2 on these two nodes. The third node hears nothing of it. */
export function overwriteAt(run: Run, leader: NodeId, follower: NodeId): void {
  run.request(leader, setByBen);
  run.settle(leader, follower);
}

/**
 * A commits x=2 and crashes, and B is elected without knowing that x=2 is committed. C lacks as
 * many entries as fit in one message, so B's no-op can't reach it in the same message as those.
 */
export function electUninformedB(run: Run): void {
  startWithX(run);
  run.prologue(() => {
    for (const command of ['y=1', 'y=2']) run.request('A', command);
    run.settle('A', 'B');
  });
  overwriteAt(run, 'A', 'B');
  run.crash('A');
  run.dropAll();
  takeOver(run, 'B', 'C');
}

/**
 * Continues `electUninformedB`. C rejects B's no-op, and then accepts the entries before it. Both
 * replies confirm that B leads, but neither lets B commit anything.
 */
export function confirmB(run: Run): void {
  exchangeNewest(run, 'AppendEntries', 'B', 'C');
  exchangeNewest(run, 'AppendEntries', 'B', 'C');
}
