// Chapter 12: Paxos for one value, in Raft's words. Any node may lead, but first it asks a majority which value it
// may propose. A term is Paxos's proposal number, or ballot, and every node is a proposer, an acceptor, and a learner.

import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter2 from '../02-terms/terms.ts';
import { majority } from '../03-voting/voting.ts';
import type { Paxos } from './state.ts';
import { nextTerm } from './state.ts';

const { rule, refine } = rulesFor<Paxos>();

export const adoptNewerTerm = refine(chapter2.adoptNewerTerm, {
  paper: 'Paxos Made Simple §2.2, P1a, §2.5',
  says: 'A node that sees a newer term adopts it and writes it to disk. It promises to accept nothing from an older term.',
  then(me, message, act) {
    me.currentTerm = message.term;
    me.role = 'follower';
    act.persist({ currentTerm: me.currentTerm });
    act.restartElectionTimer();
  },
});

export const noteRequest = rule({
  name: 'note-request',
  paper: 'Paxos Made Simple §3',
  says: 'A node remembers the first value that a client asks it to propose.',
  on: 'ClientRequest',
  when: {
    'wants no value yet': (me) => me.wanted === null,
  },
  then(me, request) {
    me.wanted = request.command;
  },
});

export const prepare = rule({
  name: 'prepare',
  paper: 'Paxos Made Simple §2.2, phase 1a, §2.4, §2.5',
  says: 'After an election timeout, a node that wants a value starts a term of its own and asks for promises.',
  on: 'ElectionTimeout',
  when: {
    'wants a value': (me) => me.wanted !== null,
    'does not know which value is chosen': (me) => me.chosen === null,
  },
  then(me, timeout, act) {
    me.role = 'candidate';
    me.currentTerm = nextTerm(me);
    me.promises = { [me.id]: me.accepted };
    act.persist({ currentTerm: me.currentTerm });
    act.restartElectionTimer();
    act.broadcast({ type: 'Prepare', term: me.currentTerm });
  },
  otherwise(me, timeout, act) {
    act.restartElectionTimer();
  },
});

export const promise = rule({
  name: 'promise',
  paper: 'Paxos Made Simple §2.2, phase 1b',
  says: 'Reply with the highest term promised, and with the value accepted last.',
  on: 'Prepare',
  then(me, request, act) {
    // The promise is durable already (adopt-newer-term). To a stale Prepare, the newer term in the reply means no.
    act.reply({ type: 'PrepareReply', term: me.currentTerm, accepted: me.accepted });
  },
});

export const countPromise = rule({
  name: 'count-promise',
  paper: 'Paxos Made Simple §2.2, phase 2a',
  says: 'A candidate notes who promised its term, and what each of them had accepted.',
  on: 'PrepareReply',
  when: {
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'is still a candidate': (me) => me.role === 'candidate',
  },
  then(me, reply) {
    me.promises = { ...me.promises, [reply.from]: reply.accepted };
  },
});

export const propose = rule({
  name: 'propose',
  paper: 'Paxos Made Simple §2.2, P2c, phase 2a',
  says: 'With promises from a majority, a candidate becomes leader. It proposes the value that these nodes accepted in the highest term, or else its own.',
  on: 'any event',
  when: {
    'is a candidate': (me) => me.role === 'candidate',
    'has promises from a majority': (me) => Object.keys(me.promises).length >= majority(me),
  },
  then(me, event, act) {
    // Invariant: if a value is chosen in one term, every later term proposes that value. The quorum that has promised shares
    // a node with the quorum that accepted it, so the promises report it.
    const accepted = Object.values(me.promises).filter((entry) => entry !== null);
    const [latest] = accepted.sort((one, other) => other.term - one.term);
    const value = latest?.command ?? me.wanted ?? '';
    me.role = 'leader';
    me.accepted = { term: me.currentTerm, command: value };
    me.acceptedBy = [me.id];
    act.persist({ accepted: me.accepted });
    act.broadcast({ type: 'Accept', term: me.currentTerm, value });
  },
});

export const accept = rule({
  name: 'accept',
  paper: 'Paxos Made Simple §2.2, phase 2b, §2.5',
  says: 'Accept a value, unless you have promised a newer term. Write it to disk before you reply.',
  on: 'Accept',
  when: {
    'no newer term was promised': (me, request) => request.term >= me.currentTerm,
  },
  then(me, request, act) {
    me.accepted = { term: request.term, command: request.value };
    act.persist({ accepted: me.accepted });
    act.restartElectionTimer();
    act.reply({ type: 'AcceptReply', term: request.term, success: true });
  },
  otherwise(me, request, act) {
    act.reply({ type: 'AcceptReply', term: me.currentTerm, success: false });
  },
});

export const countAcceptance = rule({
  name: 'count-acceptance',
  paper: 'Paxos Made Simple §2.3',
  says: 'The leader notes who accepted its value.',
  on: 'AcceptReply',
  when: {
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'the value was accepted': (me, reply) => reply.success,
  },
  then(me, reply) {
    me.acceptedBy = [...new Set([...me.acceptedBy, reply.from])].sort();
  },
});

export const choose = rule({
  name: 'choose',
  paper: 'Paxos Made Simple §2.2, §2.3',
  says: 'A value that a majority accepted in one term is chosen. The leader tells everyone.',
  on: 'any event',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'a majority has accepted its value': (me) => me.acceptedBy.length >= majority(me),
  },
  then(me, event, act) {
    const value = me.accepted?.command ?? '';
    me.role = 'follower';
    me.chosen = value;
    act.broadcast({ type: 'Chosen', term: me.currentTerm, value });
  },
});

export const learn = rule({
  name: 'learn',
  paper: 'Paxos Made Simple §2.3',
  says: 'A node that hears which value is chosen stops trying to propose one.',
  on: 'Chosen',
  then(me, message) {
    me.role = 'follower';
    me.chosen = message.value;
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
