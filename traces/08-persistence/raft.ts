// Raft as of chapter 8, in one file. It gives away the solutions to the exercises so far.
// Cut from tools/one-file/raft.template. To experiment, make a copy in this folder.
//
// A node waits for an event, such as a message or a timeout, and runs one handler. The handler
// changes `me`, the node's state, and asks `act` to send messages and restart timers. It always
// runs to its end before the next event, so there are no locks.
//
// § and Figure refer to the extended Raft paper, and "thesis" to Ongaro's dissertation.

import type { Effect, LocalEvent, NodeId, Saved, Write } from '../../lib/node/contract.ts';
import { applyCommand, noOp, type KeyValues } from '../../lib/node/key-value.ts';
import { Log, type Entry } from '../../lib/node/log.ts';

// ----- State -----

interface State {
  // Persistent state. A node writes each change to disk before it tells anyone about it.

  /** The latest term that this node has seen. */
  currentTerm: number;
  /** The candidate that got this node's vote in currentTerm. */
  votedFor: NodeId | null;
  /** Entries of the form { term, command }. The first has index 1, and termAt(0) is 0. */
  log: Log;

  // Volatile state.

  /** The highest index that this node knows to be committed. */
  commitIndex: number;
  /** The highest index that this node has applied to its state machine. */
  lastApplied: number;

  // Volatile state on leaders, with one number for each follower.

  /** The next entry to send. This is a guess, and it starts out optimistic. */
  nextIndex: Record<NodeId, number>;
  /** How far the follower's log is known to match. Only this number counts toward a commit. */
  matchIndex: Record<NodeId, number>;

  // What Figure 2 doesn't list. All of it is volatile.

  readonly id: NodeId;
  /** Doesn't include this node. */
  readonly peers: readonly NodeId[];
  role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  /** On a candidate: who has voted for it, itself included. */
  votesGranted: readonly NodeId[];
  /** The leader, if this node knows it, so that it can tell clients where to go. */
  leaderId: NodeId | null;
  /** The state machine, which is a small key-value store. */
  machine: KeyValues;
  /** On a leader: the followers that have replied since its last election timeout. */
  heardFrom: readonly NodeId[];
  /** On a pre-candidate: who would vote for it, itself included. */
  preVotesGranted: readonly NodeId[];
  /** Whether a leader's message has arrived within the shortest election timeout. */
  hearsLeader: boolean;
}

/** A node starts as a follower, with its election timer running. `saved` is what its disk holds. */
function init(id: NodeId, peers: readonly NodeId[], saved?: Saved<State>): State {
  return {
    currentTerm: 0,
    votedFor: null,
    log: Log.empty,
    commitIndex: 0,
    lastApplied: 0,
    nextIndex: {},
    matchIndex: {},
    id,
    peers,
    role: 'follower',
    votesGranted: [],
    leaderId: null,
    machine: {},
    heardFrom: [],
    preVotesGranted: [],
    hearsLeader: false,
    ...saved,
  };
}

// ----- Terms (§5.1) -----

/**
 * Every message with a term comes here first, even a reply. That is how a leader that was cut off
 * finds out that the others have moved on.
 */
function adoptNewerTerm(me: State, term: number, act: Actions): void {
  if (term <= me.currentTerm) return;

  // A deposed leader gives its successor a full timeout to get in touch.
  if (me.role === 'leader') act.restartElectionTimer();
  me.currentTerm = term;
  // The old vote was for an election that is over.
  me.votedFor = null;
  // One atomic write. If a crash left the old term with its vote erased, the node could vote twice.
  act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor });
  stepDown(me);
  me.votesGranted = [];
  me.preVotesGranted = [];
}

function stepDown(me: State): void {
  me.role = 'follower';
  me.leaderId = null;
  me.nextIndex = {};
  me.matchIndex = {};
  me.heardFrom = [];
}

// ----- Elections (§5.2) -----

// Election timeouts are random, so that one node usually times out well before the others. This
// file only says when to restart the timer. Whatever runs the node, such as our simulator, draws a
// new duration each time: 150 to 300 ms in the paper's example.

