// A node without sessions (see adapter.ts) doesn't store which client sent an entry, so the next
// leader could not recognize a retry. The database therefore puts a *label* into the log, right
// before each numbered write: `session:ann=1:HASH` says that the next entry is Ann's write 1, if
// its command has that hash. To a store, a label is a write to a key that no client can use.
//
// A leader appends a write only if its log doesn't have it yet. So no log has it twice (Log
// Matching), and every entry is executed as usual, also by a node that keeps a store of its own.
//
// A snapshot replaces the labels in the log, but its store has each client's latest one. That label
// doesn't tell whether its write followed, or with which result. So a node that has only the
// snapshot refuses the numbers up to that label's, and accepts higher ones.

import { createHash } from 'node:crypto';
import type { ClientCommand } from '../../lib/node/contract.ts';
import type { KeyValues } from '../../lib/node/key-value.ts';
import type { Log } from '../../lib/node/log.ts';
import type { Session } from './session-table.ts';
import { SessionTable } from './session-table.ts';
import { hashResultIfLong, maxSessions } from './store.ts';

export type NumberedCommand = Required<Omit<ClientCommand, 'read'>>;

interface Label {
  /** The label's own index in the log. */
  readonly index: number;
  readonly client: string;
  readonly sequence: number;
  readonly commandHash: string;
}

/** What the adapter has learned from the labels that it has applied. */
export interface AdapterSessions {
  readonly sessions?: Readonly<Record<string, Session & { readonly commandHash?: string }>>;
  readonly latestLabel?: Label;
  /** The number in each client's latest label, as of the last snapshot that was restored. */
  readonly numbersInSnapshot?: Readonly<Record<string, number>>;
}

/** The hash has none of the characters that mean something in a command: `=`, `+`, and `?`. */
export const hashCommand = (command: string): string =>
  createHash('sha256').update(command).digest('base64url');

export const buildLabel = ({ client, sequence, command }: NumberedCommand): string =>
  `session:${client}=${sequence}:${hashCommand(command)}`;

/** Matches `session:ann=1:HASH`. */
const labelPattern = /^session:(.+)=(\d+):(.+)$/;

/** Stored logs from 0.15.0 and earlier have labels that are reads: `session:ann:1:HASH?`. */
const readLabelPattern = /^session:(.+):(\d+):(.+)\?$/;

/** Returns undefined for any other command. No client's key has a colon, which is escaped. */
function parseLabel(command: string, index: number): Label | undefined {
  const match = labelPattern.exec(command) ?? readLabelPattern.exec(command);
  const [, client, sequence, commandHash] = match ?? [];
  if (client === undefined || commandHash === undefined) return undefined;
  return { index, client, sequence: Number(sequence), commandHash };
}

const isLabelOf = (label: Label, index: number, command: string): boolean =>
  label.index === index - 1 && label.commandHash === hashCommand(command);

/** True if the log ends in a label. A new leader may have received a label without its write. */
export const endsInLabel = (log: Log): boolean =>
  parseLabel(log.entryAt(log.lastIndex)?.command ?? '', log.lastIndex) !== undefined;

/** Returns the fields that change when the adapter has executed an entry. */
export function noteExecuted(
  { sessions = {}, latestLabel }: AdapterSessions,
  { index, command }: { readonly index: number; readonly command: string },
  result: string | null,
): AdapterSessions {
  const label = parseLabel(command, index);
  if (label) return { latestLabel: label };
  if (!latestLabel || !isLabelOf(latestLabel, index, command)) return {};

  const { client, sequence, commandHash } = latestLabel;
  const session = { sequence, result: hashResultIfLong(result), commandHash };
  const table = SessionTable.of(sessions);
  return { sessions: table.with(client, session).latest(maxSessions).asRecord() };
}

/** Returns the fields that change when a snapshot stands in for entries that weren't executed. */
export function noteRestored(store: KeyValues): AdapterSessions {
  const labels = Object.entries(store).flatMap(
    ([key, value]) => parseLabel(`${key}=${value}`, 0) ?? [],
  );
  const numbers = labels.map(({ client, sequence }) => [client, sequence] as const);
  return { numbersInSnapshot: Object.fromEntries(numbers) };
}

/** True if a restored snapshot may include the client's write with this number, or a later one. */
export function mayBeInSnapshot(
  { numbersInSnapshot = {} }: AdapterSessions,
  { client, sequence }: NumberedCommand,
): boolean {
  // A client may be named `constructor`.
  if (!Object.hasOwn(numbersInSnapshot, client)) return false;
  return (numbersInSnapshot[client] ?? 0) >= sequence;
}

/** True if the client has a write with this number or a higher one in the log, applied or not. */
export function hasReachedNumber(
  { sessions, latestLabel, applied }: AdapterSessions & { readonly applied: number },
  log: Log,
  { client, sequence }: NumberedCommand,
): boolean {
  if ((sessions?.[client]?.sequence ?? 0) >= sequence) return true;

  let label = latestLabel;
  for (let index = applied + 1; index <= log.lastIndex; index++) {
    const command = log.entryAt(index)?.command ?? '';
    if (label?.client === client && label.sequence >= sequence) {
      if (isLabelOf(label, index, command)) return true;
    }
    label = parseLabel(command, index);
  }
  return false;
}
