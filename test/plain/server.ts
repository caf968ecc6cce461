// Defines the options, the state, and the messages of the node in raft.ts, and the small acts that all its parts share.

import type {
  ClientCommand,
  Effect,
  NodeId,
  NodeState,
  Snapshot,
  TimerName,
} from '../../lib/node/contract.ts';
import type { KeyValues } from '../../lib/node/key-value.ts';
import type { Entry, PlainLog } from '../../lib/node/log.ts';

export interface Options {
  /** A new leader appends an entry that changes nothing (§8). With `membership`, it does so anyway. */
  readonly noOp?: boolean;
  /** A leader that a majority does not answer steps down (thesis §6.2). */
  readonly checkQuorum?: boolean;
  /** A node asks whether it could win before it starts an election (thesis §9.6). */
  readonly preVote?: boolean;
  /** A command takes effect once, however often its client sends it (§8). */
  readonly sessions?: boolean;
  /** Snapshots replace applied entries (§7). */
  readonly snapshots?: boolean;
  /** The voters can change: by joint consensus (§6), or one at a time (thesis §4.1). */
  readonly membership?: false | 'joint' | 'single';
}

export interface State extends NodeState {
  currentTerm: number;
  votedFor: NodeId | null;
  log: PlainLog;
  commitIndex: number;
  lastApplied: number;
  nextIndex: Readonly<Record<NodeId, number>>;
  matchIndex: Readonly<Record<NodeId, number>>;
  knownLeader: NodeId | null;
  /** Who has said yes in the current election or pre-election. */
  supporters: readonly NodeId[];
  /** With `checkQuorum`: who has replied since the leader last counted. */
  responsive?: readonly NodeId[];
  /** With `sessions` or `snapshots`: the state machine. */
  store?: KeyValues;
  /** With `sessions`: the latest command of each client. */
  receipts?: Snapshot['sessions'];
  /** With `membership`: the change that this leader has taken and not yet answered. */
  order?: Order | null;
}

export interface Order {
  readonly voters: readonly NodeId[];
  /** Null once the change is in the log. */
  readonly round: {
    /** The round ends when all new servers have this index. */
    readonly goal: number;
    /** Whether it has lasted an election timeout. */
    readonly isSlow: boolean;
  } | null;
  /** How many election timeouts all rounds together have lasted. */
  readonly timeouts: number;
}

type Body =
  | { type: 'PreVote'; lastLogIndex: number; lastLogTerm: number }
  | { type: 'PreVoteReply'; voteGranted: boolean; askedInTerm: number }
  | { type: 'RequestVote'; lastLogIndex: number; lastLogTerm: number }
  | { type: 'RequestVoteReply'; voteGranted: boolean }
  | {
      type: 'AppendEntries';
      prevLogIndex: number;
      prevLogTerm: number;
      entries: readonly Entry[];
      leaderCommit: number;
    }
  | { type: 'InstallSnapshot'; snapshot: Snapshot }
  /** `resumeAt` is the index of the entry that the follower wants next. */
  | { type: 'AppendEntriesReply'; success: boolean; resumeAt: number }
  | { type: 'InstallSnapshotReply'; success: boolean; resumeAt: number };

export type Rpc<Type = string> = Extract<Body, { type: Type }> & {
  from: NodeId;
  to: NodeId;
  term: number;
};

export type Event =
  | Rpc
  | { type: 'ElectionTimeout' }
  | { type: 'HeartbeatTimeout' }
  | { type: 'ContactTimeout' }
  | ({ type: 'ClientRequest' } & ClientCommand)
  | { type: 'ChangeConfiguration'; voters: readonly NodeId[] };

/** A node during one step. The state is a shallow copy, so its fields may be replaced, but not changed in place. */
export interface Server {
  readonly options: Options;
  readonly state: State;
  readonly effects: Effect[];
}

export const including = (ids: readonly NodeId[], id: NodeId) =>
  ids.includes(id) ? ids : [...ids, id];

export const needsContact = ({ preVote, membership }: Options) => Boolean(preVote || membership);

export function send({ state, effects }: Server, to: NodeId, body: Body): void {
  const message: Rpc = { ...body, from: state.id, to, term: state.currentTerm };
  effects.push({ type: 'send', message });
}

export function restart({ effects }: Server, timer: TimerName): void {
  effects.push({ type: 'restartTimer', timer });
}

export function refuse({ state, effects }: Server, request: Omit<ClientCommand, 'read'>): void {
  effects.push({ type: 'answer', ...request, applied: false, leaderId: state.knownLeader });
}

export function setTermAndVote(
  { state, effects }: Server,
  currentTerm: number,
  votedFor: NodeId | null,
): void {
  state.currentTerm = currentTerm;
  state.votedFor = votedFor;
  effects.push({ type: 'persist', fields: { currentTerm, votedFor } });
}

/** The command of the entry that completes a change, and of the answer to the administrator. */
export const orderCommand = (voters: readonly NodeId[]) => `voters ${voters.join(' ')}`;

export function dropOrder(server: Server): void {
  const { order } = server.state;
  if (!order) return;
  server.state.order = null;
  // A change that is in the log may still be committed, so it cannot be refused.
  if (order.round) refuse(server, { command: orderCommand(order.voters) });
}

export function becomeFollower(server: Server, leader: NodeId | null): void {
  const { state, effects } = server;
  const wasLeader = state.role === 'leader';
  state.role = 'follower';
  state.knownLeader = leader;
  state.supporters = [];
  if (!wasLeader) return;
  effects.push({ type: 'stopTimer', timer: 'heartbeat' });
  restart(server, 'election');
  dropOrder(server);
}

/** Takes on a newer term. False if the message is from an older one. */
export function checkTerm(server: Server, { term }: Rpc): boolean {
  if (term > server.state.currentTerm) {
    setTermAndVote(server, term, null);
    becomeFollower(server, null);
  }
  return term === server.state.currentTerm;
}
