// Exposes a leader that forgets a client's request because the voters change while it waits. For
// example, a leader that has become the only voter gets no more replies, so it must not wait for
// one to answer a read. No message is lost or reordered, and a client asks again only after a
// refusal or a change of leader, because a retry would hide the mistake.

import { createSeededTiming } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { ClientCommand, NodeId } from '../../node/contract.ts';
import { list } from '../../trace/format-values.ts';
import {
  changeVotersTo,
  crashAllExcept,
  hasSettledOnVoters,
  isJoint,
  votersOf,
} from '../drivers/administrator.ts';
import type { ElectedLeader } from '../drivers/expectations.ts';
import {
  TrackedCommand,
  appliedWithinMs,
  expectAsOneCheck,
  expectReplicated,
  findOrWaitForLeader,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import { symptoms } from '../symptoms.ts';
import type { Abilities, ShortRun } from '../trial.ts';
import { catchMissedGoal, firstNodeIds, missGoal, nodesExcept } from '../trial.ts';

/**
 * The number of voters after each change, starting from three. The leader never removes itself,
 * because a leader that steps down may leave its clients to time out.
 */
const voterCounts = [2, 1, 2, 3];

export const requestsBeforeChanges: ShortRun = {
  name: 'requests-before-changes',
  runs: 1,
  namesCircumstances: true,
  nodes: () => firstNodeIds(3),
  timing: (random) => createSeededTiming(random, { low: 10, high: 10 }),
  play: (run, seed, abilities) =>
    expectAsOneCheck(run, (run) => {
      for (const count of voterCounts) changeWhileClientsWait(run, count, abilities);
    }),
};

function changeWhileClientsWait(run: Run, voterCount: number, abilities: Abilities): void {
  // A leader may change the members only after it has committed an entry of its own term.
  expectReplicated(run, `before-change=${run.steps}`);
  const leader = findOrWaitForLeader(run);
  const votersFirst = new Set([leader.id, ...votersOf(run, leader.id), ...nodesExcept(run)]);
  const voters = [...votersFirst].slice(0, voterCount).toSorted();
  for (const node of voters) run.attempt({ type: 'restart', node });

  const commands = sendRequests(run, leader, ['Ann', 'Ben'], abilities);
  run.change(leader.id, ...voters);

  // Leaving a joint configuration changes the quorum again, so more requests go just before that.
  const isOver = () => hasSettledOnVoters(run, voters) || !stillLeads(run, leader);
  waitFor(run, appliedWithinMs, () => isOver() || isJoint(run, leader.id));
  if (!isOver() && isJoint(run, leader.id)) {
    commands.push(...sendRequests(run, leader, ['Cleo', 'Dan'], abilities));
    waitFor(run, appliedWithinMs, isOver);
  }

  for (const command of commands) expectAnswer(command, voters);

  // The leader may have refused the change.
  if (!hasSettledOnVoters(run, voters)) changeVotersTo(run, voters);
  crashAllExcept(run, voters);
}

/** Sends a write, and a read if the nodes have sessions. */
function sendRequests(
  run: Run,
  leader: ElectedLeader,
  [reader, writer]: readonly [string, string],
  { clients }: Abilities,
): TrackedCommand[] {
  const sequence = run.steps;
  const write = `x=${sequence}`;
  const requests: readonly ClientCommand[] = clients
    ? [
        { client: reader, sequence, command: 'x?', read: 'index' },
        { client: writer, sequence, command: write },
      ]
    : [{ command: write }];

  return requests.map((request) => {
    const command = new TrackedCommand(run, request, { retriesOnlyIfRefused: true });
    command.sendTo(leader);
    return command;
  });
}

function expectAnswer(command: TrackedCommand, voters: readonly NodeId[]): void {
  const missed = catchMissedGoal(() => command.untilAnswered());
  if (!missed) return;

  missGoal(
    `a request is waiting while the voters change to ${list(voters)}. No message is lost, but ${missed.message}`,
    symptoms.neverAnswered,
  );
}
