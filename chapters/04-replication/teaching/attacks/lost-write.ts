// The harm in which many attacks on a log end.

import { campaign, leads } from '../../../../lib/chapter/attack-moves.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';

/** Elects a candidate, and tells the harm if its log lacks the last write that `oldLeader` has committed. */
export function loseWrite(
  run: Run,
  oldLeader: NodeId,
  candidate: NodeId,
  ...voters: NodeId[]
): string | false {
  const { commitIndex = 0 } = run.stateOf(oldLeader);
  const commandOn = (id: NodeId) => logOf(run.stateOf(id)).entryAt(commitIndex)?.command;
  const write = commandOn(oldLeader);
  campaign(run, candidate, ...voters);
  const isLost = leads(run, candidate) && write !== undefined && commandOn(candidate) !== write;
  return (
    isLost &&
    `Then ${candidate} is elected without ${write}, which ${oldLeader} has confirmed to a client.`
  );
}
