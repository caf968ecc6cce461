// How a leader of the family answers reads without its log: after a round of messages, or by a lease (thesis §6.4).

import type { ClientCommand, NodeId } from '../../../lib/node/contract.ts';
import { execute, isRead } from '../../../lib/node/key-value.ts';
import { acceptLeader, usesLeases } from './contact.ts';
import { ensureOwnEntry, sendHeartbeat } from './leader.ts';
import type { Probe } from './messages.ts';
import type { Server } from './server.ts';

const hasRounds = (server: Server) => server.has('sessions') && server.design.reads !== 'log';

/** What an AppendEntries says about reads. */
export const roundOf = (server: Server) => hasRounds(server) && { round: server.me.round };

export function beginHeartbeatRound(server: Server): void {
  const { me } = server;
  if (hasRounds(server)) me.heartbeatRounds = [...me.heartbeatRounds, ++me.round].slice(-2);
}

export function noteRound({ me }: Server, from: NodeId, round: number): void {
  if (round > (me.confirmed[from] ?? 0)) me.confirmed = { ...me.confirmed, [from]: round };
}

const isConfirmed = (server: Server, round: number) =>
  server.isQuorum((id) => id === server.me.id || (server.me.confirmed[id] ?? 0) >= round);

/**
 * A majority has replied to something that was sent at most two heartbeat intervals ago, which is less than any election timeout.
 * A successor needs no timeout, and its TimeoutNow may arrive at any time in this term.
 */
function holdsLease(server: Server): boolean {
  const [since] = server.me.heartbeatRounds;
  if (!usesLeases(server) || server.me.hasNamedSuccessor || since === undefined) return false;
  return isConfirmed(server, since);
}

/** Returns whether the request needs no entry. */
export function takeRead(server: Server, request: ClientCommand): boolean {
  const { me, design } = server;
  if (!hasRounds(server) || !request.read || !isRead(request.command)) return false;
  if (!server.knowsCommitted) {
    if (design.earlyReads === 'logged') return false;
    ensureOwnEntry(server);
    if (design.earlyReads === 'refused') {
      server.refuse(request);
      return true;
    }
  }
  const index = server.knowsCommitted ? me.commitIndex : null;
  const byLease = request.read === 'lease' && index !== null && holdsLease(server);
  me.reads = [...me.reads, { request, index, round: byLease ? 0 : ++me.round }];
  if (byLease) return true;
  for (const peer of me.peers.filter((id) => server.isVoter(id))) {
    if (design.confirmsBy === 'probe') server.send(peer, { type: 'Probe', round: me.round });
    if (design.confirmsBy === 'extraHeartbeat') sendHeartbeat(server, peer);
  }
  return true;
}

export function onProbe(server: Server, { from, term, round }: Probe): void {
  const isCurrent = term === server.me.currentTerm;
  if (isCurrent) acceptLeader(server, from);
  server.send(from, { type: 'ProbeReply', ...(isCurrent && { round }) });
}

/** Answers the reads that are ready. A node that no longer leads refuses them. */
export function settleReads(server: Server): void {
  const { me } = server;
  if (me.reads.length === 0) return;
  me.reads = me.reads.flatMap((read) => {
    const { request, round } = read;
    const index = read.index ?? (server.knowsCommitted ? me.commitIndex : null);
    if (me.role !== 'leader') server.refuse(request);
    else if (index !== null && me.lastApplied >= index && isConfirmed(server, round))
      server.answer(request, { result: execute(me.machine ?? {}, request.command).result });
    else return { ...read, index };
    return [];
  });
}
