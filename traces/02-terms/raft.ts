// Raft as of chapter 2, in one file. It gives away the solutions to the exercises so far.
// Generated from the rules of the chapters. Do not edit.
//
// In every function, `me` is this node's state, and `act` collects what the node wants done, such
// as sending a message. Each rule starts with its name and its source: § and Fig. refer to the
// extended Raft paper, and "thesis" to Ongaro's dissertation.
//
// Nothing is written to disk yet, so a node that restarts forgets everything.

import { type Effect, type LocalEvent, type NodeId } from '../../lib/node/contract.ts';

/** Handles one event. Returns the next state, and the effects to carry out in order. */
function step(before: State, event: Message | LocalEvent): { state: State; effects: Effect[] } {
  const me = { ...before };
  const act = new Actions(me, event);

  if (event.type === 'ElectionTimeout') onElectionTimeout(me, act);
  else if (event.type === 'HeartbeatTimeout') onHeartbeatTimeout(me, act);
  else if (event.type === 'AppendEntries') onAppendEntries(me, event, act);
  else if (event.type === 'AppendEntriesReply') onAppendEntriesReply(me, event, act);

  return { state: me, effects: act.effects };
}

// ----- One handler for each event -----

function onElectionTimeout(me: State, act: Actions): void {
  // start-election (§5.2, Fig. 2 Followers 2, Candidates 1)
  // A node whose election timer runs out starts a new term as a candidate.
  if (me.role !== 'leader') {
    me.role = 'candidate';
    act.restartElectionTimer();
    me.currentTerm += 1;
  }

  maybeBecomeLeader(me, act);
}

function onHeartbeatTimeout(me: State, act: Actions): void {
  // send-heartbeats (§5.2, Fig. 2 Leaders 1)
  // The leader keeps sending heartbeats, so that no follower times out.
  if (me.role === 'leader') {
    act.broadcast({ type: 'AppendEntries', term: me.currentTerm });
    act.restartHeartbeatTimer();
  }
}

function onAppendEntries(me: State, request: AppendEntries, act: Actions): void {
  maybeAdoptNewerTerm(me, request, act);

  // refuse-stale-leader (§5.1, Fig. 2 AppendEntries 1)
  // Reject a heartbeat from an older term. The reply carries the newer term.
  if (request.term < me.currentTerm) {
    act.reply({ type: 'AppendEntriesReply', term: me.currentTerm, success: false });
    return;
  }

  // follow-leader (§5.2, Fig. 2 Followers 2, Candidates 3)
  // A node that hears from a leader follows it and resets its election timer.
  me.role = 'follower';
  act.restartElectionTimer();
}

function onAppendEntriesReply(me: State, reply: AppendEntriesReply, act: Actions): void {
  maybeAdoptNewerTerm(me, reply, act);
}

// ----- Rules that are not tied to one event -----

// adopt-newer-term (§5.1, Fig. 2 All Servers 2)
// A node that sees a newer term adopts it and becomes a follower.
function maybeAdoptNewerTerm(me: State, message: { term: number }, act: Actions): void {
  if (message.term > me.currentTerm) {
    // A leader that steps down needs a running election timer, like every follower.
    if (me.role === 'leader') act.restartElectionTimer();
    me.currentTerm = message.term;
    me.role = 'follower';
  }
}

// become-leader (§5.2, Fig. 2 Leaders 1)
// A candidate becomes leader and tells everyone at once.
function maybeBecomeLeader(me: State, act: Actions): void {
  if (me.role === 'candidate') {
    me.role = 'leader';
    act.broadcast({ type: 'AppendEntries', term: me.currentTerm });
    act.restartHeartbeatTimer();
  }
}

// ----- State and messages -----

interface State {
  /** The name of this node. */
  readonly id: NodeId;
  /**
   * The nodes to which this node sends messages: all others in the cluster, in alphabetical order.
   */
  readonly peers: readonly NodeId[];
  /** What this node is right now, such as a follower or the leader. */
  role: Role;
  /** The latest term that this node has seen. It starts at 0 and never decreases (Fig. 2). */
  currentTerm: number;
}

/** A node's first state. */
function init(id: NodeId, peers: readonly NodeId[]): State {
  return {
    id,
    peers,
    role: 'follower',
    currentTerm: 0,
  };
}

type Message = AppendEntries | AppendEntriesReply;

interface Envelope {
  from: NodeId;
  to: NodeId;
}

interface AppendEntries extends Envelope {
  type: 'AppendEntries';
  /** The current term of the sender. */
  term: number;
}

/** In this chapter, the reply is always no. */
interface AppendEntriesReply extends Envelope {
  type: 'AppendEntriesReply';
  /** The current term of the sender. */
  term: number;
  success: boolean;
}

/**
 * The roles of Figure 4. A pre-candidate (chapter 7) first asks whether it could win an election.
 */
type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

// ----- Effects -----

/** A message without its envelope. */
type Body<M = Message> = M extends Message ? Omit<M, keyof Envelope> : never;

/** Collects what a step asks the outside world to do, in order. */
class Actions {
  readonly effects: Effect[] = [];
  readonly me: State;
  readonly event: Message | LocalEvent;

  constructor(me: State, event: Message | LocalEvent) {
    this.me = me;
    this.event = event;
  }

  send(to: NodeId, body: Body): void {
    this.effects.push({ type: 'send', message: { ...body, from: this.me.id, to } });
  }

  broadcast(body: Body): void {
    for (const peer of this.me.peers) this.send(peer, body);
  }

  reply(body: Body): void {
    if (!('from' in this.event)) throw new Error(`${this.event.type} has no sender to reply to`);
    this.send(this.event.from, body);
  }

  restartElectionTimer(): void {
    this.effects.push({ type: 'restartTimer', timer: 'election' });
  }

  restartHeartbeatTimer(): void {
    this.effects.push({ type: 'restartTimer', timer: 'heartbeat' });
  }
}

export default { init, step };
