// Mistakes about roles and terms: a node does what only another role may do, or goes back to an older term.

import type { Partitions, PartitionsState } from '../../chapters/06-partitions/partitions.ts';
import * as chapter1 from '../../chapters/01-roles/roles.ts';
import * as chapter3 from '../../chapters/03-voting/voting.ts';
import * as chapter6 from '../../chapters/06-partitions/partitions.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { Bug } from './bug.ts';
import { inserting, replacing } from '../../lib/rules/node.ts';
import { inChapter3, inChapter5, inChapter6 } from './in-chapter.ts';
import { batching } from './variants/sending.ts';
import type { Batching } from './variants/sending.ts';
import { commitRule, stored } from './parts.ts';
import * as chapter5 from '../../chapters/05-conflict-backoff/conflict-backoff.ts';

const majorityStores = (me: Readonly<PartitionsState>) => stored(me)[chapter3.majority(me) - 1];

export const roles: readonly Bug[] = [
  {
    name: 'retry-in-same-term',
    wrong: 'A candidate that times out asks again in the same term instead of starting a new one.',
    origin: '§5.2; https://github.com/ktoso/akka-raft/issues/45',
    ...inChapter3(chapter3.startElection, {
      then(me, timeout, act) {
        if (me.role !== 'candidate') me.currentTerm += 1;
        me.role = 'candidate';
        me.votedFor = me.id;
        me.votesGranted = [me.id];
        act.restartElectionTimer();
      },
    }),
  },
  {
    name: 'candidate-gives-up-its-vote',
    wrong: 'A candidate that finds another leader in its term forgets its vote.',
    origin: 'Fig. 2 votedFor',
    ...inChapter3(chapter1.followLeader, {
      then(me, heartbeat, act) {
        if (me.role === 'candidate') me.votedFor = null;
        me.role = 'follower';
        act.restartElectionTimer();
      },
    }),
  },
  {
    name: 'acknowledgment-to-a-follower',
    chapter: '06-partitions',
    wrong: 'A node that no longer leads still counts acknowledgments and commits entries.',
    origin: 'https://github.com/willemt/raft/commit/ce87cec',
    damages: ['count-acknowledgment', 'advance-commit-index'],
    node: replacing(
      chapter6.partitions,
      rulesFor<Partitions>().refine(chapter6.countAcknowledgment, {
        when: { 'the reply is from the current term': () => true, 'is the leader': () => true },
      }),
      commitRule(majorityStores),
    ),
  },
  {
    name: 'command-stamped-with-new-term',
    chapter: '06-partitions',
    wrong: 'A leader accepts a command, steps down, and only then appends it, with the new term.',
    origin:
      'https://github.com/camunda/camunda/issues/5360, https://github.com/hashicorp/raft/issues/695',
    damages: ['append-command', 'adopt-newer-term', 'send-heartbeats', 'append-waiting'],
    node: inserting(
      batching.without('append-waiting').without('forget-waiting'),
      rulesFor<Batching>().rule({
        name: 'append-waiting',
        paper: '§5.3',
        says: 'Append the waiting commands, even if this node no longer leads.',
        on: 'HeartbeatTimeout',
        then(me) {
          const { waiting, currentTerm: term } = me;
          me.log = me.log.append(waiting.map((command) => ({ term, command })));
          me.waiting = [];
        },
      }),
      { before: 'send-heartbeats' },
    ),
  },
  {
    name: 'term-goes-back-with-the-log',
    wrong: 'When the log is cut, currentTerm becomes the term of the entry that is last now.',
    origin: 'https://github.com/nats-io/nats-server/issues/5975',
    ...inChapter5(chapter5.truncateConflict, {
      also(me) {
        me.currentTerm = me.log.lastTerm;
      },
    }),
  },
  {
    name: 'newer-term-in-reply-ignored',
    wrong: 'A newer term is adopted from requests, but not from replies.',
    origin: '§5.1, Fig. 2 All Servers 2',
    ...inChapter6(chapter6.adoptNewerTerm, {
      when: {
        'the message has a newer term': (me, message) =>
          message.term > me.currentTerm && !message.type.endsWith('Reply'),
      },
    }),
  },
];
