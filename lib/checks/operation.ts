// An operation is one client request together with its answer. A list of operations is a history,
// which linearizability/ checks. This file defines operations, their order, and their wording.

import type { ClientCommand, NodeEvent } from '../node/contract.ts';
import { isRead, keyOf } from '../node/key-value.ts';
import { formatValue } from '../trace/format-values.ts';

/** One operation of a client. Times are positions in the run: its step numbers. */
export interface Operation {
  readonly client: string;
  /** The client's sequence number for it. */
  readonly sequence: number;
  readonly command: string;
  /** When the client first sent the request. */
  readonly invoked: number;
  /**
   * When the request was first answered. If this is absent, the operation is pending: it may take
   * effect at any time after its invocation, or never.
   */
  readonly answered?: number;
  /**
   * The result, or null for no value. If absent, the client knows only that the command is done.
   */
  readonly result?: string | null;
}

/** Whether the first was answered before the second was invoked. Equal times are concurrent. */
export const precedes = ({ answered }: Operation, { invoked }: Operation): boolean =>
  answered !== undefined && answered < invoked;

/** The same operation, but still pending. */
export const asPending = ({ client, sequence, command, invoked }: Operation): Operation => ({
  client,
  sequence,
  command,
  invoked,
});

/** An operation's ID, which users also see: `K2 #3` is the third request of client K2. */
export const operationIdOf = ({ client, sequence }: Partial<ClientCommand>): string =>
  `${client} #${sequence}`;

/** The key that a command reads or writes. A command that the store can't parse is its own key. */
export const historyKeyOf = (command: string): string => keyOf(command) ?? command;

/** Describes a result, to follow the client's name: `read x = 1`. */
export function describeClientOutcome(command: string, result: string | null): string {
  if (isRead(command)) {
    // A read is its key followed by a question mark, as in `x?`.
    const key = command.slice(0, -1);
    return result === null
      ? `read that ${key} has no value`
      : `read ${key} = ${formatValue(result)}`;
  }

  const prefix = `was told that ${command} is`;
  if (command.includes('+=')) return `${prefix} done and gave ${formatValue(result)}`;
  return `${prefix} ${result === 'no' ? 'refused' : 'done'}`;
}

/** The client request in an event; undefined for any other event. */
export const clientRequestIn = (event: NodeEvent | undefined): ClientCommand | undefined =>
  event?.type === 'ClientRequest' && 'command' in event ? event : undefined;
