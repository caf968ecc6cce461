// How the nodes of the family vote and get elected (§5.2, §5.4.1).

import { beginLeading } from './leader.ts';
import type { RequestVote, RequestVoteReply, Server } from './server.ts';

export function startElection(server: Server): void {
  const { me } = server;
  me.role = 'candidate';
  me.ballots = { [me.id]: true };
  server.enterTerm(me.currentTerm + 1, me.id);
  server.restart('election');
  askForVotes(server);
  countVotes(server);
}

export function askForVotes(server: Server): void {
  const { me } = server;
  const last = { lastLogIndex: me.log.length, lastLogTerm: server.termAt(me.log.length) };
  for (const peer of me.peers) {
    if (!(peer in me.ballots)) server.send(peer, { type: 'RequestVote', ...last });
  }
  if (server.design.asksAgain) server.restart('heartbeat');
}

export function onRequestVote(server: Server, request: RequestVote): void {
  const { me, design } = server;
  const { from, term, lastLogIndex, lastLogTerm } = request;
  if (term < me.currentTerm && design.staleRequests === 'dropped') return;
  const myTerm = server.termAt(me.log.length);
  const isUpToDate = lastLogTerm === myTerm ? lastLogIndex >= me.log.length : lastLogTerm > myTerm;
  const isFree = me.votedFor === null || me.votedFor === from;
  const voteGranted = term === me.currentTerm && isFree && isUpToDate;
  if (voteGranted) {
    if (me.votedFor === null || design.rewritesVote) server.vote(from);
    server.restart('election');
  }
  server.send(from, { type: 'RequestVoteReply', voteGranted });
}

export function onRequestVoteReply(server: Server, reply: RequestVoteReply): void {
  const { me } = server;
  const { from, term, voteGranted } = reply;
  if (me.role !== 'candidate' || term !== me.currentTerm) return;
  me.ballots = { ...me.ballots, [from]: me.ballots[from] === true || voteGranted };
  countVotes(server);
}

function countVotes(server: Server): void {
  const ballots = Object.values(server.me.ballots);
  const granted = ballots.filter(Boolean).length;
  if (granted >= server.majority) beginLeading(server);
  else if (server.design.concedes && ballots.length - granted >= server.majority) server.follow();
}