function onElectionTimeout(me: State, act: Actions): void {
  // Figure 2 calls startElection right away. We first ask whether it's worth it: see PreVote below.
  if (me.role === 'leader') checkQuorum(me);
  else startPreVote(me, act);

  // The timer runs in every role. For a leader, each timeout begins a new count of replies.
  me.heardFrom = [];
  act.restartElectionTimer();

  // In a cluster of one, no reply will ever come, and the node's own vote is enough.
  if (hasWon(me)) becomeLeader(me, act);
}

function startElection(me: State, act: Actions): void {
  me.role = 'candidate';
  me.currentTerm += 1;
  me.votedFor = me.id;
  act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor });
  me.votesGranted = [me.id];
  me.preVotesGranted = [];
  me.leaderId = null;
  // If the votes split and nobody wins, this timer starts the next attempt.
  act.restartElectionTimer();
  act.broadcast({
    type: 'RequestVote',
    term: me.currentTerm,
    lastLogIndex: me.log.lastIndex,
    lastLogTerm: me.log.lastTerm,
  });
}

interface RequestVote extends Envelope {
  type: 'RequestVote';
  term: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

interface RequestVoteReply extends Envelope {
  type: 'RequestVoteReply';
  term: number;
  voteGranted: boolean;
}

function onRequestVote(me: State, request: RequestVote, act: Actions): void {
  adoptNewerTerm(me, request.term, act);
  const reply = (voteGranted: boolean) =>
    act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted });

  if (request.term < me.currentTerm) return reply(false);
  // Any two majorities share a node. If that node votes only once, a term can't have two leaders.
  if (me.votedFor !== null && me.votedFor !== request.from) return reply(false);
  if (!isUpToDate(request, me.log)) return reply(false);

  me.votedFor = request.from;
  // Disk first. Otherwise B could vote for A, crash, forget, and vote for C in the same term.
  act.persist({ votedFor: me.votedFor });
  // Give the candidate time to win. A refusal is no reason to restart the timer.
  act.restartElectionTimer();
  reply(true);
}

/**
 * The election restriction (§5.4.1). A committed entry is on a majority, so every winner needs the
 * vote of a node that has it. The last term counts before the length, because a leader that is cut
 * off can grow a long log of entries that were never committed.
 */
function isUpToDate(candidate: { lastLogIndex: number; lastLogTerm: number }, log: Log): boolean {
  if (candidate.lastLogTerm !== log.lastTerm) return candidate.lastLogTerm > log.lastTerm;
  return candidate.lastLogIndex >= log.lastIndex;
}

function onRequestVoteReply(me: State, reply: RequestVoteReply, act: Actions): void {
  adoptNewerTerm(me, reply.term, act);
  // B's yes from term 1 is worth nothing in term 2, where B may have voted for someone else.
  if (reply.term !== me.currentTerm) return;
  if (me.role !== 'candidate' || !reply.voteGranted) return;

  me.votesGranted = including(me.votesGranted, reply.from);
  if (hasWon(me)) becomeLeader(me, act);
}

/** More than half of the whole cluster, which is the peers and this node: 2 of 3, but 3 of 4. */
function majority(me: State): number {
  return Math.floor((me.peers.length + 1) / 2) + 1;
}

function hasWon(me: State): boolean {
  return me.role === 'candidate' && me.votesGranted.length >= majority(me);
}

function becomeLeader(me: State, act: Actions): void {
  me.role = 'leader';
  me.leaderId = me.id;
  // Guess that every follower is up to date, but count on nothing until it says so.
  me.nextIndex = Object.fromEntries(me.peers.map((peer) => [peer, me.log.lastIndex + 1]));
  me.matchIndex = Object.fromEntries(me.peers.map((peer) => [peer, 0]));
  me.heardFrom = [];
  // Inherited entries are committed only along with one from this term (see advanceCommitIndex).
  // A client may never come to supply that entry, so the leader adds an empty one (§8).
  appendCommand(me, noOp, act);
  // Tell the others at once, before another election timer runs out.
  sendHeartbeats(me, act);
  // The followers get a full timeout to reply before the first checkQuorum.
  act.restartElectionTimer();
}

// ----- Replication: the leader sends entries (§5.3) -----

