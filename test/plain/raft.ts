// Builds a Raft node with any combination of the extensions in the extended Raft paper and in Ongaro's thesis.

import type { ClientCommand, NodeId, RaftNode, Saved } from '../../lib/node/contract.ts';
import { Log } from '../../lib/node/log.ts';
import { append, refreshConfiguration } from './entries.ts';
import { applyCommitted, compactIfDue, restore } from './machine.ts';
import { advanceChange, onChangeConfiguration, onSlowRound } from './membership.ts';
import {
  advanceCommitIndex,
  onAppendEntries,
  onFollowerReply,
  onInstallSnapshot,
  recipients,
  replicate,
  sendHeartbeats,
} from './replication.ts';
import type { Event, Options, Server, State } from './server.ts';
import { needsContact, refuse } from './server.ts';
import {
  onElectionTimeout,
  onPreVote,
  onPreVoteReply,
  onRequestVote,
  onRequestVoteReply,
} from './voting.ts';

export function raft(options: Options = {}): RaftNode<State> {
  return {
    init: (id, peers, saved) => init(options, id, peers, saved),
    step(before: State, event: Event) {
      const server: Server = { options, state: { ...before }, effects: [] };
      handle(server, event);
      if (server.state.role === 'leader') lead(server);
      applyCommitted(server);
      compactIfDue(server);
      return { state: server.state, effects: server.effects };
    },
  };
}

function init(
  options: Options,
  id: NodeId,
  peers: readonly NodeId[],
  saved: Saved<State> = {},
): State {
  const { currentTerm = 0, votedFor = null, log = Log.empty, snapshot = null } = saved;
  const { lastIncludedIndex, lastIncludedTerm } = log;
  const entries = log.entriesFrom(1);
  const state: State = {
    id,
    peers,
    role: 'follower',
    currentTerm,
    votedFor,
    log: options.snapshots ? { lastIncludedIndex, lastIncludedTerm, entries } : entries,
    commitIndex: 0,
    lastApplied: 0,
    nextIndex: {},
    matchIndex: {},
    knownLeader: null,
    supporters: [],
    ...(options.checkQuorum && { responsive: [] }),
    ...(needsContact(options) && { hearsLeader: false }),
    ...(options.sessions && { store: {}, receipts: {} }),
    ...(options.snapshots && { store: {}, snapshot }),
    ...(options.membership && { order: null }),
  };
  if (state.snapshot) restore(state, state.snapshot);
  refreshConfiguration({ options, state, effects: [] });
  return state;
}

/** Unknown events are ignored, and so are those of an option that is off. */
function handle(server: Server, event: Event): void {
  const { options, state } = server;
  switch (event.type) {
    case 'ElectionTimeout':
      onElectionTimeout(server);
      break;
    case 'HeartbeatTimeout':
      if (state.role === 'leader') sendHeartbeats(server);
      break;
    case 'ContactTimeout':
      if (needsContact(options)) state.hearsLeader = false;
      onSlowRound(server);
      break;
    case 'ClientRequest':
      onClientRequest(server, event);
      break;
    case 'ChangeConfiguration':
      if (options.membership) onChangeConfiguration(server, event.voters);
      break;
    case 'PreVote':
      if (options.preVote) onPreVote(server, event);
      break;
    case 'PreVoteReply':
      if (options.preVote) onPreVoteReply(server, event);
      break;
    case 'RequestVote':
      onRequestVote(server, event);
      break;
    case 'RequestVoteReply':
      onRequestVoteReply(server, event);
      break;
    case 'AppendEntries':
      onAppendEntries(server, event);
      break;
    case 'AppendEntriesReply':
      onFollowerReply(server, event);
      break;
    case 'InstallSnapshot':
      if (options.snapshots) onInstallSnapshot(server, event);
      break;
    case 'InstallSnapshotReply':
      if (options.snapshots) onFollowerReply(server, event);
      break;
  }
}

/** Reads go through the log like any other command. */
function onClientRequest(server: Server, { command, client, sequence }: ClientCommand): void {
  const hasSession = server.options.sessions && client !== undefined && sequence !== undefined;
  const request = hasSession ? { command, client, sequence } : { command };
  if (server.state.role !== 'leader') return refuse(server, request);
  append(server, request);
  replicate(server);
}

/** This repeats, because a leader that is the only voter commits a new configuration as soon as it appends it. */
function lead(server: Server): void {
  const { options, state } = server;
  do {
    const before = recipients(state);
    advanceCommitIndex(state);
    // A last message tells removed servers that their removal is committed, so that they stop campaigning.
    const after = recipients(state);
    const removed = before.filter((peer) => !after.includes(peer));
    replicate(server, removed);
    applyCommitted(server);
  } while (options.membership && advanceChange(server));
}
