// Reads the parts of states and messages in which two nodes are compared.

import type { NodeState } from '../../node/contract.ts';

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

export const isRecord = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const pick = (from: object, fields: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(from).filter(([field]) => fields.includes(field)));
