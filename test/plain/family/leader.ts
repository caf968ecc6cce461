// How a leader of the family sends entries, and commits them (§5.3, §5.4.2).

import type { NodeId } from '../../../lib/node/contract.ts';
import type { Entry } from '../../../lib/node/log.ts';
import type { Design } from './design.ts';
import type { AppendEntriesReply, Server, Span } from './server.ts';

export const noOpOf = ({ noOp }: Design) => (noOp === 'applied' ? 'no-op' : 'NOOP');

/** The reply to an older request than these is ignored, as if it were lost. */
const maxPending = 32;

const nextOf = ({ me }: Server, peer: NodeId) => me.nextIndex[peer] ?? 1;
const matchOf = ({ me }: Server, peer: NodeId) => me.matchIndex[peer] ?? 0;

function setProgress({ me }: Server, peer: NodeId, next: number, match = me.matchIndex[peer] ?? 0) {
  me.nextIndex = { ...me.nextIndex, [peer]: next };
  me.matchIndex = { ...me.matchIndex, [peer]: match };
}

export function beginLeading(server: Server): void {
  const { me, design } = server;
  Object.assign(me, { role: 'leader', leader: me.id, streaming: {}, pending: {} });
  for (const peer of me.peers) setProgress(server, peer, me.log.length + 1, 0);
  trackItself(server);
  server.leaveIdle('election');
  if (design.noOp !== 'none') append(server, noOpOf(design));
  sendHeartbeats(server);
}

function trackItself(server: Server): void {
  const { id, log } = server.me;
  if (server.design.tracksItself) setProgress(server, id, log.length + 1, log.length);
}

function append(server: Server, command: string): void {
  server.store(server.me.log.length, [{ term: server.me.currentTerm, command }]);
  trackItself(server);
  // A leader without peers is a majority by itself.
  if (server.me.peers.length === 0) commit(server);
}

export function onCommand(server: Server, command: string): void {
  append(server, command);
  if (server.design.sendsAtOnce) for (const peer of server.me.peers) sendEntries(server, peer);
}

export function sendHeartbeats(server: Server): void {
  const { heartbeat, commitsAt } = server.design;
  if (commitsAt === 'heartbeat') commit(server);
  for (const peer of server.me.peers) {
    const prev = heartbeat === 'atMatchIndex' ? matchOf(server, peer) : nextOf(server, peer) - 1;
    if (heartbeat === 'entries') sendEntries(server, peer);
    else send(server, peer, prev, undefined);
  }
  server.restart('heartbeat');
}

function sendEntries(server: Server, peer: NodeId): void {
  const prev = nextOf(server, peer) - 1;
  const entries = server.me.log.slice(prev, prev + server.design.entriesPerMessage);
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
  });
}

export function onAppendEntriesReply(server: Server, reply: AppendEntriesReply): void {
  if (server.me.role !== 'leader' || reply.term !== server.me.currentTerm) return;
  const span = spanOf(server, reply);
  if (!span) return;
  if (reply.success) onAcknowledgment(server, reply, span.last);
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

function onAcknowledgment(server: Server, reply: AppendEntriesReply, last: number): void {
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
    for (const peer of me.peers) sendEntries(server, peer);
  else if (isBeat ? match < me.log.length : goesOn && next <= me.log.length)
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
function hintIn({ me, design }: Server, reply: AppendEntriesReply): number {
  switch (design.backoff) {
    case 'oneEntry':
      return Infinity;
    case 'logLength':
      return reply.logLength + 1;
    case 'commitIndex':
      return reply.committed + 1;
    case 'conflictTerm': {
      const lastOfTerm = me.log.findLastIndex(({ term }) => term === reply.conflictTerm) + 1;
      return lastOfTerm > 0 ? lastOfTerm + 1 : reply.conflictIndex;
    }
  }
}

/** Returns whether more is committed. */
function commit(server: Server): boolean {
  const { me, design, majority } = server;
  const stored = [...Object.values(me.matchIndex), ...(design.tracksItself ? [] : [me.log.length])];
  let index = me.log.length;
  if (design.findsMajority === 'bySorting') index = stored.sort((a, b) => b - a)[majority - 1] ?? 0;
  else while (stored.filter((each) => each >= index).length < majority) index--;
  if (index <= me.commitIndex || server.termAt(index) !== me.currentTerm) return false;
  me.commitIndex = index;
  return true;
}
