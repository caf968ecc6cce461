// Chapter 12, Paxos beside Raft. Replace each todo with the simplest code that could work, and
// save. If the network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 12          checks each save, and has hints
//   npx raft-notebook watch 12 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from paxos.ts, the
// solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter2 from '../02-terms/terms.ts';
import { majority } from '../03-voting/voting.ts';
import { nextTerm } from './state.ts';
import type { Paxos } from './state.ts';

const { rule, refine } = rulesFor<Paxos>();

export const noteRequest = rule({
  name: 'note-request',
  paper: 'Paxos Made Simple §3',
  says: 'A node remembers the first value that a client asks it to propose.',
  on: 'ClientRequest',
  when: {
    // Given: this matters if a second request arrives, though either value would be safe.
    'wants no value yet': (me) => me.wanted === null,
  },
  then(me, request) {
    todo('note-request');
  },
});

// A timer that has run out stays off until it is restarted. A node needs its next timeout in either
// case: this attempt may fail, or a client may ask later.
export const prepare = rule({
  name: 'prepare',
  paper: 'Paxos Made Simple §2.2, phase 1a, §2.4, §2.5',
  says: 'After an election timeout, a node that wants a value starts a term of its own and asks for promises.',
  on: 'ElectionTimeout',
  when: {
    'wants a value': (me) => todo('prepare'),
    // Given: once a value is chosen, more terms would only choose it again.
    'does not know which value is chosen': (me) => me.chosen === null,
  },
  then(me, timeout, act) {
    todo('prepare');
  },
  otherwise(me, timeout, act) {
    todo('prepare');
  },
});

// The rule already has this code:
//   on: 'any message',
//   when: {
//     'the message has a newer term': (me, message) => message.term > me.currentTerm,
//   },
// Your `then` replaces the earlier one.
export const adoptNewerTerm = refine(chapter2.adoptNewerTerm, {
  paper: 'Paxos Made Simple §2.2, P1a, §2.5',
  says: 'A node that sees a newer term adopts it and writes it to disk. It promises to accept nothing from an older term.',
  then(me, message, act) {
    if (me.role === 'leader') act.restartElectionTimer();
    me.currentTerm = message.term;
    me.role = 'follower';

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('adopt-newer-term');
  },
});

export const promise = rule({
  name: 'promise',
  paper: 'Paxos Made Simple §2.2, phase 1b',
  says: 'Reply with the highest term promised, and with the value accepted last.',
  on: 'Prepare',
  then(me, request, act) {
    todo('promise');
  },
});

export const countPromise = rule({
  name: 'count-promise',
  paper: 'Paxos Made Simple §2.2, phase 2a',
  says: 'A candidate notes who has replied, and what each of them had accepted.',
  on: 'PrepareReply',
  when: {
    'the reply counts': (me, reply) => todo('count-promise'),
    'is still a candidate': (me) => me.role === 'candidate',
  },
  then(me, reply) {
    todo('count-promise');
  },
});

export const propose = rule({
  name: 'propose',
  paper: 'Paxos Made Simple §2.2, P2c, phase 2a',
  says: 'With promises from a majority, a candidate becomes leader. It proposes the value that these nodes accepted in the highest term, or else its own.',
  on: 'any event',
  when: {
    'is a candidate': (me) => todo('propose'),
    'has promises from a majority': (me) => todo('propose'),
  },
  then(me, event, act) {
    todo('propose');
  },
});

export const accept = rule({
  name: 'accept',
  paper: 'Paxos Made Simple §2.2, phase 2b, §2.5',
  says: 'Accept a value, unless you have promised a newer term. Write it to disk before you reply.',
  on: 'Accept',
  when: {
    'no newer term was promised': (me, request) => todo('accept'),
  },
  then(me, request, act) {
    todo('accept');
  },
  otherwise(me, request, act) {
    // Given: silence would be safe, too, but this tells an outdated leader the newer term.
    act.reply({ type: 'AcceptReply', term: me.currentTerm, success: false });
  },
});

