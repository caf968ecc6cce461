// Figure 8 of the paper with the commit rule of §5.4.2. Both runs start from part (c): one goes on as in (d), and the other as
// in (e).

import { fieldOf } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import {
  afterTerm3,
  electA,
  electE,
  first,
  second,
  third,
} from '../../05-conflict-backoff/scenarios/figure-8.ts';
import { partitions } from '../partitions.ts';

const { nodes, start } = startAfter(partitions, Object.keys(afterTerm3), electA, {
  ...afterTerm3,
  C: afterTerm3.B,
});

/** A leads term 4. It has copied its entry from term 2 to B and C, but not yet its entry from term 4. */
const partC = {
  nodes,
  // Spreading `start` would run the rules on import, and an edited rule could then keep the chapter from loading.
  start: Object.defineProperties(
    {},
    {
      ...Object.getOwnPropertyDescriptors(start),
      A: { enumerable: true, get: () => ({ ...start.A, matchIndex: { B: 2, C: 2, D: 0, E: 0 } }) },
    },
  ),
};

const [noOp4, noOp5] = [4, 5].map((term) => ({ term, command: 'no-op' }));

export const figure8NotCommitted: Scenario = {
  name: 'figure-8-d',
  title: 'Figure 8 (d): an old entry on a majority',
  about:
    'Figure 8 again, with a new commit rule. A led term 2, and copied x=2 only to B. E led term 3, and copied x=3 to nobody. Now A leads term 4, and has copied x=2 to C, too.',
  story: {
    stake:
      'A led term 2, and copied x=2 only to B. E led term 3, and stored x=3 at the same index. Now A leads term 4, and has copied x=2 to C, so three of five nodes have it. In chapter 5, that was enough for A to commit it. This run, case (d) of Figure 8 in the Raft paper, shows why A must wait: the next leader overwrites it.',
    teaches:
      "Being on a majority doesn't make an entry from an earlier term safe, because a node without it may have a newer last entry, and win an election. Raft doesn't prevent that overwrite. It makes sure that nobody has relied on the entry: a leader counts copies only for entries of its own term (§5.4.2).",
  },
  challenge: 'majority-is-not-enough',
  ...partC,
  // A's count would answer the question.
  shows: { stores: true },
  script(run) {
    run.note('A leads term 4. It is cut off before its entry from that term reaches anybody.');
    run.partition(['A'], ['B', 'C', 'D', 'E']);
    run.turningPoint(
      'A is cut off with x=2 on three nodes',
      "A leads term 4, but x=2 is from term 2. A's entry from term 4, a no-op that does nothing, has reached nobody. E has x=3 at index 2, from term 3.",
    );
    run.ask(
      'A knows that A, B, and C store the entry at index 2, from term 2. Up to which index may it commit?',
      'A may commit only up to index 1. The entry at index 2 is not from the current term, so A does not count who stores it.',
      ['1', '2', '3'],
      fieldOf('A', 'commitIndex'),
    );
    run.timeout('A', 'heartbeat');
    run.beatUntilTimeout('E', 'A');
    run.note("E's last entry is newer than those of B, C, and D. They all vote for E.", {
      D: { votedFor: 'E' },
    });
    electE(run);
    run.turningPoint(
      "A doesn't commit x=2, and E is elected without it",
      "A majority has x=2, but a leader counts copies only for entries of its own term. Here is why. Voters compare the terms of the last entries. E's was from term 3, which is newer than those of B, C, and D, so they voted for E.",
      { arrived: [] },
    );
    run.deliver('RequestVoteReply', 'D', 'E');
    run.note('B has term 2 where E has term 3, so it rejects the message.');
    run.deliver('AppendEntries', 'E', 'B');
    run.note('E goes back.');
    run.deliver('AppendEntriesReply', 'B', 'E');
    run.note("Now B replaces its entry from term 2. That's fine, because no node has applied it.");
    run.settle('B', 'E');
    run.note('Next, E repairs the logs of C and D.');
    run.prologue(() => run.settle());
    stepsBack(run, 3).mainPoint(
      'E overwrites x=2 on B and C',
      "The leader's log wins, even against an entry that a majority had. No harm is done, because A waited: no node has applied x=2.",
      { arrived: ['E>B', 'E>C'] },
    );
  },
  whyNot: [{ '3': 'Only A has the no-op at index 3.' }],
  outcome: {
    says: 'E has replaced the entry from term 2 on B and C. A still stores it, but never applied it.',
    nodes: {
      A: { commitIndex: 1, machine: { x: '1' } },
      B: { log: [first, third, noOp5] },
      E: { role: 'leader', currentTerm: 5 },
    },
  },
};

