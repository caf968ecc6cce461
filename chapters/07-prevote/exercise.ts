// Chapter 7, PreVote: write the rules yourself. Each todo names the rule that has the gap.
//
//   npm run watch -- 7             replays the chapter's runs each time you save
//   npm run hint -- 7              lists the gaps, and how to get a hint
//   npm run watch -- 7 --bug       afterward: checks bug.ts, which has a mistake to find
//
// One guard is missing, and no todo says where. If you fill in only the todos, a run will fail.
// Work out why, and add a condition to the `when` of the rule, under any name.
//
// To start over, delete this file and run: npm run generate -- exercises
//
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from prevote.ts, the
// solution. You may also export any other RaftNode instead: pure init and step, as in
// lib/node/contract.ts. The methods of `act` and `Log` are listed in docs/api.md, under "Write a
// node".
//
// Useful here:
//   import { isUpToDate } from '../04-replication/comparing.ts';

import { todo } from '../../lib/exercise/todo.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import type { Partitions, PartitionsState } from '../06-partitions/partitions.ts';

export interface PreVoteState extends PartitionsState {
  /** On a pre-candidate: the nodes that would vote for it, itself included, in alphabetical order. */
  preVotesGranted: readonly NodeId[];
  /** True from a leader's message until the contact timer runs out; from chapter 9 on, also after a restart. */
  hearsLeader: boolean;
}

export interface PreVote {
  state: PreVoteState;
  messages: Partitions['messages'] & {
    /** Has no term, because the sender has not started one. It names the term that it would start. */
    PreVote: { nextTerm: number; lastLogIndex: number; lastLogTerm: number };
    PreVoteReply: { term: number; nextTerm: number; voteGranted: boolean };
  };
}

const { rule, refine } = rulesFor<PreVote>();

// A node that sees a newer term adopts it, becomes a follower, and may vote again.
// Keeps the earlier conditions: the message has a newer term. `also` runs after the earlier action.
// Hints: npm run hint -- 7 adopt-newer-term
export const adoptNewerTerm = refine(chapter6.adoptNewerTerm, {
  also(me) {
    todo('adopt-newer-term');
  },
});

// Hints: npm run hint -- 7 start-pre-vote
export const startPreVote = rule({
  name: 'start-pre-vote',
  paper: 'thesis §9.6',
  says: 'A node whose election timer runs out asks the others whether they would vote for it.',
  on: 'ElectionTimeout',
  when: {
    'is not the leader': (me) => todo('start-pre-vote'),
  },
  then(me, timeout, act) {
    todo('start-pre-vote');
  },
});

// Hints: npm run hint -- 7 grant-pre-vote
export const grantPreVote = rule({
  name: 'grant-pre-vote',
  paper: 'thesis §9.6, §4.2.3',
  says: 'Say yes if you have not heard from a leader recently and would vote for this candidate.',
  on: 'PreVote',
  when: {
    "the candidate's next term is newer than mine": (me, request) => todo('grant-pre-vote'),
    "the candidate's log is at least as up to date": (me, request) => todo('grant-pre-vote'),
  },
  then(me, { nextTerm }, act) {
    todo('grant-pre-vote');
  },
  otherwise(me, { nextTerm }, act) {
    todo('grant-pre-vote');
  },
});

// Hints: npm run hint -- 7 count-pre-vote
export const countPreVote = rule({
  name: 'count-pre-vote',
  paper: 'thesis §9.6',
  says: 'A pre-candidate notes who would vote for it in its next term. Each voter counts once.',
  on: 'PreVoteReply',
  when: {
    'the reply is about the next term': (me, reply) => todo('count-pre-vote'),
    'is still a pre-candidate': (me) => todo('count-pre-vote'),
    'the vote would be granted': (me, reply) => todo('count-pre-vote'),
    'the voter has not been counted yet': (me, reply) => todo('count-pre-vote'),
  },
  then(me, reply) {
    todo('count-pre-vote');
  },
});

// This rule sees every event, so it must clear preVotesGranted, or it would fire again. It also
// does everything that start-election and request-votes did before.
// Hints: npm run hint -- 7 start-election
export const startElection = rule({
  name: 'start-election',
  paper: 'thesis §9.6, Fig. 2 Candidates 1',
  says: 'A pre-candidate with pre-votes from a majority starts a new term and asks for real votes.',
  on: 'any event',
  when: {
    'a majority would vote for it': (me) => todo('start-election'),
  },
  then(me, event, act) {
    todo('start-election');
  },
});

// `also` runs after the earlier action.
// Hints: npm run hint -- 7 follow-leader
export const followLeader = refine(chapter4.followLeader, {
  says: 'A node that hears from the leader of its term follows it, and says no to pre-votes for a while.',
  paper: '§5.2, thesis §9.6',
  also(me, append, act) {
    todo('follow-leader');
  },
});

// Hints: npm run hint -- 7 lose-contact
export const loseContact = rule({
  name: 'lose-contact',
  paper: 'thesis §4.2.3, §9.6',
  says: 'A node that has not heard from a leader for the shortest election timeout has lost contact.',
  on: 'ContactTimeout',
  then(me) {
    todo('lose-contact');
  },
});

export const preVote = nodeFromRules<PreVote>({
  init: (id, peers) => ({
    ...chapter6.partitions.init(id, peers),
    preVotesGranted: [],
    hearsLeader: false,
  }),
  rules: [
    adoptNewerTerm,
    chapter5.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    startPreVote,
    grantPreVote,
    countPreVote,
    startElection,
    chapter6.stepDown,
    chapter6.restartElectionTimer,
    chapter4.grantVote,
    chapter3.countVote,
    chapter6.becomeLeader,
    chapter4.sendHeartbeats,
    chapter4.appendCommand,
    followLeader,
    loseContact,
    chapter5.checkConsistency,
    chapter5.truncateConflict,
    chapter4.appendEntries,
    chapter5.acknowledge,
    chapter4.learnCommitIndex,
    chapter6.noteContact,
    chapter5.skipOldAcknowledgment,
    chapter6.countAcknowledgment,
    chapter5.jumpBack,
    chapter5.catchUp,
    chapter6.advanceCommitIndex,
    chapter4.applyCommitted,
  ],
});
