// What the nodes of the family send each other, and the other events that they handle.

import type { ClientCommand, NodeId } from '../../../lib/node/contract.ts';
import type { Entry } from '../../../lib/node/log.ts';
import type { Snapshot } from './state.ts';

interface Rpc<Type> {
  readonly type: Type;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: number;
}

export interface RequestVote extends Rpc<'RequestVote' | 'PreVote'> {
  readonly preVote?: true;
  /** The leader has asked for this election. */
  readonly isTransfer?: true;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface RequestVoteReply extends Rpc<'RequestVoteReply' | 'PreVoteReply'> {
  readonly preVote?: true;
  /** The term of the election that a pre-vote is about, unless `term` says it. */
  readonly about?: number;
  readonly voteGranted: boolean;
}

export interface AppendEntries extends Rpc<'AppendEntries'> {
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
  readonly serial?: number;
  /** The leader's latest round of confirming reads. The reply repeats it. */
  readonly round?: number;
  /** It is empty because it is a heartbeat, even if the follower lacks entries. */
  readonly isBeat?: true;
}

/** Which of the numbers it has depends on `replyNames` and `backoff`. */
export interface AppendEntriesReply extends Rpc<'AppendEntriesReply'> {
  readonly success: boolean;
  readonly round?: number;
  readonly isBeat?: true;
  readonly lastIndex: number;
  readonly prevLogIndex: number;
  readonly count: number;
  readonly begin: number;
  readonly end: number;
  readonly serial: number;
  readonly logLength: number;
  readonly committed: number;
  readonly conflictTerm: number | null;
  readonly conflictIndex: number;
}

/** A whole snapshot, or a chunk of its text. */
export interface InstallSnapshot extends Rpc<'InstallSnapshot'> {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly data: Snapshot | string;
  readonly offset?: number;
  readonly done?: boolean;
  /** Entries that follow the snapshot. */
  readonly tail?: readonly Entry[];
}

/** The reply to a leader of an earlier term has only the term. */
export interface InstallSnapshotReply extends Rpc<'InstallSnapshotReply'> {
  readonly lastIncludedIndex?: number;
  /** How much of the text the follower has, if it needs more. */
  readonly received?: number;
}

/** Asks only whether the sender still leads. */
export interface Probe extends Rpc<'Probe' | 'ProbeReply'> {
  readonly round?: number;
}

export type TimeoutNow = Rpc<'TimeoutNow'>;

export type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot
  | InstallSnapshotReply
  | Probe
  | TimeoutNow;

export type Event =
  | Message
  | { readonly type: 'ElectionTimeout' | 'HeartbeatTimeout' | 'ContactTimeout' }
  | ({ readonly type: 'ClientRequest' } & ClientCommand)
  | { readonly type: 'ChangeConfiguration'; readonly voters: readonly NodeId[] }
  | { readonly type: 'TransferLeadership'; readonly target: NodeId };
