// Exposes terms that are compared as text, where "9" comes after "10". With PreVote, other runs
// seldom reach term 10, so this script holds elections until it does.

import type { NodeId } from '../../node/contract.ts';
import {
  fireHeartbeat,
  deliverInOrder,
  delayAllInFlight,
  startElection,
  winElection,
  sendUniqueWrite,
} from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { firstNodeIds } from '../trial.ts';

/**
 * Leaders take turns up to term 9. That term's leader misses the next election, and then campaigns
 * with its stale log.
 */
export const twoDigitTerms: ShortRun = {
  name: 'two-digit-terms',
  runs: 1,
  nodes: () => firstNodeIds(3),
  play(run, seed, { commands }) {
    // Messages whose IDs are in this set are held back.
    const lateIds = new Set<number>();
    const elect = (leader: NodeId, ...voters: NodeId[]) =>
      winElection(run, leader, voters, () => deliverInOrder(run, [leader, ...voters], { lateIds }));
    const append = (leader: NodeId, ...followers: NodeId[]) => {
      if (commands) sendUniqueWrite(run, leader);
      fireHeartbeat(run, leader);
      deliverInOrder(run, [leader, ...followers], { lateIds });
    };

    // After each election, the roles rotate, so that `oldLeader` names the winner. An election may
    // use up several terms. The limit on turns stops the loop if a faulty node's term doesn't grow.
    let [oldLeader, nextLeader, voter] = ['C', 'A', 'B'];
    for (let turn = 0; turn < 9 && (run.stateOf(oldLeader).currentTerm ?? 0) < 9; turn++) {
      elect(nextLeader, voter, oldLeader);
      [oldLeader, nextLeader, voter] = [nextLeader, voter, oldLeader];
    }
    append(oldLeader, nextLeader, voter);

    // The other two nodes go on to the next term without the old leader.
    elect(nextLeader, voter);
    append(nextLeader, voter);

    // The old leader learns of the new term from a reply, so its log stays as it is.
    delayAllInFlight(run, lateIds);
    append(oldLeader, voter);

    startElection(run, [oldLeader, voter], oldLeader);
    deliverInOrder(run, [oldLeader, voter], { lateIds });
  },
};
