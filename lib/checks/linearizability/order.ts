// The search for an order of the operations on one key that explains every answer (Wing and Gong 1993, with Lowe's memory
// of configurations, 2017): answer by answer, depth first, and no operation is put in order before an answer needs it.

import type { KeyValues } from '../../node/key-value.ts';
import { execute, expectedBy } from '../../node/key-value.ts';
import type { Operation } from './operation.ts';

/** How far an order has come. Operations are numbers: the answered by their answers, then the unknown, then the free. */
interface Configuration {
  /** How many answers it explains. */
  readonly explained: number;
  /** Its number in `States`. */
  readonly state: number;
  /** The operations that are in the order already although their answers come later. */
  readonly early: readonly number[];
  /** The operations of unknown outcome that are in the order. */
  readonly assumed: readonly number[];
  /** When the last of the operations in the order was invoked: it is no earlier than that. The free ones do not count. */
  readonly moment: number;
  /** The operation that was put in order last. */
  readonly last: number;
  /** The next operation to try. */
  next: number;
}

/** How many more steps the searches for one answer may take. They count it down. */
export interface Budget {
  steps: number;
}

export const unlimited: Budget = { steps: Infinity };

/** A search has used up its budget, so nobody knows whether there is an order. */
export class Undecided extends Error {}

/**
 * An order that explains the answers to operations on one key; undefined when there is none. The free operations may be in
 * it or not, any number of times, wherever they were in progress, and whatever they were told. Throws Undecided.
 */
export function explain(
  operations: readonly Operation[],
  free: readonly Operation[] = [],
  budget = unlimited,
): readonly Operation[] | undefined {
  const answered = operations.filter((operation) => operation.answered !== undefined);
  answered.sort((a, b) => (a.answered ?? 0) - (b.answered ?? 0));
  const unknown = operations.filter((operation) => operation.answered === undefined);
  unknown.sort((a, b) => a.invoked - b.invoked);
  const numbered = [...answered, ...unknown, ...free];
  const firstFree = answered.length + unknown.length;
  const candidates = candidatesOf(answered, unknown, free);
  const twins = twinsOf(numbered, answered.length, firstFree);
  const states = new States(numbered, answered.length);
  const seen = new Map<string, (readonly number[])[]>();

  const start = { explained: 0, state: 0, early: [], assumed: [], moment: -Infinity };
  const path: Configuration[] = [{ ...start, last: -1, next: 0 }];
  for (;;) {
    const here = path.at(-1);
    if (!here) return undefined;
    if (here.explained === answered.length) {
      return path.slice(1).flatMap(({ last }) => numbered[last] ?? []);
    }
    if (--budget.steps < 0) throw new Undecided();
    const next = successor(here);
    if (!next) path.pop();
    else if (isNew(next)) path.push(next);
  }

  /** The configuration after the next operation that can be put in order here. */
  function successor(here: Configuration): Configuration | undefined {
    const open = candidates[here.explained] ?? [];
    for (;;) {
      const number = open[here.next++];
      const operation = number === undefined ? undefined : numbered[number];
      if (number === undefined || !operation) return undefined;
      if (here.early.includes(number) || here.assumed.includes(number)) continue;
      const twin = twins[number];
      if (twin !== undefined && !here.assumed.includes(twin)) continue;
      const isFree = number >= firstFree;
      if (isFree && (operation.answered ?? Infinity) < here.moment) continue;
      const state = states.after(here.state, number);
      if (state === undefined) continue;
      const isKnown = number < answered.length;
      // What may be left out, and changes nothing, is left out.
      if (!isKnown && state === here.state) continue;
      let { explained, early, assumed, moment } = here;
      if (isKnown) early = inserted(early, number);
      else if (!isFree) assumed = inserted(assumed, number);
      if (!isFree) moment = Math.max(moment, operation.invoked);
      let passed = 0;
      while (early[passed] === explained) {
        passed += 1;
        explained += 1;
      }
      if (passed > 0) early = early.slice(passed);
      return { explained, state, early, assumed, moment, last: number, next: 0 };
    }
  }

  /**
   * True, once, for a configuration from which there may be a way that no earlier one had: one that has assumed less
   * and is the same otherwise can do all that this one can.
   */
  function isNew({ explained, early, state, assumed }: Configuration): boolean {
    const same = `${explained} ${state} ${early.join()}`;
    const others = seen.get(same);
    budget.steps -= others?.length ?? 0;
    if (!others) seen.set(same, [assumed]);
    else if (others.some((other) => other.every((each) => assumed.includes(each)))) return false;
    else others.push(assumed);
    return true;
  }
}

