// Mistakes about the disk: something is not written, or too late, or in the wrong order.

import type { Actions } from '../../lib/rules/rule.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { nodeFromRules, inserting, replacing } from '../../lib/rules/node.ts';
import * as chapter4 from '../../chapters/04-replication/replication.ts';
import { lastIndexOf } from '../../chapters/04-replication/state.ts';
import * as chapter5 from '../../chapters/05-conflict-backoff/conflict-backoff.ts';
import * as chapter7 from '../../chapters/07-prevote/prevote.ts';
import { replyBeforeWrite } from '../../chapters/08-persistence/scenarios/mistakes.ts';
import type { Persistence } from '../../chapters/08-persistence/persistence.ts';
import * as chapter8 from '../../chapters/08-persistence/persistence.ts';
import type { Bug } from './bug.ts';
import { inChapter8 } from './in-chapter.ts';

const { rule, refine } = rulesFor<Persistence>();

const { persistence: protocol } = chapter8;
const chapter = '08-persistence';

export const persistence: readonly Bug[] = [
  {
    name: 'vote-not-written',
    chapter,
    wrong: 'A node writes its term to disk, but not its vote.',
    origin: 'Fig. 2 votedFor; https://github.com/NodeDB-Lab/nodedb/issues/161',
    damages: ['grant-vote'],
    node: replacing(protocol, chapter4.grantVote),
  },
  {
    name: 'candidacy-not-written',
    chapter,
    wrong: 'A candidate does not write its new term and its own vote to disk.',
    origin: 'Fig. 2 Candidates 1; https://github.com/wenweihu86/raft-java/issues/57',
    damages: ['start-election'],
    node: replacing(protocol, chapter7.startElection),
  },
  {
    name: 'own-vote-not-written',
    wrong: 'A candidate writes its new term to disk before it has voted for itself.',
    origin: 'Fig. 2 Candidates 1, Persistent state',
    ...inChapter8(chapter7.startElection, {
      then(me, event, act) {
        act.persist({ currentTerm: me.currentTerm + 1, votedFor: null });
        chapter7.startElection.then(me, event, act as Actions);
      },
    }),
  },
  {
    name: 'newer-term-not-written',
    chapter,
    wrong: 'A node that adopts a newer term does not write it to disk.',
    origin: 'Fig. 2 currentTerm; https://github.com/eliben/raft',
    damages: ['adopt-newer-term'],
    node: replacing(protocol, chapter7.adoptNewerTerm),
  },
  {
    name: 'truncation-not-written',
    chapter,
    wrong: 'Entries are deleted only in memory, so they come back after a crash.',
    origin: 'Fig. 2 AppendEntries 3; https://github.com/nats-io/nats-server/issues/5957',
    damages: ['truncate-conflict'],
    node: replacing(protocol, chapter5.truncateConflict),
  },
  {
    name: 'written-before-truncated',
    chapter,
    wrong:
      'New entries are written first, and conflicting ones are deleted from the disk after that.',
    origin: 'Fig. 2 AppendEntries 3 and 4',
    damages: ['truncate-conflict', 'append-entries'],
    node: replacing(
      protocol,
      chapter5.truncateConflict,
      refine(chapter8.appendEntries, {
        also(me, append, act) {
          act.persist({ log: { upTo: me.log.lastIndex } });
        },
      }),
    ),
  },
  {
    name: 'entries-not-written',
    chapter,
    wrong: 'A follower acknowledges entries, but never writes them to disk.',
    origin: 'Fig. 2 log; https://github.com/nats-io/nats-server/issues/7556',
    damages: ['append-entries'],
    node: replacing(protocol, chapter4.appendEntries),
  },
  {
    name: 'acknowledged-before-written',
    chapter,
    wrong: 'A follower acknowledges entries before it writes them.',
    origin: '§5.3, Fig. 2 Persistent state; https://github.com/nats-io/nats-server/issues/7587',
    damages: ['truncate-conflict', 'append-entries', 'acknowledge'],
    node: replyBeforeWrite,
  },
  {
    name: 'vote-said-before-written',
    wrong: 'A node replies to a candidate before it writes its vote.',
    origin: 'Fig. 2 Persistent state',
    ...inChapter8(chapter8.grantVote, {
      then(me, request, act) {
        me.votedFor = request.from;
        act.restartElectionTimer();
        act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });
        act.persist({ votedFor: me.votedFor });
      },
    }),
  },
  {
    name: 'starts-with-an-empty-disk',
    chapter,
    wrong: 'A node that has lost its disk comes back under its old name.',
    origin: 'thesis §3.8; https://github.com/nats-io/nats-server/issues/7587',
    damages: ['init'],
    node: nodeFromRules<Persistence>({
      init: (id, peers) => protocol.init(id, peers),
      rules: protocol.rules,
    }),
  },
  {
    name: 'starts-as-leader',
    wrong: 'A node writes its role to disk, so a leader still leads after a restart.',
    origin: '§5.2; https://github.com/databendlabs/openraft',
    ...inChapter8(chapter8.becomeLeader, {
      also(me, event, act) {
        act.persist({ role: me.role });
      },
    }),
  },
  {
    name: 'commit-index-ahead-of-the-disk',
    chapter,
    wrong: 'commitIndex is written before the entries, and still used after a crash.',
    origin: 'https://github.com/cockroachdb/cockroach/issues/122690',
    damages: ['append-entries', 'learn-commit-index', 'write-commit-index-too-soon'],
    node: inserting(
      protocol,
      rule({
        name: 'write-commit-index-too-soon',
        paper: 'nowhere',
        says: 'Write commitIndex as soon as the leader says how far the log is committed.',
        on: 'AppendEntries',
        when: {
          'more is committed than this node knew': (me, append) =>
            Math.min(append.leaderCommit, lastIndexOf(append)) > me.commitIndex,
        },
        then(me, append, act) {
          act.persist({ commitIndex: Math.min(append.leaderCommit, lastIndexOf(append)) });
        },
      }),
      { before: 'append-entries' },
    ),
  },
  {
    name: 'applied-without-its-machine',
    wrong: 'lastApplied is on disk, but the state machine is not.',
    origin: 'thesis §3.8, and its errata',
    ...inChapter8(chapter4.applyCommitted, {
      also(me, event, act) {
        act.persist({ commitIndex: me.commitIndex, lastApplied: me.lastApplied });
      },
    }),
  },
  {
    name: 'vote-deleted-before-the-term',
    wrong: 'A node deletes its vote on disk before it writes the new term.',
    origin: 'Fig. 2 Persistent state',
    ...inChapter8(chapter7.adoptNewerTerm, {
      also(me, message, act) {
        act.persist({ votedFor: me.votedFor });
        act.persist({ currentTerm: me.currentTerm });
      },
    }),
  },
];
