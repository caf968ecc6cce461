// The replicated state machine of this notebook: a small, deterministic key-value store.
//   x?           reads x
//   x=1          sets x to 1
//   x+=1         appends the text "1" to x
//   x=2 if x=1   sets x to 2 if it is 1 (compare and set)

import { withValue } from './table.ts';

export type KeyValues = Readonly<Record<string, string>>;

interface Executed {
  readonly store: KeyValues;
  /** What the client is told, or null. */
  readonly result: string | null;
}

/** A command that changes nothing. A new leader begins its term with it (§8, chapter 6). */
export const noOp = 'no-op';

/**
 * The key that a command reads or writes. Undefined for anything that is not a command of this
 * store.
 */
export function keyOf(command: string): string | undefined {
  // The key is everything before a final `?`, or before `=` or `+=`.
  const [, key] = /^([^=+?]+)(\?$|\+?=)/.exec(command) ?? [];
  return key;
}

/** The value that a compare and set expects: `1` for `x=2 if x=1`. Otherwise undefined. */
export function expectedBy(command: string): string | undefined {
  const [, condition = ''] = halves(command, ' if ');
  return halves(condition, '=')[1];
}

export const isRead = (command: string): boolean => /^[^=+?]+\?$/.test(command);

/**
 * Executes a command, and returns the new store and what the client is told. The result of a read,
 * a set, or an append is the value of the key, and the result of a compare and set is `yes` or
 * `no`. An unknown command changes nothing.
 */
export function execute(store: KeyValues, command: string): Executed {
  // `halves` splits at the first `=`. If the command has none, `right` is undefined.
  const [left, right] = halves(command, '=');
  if (right === undefined && isRead(command)) {
    return { store, result: valueOf(store, command.slice(0, -1)) ?? null };
  }

  // The command is unknown.
  if (left === '' || right === undefined) return { store, result: null };

  // An append: `x+=1` was split into `x+` and `1`.
  if (left.endsWith('+')) {
    const key = left.slice(0, -1);
    const value = (valueOf(store, key) ?? '') + right;
    return { store: withValue(store, key, value), result: value };
  }

  // A set, or a compare and set. The condition must be about the key that is set.
  const [value, condition] = halves(right, ' if ');
  if (condition === undefined) return { store: withValue(store, left, value), result: value };
  const [key, expected] = halves(condition, '=');
  if (key !== left || valueOf(store, key) !== expected) return { store, result: 'no' };
  return { store: withValue(store, left, value), result: 'yes' };
}

/** Splits a text at the first separator, if it has one. `split` takes several times as long. */
function halves(text: string, separator: string): readonly [before: string, after?: string] {
  const place = text.indexOf(separator);
  return place < 0 ? [text] : [text.slice(0, place), text.slice(place + separator.length)];
}

/** The state machine after a command. */
export const applyCommand = (store: KeyValues, command: string): KeyValues =>
  execute(store, command).store;

/**
 * The value of a key. Inherited properties don't count, because a key may be named `constructor`.
 */
const valueOf = (store: KeyValues, key: string): string | undefined =>
  Object.hasOwn(store, key) ? store[key] : undefined;
