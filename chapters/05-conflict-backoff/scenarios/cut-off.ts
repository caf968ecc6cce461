// A leader that the others can no longer reach. Chapter 6 starts with the same run.

import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { elect, electAndSettle } from '../../04-replication/scenarios/elect.ts';
import { conflictBackoff } from '../conflict-backoff.ts';

/** A leads term 1, and the four others follow it. */
export const ledByA = startAfter(conflictBackoff, ['A', 'B', 'C', 'D', 'E'], (run) =>
  electAndSettle(run, 'A', 'B', 'C'),
);

export function cutOff(run: Run): void {
  run.note('A leads term 1. Then the network cuts it off from all other nodes.');
  run.partition(['A'], ['B', 'C', 'D', 'E']);
  run.note('A client does not know that, and asks A.');
  run.request('A', 'x=1');
}

export const cutOffLeader: Scenario = {
  name: 'cut-off-leader',
  closesChapter: true,
  title: 'A cut-off leader keeps leading',
  about: 'A leader hears from nobody and keeps its clients waiting.',
  story: {
    stake:
      'A leader needs a majority to commit a command. This one is cut off from all other nodes, and has no rule that makes it give up. Its clients wait for as long as the network is split, although the other nodes have elected a new leader.',
    teaches:
      "The need for a quorum keeps a cut-off leader from doing damage, but not from wasting its clients' time. It steps down only when it sees a newer term, and that news can't reach it. The dissertation adds that a leader also steps down if no quorum has replied for an election timeout (thesis §6.2). Chapter 6 adds that rule, CheckQuorum.",
  },
  ...ledByA,
  script(run) {
    cutOff(run);
    run.turningPoint(
      'A is cut off, and takes a command',
      'A leads term 1, but none of its messages get through. It needs three of five nodes to commit x=1, so the client waits.',
    );
    run.beatUntilTimeout('B', 'A');
    run.note('B is elected for term 2.', { B: { role: 'leader' } });
    elect(run, 'B', 'C', 'D');
    run.turningPoint(
      'The others elect B',
      "They no longer hear from A, and four of five nodes are more than enough for an election. A can't know that term 2 has begun.",
      { arrived: [] },
    );
    run.note('A does not know that, and keeps trying to reach the others.');
    run.timeout('A', 'heartbeat');
    run.note('A accepts another command that it cannot commit.');
    run.request('A', 'x=2');
    run.mainPoint(
      "A keeps taking commands it can't commit",
      'Nothing makes this leader step down when nobody replies. No wrong answer is given, but its clients wait in vain, while B could serve them.',
    );
    run.timeout('A', 'heartbeat');
  },
  outcome: {
    says: 'A still leads term 1, and its clients are still waiting.',
    nodes: { A: { role: 'leader', currentTerm: 1, commitIndex: 0 }, B: { role: 'leader' } },
  },
};