interface AppendEntries extends Envelope {
  type: 'AppendEntries';
  term: number;
  /** The index and the term of the leader's entry just before `entries`. */
  prevLogIndex: number;
  prevLogTerm: number;
  entries: readonly Entry[];
  leaderCommit: number;
}

interface AppendEntriesReply extends Envelope {
  type: 'AppendEntriesReply';
  term: number;
  success: boolean;
  /** Replies can arrive in any order, so each says where its request began and ended. */
  prevLogIndex: number;
  lastIndex: number;
  /** In a rejection, a hint about where to try next: see hintFor. */
  conflictTerm: number;
  conflictIndex: number;
}

function onClientRequest(me: State, command: string, act: Actions): void {
  if (me.role !== 'leader') return act.answer(command, { applied: false, leaderId: me.leaderId });

  // The client gets no answer yet. That has to wait until the entry is committed and applied.
  appendCommand(me, command, act);
  for (const peer of me.peers) sendEntries(me, peer, act);
}

function appendCommand(me: State, command: string, act: Actions): void {
  const entries = [{ term: me.currentTerm, command }];
  me.log = me.log.append(entries);
  // The leader counts its own copy toward the majority, so that copy must survive a crash, too.
  act.persist({ log: { from: me.log.lastIndex, entries } });
}

function onHeartbeatTimeout(me: State, act: Actions): void {
  // The timer may be left over from a time when this node led.
  if (me.role === 'leader') sendHeartbeats(me, act);
}

/** A heartbeat carries the entries from nextIndex on, so it is also the retry of a lost message. */
function sendHeartbeats(me: State, act: Actions): void {
  for (const peer of me.peers) sendEntries(me, peer, act);
  act.restartHeartbeatTimer();
}

/** Small enough to follow in a picture. A real system sends many more. */
const entriesPerMessage = 3;

function sendEntries(me: State, peer: NodeId, act: Actions): void {
  const nextIndex = me.nextIndex[peer] ?? 1;
  const prevLogIndex = nextIndex - 1;
  act.send(peer, {
    type: 'AppendEntries',
    term: me.currentTerm,
    prevLogIndex,
    prevLogTerm: me.log.termAt(prevLogIndex) ?? 0,
    entries: me.log.entriesFrom(nextIndex, entriesPerMessage),
    leaderCommit: me.commitIndex,
  });
}

// ----- Replication: a follower stores them (§5.3) -----

function onAppendEntries(me: State, request: AppendEntries, act: Actions): void {
  adoptNewerTerm(me, request.term, act);
  // The sender doesn't know that a newer term has begun. The term in the reply will tell it.
  if (request.term < me.currentTerm) return replyToLeader(me, request, false, act);

  // The sender leads this term, whether or not its entries turn out to fit.
  me.role = 'follower';
  me.leaderId = request.from;
  act.restartElectionTimer();
  noteLeaderContact(me, act);

  // Two logs with the same term at the same index are equal up to there (Log Matching), so one
  // comparison checks the whole prefix. A log that is too short has no term there, and fails, too.
  const fits = me.log.termAt(request.prevLogIndex) === request.prevLogTerm;
  if (!fits) return replyToLeader(me, request, false, act);

  storeEntries(me, request, act);

  // This message vouches for the log only up to its own last entry. Whatever comes after that may
  // be left over from an old leader, and must not be committed.
  const committed = Math.min(request.leaderCommit, lastNewIndex(request));
  me.commitIndex = Math.max(me.commitIndex, committed);
  replyToLeader(me, request, true, act);
}

function storeEntries(me: State, request: AppendEntries, act: Actions): void {
  // Where the logs disagree, the leader's wins.
  const conflict = firstConflict(me.log, request);
  if (conflict !== null) {
    me.log = me.log.upTo(conflict - 1);
    // Overwriting isn't enough: old entries beyond the new ones would be back after a crash.
    act.persist({ log: { upTo: me.log.lastIndex } });
  }

  // A late message must not shorten the log. Say that B has acknowledged entries 1 to 3, and then
  // an older message with only entry 1 arrives. The leader is counting on B to keep 2 and 3.
  if (lastNewIndex(request) <= me.log.lastIndex) return;
  me.log = me.log.upTo(request.prevLogIndex).append(request.entries);
  act.persist({ log: { from: request.prevLogIndex + 1, entries: request.entries } });
}

