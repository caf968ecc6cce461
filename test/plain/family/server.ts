// A node of the family during one step: its state, its messages, and how it writes to disk.

import type { Effect, NodeId, TimerName } from '../../../lib/node/contract.ts';
import type { Entry } from '../../../lib/node/log.ts';
import type { Design } from './design.ts';

type ByNode<T> = Readonly<Record<NodeId, T>>;

/** The entries of an AppendEntries: those after `prev`, up to `last`. */
export interface Span {
  readonly prev: number;
  readonly last: number;
}

export interface State {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  role: 'follower' | 'candidate' | 'leader';
  currentTerm: number;
  votedFor: NodeId | null;
  log: readonly Entry[];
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
}

interface Rpc<Type> {
  readonly type: Type;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: number;
}

export interface RequestVote extends Rpc<'RequestVote'> {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface RequestVoteReply extends Rpc<'RequestVoteReply'> {
  readonly voteGranted: boolean;
}

export interface AppendEntries extends Rpc<'AppendEntries'> {
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
  readonly serial?: number;
  /** It is empty because it is a heartbeat, even if the follower lacks entries. */
  readonly isBeat?: true;
}

/** Which of the numbers it has depends on `replyNames` and `backoff`. */
export interface AppendEntriesReply extends Rpc<'AppendEntriesReply'> {
  readonly success: boolean;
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

export class Server {
  readonly design: Design;
  readonly me: State;
  readonly effects: Effect[] = [];

  constructor(design: Design, before: State) {
    this.design = design;
    this.me = { ...before };
  }

  get majority(): number {
    return Math.floor((this.me.peers.length + 1) / 2) + 1;
  }

  termAt(index: number): number {
    return this.me.log[index - 1]?.term ?? 0;
  }

  send(to: NodeId, body: { readonly type: string } & Record<string, unknown>): void {
    const message = { ...body, from: this.me.id, to, term: this.me.currentTerm };
    this.effects.push({ type: 'send', message });
  }

  restart(timer: TimerName): void {
    this.effects.push({ type: 'restartTimer', timer });
  }

  /** The new role has no use for this timer. */
  leaveIdle(timer: TimerName): void {
    if (this.design.idleTimer === 'stopped') this.effects.push({ type: 'stopTimer', timer });
  }

  follow(): void {
    const { me } = this;
    if (me.role === 'leader') {
      this.restart('election');
      this.leaveIdle('heartbeat');
      if (this.design.clearsProgress) Object.assign(me, { nextIndex: {}, matchIndex: {} });
    }
    me.role = 'follower';
  }

  enterTerm(currentTerm: number, votedFor: NodeId | null): void {
    Object.assign(this.me, { currentTerm, votedFor, leader: null });
    // The term comes first. A crash in between leaves an old vote in the new term, which only costs that vote.
    this.write({ currentTerm, votedFor }, [{ currentTerm }, { votedFor }]);
  }

  vote(votedFor: NodeId): void {
    this.me.votedFor = votedFor;
    this.write({ votedFor }, [{ votedFor }]);
  }

  /** Replaces all entries after an index. */
  store(upTo: number, entries: readonly Entry[]): void {
    const cut = upTo < this.me.log.length ? [{ log: { upTo } }] : [];
    this.me.log = [...this.me.log.slice(0, upTo), ...entries];
    const each = entries.map((entry, i) => ({ log: { from: upTo + 1 + i, entries: [entry] } }));
    this.write({ log: { upTo, from: upTo + 1, entries } }, [...cut, ...each]);
  }

  /** A design with one write per step puts it before all other effects. */
  writeOnce(before: State): void {
    const { writes } = this.design;
    if (writes !== 'difference' && writes !== 'everything') return;
    const { currentTerm, votedFor, log } = this.me;
    const isAll = writes === 'everything';
    const upTo = isAll ? 0 : log.findIndex((entry, i) => entry.term !== before.log[i]?.term);
    const fields = {
      ...((isAll || currentTerm !== before.currentTerm) && { currentTerm }),
      ...((isAll || votedFor !== before.votedFor) && { votedFor }),
      ...(upTo >= 0 && { log: { upTo, from: upTo + 1, entries: log.slice(upTo) } }),
    };
    if (Object.keys(fields).length > 0) this.effects.unshift({ type: 'persist', fields });
  }

  private write(whole: Fields, pieces: readonly Fields[]): void {
    const { writes } = this.design;
    const all = writes === 'eachChange' ? [whole] : writes === 'eachField' ? pieces : [];
    for (const fields of all) this.effects.push({ type: 'persist', fields });
  }
}

type Fields = Extract<Effect, { type: 'persist' }>['fields'];
