// Figure 8 of the paper: an entry from an old term is on a majority of the nodes, and is still lost.

import { yes } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { elect } from '../../04-replication/scenarios/elect.ts';
import { conflictBackoff } from '../conflict-backoff.ts';

export const first = { term: 1, command: 'x=1' };
export const second = { term: 2, command: 'x=2' };
export const third = { term: 3, command: 'x=3' };

const seen = { currentTerm: 3, commitIndex: 1, lastApplied: 1, machine: { x: '1' } };

/** Part (b) of the figure, with A to E for S1 to S5. A led term 2 and reached only B. Then E led term 3 and reached nobody. */
export const afterTerm3 = {
  A: { ...seen, log: [first, second] },
  B: { ...seen, log: [first, second] },
  C: { ...seen, log: [first] },
  D: { ...seen, log: [first] },
  E: { ...seen, log: [first, third] },
};

/** A is elected for term 4, and E finds out. */
export function electA(run: Run): void {
  elect(run, 'A', 'B', 'C');
  for (const node of ['D', 'E']) run.deliver('RequestVote', 'A', node);
}

/** E starts an election for term 5, and B, C, and D vote for it. It wins before D's vote arrives. */
export function electE(run: Run): void {
  run.timeout('E');
  for (const voter of ['B', 'C', 'D']) run.deliver('RequestVote', 'E', voter);
  for (const voter of ['B', 'C']) run.deliver('RequestVoteReply', voter, 'E');
}

export const figure8: Scenario = {
  name: 'figure-8',
  title: 'Figure 8: an entry from an old term',
  about:
    'A leads term 4 and copies an entry from term 2. E has another entry at the same index, from term 3.',
  story: {
    stake:
      'An entry is on three of five nodes, and a leader takes it for committed and applies it. The entry is lost anyway. This is Figure 8 of the Raft paper, played by nodes that lack one rule of real Raft: their leaders commit whatever a majority has stored, even from an earlier term.',
    teaches:
      "Three copies didn't protect x=2, because voters look at the term of the last entry, and a copied entry keeps its old term. Had A first put an entry of term 4 on a majority, E could not have won. So a Raft leader counts copies only for entries of its own term, and older ones are committed along with those (§5.4.2). Chapter 6 adds that rule. The steps say that A commits x=2, because A raises its commitIndex. By Raft's definition, x=2 was never committed, but our checks take A at its word, and so report that Leader Completeness is broken. The harm is real: A and E have applied different commands at index 2, which breaks State Machine Safety.",
  },
  challenge: 'figure-8',
  ...startAfter(conflictBackoff, Object.keys(afterTerm3), electA, afterTerm3),
  script(run) {
    run.note('A leads term 4.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      'Two old entries compete for index 2',
      "A and B have x=2, from term 2. E has x=3, from term 3, which reached nobody else. Neither is committed. B and C have elected A for term 4: it didn't need E's vote.",
    );
    run.prologue(() => {
      run.note('The messages to D and E are lost.');
      for (const node of ['D', 'E']) run.drop('AppendEntries', 'A', node);
      run.settle('A', 'B');
    });
    run.note('C lacks the entry from term 2, so it rejects the heartbeat.');
    run.deliver('AppendEntries', 'A', 'C');
    run.note('A sends C the entry.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.deliver('AppendEntries', 'A', 'C');
    run.ask(
      "C stores x=2, too, and tells A. The entry is from term 2. With chapter 5's rules, does A commit it?",
      'A takes it for committed, and applies it, because a majority stores it. But the entry can still be lost.',
      yes,
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      'A copies x=2 to C, and takes it for committed',
      'Now three of five nodes have x=2, so A applies it. That is the mistake: a real Raft leader counts copies only for entries of its own term.',
      { arrived: ['A>C', 'C>A'] },
    );
    run.ask(
      'E, which lacks x=2, starts an election. Do B and C vote for it?',
      'They will vote for E. Its last entry is from term 3, and theirs are from term 2, so its log is more up to date.',
      yes,
    );
    electE(run);
    run.turningPoint(
      'E is elected without that entry',
      "A's heartbeats don't reach E, so it times out. Voters compare the terms of the last entries. E's is from term 3, which is newer than those of B, C, and D, so they vote for E. Two of them are enough.",
      { arrived: ['B>E', 'C>E'], inFlight: ['D>E'] },
    );
    run.deliver('RequestVoteReply', 'D', 'E');
    run.note('E leads term 5 without the entry that A has applied.');
    run.deliver('AppendEntries', 'E', 'A');
    run.prologue(() => {
      run.note('E overwrites it on A and B.', { B: { log: [first, third] } });
      run.settle('A', 'E');
      run.roundTrip('AppendEntries', 'E', 'B');
      run.deliver('AppendEntries', 'E', 'B');
    });
    run.note(
      'E applies x=3 at index 2. A has applied x=2 there, so this breaks State Machine Safety, too.',
    );
    run.deliver('AppendEntriesReply', 'B', 'E');
    run.mainPoint(
      'E overwrites x=2, and applies x=3',
      "The leader's log wins, so A and B have replaced x=2. But A has already applied it. E repeats A's mistake: it takes x=3 for committed, although that is from an earlier term, too. Two nodes have now applied different commands at index 2, which breaks State Machine Safety.",
      { arrived: ['AppendEntries E>A', 'E>B'] },
    );
    run.note('Next, E repairs the logs of C and D.');
    run.prologue(() => run.settle());
    stepsBack(run, 2).turningPoint(
      'No log has x=2 anymore',
      "C has replaced its copy, too, and D has stored x=3. All five logs agree, but A's data still says that x is 2.",
      { stepsAgo: 1, arrived: ['E>C', 'E>D'] },
    );
  },
  outcome: {
    says: 'A has applied x=2, but no node has it anymore.',
    nodes: {
      A: { log: [first, third] },
      B: { log: [first, third] },
      E: { role: 'leader', currentTerm: 5 },
    },
    violates: 'Leader Completeness',
  },
};
