// Reads the parts of states and messages in which two nodes are compared.

import type { Effect, Message, NodeState } from '../../node/contract.ts';
import { messagesIn } from '../../checks/effects.ts';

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

/** The fields of a state whose meaning the protocol fixes. No other is compared: it may mean anything, whatever its name. */
export const comparedFields = [...contractFields, 'machine'] as const;

/** Only leaders need these, so others may keep any values there (Fig. 2, Volatile state on leaders). */
export const ofLeaders: readonly string[] = ['matchIndex', 'nextIndex'];

/** What a snapshot holds, besides the entries that it covers. */
export const ofStateMachine: readonly string[] = ['machine', 'sessions'];

export const isRecord = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const pick = (from: object, fields: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(from).filter(([field]) => fields.includes(field)));

export const counterpartOf = (
  { type, to }: Message,
  effects: readonly Effect[],
): Message | undefined =>
  messagesIn(effects).find((message) => message.type === type && message.to === to);
