// Exposes a voter that trusts a vote which a crash has left on its disk. Say that a node writes
// currentTerm and votedFor separately. After a crash between the two writes, its vote from the old
// term looks like a vote in the new one. That is harmless as long as the node compares logs for
// every request. But if it repeats "its" vote without comparing them, it breaks the election
// restriction (§5.4.1). A `Steering` plays the network and the timers.

import type { Envelope } from '../../cluster/step.ts';
import { Steering } from '../drivers/steering.ts';
import type { ShortRun } from '../trial.ts';
import { missGoal, catchMissedGoal, firstNodeIds } from '../trial.ts';

/** One write each for the term and the vote, in a design that writes them separately. */
const writesToInterrupt = 2;

/** Has one run for each write after which the voter may crash. */
export const interruptedVotes: ShortRun = {
  name: 'interrupted-vote',
  runs: writesToInterrupt,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(5),
  play: (run, seed) => catchMissedGoal(() => askAcrossCrash(new Steering(run), seed + 1)),
};

/** D and E have no entries, so they grant every pre-vote. */
const emptyVoters = ['D', 'E'];

/** A, which B voted for in the last term, asks B again with a log that is behind B's. */
function askAcrossCrash(steer: Steering, nthWrite: number): void {
  // A and C stand in the same term. B votes for A, but C wins.
  const requestsOfA = steer.campaignWithDelay('A', ['B', ...emptyVoters]);
  const requestsOfC = steer.campaignWithDelay('C', emptyVoters);
  steer.act('deliver', findRequestToB(requestsOfA));
  for (const request of requestsOfC) steer.act('deliver', request);
  steer.deliverWithin(['C', ...emptyVoters], ({ message }) => message.to === 'C');

  // Only B gets C's entry.
  steer.appendUpTo('C', 1);
  steer.replicate('C', 'B');

  // A campaigns in the next term. B crashes while it handles the request, and then gets it again.
  const secondRequest = findRequestToB(steer.campaignWithDelay('A', ['B', ...emptyVoters]));
  forgetLeader(steer, secondRequest);
  steer.deliverAndCrash(secondRequest, nthWrite);

  // B may also disregard candidates right after a restart.
  steer.run.attempt({ type: 'timeout', node: 'B', timer: 'contact' });
  steer.act('deliver', secondRequest);
}

/**
 * B may disregard candidates until one of its timers runs out (thesis §4.2.3). The election timer
 * is the last resort, because without PreVote it starts a term in which B votes for itself.
 */
function forgetLeader(steer: Steering, { message }: Envelope): void {
  const { run } = steer;

  for (const timer of ['contact', 'election'] as const) {
    // A dry run of the request shows whether B would heed it, and so adopt A's term.
    const afterRequest = run.cluster.ask(run.stateOf('B'), message)?.state;
    if (afterRequest?.currentTerm === run.stateOf('A').currentTerm) return;

    run.attempt({ type: 'timeout', node: 'B', timer });
    steer.dropWaiting();
  }
}

function findRequestToB(requests: readonly Envelope[]): Envelope {
  return (
    requests.find(({ message }) => message.to === 'B') ?? missGoal('B is not asked for its vote')
  );
}
