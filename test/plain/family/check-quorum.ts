// How a leader of the family notices that it hears from too few voters (thesis §6.2).

import type { NodeId } from '../../../lib/node/contract.ts';
import type { Design } from './design.ts';
import type { Server } from './server.ts';

type Moment = Design['checksQuorumAt'];

/** For how many checks a reply counts. Both come to about an election timeout. */
const checksPerReply = { electionTimeout: 1, heartbeat: 6 };

const checksAt = (server: Server, moment: Moment) =>
  server.has('check-quorum') && server.design.checksQuorumAt === moment;

export function beginChecking(server: Server): void {
  if (checksAt(server, 'electionTimeout')) server.restart('election');
}

export function noteReply(server: Server, from: NodeId): void {
  const { me } = server;
  if (server.has('check-quorum')) me.silence = { ...me.silence, [from]: 0 };
}

export function checkQuorum(server: Server, moment: Moment): void {
  if (!checksAt(server, moment)) return;
  const { me, design } = server;
  const silenceOf = (id: NodeId) => me.silence[id] ?? 1;
  if (server.isQuorum((id) => id === me.id || silenceOf(id) < checksPerReply[moment])) {
    me.silence = Object.fromEntries(me.peers.map((peer) => [peer, silenceOf(peer) + 1]));
    if (moment === 'electionTimeout') server.restart('election');
    return;
  }
  server.follow();
  if (design.resignsToNextTerm) server.enterTerm(me.currentTerm + 1, null);
}
