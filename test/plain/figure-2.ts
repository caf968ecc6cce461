// A Raft node that does what Figure 2 of the extended Raft paper says, and nothing more.

import type { Effect, NodeId, NodeState, RaftNode, Saved } from '../../lib/node/contract.ts';
import type { Entry } from '../../lib/node/log.ts';

interface State extends NodeState {
  currentTerm: number;
  votedFor: NodeId | null;
  /** The entry with index i is log[i - 1]. */
  log: readonly Entry[];
  commitIndex: number;
  lastApplied: number;
  nextIndex: Readonly<Record<NodeId, number>>;
  matchIndex: Readonly<Record<NodeId, number>>;
  voters: readonly NodeId[];
  leaderId: NodeId | null;
}

type Body =
  | { type: 'RequestVote'; lastLogIndex: number; lastLogTerm: number }
  | { type: 'RequestVoteReply'; voteGranted: boolean }
  | {
      type: 'AppendEntries';
      prevLogIndex: number;
      prevLogTerm: number;
      entries: Entry[];
      leaderCommit: number;
    }
  // Messages can be late or arrive twice, so a reply says which entries it is about.
  | { type: 'AppendEntriesReply'; success: boolean; prevLogIndex: number; entryCount: number };
type Rpc<Type = string> = Extract<Body, { type: Type }> & {
  from: NodeId;
  to: NodeId;
  term: number;
};
type Event =
  | Rpc
  | { type: 'ElectionTimeout' }
  | { type: 'HeartbeatTimeout' }
  | { type: 'ClientRequest'; command: string };

function init(id: NodeId, peers: readonly NodeId[], saved?: Saved<State>): State {
  return {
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
    voters: [],
    leaderId: null,
  };
}

function step(before: State, event: Event) {
  // The helpers replace fields of this copy. They never change a list or a record in place.
  const node = { ...before };
  const out: Effect[] = [];
  switch (event.type) {
    case 'ElectionTimeout':
      if (node.role !== 'leader') startElection(node, out);
      break;
    case 'HeartbeatTimeout':
      if (node.role === 'leader') sendHeartbeats(node, out);
      break;
    case 'ClientRequest':
      onClientRequest(node, out, event.command);
      break;
    case 'RequestVote':
      onRequestVote(node, out, event);
      break;
    case 'RequestVoteReply':
      onRequestVoteReply(node, out, event);
      break;
    case 'AppendEntries':
      onAppendEntries(node, out, event);
      break;
    case 'AppendEntriesReply':
      onAppendEntriesReply(node, out, event);
      break;
    default:
      return { state: before, effects: [] };
  }
  if (node.role === 'leader') advanceCommitIndex(node);
  applyCommitted(node, out);
  return { state: node, effects: out };
}

// All servers

const termAt = (node: State, index: number) => (index === 0 ? 0 : node.log[index - 1]?.term);
const lastTerm = (node: State) => node.log.at(-1)?.term ?? 0;
const isMajority = (node: State, count: number) => 2 * count > node.peers.length + 1;

function send(node: State, out: Effect[], to: NodeId, body: Body): void {
  const message: Rpc = { ...body, from: node.id, to, term: node.currentTerm };
  out.push({ type: 'send', message });
}

function setTermAndVote(
  node: State,
  out: Effect[],
  currentTerm: number,
  votedFor: NodeId | null,
): void {
  node.currentTerm = currentTerm;
  node.votedFor = votedFor;
  out.push({ type: 'persist', fields: { currentTerm, votedFor } });
}

/** Replaces whatever follows an index with these entries. */
function writeAfter(node: State, out: Effect[], index: number, entries: Entry[]): void {
  node.log = [...node.log.slice(0, index), ...entries];
  out.push({ type: 'persist', fields: { log: { upTo: index, from: index + 1, entries } } });
}

function followNewerTerm(node: State, out: Effect[], term: number): void {
  if (term <= node.currentTerm) return;
  setTermAndVote(node, out, term, null);
  if (node.role === 'leader') {
    // Only a leader has no election timer. Restarting anyone else's would let a hopeless candidate delay elections.
    out.push(
      { type: 'stopTimer', timer: 'heartbeat' },
      { type: 'restartTimer', timer: 'election' },
    );
  }
  node.role = 'follower';
  node.leaderId = null;
}

function applyCommitted(node: State, out: Effect[]): void {
  for (const { term, command } of node.log.slice(node.lastApplied, node.commitIndex)) {
    node.lastApplied += 1;
    out.push({ type: 'apply', index: node.lastApplied, command });
    // The entries of a leader's own term are the ones that clients gave to it.
    if (node.role === 'leader' && term === node.currentTerm) {
      out.push({ type: 'answer', command, applied: true, leaderId: node.id });
    }
  }
}

// Elections (§5.2, §5.4.1)

function startElection(node: State, out: Effect[]): void {
  node.role = 'candidate';
  node.leaderId = null;
  node.voters = [node.id];
  setTermAndVote(node, out, node.currentTerm + 1, node.id);
  out.push({ type: 'restartTimer', timer: 'election' });
  const last = { lastLogIndex: node.log.length, lastLogTerm: lastTerm(node) };
  for (const peer of node.peers) send(node, out, peer, { type: 'RequestVote', ...last });
  leadIfElected(node, out);
}

