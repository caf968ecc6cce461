// A run of chapter 6 in which B acknowledges one of A's entries, has to delete it, and then the acknowledgment arrives.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { elect } from '../../04-replication/scenarios/elect.ts';
import { partitions } from '../partitions.ts';

export const staleAcknowledgment: Scenario = {
  name: 'stale-acknowledgment',
  title: 'An acknowledgment for a deleted entry',
  about:
    "B acknowledges one of A's entries and then has to delete it. A leads again when the acknowledgment arrives.",
  ...startAfter(partitions, ['A', 'B', 'C', 'D', 'E'], (run) =>
    elect(run, 'A', 'B', 'C', 'D', 'E'),
  ),
  script(run) {
    run.timeout('A', 'heartbeat');
    run.note('A leads term 1. B stores its first entry, but the reply is slow.');
    run.deliver('AppendEntries', 'A', 'B');
    elect(run, 'E', 'C', 'D');
    run.note('E is elected for term 2, and A finds out.');
    run.deliver('RequestVote', 'E', 'A');
    run.note("B deletes A's entry and stores E's.");
    run.deliver('AppendEntries', 'E', 'B');
    run.note('A is elected again, for term 3.', { A: { role: 'leader', currentTerm: 3 } });
    elect(run, 'A', 'C', 'D');
    run.ask(
      "Now the reply from term 1 arrives: B stores A's log up to index 1. What is matchIndex for B afterward?",
      'matchIndex stays at 0. The reply was true in term 1, but B has deleted that entry since.',
      ['0', '1', '2'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
  },
  outcome: {
    says: 'A leads term 3, and does not believe that B stores its log.',
    nodes: {
      A: { role: 'leader', currentTerm: 3, matchIndex: { B: 0, C: 0, D: 0, E: 0 } },
      B: { log: [{ term: 2, command: 'no-op' }] },
    },
  },
};
