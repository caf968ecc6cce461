// Runs of chapter 4 that show what a follower checks before it stores an entry, and a leader before it commits one.

import { fieldOf } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { replication } from '../replication.ts';
import { elect, electAndSettle } from './elect.ts';

const shared = [
  { term: 1, command: 'x=1' },
  { term: 1, command: 'x=2' },
];
const current = [...shared, { term: 2, command: 'x=3' }];
const leftOver = [...shared, { term: 1, command: 'x=9' }];

export const entryBefore: Scenario = {
  name: 'entry-before',
  title: 'Does the new entry fit?',
  about: 'All three logs are equally long, but one ends with an entry from an old leader.',
  story: {
    stake:
      "All nodes must apply the same commands in the same order. But a follower's log can be as long as the leader's, and still hold a different command, left over from an old leader. The leader can't send its whole log with every message. How does the follower notice?",
    teaches:
      "Each message names the entry before the new ones, by its index and its term, and a follower accepts the message only if it has that entry. So every entry is stored right after the same one as in the leader's log, and one comparison covers the whole log up to there (Log Matching, §5.3). The check only finds a difference; chapter 5 repairs it.",
  },
  challenge: 'different-commands',
  ...startAfter(replication, ['A', 'B', 'C'], (run) => elect(run, 'A', 'C'), {
    A: { currentTerm: 2, log: current },
    B: { currentTerm: 2, log: leftOver },
    C: { currentTerm: 2, log: current },
  }),
  shows: { consistencyCheck: true, stores: true, clients: false, majorities: false },
  script(run) {
    run.note('B led term 1, and its x=9 reached nobody else. Now A leads term 3 and takes y=1.');
    run.request('A', 'y=1');
    run.turningPoint(
      'A sends y=1, and names the entry before it',
      'Each message says where y=1 belongs: after the entry at index 3, which is from term 2. B and C both have three entries, but B has one from an old leader.',
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      'C has that entry, so it appends y=1',
      "C's entry at index 3 is from term 2, too. That one comparison is enough: it must be the same entry as A's, and so must all before it.",
    );
    run.note('A and C store y=1, so A commits it, and all entries before it.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.ask(
      "A's message reaches B. Index 4, where y=1 belongs, is free in B's log. What does B do?",
      "B rejects it. Its entry at index 3 is from term 1, and A's is from term 2.",
      ['It rejects y=1', 'It appends y=1', 'It replaces x=9 with y=1'],
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.mainPoint(
      'B has a different entry there, so it says no',
      'Node A named index 3 and term 2, but the entry that B has there is from term 1. If B said yes, A would believe that their logs are the same. (A has committed y=1 with C.)',
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.note("A's next heartbeat says that four entries are committed.");
    run.timeout('A', 'heartbeat');
    run.roundTrip('AppendEntries', 'A', 'C');
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B never applies x=9',
      "A has announced that four entries are committed, so C applies them. B has rejected A's message again. It is behind, but it has done nothing wrong.",
      { arrived: ['A>B', 'A>C'] },
    );
  },
  whyNot: [
    {
      'It appends y=1': "A free index isn't enough: the entry before it has to match.",
      'It replaces x=9 with y=1':
        'That would put y=1 at index 3, and an entry never changes its index.',
    },
  ],
  outcome: {
    says: 'A and C have applied the same four commands, and B has applied none.',
    nodes: {
      A: { machine: { x: '3', y: '1' } },
      B: { lastApplied: 0 },
      C: { machine: { x: '3', y: '1' } },
    },
  },
};

export const countingCopies: Scenario = {
  name: 'counting-copies',
  title: 'How far can the leader commit?',
  about: 'A leads five nodes and has three new entries. Its followers get different parts of them.',
  story: {
    stake:
      'An entry is committed, or final, once the leader that created it has stored it on a majority, while still in the same term. But messages get lost, so each follower may have a different part of the log. The leader has to work out how much of it is committed, and the followers have to find out, too.',
    teaches:
      "A follower that acknowledges an index has everything before it, so the leader needs only one number for each node. Sort those five numbers, and the middle one is the last index that a quorum has (§5.3, Figure 2). The leader never waits for the slowest nodes. Followers count nothing: they learn what is committed from the leader's next message.",
  },
  ...startAfter(replication, ['A', 'B', 'C', 'D', 'E'], (run) => {
    electAndSettle(run, 'A', 'B', 'C');
    run.request('A', 'x=1');
  }),
  shows: { stores: true, clients: false },
  script(run) {
    run.prologue(() => {
      run.note('A has x=1, and takes x=2 and x=3. Most of its messages are lost.');
      run.request('A', 'x=2');
      for (const node of ['B', 'D', 'E']) run.drop('AppendEntries', 'A', node);
      run.request('A', 'x=3');
      run.drop('AppendEntries', 'A', 'C', 2);
      run.drop('AppendEntries', 'A', 'E');
    });
    run.turningPoint(
      'A has three entries that nobody else has',
      'Most of its messages were lost, and three are still on their way. With five nodes, A may commit an entry once it knows of three copies, its own included.',
    );
    run.roundTrip('AppendEntries', 'A', 'B');
    run.turningPoint(
      'Two copies are not enough',
      'B has confirmed all three entries. But if A and B failed now, C, D, and E could elect a leader that has none of them. So nobody applies anything yet.',
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.ask(
      'A and B have three entries, and C is about to confirm two. How many does A commit then?',
      'A commits two. They are on A, B, and C, while the third is only on A and B.',
      ['2', '3', '0'],
      fieldOf('A', 'commitIndex'),
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.mainPoint(
      'A commits x=1 and x=2, but not x=3',
      'As far as A knows, the five nodes have 3, 3, 2, 0, and 0 entries. So a quorum has the first two. A applies those, and x is 2.',
    );
    run.roundTrip('AppendEntries', 'A', 'D');
    run.turningPoint(
      'With D, x=3 is committed, too',
      "Now A, B, and D have all three entries. A doesn't wait for C or E. So far, only A knows that anything is committed.",
    );
    run.note("A's next heartbeat has its commitIndex, and the entries that each follower lacks.");
    run.timeout('A', 'heartbeat');
    run.settle();
    stepsBack(run, 4).turningPoint(
      'The next heartbeat spreads the news',
      'It says that three entries are committed. Unlike in the paper, a heartbeat here also carries entries, so C and E get what they lack. Every node applies the same commands in the same order.',
      { arrived: ['A>B', 'A>C', 'A>D', 'A>E'] },
    );
  },
  whyNot: [
    {
      '3': 'Entry 3 is on only two of five nodes.',
      '0': "A doesn't need a quorum for its whole log at once.",
    },
  ],
  outcome: {
    says: 'All five nodes have applied the three commands.',
    nodes: { A: { commitIndex: 3 }, E: { commitIndex: 3, machine: { x: '3' } } },
  },
};