/** In a conflict, the log and the message have entries of different terms at the same index. */
function firstConflict(log: Log, request: AppendEntries): number | null {
  let index = request.prevLogIndex;
  for (const entry of request.entries) {
    index += 1;
    if (index <= log.lastIndex && log.termAt(index) !== entry.term) return index;
  }
  return null;
}

/** Figure 2's "index of last new entry". For a message without entries, it is prevLogIndex. */
function lastNewIndex(request: AppendEntries): number {
  return request.prevLogIndex + request.entries.length;
}

function replyToLeader(me: State, request: AppendEntries, success: boolean, act: Actions): void {
  act.reply({
    type: 'AppendEntriesReply',
    term: me.currentTerm,
    success,
    prevLogIndex: request.prevLogIndex,
    lastIndex: lastNewIndex(request),
    ...(success ? noHint : hintFor(me.log, request.prevLogIndex)),
  });
}

// ----- Replication: the leader counts the copies (§5.3, §5.4) -----

function onAppendEntriesReply(me: State, reply: AppendEntriesReply, act: Actions): void {
  adoptNewerTerm(me, reply.term, act);
  // Since an earlier term, either log may have changed, so a reply from back then proves nothing.
  if (reply.term !== me.currentTerm) return;
  // After checkQuorum, a node can be a follower in the very term that it led.
  if (me.role !== 'leader') return;

  // Even a rejection shows that the follower can be reached.
  me.heardFrom = including(me.heardFrom, reply.from);
  if (reply.success) onEntriesAccepted(me, reply, act);
  else onEntriesRejected(me, reply, act);
}

function onEntriesAccepted(me: State, reply: AppendEntriesReply, act: Actions): void {
  // "I have up to 2" can arrive after "I have up to 3", and must not take anything back.
  if (reply.lastIndex > (me.matchIndex[reply.from] ?? 0)) {
    me.matchIndex = { ...me.matchIndex, [reply.from]: reply.lastIndex };
    me.nextIndex = { ...me.nextIndex, [reply.from]: reply.lastIndex + 1 };
  } else if (reply.lastIndex > reply.prevLogIndex) {
    // The request carried entries that were acknowledged before, and the next ones went out then.
    // After a reply to an empty heartbeat, we do send: the follower may be waiting for entries.
    return;
  }
  catchUp(me, reply.from, act);
}

function onEntriesRejected(me: State, reply: AppendEntriesReply, act: Actions): void {
  // Only a rejection of the current guess moves nextIndex. An earlier guess was corrected already.
  const isLatestAttempt = reply.prevLogIndex + 1 === me.nextIndex[reply.from];
  if (isLatestAttempt) {
    // If the follower has acknowledged this index since, the rejection is out of date.
    if (reply.prevLogIndex <= (me.matchIndex[reply.from] ?? 0)) return;
    me.nextIndex = { ...me.nextIndex, [reply.from]: nextAttempt(me.log, reply) };
  }
  catchUp(me, reply.from, act);
}

/** A follower that is far behind shouldn't have to wait for a heartbeat to get each batch. */
function catchUp(me: State, peer: NodeId, act: Actions): void {
  if ((me.nextIndex[peer] ?? 1) <= me.log.lastIndex) sendEntries(me, peer, act);
}

function advanceCommitIndex(me: State): void {
  if (me.role !== 'leader') return;

  // Line up what each node stores, longest first: say 7, 5, 4, 2, 1. A majority is three nodes, so
  // read the third number. Three nodes have everything up to 4.
  const stored = [me.log.lastIndex, ...me.peers.map((peer) => me.matchIndex[peer] ?? 0)];
  const index = stored.sort((a, b) => b - a)[majority(me) - 1] ?? 0;

  // A majority doesn't make an older entry safe (§5.4.2, Figure 8). Say that A leads term 4, and
  // has copied an entry from term 2 to a majority. E, whose log ends in term 3, can still get their
  // votes and overwrite it. Once a majority has an entry from term 4, E can no longer win.
  if (me.log.termAt(index) !== me.currentTerm) return;
  me.commitIndex = Math.max(me.commitIndex, index);
}

