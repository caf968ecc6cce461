// Applies committed entries, answers clients (§8), and takes and installs snapshots (§7).

import type { Snapshot } from '../../lib/node/contract.ts';
import { execute, noOp } from '../../lib/node/key-value.ts';
import type { Entry } from '../../lib/node/log.ts';
import {
  baseIndex,
  configurationAt,
  entriesAfter,
  refreshConfiguration,
  termAt,
} from './entries.ts';
import type { Server, State } from './server.ts';

const entriesPerSnapshot = 10;

export function applyCommitted(server: Server): void {
  const { state, effects } = server;
  for (const entry of entriesAfter(state, state.lastApplied, state.commitIndex)) {
    const { term, command, configuration } = entry;
    state.lastApplied += 1;
    // Sessions are part of the state machine (§8), so it is given repeated commands too.
    effects.push({ type: 'apply', index: state.lastApplied, command });
    if (configuration || command === noOp) continue;
    const outcome = perform(state, entry);
    // The entries of a leader's own term are the ones that clients gave to it.
    if (outcome && state.role === 'leader' && term === state.currentTerm) {
      effects.push({ type: 'answer', command, applied: true, leaderId: state.id, ...outcome });
    }
  }
}

/** Returns what an answer adds to the command, or null if the client has moved on and the result is forgotten. */
function perform(state: State, { command, client, sequence }: Entry) {
  const { receipts } = state;
  if (!receipts || client === undefined || sequence === undefined) {
    if (state.store) state.store = execute(state.store, command).store;
    return {};
  }
  const latest = Object.hasOwn(receipts, client) ? receipts[client] : undefined;
  if (latest && sequence <= latest.sequence)
    return sequence === latest.sequence ? { client, ...latest } : null;
  const { store, result } = execute(state.store ?? {}, command);
  state.store = store;
  state.receipts = { ...receipts, [client]: { sequence, result } };
  return { client, sequence, result };
}

export function compactIfDue(server: Server): void {
  const { options, state } = server;
  const { lastApplied } = state;
  if (!options.snapshots || lastApplied - baseIndex(state) < entriesPerSnapshot) return;
  saveSnapshot(server, {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm: termAt(state, lastApplied) ?? 0,
    machine: state.store ?? {},
    sessions: state.receipts ?? {},
    ...(options.membership && { configuration: configurationAt(state, lastApplied).groups }),
  });
}

export function installSnapshot(server: Server, snapshot: Snapshot): void {
  saveSnapshot(server, snapshot);
  restore(server.state, snapshot);
  refreshConfiguration(server);
}

function saveSnapshot({ state, effects }: Server, snapshot: Snapshot): void {
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  const base = { lastIncludedIndex, lastIncludedTerm };
  // Later entries stay only if they continue the snapshot (Figure 13, steps 6 and 7).
  const continues = termAt(state, lastIncludedIndex) === lastIncludedTerm;
  state.log = { ...base, entries: continues ? entriesAfter(state, lastIncludedIndex) : [] };
  state.snapshot = snapshot;
  // It is one write, so that no crash leaves a snapshot and a log that do not fit together.
  const log = continues ? base : { upTo: lastIncludedIndex, ...base };
  effects.push({ type: 'persist', fields: { snapshot, log } });
}

export function restore(state: State, { lastIncludedIndex, machine, sessions }: Snapshot): void {
  state.commitIndex = lastIncludedIndex;
  state.lastApplied = lastIncludedIndex;
  state.store = machine;
  if (state.receipts) state.receipts = sessions;
}
