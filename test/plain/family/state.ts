// The state of a node of the family.

import type { ClientCommand, NodeId } from '../../../lib/node/contract.ts';
import type { KeyValues } from '../../../lib/node/key-value.ts';
import type { Configuration, PlainLog } from '../../../lib/node/log.ts';

type ByNode<T> = Readonly<Record<NodeId, T>>;

/** The entries of an AppendEntries: those after `prev`, up to `last`. */
export interface Span {
  readonly prev: number;
  readonly last: number;
}

export interface State {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  currentTerm: number;
  votedFor: NodeId | null;
  log: PlainLog;
  commitIndex: number;
  lastApplied: number;
  nextIndex: ByNode<number>;
  matchIndex: ByNode<number>;
  leader: NodeId | null;
  /** What each node has answered this candidate. */
  ballots: ByNode<boolean>;
  /** The followers to which a leader that pipelines sends without waiting. */
  streaming: ByNode<boolean>;
  /** If replies name their request by a number: the latest number, and the latest requests to each follower. */
  serial: number;
  pending: ByNode<readonly (Span & { readonly serial: number })[]>;
  events: number;

  // The optional fields are there only with their features, because the tests read them.
  hearsLeader?: boolean;
  machine?: KeyValues;
  sessions?: Sessions;
  snapshot?: Snapshot | null;
  configuration?: Configuration;
  /** While it asks for pre-votes: who has said yes. */
  poll: { readonly yes: readonly NodeId[]; readonly isTransfer: boolean } | null;
  /** Whether its leader has asked for this election. */
  isSuccessor: boolean;
  /** For each follower: how often the leader has checked its quorum since the latest reply. */
  silence: ByNode<number>;
  reads: readonly Read[];
  /** The latest round that the leader has begun, and the latest that each follower has replied to. */
  round: number;
  confirmed: ByNode<number>;
  /** The rounds that began with the two latest regular heartbeats. */
  heartbeatRounds: readonly number[];
  /** The snapshot that each follower is getting, and whether a message with it was sent since the latest heartbeat. */
  sending: ByNode<{ snapshot: Snapshot; offset: number; isSent: boolean } | null>;
  /** The chunks so far, from the leader of a term. */
  receiving: { readonly term: number; readonly index: number; readonly text: string } | null;
  /** A crash has left a log on disk that does not fit the snapshot. */
  hasStaleLog: boolean;
  change: Change | null;
  transfer: Transfer | null;
  /** The commands that wait for the end of a transfer. */
  held: readonly ClientCommand[];
  hasNamedSuccessor: boolean;
}

/** The latest command of each client. */
export type Sessions = ByNode<{ readonly sequence: number; readonly result: string | null }>;

/** With sessions, it has one of the three fields for them. */
export interface Snapshot {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly machine: KeyValues;
  readonly configuration?: Configuration;
  readonly sessions?: Sessions;
  readonly clients?: Sessions;
  readonly rows?: readonly (readonly [client: string, sequence: number, result: string | null])[];
}

interface Read {
  readonly request: ClientCommand;
  /** The round that a majority has to reply to, or 0 if a lease has confirmed it. */
  readonly round: number;
  /** What has to be applied first. Null until the leader knows what is committed. */
  readonly index: number | null;
}

export interface Change {
  readonly voters: readonly NodeId[];
  /** The index that new nodes have to reach in this round. Null once the change is in the log. */
  readonly goal: number | null;
  readonly rounds: number;
  readonly heartbeatsInRound: number;
  /** For each new node: the heartbeats since its latest reply. */
  readonly silence: ByNode<number>;
}

interface Transfer {
  readonly target: NodeId;
  readonly heartbeats: number;
  readonly isTold: boolean;
}

/** What only a leader uses. It starts over in each term. */
export const freshLeader = {
  streaming: {},
  pending: {},
  silence: {},
  round: 0,
  confirmed: {},
  heartbeatRounds: [],
  sending: {},
  hasNamedSuccessor: false,
} satisfies Partial<State>;
