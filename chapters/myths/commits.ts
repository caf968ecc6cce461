// Myths about when an entry is committed, and who knows it.

import { replacing } from '../../lib/rules/node.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { electAndSettle } from '../04-replication/scenarios/elect.ts';
import type { ConflictBackoff } from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import type { Alone } from './commit-rules.ts';
import {
  believeTheLength,
  commitAlone,
  commitWhatItHas,
  goOnAlone,
  knowWhatIsCommitted,
  matchIsNextMinusOne,
  ownTermOnly,
  withEmptyHeartbeats,
} from './commit-rules.ts';
import type { UnsafeMyth } from './myth.ts';

export const commits: readonly UnsafeMyth[] = [
  {
    name: 'majority-means-committed',
    claim: 'An entry is committed once a majority has stored it.',
    appeal: 'Nearly every summary of Raft says so. For entries of the current term, it is true.',
    truth:
      'Even if a majority stores an entry from an older term, a later leader may overwrite it. That is Figure 8 of the paper. So a leader counts copies only for entries of its own term. Once it commits one of them, all entries before it are committed, too. By that rule, x=1 was never committed in this run. Our checks take A at its word, and so report that Leader Completeness is broken.',
    written:
      'This is the rule of chapters 4 and 5, which still believe the myth. Chapter 6 adds the missing condition.',
    paper: '§5.4.2, Fig. 8',
    chapter: '05-conflict-backoff',
    node: replacing<ConflictBackoff>(chapter5.conflictBackoff, chapter4.advanceCommitIndex),
    instead: replacing<ConflictBackoff>(chapter5.conflictBackoff, ownTermOnly),
    answeredIn: '06-partitions',
    happens:
      'A copies an entry from term 1 to a majority, and commits it. But there is a newer leader, which will overwrite it.',
    bounds: { terms: 4, log: 1 },
    filter: 'stale',
    breaks: 'Leader Completeness',
    turningPoints: [
      {
        step: 6,
        title: 'A appends x=1, which reaches nobody',
        says: "A leads term 1, but B has had no heartbeat, and has started term 2. C's vote for B is on its way.",
      },
      {
        step: 11,
        title: 'B leads term 2, and appends x=2',
        says: 'That reaches nobody either, so two entries compete for index 1. Meanwhile, A has stepped down and started term 3, and C has voted for it.',
      },
      {
        step: 17,
        title: 'A leads again, and copies x=1 to C',
        says: 'Now a majority stores x=1, but the entry is still from term 1. B has stepped down, and asks for votes in term 4.',
      },
      {
        step: 19,
        title: 'B is elected without x=1',
        says: "Voters compare the terms of the last entries. B's is from term 2, and C's is from term 1, so C votes for B. Real Raft does the same.",
      },
      {
        step: 20,
        title: 'A commits an entry that B will overwrite',
        says: "C's acknowledgment arrives, and A counts two of three copies. A real Raft leader would wait until a majority also has an entry of its own term, which C would now reject.",
        main: true,
      },
    ],
  },
  {
    name: 'single-node-mode',
    claim: 'If all other nodes fail, the last one keeps working by itself.',
    appeal:
      'One working node seems better than none, and a database with a standby often does that.',
    truth:
      'Without a majority, nothing is committed. A node that hears from nobody cannot tell whether the others have failed, or only the network. If it went on alone while the others elected a new leader, the two sides would commit different entries.',
    paper: '§2, §5.3; thesis §6.2',
    chapter: '06-partitions',
    node: replacing<Alone>(
      {
        init: (id, peers) => ({ ...chapter6.partitions.init(id, peers), alone: false }),
        rules: chapter6.partitions.rules,
      },
      goOnAlone,
      commitAlone,
    ),
    happens:
      'A hears from nobody, so it goes on alone and commits its entry. But the others are only slow, and elect B without that entry.',
    bounds: { terms: 2, log: 1 },
    breaks: 'Leader Completeness',
    shows: { logs: true },
    turningPoints: [
      {
        step: 3,
        title: 'A leads, but its messages are slow',
        says: 'A has won term 1 and appended a no-op, which has not reached B or C.',
      },
      {
        step: 5,
        title: 'B and C start over without A',
        says: 'B has heard from no leader, so it has started term 2, and C votes for it. No node has failed.',
      },
      {
        step: 6,
        title: 'A goes on alone, and commits its entry',
        says: 'A has heard from nobody for an election timeout, and takes itself for the last node. A real Raft leader commits nothing without a majority.',
      },
      {
        step: 7,
        title: 'B leads without the entry that A committed',
        says: "C's vote gives B a majority. Now each side goes on with a log of its own, and the two already differ at index 1.",
        main: true,
      },
    ],
  },
  {
    name: 'minority-goes-on-writing',
    claim: 'During a network partition, both sides accept writes, and Raft merges them later.',
    appeal: 'Some databases do exactly that.',
    truth:
      'Only a side with a majority can commit anything. A leader on the other side can still append entries, but it never tells a client that they are done. When the network heals, the entries of the new leader replace them. Nothing is merged.',
    paper: '§5.3',
    chapter: '05-conflict-backoff',
    node: replacing<ConflictBackoff>(chapter5.conflictBackoff, commitWhatItHas),
    happens:
      'A partition cuts A off. B is elected and commits x=2, and A commits x=1 at the same index.',
    script(run) {
      run.prologue(() => electAndSettle(run, 'A', 'B'));
      run.partition(['A'], ['B', 'C']);
      run.timeout('B');
      run.settle();
      run.request('B', 'x=2');
      run.settle();
      run.request('A', 'x=1');
    },
    breaks: 'Leader Completeness',
    turningPoints: [
      {
        step: 10,
        title: 'A partition cuts the leader off',
        says: 'A leads term 1, but it is alone on its side. B and C can still talk, and they are a majority.',
      },
      {
        step: 16,
        title: 'The majority elects B, and accepts a write',
        stepsAgo: 0,
        says: 'B leads term 2. It stores x=2 at index 1, and sends it to C. Once C has it, real Raft would commit that write, too.',
      },
      {
        step: 19,
        title: 'A accepts a write on its own',
        says: "A commits x=1 at index 1, and tells its client that it is done. But Raft can't merge logs: once the network heals, x=2 replaces it. In real Raft, A would only append x=1, and the client would have to wait.",
        main: true,
      },
    ],
  },
  {
    name: 'new-leader-knows-what-is-committed',
    claim: 'Everything in the log of a new leader is committed.',
    appeal: 'Leader Completeness says that a new leader has all committed entries.',
    truth:
      'A new leader may also have entries that only a minority stores. It cannot tell what is committed until it commits an entry of its own term. That is why it starts its term with a no-op.',
    paper: '§8',
    chapter: '05-conflict-backoff',
    node: replacing<ConflictBackoff>(chapter5.conflictBackoff, knowWhatIsCommitted),
    answeredIn: '06-partitions',
    happens:
      'A is elected for term 3 and commits x=1, which nobody else has. C, the leader of term 4, has never heard of it.',
    bounds: { terms: 4, log: 1 },
    filter: 'stale',
    breaks: 'Leader Completeness',
    turningPoints: [
      {
        step: 5,
        title: 'A appends x=1, which reaches nobody',
        says: 'A leads term 1, but B has had no heartbeat, and asks for votes in term 2.',
      },
      {
        step: 8,
        title: 'A tries for term 3, and C votes for it',
        says: "A stepped down when it heard of term 2, and then timed out. It still has the only copy of x=1. C's vote is slow.",
      },
      {
        step: 11,
        title: 'C leads term 4 with an empty log',
        says: 'C heard from no leader, so it started an election, and B voted for it. That is fine so far, because nothing is committed.',
      },
      {
        step: 12,
        title: 'A wins late, and commits its whole log',
        says: "C's old vote arrives, so A leads term 3 and takes x=1 for committed. But only A has it, and C will overwrite it. A real Raft leader would first need an entry of its own term on a majority.",
        main: true,
      },
    ],
  },
  {
    name: 'commit-up-to-the-length-of-the-log',
    claim: 'A follower sets commitIndex to min(leaderCommit, length of its log).',
    appeal:
      'It cannot commit an entry that it does not have, so the end of its log looks like the limit.',
    truth:
      "The limit is the last entry that the leader's message covers. Beyond that, the follower may still have old entries that conflict.",
    written:
      'These are the rules of chapter 5, but heartbeats have no entries, as in the paper (§5.2).',
    paper: 'Fig. 2 AppendEntries 5',
    chapter: '05-conflict-backoff',
    node: replacing<ConflictBackoff>(withEmptyHeartbeats, believeTheLength),
    instead: withEmptyHeartbeats,
    happens:
      'A has an old entry at index 1. It hears that index 1 is committed, and applies its own entry instead of the committed one.',
    bounds: { terms: 2, log: 1 },
    breaks: 'State Machine Safety',
    turningPoints: [
      {
        step: 6,
        title: 'A appends x=1, which reaches nobody',
        says: "A leads term 1, but B has had no heartbeat, and has started term 2. C's vote for B is on its way.",
      },
      {
        step: 10,
        title: 'B commits x=2 at the same index',
        says: 'B leads term 2, and it and C store x=2. A has missed all of that, and still has x=1 at index 1.',
      },
      {
        step: 12,
        title: 'A applies x=1 instead of x=2',
        says: "B's empty heartbeat says that index 1 is committed. A's log reaches that far, so A commits what it has there. In real Raft, A would commit nothing yet, because the heartbeat has not shown that A's entry matches B's.",
        main: true,
      },
    ],
    notes: {
      11: 'The heartbeat to A has no entries. Its prevLogIndex is 0, which fits every log.',
    },
  },
  {
    name: 'match-index-is-next-index-minus-one',
    claim: 'matchIndex is always nextIndex - 1.',
    appeal: 'Most of the time, it is. So one of the two looks unnecessary.',
    truth:
      'nextIndex is a guess. A new leader sets it to the index after its own last entry, and goes back if the follower rejects that. matchIndex is what the follower has confirmed, so it starts at 0. Only confirmed entries count toward a majority.',
    written:
      'The other rules are those of chapter 5, where a leader also commits an entry of an older term by counting its copies. This run needs that flaw, too.',
    paper: 'Fig. 2 State',
    chapter: '05-conflict-backoff',
    node: replacing<ConflictBackoff>(chapter5.conflictBackoff, matchIsNextMinusOne),
    happens:
      'A is elected and assumes that all others store what it has. So it commits an entry that nobody else has.',
    bounds: { terms: 4, log: 1 },
    filter: 'stale',
    breaks: 'Leader Completeness',
    turningPoints: [
      {
        step: 5,
        title: 'A appends x=1, which reaches nobody',
        says: 'A leads term 1, but B has had no heartbeat, and asks for votes in term 2.',
      },
      {
        step: 8,
        title: 'A tries for term 3, and C votes for it',
        says: "A stepped down when it heard of term 2, and then timed out. It still has the only copy of x=1. C's vote is slow.",
      },
      {
        step: 11,
        title: 'C leads term 4 with an empty log',
        says: 'C heard from no leader, so it started an election, and B voted for it. That is fine so far, because nothing is committed.',
      },
      {
        step: 12,
        title: "A counts copies that don't exist",
        says: "C's old vote arrives, so A leads term 3. It guesses that B and C need entry 2, concludes that they have x=1, and commits it. In real Raft, matchIndex starts at 0, and only entries of the current term are committed by counting.",
        main: true,
      },
    ],
  },
];
