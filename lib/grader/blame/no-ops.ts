// Gives the no-ops of another node the name that ours have, so that the two nodes can be compared.

import { keyOf, noOp } from '../../node/key-value.ts';
import { Log } from '../../node/log.ts';

/** What was renamed before. The same object stays the same. */
const renamed = new WeakMap<object, unknown>();

/** A copy in which every no-op has our name; the value itself if nothing changes. */
export function withOurNoOps<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  const known = renamed.get(value);
  const result = known ?? rename(value);
  renamed.set(value, result);
  return result as T;
}

function rename(value: object): unknown {
  // Only a Log has this. It may be the Log of a program that brings its own copy of the class.
  if ('toJSON' in value) {
    const plain = Log.of(value as Log).toJSON();
    const log = withOurNoOps(plain);
    return log === plain ? value : Log.of(log);
  }
  if (isNoOp(value)) return { ...value, command: noOp };
  const entries = Object.entries(value).map(([name, each]): [string, unknown] => [
    name,
    withOurNoOps(each),
  ]);
  if (entries.every(([name, each]) => Reflect.get(value, name) === each)) return value;
  return Array.isArray(value) ? entries.map(([, each]) => each) : Object.fromEntries(entries);
}

/** True for an entry, or an effect that applies one, if its command did not come from a client. */
const isNoOp = (value: object): boolean =>
  'command' in value &&
  value.command !== noOp &&
  ('term' in value || ('type' in value && value.type === 'apply')) &&
  !('configuration' in value) &&
  keyOf(String(value.command)) === undefined;
