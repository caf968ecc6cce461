// Runs of chapter 8 about entries that must be on disk before they count.

import { fieldOf, no } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { ledByA } from '../../07-prevote/scenarios/lead.ts';
import { persistence } from '../persistence.ts';
import { elect } from './lead.ts';

/** A takes x=1, and B crashes while it handles the message with this entry. C never gets it. */
function crashesWhileStoring(run: Run, note: string): void {
  run.request('A', 'x=1');
  run.note('C does not get x=1.');
  run.drop('AppendEntries', 'A', 'C');
  run.note(note);
  run.crashAfter(3);
  run.deliver('AppendEntries', 'A', 'B');
}

export const replyTooEarly: Scenario = {
  name: 'reply-too-early',
  title: 'A reply before the write',
  about: 'B acknowledges an entry before it writes it to disk.',
  story: {
    stake:
      'A leader commits an entry of its own term once a majority has acknowledged it. Waiting for a disk is slow, so these followers take a shortcut that Raft forbids: they acknowledge an entry first, and write it afterward. Two crashes later, a committed entry is gone.',
    teaches:
      'An acknowledgment is a promise to still have the entry at the next election. Every quorum includes a node that made this promise, and that node refuses a candidate without the entry (§5.4.1). B promised something that was only in its memory. In Raft, an entry is durable before it counts toward a quorum (Fig. 2, thesis §3.8).',
  },
  challenge: 'forgotten-write',
  ...ledByA(['A', 'B', 'C'], 'C'),
  variant: 'reply-before-write',
  script(run) {
    crashesWhileStoring(run, 'B acknowledges x=1, and crashes before it has written it to disk.');
    run.turningPoint(
      'B acknowledges x=1 before it writes it',
      'B crashes between the reply and the write, so its reply is on its way, and its x=1 is not durable. The copy for C was lost.',
      { arrived: ['A>B'], lost: ['A>C'] },
    );
    run.note(
      'A believes that two of three nodes store x=1, so it commits it and tells the client.',
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      "A commits x=1 on B's word",
      'A counts itself and B, which is a quorum, and tells the client that the write is done. In fact, x=1 is on only one disk.',
    );
    run.crash('A');
    run.note("x=1 is not on B's disk.");
    run.restart('B');
    run.turningPoint(
      'A crashes, and B restarts without x=1',
      'B knows only what is on its disk, so it has no idea that it ever acknowledged x=1. B and C are a quorum, and they have no leader.',
    );
    run.ask(
      'C has never heard of x=1 either, and asks B for its vote. What happens to x=1?',
      'It will be lost. C will become leader without it, although a client was told that it is done.',
      ['It is lost', 'B gets it back from A first', "It blocks C's election"],
    );
    run.timeout('C');
    run.drop('PreVote', 'C', 'A');
    run.roundTrip('PreVote', 'C', 'B');
    run.roundTrip('RequestVote', 'C', 'B');
    run.mainPoint(
      'C is elected, and x=1 is lost',
      'B should have refused a candidate that lacks x=1, but it lacks x=1 itself. C puts its own entry at index 2, in place of a write that the client was told is done.',
    );
  },
  whyNot: [
    {
      'B gets it back from A first': "A is down, and B doesn't know that anything is missing.",
      "It blocks C's election": "B compares C's log with the one that it has now, which lacks x=1.",
    },
  ],
  outcome: {
    says: 'C leads term 2 without x=1, which was committed.',
    nodes: { C: { role: 'leader', currentTerm: 2 } },
    violates: 'Leader Completeness',
  },
};

export const replyAfterWrite: Scenario = {
  name: 'reply-after-write',
  title: 'A write before the reply',
  about: 'B writes x=1 to disk before it acknowledges it, and crashes in between.',
  story: {
    stake:
      "A follower has to write an entry to disk and acknowledge it, and it can crash in between. Here, B does the two in Raft's order, with the write first, and crashes at that very moment. The leader crashes, too, and still no promise is broken.",
    teaches:
      'With the write first, a follower may store more than the leader knows, but it never loses in a crash what the leader has counted (Fig. 2, thesis §3.8). The client is left in doubt: its write took effect, although it got no answer. So a missing answer does not mean that a command has failed (thesis §6.3).',
  },
  repeats: 'reply-too-early',
  ...ledByA(['A', 'B', 'C'], 'C'),
  script(run) {
    crashesWhileStoring(run, 'B writes x=1 to disk, and crashes before it can acknowledge it.');
    run.mainPoint(
      'B writes x=1 and crashes before it replies',
      'A has no reply from B, and the copy for C was lost. So A cannot commit x=1, and the client keeps waiting.',
      { arrived: ['A>B'], lost: ['A>C'] },
    );
    run.note('A got no reply, so it has not committed x=1.');
    run.crash('A');
    run.restart('B');
    run.turningPoint(
      'A crashes, and B restarts',
      'The client never got an answer, so nobody has promised it anything. B and C are a quorum, and they need a new leader.',
    );
    run.timeout('C');
    run.drop('PreVote', 'C', 'A');
    run.ask(
      'C asks B for a pre-vote. Which of the two can win an election?',
      'Only B can win. It has found x=1 on its disk, so its log is longer, and it says no to C.',
      ['B', 'C', 'Both', 'Neither'],
    );
    run.deliver('PreVote', 'C', 'B');
    run.turningPoint(
      'B would not vote for C',
      'B has found x=1 on its disk, and refuses even a pre-vote to a node whose log is behind its own. So only B can win.',
    );
    run.deliver('PreVoteReply', 'B', 'C');
    run.note('B is elected, and x=1 is committed after all.', { B: { machine: { x: '1' } } });
    run.prologue(() => {
      elect(run, 'B', 'C');
      run.drop('RequestVote', 'B', 'A');
      run.drop('AppendEntries', 'B', 'A');
      run.settle('B', 'C');
    });
    run.turningPoint(
      'B is elected and commits x=1',
      'C votes for B. B copies x=1 to C, followed by an empty entry of its own term, and commits both.',
      { arrived: ['RequestVoteReply C>B', 'B>C'] },
    );
  },
  outcome: {
    says: 'B leads term 2, and x=1 is not lost.',
    nodes: { B: { role: 'leader', currentTerm: 2, machine: { x: '1' } } },
  },
};

