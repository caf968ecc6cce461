// Chapter 8: persistence. A node makes its term, vote, and log durable before it sends a message that depends on them. After a
// crash, it continues with what is on its disk.
//
// The order within a step matters: whatever follows act.persist happens only once the write is on stable storage.

import { noOp } from '../../lib/node/key-value.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { sendEntries, startLeading } from '../04-replication/state.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import type { PreVote } from '../07-prevote/prevote.ts';
import * as chapter7 from '../07-prevote/prevote.ts';

const { refine } = rulesFor<Persistence>();

/**
 * The state and the messages stay the same. But a node can now crash at any point, even in the middle of a rule, and it restarts
 * with only what it has written to its disk. Writes are slow, so it writes only what it must.
 */
export type Persistence = PreVote;

export const adoptNewerTerm = refine(chapter7.adoptNewerTerm, {
  paper: '§5.1, Fig. 2 All Servers 2, Persistent state',
  says: 'A node that sees a newer term adopts it, writes it to disk, becomes a follower, and may vote again.',
  also(me, message, act) {
    // One atomic write. If a crash left the old term without its vote, this node could vote twice in that term.
    act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor });
  },
});

export const startElection = refine(chapter7.startElection, {
  paper: 'thesis §9.6, Fig. 2 Candidates 1, Persistent state',
  says: 'A pre-candidate that would win starts a new term and votes for itself. It writes both to disk before it asks for votes.',
  then(me, event, act) {
    me.role = 'candidate';
    me.currentTerm += 1;
    me.votedFor = me.id;
    me.votesGranted = [me.id];
    me.preVotesGranted = [];
    act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor });
    act.restartElectionTimer();
    act.broadcast({
      type: 'RequestVote',
      term: me.currentTerm,
      lastLogIndex: me.log.lastIndex,
      lastLogTerm: me.log.lastTerm,
    });
  },
});

export const grantVote = refine(chapter4.grantVote, {
  paper: '§5.2, §5.4.1, Fig. 2 RequestVote 2, Persistent state',
  says: 'Vote for the first candidate whose log is up to date, and write the vote to disk before you reply.',
  then(me, request, act) {
    // Invariant: a node votes for at most one candidate per term, even across restarts. Any two quorums share a node, so a
    // term has at most one leader (Election Safety).
    me.votedFor = request.from;
    act.persist({ votedFor: me.votedFor });
    act.restartElectionTimer();
    act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });
  },
});

export const becomeLeader = refine(chapter6.becomeLeader, {
  paper: '§5.2, §5.3, §8, Fig. 2 Candidates 2, Leaders 1, Persistent state',
  says: "A candidate with votes from a majority becomes leader, and writes its term's first entry to disk before sending it.",
  then(me, event, act) {
    const entry = { term: me.currentTerm, command: noOp };
    startLeading(me);
    me.heardFrom = [];
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    for (const peer of me.peers) sendEntries(me, peer, act);
    act.restartHeartbeatTimer();
    act.restartElectionTimer();
  },
});

export const appendCommand = refine(chapter4.appendCommand, {
  paper: '§5.3, §8, Fig. 2 Leaders 2, Persistent state',
  says: 'The leader appends a command to its log, writes it to disk, and sends it. Other nodes tell clients who leads.',
  then(me, request, act) {
    // The leader counts itself toward the quorum, so its own copy must be durable, too.
    const entry = { term: me.currentTerm, command: request.command };
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    for (const peer of me.peers) sendEntries(me, peer, act);
  },
});

export const truncateConflict = refine(chapter5.truncateConflict, {
  paper: '§5.3, Fig. 2 AppendEntries 3, Persistent state',
  says: 'Delete any entry that conflicts with a new one, and everything after it, on disk as well.',
  also(me, append, act) {
    // Overwriting is not enough: old entries beyond the new ones would come back after a crash.
    act.persist({ log: { upTo: me.log.lastIndex } });
  },
});

export const appendEntries = refine(chapter4.appendEntries, {
  paper: '§5.3, Fig. 2 AppendEntries 4, Persistent state',
  says: 'Append the entries that are not in the log yet, and write them to disk. Delete nothing.',
  also(me, append, act) {
    // The acknowledgment comes from a later rule, so the entries are durable before the leader counts them.
    act.persist({ log: { from: append.prevLogIndex + 1, entries: append.entries } });
  },
});

export const persistence = nodeFromRules<Persistence>({
  // What is not on the disk starts fresh after a crash.
  init: (id, peers, saved) => ({ ...chapter7.preVote.init(id, peers), ...saved }),
  rules: [
    adoptNewerTerm,
    chapter5.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter7.startPreVote,
    chapter7.grantPreVote,
    chapter7.countPreVote,
    startElection,
    chapter6.stepDown,
    chapter6.restartElectionTimer,
    grantVote,
    chapter3.countVote,
    becomeLeader,
    chapter4.sendHeartbeats,
    appendCommand,
    chapter7.followLeader,
    chapter7.loseContact,
    chapter5.checkConsistency,
    truncateConflict,
    appendEntries,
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
