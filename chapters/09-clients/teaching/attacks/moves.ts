// The moves of the attacks in which clients write and read.

import {
  campaign,
  exchangeNewest,
  collectClientResults,
  timeOut,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { ClientCommand, NodeId } from '../../../../lib/node/contract.ts';
import { setByAnn, setByBen } from '../../scenarios/requests.ts';

/** What a node's state machine holds for a key. */
export function valueAt(run: Run, id: NodeId, key: string): string {
  const machine: unknown = Reflect.get(run.stateOf(id), 'machine');
  return String(Reflect.get(Object(machine), key) ?? 'nothing');
}

/** The results that a leader gives if every message arrives. It may leave a read's round to its next heartbeat. */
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

/** Ben's x=2 is committed, and the third node hears nothing of it. */
export function overwriteAt(run: Run, leader: NodeId, follower: NodeId): void {
  run.request(leader, setByBen);
  run.settle(leader, follower);
}

/** B doesn't know that x=2 is committed, and C lacks as many entries as fit in one message. */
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

/** C rejects B's no-op, and then accepts the entries before it. Both replies confirm B, and neither commits anything. */
export function confirmB(run: Run): void {
  exchangeNewest(run, 'AppendEntries', 'B', 'C');
  exchangeNewest(run, 'AppendEntries', 'B', 'C');
}
