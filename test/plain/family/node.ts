// One plain Raft that stands for a family of correct ones: design.ts has the choices in which its members differ.

import type { NodeId, RaftNode, Saved } from '../../../lib/node/contract.ts';
import { Log } from '../../../lib/node/log.ts';
import { checkQuorum, noteReply } from './check-quorum.ts';
import { disturbs, guardsLeader, loseContact, tracksContact, usesLeases } from './contact.ts';
import type { Design } from './design.ts';
import { askForVotes, onRequestVote, onRequestVoteReply, startElection } from './elections.ts';
import { onAppendEntries } from './follower.ts';
import { onAppendEntriesReply, sendHeartbeats } from './leader.ts';
import {
  advanceChange,
  ageChange,
  dropChange,
  isInvolved,
  noteLearner,
  onChangeConfiguration,
} from './membership.ts';
import type { Event, Message } from './messages.ts';
import { withHiddenFields, withOtherNames } from './names.ts';
import { askForPreVotes, isPreVote, onPreVote, onPreVoteReply } from './pre-vote.ts';
import { resumeProgress, saveProgress } from './progress.ts';
import { beginHeartbeatRound, noteRound, onProbe, settleReads } from './reads.ts';
import { Server } from './server.ts';
import { applyCommitted, onClientRequest, releaseClients } from './sessions.ts';
import {
  allowResending,
  compactIfDue,
  discardStaleLog,
  loadSnapshot,
  onInstallSnapshot,
  onInstallSnapshotReply,
  startFrom,
} from './snapshots.ts';
import type { State } from './state.ts';
import { freshLeader } from './state.ts';
import {
  advanceTransfer,
  ageTransfer,
  endTransfer,
  onTimeoutNow,
  onTransferLeadership,
} from './transfers.ts';
import { withWrongWrites } from './wrong-writes.ts';

export function nodeWith(design: Design): RaftNode {
  const usual = {
    init: (id: NodeId, peers: readonly NodeId[], saved?: Saved) => init(design, id, peers, saved),
    step: (before: State, event: Event) => step(design, before, event),
  } as RaftNode;
  const node = design.hidesOptionalFields ? withHiddenFields(usual) : usual;
  return design.names === 'other' && design.features.length > 0
    ? withOtherNames(node, design.alsoSaves === 'machine')
    : node;
}

function init(design: Design, id: NodeId, peers: readonly NodeId[], saved?: Saved): State {
  const { currentTerm = 0, votedFor = null, log = Log.empty, snapshot } = saved ?? {};
  const { lastIncludedIndex, lastIncludedTerm } = log;
  const entries = log.entriesFrom(1);
  const server = new Server(design, {
    id,
    peers,
    role: 'follower',
    currentTerm,
    votedFor,
    log: entries,
    commitIndex: 0,
    lastApplied: 0,
    nextIndex: {},
    matchIndex: {},
    leader: null,
    ballots: {},
    serial: 0,
    events: 0,
    poll: null,
    isSuccessor: false,
    reads: [],
    receiving: null,
    hasStaleLog: false,
    change: null,
    transfer: null,
    held: [],
    ...freshLeader,
  });
  const { me } = server;
  if (server.errs('does-not-restore-its-vote')) me.votedFor = null;
  // It may have renewed a lease just before it crashed.
  if (tracksContact(server)) me.hearsLeader = usesLeases(server) && currentTerm > 0;
  if (server.has('sessions')) Object.assign(me, { machine: {}, sessions: {} });
  if (server.has('snapshots')) {
    Object.assign(me, { machine: {}, snapshot: null });
    if (lastIncludedIndex > 0 || !design.startsAsList)
      me.log = { lastIncludedIndex, lastIncludedTerm, entries };
    if (snapshot) startFrom(server, snapshot);
  }
  resumeProgress(server, saved ?? {});
  server.refreshConfiguration();
  return me;
}

