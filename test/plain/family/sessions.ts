// How the nodes of the family take commands, and execute each of them once (§8, thesis §6.3).

import type { ClientCommand } from '../../../lib/node/contract.ts';
import { execute, isRead } from '../../../lib/node/key-value.ts';
import type { Entry } from '../../../lib/node/log.ts';
import { noOpOf, propose } from './leader.ts';
import { takeRead } from './reads.ts';
import { Server } from './server.ts';
import type { State } from './state.ts';

export function onClientRequest(server: Server, asked: ClientCommand): void {
  const { me, design } = server;
  const { command, client, sequence, read } = asked;
  const hasSession = server.has('sessions') && client !== undefined && sequence !== undefined;
  const entry = hasSession ? { command, client, sequence } : { command };
  const request = { ...entry, ...(read && { read }) };
  if (me.role !== 'leader') return server.refuse(request);
  if (me.transfer && design.duringTransfer === 'refused') return server.refuse(request);
  if (me.transfer && design.duringTransfer === 'held') me.held = [...me.held, request];
  else if (!hasSession || !(takeRead(server, request) || takeRepeat(server, request)))
    propose(server, entry);
}

/** Returns whether the command needs no new entry. */
function takeRepeat(server: Server, request: ClientCommand): boolean {
  const { me, design } = server;
  const { client = '', sequence } = request;
  if (design.repeats === 'appended') return false;
  const latest = me.sessions?.[client];
  if (latest && latest.sequence === sequence) {
    server.answer(request, { result: latest.result });
    return true;
  }
  const willBeAnswered = (entry: Entry) =>
    entry.term === me.currentTerm && entry.client === client && entry.sequence === sequence;
  return (
    design.repeats === 'appendedOncePerTerm' &&
    server.entriesAfter(me.lastApplied).some(willBeAnswered)
  );
}

/** The node was the leader before this step. */
export function releaseClients(server: Server, before: State): void {
  if (!server.design.releasesClients) return;
  for (const { term, ...request } of new Server(server.design, before).entriesAfter(
    before.lastApplied,
  ))
    if (term === before.currentTerm && request.client !== undefined) server.refuse(request);
}

export function applyCommitted(server: Server): void {
  const { me, design, effects } = server;
  // A snapshot has to be loaded first.
  if (me.lastApplied < server.base) return;
  const ready = server.errs('applies-uncommitted-entries') ? server.lastIndex : me.commitIndex;
  const upTo = Math.min(ready, me.lastApplied + design.appliesPerStep);
  for (const { term, configuration, ...request } of server.entriesAfter(me.lastApplied, upTo)) {
    me.lastApplied += 1;
    const isNoOp = request.command === noOpOf(design);
    if (isNoOp ? design.noOp === 'skipped' : configuration && !design.appliesConfigurations)
      continue;
    effects.push({ type: 'apply', index: me.lastApplied, command: request.command });
    if (isNoOp || configuration) continue;
    const outcome = perform(server, request);
    if (outcome && me.role === 'leader' && term === me.currentTerm) server.answer(request, outcome);
  }
}

/** Returns what the answer adds to the command, or null if the client has moved on. */
function perform({ me, design }: Server, { command, client, sequence = 0 }: ClientCommand) {
  if (!me.machine) return {};
  const latest = client === undefined ? undefined : me.sessions?.[client];
  if (latest && sequence <= latest.sequence)
    return sequence === latest.sequence ? { result: latest.result } : null;
  const { store, result } = execute(me.machine, command);
  me.machine = store;
  if (client === undefined) return {};
  if (design.remembersReads || !isRead(command))
    me.sessions = { ...me.sessions, [client]: { sequence, result } };
  return { result };
}
