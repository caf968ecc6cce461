// Reads the fields that each node keeps for itself. Another node may name them differently, or have one field for several of ours.

import type { NodeState, StepResult } from '../node/contract.ts';
import type { Cause } from './evidence.ts';
import { FieldNames, isAlike } from './field-names.ts';
import type { Fields } from './fields.ts';
import { isRecord, ofLeaders, ofStateMachine, pick, privateIn, withColumns } from './fields.ts';

/** A step of another node. */
interface Step extends StepResult<NodeState> {
  readonly before: NodeState;
}

export class PrivateFields {
  private readonly learned = new FieldNames({ isOfMessage: false });
  /** The lists of our node in which it is sometimes itself. */
  private readonly withItself = new Set<string>();
  /** What the other node calls the fields that only our node reads. */
  names: ReadonlyMap<string, string> = new Map();
  /** What it calls nextIndex and matchIndex, if it has other names for them. */
  private progress: readonly (readonly [string, string])[] = [];
  /** What an object in a field of ours always has. */
  private readonly parts = new Map<string, readonly string[]>();
  /** The parts of the state machine that have our names, even if they never get our values. */
  private readonly shared = new Set<string>();
  private readonly renamed = new WeakMap<NodeState, NodeState>();

  /** Learns from a step that both nodes took. `isNew` says that nothing is known about the state before it. */
  learn(before: NodeState, after: NodeState, theirs: Step, isNew: boolean): void {
    for (const [field, value] of Object.entries(after)) {
      if (Array.isArray(value) && value.includes(before.id)) this.withItself.add(field);
      if (!isRecord(value)) continue;
      const parts = this.parts.get(field) ?? Object.keys(value);
      this.parts.set(
        field,
        parts.filter((part) => part in value),
      );
    }
    for (const field of ofStateMachine)
      if (field in after && field in theirs.state) this.shared.add(field);
    const isLeader = after.role === 'leader' && theirs.state.role === 'leader';
    const others = isLeader ? ofLeaders.filter((field) => !(field in theirs.state)) : [];
    const read = (state: NodeState) => ({ ...privateIn(state), ...pick(state, others) });
    if (isNew) this.learned.learn(read(before), withColumns(theirs.before));
    this.learned.learn(
      read(after),
      withColumns(theirs.state),
      read(before),
      withColumns(theirs.before),
    );
  }

  /** From now on, the names are known. */
  finishLearning(): void {
    const { names } = this.learned;
    const isOfLeaders = ([field]: readonly [string, string]) => ofLeaders.includes(field);
    const same = [...this.shared].map((field) => [field, field] as const);
    this.names = new Map([...same, ...names].filter((pair) => !isOfLeaders(pair)));
    this.progress = [...names].filter(isOfLeaders);
  }

  /** What the other node calls a field of ours. Undefined if it has no such field. */
  nameOf(field: string, theirs: NodeState): string | undefined {
    const name = new Map([...this.names, ...this.progress]).get(field) ?? field;
    return name in theirs || name in withColumns(theirs) ? name : undefined;
  }

  /** The same step, but nextIndex and matchIndex have their names. */
  inOurNames<S extends Step>(step: S): S {
    return {
      ...step,
      before: this.withProgress(step.before),
      state: this.withProgress(step.state),
    };
  }

  private withProgress(state: NodeState): NodeState {
    if (this.progress.length === 0 || state.role !== 'leader') return state;
    const known = this.renamed.get(state);
    if (known) return known;
    const fields = withColumns(state);
    const own = this.progress.map(([field, name]): [string, unknown] => [field, fields[name]]);
    const renamed: NodeState = { ...state, ...Object.fromEntries(own) };
    this.renamed.set(state, renamed);
    this.renamed.set(renamed, renamed);
    return renamed;
  }

  /** The fields that only the nodes themselves read, and in which they differ. */
  differenceOf(ours: NodeState, theirs: NodeState): string[] {
    const [mine, others] = [privateIn(ours), withColumns(theirs)];
    return [...this.names]
      .filter(([field, name]) => !isAlike(mine[field], others[name]))
      .map(([field]) => field);
  }

  /** What the other node has in these fields, as ours would have it. */
  valuesOf(ours: NodeState, theirs: NodeState): Fields {
    return Object.fromEntries(
      this.differenceOf(ours, theirs).map((field) => [field, this.valueOf(field, theirs, ours)]),
    );
  }

  /** Some of these fields as the other node names them, with both values. */
  valuesIn(fields: readonly string[], ours: NodeState, theirs: NodeState): Cause['fields'] {
    return fields.flatMap((field) => {
      const name = this.names.get(field) ?? field;
      return name in theirs
        ? {
            name,
            theirs: Reflect.get(theirs, name) as unknown,
            ours: Reflect.get(ours, field) as unknown,
          }
        : [];
    });
  }

  /** What another node has in a private field, as ours would have it; what ours has if that is something else. */
  valueOf(field: string, theirs: NodeState, ours: NodeState): unknown {
    const value = withColumns(theirs)[this.names.get(field) ?? field];
    const mine = new Map<string, unknown>(Object.entries(ours)).get(field);
    if (!Array.isArray(mine)) {
      // An object without fields may have been taken for an empty set.
      const other = Array.isArray(value) && value.length === 0 ? {} : value;
      const lacks = (part: string) => isRecord(other) && !(part in other);
      return isSameType(mine, other) && !this.parts.get(field)?.some(lacks) ? other : mine;
    }
    const { id, peers } = ours;
    const list = isRecord(value) ? Object.keys(value).sort() : value;
    const names = typeof list === 'number' ? peers.slice(0, list - 1) : list;
    const known =
      Array.isArray(names) && this.withItself.has(field)
        ? [id, ...names.map(String)].sort()
        : names;
    return isSameType(mine, known) ? known : mine;
  }
}

const isSameType = (one: unknown, other: unknown): boolean =>
  one === null ||
  other === null ||
  (typeof one === typeof other && Array.isArray(one) === Array.isArray(other));
