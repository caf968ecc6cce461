// The state and the messages of chapter 4, and functions that several of its rules use.

import type { Entry, Log } from '../../lib/node/log.ts';
import type { KeyValues } from '../../lib/node/key-value.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { ActionsOf, MessageOf } from '../../lib/rules/rule.ts';
import type { Voting, VotingState } from '../03-voting/voting.ts';

export interface ReplicationState extends VotingState {
  /** The leader of currentTerm, if this node knows it. Clients are redirected to it. */
  leaderId: NodeId | null;
  /** The entries that this node has stored. */
  log: Log;
  /** The index of the last entry that is known to be committed (Fig. 2). */
  commitIndex: number;
  /** The index of the last entry that this node has applied (Fig. 2). It never exceeds commitIndex. */
  lastApplied: number;
  /** The state machine after lastApplied. */
  machine: KeyValues;
  /** On a leader, for each peer: the index of the next entry to send. It is a guess until the peer replies. */
  nextIndex: Record<NodeId, number>;
  /**
   * On a leader, for each peer: the index of the last entry that the peer is known to store. It is a lower bound, because a
   * reply may be lost or still on its way.
   */
  matchIndex: Record<NodeId, number>;
}

export interface Replication {
  state: ReplicationState;
  messages: {
    RequestVote: {
      /** The current term of the sender. */
      term: number;
      lastLogIndex: number;
      lastLogTerm: number;
    };
    RequestVoteReply: Voting['messages']['RequestVoteReply'];
    AppendEntries: {
      term: number;
      /** The index just before the entries. */
      prevLogIndex: number;
      /** The term of the leader's entry at prevLogIndex. */
      prevLogTerm: number;
      /** The entries to store, if any. */
      entries: readonly Entry[];
      /** The leader's commitIndex. */
      leaderCommit: number;
    };
    /** The reply is about the entries after prevLogIndex, up to lastIndex. */
    AppendEntriesReply: {
      /** The current term of the sender. */
      term: number;
      /** True if the follower has accepted the entries. */
      success: boolean;
      /** The prevLogIndex of the message that this is a reply to. */
      prevLogIndex: number;
      /** The index of the last entry in that message, or its prevLogIndex if it had none. */
      lastIndex: number;
    };
  };
}

/** The most entries in one message. */
export const entriesPerMessage = 3;

/** Makes the node a leader that does not know yet which entries the others have (Fig. 2, State on leaders). */
export function startLeading(me: ReplicationState): void {
  me.role = 'leader';
  me.leaderId = me.id;
  me.nextIndex = Object.fromEntries(me.peers.map((peer) => [peer, me.log.lastIndex + 1]));
  me.matchIndex = Object.fromEntries(me.peers.map((peer) => [peer, 0]));
}

/** Forgets who leads, and the progress of the followers. */
export function stopLeading(me: ReplicationState): void {
  me.leaderId = null;
  me.nextIndex = {};
  me.matchIndex = {};
}

/** Sends a peer the entries from its nextIndex on. If there are none, the message is just a heartbeat. */
export function sendEntries(
  me: ReplicationState,
  peer: NodeId,
  act: ActionsOf<Replication, 'AppendEntries'>,
) {
  const nextIndex = me.nextIndex[peer] ?? 1;
  act.send(peer, {
    type: 'AppendEntries',
    term: me.currentTerm,
    prevLogIndex: nextIndex - 1,
    prevLogTerm: me.log.termAt(nextIndex - 1) ?? 0,
    entries: me.log.entriesFrom(nextIndex, entriesPerMessage),
    leaderCommit: me.commitIndex,
  });
}

type AppendEntries = MessageOf<Replication, 'AppendEntries'>;

/** The index of the last entry in a message, or prevLogIndex if it has none. */
export const lastIndexOf = ({ prevLogIndex, entries }: AppendEntries) =>
  prevLogIndex + entries.length;

/** The reply to an AppendEntries. */
export const replyTo = (me: ReplicationState, append: AppendEntries, success: boolean) =>
  ({
    type: 'AppendEntriesReply',
    term: me.currentTerm,
    success,
    prevLogIndex: append.prevLogIndex,
    lastIndex: lastIndexOf(append),
  }) as const;
