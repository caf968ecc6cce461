// One plain Raft (Figure 2) that stands for a family of correct ones: design.ts has the choices in which its members differ.

import type { RaftNode } from '../../../lib/node/contract.ts';
import type { Design } from './design.ts';
import { askForVotes, onRequestVote, onRequestVoteReply, startElection } from './elections.ts';
import { onAppendEntries } from './follower.ts';
import { noOpOf, onAppendEntriesReply, onCommand, sendHeartbeats } from './leader.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  RequestVote,
  RequestVoteReply,
  State,
} from './server.ts';
import { Server } from './server.ts';

type Event =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | { readonly type: 'ElectionTimeout' | 'HeartbeatTimeout' }
  | { readonly type: 'ClientRequest'; readonly command: string };

export const nodeWith = (design: Design): RaftNode<State> => ({
  init: (id, peers, saved) => ({
    id,
    peers,
    role: 'follower',
    currentTerm: saved?.currentTerm ?? 0,
    votedFor: saved?.votedFor ?? null,
    log: saved?.log?.entriesFrom(1) ?? [],
    commitIndex: 0,
    lastApplied: 0,
    nextIndex: {},
    matchIndex: {},
    leader: null,
    ballots: {},
    streaming: {},
    serial: 0,
    pending: {},
    events: 0,
  }),
  step(before: State, event: Event) {
    const server = new Server(design, before);
    const { me, effects } = server;
    if (design.countsEvents) me.events += 1;
    if ('term' in event && event.term > me.currentTerm) {
      server.follow();
      server.enterTerm(event.term, null);
    }
    handle(server, event);
    server.writeOnce(before);
    if (design.sendsBeforeWriting && event.type === 'ClientRequest') {
      effects.sort((a, b) => Number(b.type === 'send') - Number(a.type === 'send'));
    }
    applyCommitted(server);
    return { state: me, effects };
  },
});

function handle(server: Server, event: Event): void {
  const { me, design } = server;
  switch (event.type) {
    case 'ElectionTimeout':
      if (me.role !== 'leader') startElection(server);
      else if (design.idleTimer === 'restarted') server.restart('election');
      return;
    case 'HeartbeatTimeout':
      if (me.role === 'leader') sendHeartbeats(server);
      else if (me.role === 'candidate' && design.asksAgain) askForVotes(server);
      return;
    case 'ClientRequest': {
      const { command } = event;
      if (me.role === 'leader') onCommand(server, command);
      else server.effects.push({ type: 'answer', command, applied: false, leaderId: me.leader });
      return;
    }
    case 'RequestVote':
      return onRequestVote(server, event);
    case 'RequestVoteReply':
      return onRequestVoteReply(server, event);
    case 'AppendEntries':
      return onAppendEntries(server, event);
    case 'AppendEntriesReply':
      return onAppendEntriesReply(server, event);
  }
}

function applyCommitted({ me, design, effects }: Server): void {
  const upTo = Math.min(me.commitIndex, me.lastApplied + design.appliesPerStep);
  for (const { term, command } of me.log.slice(me.lastApplied, upTo)) {
    me.lastApplied += 1;
    const isNoOp = command === noOpOf(design);
    if (isNoOp && design.noOp === 'skipped') continue;
    effects.push({ type: 'apply', index: me.lastApplied, command });
    if (!isNoOp && me.role === 'leader' && term === me.currentTerm) {
      effects.push({ type: 'answer', command, applied: true, leaderId: me.id });
    }
  }
}
