// Mistakes about PreVote: it changes something on the other nodes, or its replies are counted as votes.

import { nodeFromRules, inserting } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { partitions } from '../../chapters/06-partitions/partitions.ts';
import type { PreVote } from '../../chapters/07-prevote/prevote.ts';
import * as chapter7 from '../../chapters/07-prevote/prevote.ts';
import type { Bug } from './bug.ts';
import { inChapter7 } from './in-chapter.ts';

const { rule } = rulesFor<PreVote>();

const { preVote: protocol } = chapter7;

export const preVote: readonly Bug[] = [
  {
    name: 'no-pre-vote',
    chapter: '07-prevote',
    wrong: 'A node that was cut off comes back with a newer term and deposes the leader.',
    origin: 'thesis §9.6; https://github.com/hashicorp/raft/issues/411',
    damages: [
      'start-pre-vote',
      'grant-pre-vote',
      'count-pre-vote',
      'start-election',
      'request-votes',
    ],
    node: nodeFromRules<PreVote>({ init: protocol.init, rules: partitions.rules }),
  },
  {
    name: 'pre-candidate-starts-a-term',
    chapter: '07-prevote',
    wrong: 'A node starts the new term before it asks for pre-votes.',
    origin: 'thesis §9.6; https://github.com/canonical/raft/commit/c1722d1',
    damages: ['start-pre-vote', 'start-term-too-soon'],
    node: inserting(
      protocol,
      rule({
        name: 'start-term-too-soon',
        paper: 'nowhere',
        says: 'A node that hears from no leader starts a new term, and only then asks for pre-votes.',
        on: 'ElectionTimeout',
        when: { 'is not the leader': (me) => me.role !== 'leader' },
        then(me) {
          me.currentTerm += 1;
          me.votedFor = null;
        },
      }),
      { before: 'start-pre-vote' },
    ),
  },
  {
    name: 'pre-votes-taken-for-votes',
    wrong: 'Pre-votes are counted as votes.',
    origin: 'thesis §9.6; https://github.com/camunda/camunda/issues/1068',
    ...inChapter7(chapter7.startElection, {
      then(me, event, act) {
        me.role = 'candidate';
        me.currentTerm += 1;
        me.votedFor = me.id;
        me.votesGranted = me.preVotesGranted;
        me.preVotesGranted = [];
        act.restartElectionTimer();
        act.broadcast({
          type: 'RequestVote',
          term: me.currentTerm,
          lastLogIndex: me.log.lastIndex,
          lastLogTerm: me.log.lastTerm,
        });
      },
    }),
  },
  {
    name: 'pre-vote-restarts-the-timer',
    wrong: 'A node that gives a pre-vote restarts its election timer, as if it had voted.',
    origin: 'thesis §9.6; https://github.com/canonical/raft/commit/b59843b',
    ...inChapter7(chapter7.grantPreVote, {
      also(me, request, act) {
        act.restartElectionTimer();
      },
    }),
  },
  {
    name: 'conflict-is-no-contact',
    wrong:
      'An AppendEntries with a conflicting prevLogTerm does not count as contact, so a follower grants pre-votes while its log is being repaired.',
    origin: 'thesis §4.2.3, §9.6',
    ...inChapter7(chapter7.followLeader, {
      then(me, append, act) {
        me.role = 'follower';
        me.leaderId = append.from;
        act.restartElectionTimer();
        me.preVotesGranted = [];
        const { prevLogIndex, prevLogTerm } = append;
        if (prevLogIndex <= me.log.lastIndex && me.log.termAt(prevLogIndex) !== prevLogTerm) return;
        me.hearsLeader = true;
        act.restartContactTimer();
      },
    }),
  },
  {
    name: 'last-terms-compared-as-text',
    wrong: 'A pre-vote compares the last terms of two logs as text, where 9 comes after 10.',
    origin: '§5.4.1, thesis §9.6',
    ...inChapter7(chapter7.grantPreVote, {
      when: {
        "the candidate's log is at least as up to date": ({ log }, { lastLogTerm, lastLogIndex }) =>
          lastLogTerm === log.lastTerm
            ? lastLogIndex >= log.lastIndex
            : String(lastLogTerm) > String(log.lastTerm),
      },
    }),
  },
];
