// Leadership transfer: the leader stops accepting commands, brings its successor's log up to date, and sends it TimeoutNow.

import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter9 from '../09-clients/clients.ts';
import { whose } from '../09-clients/state.ts';
import * as chapter10 from '../10-snapshots/snapshots.ts';
import { sendNext } from '../10-snapshots/state.ts';
import type { Membership } from './state.ts';
import { becomeCandidate, holdsLease, isVoter, mayLead } from './state.ts';

const { rule, refine } = rulesFor<Membership>();

export const obeyTimeoutNow = rule({
  name: 'obey-timeout-now',
  paper: 'thesis §3.10, §4.2.3',
  says: 'When the leader asks for it, start an election at once, and tell the voters that the leader wants it.',
  on: 'TimeoutNow',
  when: {
    'the leader of the current term asks': (me, request) => request.term === me.currentTerm,
    'is a voter, or its removal may not be committed yet': (me) => mayLead(me),
  },
  then(me, request, act) {
    becomeCandidate(me, act, true);
  },
});

export const abortTransfer = rule({
  name: 'abort-transfer',
  paper: 'thesis §3.10',
  says: 'If a transfer takes longer than an election timeout, the leader gives it up and accepts commands again.',
  on: 'ElectionTimeout',
  when: {
    'leadership is being transferred': (me) => me.transfer !== null,
  },
  then(me, timeout, act) {
    act.answer(`leader ${me.transfer?.target ?? ''}`, false, me.leaderId);
    me.transfer = null;
  },
});

export const readByLease = refine(chapter9.readByLease, {
  paper: 'thesis §6.4.1, §3.10',
  when: {
    'the leader holds a lease': (me) => holdsLease(me),
    'has not sent TimeoutNow in this term': (me) => !me.leaseGivenUp,
  },
});

export const appendCommand = refine(chapter10.appendCommand, {
  paper: '§5.3, §8, Fig. 2 Leaders 2, Persistent state, thesis §3.10',
  when: {
    'leadership is not being transferred': (me) => me.transfer === null,
  },
  otherwise(me, request, act) {
    const leaderId = me.transfer === null ? me.leaderId : null;
    act.answer(request.command, false, leaderId, whose(request));
  },
});

export const transferLeadership = rule({
  name: 'transfer-leadership',
  paper: 'thesis §3.10',
  says: 'A leader that hands over stops accepting commands, and sends the next leader the entries that it lacks.',
  on: 'TransferLeadership',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the next leader is another voter': (me, { target }) =>
      target !== me.id && isVoter(me.configuration, target),
    'leadership is not being transferred': (me) => me.transfer === null,
  },
  then(me, { target }, act) {
    me.transfer = { target, told: false };
    act.restartElectionTimer();
    sendNext(me, target, act);
  },
  otherwise(me, { target }, act) {
    act.answer(`leader ${target}`, false, me.leaderId);
  },
});

export const sendTimeoutNow = rule({
  name: 'send-timeout-now',
  paper: 'thesis §3.10, §6.4.1',
  says: 'Once the next leader has the whole log, the current one gives up its lease and sends TimeoutNow.',
  on: 'any event',
  when: {
    'is handing over and has not sent TimeoutNow yet': (me) => me.transfer?.told === false,
    'the next leader stores the whole log': (me) =>
      me.matchIndex[me.transfer?.target ?? me.id] === me.log.lastIndex,
  },
  then(me, event, act) {
    if (!me.transfer) return;
    act.send(me.transfer.target, { type: 'TimeoutNow', term: me.currentTerm });
    me.transfer = { ...me.transfer, told: true };
    // Voters don't wait out the lease for this election, and TimeoutNow may arrive at any time, even after the transfer is aborted.
    me.leaseGivenUp = true;
  },
});
