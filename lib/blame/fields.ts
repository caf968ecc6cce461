// Reads the parts of states and messages in which two nodes are compared.

import type { Effect, Message, NodeState } from '../node/contract.ts';
import { messagesIn } from '../checks/effects.ts';
import { asSet } from './field-names.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** The fields that the nodes of a chapter have in common, if its own node has them. A node may add others. */
export const contractFields = [
  'currentTerm',
  'role',
  'votedFor',
  'log',
  'matchIndex',
  'nextIndex',
  'commitIndex',
  'lastApplied',
  'snapshot',
  'configuration',
] as const satisfies readonly (keyof NodeState)[];

/** Only leaders need these, so others may keep any values there (Fig. 2, Volatile state on leaders). */
export const ofLeaders: readonly string[] = ['matchIndex', 'nextIndex'];

/** What a snapshot holds, besides the entries that it covers. */
export const ofStateMachine: readonly string[] = ['machine', 'sessions'];

/** The fields of a state that only the node itself reads. A set of nodes is a list of the others in it. */
export const privateIn = (state: NodeState): Fields =>
  Object.fromEntries(
    Object.entries(state)
      .filter(([field]) => !common.has(field))
      .map(([field, value]) => {
        const names = asSet(value);
        return [field, Array.isArray(names) ? names.filter((name) => name !== state.id) : names];
      }),
  );

/**
 * The same, and the columns of each table with a row for each other node: `progress.next` for `{ progress: { B: { next: 3 } } }` or
 * `{ progress: [{ id: 'B', next: 3 }] }`.
 */
export function withColumns(state: NodeState): Fields {
  const fields = privateIn(state);
  const columns: Record<string, Record<string, unknown>> = {};
  for (const [field, table] of Object.entries(fields)) {
    for (const peer of state.peers) {
      const row: unknown = Array.isArray(table)
        ? table.find((each) => isAbout(each, peer))
        : isRecord(table) && table[peer];
      for (const [name, value] of Object.entries(isRecord(row) ? row : {})) {
        (columns[`${field}.${name}`] ??= {})[peer] = value;
      }
    }
  }
  const sets = Object.entries(columns).map(([name, column]): [string, unknown] => [
    name,
    asSet(column),
  ]);
  return { ...fields, ...Object.fromEntries(sets) };
}

/** Whether a row of a list is about this node. */
const isAbout = (row: unknown, peer: string): boolean =>
  isRecord(row) && Object.values(row).includes(peer);

export const isRecord = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const common = new Set<string>(['id', 'peers', ...contractFields]);

export const pick = (from: object, fields: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(from).filter(([field]) => fields.includes(field)));

/** A message may group some fields: `{ last: { index: 3, term: 1 } }` also has the fields `last.index` and `last.term`. */
export const flat = (message: Message): Fields =>
  Object.fromEntries(
    Object.entries(message).flatMap(([field, value]: [string, unknown]) => [
      [field, value],
      ...(typeof value === 'object' && value !== null && !Array.isArray(value)
        ? Object.entries(value).map(([name, each]): [string, unknown] => [`${field}.${name}`, each])
        : []),
    ]),
  );

export const counterpartOf = (
  { type, to }: Message,
  effects: readonly Effect[],
): Message | undefined =>
  messagesIn(effects).find((message) => message.type === type && message.to === to);
