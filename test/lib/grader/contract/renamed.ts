// Makes a correct node show some of its fields under other names. It goes on doing the same.

import { Log } from '../../../../lib/node/log.ts';

const mark = '_';

/** No grader can guess what it stands for. */
const disguised = (name) => mark + Buffer.from(name).toString('hex');

const restored = (value) =>
  JSON.parse(JSON.stringify(value), (_, each) =>
    each?.constructor === Object
      ? Object.fromEntries(
          Object.entries(each).map(([name, inner]) => [
            name.startsWith(mark) ? Buffer.from(name.slice(1), 'hex').toString() : name,
            inner,
          ]),
        )
      : each,
  );

const withLog = (fields) => (fields.log ? { ...fields, log: Log.of(fields.log) } : fields);

/** `isRenamed` gets the place of each field, such as `entry.client`. */
export function withRenamedFields(node, isRenamed) {
  const originals = new WeakMap();
  /** What has not changed stays the same object, as it does in the node. */
  const once = (change) => {
    const known = new WeakMap();
    return (value) => {
      if (typeof value !== 'object' || value === null) return value;
      if (!known.has(value)) known.set(value, change(value));
      originals.set(known.get(value), value);
      return known.get(value);
    };
  };
  const as = (kind, parts = {}) =>
    once((value) =>
      Object.fromEntries(
        Object.entries(value).map(([name, inner]) => [
          isRenamed(`${kind}.${name}`) ? disguised(name) : name,
          parts[name] ? parts[name](inner) : inner,
        ]),
      ),
    );
  const entry = as('entry');
  const entries = (list) => list.map(entry);
  const compacted = as('log', { entries });
  const log = once((value) =>
    value.lastIncludedIndex === 0 ? entries(value.toJSON()) : compacted(value.toJSON()),
  );
  const snapshot = as('snapshot');
  const state = as('state', { log, snapshot });
  const message = as('message');
  const fields = as('persist', { log: as('write', { entries }), snapshot });
  const others = { answer: as('answer'), apply: as('apply') };
  const effect = ({ type, ...rest }) => {
    if (type === 'send') return { type, message: message(rest.message) };
    if (type === 'persist') return { type, ...rest, fields: fields(rest.fields) };
    return { type, ...(others[type]?.(rest) ?? rest) };
  };
  return {
    init(id, peers, saved) {
      return state(node.init(id, peers, saved && withLog(restored(saved))));
    },
    step(before, event) {
      const result = node.step(
        originals.get(before) ?? withLog(restored(before)),
        originals.get(event) ?? restored(event),
      );
      return { state: state(result.state), effects: result.effects.map(effect) };
    },
  };
}
