// Chapter 13, A real database. Replace each todo with the simplest code that could work, and save.
// If the network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 13          checks each save, and has hints
//   npx raft-notebook watch 13 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from database.ts, the
// solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import { inserting, replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { whose } from '../09-clients/state.ts';
import * as chapter10 from '../10-snapshots/snapshots.ts';
import { sendNext, startRound } from '../10-snapshots/state.ts';
import type { Limits } from '../10-snapshots/state.ts';
import * as chapter11 from '../11-membership/membership.ts';
import { confirmedRound } from '../11-membership/state.ts';
import type { Membership } from '../11-membership/state.ts';
import * as finished from './finished.ts';

const { rule, refine } = rulesFor<Membership>();

// The rule already has this code:
//   on: 'ClientRequest',
//   when: {
//     'is the leader': (me) => me.role === 'leader',
//     'leadership is not being transferred': (me) => me.transfer === null,
//   },
//   otherwise(me, request, act) {
//     const leaderId = me.transfer === null ? me.leaderId : null;
//     act.answer(request.command, false, leaderId, whose(request));
//   },
// Your `then` replaces the earlier one.
export const appendCommand = refine(chapter11.appendCommand, {
  paper: '§5.3, §8, Fig. 2 Leaders 2, thesis §10.2.1, §10.2.2',
  says: 'The leader sends a new entry to each follower that has all earlier entries, and writes it to disk meanwhile.',
  then(me, request, act) {
    const entry = { term: me.currentTerm, command: request.command, ...whose(request) };
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    for (const peer of me.peers) sendNext(me, peer, act);

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('append-command');
  },
});

/** How much the leader sends in one message. */
const large: Limits = { entries: 1000, pieces: 1000 };

// The rule already has this code:
//   on: 'AppendEntriesReply',
//   when: {
//     'is the leader': (me) => me.role === 'leader',
//     'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
//     'the follower lacks entries': (me, reply) =>
//       (me.nextIndex[reply.from] ?? Infinity) <= me.log.lastIndex,
//     'it would not repeat a rejected attempt': (me, reply) =>
//       reply.success || me.nextIndex[reply.from] !== reply.prevLogIndex + 1,
//   },
// Your `then` replaces the earlier one.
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

// If no round is under way, this rule has to start one itself. It is the last rule to see the
// request, so begin-read-round cannot do that. A round for reads postpones the next heartbeat, so
// start it with the large limits, as a heartbeat does.
// The rule already has this code:
//   on: 'ClientRequest',
//   when: {
//     'the client allows a read without the log': (me, request) => request.read !== undefined,
//     'is the leader': (me) => me.role === 'leader',
//     'an entry of its own term is committed': (me) => knowsCommitted(me),
//   },
//   last: true, // If this rule fires, later rules don't see the event.
// Your `then` replaces the earlier one.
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

export const beginReadRound = rule({
  name: 'begin-read-round',
  paper: 'thesis §6.4',
  says: 'The leader starts the next round early, without waiting for its heartbeat timer.',
  on: 'any event',
  when: {
    'may start early': (me, event) => todo('begin-read-round'),
    'a majority has replied to the latest round': (me) => confirmedRound(me) === me.round,
  },
  then(me, event, act) {
    todo('begin-read-round');
  },
});

export const database = inserting(
  inserting(
    replacing(
      chapter11.membership,
      finished.sendHeartbeats,
      appendCommand,
      catchUp,
      finished.sendMore,
      readByIndex,
      finished.postponeCompaction,
      finished.compactLog,
    ),
    beginReadRound,
    { before: 'begin-next-round' },
  ),
  finished.trimLog,
  { before: 'postpone-compaction' },
);

export * from './finished.ts';

// Besides what this file declares, you can use these (docs/api.md has more):
//   act.persist(fields)
//       Writes { field: value } to the disk, and of the log only what changes: { log: { from,
//       entries } } writes those entries from an index on and keeps any later ones, and { log: {
//       upTo } } deletes what follows an index.
//   confirmedRound(me): number
//       The latest round of messages that a quorum has replied to, or 0.
//   me.log.append(entries: readonly Entry[]): Log
//       A new log with these entries at its end, each of them a { term, command }.
//   sendNext(me, peer: NodeId, act, from?: number, limits?)
//       Sends a peer what it needs next: entries, or a chunk of a snapshot.
//   startRound(me, act, limits?)
//       Begins a new round: a message to every peer.
//   whose({ command, client?, sequence?, read? }): { client?, sequence? }
//       The client and the sequence number of a command, for its entry in the log and for the
//       answer.
//   me.commitIndex: number
//       The index of the last entry that is known to be committed (Fig. 2).
//   me.currentTerm: number
//       The latest term that this node has seen.
//   me.log.lastIndex: number
//       The index of the last entry, or 0 if there has never been one.
//   me.log: Log
//       The entries that this node has stored.
//   me.nextIndex: Record<NodeId, number>
//       On a leader, for each peer: the index of the next entry to send.
//   me.peers: readonly NodeId[]
//       The nodes to which this node sends: the other members, and learners that are catching up.
//   me.round: number
//       On a leader: the number of the latest round that it has started; each heartbeat starts one.
//   me.waitingReads: readonly { readIndex, round, command, client?, sequence?, read? }[]
//       On a leader: the reads that wait for an answer, oldest first.
//   reply.from: NodeId
//       The node that sent this message.
//   reply.round: number
//       The round of the message that this is a reply to.
//   request.command: string
//       What the state machine is to do, such as `x=1`.
