// How the nodes of the family vote and get elected (§5.2, §5.4.1).

import { beginLeading } from './leader.ts';
import type { RequestVote, RequestVoteReply } from './messages.ts';
import type { Server } from './server.ts';
import type { State } from './state.ts';

export function startElection(server: Server, isSuccessor = false): void {
  const { me } = server;
  Object.assign(me, { role: 'candidate', poll: null, isSuccessor });
  me.ballots = {
    ...(server.errs('keeps-votes-for-the-next-election') && grantedIn(me)),
    [me.id]: true,
  };
  server.enterTerm(me.currentTerm + 1, server.errs('does-not-record-its-own-vote') ? null : me.id);
  server.restart('election');
  askForVotes(server);
  countVotes(server);
}

const grantedIn = ({ ballots }: State) =>
  Object.fromEntries(Object.entries(ballots).filter(([, isGranted]) => isGranted));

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
  if (server.errs('compares-only-last-terms')) return lastLogTerm >= myTerm;
  if (server.errs('votes-for-any-longer-log') && lastLogIndex > server.lastIndex) return true;
  return lastLogTerm === myTerm ? lastLogIndex >= server.lastIndex : lastLogTerm > myTerm;
}

export function onRequestVote(server: Server, request: RequestVote): void {
  const { me, design } = server;
  const { from, term } = request;
  if (term < me.currentTerm && design.staleRequests === 'dropped') return;
  const isFree = me.votedFor === null || me.votedFor === from || server.errs('votes-twice');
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
  if (me.role !== 'candidate' || me.poll) return;
  if (term !== me.currentTerm && !server.errs('counts-old-votes')) return;
  if (server.errs('counts-a-vote-twice') && voteGranted && me.ballots[from]) {
    // A counter can't tell a duplicate from the vote of a node that has not given one.
    const silent = me.peers.find((id) => server.isVoter(id) && !me.ballots[id]) ?? from;
    me.ballots = { ...me.ballots, [silent]: true };
  }
  me.ballots = { ...me.ballots, [from]: me.ballots[from] === true || voteGranted };
  countVotes(server);
}

function countVotes(server: Server): void {
  const { ballots } = server.me;
  if (server.isQuorum((id) => ballots[id] === true)) beginLeading(server);
  else if (server.errs('wins-with-half') && !server.isQuorum((id) => !ballots[id]))
    beginLeading(server);
  else if (server.design.concedes && server.isQuorum((id) => ballots[id] === false))
    server.follow();
}
