// Chapter 8, Persistence: find the bug. The code below has one mistake, and the node's
// other rules are right. Do the exercise first, because this file shows a part of its solution.
//
//   npx raft-notebook watch 8 --bug       shows a run that fails, again each time you save
//
// To start over, delete this file and run: npm run generate -- exercises

import { replacing } from '../../lib/rules/node.ts';
import { persistence } from './persistence.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter4 from '../04-replication/replication.ts';
import * as chapter7 from '../07-prevote/prevote.ts';
import type { PreVote } from '../07-prevote/prevote.ts';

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

export const grantVote = refine(chapter4.grantVote, {
  paper: '§5.2, §5.4.1, Fig. 2 RequestVote 2, Persistent state',
  says: 'Vote for the first candidate whose log is up to date, and write the vote to disk before you reply.',
  then(me, request, act) {
    // Invariant: a node votes for at most one candidate per term, even across restarts. Any two quorums share a node, so a
    // term has at most one leader (Election Safety).
    act.persist({ votedFor: me.votedFor });
    me.votedFor = request.from;
    act.restartElectionTimer();
    act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });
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

export default replacing(persistence, adoptNewerTerm, grantVote, appendEntries);