function onRequestVote(node: State, out: Effect[], request: Rpc<'RequestVote'>): void {
  const { from, term, lastLogIndex, lastLogTerm } = request;
  followNewerTerm(node, out, term);
  const isFree = node.votedFor === null || node.votedFor === from;
  const isUpToDate =
    lastLogTerm === lastTerm(node) ? lastLogIndex >= node.log.length : lastLogTerm > lastTerm(node);
  const voteGranted = term === node.currentTerm && isFree && isUpToDate;
  if (voteGranted) {
    setTermAndVote(node, out, term, from);
    out.push({ type: 'restartTimer', timer: 'election' });
  }
  send(node, out, from, { type: 'RequestVoteReply', voteGranted });
}

function onRequestVoteReply(node: State, out: Effect[], reply: Rpc<'RequestVoteReply'>): void {
  followNewerTerm(node, out, reply.term);
  if (node.role !== 'candidate' || reply.term !== node.currentTerm || !reply.voteGranted) return;
  if (!node.voters.includes(reply.from)) node.voters = [...node.voters, reply.from];
  leadIfElected(node, out);
}

function leadIfElected(node: State, out: Effect[]): void {
  if (!isMajority(node, node.voters.length)) return;
  node.role = 'leader';
  node.leaderId = node.id;
  node.nextIndex = Object.fromEntries(node.peers.map((peer) => [peer, node.log.length + 1]));
  node.matchIndex = Object.fromEntries(node.peers.map((peer) => [peer, 0]));
  out.push({ type: 'stopTimer', timer: 'election' });
  sendHeartbeats(node, out);
}

// Log replication (§5.3, §5.4.2)

function onClientRequest(node: State, out: Effect[], command: string): void {
  if (node.role !== 'leader') {
    out.push({ type: 'answer', command, applied: false, leaderId: node.leaderId });
    return;
  }
  writeAfter(node, out, node.log.length, [{ term: node.currentTerm, command }]);
  for (const peer of node.peers) sendEntries(node, out, peer);
}

function sendHeartbeats(node: State, out: Effect[]): void {
  for (const peer of node.peers) sendEntries(node, out, peer);
  out.push({ type: 'restartTimer', timer: 'heartbeat' });
}

function sendEntries(node: State, out: Effect[], peer: NodeId): void {
  const prevLogIndex = (node.nextIndex[peer] ?? 1) - 1;
  send(node, out, peer, {
    type: 'AppendEntries',
    prevLogIndex,
    prevLogTerm: termAt(node, prevLogIndex) ?? 0,
    entries: node.log.slice(prevLogIndex),
    leaderCommit: node.commitIndex,
  });
}

function onAppendEntries(node: State, out: Effect[], request: Rpc<'AppendEntries'>): void {
  const { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  followNewerTerm(node, out, term);
  if (term === node.currentTerm) {
    node.role = 'follower';
    node.leaderId = from;
    out.push({ type: 'restartTimer', timer: 'election' });
  }
  const success = term === node.currentTerm && termAt(node, prevLogIndex) === prevLogTerm;
  const entryCount = entries.length;
  if (success) {
    // Only a conflict deletes entries: a late request must not undo a newer one.
    const held = entries.findIndex((entry, i) => termAt(node, prevLogIndex + 1 + i) !== entry.term);
    if (held >= 0) writeAfter(node, out, prevLogIndex + held, entries.slice(held));
    // Entries beyond this request may differ from the leader's, and a late request must not lower commitIndex.
    const committed = Math.min(leaderCommit, prevLogIndex + entryCount);
    node.commitIndex = Math.max(node.commitIndex, committed);
  }
  send(node, out, from, { type: 'AppendEntriesReply', success, prevLogIndex, entryCount });
}

function onAppendEntriesReply(node: State, out: Effect[], reply: Rpc<'AppendEntriesReply'>): void {
  const { from, term, success, prevLogIndex, entryCount } = reply;
  followNewerTerm(node, out, term);
  if (node.role !== 'leader' || term !== node.currentTerm) return;
  const known = node.matchIndex[from] ?? 0;
  if (success) {
    const match = Math.max(known, prevLogIndex + entryCount);
    node.matchIndex = { ...node.matchIndex, [from]: match };
    node.nextIndex = { ...node.nextIndex, [from]: match + 1 };
  } else if (node.nextIndex[from] === prevLogIndex + 1 && prevLogIndex > known) {
    // Any other refusal is old news.
    node.nextIndex = { ...node.nextIndex, [from]: prevLogIndex };
    sendEntries(node, out, from);
  }
}

function advanceCommitIndex(node: State): void {
  for (let n = node.log.length; n > node.commitIndex; n--) {
    const copies = 1 + node.peers.filter((peer) => (node.matchIndex[peer] ?? 0) >= n).length;
    // A majority alone does not make an entry of an earlier term safe (Figure 8).
    if (isMajority(node, copies) && termAt(node, n) === node.currentTerm) node.commitIndex = n;
  }
}

const figure2: RaftNode<State> = { init, step };
export default figure2;
