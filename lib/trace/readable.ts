// A trace has states, messages, and writes as the node gave them. This puts them into the forms that the stepper and the pictures read,
// and leaves out what is private.

import { withoutUnusedFields } from '../meaning/messages.ts';
import { isRecord } from '../node/canonical.ts';
import type { NodeEvent } from '../node/contract.ts';
import { noOp } from '../node/key-value.ts';
import type { EffectRecord, Trace, TraceStep } from './trace.ts';
import { memoizePerTrace } from './trace.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Gives a value its usual form. Undefined if it has none, and then it is left out. */
type Form = (value: unknown) => unknown;

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

const isNames = (value: unknown): boolean =>
  isList(value) && value.every((each) => typeof each === 'string');

const only =
  (fits: (value: unknown) => boolean): Form =>
  (value) =>
    fits(value) ? value : undefined;

/** The same object if all of these fields have their forms. */
function inForms<T extends object>(given: T, forms: Readonly<Record<string, Form>>): T {
  const fields = Object.entries(given).map(([name, value]: [string, unknown]) => {
    const form = Object.hasOwn(forms, name) ? forms[name] : undefined;
    return [name, form ? form(value) : value] as const;
  });
  if (fields.every(([name, value]) => value === Reflect.get(given, name))) return given;
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as T;
}

/** The same list if no item changes. */
function eachIn<T>(items: readonly T[], form: (item: T) => T): readonly T[] {
  const formed = items.map(form);
  return formed.every((item, place) => item === items[place]) ? items : formed;
}

const tableOf =
  (form: Form): Form =>
  (table) =>
    isRecord(table)
      ? inForms(table, Object.fromEntries(Object.keys(table).map((key) => [key, form])))
      : undefined;

const whole = only(Number.isSafeInteger);
const flag = only((value) => typeof value === 'boolean');

/** Go has no null for a string, so an empty one stands for nobody. */
const name = only((value) => typeof value === 'string' && value !== '');
const nameOrNull: Form = (value) => name(value) ?? null;

const configuration = only((value) => isList(value) && value.length > 0 && value.every(isNames));

const entryForms = {
  client: name,
  sequence: only((value) => Number.isSafeInteger(value) && value !== 0),
  configuration,
};

/** The first entry of a new leader may have no command. */
function entry(value: unknown): unknown {
  const fields = isRecord(value) ? inForms(value, entryForms) : {};
  const term = whole(fields.term) ?? 0;
  const command = name(fields.command) ?? noOp;
  return term === fields.term && command === fields.command ? fields : { ...fields, term, command };
}

const entries: Form = (value) => (isList(value) ? eachIn(value, entry) : undefined);

const entriesOrNone: Form = (value) => entries(value) ?? [];

const hasEnd = (value: unknown): value is Fields =>
  isRecord(value) && [value.lastIncludedIndex, value.lastIncludedTerm].every(Number.isSafeInteger);

const log: Form = (value) =>
  hasEnd(value) && 'entries' in value
    ? inForms(value, { entries: entriesOrNone })
    : entriesOrNone(value);

const logWrite: Form = (value) =>
  isRecord(value)
    ? inForms(value, {
        upTo: whole,
        lastIncludedIndex: whole,
        lastIncludedTerm: whole,
        from: whole,
        entries,
      })
    : undefined;

const sessions = tableOf(only((value) => isRecord(value) && Number.isSafeInteger(value.sequence)));

const snapshot: Form = (value) =>
  hasEnd(value) ? inForms(value, { configuration, sessions, machine: only(isRecord) }) : null;

const stateForms = {
  peers: (value: unknown) => (isNames(value) ? value : []),
  currentTerm: whole,
  votedFor: nameOrNull,
  leaderId: nameOrNull,
  commitIndex: whole,
  lastApplied: whole,
  log,
  snapshot,
  configuration,
  $private: () => undefined,
};

const messageForms = {
  term: whole,
  voteGranted: flag,
  success: flag,
  // Entries in a form of the node's own are shown as they are.
  entries: (value: unknown) =>
    isList(value) && value.every((each) => isRecord(each) && 'term' in each)
      ? entries(value)
      : value,
};

const within =
  (forms: Readonly<Record<string, Form>>): Form =>
  (value) =>
    isRecord(value) ? inForms(value, forms) : value;

const message: Form = (value) => inForms(withoutUnusedFields(value as NodeEvent), messageForms);

const effectForms = {
  message,
  fields: within({ ...stateForms, log: logWrite }),
};

const stepForms = {
  event: message,
  changed: within(stateForms),
  effects: (effects: unknown) =>
    eachIn(effects as readonly EffectRecord[], (effect) => inForms(effect, effectForms)),
};

/** The same trace if it has only the usual forms, as ours do. */
export const normalizeTrace = memoizePerTrace((trace): Trace => {
  const header = inForms(trace.header, { initial: tableOf(within(stateForms)) });
  const steps = eachIn<TraceStep>(trace.steps, (step) => inForms(step, stepForms));
  return header === trace.header && steps === trace.steps ? trace : { header, steps };
});
