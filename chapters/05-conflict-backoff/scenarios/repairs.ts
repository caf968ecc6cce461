// Runs of chapter 5 in which a leader brings the log of a follower in line with its own.

import type { Entry } from '../../../lib/node/log.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { elect } from '../../04-replication/scenarios/elect.ts';
import { conflictBackoff } from '../conflict-backoff.ts';

const entry = (term: number, command: string): Entry => ({ term, command });

type Logs = Readonly<Record<'A' | 'B' | 'C', readonly Entry[]>>;

/** A has just been elected with C's vote, and B has not heard from it yet. */
const ledByA = (logs: Logs, currentTerm = 1) =>
  startAfter(conflictBackoff, Object.keys(logs), (run) => elect(run, 'A', 'C'), {
    A: { currentTerm, log: logs.A },
    B: { currentTerm, log: logs.B },
    C: { currentTerm, log: logs.C },
  });

export const missingRepaired: Scenario = {
  name: 'missing-entry-repaired',
  title: 'A follower lacks an entry',
  about: "A has just been elected, and doesn't know that B lacks an entry.",
  story: {
    stake:
      "A new leader knows nothing about the logs of its followers. One of them lacks an entry, and can't store any later one until that gap is filled. The leader has to find the gap from the replies to its heartbeats.",
    teaches:
      'A leader needs no separate recovery phase: it guesses, and goes back whenever a follower says no (§5.3). The search always ends, because at worst it reaches the start, where all logs match.',
  },
  ...ledByA({ A: [entry(1, 'x=1')], B: [], C: [entry(1, 'x=1')] }),
  shows: { nextIndex: true, majorities: false },
  script(run) {
    run.note('A has just been elected. It assumes that every log ends where its own does.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      "The new leader doesn't know what B lacks",
      'A has just been elected, and guesses that every log ends where its own does. So its nextIndex for B, the next entry to send there, is 2.',
    );
    run.note(
      'B has no entry at index 1, so it rejects the message. conflictIndex tells A which entry B needs first.',
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B rejects the heartbeat',
      "Each message names the entry just before nextIndex, here x=1. B doesn't have it, and replies that its log is empty.",
    );
    run.ask(
      "B's rejection reaches A. What does A do?",
      'It sets nextIndex for B to 1 and tries again at once, this time with the entry.',
      ['It sends the entry at once', 'It waits for the next heartbeat', 'It deletes its own entry'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'A goes back and sends x=1',
      "The rejection shows that A guessed too high. It lowers B's nextIndex to 1, and tries again at once.",
    );
    run.roundTrip('AppendEntries', 'A', 'B');
    stepsBack(run, 1).turningPoint(
      'B has caught up',
      "Before index 1, there is nothing that could differ, so B has stored the entry and confirmed it. Its log is now the same as A's.",
    );
  },
  outcome: {
    says: 'B stores the entry that it missed, and A knows it.',
    nodes: {
      A: { role: 'leader', matchIndex: { B: 1, C: 0 } },
      B: { log: [entry(1, 'x=1')] },
    },
  },
};

export const conflictRepaired: Scenario = {
  name: 'conflict-repaired',
  title: 'A follower with conflicting entries',
  about:
    'B has two entries that were never committed. The new leader has different ones in their place.',
  story: {
    stake:
      "A follower can have the wrong entries, and not just too few: leftovers from a leader that was replaced before it could commit them. The new leader has others in their place. It has to find the last point where the two logs agree, without ever seeing the follower's.",
    teaches:
      "If two logs have an entry with the same index and term, they are identical up to there, which the paper calls Log Matching (§5.3). So comparing a single entry tells whether the logs agree up to that point. After it, the follower's entries give way to the leader's. Nothing committed is lost, as long as every leader is elected with all committed entries (§5.4).",
  },
  challenge: 'vanishing-write',
  ...ledByA(
    {
      A: [entry(1, 'x=1'), entry(2, 'y=1'), entry(2, 'y=2')],
      B: [entry(1, 'x=1'), entry(1, 'x=2'), entry(1, 'x=3')],
      C: [entry(1, 'x=1'), entry(2, 'y=1'), entry(2, 'y=2')],
    },
    2,
  ),
  shows: { nextIndex: true, majorities: false },
  script(run) {
    run.note('A has just been elected. It assumes that every log ends where its own does.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      "B's log differs from the new leader's",
      "B has two entries from term 1 that were never committed, where A has two from term 2. A doesn't know that, and guesses that every log is like its own.",
    );
    run.note('At index 3, A has term 2 and B has term 1. B rejects the message and says so.');
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B rejects the heartbeat',
      "A's message names its last entry: index 3, term 2. B has term 1 there, and says so in its reply.",
    );
    run.ask(
      "B's rejection reaches A, and names term 1. Where does A try next?",
      'A tries from index 2 on. Beyond index 1, it has nothing from term 1 that B could agree with.',
      ['From index 2 on', 'From index 1 on', 'From index 3 on'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'A goes back to index 2',
      "A's only entry from term 1 is at index 1, so that is the last place where the logs can match. A lowers B's nextIndex, and sends everything from index 2 on.",
    );
    run.ask(
      "A's entries 2 and 3 reach B, which has others at those indexes. What does B do?",
      "It deletes its entries from index 2 on and appends A's.",
      [
        "It replaces its own with A's",
        "It appends A's after its own",
        'It rejects the message again',
      ],
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.mainPoint(
      "B replaces its two entries with A's",
      "The logs match at index 1, and after that, the leader's log wins. Deleting x=2 and x=3 is safe, because they were never committed.",
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
  },
  whyNot: [
    {
      'From index 1 on': 'That would work, but it resends an entry that B has.',
      'From index 3 on': 'B would reject that, too: its entry 2 is also from term 1.',
    },
    {
      "It appends A's after its own": "Then A's entries would have other indexes on B.",
      'It rejects the message again':
        'The consistency check looks only at the entry before the new ones.',
    },
  ],
  outcome: {
    says: 'B has the same log as A.',
    nodes: { B: { log: [entry(1, 'x=1'), entry(2, 'y=1'), entry(2, 'y=2')] } },
  },
};

export const onlyConflicts: Scenario = {
  name: 'only-what-conflicts',
  title: 'A copy of an old message',
  about: 'A copy of an old message arrives late. By then, B has stored and acknowledged more.',
  story: {
    stake:
      "A follower has to delete entries that conflict with the leader's. The easy way to code that is to truncate the log where a message begins, and append what the message contains. With one late message, that would erase a committed entry.",
    teaches:
      "A follower truncates its log only at a real conflict: same index, different term (Figure 2, §5.3). If its log goes on past the last entry of a message, that message may just be stale. The leader counts on every entry that a follower has acknowledged, so the follower can't give one up because of a delay.",
  },
  challenge: 'late-eraser',
  ...ledByA({ A: [entry(1, 'x=1')], B: [], C: [entry(1, 'x=1')] }),
  shows: { clients: false, majorities: false },
  script(run) {
    run.note('A leads term 2. B lacks the entry from term 1.');
    run.prologue(() => {
      run.timeout('A', 'heartbeat');
      run.deliver('AppendEntries', 'A', 'B');
    });
    run.note('B has rejected the heartbeat, so A sends the entry.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.duplicate('AppendEntries', 'A', 'B');
    run.turningPoint(
      'The network duplicates a message to B',
      'B lacks x=1, so the leader, A, has sent it. One copy will arrive soon, and the other much later.',
    );
    run.note('The first one arrives, and B stores x=1. The copy is slow.');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.request('A', 'y=1');
    run.deliver('AppendEntries', 'A', 'B', 2);
    run.note('B has stored y=1, so it is committed.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'B has moved on, and the copy is still out',
      'B has stored x=1, and then y=1. A has counted on that and committed y=1. The slow copy contains only x=1.',
      { stepsAgo: 1 },
    );
    run.ask(
      'The slow copy reaches B. A sent it in term 2, and its x=1 is from term 1. What does B delete?',
      'B deletes nothing. It has x=1 with the same term, so nothing conflicts, and y=1 stays.',
      ['Nothing', 'Only y=1', 'x=1 and y=1'],
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B deletes nothing',
      'The slow copy arrives. B already has x=1, at the same index and with the same term, so nothing conflicts. It says yes, and keeps y=1.',
    );
  },
  whyNot: [
    {
      'Only y=1': "An entry doesn't conflict just because a message lacks it.",
      'x=1 and y=1': 'B compares the terms of the entries, not the term of the message.',
    },
  ],
  outcome: {
    says: 'B still stores y=1, which is committed.',
    nodes: { A: { commitIndex: 2 }, B: { log: [entry(1, 'x=1'), entry(2, 'y=1')] } },
  },
};

export const lateRefusal: Scenario = {
  name: 'late-refusal',
  title: 'A rejection that arrives late',
  about: 'A gets the same rejection three times, the last one very late.',
  story: {
    stake:
      'For each follower, a leader keeps a nextIndex, the place in the log from which it sends, and lowers it when the follower rejects a message. But rejections can arrive late, or twice. A leader that went back for each of them would lose its place, even after the log of the follower is repaired.',
    teaches:
      "A rejection describes a follower's log as it was, not as it is. The paper pairs each reply with its request, and leaves late ones to the implementer; here, a reply names the index that it is about. The leader goes back only if that is its latest attempt, and the follower hasn't confirmed that index since.",
  },
  repeats: 'conflict-repaired',
  nodes: ['A', 'B', 'C'],
  start: {
    A: { currentTerm: 4, log: [entry(4, 'a=1'), entry(4, 'a=2'), entry(4, 'a=3')] },
    B: { currentTerm: 4, log: [entry(2, 'b=1'), entry(3, 'b=2'), entry(3, 'b=3')] },
    C: { currentTerm: 4, log: [] },
  },
  shows: { nextIndex: true, majorities: false },
  script(run) {
    elect(run, 'A', 'C');
    run.note('A sends a second message before B has replied to the first one.');
    run.timeout('A', 'heartbeat');
    run.note('B has term 3 at index 3, and A has term 4 there. So B rejects the first message.');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('It rejects the second one for the same reason.');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('The network makes a copy of the first rejection.');
    run.duplicate('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'Three rejections are on their way to A',
      "B's log differs from the new leader's at index 3, so B has rejected two heartbeats. The network has duplicated one of its replies.",
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.note('B has term 2 at index 1, so it rejects this message, too.');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('A goes back to index 1.');
    run.deliver('AppendEntriesReply', 'B', 'A', 3);
    run.turningPoint(
      'A goes back to index 1',
      'The first rejection made A try from index 2, and B rejected that, too. Now A sends its whole log. Two stale rejections are still on their way.',
    );
    run.ask(
      "Another of B's rejections of index 3 reaches A. What does A do with nextIndex?",
      'A leaves nextIndex at 1, because this reply is not about the latest attempt.',
      ['It leaves it at 1', 'It sets it to 2', 'It sets it to 3'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      "A stale rejection doesn't move nextIndex",
      'This rejection is about index 3, and A has already gone back past that. A leader goes back only for a rejection of its latest attempt. A does send its log again, because B has not confirmed it yet, and our leaders take such a reply as a cue to send what a follower lacks. That costs a message, but does no harm.',
    );
    run.note('Before index 1, there is nothing that could differ. B replaces its entries.');
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntriesReply', 'B', 'A', 2);
    run.turningPoint(
      "B's log is repaired, but a rejection is still out",
      "B has replaced its entries with A's, and confirmed them. So A's nextIndex for B is 4 again, just as when B sent that rejection. A commits nothing yet, because in this run it waits for an entry of its own term, as in real Raft.",
      { stepsAgo: 1 },
    );
    run.ask(
      "B's last rejection of index 3 reaches A. What is B's nextIndex afterward?",
      'nextIndex stays at 4. By now, A knows that the logs match at index 3, so it has no reason to go back.',
      ['4', '3', '1'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'A ignores the last rejection',
      "It looks like an answer to A's latest attempt. But B has confirmed all three entries since, so A leaves nextIndex at 4.",
    );
    run.note('Older messages arrive last. B even votes for A, which has led for a while.');
    run.prologue(() => run.deliver('RequestVote', 'A', 'B'));
    run.note("B gets the second copy of A's log. It has these entries already, and keeps them.");
    run.deliver('AppendEntries', 'A', 'B');
    run.note('The last two replies tell A nothing new.');
    run.prologue(() => run.settle('A', 'B'));
    stepsBack(run, 2).turningPoint(
      'The other late messages do no harm',
      "A's RequestVote from step 1 reaches B only now, and B grants a vote that A no longer needs. Then the second copy of A's log arrives. B has those entries already, so it keeps them.",
    );
  },
  outcome: {
    says: 'B has the same log as A, and A knows it.',
    nodes: { A: { role: 'leader' }, B: { role: 'follower', leaderId: 'A' } },
  },
};
