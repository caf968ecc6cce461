// Many attacks end in the same harm: a committed write is lost. These functions continue such a run
// until that happens. Each returns a sentence that tells the student about the loss, or false if
// the write survives.

import { campaign, deliverNewest, leads } from '../../../../lib/chapter/attack-moves.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';

/**
 * Lets `candidate` run for election, and describes the loss if it wins without the last write that
 * `oldLeader` has committed.
 */
export function loseWrite(
  run: Run,
  oldLeader: NodeId,
  candidate: NodeId,
  ...voters: NodeId[]
): string | false {
  const { commitIndex = 0 } = run.stateOf(oldLeader);
  const write = logOf(run.stateOf(oldLeader)).entryAt(commitIndex)?.command;

  campaign(run, candidate, ...voters);
  if (!leads(run, candidate) || write === undefined) return false;

  // Search the whole log, because a faulty rule may have stored the write at another index.
  const entries = logOf(run.stateOf(candidate)).entriesFrom(1);
  if (entries.some(({ command }) => command === write)) return false;

  // No client waits for an entry that the logs had from the start.
  const hasClient = run.acts.some((act) => act.type === 'request' && act.command === write);
  const howFinal = hasClient ? 'confirmed to a client' : 'committed';
  return `Then ${candidate} is elected without ${write}, which ${oldLeader} has ${howFinal}.`;
}

/**
 * Continues a run in which B has acknowledged a write without storing it. The leader A counts that
 * acknowledgment, and then C elects B.
 */
export function loseUnstoredWrite(run: Run): string | false {
  deliverNewest(run, 'AppendEntriesReply', 'B', 'A');
  return loseWrite(run, 'A', 'B', 'C');
}
