// How a node of the family asks whether it could win, before it starts an election (thesis §9.6).

import type { NodeId } from '../../../lib/node/contract.ts';
import { disturbs } from './contact.ts';
import { candidacy, isUpToDate, startElection } from './elections.ts';
import type { RequestVote, RequestVoteReply } from './messages.ts';
import type { Server } from './server.ts';

export const isPreVote = ({ type, preVote }: RequestVote | RequestVoteReply): boolean =>
  preVote === true || type.startsWith('PreVote');

const flag = ({ design }: Server) => design.preVoteType === 'RequestVote' && { preVote: true };

export function askForPreVotes(server: Server, isTransfer = false): void {
  const { me, design } = server;
  Object.assign(me, { role: design.preVoteRole, leader: null, poll: { yes: [], isTransfer } });
  server.restart('election');
  const request = {
    type: design.preVoteType,
    term: me.currentTerm + (design.preVoteTerm === 'next' ? 1 : 0),
    ...flag(server),
    ...candidacy(server, isTransfer),
  };
  for (const peer of me.peers) if (server.isVoter(peer)) server.send(peer, request);
  countYes(server, me.id);
}

/** A pre-vote binds nobody, so it changes nothing here, not even the term. */
export function onPreVote(server: Server, request: RequestVote): void {
  const { me, design } = server;
  if (disturbs(server, request) && design.disturbers === 'ignored') return;
  const about = request.term + (design.preVoteTerm === 'next' ? 0 : 1);
  const voteGranted =
    about > me.currentTerm && !disturbs(server, request) && isUpToDate(server, request);
  server.send(request.from, {
    type: `${design.preVoteType}Reply`,
    voteGranted,
    ...flag(server),
    ...(voteGranted && (design.preVoteTerm === 'next' ? { term: about } : { about })),
  });
}

export function onPreVoteReply(server: Server, reply: RequestVoteReply): void {
  const { from, term, voteGranted, about = term } = reply;
  if (!voteGranted) server.adoptTerm(term);
  else if (about === server.me.currentTerm + 1) countYes(server, from);
}

function countYes(server: Server, from: NodeId): void {
  const { poll } = server.me;
  if (!poll) return;
  const yes = [...new Set([...poll.yes, from])];
  server.me.poll = { ...poll, yes };
  if (server.isQuorum((id) => yes.includes(id))) startElection(server, poll.isTransfer);
}
