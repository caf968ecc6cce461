// Copies the leader's log or snapshot to the followers, and decides what is committed (§5.3, §5.4.2, §7).

import type { NodeId } from '../../lib/node/contract.ts';
import {
  baseIndex,
  entriesAfter,
  isInvolved,
  isQuorum,
  lastIndex,
  termAt,
  writeAfter,
} from './entries.ts';
import { installSnapshot } from './machine.ts';
import type { Rpc, Server, State } from './server.ts';
import { becomeFollower, checkTerm, including, needsContact, restart, send } from './server.ts';

/** Those that are leaving get entries too, so that they learn of it, and so do those that are catching up. */
export const recipients = (state: State) =>
  state.peers.filter((peer) => isInvolved(state, peer) || state.order?.voters.includes(peer));

export function sendHeartbeats(server: Server): void {
  replicate(server);
  restart(server, 'heartbeat');
}

export function replicate(server: Server, peers = recipients(server.state)): void {
  const { state } = server;
  for (const peer of peers) {
    const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;
    if (state.snapshot && prevLogIndex < baseIndex(state)) {
      send(server, peer, { type: 'InstallSnapshot', snapshot: state.snapshot });
    } else {
      send(server, peer, {
        type: 'AppendEntries',
        prevLogIndex,
        prevLogTerm: termAt(state, prevLogIndex) ?? 0,
        entries: entriesAfter(state, prevLogIndex),
        leaderCommit: state.commitIndex,
      });
    }
  }
}

/** Follows the sender, unless its term is over. */
function acceptLeader(server: Server, request: Rpc): boolean {
  if (!checkTerm(server, request)) return false;
  becomeFollower(server, request.from);
  restart(server, 'election');
  if (needsContact(server.options)) {
    server.state.hearsLeader = true;
    restart(server, 'contact');
  }
  return true;
}

export function onAppendEntries(server: Server, request: Rpc<'AppendEntries'>): void {
  const { state } = server;
  const { from, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  const reply = (success: boolean, resumeAt: number) =>
    send(server, from, { type: 'AppendEntriesReply', success, resumeAt });
  // What a snapshot has replaced was committed, so the leader has the same.
  const holds = (index: number, term: number) =>
    index < baseIndex(state) || termAt(state, index) === term;

  if (!acceptLeader(server, request)) return reply(false, lastIndex(state) + 1);
  if (!holds(prevLogIndex, prevLogTerm)) return reply(false, startOfDoubt(state, prevLogIndex));
  // Only a conflict deletes entries: a late request must not undo a newer one.
  const held = entries.findIndex(({ term }, i) => !holds(prevLogIndex + 1 + i, term));
  if (held >= 0) writeAfter(server, prevLogIndex + held, entries.slice(held));
  const lastNew = prevLogIndex + entries.length;
  state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNew));
  reply(true, lastNew + 1);
}

/** Where the leader should try next: after the end of a short log, or where the conflicting term begins (§5.3). */
function startOfDoubt(state: State, mismatch: number): number {
  if (mismatch > lastIndex(state)) return lastIndex(state) + 1;
  let index = mismatch;
  while (index - 1 > state.commitIndex && termAt(state, index - 1) === termAt(state, mismatch))
    index--;
  return index;
}

export function onInstallSnapshot(server: Server, request: Rpc<'InstallSnapshot'>): void {
  const { from, snapshot } = request;
  const success = acceptLeader(server, request);
  // A late snapshot would take the state machine back in time.
  if (success && snapshot.lastIncludedIndex > server.state.commitIndex)
    installSnapshot(server, snapshot);
  send(server, from, {
    type: 'InstallSnapshotReply',
    success,
    resumeAt: snapshot.lastIncludedIndex + 1,
  });
}

export function onFollowerReply(
  server: Server,
  reply: Rpc<'AppendEntriesReply' | 'InstallSnapshotReply'>,
): void {
  const { state } = server;
  const { type, from, success, resumeAt } = reply;
  if (!checkTerm(server, reply) || state.role !== 'leader') return;
  if (state.responsive) state.responsive = including(state.responsive, from);
  const match = state.matchIndex[from] ?? 0;
  // Replies can be late, so nothing that they say may take back what is known to match.
  const next = Math.max(resumeAt, match + 1);
  if (success) {
    state.matchIndex = { ...state.matchIndex, [from]: next - 1 };
    state.nextIndex = { ...state.nextIndex, [from]: next };
    if (type === 'InstallSnapshotReply' && next - 1 > match) replicate(server, [from]);
  } else if (next < (state.nextIndex[from] ?? 1)) {
    state.nextIndex = { ...state.nextIndex, [from]: next };
    replicate(server, [from]);
  }
}

export function advanceCommitIndex(state: State): void {
  const reach = (id: NodeId) => (id === state.id ? lastIndex(state) : (state.matchIndex[id] ?? 0));
  // A majority alone does not make an entry of an earlier term safe (Figure 8).
  for (
    let n = lastIndex(state);
    n > state.commitIndex && termAt(state, n) === state.currentTerm;
    n--
  ) {
    if (isQuorum(state, (voter) => reach(voter) >= n)) state.commitIndex = n;
  }
}
