// How a leader of the family sends entries, and commits them (§5.3, §5.4.2).

import type { NodeId } from '../../../lib/node/contract.ts';
import type { Entry } from '../../../lib/node/log.ts';
import { beginChecking } from './check-quorum.ts';
import type { Design } from './design.ts';
import { recipients } from './membership.ts';
import type { AppendEntriesReply } from './messages.ts';
import { roundOf } from './reads.ts';
import type { Server } from './server.ts';
import { sendSnapshot } from './snapshots.ts';
import type { Span } from './state.ts';
import { freshLeader } from './state.ts';

export const noOpOf = ({ noOp }: Design) => (noOp === 'applied' ? 'no-op' : 'NOOP');

/** The reply to an older request than these is ignored, as if it were lost. */
const maxPending = 32;

const nextOf = ({ me }: Server, peer: NodeId) => me.nextIndex[peer] ?? 1;
export const matchOf = ({ me }: Server, peer: NodeId) => me.matchIndex[peer] ?? 0;

function setProgress({ me }: Server, peer: NodeId, next: number, match = me.matchIndex[peer] ?? 0) {
  me.nextIndex = { ...me.nextIndex, [peer]: next };
  me.matchIndex = { ...me.matchIndex, [peer]: match };
}

export function beginLeading(server: Server): void {
  const { me, design } = server;
  Object.assign(me, freshLeader, { role: 'leader', leader: me.id });
  for (const peer of me.peers) {
    const match = server.errs('keeps-progress-when-reelected') ? matchOf(server, peer) : 0;
    setProgress(server, peer, server.lastIndex + 1, match);
  }
  trackItself(server);
  server.leaveIdle('election');
  beginChecking(server);
  if (design.noOp !== 'none') append(server, { command: noOpOf(design) });
  sendHeartbeats(server);
}

function trackItself(server: Server): void {
  const { me, design, lastIndex } = server;
  if (design.tracksItself) setProgress(server, me.id, lastIndex + 1, lastIndex);
}

function append(server: Server, entry: Omit<Entry, 'term'>): void {
  const { me } = server;
  server.store(server.lastIndex, [{ term: me.currentTerm, ...entry }]);
  trackItself(server);
  // The only voter is a majority by itself.
  if (server.isQuorum((id) => id === me.id)) commit(server);
}

export function propose(server: Server, entry: Omit<Entry, 'term'>): void {
  append(server, entry);
  if (server.design.sendsAtOnce) for (const peer of recipients(server)) sendEntries(server, peer);
}

/** A design without a no-op appends one after all when something waits for a committed entry of its term. */
export function ensureOwnEntry(server: Server): void {
  if (server.termAt(server.lastIndex) !== server.me.currentTerm)
    propose(server, { command: noOpOf(server.design) });
}

export function sendHeartbeats(server: Server): void {
  if (server.design.commitsAt === 'heartbeat') commit(server);
  for (const peer of recipients(server)) sendHeartbeat(server, peer);
  server.restart('heartbeat');
}

export function sendHeartbeat(server: Server, peer: NodeId): void {
  const { heartbeat } = server.design;
  const prev = heartbeat === 'atMatchIndex' ? matchOf(server, peer) : nextOf(server, peer) - 1;
  if (heartbeat === 'entries') sendEntries(server, peer);
  // The term of a discarded entry is unknown, but all logs match at index 0.
  else send(server, peer, prev < server.base ? 0 : prev, undefined);
}

export function sendEntries(server: Server, peer: NodeId): void {
  const prev = nextOf(server, peer) - 1;
  if (prev < server.base) return sendSnapshot(server, peer);
  const entries = server.entriesAfter(prev, prev + server.design.entriesPerMessage);
  send(server, peer, prev, entries);
  if (server.me.streaming[peer]) setProgress(server, peer, prev + entries.length + 1);
}

/** Without entries, it is marked as a heartbeat. */
function send(server: Server, peer: NodeId, prev: number, entries: Entry[] | undefined): void {
  const { me, design } = server;
  const isNumbered = design.replyNames === 'serial';
  if (isNumbered) {
    const request = { serial: ++me.serial, prev, last: prev + (entries?.length ?? 0) };
    me.pending = {
      ...me.pending,
      [peer]: [...(me.pending[peer] ?? []), request].slice(-maxPending),
    };
  }
  server.send(peer, {
    type: 'AppendEntries',
    prevLogIndex: prev,
    prevLogTerm: server.termAt(prev),
    entries: entries ?? [],
    leaderCommit: me.commitIndex,
    ...(!entries && { isBeat: true }),
    ...(isNumbered && { serial: me.serial }),
    ...roundOf(server),
  });
}