export const countAcceptance = rule({
  name: 'count-acceptance',
  paper: 'Paxos Made Simple §2.3',
  says: 'The leader notes who accepted its value.',
  on: 'AcceptReply',
  when: {
    'the reply is from the current term': (me, reply) => todo('count-acceptance'),
    'the value was accepted': (me, reply) => todo('count-acceptance'),
  },
  then(me, reply) {
    todo('count-acceptance');
  },
});

// This rule sees every event, including a Chosen from another node.
export const choose = rule({
  name: 'choose',
  paper: 'Paxos Made Simple §2.2, §2.3',
  says: 'A value that a majority accepted in one term is chosen. The leader tells everyone.',
  on: 'any event',
  when: {
    'is the leader': (me) => todo('choose'),
    'a majority has accepted its value': (me) => todo('choose'),
  },
  then(me, event, act) {
    todo('choose');
    // Given: a node that stayed leader would repeat its announcement at the next event.
    me.role = 'follower';
  },
});

export const learn = rule({
  name: 'learn',
  paper: 'Paxos Made Simple §2.3',
  says: 'A node that hears which value is chosen stops trying to propose one.',
  on: 'Chosen',
  then(me, message) {
    // Given: this saves messages if the node is in the middle of an attempt of its own.
    me.role = 'follower';
    todo('learn');
  },
});

export const paxos = nodeFromRules<Paxos>({
  init: (id, peers, saved) => ({
    id,
    peers,
    role: 'follower',
    currentTerm: 0,
    accepted: null,
    wanted: null,
    promises: {},
    acceptedBy: [],
    chosen: null,
    ...saved,
  }),
  rules: [
    adoptNewerTerm,
    noteRequest,
    prepare,
    promise,
    countPromise,
    propose,
    accept,
    countAcceptance,
    choose,
    learn,
  ],
});

// Besides what this file declares, you can use these (docs/api.md has more):
//   act.broadcast({ type: 'Accept', term, value })
//       Sends the same message to every peer.
//   act.broadcast({ type: 'Chosen', term, value })
//       Sends the same message to every peer.
//   act.broadcast({ type: 'Prepare', term })
//       Sends the same message to every peer.
//   act.persist(fields)
//       Writes { field: value } to the disk, and of the log only what changes: { log: { from,
//       entries } } writes those entries from an index on and keeps any later ones, and { log: {
//       upTo } } deletes what follows an index.
//   act.reply({ type: 'AcceptReply', term, success })
//       Sends a message back to the sender.
//   act.reply({ type: 'PrepareReply', term, accepted })
//       Sends a message back to the sender.
//   act.restartElectionTimer()
//       Starts the election timer from the beginning.
//   majority(me): number
//       The size of a quorum: the fewest nodes that are a majority of the cluster.
//   nextTerm(me): number
//       The next term that belongs to this node.
//   me.accepted: Entry | null
//       The value that this node accepted last, and the term in which it did.
//   me.acceptedBy: readonly NodeId[]
//       On a leader: the nodes that accepted its value, itself included, in alphabetical order.
//   me.chosen: string | null
//       The value that this node knows to be chosen.
//   me.currentTerm: number
//       The latest term that this node has started or promised.
//   me.id: NodeId
//       The name of this node.
//   me.promises: Readonly<Record<NodeId, Entry | null>>
//       On a candidate: the nodes that promised its term, itself included, and what each of them
//       had accepted.
//   me.role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
//       What this node is right now, such as a follower or the leader.
//   me.wanted: string | null
//       The value that a client of this node wants.
//   message.term: number
//       The current term of the sender.
//   message.value: string
//       The value that is chosen.
//   reply.accepted: Entry | null
//       What the sender accepted last, as { term, command }, or null.
//   reply.from: NodeId
//       The node that sent this message.
//   reply.success: boolean
//       True if the sender has accepted the value.
//   reply.term: number
//       The current term of the sender.
//   request.command: string
//       What the state machine is to do, such as `x=1`.
//   request.term: number
//       The current term of the sender.
//   request.value: string
//       The value that the leader proposes.
