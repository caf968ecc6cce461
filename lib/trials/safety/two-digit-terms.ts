// A run that takes the terms past 9.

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
 * Exposes terms that are compared as text, where "9" comes after "10". Leaders take turns up to term 9. That term's leader misses
 * the next election, and then campaigns with its stale log. With PreVote, other runs seldom reach term 10.
 */
export const twoDigitTerms: ShortRun = {
  name: 'two-digit-terms',
  runs: 1,
  nodes: () => firstNodeIds(3),
  play(run, seed, { commands }) {
    const lateIds = new Set<number>();
    const lead = (leader: NodeId, ...voters: NodeId[]) =>
      winElection(run, leader, voters, () => deliverInOrder(run, [leader, ...voters], { lateIds }));
    const append = (leader: NodeId, ...followers: NodeId[]) => {
      if (commands) sendUniqueWrite(run, leader);
      fireHeartbeat(run, leader);
      deliverInOrder(run, [leader, ...followers], { lateIds });
    };
    let [old, next, voter] = ['C', 'A', 'B'];
    for (let turn = 0; turn < 9 && (run.stateOf(old).currentTerm ?? 0) < 9; turn++) {
      lead(next, voter, old);
      [old, next, voter] = [next, voter, old];
    }
    append(old, next, voter);
    lead(next, voter);
    append(next, voter);
    // The old leader learns of the new term from a reply, so its log stays as it is.
    delayAllInFlight(run, lateIds);
    append(old, voter);
    startElection(run, [old, voter], old);
    deliverInOrder(run, [old, voter], { lateIds });
  },
};
