// The moves and questions that scripts share: the attacks of several chapters, and the runs that show a mistake's harm.

import { isPositiveReply } from '../meaning/messages.ts';
import { listSentMessages } from '../checks/effects.ts';
import type { Run } from '../cluster/run.ts';
import type { Step } from '../cluster/step.ts';
import type { NodeId } from '../node/contract.ts';
import { logOf } from '../node/log.ts';

export { leads } from '../trials/trial.ts';

export const three = ['A', 'B', 'C'];
export const four = [...three, 'D'];
export const five = [...four, 'E'];

export const commitIndexOf = (run: Run, id: NodeId): number => run.stateOf(id).commitIndex ?? 0;
export const lastIndexOf = (run: Run, id: NodeId): number => logOf(run.stateOf(id)).lastIndex;

/** Whether the node grants a vote or accepts entries in this step. Silence counts as a no, because a correct node may refuse that way. */
export const repliesYes = ({ effects }: Step): boolean =>
  listSentMessages(effects).some(isPositiveReply);

/** A node's log after its snapshot, as in `[x=1, x=2]`. */
export function formatLogCommands(run: Run, id: NodeId): string {
  const log = logOf(run.stateOf(id));
  const commands = log.entriesFrom(log.lastIncludedIndex + 1).map(({ command }) => command);
  return `[${commands.join(', ')}]`;
}

export const countInFlight = (run: Run, type: string, from: NodeId, to: NodeId): number =>
  run.cluster.inFlight.filter(
    ({ message }) => message.type === type && message.from === from && message.to === to,
  ).length;

/** The newest such message overtakes the others, which stay in flight. */
export const deliverNewest = (run: Run, type: string, from: NodeId, to: NodeId): Step =>
  run.deliver(type, from, to, countInFlight(run, type, from, to) || 1);

/** Delivers the newest request, and then the newest reply. */
export function exchangeNewest(run: Run, type: string, from: NodeId, to: NodeId): Step {
  deliverNewest(run, type, from, to);
  return deliverNewest(run, `${type}Reply`, to, from);
}

/** A node times out, and hears from these voters, in a pre-vote too if it holds one. All else stays in flight. */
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

/** A node's timer runs out, and every message arrives until the cluster is quiet. */
export function timeOut(run: Run, node: NodeId, timer?: 'heartbeat' | 'contact'): void {
  run.timeout(node, timer);
  run.settle();
}

export function reboot(run: Run, id: NodeId): void {
  run.crash(id);
  run.restart(id);
}

/** As a prologue, A is elected, and its first heartbeat tells the others what is committed. */
export const electA = (run: Run): void =>
  run.prologue(() => {
    timeOut(run, 'A');
    timeOut(run, 'A', 'heartbeat');
  });

/** The results of the commands that clients are told were applied while this plays. Null stands for an answer without one. */
export function collectClientResults(run: Run, play: () => void): (string | null)[] {
  const steps: Step[] = [];
  run.listen((step) => steps.push(step));
  play();
  return steps
    .flatMap(({ effects = [] }) => effects)
    .flatMap((effect) =>
      effect.type === 'answer' && effect.applied ? [effect.result ?? null] : [],
    );
}