export const figure8Committed: Scenario = {
  name: 'figure-8-e',
  title: 'Figure 8 (e): a new entry on a majority',
  about:
    'Three of five nodes store an entry from term 2. Before A is cut off, its entry from term 4 reaches them, too.',
  story: {
    stake:
      'A leader may not commit an entry from an earlier term just because a majority has it. So how does it ever commit one? In case (e) of Figure 8 in the Raft paper, the leader gets an entry of its own term onto a majority, and that protects the older one, too.',
    teaches:
      "Once a quorum has an entry from the leader's own term, a rival with only older entries can't collect enough votes. And a log that has that entry has everything before it, so the older entries are committed, too (§5.4.2). A new leader doesn't wait for a client to supply such an entry: it starts its term with a no-op (§8).",
  },
  ...partC,
  script(run) {
    run.note('A sends its entry from term 4 to B and C.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      'A sends an entry of its own term',
      "A leads term 4. Three nodes have x=2, from term 2, but E could still be elected and overwrite it with x=3. A's new entry is a no-op, which does nothing.",
    );
    run.note('The messages to D and E are lost.');
    for (const node of ['D', 'E']) run.prologue(() => run.drop('AppendEntries', 'A', node));
    for (const node of ['B', 'C']) run.deliver('AppendEntries', 'A', node);
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.ask(
      "B and C acknowledge A's no-op from term 4. What is committed afterward?",
      'That entry is committed, and with it everything before it, including the entry from term 2.',
      ['The entries of terms 2 and 4', 'Only the entry of term 4', 'Neither, until E stores them'],
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      'A commits the no-op, and x=2 with it',
      "Three of five nodes have an entry from A's own term. That commits it, and everything before it as well.",
      { arrived: ['B>A', 'C>A'] },
    );
    run.partition(['A'], ['B', 'C', 'D', 'E']);
    run.beatUntilTimeout('E', 'A');
    run.note('E starts an election. Its last entry is from term 3.');
    run.timeout('E');
    run.note("B's last entry is from term 4, so B refuses.");
    run.deliver('RequestVote', 'E', 'B');
    run.note('C refuses for the same reason.');
    run.deliver('RequestVote', 'E', 'C');
    run.mainPoint(
      'B and C refuse to vote for E',
      "A is cut off, and E has timed out. But E's last entry is from term 3, and theirs are now from term 4, so E's log is less up to date.",
      { arrived: [] },
    );
    run.deliver('RequestVote', 'E', 'D');
    for (const voter of ['B', 'C', 'D']) run.deliver('RequestVoteReply', voter, 'E');
    run.turningPoint(
      'E cannot win, so x=2 is safe',
      'Only D has voted for E. Every quorum includes a node with the entry from term 4, so only a node that has x=2 can be elected.',
      { arrived: ['B>E', 'C>E', 'D>E'] },
    );
  },
  whyNot: [
    {
      'Only the entry of term 4': 'By Log Matching, whoever has that entry has x=2, too.',
      'Neither, until E stores them':
        'A needs only a quorum, and E can no longer win without them.',
    },
  ],
  outcome: {
    says: 'E cannot win, so the entries that A has applied are safe.',
    nodes: {
      A: { commitIndex: 3, machine: { x: '2' } },
      B: { log: [first, second, noOp4] },
      E: { role: 'candidate', currentTerm: 5 },
    },
  },
};
