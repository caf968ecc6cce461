// How the nodes of the family take, send, and install snapshots (§7, thesis §5.1).

import type { NodeId } from '../../../lib/node/contract.ts';
import { acceptLeader, repliesToStale } from './contact.ts';
import { onAcknowledgment } from './leader.ts';
import type { InstallSnapshot, InstallSnapshotReply } from './messages.ts';
import type { Server } from './server.ts';
import type { Sessions, Snapshot, State } from './state.ts';

export function compactIfDue(server: Server): void {
  const { me, design } = server;
  const { lastApplied, machine = {} } = me;
  const uncovered = lastApplied - (me.snapshot?.lastIncludedIndex ?? 0);
  if (!server.has('snapshots') || uncovered < design.entriesPerSnapshot) return;
  const snapshot = {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm: server.termAt(lastApplied),
    machine,
    ...(me.sessions && packed(server, me.sessions)),
    ...(me.configuration && { configuration: server.configurationAt(lastApplied).groups }),
  };
  save(server, snapshot, Math.max(server.base, lastApplied - design.trailingEntries));
}

function packed({ design }: Server, sessions: Sessions): Partial<Snapshot> {
  if (design.snapshotSessions !== 'rows') return { [design.snapshotSessions]: sessions };
  const rows = Object.entries(sessions).map(
    ([client, { sequence, result }]) => [client, sequence, result] as const,
  );
  return { rows: rows.sort(([a], [b]) => (a < b ? -1 : 1)) };
}

const sessionsIn = ({ sessions, clients, rows = [] }: Snapshot): Sessions =>
  sessions ??
  clients ??
  Object.fromEntries(rows.map(([client, sequence, result]) => [client, { sequence, result }]));

const endOf = ({ lastIncludedIndex, lastIncludedTerm }: Snapshot | InstallSnapshot) => ({
  lastIncludedIndex,
  lastIncludedTerm,
});

const holdsEnd = (server: Server, end: Snapshot | InstallSnapshot) =>
  server.termAt(end.lastIncludedIndex) === end.lastIncludedTerm;

/** Discards the entries up to an index. Later ones stay only if they continue the snapshot (Figure 13, steps 6 and 7). */
function save(server: Server, snapshot: Snapshot, upTo: number): void {
  const { me, design } = server;
  server.writeOnce();
  const continues = holdsEnd(server, snapshot);
  const base = continues
    ? { lastIncludedIndex: upTo, lastIncludedTerm: server.termAt(upTo) }
    : endOf(snapshot);
  me.log = { ...base, entries: continues ? server.entriesAfter(upTo) : [] };
  me.snapshot = snapshot;
  const log = continues ? base : { upTo, ...base };
  if (design.savesSnapshot === 'withLog') server.writeApart({ snapshot, log });
  else server.writeApart({ snapshot }, { log });
}

function restore({ me }: Server, snapshot: Snapshot): void {
  me.lastApplied = snapshot.lastIncludedIndex;
  me.commitIndex = Math.max(me.commitIndex, me.lastApplied);
  me.machine = snapshot.machine;
  if (me.sessions) me.sessions = sessionsIn(snapshot);
}

/** Gives the state machine a snapshot that is ahead of it. */
export function loadSnapshot(server: Server): void {
  const { snapshot, lastApplied } = server.me;
  if (snapshot && lastApplied < snapshot.lastIncludedIndex) restore(server, snapshot);
}

/** After a crash. It may have come between the two writes of an installation. */
export function startFrom(server: Server, snapshot: Snapshot): void {
  const { me } = server;
  me.snapshot = snapshot;
  restore(server, snapshot);
  me.hasStaleLog = !holdsEnd(server, snapshot);
  if (me.hasStaleLog) me.log = { ...endOf(snapshot), entries: [] };
}

/** `init` cannot write, so the first step does. */
export function discardStaleLog(server: Server): void {
  const { hasStaleLog, snapshot } = server.me;
  if (!hasStaleLog || !snapshot) return;
  server.me.hasStaleLog = false;
  server.writeApart({ log: { upTo: snapshot.lastIncludedIndex, ...endOf(snapshot) } });
}

function setSending({ me }: Server, peer: NodeId, sending: State['sending'][NodeId]): void {
  me.sending = { ...me.sending, [peer]: sending };
}