export function onAppendEntriesReply(server: Server, reply: AppendEntriesReply): void {
  if (server.me.role !== 'leader') return;
  if (reply.term !== server.me.currentTerm && !server.errs('counts-old-acknowledgments')) return;
  const span = spanOf(server, reply);
  if (!span) return;
  const last = server.errs('credits-what-it-would-send-now')
    ? Math.min(server.lastIndex, nextOf(server, reply.from) - 1 + server.design.entriesPerMessage)
    : span.last;
  if (reply.success) onAcknowledgment(server, reply, last);
  else onRejection(server, reply, span.prev);
}

function spanOf({ me, design }: Server, reply: AppendEntriesReply): Span | undefined {
  switch (design.replyNames) {
    case 'lastIndex':
      return { prev: reply.lastIndex, last: reply.lastIndex };
    case 'echo':
      return { prev: reply.prevLogIndex, last: reply.prevLogIndex + reply.count };
    case 'range':
      return { prev: reply.begin - 1, last: reply.end - 1 };
    case 'serial':
      return me.pending[reply.from]?.find(({ serial }) => serial === reply.serial);
  }
}

export function onAcknowledgment(
  server: Server,
  reply: Pick<AppendEntriesReply, 'from' | 'isBeat'>,
  last: number,
): void {
  const { me, design } = server;
  const { from, isBeat } = reply;
  const [oldNext, oldMatch] = [nextOf(server, from), matchOf(server, from)];
  const match = Math.max(oldMatch, last);
  // A heartbeat at matchIndex says nothing about the entries after it.
  const keeps = design.keepsNextIndex || design.pipelines || isBeat;
  const next = keeps ? Math.max(oldNext, match + 1) : match + 1;
  setProgress(server, from, next, match);
  if (design.pipelines && last >= oldNext - 1) me.streaming = { ...me.streaming, [from]: true };
  const hasCommitted = design.commitsAt === 'reply' && commit(server);
  const goesOn =
    design.catchUp === 'everyReply' || (design.catchUp === 'onProgress' && match > oldMatch);
  if (hasCommitted && design.announcesCommit)
    for (const peer of recipients(server)) sendEntries(server, peer);
  else if (isBeat ? match < server.lastIndex : goesOn && next <= server.lastIndex)
    sendEntries(server, from);
}

function onRejection(server: Server, reply: AppendEntriesReply, rejected: number): void {
  const { me, design } = server;
  const { from } = reply;
  const [next, match] = [nextOf(server, from), matchOf(server, from)];
  const prev = design.rejections === 'blind' ? next - 1 : rejected;
  const wasStreaming = me.streaming[from] === true;
  if (design.rejections === 'beyondMatchIndex' && prev <= match) return;
  if (design.rejections === 'latest' && !wasStreaming && prev !== next - 1) return;
  if (wasStreaming) me.streaming = { ...me.streaming, [from]: false };
  const guess = wasStreaming ? match + 1 : Math.min(hintIn(server, reply), prev, next);
  const lowered = Math.max(guess, design.staysAboveMatchIndex ? match + 1 : 1);
  setProgress(server, from, lowered);
  if (design.retry === 'always' || (design.retry === 'ifLowered' && lowered < next)) {
    sendEntries(server, from);
  }
}

/** The highest nextIndex that is worth a try. */
function hintIn(server: Server, reply: AppendEntriesReply): number {
  const { design, base } = server;
  switch (design.backoff) {
    case 'oneEntry':
      return Infinity;
    case 'logLength':
      return reply.logLength + 1;
    case 'commitIndex':
      return reply.committed + 1;
    case 'conflictTerm': {
      const last = server
        .entriesAfter(base)
        .findLastIndex(({ term }) => term === reply.conflictTerm);
      return last < 0 ? reply.conflictIndex : base + last + 2;
    }
  }
}

/** Returns whether more is committed. */
function commit(server: Server): boolean {
  const { me, design, lastIndex } = server;
  const stored = (id: NodeId) =>
    id === me.id && !design.tracksItself ? lastIndex : matchOf(server, id);
  const median = (group: readonly NodeId[]) =>
    group.map(stored).sort((a, b) => b - a)[Math.floor(group.length / 2)] ?? 0;
  let index = lastIndex;
  if (design.findsMajority === 'bySorting') index = Math.min(...server.groups.map(median));
  else while (index > me.commitIndex && !server.isQuorum((id) => stored(id) >= index)) index--;
  if (server.errs('commits-with-one-follower')) index = Math.max(index, ...me.peers.map(stored));
  if (index <= me.commitIndex) return false;
  if (server.termAt(index) !== me.currentTerm && !server.errs('commits-entries-of-old-terms'))
    return false;
  me.commitIndex = index;
  return true;
}
