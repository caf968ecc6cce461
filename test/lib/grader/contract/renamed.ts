// Wraps a correct node so that the grader sees some of its fields under other names. The wrapper
// renames them in the node's output and restores them in its input, so the node behaves as before.

import { Log } from '../../../../lib/node/log.ts';

const disguisePrefix = '_';

/** Turns `log` into `_6c6f67`, so that the grader can't guess the field from a similar name. */
const disguiseName = (name) => disguisePrefix + Buffer.from(name).toString('hex');

const restoreName = (name) =>
  name.startsWith(disguisePrefix) ? Buffer.from(name.slice(1), 'hex').toString() : name;

/** Returns a deep copy in which all fields have their original names. */
function restoreNames(value) {
  return JSON.parse(JSON.stringify(value), (_, part) => {
    if (part?.constructor !== Object) return part;
    const fields = Object.entries(part).map(([name, inner]) => [restoreName(name), inner]);
    return Object.fromEntries(fields);
  });
}

/** Restores a state or the contents of a disk, in which the node expects `log` to be a Log. */
function restoreState(disguised) {
  const state = restoreNames(disguised);
  return state.log ? { ...state, log: Log.of(state.log) } : state;
}

/**
 * `isRenamed` decides for the place of each field, as docs/protocol.md writes it: `entry.client` is
 * the field `client` in an entry of the log.
 */
export function withRenamedFields(node, isRenamed) {
  /** Maps each disguised object to the node's own. */
  const originals = new WeakMap();

  /** Caches `disguise`, so that what has not changed stays the same object, as in the node. */
  function memoize(disguise) {
    const cache = new WeakMap();
    return (value) => {
      if (typeof value !== 'object' || value === null) return value;
      if (!cache.has(value)) cache.set(value, disguise(value));
      originals.set(cache.get(value), value);
      return cache.get(value);
    };
  }

  /**
   * Returns a function that renames the fields of one kind of object, such as `entry`. `nested`
   * has such a function for each field whose value needs renaming, too.
   */
  function makeDisguiser(kind, nested = {}) {
    return memoize((object) => {
      const fields = Object.entries(object).map(([name, value]) => [
        isRenamed(`${kind}.${name}`) ? disguiseName(name) : name,
        nested[name] ? nested[name](value) : value,
      ]);
      return Object.fromEntries(fields);
    });
  }

  const disguiseEntry = makeDisguiser('entry');
  const disguiseEntries = (entries) => entries.map(disguiseEntry);
  const disguiseCompactedLog = makeDisguiser('log', { entries: disguiseEntries });
  // In JSON, a log is a list of entries until it is compacted, and an object after that.
  const disguiseLog = memoize((log) =>
    log.lastIncludedIndex === 0
      ? disguiseEntries(log.toJSON())
      : disguiseCompactedLog(log.toJSON()),
  );
  const disguiseSnapshot = makeDisguiser('snapshot');
  const disguiseState = makeDisguiser('state', { log: disguiseLog, snapshot: disguiseSnapshot });

  const disguiseMessage = makeDisguiser('message');
  const disguisePersisted = makeDisguiser('persist', {
    log: makeDisguiser('write', { entries: disguiseEntries }),
    snapshot: disguiseSnapshot,
  });
  const disguiseAnswer = makeDisguiser('answer');
  const disguiseApply = makeDisguiser('apply');

  function disguiseEffect({ type, ...rest }) {
    if (type === 'send') return { type, message: disguiseMessage(rest.message) };
    if (type === 'persist') return { type, ...rest, fields: disguisePersisted(rest.fields) };
    if (type === 'answer') return { type, ...disguiseAnswer(rest) };
    if (type === 'apply') return { type, ...disguiseApply(rest) };
    return { type, ...rest };
  }

  return {
    init(id, peers, saved) {
      return disguiseState(node.init(id, peers, saved && restoreState(saved)));
    },
    step(before, event) {
      const { state, effects } = node.step(
        originals.get(before) ?? restoreState(before),
        originals.get(event) ?? restoreNames(event),
      );
      return { state: disguiseState(state), effects: effects.map(disguiseEffect) };
    },
  };
}