/** Every node applies the same commands in the same order, and so reaches the same state. */
function applyCommitted(me: State, act: Actions): void {
  while (me.lastApplied < me.commitIndex) {
    me.lastApplied += 1;
    const { term, command } = me.log.entryAt(me.lastApplied) ?? { term: 0, command: '' };
    me.machine = applyCommand(me.machine, command);
    act.apply(me.lastApplied, command);
    // Only the leader that took a command answers its client. Nobody waits for a no-op.
    const clientWaits = me.role === 'leader' && term === me.currentTerm && command !== noOp;
    if (clientWaits) act.answer(command, { applied: true, leaderId: me.id });
  }
}

// ----- Beyond Figure 2: going back a term at a time (end of §5.3) -----

// Figure 2 lowers nextIndex by one after each rejection. That works, but it takes a round trip for
// every entry. With a hint from the follower, it takes one for every term.

const noHint = { conflictTerm: 0, conflictIndex: 0 };

/** The follower says which term it has at prevLogIndex, and where that term begins in its log. */
function hintFor(log: Log, prevLogIndex: number): { conflictTerm: number; conflictIndex: number } {
  const conflictTerm = log.termAt(prevLogIndex) ?? 0;
  // With no entry there, the useful thing to know is where the log ends.
  if (conflictTerm === 0) return { conflictTerm, conflictIndex: log.lastIndex + 1 };
  return { conflictTerm, conflictIndex: log.firstIndexOf(conflictTerm) };
}

/**
 * Say that B has entries of term 2 at indexes 4 to 9. If the leader has none of term 2, all six are
 * wrong, and it sends from 4. If its own entries of term 2 end at 5, it sends from 6.
 */
function nextAttempt(log: Log, reply: AppendEntriesReply): number {
  const lastOfTerm = reply.conflictTerm === 0 ? 0 : log.lastIndexOf(reply.conflictTerm);
  const hinted = lastOfTerm > 0 ? lastOfTerm + 1 : reply.conflictIndex;
  // Whatever the hint says, the same attempt must not be made again.
  return Math.max(1, Math.min(hinted, reply.prevLogIndex));
}

// ----- Beyond Figure 2: CheckQuorum (thesis §6.2) -----

/**
 * A leader that can't reach a majority can't commit anything, and only keeps its clients waiting.
 * It keeps its term and its vote when it steps down: only a new term brings a new vote.
 */
function checkQuorum(me: State): void {
  // The 1 is the leader, which sends itself no replies.
  if (me.heardFrom.length + 1 < majority(me)) stepDown(me);
}

// ----- Beyond Figure 2: PreVote (thesis §9.6) -----

// Say that C is cut off. Under Figure 2, it starts one election after another, and its term climbs.
// When C returns, that term deposes a healthy leader. So a node first asks "would you vote for
// me?", and raises its term only if a majority says yes.

