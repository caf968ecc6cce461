// Writing a large snapshot at once would stop a node for too long. So the disk stores a snapshot as
// its changes since the previous one, and a full snapshot can be turned into JSON piece by piece.
// A snapshot has the key-value store (`machine`) and each client's latest result (`sessions`).

import type { Snapshot, Write } from '../../lib/node/contract.ts';
import { Log } from '../../lib/node/log.ts';
import { changesSince, keysOf } from '../../lib/node/table.ts';
import type { Session } from './session-table.ts';
import { SessionTable } from './session-table.ts';

interface SnapshotChanges extends Omit<Snapshot, 'machine' | 'sessions'> {
  /** The keys whose values have changed since the previous snapshot. */
  readonly values: readonly (readonly [key: string, value: string])[];
  /** The clients active since then, oldest first, each with its session if it changed. */
  readonly clients: readonly (readonly [client: string, session?: Session])[];
  /**
   * The total number of clients. Those not listed are the most recent of the previous snapshot.
   * Before format version 3, this field was absent, and all clients were listed.
   */
  readonly clientCount?: number;
}

/** A write as it is in the file. */
export type StoredWrite = Write & { readonly snapshotChanges?: SnapshotChanges };

/** Replaces the write's snapshot by its changes, if it descends from the snapshot on the disk. */
export function toStoredWrite(write: Write, before: Snapshot | null | undefined): StoredWrite {
  const { snapshot, ...fields } = write;
  if (!before || !snapshot) return write;

  const values = changesSince(before.machine, snapshot.machine);
  // The new store doesn't descend from the old one, so it is written in full.
  if (!values) return write;

  const { machine: _, sessions, ...rest } = snapshot;
  const earlier = SessionTable.of(before.sessions);
  const table = SessionTable.of(sessions);
  const clients = table
    .since(earlier)
    .map(([client, session]) =>
      session === earlier.get(client) ? ([client] as const) : ([client, session] as const),
    );
  return { ...fields, snapshotChanges: { ...rest, values, clients, clientCount: table.size } };
}

/** Undoes `toStoredWrite`. It mutates `before`, since a copy per line would make startup slow. */
export function fromStoredWrite(stored: StoredWrite, before: Snapshot | null | undefined): Write {
  const { snapshotChanges, ...fields } = stored;
  if (!snapshotChanges) return fields;
  const { values, clients, clientCount = clients.length, ...rest } = snapshotChanges;

  const machine = before?.machine ?? {};
  for (const [key, value] of values) {
    // An assignment would lose the key __proto__.
    const property = { value, enumerable: true, writable: true, configurable: true };
    Object.defineProperty(machine, key, property);
  }

  let table = SessionTable.of(before?.sessions ?? {});
  for (const [client, changedSession] of clients) {
    // An unchanged session is put back, too, which makes its client the most recent.
    const session = changedSession === undefined ? table.get(client) : changedSession;
    if (session) table = table.with(client, session);
  }
  const sessions = table.latest(clientCount).asRecord();
  return { ...fields, snapshot: { ...rest, machine, sessions } };
}

/**
 * Yields the JSON of a value in short parts, by splitting `depth` levels of lists and objects. Four
 * levels reach a single value of the store: batch, write, snapshot, machine.
 */
export function* stringifyInChunks(value: unknown, depth = 4): Generator<string, void> {
  if (depth === 0 || typeof value !== 'object' || value === null || value instanceof Log) {
    yield JSON.stringify(value) ?? 'null';
    return;
  }

  const isList = Array.isArray(value);
  const fields = value as Readonly<Record<string, string>>;
  let comma = '';
  yield isList ? '[' : '{';
  for (const key of keysOf(fields)) {
    const field = fields[key];
    if (field === undefined && !isList) continue;
    // Yield what precedes the value: a comma after the first item, and in an object, the key.
    yield isList ? comma : `${comma}${JSON.stringify(key)}:`;
    yield* stringifyInChunks(field, depth - 1);
    comma = ',';
  }
  yield isList ? ']' : '}';
}
