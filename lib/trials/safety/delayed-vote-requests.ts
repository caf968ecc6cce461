// Runs in which a rival's requests for votes and pre-votes arrive after each step of an election and of the repair that follows.
// The rival really sends them, and the network only delays them. No client reads, so timers that run out early break no lease.

import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { beat, converse, holdBack, startElection, winElection, write } from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { leads, logAt, nodesNamed } from '../trial.ts';

/** A timeout, and a round trip each for the pre-vote, the vote, rejected entries, and accepted ones. */
const moments = 9;

/** A is elected and repairs the log of B. The seed says after which step the requests of C reach the node that took it. */
export const awkwardRequests: ShortRun = {
  name: 'awkward-requests',
  runs: moments,
  ignoresAbilities: true,
  nodes: () => nodesNamed(3),
  play(run, seed) {
    divergeLogs(run);
    // C asks for the term that A is about to win, and then for the next one.
    const requests = [...stand(run, 'C'), ...stand(run, 'C')];
    const late = holdBack(run);
    const receiver = electAndRepair(run, seed % moments, late);
    for (const request of requests) {
      if (request.message.to === receiver && !run.violation)
        run.attempt({ type: 'deliver', message: run.cluster.addressOf(request) });
    }
    converse(run, ['A', 'B'], { late });
  },
};

/** B gets an entry that conflicts with a newer one of A and C. In the end, nobody leads. */
function divergeLogs(run: Run): void {
  lead(run, 'B', 'C');
  const late = lead(run, 'C', 'A');
  converse(run, ['C', 'A'], { late });
  if (logAt(run, 'A').lastIndex === 0) sendHeartbeat(run, 'C', 'A');
  sendHeartbeat(run, 'B', 'A');
  stand(run, 'A');
  sendHeartbeat(run, 'C', 'A');
}

/** A node wins, and gets an entry that it has not passed on yet. Returns the messages from before its election. */
function lead(run: Run, leader: NodeId, voter: NodeId): Set<number> {
  const late = holdBack(run);
  const until = () => leads(run, leader);
  winElection(run, leader, [voter], () => converse(run, [leader, voter], { late, until }));
  if (logAt(run, leader).lastIndex === 0) write(run, leader);
  return late;
}

/** If the receiver is in a newer term, its reply deposes the leader. */
function sendHeartbeat(run: Run, leader: NodeId, receiver: NodeId): void {
  const late = holdBack(run);
  beat(run, leader);
  converse(run, [leader, receiver], { late });
}

/** A node begins a term, with a pre-vote from B if it needs one. Returns its requests, which are all still in flight. */
function stand(run: Run, candidate: NodeId): Envelope[] {
  const earlier = holdBack(run);
  const { currentTerm } = run.stateOf(candidate);
  startElection(run, [candidate, 'B'], candidate);
  converse(run, [candidate, 'B'], {
    late: new Set(earlier),
    copied: (message) => !isReply(message),
    until: () => run.stateOf(candidate).currentTerm !== currentTerm,
  });
  return run.cluster.inFlight.filter(
    ({ id, message }) => !earlier.has(id) && message.from === candidate,
  );
}

/** A times out, and this many messages between A and B arrive. Returns the node that took the last step. */
function electAndRepair(run: Run, deliveries: number, late: ReadonlySet<number>): NodeId {
  const findNext = () =>
    run.cluster.inFlight.find(({ id, message }) => !late.has(id) && message.to !== 'C');
  let last = 'A';
  startElection(run, ['A', 'B'], 'A');
  for (let count = 0; count < deliveries && !run.violation; count++) {
    // Some leaders go on only when they have a new entry, and others when their heartbeat is due.
    if (!findNext()) write(run, 'A');
    if (!findNext()) beat(run, 'A');
    const next = findNext();
    if (!next) break;
    run.act({ type: 'deliver', message: run.cluster.addressOf(next) });
    last = next.message.to;
  }
  return last;
}