/** It has no `term`, because nobody may adopt a term that hasn't begun. */
interface PreVote extends Envelope {
  type: 'PreVote';
  /** The term that the sender would start. */
  nextTerm: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

interface PreVoteReply extends Envelope {
  type: 'PreVoteReply';
  term: number;
  /** Copied from the request, so that a yes for one term isn't counted for another. */
  nextTerm: number;
  voteGranted: boolean;
}

function startPreVote(me: State, act: Actions): void {
  me.role = 'pre-candidate';
  me.leaderId = null;
  me.hearsLeader = false;
  me.votesGranted = [];
  me.preVotesGranted = [];
  act.broadcast({
    type: 'PreVote',
    nextTerm: me.currentTerm + 1,
    lastLogIndex: me.log.lastIndex,
    lastLogTerm: me.log.lastTerm,
  });
  countPreVote(me, me.id, act);
}

/** A pre-vote promises nothing, so it changes no state, and a node may grant several. */
function onPreVote(me: State, request: PreVote, act: Actions): void {
  // Leader A hears no heartbeats, because it sends them. If A went by hearsLeader alone, it would
  // say yes to C, and with C's own yes, that is two of three.
  const hasLeader = me.hearsLeader || me.role === 'leader';
  const { nextTerm } = request;
  const voteGranted = !hasLeader && nextTerm > me.currentTerm && isUpToDate(request, me.log);
  act.reply({ type: 'PreVoteReply', term: me.currentTerm, nextTerm, voteGranted });
}

function onPreVoteReply(me: State, reply: PreVoteReply, act: Actions): void {
  adoptNewerTerm(me, reply.term, act);
  // A late yes may be about an election that is over, or the leader may have turned up since.
  if (reply.nextTerm !== me.currentTerm + 1 || me.role !== 'pre-candidate') return;
  if (reply.voteGranted) countPreVote(me, reply.from, act);
}

function countPreVote(me: State, voter: NodeId, act: Actions): void {
  me.preVotesGranted = including(me.preVotesGranted, voter);
  if (me.preVotesGranted.length >= majority(me)) startElection(me, act);
}

/**
 * The contact timer runs for the shortest election timeout (thesis §4.2.3). So when the leader
 * dies, the others stop believing in it by about the time that the first of them asks.
 */
function noteLeaderContact(me: State, act: Actions): void {
  me.hearsLeader = true;
  me.preVotesGranted = [];
  act.restartContactTimer();
}

function onContactTimeout(me: State): void {
  me.hearsLeader = false;
}

// ----- Plumbing -----

/** Handles one event. Returns the next state, and the effects to carry out, in order. */
function step(before: State, event: Message | LocalEvent): { state: State; effects: Effect[] } {
  // The caller keeps old states, to step back in time. So handlers change a copy.
  // They also replace a list or a table instead of changing it, because the copy is shallow.
  const me = { ...before };
  // A state that was stored as JSON has its log as a plain list.
  me.log = Log.of(me.log);
  const act = new Actions(me, event);

  if (event.type === 'ElectionTimeout') onElectionTimeout(me, act);
  else if (event.type === 'RequestVote') onRequestVote(me, event, act);
  else if (event.type === 'RequestVoteReply') onRequestVoteReply(me, event, act);
  else if (event.type === 'ClientRequest') onClientRequest(me, event.command, act);
  else if (event.type === 'HeartbeatTimeout') onHeartbeatTimeout(me, act);
  else if (event.type === 'AppendEntries') onAppendEntries(me, event, act);
  else if (event.type === 'AppendEntriesReply') onAppendEntriesReply(me, event, act);
  else if (event.type === 'PreVote') onPreVote(me, event, act);
  else if (event.type === 'PreVoteReply') onPreVoteReply(me, event, act);
  else if (event.type === 'ContactTimeout') onContactTimeout(me);

  // Several kinds of events can commit an entry, so we check after every event.
  advanceCommitIndex(me);
  applyCommitted(me, act);
  return { state: me, effects: act.effects };
}

/** Adds a node to a set. The network can duplicate a reply, and its sender must count only once. */
function including(nodes: readonly NodeId[], node: NodeId): readonly NodeId[] {
  return nodes.includes(node) ? nodes : [...nodes, node].sort();
}

interface Envelope {
  from: NodeId;
  to: NodeId;
}

type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | PreVote
  | PreVoteReply;

/** A message without its envelope. */
type Body<M = Message> = M extends Message ? Omit<M, keyof Envelope> : never;

/** Collects what a step asks the outside world to do. The node itself does no input or output. */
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

  /** Later effects, such as a reply, wait until this write is safely on disk. */
  persist(fields: Write): void {
    this.effects.push({ type: 'persist', fields });
  }

  restartElectionTimer(): void {
    this.effects.push({ type: 'restartTimer', timer: 'election' });
  }

  restartHeartbeatTimer(): void {
    this.effects.push({ type: 'restartTimer', timer: 'heartbeat' });
  }

  restartContactTimer(): void {
    this.effects.push({ type: 'restartTimer', timer: 'contact' });
  }

  apply(index: number, command: string): void {
    this.effects.push({ type: 'apply', index, command });
  }

  answer(command: string, outcome: { applied: boolean; leaderId: NodeId | null }): void {
    this.effects.push({ type: 'answer', command, ...outcome });
  }
}

export default { init, step };
