// Chapter 5, Conflict backoff: write the rules yourself. Each todo names the rule that has the gap.
//
//   npm run watch -- 5             replays the chapter's runs each time you save
//   npm run hint -- 5              lists the gaps, and how to get a hint
//   npm run watch -- 5 --bug       afterward: checks bug.ts, which has a mistake to find
//
// One guard is missing, and no todo says where. If you fill in only the todos, a run will fail.
// Work out why, and add a condition to the `when` of the rule, under any name.
//
// To start over, delete this file and run: npm run generate -- exercises
//
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from
// conflict-backoff.ts, the solution. You may also export any other RaftNode instead: pure init and
// step, as in lib/node/contract.ts. The methods of `act` and `Log` are listed in docs/api.md, under
// "Write a node".
//
// Useful here:
//   import { replyTo, sendEntries } from '../04-replication/state.ts';

import { todo } from '../../lib/exercise/todo.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { MessageOf } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import type { Replication, ReplicationState } from '../04-replication/state.ts';

export interface ConflictBackoff {
  state: ReplicationState;
  messages: Omit<Replication['messages'], 'AppendEntriesReply'> & {
    AppendEntriesReply: Replication['messages']['AppendEntriesReply'] & Hint;
  };
}

/** What a follower says about its log when it rejects entries. Both are 0 if it accepts them. */
export interface Hint {
  /** The term of its entry at prevLogIndex, or 0 if it has none there. */
  conflictTerm: number;
  /** The index of its first entry with that term, or the index after its last entry. */
  conflictIndex: number;
}

const { rule, refine } = rulesFor<ConflictBackoff>();

// Reject heartbeats and entries from an older term. The reply carries the newer term.
// Keeps the earlier conditions: the heartbeat has an older term. `then` replaces the earlier
// action.
// Hints: npm run hint -- 5 refuse-stale-leader
export const refuseStaleLeader = refine(chapter4.refuseStaleLeader, {
  then(me, append, act) {
    // act.reply(replyTo(me, append, false));

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('refuse-stale-leader');
  },
});

/** The hint with which a follower rejects entries. */
export function hintFor(
  { log }: Readonly<ReplicationState>,
  { prevLogIndex }: MessageOf<ConflictBackoff, 'AppendEntries'>,
): Hint {
  todo('refuse-stale-leader');
}

// Keeps the earlier conditions: the log has no such entry. `then` replaces the earlier action.
// Hints: npm run hint -- 5 check-consistency
export const checkConsistency = refine(chapter4.checkConsistency, {
  says: 'Reject entries if the log has no entry with prevLogTerm at prevLogIndex, and say what it has there.',
  then(me, append, act) {
    // act.reply(replyTo(me, append, false));

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('check-consistency');
  },
});

// Hints: npm run hint -- 5 truncate-conflict
export const truncateConflict = rule({
  name: 'truncate-conflict',
  paper: '§5.3, Fig. 2 AppendEntries 3',
  says: 'Delete any entry that conflicts with a new one, and everything after it.',
  on: 'AppendEntries',
  when: {
    'an entry conflicts with the log': (me, append) => todo('truncate-conflict'),
  },
  then(me, append) {
    todo('truncate-conflict');
  },
});

// Tell the leader how far this log matches its own.
// `then` replaces the earlier action.
// Hints: npm run hint -- 5 acknowledge
export const acknowledge = refine(chapter4.acknowledge, {
  then(me, append, act) {
    // act.reply(replyTo(me, append, true));

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('acknowledge');
  },
});

type Me = Readonly<ReplicationState>;

type Reply = MessageOf<ConflictBackoff, 'AppendEntriesReply'>;

/** The conditions under which a rejection makes the leader go back. */
const refusedInTime = {
  'the entries were rejected': (me: Me, reply: Reply) => todo('jump-back'),
  'the logs are not known to match there': (me: Me, reply: Reply) => todo('jump-back'),
};

// Hints: npm run hint -- 5 jump-back
export const jumpBack = rule({
  name: 'jump-back',
  paper: '§5.3, the optimization',
  says: 'When a follower rejects entries, the leader goes back past a whole term, or to the end of a shorter log.',
  on: 'AppendEntriesReply',
  when: refusedInTime,
  then(me, reply) {
    todo('jump-back');
  },
});

// Hints: npm run hint -- 5 catch-up
export const catchUp = rule({
  name: 'catch-up',
  paper: '§5.3, Fig. 2 Leaders 3',
  says: 'As long as a follower lacks entries, the leader sends more after each of its replies.',
  on: 'AppendEntriesReply',
  when: {
    'the follower lacks entries': (me, reply) => todo('catch-up'),
  },
  then(me, reply, act) {
    todo('catch-up');
  },
});

// Hints: npm run hint -- 5 skip-old-acknowledgment
export const skipOldAcknowledgment = rule({
  name: 'skip-old-acknowledgment',
  paper: '§5.3, §5.5',
  says: 'If a follower acknowledges entries a second time, the leader does nothing. It has sent the next ones already.',
  on: 'AppendEntriesReply',
  when: {
    'the reply acknowledges some entries': (me, reply) => todo('skip-old-acknowledgment'),
    'the leader knew that the follower has them': (me, reply) => todo('skip-old-acknowledgment'),
  },
  then() {
    todo('skip-old-acknowledgment');
  },
  last: true,
});

export const conflictBackoff = nodeFromRules<ConflictBackoff>({
  init: chapter4.replication.init,
  rules: [
    chapter4.adoptNewerTerm,
    refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter4.startElection,
    chapter4.requestVotes,
    chapter4.grantVote,
    chapter3.countVote,
    chapter4.becomeLeader,
    chapter4.sendHeartbeats,
    chapter4.appendCommand,
    chapter4.followLeader,
    checkConsistency,
    truncateConflict,
    chapter4.appendEntries,
    acknowledge,
    chapter4.learnCommitIndex,
    skipOldAcknowledgment,
    chapter4.countAcknowledgment,
    jumpBack,
    catchUp,
    chapter4.advanceCommitIndex,
    chapter4.applyCommitted,
  ],
});
