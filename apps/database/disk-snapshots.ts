// Writes snapshots without stopping a node for long: as the changes since the one before, or piece by piece.

import type { Snapshot, Write } from '../../lib/node/contract.ts';
import { Log } from '../../lib/node/log.ts';
import { changesSince, keysOf } from '../../lib/node/table.ts';
import type { Session } from './session-table.ts';
import { SessionTable } from './session-table.ts';

interface SnapshotChanges extends Omit<Snapshot, 'machine' | 'sessions'> {
  readonly values: readonly (readonly [key: string, value: string])[];
  /** The latest clients in their order. Only a session that has changed is written. */
  readonly clients: readonly (readonly [client: string, session?: Session])[];
  /** How many clients there are. The others are the latest of the snapshot before. Until version 3, all were listed. */
  readonly clientCount?: number;
}

/** A write as it is in the file. */
export type StoredWrite = Write & { readonly snapshotChanges?: SnapshotChanges };

/** The write with only the changes in place of its snapshot, if that comes from the one on the disk. */
export function toStoredWrite(write: Write, before: Snapshot | null | undefined): StoredWrite {
  const { snapshot, ...fields } = write;
  const values = before && snapshot && changesSince(before.machine, snapshot.machine);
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

/** The opposite. It changes the earlier snapshot, because a copy for each line would make a start slow. */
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
  for (const [client, session = table.get(client)] of clients) {
    if (session) table = table.with(client, session);
  }
  const sessions = table.latest(clientCount).asRecord();
  return { ...fields, snapshot: { ...rest, machine, sessions } };
}

/** The JSON of a value in short parts. A store and a log are at most this deep in a line. */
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
    yield isList ? comma : `${comma}${JSON.stringify(key)}:`;
    yield* stringifyInChunks(field, depth - 1);
    comma = ',';
  }
  yield isList ? ']' : '}';
}
