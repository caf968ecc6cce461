// How a follower of the family takes entries, and what it replies (§5.3).

import { acceptLeader, repliesToStale } from './contact.ts';
import type { AppendEntries } from './messages.ts';
import type { Server } from './server.ts';

export function onAppendEntries(server: Server, request: AppendEntries): void {
  const { me } = server;
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  if (term < me.currentTerm) {
    if (repliesToStale(server)) reply(server, request, false);
    return;
  }
  acceptLeader(server, request.from);
  // What a snapshot has replaced was committed, so the leader has the same.
  const holds = (index: number, term: number) =>
    index < server.base || server.termAt(index) === term;
  if (!holds(prevLogIndex, prevLogTerm)) return reply(server, request, false);
  const held = entries.findIndex((entry, i) => !holds(prevLogIndex + 1 + i, entry.term));
  if (held >= 0) server.store(prevLogIndex + held, entries.slice(held));
  me.commitIndex = Math.max(me.commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length));
  reply(server, request, true);
}

function reply(server: Server, request: AppendEntries, success: boolean): void {
  const { from, term, prevLogIndex, entries, serial, isBeat, round } = request;
  const { replyNames, alwaysHints } = server.design;
  const names = {
    lastIndex: { lastIndex: success ? prevLogIndex + entries.length : prevLogIndex },
    echo: { prevLogIndex, count: entries.length },
    range: { begin: prevLogIndex + 1, end: prevLogIndex + entries.length + 1 },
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
