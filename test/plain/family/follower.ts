// How a follower of the family takes entries, and what it replies (§5.3).

import type { AppendEntries, Server } from './server.ts';

export function onAppendEntries(server: Server, request: AppendEntries): void {
  const { me, design } = server;
  const { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  if (term < me.currentTerm) {
    if (design.staleRequests === 'refused') reply(server, request, false);
    return;
  }
  server.follow();
  me.leader = from;
  server.restart('election');
  if (design.votesForLeader && me.votedFor === null) server.vote(from);
  if (server.termAt(prevLogIndex) !== prevLogTerm) return reply(server, request, false);
  const held = entries.findIndex((entry, i) => server.termAt(prevLogIndex + 1 + i) !== entry.term);
  if (held >= 0) server.store(prevLogIndex + held, entries.slice(held));
  me.commitIndex = Math.max(me.commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length));
  reply(server, request, true);
}

function reply(server: Server, request: AppendEntries, success: boolean): void {
  const { from, prevLogIndex, entries, serial, isBeat } = request;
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
  });
}

function hintFor({ me, design }: Server, prevLogIndex: number): object {
  switch (design.backoff) {
    case 'oneEntry':
      return {};
    case 'logLength':
      return { logLength: me.log.length };
    case 'commitIndex':
      return { committed: me.commitIndex };
    case 'conflictTerm': {
      const conflictTerm = me.log[prevLogIndex - 1]?.term ?? null;
      const first = me.log.findIndex(({ term }) => term === conflictTerm);
      return { conflictTerm, conflictIndex: (first < 0 ? me.log.length : first) + 1 };
    }
  }
}
