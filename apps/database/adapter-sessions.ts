// A node without sessions (see adapter.ts) doesn't store which client sent an entry, so the next
// leader could not recognize a retry. The database therefore puts a *label* into the log, right
// before each numbered write: `session:ann:1:HASH?` says that the next entry is Ann's write 1, if
// its command has that hash. To a store, a label is a read of an unused key, and changes nothing.
//
// A leader appends a write only if its log doesn't have it yet. So no log has it twice (Log
// Matching), and every entry is executed as usual, also by a node that keeps a store of its own.

import { createHash } from 'node:crypto';
import type { ClientCommand } from '../../lib/node/contract.ts';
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
}

/** The hash has none of the characters that mean something in a command: `=`, `+`, and `?`. */
export const hashCommand = (command: string): string =>
  createHash('sha256').update(command).digest('base64url');

export const buildLabel = ({ client, sequence, command }: NumberedCommand): string =>
  `session:${client}:${sequence}:${hashCommand(command)}?`;

/** Returns undefined for any other command. No client's key has a colon, which is escaped. */
function parseLabel(command: string, index: number): Label | undefined {
  const [, client, sequence, commandHash] = /^session:(.+):(\d+):(.+)\?$/.exec(command) ?? [];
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
