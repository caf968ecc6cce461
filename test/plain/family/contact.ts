// How a node of the family follows a leader, and keeps others from disturbing it (thesis §4.2.3).

import type { NodeId } from '../../../lib/node/contract.ts';
import type { RequestVote } from './messages.ts';
import type { Server } from './server.ts';

export const usesLeases = (server: Server): boolean =>
  server.has('sessions') && server.design.reads === 'lease';

/** Without CheckQuorum, a leader that hears nobody would keep its followers from electing another. */
export const guardsLeader = (server: Server): boolean =>
  server.has('membership') ||
  usesLeases(server) ||
  (server.has('check-quorum') && server.design.guardsLeader);

export const tracksContact = (server: Server): boolean =>
  server.has('prevote') || guardsLeader(server);

/** If a node in a newer term cannot depose the leader by an election, only its reply can. */
export const repliesToStale = (server: Server): boolean =>
  server.design.staleRequests === 'refused' || tracksContact(server);

export function acceptLeader(server: Server, leader: NodeId): void {
  const { me, design } = server;
  server.follow();
  me.leader = leader;
  server.restart('election');
  if (design.votesForLeader && me.votedFor === null) server.vote(leader);
  if (server.errs('frees-its-vote-for-a-leader')) server.vote(null);
  if (!tracksContact(server)) return;
  me.hearsLeader = true;
  if (design.hearsUntil === 'contactTimeout') server.restart('contact');
}

export function loseContact({ me }: Server): void {
  if (me.hearsLeader) me.hearsLeader = false;
}

/** Whether a candidate wants to replace a leader that is alive, and has not asked for that. */
export const disturbs = ({ me }: Server, request: RequestVote): boolean =>
  (me.role === 'leader' || me.hearsLeader === true) && !request.isTransfer;
