// Elects leaders (§5.2), with PreVote (thesis §9.6) and CheckQuorum (thesis §6.2) if the options say so.

import type { NodeId } from '../../lib/node/contract.ts';
import { noOp } from '../../lib/node/key-value.ts';
import { append, isInvolved, isQuorum, isVoter, lastIndex, lastTerm } from './entries.ts';
import { sendHeartbeats } from './replication.ts';
import type { Rpc, Server, State } from './server.ts';
import {
  becomeFollower,
  checkTerm,
  including,
  needsContact,
  restart,
  send,
  setTermAndVote,
} from './server.ts';

export function onElectionTimeout(server: Server): void {
  const { options, state } = server;
  if (state.role === 'leader') {
    if (options.checkQuorum) checkQuorum(server);
    return;
  }
  if (needsContact(options)) state.hearsLeader = false;
  // Until its removal is committed, a node may be the only one that can win (thesis §4.2.2).
  if (isInvolved(state, state.id)) campaign(server, options.preVote ? 'PreVote' : 'RequestVote');
  else {
    becomeFollower(server, null);
    restart(server, 'election');
  }
}

function checkQuorum(server: Server): void {
  const { id, responsive = [] } = server.state;
  if (isQuorum(server.state, (voter) => voter === id || responsive.includes(voter))) {
    server.state.responsive = [];
    restart(server, 'election');
  } else becomeFollower(server, null);
}

function campaign(server: Server, type: 'PreVote' | 'RequestVote'): void {
  const { state } = server;
  state.role = type === 'PreVote' ? 'pre-candidate' : 'candidate';
  state.knownLeader = null;
  state.supporters = [];
  if (type === 'RequestVote') setTermAndVote(server, state.currentTerm + 1, state.id);
  restart(server, 'election');
  const request = { type, lastLogIndex: lastIndex(state), lastLogTerm: lastTerm(state) };
  for (const peer of state.peers) if (isVoter(state, peer)) send(server, peer, request);
  countSupport(server, state.id);
}

function countSupport(server: Server, supporter: NodeId): void {
  const { state } = server;
  state.supporters = including(state.supporters, supporter);
  if (!isQuorum(state, (voter) => state.supporters.includes(voter))) return;
  if (state.role === 'pre-candidate') campaign(server, 'RequestVote');
  else becomeLeader(server);
}

function becomeLeader(server: Server): void {
  const { options, state, effects } = server;
  state.role = 'leader';
  state.knownLeader = state.id;
  state.supporters = [];
  state.nextIndex = Object.fromEntries(state.peers.map((peer) => [peer, lastIndex(state) + 1]));
  state.matchIndex = Object.fromEntries(state.peers.map((peer) => [peer, 0]));
  if (options.checkQuorum) {
    state.responsive = [];
    restart(server, 'election');
  } else effects.push({ type: 'stopTimer', timer: 'election' });
  // A change of members waits for a committed entry of this term, and no client may come to supply one.
  if (options.noOp || options.membership) append(server, { command: noOp });
  sendHeartbeats(server);
}

const hasLiveLeader = (state: State) => state.role === 'leader' || state.hearsLeader === true;

function isUpToDate(state: State, request: Rpc<'PreVote' | 'RequestVote'>): boolean {
  const lead = request.lastLogTerm - lastTerm(state);
  return lead === 0 ? request.lastLogIndex >= lastIndex(state) : lead > 0;
}

/** A pre-vote binds nobody, so it changes nothing here, not even the term. */
export function onPreVote(server: Server, request: Rpc<'PreVote'>): void {
  const { state } = server;
  // The election would be for the term after the sender's, in which this node cannot have voted yet.
  const isFree = request.term >= state.currentTerm;
  const voteGranted = isFree && !hasLiveLeader(state) && isUpToDate(state, request);
  send(server, request.from, { type: 'PreVoteReply', voteGranted, askedInTerm: request.term });
}

export function onPreVoteReply(server: Server, reply: Rpc<'PreVoteReply'>): void {
  const { state } = server;
  // A voter whose term is older still counts, so what matters is the term of the question.
  checkTerm(server, reply);
  if (state.role !== 'pre-candidate' || reply.askedInTerm !== state.currentTerm) return;
  if (reply.voteGranted) countSupport(server, reply.from);
}

export function onRequestVote(server: Server, request: Rpc<'RequestVote'>): void {
  const { options, state } = server;
  // Otherwise a removed server could depose one leader after another (thesis §4.2.3).
  if (options.membership && hasLiveLeader(state)) return;
  const voteGranted =
    checkTerm(server, request) &&
    (state.votedFor ?? request.from) === request.from &&
    isUpToDate(state, request);
  if (voteGranted) {
    setTermAndVote(server, request.term, request.from);
    if (state.role === 'pre-candidate') becomeFollower(server, null);
    restart(server, 'election');
  }
  send(server, request.from, { type: 'RequestVoteReply', voteGranted });
}

export function onRequestVoteReply(server: Server, reply: Rpc<'RequestVoteReply'>): void {
  if (!checkTerm(server, reply) || server.state.role !== 'candidate') return;
  if (reply.voteGranted) countSupport(server, reply.from);
}
