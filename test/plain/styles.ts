// Respells a node as other languages and libraries would. It does the same in every style, so it must get the same grade.

import { isNo } from '../../lib/node-readers/messages.ts';

const same = (value) => value;
const isEmpty = (value) => !value || (typeof value === 'object' && Object.keys(value).length === 0);
const mapFields = (object, map) =>
  Object.fromEntries(
    Object.entries(object)
      .map(([name, value]) => [name, map(value, name)])
      .filter(([, value]) => value !== undefined),
  );
const filled = (zeros) => (object) => ({
  ...zeros,
  ...mapFields(object, (value, name) => value ?? zeros[name] ?? value),
});
const nilSlices = (object) =>
  mapFields(object, (value, name) =>
    /^(log|entries)$/.test(name) && value?.length === 0 ? null : value,
  );
const omitEmpty = (object) =>
  mapFields(object, (value, name) => (isEmpty(value) && name !== 'term' ? undefined : value));

const zeroMessage = {
  ...{ lastLogIndex: 0, lastLogTerm: 0, voteGranted: false, preVote: false, command: '' },
  ...{ prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0, success: false },
  ...{ lastIncludedIndex: 0, lastIncludedTerm: 0, offset: 0, done: false },
};
const zeroSnapshot = {
  lastIncludedIndex: 0,
  lastIncludedTerm: 0,
  machine: null,
  configuration: [],
};
const emptyVote = (fields) => (fields.votedFor === null ? { ...fields, votedFor: '' } : fields);

export const styles = {
  'one struct with zero values': {
    state: (state) =>
      mapFields(filled({ snapshot: zeroSnapshot })(emptyVote(state)), (value, name) =>
        /^(next|match)Index$/.test(name) && value ? { [state.id]: 0, ...value } : value,
      ),
    entry: filled({ client: '', sequence: 0, configuration: [] }),
    message: filled(zeroMessage),
    write: emptyVote,
    effect: filled({ command: '', applied: false, leaderId: '', client: '', sequence: 0 }),
  },
  'null for all that is empty': {
    state: nilSlices,
    entry: filled({ client: null, sequence: null, configuration: null }),
    list: nilSlices,
    message: (message) => ({ ...mapFields(zeroMessage, () => null), ...message }),
    logWrite: filled({ upTo: null, lastIncludedIndex: null, from: null, entries: null }),
    effect: filled({ client: null, sequence: null }),
    effects: (effects) => (effects.length > 0 ? effects : null),
  },
  'without what is empty': {
    // Beside another flag, a missing answer looks like a misnamed one, which the grader refuses.
    message: (message) =>
      isNo(message) && Object.values(message).includes(true) ? message : omitEmpty(message),
    effect: (effect) => (effect.applied === false ? omitEmpty(effect) : effect),
  },
};

/** A spelled state or message keeps its original here. Unlike a WeakMap, that survives the cluster's copies. */
const original = Symbol('before it was respelled');

export function inStyle(node, style) {
  const spell = (part, value) => (style[part] ?? same)(value);
  const originalEntries = new WeakMap();
  const entryOf = (entry) => {
    const spelled = spell('entry', entry);
    originalEntries.set(spelled, entry);
    return spelled;
  };
  const listOf = (holder) =>
    holder.entries ? spell('list', { ...holder, entries: holder.entries.map(entryOf) }) : holder;
  const logOf = (log) => (Array.isArray(log) ? log.map(entryOf) : listOf(log));
  const stateOf = (state, before) => {
    const spelled = spell('state', { ...state, log: logOf(state.log.toJSON?.() ?? state.log) });
    // As in a sandbox, what has not changed stays the same object.
    const kept = (value, name) =>
      before && before[original][name] === state[name] ? before[name] : value;
    return { ...mapFields(spelled, kept), [original]: state };
  };
  const effectOf = ({ message, fields, ...rest }) =>
    spell('effect', {
      ...rest,
      ...(message && { message: { ...spell('message', listOf(message)), [original]: message } }),
      ...(fields && {
        fields: spell('write', {
          ...fields,
          ...(fields.log && { log: spell('logWrite', listOf(fields.log)) }),
        }),
      }),
    });
  const readSaved = (value, name) => {
    if (value === zeroSnapshot) return undefined;
    if (name !== 'log') return value === '' ? null : value;
    return value
      .upTo(0)
      .append(value.entriesFrom(1).map((each) => originalEntries.get(each) ?? each));
  };
  return {
    init: (id, peers, saved) => stateOf(node.init(id, peers, saved && mapFields(saved, readSaved))),
    step(before, event) {
      const { state, effects } = node.step(before[original], event[original] ?? event);
      return { state: stateOf(state, before), effects: spell('effects', effects.map(effectOf)) };
    },
  };
}
