// Mistakes about reads without an entry in the log: a leader answers before it knows enough.

import { confirmedRound, replyTo, whose } from '../../chapters/09-clients/state.ts';
import type { Clients, ClientsState } from '../../chapters/09-clients/state.ts';
import * as chapter7 from '../../chapters/07-prevote/prevote.ts';
import * as chapter8 from '../../chapters/08-persistence/persistence.ts';
import * as chapter9 from '../../chapters/09-clients/clients.ts';
import { readsAtOnce, readsTooEarly } from '../../chapters/09-clients/scenarios/mistakes.ts';
import { execute } from '../../lib/node/key-value.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { replacing, nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { Bug } from './bug.ts';
import { inChapter9 } from './in-chapter.ts';

const { clients } = chapter9;
const chapter = '09-clients';

/** Chapter 9 with a note, for each follower, of the round in which its latest answer arrived. */
interface Arriving {
  state: ClientsState & { answeredIn: Readonly<Record<NodeId, number>> };
  messages: Clients['messages'];
}

/** Chapter 9 with a lease for this many rounds. */
const leaseFor = (rounds: number) =>
  inChapter9(chapter9.readByLease, {
    when: {
      'the leader holds a lease': (me) =>
        confirmedRound(me) > 0 && me.round - confirmedRound(me) < rounds,
    },
  });

export const reads: readonly Bug[] = [
  {
    name: 'read-at-once',
    chapter,
    wrong: 'A leader answers a read without checking that it still leads.',
    origin: '§8; https://github.com/async-raft/async-raft/issues/143',
    damages: ['read-by-index'],
    node: readsAtOnce,
  },
  {
    name: 'read-before-term-commit',
    chapter,
    wrong: 'A new leader answers a read before it has committed an entry of its term.',
    origin: 'thesis §6.4; https://github.com/etcd-io/etcd/issues/7331',
    damages: ['read-by-index'],
    node: readsTooEarly,
  },
  {
    name: 'round-of-an-older-term',
    wrong:
      'The rejection of an old heartbeat names its round, which confirms rounds of a later term.',
    origin: 'thesis §6.4',
    ...inChapter9(chapter9.refuseStaleLeader, {
      then(me, append, act) {
        act.reply({ ...replyTo(me, append, false), round: append.round });
      },
    }),
  },
  {
    name: 'read-old-acks',
    wrong: 'Any reply counts for the latest round, even if it is for an older one.',
    origin: 'https://github.com/etcd-io/etcd/issues/20418',
    ...inChapter9(chapter9.noteRound, {
      when: {
        'the reply is for a later round than before': (me, reply) =>
          me.round > (me.roundAnswered[reply.from] ?? 0),
      },
      then(me, reply) {
        me.roundAnswered = { ...me.roundAnswered, [reply.from]: me.round };
      },
    }),
  },
  {
    name: 'follower-answers-reads',
    wrong: 'Any node that knows a leader answers reads.',
    origin: 'https://github.com/tikv/tikv/issues/6340; thesis §6.4',
    ...inChapter9(chapter9.readByIndex, {
      when: {
        'is the leader': (me) => me.leaderId !== null,
        'an entry of its own term is committed': () => true,
      },
      then(me, request, act) {
        const { result } = execute(me.machine, request.command);
        act.answer(request.command, true, me.leaderId, { ...whose(request), result });
      },
    }),
  },
  {
    name: 'lease-from-reply-time',
    chapter,
    wrong: 'The lease starts when a reply arrives, not when its round started.',
    origin: 'https://github.com/yugabyte/yugabyte-db/issues/16',
    damages: ['note-round', 'read-by-lease'],
    node: replacing<Arriving>(
      {
        init: (id, peers, saved) => ({ ...clients.init(id, peers, saved), answeredIn: {} }),
        rules: clients.rules,
      },
      rulesFor<Arriving>().refine(chapter9.noteRound, {
        then(me, reply) {
          me.roundAnswered = { ...me.roundAnswered, [reply.from]: reply.round };
          me.answeredIn = { ...me.answeredIn, [reply.from]: me.round };
        },
      }),
      rulesFor<Arriving>().refine(chapter9.cancelReads, {
        also(me) {
          me.answeredIn = {};
        },
      }),
      rulesFor<Arriving>().refine(chapter9.readByLease, {
        when: {
          'the leader holds a lease': (me) => {
            const latest = confirmedRound({ ...me, roundAnswered: me.answeredIn });
            return latest > 0 && me.round - latest < chapter9.leaseRounds;
          },
        },
      }),
    ),
  },
  {
    name: 'lease-ge-election-timeout',
    wrong: 'The lease is longer than the shortest election timeout.',
    origin: 'https://github.com/sofastack/sofa-jraft/issues/34',
    ...leaseFor(6),
  },
  {
    name: 'lease-without-vote-block',
    chapter,
    wrong: 'A node votes for another node although it hears from a leader.',
    origin: 'thesis §6.4.1; https://github.com/tikv/raft-rs/issues/141',
    damages: ['grant-vote'],
    node: replacing(clients, chapter8.grantVote),
  },
  {
    name: 'lease-outlasts-an-old-timer',
    wrong:
      'Only an AppendEntries without entries restarts the election timer, so a follower may campaign right after it has renewed a lease.',
    origin: 'thesis §6.4.1',
    ...inChapter9(chapter7.followLeader, {
      then(me, append, act) {
        me.role = 'follower';
        me.leaderId = append.from;
        me.hearsLeader = true;
        me.preVotesGranted = [];
        act.restartContactTimer();
        if (append.entries.length === 0) act.restartElectionTimer();
      },
    }),
  },
  {
    name: 'lease-vote-after-restart',
    chapter,
    wrong: 'A node votes right after a restart, although a leader may still have a lease.',
    origin: 'thesis §6.4.1',
    damages: ['init'],
    node: nodeFromRules<Clients>({
      init: (id, peers, saved) => ({ ...clients.init(id, peers, saved), hearsLeader: false }),
      rules: clients.rules,
    }),
  },
  {
    name: 'lease-not-dropped-on-step-down',
    wrong: 'A leader that steps down keeps the replies to its rounds.',
    origin: 'https://github.com/databendlabs/openraft/issues/1747',
    ...inChapter9(chapter9.cancelReads, {
      then(me, event, act) {
        for (const read of me.waitingReads) {
          act.answer(read.command, false, me.leaderId, whose(read));
        }
        me.waitingReads = [];
        me.round = 0;
      },
    }),
  },
];
