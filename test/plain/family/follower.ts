// How a follower of the family takes entries, and what it replies (§5.3).

import { acceptLeader, repliesToStale } from './contact.ts';
import type { AppendEntries } from './messages.ts';
import type { Server } from './server.ts';

export function onAppendEntries(server: Server, request: AppendEntries): void {
  const { me } = server;
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  if (term < me.currentTerm && !server.errs('follows-a-stale-leader')) {
    if (repliesToStale(server)) reply(server, request, false);
    return;
  }
  acceptLeader(server, request.from);
  // What a snapshot has replaced was committed, so the leader has the same.
  const holds = (index: number, term: number) =>
    index < server.base || server.termAt(index) === term;
  const fits =
    holds(prevLogIndex, prevLogTerm) ||
    (server.errs('ignores-prev-log-term') && prevLogIndex <= server.lastIndex) ||
    (server.errs('accepts-every-heartbeat') && entries.length === 0);
  if (!fits) return refuse(server, request);
  const held = entries.findIndex((entry, i) => !holds(prevLogIndex + 1 + i, entry.term));
  const kept = server.errs('keeps-conflicting-entries') ? server.lastIndex - prevLogIndex : held;
  if (held >= 0) server.store(prevLogIndex + kept, entries.slice(kept));
  else if (server.errs('appends-entries-again')) server.store(server.lastIndex, entries);
  const end = prevLogIndex + entries.length;
  if (server.errs('truncates-after-the-request')) truncate(server, end);
  const verified = server.errs('commits-past-the-request') ? server.lastIndex : end;
  me.commitIndex = Math.max(me.commitIndex, Math.min(leaderCommit, verified));
  reply(server, request, true);
}

function refuse(server: Server, request: AppendEntries): void {
  const { me, lastIndex } = server;
  if (server.errs('truncates-to-commit-index') && request.prevLogIndex <= lastIndex)
    truncate(server, me.commitIndex);
  if (server.errs('commits-while-refusing'))
    me.commitIndex = Math.max(me.commitIndex, Math.min(request.leaderCommit, lastIndex));
  reply(server, request, false);
}

function truncate(server: Server, upTo: number): void {
  if (upTo >= server.base && upTo < server.lastIndex) server.store(upTo, []);
}

function reply(server: Server, request: AppendEntries, success: boolean): void {
  const { from, term, prevLogIndex, entries, serial, isBeat, round } = request;
  const { replyNames, alwaysHints } = server.design;
  const count =
    success && server.errs('acknowledges-its-whole-log')
      ? server.lastIndex - prevLogIndex
      : entries.length;
  const names = {
    lastIndex: { lastIndex: success ? prevLogIndex + count : prevLogIndex },
    echo: { prevLogIndex, count },
    range: { begin: prevLogIndex + 1, end: prevLogIndex + count + 1 },
    serial: { serial },
  };
  server.send(from, {
    type: 'AppendEntriesReply',
    success,
    ...names[replyNames],
    ...((!success || alwaysHints) && hintFor(server, prevLogIndex)),
    ...(isBeat && { isBeat }),
    // The sender may lead again by now, and count its rounds from the start.
    ...(round !== undefined && term === server.me.currentTerm && { round }),
  });
}

function hintFor(server: Server, prevLogIndex: number): object {
  const { me, design, base, lastIndex } = server;
  switch (design.backoff) {
    case 'oneEntry':
      return {};
    case 'logLength':
      return { logLength: lastIndex };
    case 'commitIndex':
      return { committed: me.commitIndex };
    case 'conflictTerm': {
      const conflictTerm = server.termAt(prevLogIndex) || null;
      const first = server.entriesAfter(base).findIndex(({ term }) => term === conflictTerm);
      return { conflictTerm, conflictIndex: (first < 0 ? lastIndex : base + first) + 1 };
    }
  }
}
