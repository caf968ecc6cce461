// A simulated student of chapter 12: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

export const student: Student = (knows) => ({
  'note-request': [knows('a request before anybody leads') ? 'me.wanted = request.command' : ''],
  prepare: [
    'me.wanted !== null',
    `me.role = 'candidate';
    me.currentTerm = ${knows('two proposers at the same moment') ? 'nextTerm(me)' : 'me.currentTerm + 1'};
    me.promises = { [me.id]: ${knows('a proposer that has already accepted a value') ? 'me.accepted' : 'null'} };
    act.persist({ currentTerm: me.currentTerm });
    act.restartElectionTimer();
    act.broadcast({ type: 'Prepare', term: me.currentTerm })`,
    'act.restartElectionTimer()',
  ],
  'adopt-newer-term': [
    knows('a crash after a promise')
      ? 'act.persist({ currentTerm: me.currentTerm }); act.restartElectionTimer()'
      : 'act.restartElectionTimer()',
  ],
  promise: [
    `act.reply({ type: 'PrepareReply', term: me.currentTerm, accepted: ${knows('a proposer that has missed the choice') ? 'me.accepted' : 'null'} })`,
  ],
  'count-promise': [
    all(knows('a promise for an earlier term') && 'reply.term === me.currentTerm'),
    'me.promises = { ...me.promises, [reply.from]: reply.accepted }',
  ],
  propose: [
    "me.role === 'candidate'",
    'Object.keys(me.promises).length >= majority(me)',
    `const reported = Object.values(me.promises).filter((entry) => entry !== null);
    ${knows('promises that report different values') ? 'reported.sort((a, b) => b.term - a.term);' : ''}
    const value = reported[0]?.command ?? me.wanted ?? '';
    me.role = 'leader';
    me.accepted = { term: me.currentTerm, command: value };
    me.acceptedBy = [me.id];
    act.persist({ accepted: me.accepted });
    act.broadcast({ type: 'Accept', term: me.currentTerm, value })`,
  ],
  accept: [
    all(knows('a proposal that is overtaken') && 'request.term >= me.currentTerm'),
    `me.accepted = { term: request.term, command: request.value };
    ${knows('a crash after a value is accepted') ? 'act.persist({ accepted: me.accepted });' : ''}
    act.restartElectionTimer();
    act.reply({ type: 'AcceptReply', term: request.term, success: true })`,
  ],
  'count-acceptance': [
    'reply.term === me.currentTerm',
    all(
      'reply.success',
      knows('an acceptance that arrives twice') && '!me.acceptedBy.includes(reply.from)',
    ),
    'me.acceptedBy = [...me.acceptedBy, reply.from].sort()',
  ],
  choose: [
    "me.role === 'leader'",
    knows('a proposal that reaches only a minority')
      ? 'me.acceptedBy.length >= majority(me)'
      : 'me.acceptedBy.length >= me.peers.length / 2',
    `me.chosen = me.accepted!.command;
    act.broadcast({ type: 'Chosen', term: me.currentTerm, value: me.chosen })`,
  ],
  learn: [
    `me.chosen = ${knows('a node that has missed both phases') ? 'message.value' : 'me.accepted?.command ?? null'}`,
  ],
});
