// How a leader of the family hands over to another node (thesis §3.10).

import type { NodeId } from '../../../lib/node/contract.ts';
import { loseContact } from './contact.ts';
import { startElection } from './elections.ts';
import { matchOf, sendEntries } from './leader.ts';
import { dropChange } from './membership.ts';
import type { TimeoutNow } from './messages.ts';
import { askForPreVotes } from './pre-vote.ts';
import type { Server } from './server.ts';
import { onClientRequest } from './sessions.ts';

/** About an election timeout. */
const heartbeatsPerTransfer = 6;

const orderFor = (target: NodeId) => ({ command: `leader ${target}` });

export function onTransferLeadership(server: Server, target: NodeId): void {
  const { me, design } = server;
  if (me.transfer?.target === target) return;
  const isBusy = me.transfer !== null && design.secondTransfer === 'refused';
  if (me.role !== 'leader' || isBusy || target === me.id || !server.isVoter(target))
    return server.refuse(orderFor(target));
  if (me.transfer) server.refuse(orderFor(me.transfer.target));
  dropChange(server);
  me.transfer = { target, heartbeats: 0, isTold: false };
  if (design.transferEndsBy === 'contactTimeout') server.restart('contact');
  if (matchOf(server, target) < server.lastIndex) sendEntries(server, target);
}

export function advanceTransfer(server: Server): void {
  const { transfer } = server.me;
  if (!transfer || transfer.isTold || matchOf(server, transfer.target) < server.lastIndex) return;
  server.me.transfer = { ...transfer, isTold: true };
  nameSuccessor(server, transfer.target);
}

export function nameSuccessor(server: Server, target: NodeId): void {
  server.me.hasNamedSuccessor = true;
  server.send(target, { type: 'TimeoutNow' });
}

/** With each heartbeat. */
export function ageTransfer(server: Server): void {
  const { me, design } = server;
  if (!me.transfer) return;
  const heartbeats = me.transfer.heartbeats + 1;
  me.transfer = {
    ...me.transfer,
    heartbeats,
    isTold: me.transfer.isTold && !design.repeatsTimeoutNow,
  };
  if (design.transferEndsBy === 'heartbeats' && heartbeats >= heartbeatsPerTransfer)
    endTransfer(server);
}

/** A node that still leads gives up. The commands that have waited are taken or refused. */
export function endTransfer(server: Server): void {
  const { me } = server;
  const { transfer, held } = me;
  if (!transfer) return;
  Object.assign(me, { transfer: null, held: [] });
  if (me.role === 'leader') server.refuse(orderFor(transfer.target));
  for (const request of held) onClientRequest(server, request);
}

export function onTimeoutNow(server: Server, { term }: TimeoutNow): void {
  const { me, design } = server;
  if (term < me.currentTerm || !server.isVoter(me.id)) return;
  loseContact(server);
  if (server.has('prevote') && design.successor === 'asksFirst') askForPreVotes(server, true);
  else startElection(server, true);
}
