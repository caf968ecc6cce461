// How the nodes of the family vote and get elected (§5.2, §5.4.1).

import { beginLeading } from './leader.ts';
import type { RequestVote, RequestVoteReply } from './messages.ts';
import type { Server } from './server.ts';

export function startElection(server: Server, isSuccessor = false): void {
  const { me } = server;
  Object.assign(me, { role: 'candidate', poll: null, isSuccessor });
  me.ballots = { [me.id]: true };
  server.enterTerm(me.currentTerm + 1, me.id);
  server.restart('election');
  askForVotes(server);
  countVotes(server);
}

export function askForVotes(server: Server): void {
  const { me } = server;
  const request = { type: 'RequestVote', ...candidacy(server, me.isSuccessor) };
  for (const peer of me.peers) {
    if (server.isVoter(peer) && !(peer in me.ballots)) server.send(peer, request);
  }
  if (server.design.asksAgain) server.restart('heartbeat');
}

export const candidacy = (server: Server, isTransfer: boolean) => ({
  lastLogIndex: server.lastIndex,
  lastLogTerm: server.termAt(server.lastIndex),
  ...(isTransfer && { isTransfer }),
});

export function isUpToDate(server: Server, { lastLogIndex, lastLogTerm }: RequestVote): boolean {
  const myTerm = server.termAt(server.lastIndex);
  return lastLogTerm === myTerm ? lastLogIndex >= server.lastIndex : lastLogTerm > myTerm;
}

export function onRequestVote(server: Server, request: RequestVote): void {
  const { me, design } = server;
  const { from, term } = request;
  if (term < me.currentTerm && design.staleRequests === 'dropped') return;
  const isFree = me.votedFor === null || me.votedFor === from;
  const voteGranted = term === me.currentTerm && isFree && isUpToDate(server, request);
  if (voteGranted) {
    if (me.poll) server.follow();
    if (me.votedFor === null || design.rewritesVote) server.vote(from);
    server.restart('election');
  }
  server.send(from, { type: 'RequestVoteReply', voteGranted });
}

export function onRequestVoteReply(server: Server, reply: RequestVoteReply): void {
  const { me } = server;
  const { from, term, voteGranted } = reply;
  if (me.role !== 'candidate' || me.poll || term !== me.currentTerm) return;
  me.ballots = { ...me.ballots, [from]: me.ballots[from] === true || voteGranted };
  countVotes(server);
}

function countVotes(server: Server): void {
  const { ballots } = server.me;
  if (server.isQuorum((id) => ballots[id] === true)) beginLeading(server);
  else if (server.design.concedes && server.isQuorum((id) => ballots[id] === false))
    server.follow();
}
