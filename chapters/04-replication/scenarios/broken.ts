// What chapter 4 still gets wrong. Chapter 5 fixes both.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { replication } from '../replication.ts';
import { elect, electAndSettle } from './elect.ts';

const x1 = { term: 1, command: 'x=1' };

export const neverCatchesUp: Scenario = {
  name: 'never-catches-up',
  closesChapter: true,
  title: 'A follower that never catches up',
  about: 'A new leader does not find out what a follower is missing.',
  story: {
    stake:
      'A follower refuses entries that would leave a gap in its log. A real Raft leader then goes back and sends what is missing, but this one lacks that rule. So one missed entry makes a healthy follower useless, and one crash then keeps the cluster from committing any new entry, that is, from making it final.',
    teaches:
      "B is right to refuse: that check is what lets a leader conclude from an acknowledgment that the two logs match up to there (§5.3). The fault is A's, which learns nothing from a rejection. A new leader's nextIndex is only a guess, and each rejection has to lower it. Chapter 5 adds that rule.",
  },
  ...startAfter(replication, ['A', 'B', 'C'], (run) => elect(run, 'A', 'C'), {
    A: { currentTerm: 1, log: [x1] },
    B: { currentTerm: 1 },
    C: { currentTerm: 1, log: [x1] },
  }),
  shows: { nextIndex: true },
  script(run) {
    run.note('A has just been elected. It assumes that all logs end where its own does.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      "The new leader doesn't know what B lacks",
      'A has just been elected, and guesses that every log ends where its own does. So its nextIndex for B, the next entry to send there, is 2.',
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B rejects the heartbeat',
      "The heartbeat names the entry that A expects B to have, by its index and term. That is x=1, and B doesn't have it.",
    );
    run.note('B has no entry at index 1, so it rejected the message.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'A learns nothing from the rejection',
      'A never goes back to send x=1. Its nextIndex for B stays at 2, so it will repeat its guess, and B will reject it every time.',
    );
    run.note('A sends the same message again.');
    run.timeout('A', 'heartbeat');
    run.note('B rejects it again.');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.note('A and B are still a quorum, but B accepts nothing.');
    run.crash('C');
    run.request('A', 'y=2');
    run.deliver('AppendEntries', 'A', 'B');
    run.mainPoint(
      'With C down, nothing can be committed',
      'A and B are still a quorum. But B rejects y=2, too, because it lacks the entry before it. The client waits in vain.',
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
  },
  outcome: {
    says: 'B stores nothing, and A cannot commit.',
    nodes: { A: { role: 'leader', commitIndex: 0, nextIndex: { B: 2, C: 2 } }, B: { log: [] } },
  },
};

export const conflict: Scenario = {
  name: 'conflict',
  title: 'A follower with a conflicting entry',
  about: 'B keeps an entry that was never committed, and rejects all others.',
  story: {
    stake:
      'A leader that is replaced can be left with an entry that nobody else got. Its successor then puts another one at the same index, the same place in the log. In real Raft, the old entry has to give way, but these nodes never delete anything.',
    teaches:
      "Logs that only grow can't recover from a change of leader. A follower has to delete an entry that conflicts with the leader's, and everything after it (§5.3). That is safe, because an elected leader has every entry that is committed, or final, so one that conflicts can't be among them (§5.4.1). Chapter 5 adds that rule.",
  },
  ...startAfter(replication, ['A', 'B', 'C'], (run) => electAndSettle(run, 'A', 'C'), {
    A: { currentTerm: 1, log: [x1] },
    B: { currentTerm: 1, log: [x1, { term: 1, command: 'x=2' }] },
    C: { currentTerm: 1, log: [x1] },
  }),
  script(run) {
    run.note('B led term 1, and x=2 reached nobody else. Now A leads term 2 and takes y=1.');
    run.request('A', 'y=1');
    run.turningPoint(
      'A and B have different entries at index 2',
      "B's x=2 is left over from term 1, when B led, and reached nobody else. Now A leads term 2, and has put y=1 at that index.",
    );
    run.roundTrip('AppendEntries', 'A', 'C');
    run.turningPoint(
      'A commits y=1 with C',
      "A and C are a quorum. So index 2 belongs to y=1 for good, and B's x=2 can never be committed.",
    );
    run.note(
      'At index 2, A has an entry from term 2, and B has one from term 1. B rejects the message.',
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.mainPoint(
      'B rejects y=1',
      'B already has x=2 at index 2, from another term. In real Raft, it would delete x=2, but these nodes lack that rule.',
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.note('A sends the same entry again.');
    run.timeout('A', 'heartbeat');
    run.note('B rejects it again.');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B is stuck',
      'A has sent y=1 again, and B has rejected it again. B applies nothing wrong, but it might as well be down: if A or C crashes, everything stops.',
      { arrived: ['A>B', 'B>A'] },
    );
  },
  outcome: {
    says: 'y=1 is committed at index 2, but B still has x=2 there.',
    nodes: {
      A: { role: 'leader', commitIndex: 2 },
      B: { role: 'follower', log: [x1, { term: 1, command: 'x=2' }] },
    },
  },
};
