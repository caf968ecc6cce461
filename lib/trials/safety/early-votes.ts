// Exposes a node that votes, for a rival or for itself, while its leader may still rely on a lease
// (thesis §6.4.1). Such a node overlooks some kind of message from the leader: it replies, but
// leaves an old timer running, or goes on collecting pre-votes. Each run steers the nodes (see
// drivers/steering.ts) so that B answers one kind of message from the leader A, and is then tempted
// to vote. These runs fire timers early, which would break any lease, so they have no reads.

import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import type { NodeId, TimerName } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { startElection } from '../drivers/deliver.ts';
import { Steering } from '../drivers/steering.ts';
import type { ShortRun } from '../trial.ts';
import { catchMissedGoal, missGoal, nodesExcept, oneRunOfEach } from '../trial.ts';

/** Makes A the leader, with C up to date. Returns a delayed message from A to B. */
type PrepareMessage = (steer: Steering) => Envelope;

interface Temptation {
  readonly nodeCount: number;
  /** What happens before A's message arrives. Returns the delayed messages that follow it. */
  prepare(steer: Steering): readonly Envelope[];
  /** The timer of B that runs out right after A's message. */
  readonly timer?: TimerName;
}

/** A pipelining leader may need this many heartbeats to notice a loss, and send an entry again. */
const maxHeartbeats = 5;

const messageKinds: readonly PrepareMessage[] = [delayHeartbeat, delayNewEntry, delayMismatch];

const temptations: readonly Temptation[] = [
  { nodeCount: 3, prepare: loseContactAtC, timer: 'election' },
  { nodeCount: 5, prepare: delayRequestOfC, timer: 'election' },
  { nodeCount: 5, prepare: delayRequestOfC, timer: 'contact' },
  { nodeCount: 3, prepare: delayPreVotesForB },
];

export const earlyVotes: ShortRun = {
  name: 'early-votes',
  ...oneRunOfEach(
    ...messageKinds.flatMap((prepareMessage) =>
      temptations.map((temptation) => ({
        size: temptation.nodeCount,
        // Nodes that can't be steered into the situation have done nothing wrong.
        play: (run: Run) =>
          catchMissedGoal(() => tempt(new Steering(run), prepareMessage, temptation)),
      })),
    ),
  ),
};

function tempt(steer: Steering, prepareMessage: PrepareMessage, temptation: Temptation): void {
  const leaderMessage = prepareMessage(steer);
  const lateMessages = temptation.prepare(steer);

  steer.act('deliver', leaderMessage);
  const { timer } = temptation;
  if (timer) steer.run.attempt({ type: 'timeout', node: 'B', timer });

  for (const envelope of lateMessages) steer.act('deliver', envelope);
  steer.deliverWithin(['B', 'C']);
}

/** Elects a leader. B gets an entry and a heartbeat, so that its timers are certainly running. */
function establishLeader(steer: Steering, leader: NodeId): void {
  const { run } = steer;
  steer.elect(leader, ...nodesExcept(run, leader));
  steer.commitWrite(leader, run.cluster.nodes);
  steer.fireHeartbeat(leader);
  steer.deliverWithin(run.cluster.nodes);
}

function delayHeartbeat(steer: Steering): Envelope {
  establishLeader(steer, 'A');
  return delayMessageToB(steer, () => true);
}

function delayNewEntry(steer: Steering): Envelope {
  const { run } = steer;
  establishLeader(steer, 'A');
  steer.commitWrite('A', nodesExcept(run, 'B'));

  return delayMessageToB(steer, ({ message }) => {
    const result = run.cluster.ask(run.stateOf('B'), message);
    return result !== undefined && logOf(result.state).lastIndex > steer.lastIndex('B');
  });
}

/** B misses an entry of an earlier leader, so it has to reject A's first message. */
function delayMismatch(steer: Steering): Envelope {
  const { run } = steer;
  establishLeader(steer, 'C');
  steer.commitWrite('C', nodesExcept(run, 'B'));

  // If A can win without B, then B's contact timer keeps running.
  const others = nodesExcept(run, 'A', 'B', 'C');
  steer.elect('A', ...(others.length > 0 ? others : ['B']));
  steer.commitWrite('A', nodesExcept(run, 'B'));
  return delayMessageToB(steer, () => true);
}

/** Lets A and B talk until A sends a message that `isWanted` accepts, and delays that one. */
function delayMessageToB(steer: Steering, isWanted: (envelope: Envelope) => boolean): Envelope {
  const delayed: Envelope[] = [];
  for (let count = 0; count < maxHeartbeats && delayed.length === 0; count++) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'B'], (envelope) => {
      if (delayed.length > 0) return false;
      if (envelope.message.to !== 'B' || !isWanted(envelope)) return true;

      delayed.push(steer.delay(envelope));
      return false;
    });
  }
  return delayed[0] ?? missGoal('A sends no such message');
}

/** Makes C willing to grant a pre-vote. Some designs wait for the election timer before they do. */
function loseContactAtC(steer: Steering): Envelope[] {
  startElection(steer.run, ['C'], 'C');
  steer.dropWaiting();
  return [];
}

/** C begins a term, and its request to B is delayed. Any pre-votes come from D and E. */
function delayRequestOfC(steer: Steering): Envelope[] {
  return steer.campaignWithDelay('C', ['D', 'E'], ['B']);
}

/** B asks for pre-votes, and C's yes is delayed. */
function delayPreVotesForB(steer: Steering): Envelope[] {
  loseContactAtC(steer);
  startElection(steer.run, ['B'], 'B');

  const replies: Envelope[] = [];
  steer.deliverWithin(['B', 'C'], (envelope) => {
    if (!isReply(envelope.message)) return true;

    replies.push(steer.delay(envelope));
    return false;
  });
  return replies;
}
