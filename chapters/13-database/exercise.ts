// Chapter 13, A real database: write the rules yourself. Each todo names the rule that has the gap.
//
//   npm run watch -- 13             replays the chapter's runs each time you save
//   npm run hint -- 13              lists the gaps, and how to get a hint
//   npm run watch -- 13 --bug       afterward: checks bug.ts, which has a mistake to find
//
// One guard is missing, and no todo says where. If you fill in only the todos, a run will fail.
// Work out why, and add a condition to the `when` of the rule, under any name.
//
// To start over, delete this file and run: npm run generate -- exercises
//
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from database.ts, the
// solution. You may also export any other RaftNode instead: pure init and step, as in
// lib/node/contract.ts. The methods of `act` and `Log` are listed in docs/api.md, under "Write a
// node".
//
// Useful here:
//   import type { Limits } from '../10-snapshots/state.ts';
//   import { confirmedRound } from '../11-membership/state.ts';

import { todo } from '../../lib/exercise/todo.ts';
import { inserting, replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { whose } from '../09-clients/state.ts';
import * as chapter10 from '../10-snapshots/snapshots.ts';
import { sendNext, startRound } from '../10-snapshots/state.ts';
import * as chapter11 from '../11-membership/membership.ts';
import type { Membership } from '../11-membership/state.ts';

const { rule, refine } = rulesFor<Membership>();

/** A log with this many applied entries is compacted. */
export const compactAfter = 1000;

// Keeps the earlier conditions: is the leader. `then` replaces the earlier action.
// Hints: npm run hint -- 13 send-heartbeats
export const sendHeartbeats = refine(chapter10.sendHeartbeats, {
  says: 'The leader begins a new round, which brings each follower up to 1,000 entries that it has not acknowledged.',
  then(me, timeout, act) {
    // startRound(me, act);

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('send-heartbeats');
  },
});

// Keeps the earlier conditions: is the leader; leadership is not being transferred. `then` replaces
// the earlier action.
// Hints: npm run hint -- 13 append-command
export const appendCommand = refine(chapter11.appendCommand, {
  paper: '§5.3, §8, Fig. 2 Leaders 2, thesis §10.2.1, §10.2.2',
  says: 'The leader sends a new entry to each follower that has everything else, and writes it to disk meanwhile.',
  then(me, request, act) {
    const entry = { term: me.currentTerm, command: request.command, ...whose(request) };
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    for (const peer of me.peers) sendNext(me, peer, act);

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('append-command');
  },
});

// Keeps the earlier conditions: the follower lacks entries. `then` replaces the earlier action.
// Hints: npm run hint -- 13 catch-up
export const catchUp = refine(chapter10.catchUp, {
  paper: '§5.3, Fig. 2 Leaders 3, thesis §10.2.2',
  says: 'After a reply to its latest message, the leader sends a follower the entries that have arrived since, up to 1,000.',
  when: {
    'the reply is for the latest round': (me, reply) => todo('catch-up'),
  },
  then(me, reply, act) {
    // sendNext(me, reply.from, act);

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('catch-up');
  },
});

// Keeps the earlier conditions: the follower lacks entries; it does not ask for the same chunk
// again. `then` replaces the earlier action.
// Hints: npm run hint -- 13 send-more
export const sendMore = refine(chapter10.sendMore, {
  says: 'After the reply to a chunk, the leader sends the next one, or the entries after the snapshot. Chunks are large here.',
  then(me, { from, lastIncludedIndex, offset }, act) {
    me.nextChunk = { ...me.nextChunk, [from]: { lastIncludedIndex, offset } };
    sendNext(me, from, act);

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('send-more');
  },
});

// Keeps the earlier conditions: the client allows a read without the log; is the leader; an entry
// of its own term is committed. `then` replaces the earlier action.
// Hints: npm run hint -- 13 read-by-index
export const readByIndex = refine(chapter10.readByIndex, {
  says: 'Do not add a read to the log. If a round of messages is under way, wait for the next one, which serves all reads that arrive until then.',
  then(me, request, act) {
    startRound(me, act);
    const { command } = request;
    const read = { command, ...whose(request), readIndex: me.commitIndex, round: me.round };
    me.waitingReads = [...me.waitingReads, read];

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('read-by-index');
  },
});

// Hints: npm run hint -- 13 begin-read-round
export const beginReadRound = rule({
  name: 'begin-read-round',
  paper: 'thesis §6.4',
  says: 'Once a majority has replied to the latest round, the leader starts another one for the reads that wait for it.',
  on: 'any event',
  when: {
    'a majority has replied to the latest round': (me) => todo('begin-read-round'),
  },
  then(me, event, act) {
    todo('begin-read-round');
  },
});

// Take a snapshot of the state machine and the configuration, write it to disk, and discard the
// entries.
// Keeps the earlier conditions: the log has enough applied entries. The earlier action stays.
// Hints: npm run hint -- 13 compact-log
export const compactLog = refine(chapter11.compactLog, {
  when: {
    'the log has enough applied entries': (me) => todo('compact-log'),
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