function step(design: Design, before: State, event: Event) {
  const server = new Server(design, before);
  const { me, effects } = server;
  if (design.countsEvents) me.events += 1;
  discardStaleLog(server);
  loadSnapshot(server);
  handle(server, event);
  if (me.role === 'leader' && server.has('membership'))
    advanceChange(server, event.type === 'HeartbeatTimeout');
  if (me.role === 'leader') advanceTransfer(server);
  else {
    dropChange(server);
    endTransfer(server);
  }
  server.writeOnce();
  // The only voter commits at once, and must not say so before it has written.
  if (
    design.sendsBeforeWriting &&
    event.type === 'ClientRequest' &&
    me.commitIndex === before.commitIndex
  ) {
    effects.sort((a, b) => Number(b.type === 'send') - Number(a.type === 'send'));
  }
  applyCommitted(server);
  settleReads(server);
  if (before.role === 'leader' && me.role !== 'leader') releaseClients(server, before);
  compactIfDue(server);
  saveProgress(server, before);
  return { state: me, effects: withWrongWrites(server, event) ?? effects };
}

function handle(server: Server, event: Event): void {
  if ('from' in event) return receive(server, event);
  switch (event.type) {
    case 'ElectionTimeout':
      return onElectionTimeout(server);
    case 'HeartbeatTimeout':
      return onHeartbeatTimeout(server);
    case 'ContactTimeout':
      if (server.design.hearsUntil === 'contactTimeout') loseContact(server);
      if (server.design.transferEndsBy === 'contactTimeout') endTransfer(server);
      return;
    case 'ClientRequest':
      return onClientRequest(server, event);
    case 'ChangeConfiguration':
      return server.has('membership') ? onChangeConfiguration(server, event.voters) : undefined;
    case 'TransferLeadership':
      return server.has('transfers') ? onTransferLeadership(server, event.target) : undefined;
  }
}

function onElectionTimeout(server: Server): void {
  const { me, design } = server;
  loseContact(server);
  if (me.role === 'leader') {
    if (design.idleTimer === 'restarted') server.restart('election');
    checkQuorum(server, 'electionTimeout');
  } else if (!isInvolved(server, me.id)) {
    // Until its removal is committed, a node may be the only one that can win (thesis §4.2.2).
    server.follow();
    server.restart('election');
  } else if (server.has('prevote')) askForPreVotes(server);
  else startElection(server);
}

function onHeartbeatTimeout(server: Server): void {
  const { me, design } = server;
  if (me.role === 'candidate' && !me.poll && design.asksAgain) askForVotes(server);
  if (me.role === 'leader') checkQuorum(server, 'heartbeat');
  if (me.role !== 'leader') return;
  beginHeartbeatRound(server);
  allowResending(server);
  ageChange(server);
  ageTransfer(server);
  sendHeartbeats(server);
}

function receive(server: Server, message: Message): void {
  const { me, design } = server;
  const { from, term } = message;
  // These come before the rule about newer terms, because they are exceptions to it.
  if ('voteGranted' in message && isPreVote(message)) return onPreVoteReply(server, message);
  if ('lastLogIndex' in message) {
    if (isPreVote(message)) return onPreVote(server, message);
    if (guardsLeader(server) && disturbs(server, message)) {
      if (design.disturbers === 'refused')
        server.send(from, { type: 'RequestVoteReply', voteGranted: false });
      return;
    }
  }
  server.adoptTerm(term);
  if (me.role === 'leader' && term === me.currentTerm && message.type.endsWith('Reply')) {
    noteReply(server, from);
    noteLearner(server, from);
    if ('round' in message) noteRound(server, from, message.round ?? 0);
  }
  switch (message.type) {
    case 'RequestVote':
      return onRequestVote(server, message);
    case 'RequestVoteReply':
      return onRequestVoteReply(server, message);
    case 'AppendEntries':
      return onAppendEntries(server, message);
    case 'AppendEntriesReply':
      return onAppendEntriesReply(server, message);
    case 'InstallSnapshot':
      return onInstallSnapshot(server, message);
    case 'InstallSnapshotReply':
      return onInstallSnapshotReply(server, message);
    case 'Probe':
      return onProbe(server, message);
    case 'TimeoutNow':
      return onTimeoutNow(server, message);
  }
}