export const betweenTwoWrites: Scenario = {
  name: 'between-two-writes',
  title: 'A crash between two writes',
  about: 'C deletes its conflicting entries on disk, and crashes before it writes the new one.',
  story: {
    stake:
      "If a follower has entries that conflict with the leader's, it deletes them and stores the leader's instead. On disk, that can take two writes, and a crash does not wait for both. Here, C is left with neither the old entries nor the new one.",
    teaches:
      "Whichever write is the last before a crash, the disk must hold a log that the node could safely have had. That is why C truncates first, in the order of Figure 2: what remains is the beginning of the leader's log, and the leader sends the rest again (§5.3, §5.5). Had C overwritten its first entry and then crashed, two old entries would follow the new one, in a log that no leader ever had.",
  },
  ...startAfter(
    persistence,
    ['A', 'B', 'C'],
    (run) => {
      elect(run, 'A', 'B');
      run.deliver('RequestVote', 'A', 'C');
    },
    {
      A: { currentTerm: 1 },
      B: { currentTerm: 1 },
      C: {
        currentTerm: 1,
        log: [
          { term: 1, command: 'x=1' },
          { term: 1, command: 'y=2' },
          { term: 1, command: 'z=3' },
        ],
      },
    },
  ),
  shows: { majorities: false },
  script(run) {
    run.note('A leads term 2. C has three entries of term 1 that nobody else has.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      "C's log conflicts with the leader's",
      'A leads term 2 and sends its no-op for index 1. C has entries of term 1 at indexes 1 to 3. To match A, C needs two writes to disk: one to truncate its log, and one to append.',
    );
    run.note("C truncates its log on disk, and crashes before it has written A's entry.");
    run.crashAfter(3);
    run.deliver('AppendEntries', 'A', 'C');
    run.mainPoint(
      'C crashes after the first write',
      "The three old entries are gone from C's disk, and A's entry is not there yet. C has not replied to A.",
    );
    run.ask(
      'C has lost three entries and gained none. Is that a problem when it restarts?',
      'It does no harm. The old entries were not committed, and C has not acknowledged the new one.',
      no,
    );
    run.restart('C');
    run.turningPoint(
      'C restarts with an empty log',
      "That does no harm. Entries that conflict with the leader's were never committed. And C has not acknowledged the new entry, so A does not count on it.",
    );
    run.note('A sends the entry again with its next heartbeat.');
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'C');
    run.note('B stores it, too.');
    run.prologue(() => run.settle());
    stepsBack(run, 5).turningPoint(
      "C gets A's entry on the second try",
      'A leader keeps sending an entry until the follower acknowledges it. This time, C writes it and replies.',
    );
  },
  outcome: {
    says: "C stores A's entry.",
    nodes: { C: { role: 'follower', currentTerm: 2, log: [{ term: 2, command: 'no-op' }] } },
  },
};

export const commitInBetween: Scenario = {
  name: 'commit-in-between',
  title: 'A follower restarts after a commit',
  about: 'B stores an entry, hears that it is committed, and crashes.',
  ...ledByA(['A', 'B', 'C']),
  script(run) {
    run.request('A', 'x=1');
    run.drop('AppendEntries', 'A', 'B');
    run.note('A commits x=1 with C. B did not get it.', { A: { machine: { x: '1' } } });
    run.settle('A', 'C');
    run.timeout('A', 'heartbeat');
    run.note('B gets x=1 now. It writes it to disk, and crashes before it applies it.');
    run.crashAfter(3);
    run.deliver('AppendEntries', 'A', 'B');
    run.ask(
      'B restarts with x=1 in its log. What is its commitIndex?',
      'commitIndex is 0. It is volatile, so B has to hear it from the leader again.',
      ['0', '1', '2'],
      fieldOf('B', 'commitIndex'),
    );
    run.restart('B');
    run.timeout('A', 'heartbeat');
    run.settle();
  },
  outcome: {
    says: 'B knows again that x=1 is committed, and has applied it.',
    nodes: { B: { role: 'follower', commitIndex: 2, machine: { x: '1' } } },
  },
};
