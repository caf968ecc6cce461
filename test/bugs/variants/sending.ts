// Other correct ways to send entries: when, and in which messages. Some bugs do harm only together with one of these.

import { entriesPerMessage, sendEntries } from '../../../chapters/04-replication/state.ts';
import type { Partitions, PartitionsState } from '../../../chapters/06-partitions/partitions.ts';
import * as chapter4 from '../../../chapters/04-replication/replication.ts';
import * as chapter5 from '../../../chapters/05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../../../chapters/06-partitions/partitions.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { isMessage } from '../../../lib/node/contract.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import type { Variant } from '../bug.ts';
import { inserting, replacing } from '../../../lib/rules/node.ts';
import { inChapter4, inChapter5, inChapter6 } from '../in-chapter.ts';
import { sendThese, sendingBy } from '../parts.ts';

/** Goes back after a refusal of anything that was sent since. */
export const goBack = rulesFor<Partitions>().refine(chapter5.jumpBack, {
  when: {
    'the reply is about the latest attempt': (me, reply) =>
      reply.prevLogIndex < (me.nextIndex[reply.from] ?? 0),
  },
});

/** Moves nextIndex on as soon as entries are sent; a refusal of anything sent since takes it back. */
export const pipelining = replacing(
  sendingBy((me, peer, act) => {
    const nextIndex = me.nextIndex[peer] ?? 1;
    const sent = me.log.entriesFrom(nextIndex, entriesPerMessage).length;
    sendEntries(me, peer, act);
    me.nextIndex = { ...me.nextIndex, [peer]: nextIndex + sent };
  }),
  rulesFor<Partitions>().refine(chapter6.countAcknowledgment, {
    then(me, { from, lastIndex }) {
      me.matchIndex = { ...me.matchIndex, [from]: lastIndex };
      const nextIndex = Math.max(me.nextIndex[from] ?? 1, lastIndex + 1);
      me.nextIndex = { ...me.nextIndex, [from]: nextIndex };
    },
  }),
  goBack,
);

/** After a rejection, nextIndex may be 0. The leader treats that as 1. */
const startsAtZero: RaftNode<PartitionsState> = {
  init: chapter6.partitions.init,
  step(before, event) {
    const indexes = Object.entries(before.nextIndex).map(([peer, index]) => [peer, index || 1]);
    const nextIndex = Object.fromEntries(indexes) as PartitionsState['nextIndex'];
    const { state, ...done } = chapter6.partitions.step({ ...before, nextIndex }, event);
    const isFirst =
      isMessage(event) &&
      Reflect.get(event, 'success') === false &&
      state.nextIndex[event.from] === 1;
    if (!isFirst) return { ...done, state };
    return { ...done, state: { ...state, nextIndex: { ...state.nextIndex, [event.from]: 0 } } };
  },
};

/** Heartbeats without entries. What was lost is sent again when the answer to a heartbeat shows it. */
const emptyHeartbeats = replacing(
  chapter6.partitions,
  rulesFor<Partitions>().refine(chapter4.sendHeartbeats, {
    then(me, timeout, act) {
      for (const peer of me.peers) sendThese(me, peer, [], act);
      act.restartHeartbeatTimer();
    },
  }),
);

/** Chapter 6 with commands that wait for the next heartbeat. */
export interface Batching {
  state: PartitionsState & { waiting: readonly string[] };
  messages: Partitions['messages'];
}

const { rule, refine } = rulesFor<Batching>();

/** Commands are gathered until the next heartbeat; a leader that is deposed forgets them. */
export const batching = inserting(
  inserting(
    replacing<Batching>(
      {
        init: (id, peers) => ({ ...chapter6.partitions.init(id, peers), waiting: [] }),
        rules: chapter6.partitions.rules,
      },
      refine(chapter4.appendCommand, {
        then(me, { command }) {
          me.waiting = [...me.waiting, command];
        },
      }),
    ),
    rule({
      name: 'append-waiting',
      paper: '§5.3',
      says: 'The leader appends the waiting commands, and then sends its heartbeats.',
      on: 'HeartbeatTimeout',
      when: { 'is the leader': (me) => me.role === 'leader' },
      then(me) {
        const { waiting, currentTerm: term } = me;
        me.log = me.log.append(waiting.map((command) => ({ term, command })));
        me.waiting = [];
      },
    }),
    { before: 'send-heartbeats' },
  ),
  rule({
    name: 'forget-waiting',
    paper: '§5.3',
    says: 'A node that no longer leads drops the waiting commands.',
    on: 'any event',
    when: { 'is not the leader': (me) => me.role !== 'leader' },
    then(me) {
      me.waiting = [];
    },
  }),
  { before: 'grant-vote' },
);

const guide = 'https://thesquareplanet.com/blog/students-guide-to-raft/';

export const sending: readonly Variant[] = [
  {
    name: 'next-index-zero',
    chapter: '06-partitions',
    allowed: 'After a rejection, nextIndex may be 0, but the leader still sends entries from 1 on.',
    origin: '§5.3, Fig. 2 nextIndex',
    node: startsAtZero,
  },
  {
    name: 'pipelining',
    chapter: '06-partitions',
    allowed: 'The leader raises nextIndex when it sends entries, not when they are acknowledged.',
    origin: 'thesis §10.2.1; https://github.com/redpanda-data/redpanda/issues/13495',
    node: pipelining,
  },
  {
    name: 'empty-heartbeats',
    chapter: '06-partitions',
    allowed: 'Heartbeats have no entries. The leader sends lost ones again when it gets a reply.',
    origin: 'Fig. 2 Leaders 1 and 3',
    node: emptyHeartbeats,
  },
  {
    name: 'heartbeat-and-entries-apart',
    allowed: 'With each heartbeat, the leader sends the entries in a second message.',
    origin: 'Fig. 2 Leaders 1 and 3',
    ...inChapter4(chapter4.sendHeartbeats, {
      then(me, timeout, act) {
        for (const peer of me.peers) {
          sendThese(me, peer, [], act);
          if ((me.nextIndex[peer] ?? 1) <= me.log.lastIndex) sendEntries(me, peer, act);
        }
        act.restartHeartbeatTimer();
      },
    }),
  },
  {
    name: 'batched-commands',
    chapter: '06-partitions',
    allowed: 'The leader collects commands and appends them at its next heartbeat.',
    origin: 'thesis §10.2.2',
    node: batching,
  },
  {
    name: 'retry-at-next-heartbeat',
    allowed: 'After a rejection, the leader tries again with its next heartbeat, not at once.',
    origin: 'Fig. 2 Leaders 3',
    ...inChapter5(chapter5.catchUp, {
      when: { 'the entries were accepted': (me, reply) => reply.success },
    }),
  },
  {
    name: 'next-entries-at-next-heartbeat',
    allowed: 'After an acknowledgment, the leader sends more entries only with its next heartbeat.',
    origin: `Fig. 2 Leaders 3; ${guide}`,
    ...inChapter6(chapter5.catchUp, {
      when: { 'the entries were rejected': (me, reply) => !reply.success },
    }),
  },
  {
    name: 'entries-with-heartbeats-only',
    chapter: '06-partitions',
    allowed: 'The leader sends missing entries only with heartbeats.',
    origin: 'Fig. 2 Leaders 3',
    node: chapter6.partitions.without('catch-up'),
  },
];
