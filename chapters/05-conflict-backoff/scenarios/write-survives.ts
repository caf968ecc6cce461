// The overview's run: a committed write outlives its leader, and reaches the node that missed it.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { electAndSettle } from '../../04-replication/scenarios/elect.ts';
import { conflictBackoff } from '../conflict-backoff.ts';

const log = [{ term: 1, command: 'x=1' }];

export const writeSurvives: Scenario = {
  name: 'write-survives',
  title: 'A write outlives its leader',
  about: 'The leader commits x=1 and crashes before C has the entry.',
  story: {
    stake:
      'A client was told that its write is done. Then the leader crashes, and only one running node has the write. It has to survive the election, and reach the node that missed it.',
    teaches:
      "Voters refuse a candidate whose log is behind their own, so a new leader has every committed entry (§5.4.1). It then makes the followers' logs match its own (§5.3).",
  },
  repeats: 'missing-entry-repaired',
  ...startAfter(conflictBackoff, ['A', 'B', 'C'], (run) => {
    electAndSettle(run, 'A', 'B');
    run.request('A', 'x=1');
    run.roundTrip('AppendEntries', 'A', 'B');
  }),
  shows: { majorities: false },
  script(run) {
    run.note('A has committed x=1 without waiting for C. Now A crashes.');
    run.crash('A');
    run.turningPoint(
      'A crashes after it has committed x=1',
      "B has the entry, but doesn't know yet that it is committed. C has never seen it.",
    );
    run.timeout('C');
    run.ask(
      'C times out, and asks B for its vote. Which of the running nodes can win an election?',
      "Only B can win. Each needs the other's vote, and C's log is behind B's.",
      ['B', 'C', 'Both', 'Neither'],
    );
    run.deliver('RequestVote', 'C', 'B');
    run.mainPoint(
      'B refuses to vote for C',
      "C's log is empty, so it is behind B's. If C led, x=1 would be lost.",
    );
    run.deliver('RequestVoteReply', 'B', 'C');
    run.note('Then B times out, and asks C.');
    run.timeout('B');
    run.roundTrip('RequestVote', 'B', 'C');
    run.turningPoint(
      'B is elected, and x=1 survives',
      "B timed out next. Its log is ahead of C's, so C voted for it.",
    );
    run.note("C rejects B's heartbeat, because it lacks x=1. So B goes back and sends the entry.");
    run.roundTrip('AppendEntries', 'B', 'C');
    run.deliver('AppendEntries', 'B', 'C');
    run.turningPoint(
      'B copies x=1 to C',
      "C's reply to a heartbeat showed that it lacked x=1, so B sent the entry. Now all three logs have it.",
    );
  },
  outcome: {
    says: 'B leads, and C has x=1, too.',
    nodes: { B: { role: 'leader', log }, C: { log } },
  },
};
