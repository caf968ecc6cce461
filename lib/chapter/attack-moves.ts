// Helpers for scripts that drive a simulated cluster (a `Run`) step by step. They are shared by the
// attacks, and by the runs that show what harm a mistake can do.

import { isPositiveReply } from '../node-readers/messages.ts';
import { listSentMessages } from '../checks/effects.ts';
import type { Run } from '../cluster/run.ts';
import type { Step } from '../cluster/step.ts';
import type { NodeId } from '../node/contract.ts';
import { logOf } from '../node/log.ts';

export { leads } from '../trials/trial.ts';

/** The node IDs for clusters of three, four, and five nodes. */
export const three = ['A', 'B', 'C'];
export const four = [...three, 'D'];
export const five = [...four, 'E'];

export const commitIndexOf = (run: Run, id: NodeId): number => run.stateOf(id).commitIndex ?? 0;
export const lastIndexOf = (run: Run, id: NodeId): number => logOf(run.stateOf(id)).lastIndex;

/**
 * Whether the node grants a vote or accepts entries in this step. Silence counts as a no, because a
 * correct node may refuse that way.
 */
export const repliesYes = ({ effects }: Step): boolean =>
  listSentMessages(effects).some(isPositiveReply);

/** Formats the commands that a node's log has after its snapshot, as in `[x=1, x=2]`. */
export function formatLogCommands(run: Run, id: NodeId): string {
  const log = logOf(run.stateOf(id));
  const commands = log.entriesFrom(log.lastIncludedIndex + 1).map(({ command }) => command);
  return `[${commands.join(', ')}]`;
}

export const countInFlight = (run: Run, type: string, from: NodeId, to: NodeId): number =>
  run.cluster.inFlight.filter(
    ({ message }) => message.type === type && message.from === from && message.to === to,
  ).length;

/** Delivers the newest message of this type on a link. The older ones stay in flight. */
export function deliverNewest(run: Run, type: string, from: NodeId, to: NodeId): Step {
  // Messages are counted from 1, oldest first. If there is none, `deliver` reports that.
  const position = Math.max(1, countInFlight(run, type, from, to));
  return run.deliver(type, from, to, position);
}

/** Delivers the newest request, and then the newest reply. */
export function exchangeNewest(run: Run, type: string, from: NodeId, to: NodeId): Step {
  deliverNewest(run, type, from, to);
  return deliverNewest(run, `${type}Reply`, to, from);
}

/**
 * Lets a node time out and exchange messages with these voters, in a pre-vote too if it holds one.
 * All other messages stay in flight.
 */
export function campaign(run: Run, candidate: NodeId, ...voters: NodeId[]): void {
  run.timeout(candidate);
  for (const type of ['PreVote', 'RequestVote']) {
    for (const voter of voters) {
      if (countInFlight(run, type, candidate, voter) > 0) {
        exchangeNewest(run, type, candidate, voter);
      }
    }
  }
}

/** Lets a node's timer run out, and then delivers messages until the cluster is quiet. */
export function timeOut(run: Run, node: NodeId, timer?: 'heartbeat' | 'contact'): void {
  run.timeout(node, timer);
  run.settle();
}

export function reboot(run: Run, id: NodeId): void {
  run.crash(id);
  run.restart(id);
}

/**
 * Elects A, whose first heartbeat then tells the others what is committed. The steps are marked as
 * the prologue, which only leads up to the point of the run.
 */
export const electA = (run: Run): void =>
  run.prologue(() => {
    timeOut(run, 'A');
    timeOut(run, 'A', 'heartbeat');
  });

/**
 * Calls `play`, and returns the results of the commands that clients are meanwhile told were
 * applied. Null stands for an answer without a result.
 */
export function collectClientResults(run: Run, play: () => void): (string | null)[] {
  const steps: Step[] = [];
  run.listen((step) => steps.push(step));
  play();

  const results: (string | null)[] = [];
  for (const effect of steps.flatMap((step) => step.effects ?? [])) {
    if (effect.type === 'answer' && effect.applied) results.push(effect.result ?? null);
  }
  return results;
}
