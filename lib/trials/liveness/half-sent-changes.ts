// Exposes a cluster that elects no leader after a crash in the middle of a membership change. Each
// run steers the nodes (see drivers/steering.ts) so that one configuration entry reaches exactly
// one follower, and then crashes the leader A. A majority of the old voters and of the new ones is
// still up, so some node can win (thesis §4.2.4). It may be the one that the entry removes (thesis
// §4.2.2).

import { groupsOf, isSameConfiguration } from '../../checks/quorums.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { list } from '../../trace/format-values.ts';
import { isJoint, votersOf } from '../drivers/administrator.ts';
import { expectAsOneCheck, leaderWithinMs, waitFor } from '../drivers/expectations.ts';
import { Steering } from '../drivers/steering.ts';
import { symptoms } from '../symptoms.ts';
import type { ShortRun } from '../trial.ts';
import {
  catchMissedGoal,
  firstNodeIds,
  leads,
  missGoal,
  nodesExcept,
  oneRunOfEach,
} from '../trial.ts';

interface HalfSentChange {
  readonly oldVoters: readonly NodeId[];
  readonly newVoters: readonly NodeId[];
  /** The only follower that gets the entry. */
  readonly receiver: NodeId;
}

/** Which entry of a change is half sent. Without joint consensus, there is only the final one. */
type Stage = 'joint' | 'final';

const stages: readonly Stage[] = ['joint', 'final'];

const three = firstNodeIds(3);
const four = firstNodeIds(4);

const changes: readonly HalfSentChange[] = [
  { oldVoters: four, newVoters: three, receiver: 'D' },
  { oldVoters: four, newVoters: three, receiver: 'B' },
  { oldVoters: three, newVoters: four, receiver: 'D' },
  { oldVoters: three, newVoters: four, receiver: 'B' },
  { oldVoters: four, newVoters: ['B', 'C', 'D'], receiver: 'B' },
];

/** Often only one node can win, and it needs every vote, so several elections may fail first. */
const electedWithinMs = 2 * leaderWithinMs;

export const halfSentChanges: ShortRun = {
  name: 'half-sent-changes',
  namesCircumstances: true,
  ...oneRunOfEach(
    ...changes.flatMap((change) =>
      stages.map((stage) => ({
        size: four.length,
        // The run is one check, so that the grader never shortens it to one without a quorum.
        play: (run: Run) => expectAsOneCheck(run, (run) => expectNewLeader(run, change, stage)),
      })),
    ),
  ),
};

function expectNewLeader(run: Run, change: HalfSentChange, stage: Stage): void {
  // Nodes that can't be steered into the situation have done nothing wrong. For example, a leader
  // need not send anything to a node that it removes.
  const setupFailure = catchMissedGoal(() => sendToOneFollower(new Steering(run), change, stage));
  if (setupFailure) return;

  run.crash('A');
  const survivors = nodesExcept(run, 'A');
  if (waitFor(run, electedWithinMs, () => survivors.some((id) => leads(run, id)))) return;

  const { receiver } = change;
  const groups = groupsOf(run.stateOf(receiver)).map((group) => group.join(' '));
  const advice = votersOf(run, receiver).includes(receiver)
    ? ''
    : '. A removed node must campaign until it knows that its removal is committed (thesis §4.2.2)';
  missGoal(
    `A crashes when only ${receiver} has received the entry with the voters ${groups.join(' and ')}. ` +
      `${list(survivors)} are up, but elect no leader in ${electedWithinMs} ms${advice}`,
    symptoms.noLeader,
  );
}

function sendToOneFollower(steer: Steering, change: HalfSentChange, stage: Stage): void {
  const { run } = steer;
  const { oldVoters, newVoters, receiver } = change;
  const hasVoters = (voters: readonly NodeId[]) =>
    isSameConfiguration(groupsOf(run.stateOf('A')), [voters]);

  steer.elect('A', ...nodesExcept(run, 'A'));
  steer.commitWrite('A', four);
  if (!hasVoters(oldVoters)) {
    run.change('A', ...oldVoters);
    steer.deliverUntil('A', oldVoters, () => hasVoters(oldVoters));
    steer.commitWrite('A', oldVoters);
  }

  run.change('A', ...newVoters);
  steer.deliverUntil(
    'A',
    four,
    () => hasVoters(newVoters) || (stage === 'joint' && isJoint(run, 'A')),
  );
  if (stage === 'joint' && !isJoint(run, 'A')) missGoal('the change has no joint configuration');

  const configuration = groupsOf(run.stateOf('A'));
  const isReceived = () => isSameConfiguration(groupsOf(run.stateOf(receiver)), configuration);
  steer.deliverUntil('A', ['A', receiver], isReceived);
  steer.dropWaiting();
}