/** A snapshot is large, so what was sent is sent again only after a heartbeat. */
export function allowResending(server: Server): void {
  for (const [peer, sending] of Object.entries(server.me.sending))
    if (sending) setSending(server, peer, { ...sending, isSent: false });
}

/** Chunks go on with the snapshot that they began with, or a busy leader would never finish one. */
export function sendSnapshot(server: Server, peer: NodeId): void {
  const { me, design } = server;
  const size = design.charactersPerChunk;
  const begun = me.sending[peer];
  const snapshot = begun && size < Infinity ? begun.snapshot : me.snapshot;
  if (!snapshot || begun?.isSent) return;
  const offset = begun?.offset ?? 0;
  setSending(server, peer, { snapshot, offset, isSent: true });
  const end = snapshot.lastIncludedIndex;
  const hasTail = design.installs === 'withEntries' && end >= server.base;
  const request = {
    type: 'InstallSnapshot',
    ...endOf(snapshot),
    ...(hasTail && { tail: server.entriesAfter(end) }),
  };
  if (size === Infinity) return server.send(peer, { ...request, data: snapshot });
  const text = JSON.stringify(snapshot);
  const done = offset + size >= text.length;
  server.send(peer, { ...request, offset, data: text.slice(offset, offset + size), done });
}

export function onInstallSnapshot(server: Server, request: InstallSnapshot): void {
  const { me, design } = server;
  const { from, term, lastIncludedIndex, tail = [] } = request;
  const skipsAhead = design.installs === 'skippingAhead';
  const reply = (body = {}) => server.send(from, { type: 'InstallSnapshotReply', ...body });
  if (term < me.currentTerm) return repliesToStale(server) ? reply() : undefined;
  acceptLeader(server, from);
  if (design.skipsKnownSnapshot && holdsEnd(server, request))
    me.commitIndex = Math.max(me.commitIndex, lastIncludedIndex);
  // A late snapshot would take the state machine back in time.
  if (lastIncludedIndex <= (skipsAhead ? me.lastApplied : me.commitIndex))
    return reply({ lastIncludedIndex });
  const snapshot = assemble(server, request);
  if (typeof snapshot === 'number') return reply({ lastIncludedIndex, received: snapshot });
  const trailing = skipsAhead && holdsEnd(server, snapshot) ? design.trailingEntries : 0;
  save(server, snapshot, Math.max(server.base, lastIncludedIndex - trailing));
  if (design.installs !== 'inTwoSteps') loadSnapshot(server);
  const held = tail.findIndex(
    (entry, i) => server.termAt(lastIncludedIndex + 1 + i) !== entry.term,
  );
  if (held >= 0) server.store(lastIncludedIndex + held, tail.slice(held));
  server.refreshConfiguration();
  reply({ lastIncludedIndex });
}

/** Returns the snapshot if it is complete, and otherwise how much of its text is there. */
function assemble({ me }: Server, request: InstallSnapshot): Snapshot | number {
  const { term, lastIncludedIndex: index, data, offset, done } = request;
  if (typeof data !== 'string') return data;
  const { receiving } = me;
  const text = receiving?.term === term && receiving.index === index ? receiving.text : '';
  if (offset !== text.length) return text.length;
  me.receiving = done ? null : { term, index, text: text + data };
  return done ? (JSON.parse(text + data) as Snapshot) : offset + data.length;
}

export function onInstallSnapshotReply(server: Server, reply: InstallSnapshotReply): void {
  const { me } = server;
  const { from, term, lastIncludedIndex, received } = reply;
  if (me.role !== 'leader' || term !== me.currentTerm || lastIncludedIndex === undefined) return;
  const sending = me.sending[from];
  const isLatest = sending?.snapshot.lastIncludedIndex === lastIncludedIndex;
  if (received === undefined) {
    if (isLatest) setSending(server, from, null);
    onAcknowledgment(server, reply, lastIncludedIndex);
  } else if (isLatest) {
    // Only progress brings the next chunk, so that a repeated reply starts no second stream.
    setSending(server, from, { ...sending, offset: received, isSent: received <= sending.offset });
    sendSnapshot(server, from);
  }
}
