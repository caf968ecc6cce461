// Chapter 13: a real database. The rules stay the same, but the leader sends fewer and larger messages (batching), so that many
// clients can write at the same time.

import { rulesFor } from '../../lib/rules/rule.ts';
import { inserting, replacing } from '../../lib/rules/node.ts';
import { whose } from '../09-clients/state.ts';
import * as chapter10 from '../10-snapshots/snapshots.ts';
import type { Limits } from '../10-snapshots/state.ts';
import { sendNext, startRound } from '../10-snapshots/state.ts';
import * as chapter11 from '../11-membership/membership.ts';
import type { Membership } from '../11-membership/state.ts';
import { confirmedRound } from '../11-membership/state.ts';

const { rule, refine } = rulesFor<Membership>();

/** How much the leader sends in one message. */
const large: Limits = { entries: 1000, pieces: 1000 };

/** A log with this many applied entries is compacted. */
export const compactAfter = 1000;

export const sendHeartbeats = refine(chapter10.sendHeartbeats, {
  says: 'The leader begins a new round of heartbeats. Each carries at most 1,000 entries that its follower has not acknowledged.',
  then(me, timeout, act) {
    startRound(me, act, large);
  },
});

export const appendCommand = refine(chapter11.appendCommand, {
  paper: '§5.3, §8, Fig. 2 Leaders 2, thesis §10.2.1, §10.2.2',
  says: 'The leader sends a new entry to each follower that has all earlier entries, and writes it to disk meanwhile.',
  then(me, request, act) {
    const entry = { term: me.currentTerm, command: request.command, ...whose(request) };
    me.log = me.log.append([entry]);
    for (const peer of me.peers) {
      // The others get it after their next reply.
      if (me.nextIndex[peer] === me.log.lastIndex) sendNext(me, peer, act);
    }
    // Sending first is safe: whatever follows this write waits until it is durable. So nobody hears of a commit that counts a
    // copy which the leader could still lose.
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
  },
});

export const catchUp = refine(chapter10.catchUp, {
  paper: '§5.3, Fig. 2 Leaders 3, thesis §10.2.2',
  says: 'After a reply to its latest message, the leader sends a follower the entries that have arrived since, up to 1,000.',
  when: {
    'the reply is for the latest round': (me, reply) => reply.round === me.round,
  },
  then(me, reply, act) {
    sendNext(me, reply.from, act, undefined, large);
  },
});

export const sendMore = refine(chapter10.sendMore, {
  says: 'After the reply to a chunk, the leader sends the next one, or the entries after the snapshot. Chunks are large here.',
  then(me, { from, lastIncludedIndex, offset }, act) {
    me.nextChunk = { ...me.nextChunk, [from]: { lastIncludedIndex, offset } };
    sendNext(me, from, act, undefined, large);
  },
});

export const readByIndex = refine(chapter10.readByIndex, {
  says: 'Do not add a read to the log. If a round of messages is under way, wait for the next one, which serves all reads that arrive until then.',
  then(me, request, act) {
    const isUnderWay = confirmedRound(me) < me.round;
    if (!isUnderWay) startRound(me, act, large);
    const { command } = request;
    const round = isUnderWay ? me.round + 1 : me.round;
    const read = { command, ...whose(request), readIndex: me.commitIndex, round };
    me.waitingReads = [...me.waitingReads, read];
  },
});

export const beginReadRound = rule({
  name: 'begin-read-round',
  paper: 'thesis §6.4',
  says: 'Once a majority has replied to the latest round, the leader starts another one for the reads that wait for it.',
  on: 'any event',
  when: {
    'a read waits for the next round': (me) => (me.waitingReads.at(-1)?.round ?? 0) > me.round,
    'a majority has replied to the latest round': (me) => confirmedRound(me) === me.round,
  },
  then(me, event, act) {
    startRound(me, act, large);
  },
});

export const compactLog = refine(chapter11.compactLog, {
  when: {
    'the log has enough applied entries': (me) =>
      me.lastApplied - me.log.lastIncludedIndex >= compactAfter,
  },
});

// A database compacts so rarely, and sends such large chunks, that it needs no postpone-compaction.
export const database = inserting(
  replacing(
    chapter11.membership.without('postpone-compaction'),
    sendHeartbeats,
    appendCommand,
    catchUp,
    sendMore,
    readByIndex,
    compactLog,
  ),
  beginReadRound,
  { before: 'begin-next-round' },
);