/** For each answer, the operations that may be put in order right before it: not those that began after it. */
function candidatesOf(
  answered: readonly Operation[],
  unknown: readonly Operation[],
  free: readonly Operation[],
): readonly (readonly number[])[] {
  const known = [...answered, ...unknown].map((operation, number) => ({ operation, number }));
  known.sort((a, b) => a.operation.invoked - b.operation.invoked);
  let begun = 0;
  let open: readonly number[] = [];
  let moment = -Infinity;
  return answered.map(({ invoked, answered: answer = 0 }, at) => {
    const more: number[] = [];
    for (; begun < known.length; begun++) {
      const next = known[begun];
      if (!next || next.operation.invoked > answer) break;
      more.push(next.number);
    }
    open = [...open.filter((number) => number >= at), ...more].sort((a, b) => a - b);
    const others = inProgress(free, moment, answer).map((number) => known.length + number);
    moment = Math.max(moment, invoked);
    return [...open, ...others];
  });
}

/** For each operation of unknown outcome, the one before it with the same command: it can be assumed instead. */
function twinsOf(
  numbered: readonly Operation[],
  firstUnknown: number,
  firstFree: number,
): readonly (number | undefined)[] {
  const last = new Map<string, number>();
  return numbered.map(({ command }, number) => {
    if (number < firstUnknown || number >= firstFree) return undefined;
    const twin = last.get(command);
    last.set(command, number);
    return twin;
  });
}

/** The free operations that were in progress between two positions, but of those with one command the last to end. */
function inProgress(free: readonly Operation[], from: number, to: number): readonly number[] {
  const last = new Map<string, { readonly number: number; readonly end: number }>();
  for (const [number, { command, invoked, answered: end = Infinity }] of free.entries()) {
    if (invoked > to || end < from || end <= (last.get(command)?.end ?? -Infinity)) continue;
    last.set(command, { number, end });
  }
  return [...last.values()].map(({ number }) => number);
}

const inserted = (numbers: readonly number[], number: number): readonly number[] =>
  [...numbers, number].sort((a, b) => a - b);

/**
 * The states of one key, as far as some operations can tell them apart. Each is found once, as it is reached, and known by a
 * number from 0; 0 is the initial one. There are finitely many, which ends a search in which a command may come again and
 * again.
 */
class States {
  private readonly operations: readonly Operation[];
  private readonly heard: number;
  /** Every value that an answer speaks of, or that a command compares with. */
  private readonly values: readonly string[];
  private readonly states: KeyValues[] = [];
  /** By the value of the key; undefined if it has none, and null for every value that does not matter. */
  private readonly numbers = new Map<string | null | undefined, number>();
  private readonly successors = new Map<number, number | undefined>();

  /** What the first `heard` of the operations were told counts; the others may have been told anything. */
  constructor(operations: readonly Operation[], heard: number) {
    this.operations = operations;
    this.heard = heard;
    const values = new Set<string>();
    for (const [at, { command, result }] of operations.entries()) {
      if (at < heard && typeof result === 'string') values.add(result);
      const expected = expectedBy(command);
      if (expected !== undefined) values.add(expected);
    }
    this.values = [...values];
    this.numberOf({});
  }

  /** The state after an operation; undefined when the operation was told something other than what it would be told here. */
  after(state: number, operation: number): number | undefined {
    const step = state * this.operations.length + operation;
    const known = this.successors.get(step);
    if (known !== undefined || this.successors.has(step)) return known;
    const { command = '', result: told } = this.operations[operation] ?? {};
    const { store, result } = execute(this.states[state] ?? {}, command);
    const isOther = operation < this.heard && told !== undefined && told !== result;
    const next = isOther ? undefined : this.numberOf(store);
    this.successors.set(step, next);
    return next;
  }

  private numberOf(state: KeyValues): number {
    const [value] = Object.values(state);
    const known = this.numbers.get(value);
    if (known !== undefined) return known;
    // A value with which no known value begins stays so until it is set again, so no answer tells it from another such value.
    const isOther = value !== undefined && !this.values.some((each) => each.startsWith(value));
    const name = isOther ? null : value;
    const number = this.numbers.get(name) ?? this.states.push(state) - 1;
    this.numbers.set(name, number).set(value, number);
    return number;
  }
}
