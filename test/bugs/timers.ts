// Mistakes about timers, which are restarted too often or too rarely, and about who was heard from.

import type { NodeState } from '../../lib/node/contract.ts';
import type { Voting, VotingState } from '../../chapters/03-voting/voting.ts';
import { sendEntries, stopLeading } from '../../chapters/04-replication/state.ts';
import * as chapter2 from '../../chapters/02-terms/terms.ts';
import * as chapter3 from '../../chapters/03-voting/voting.ts';
import * as chapter4 from '../../chapters/04-replication/replication.ts';
import * as chapter6 from '../../chapters/06-partitions/partitions.ts';
import type { Bug } from './bug.ts';
import { replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { inChapter3, inChapter5, inChapter6 } from './in-chapter.ts';

/** Chapter 3, and a count of the heartbeat timeouts. */
interface Beating {
  state: VotingState & NodeState & { beats: number };
  messages: Voting['messages'];
}

export const timers: readonly Bug[] = [
  {
    name: 'no-timer-after-stepping-down',
    wrong: 'A leader that steps down does not start its election timer again.',
    origin: 'https://github.com/OneSizeFitsQuorum/MIT6.824-2021/issues/27',
    ...inChapter5(chapter4.adoptNewerTerm, {
      then(me, message) {
        me.currentTerm = message.term;
        me.role = 'follower';
        me.votedFor = null;
        me.votesGranted = [];
        stopLeading(me);
      },
    }),
  },
  {
    name: 'timer-restarted-by-any-request',
    wrong: 'A refused RequestVote restarts the election timer too.',
    origin:
      'Fig. 2 Followers 2; https://github.com/nats-io/nats-server/issues/5315; ' +
      'https://thesquareplanet.com/blog/students-guide-to-raft/',
    ...inChapter6(chapter4.grantVote, {
      otherwise(me, request, act) {
        act.restartElectionTimer();
        act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: false });
      },
    }),
  },
  {
    name: 'timer-runs-on-after-a-vote',
    wrong: 'Who votes does not restart its election timer, and soon stands against the new leader.',
    origin:
      'Fig. 2 Followers 2; https://github.com/jgroups-extras/jgroups-raft/issues/45, ' +
      'https://github.com/ktoso/akka-raft/issues/43',
    ...inChapter3(chapter3.grantVote, {
      then(me, request, act) {
        me.votedFor = request.from;
        act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });
      },
    }),
  },
  {
    name: 'heartbeats-too-rare',
    chapter: '03-voting',
    wrong: 'The leader sends a heartbeat less often than its followers wait for one.',
    origin: '§5.6; https://thesquareplanet.com/blog/students-guide-to-raft/',
    damages: ['send-heartbeats'],
    node: replacing<Beating>(
      {
        init: (id, peers) => ({ ...chapter3.voting.init(id, peers), beats: 0 }),
        rules: chapter3.voting.rules,
      },
      rulesFor<Beating>().refine(chapter2.sendHeartbeats, {
        then(me, timeout, act) {
          me.beats += 1;
          if (me.beats % 6 === 0) act.broadcast({ type: 'AppendEntries', term: me.currentTerm });
          act.restartHeartbeatTimer();
        },
      }),
    ),
  },
  {
    name: 'heartbeats-stop-at-one-follower',
    wrong: 'The loop over the followers ends at the first that lacks nothing; the others starve.',
    origin:
      'https://github.com/willemt/raft/issues/79, https://github.com/RedisLabs/raft/issues/49',
    ...inChapter6(chapter4.sendHeartbeats, {
      then(me, timeout, act) {
        act.restartHeartbeatTimer();
        for (const peer of me.peers) {
          sendEntries(me, peer, act);
          if ((me.nextIndex[peer] ?? 1) > me.log.lastIndex) return;
        }
      },
    }),
  },
  {
    name: 'contact-never-forgotten',
    wrong: 'A follower that has replied once counts forever.',
    origin: 'thesis §6.2',
    ...inChapter6(chapter6.restartElectionTimer, {
      then(me, timeout, act) {
        act.restartElectionTimer();
      },
    }),
  },
];
