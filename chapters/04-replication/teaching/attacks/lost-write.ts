// The harm in which many attacks on a log end.

import { campaign, deliverNewest, leads } from '../../../../lib/chapter/attack-moves.ts';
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
  const write = logOf(run.stateOf(oldLeader)).entryAt(commitIndex)?.command;
  campaign(run, candidate, ...voters);
  // A faulty rule may have stored the write at another index.
  const entries = logOf(run.stateOf(candidate)).entriesFrom(1);
  const isLost =
    leads(run, candidate) &&
    write !== undefined &&
    entries.every(({ command }) => command !== write);
  // No client waits for an entry that the logs had from the start.
  const hasClient = run.acts.some((act) => act.type === 'request' && act.command === write);
  const done = hasClient ? 'confirmed to a client' : 'committed';
  return isLost && `Then ${candidate} is elected without ${write}, which ${oldLeader} has ${done}.`;
}

/** B has acknowledged a write that it has not stored. A counts that, and C elects B. */
export function loseUnstoredWrite(run: Run): string | false {
  deliverNewest(run, 'AppendEntriesReply', 'B', 'A');
  return loseWrite(run, 'A', 'B', 'C');
}
