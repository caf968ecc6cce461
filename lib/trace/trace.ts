// A trace in memory, and what is true after each of its steps: states, disks, crashed nodes, messages in flight, cut links.

import type { Effect, NodeId, NodeState } from '../node/contract.ts';
import type { Disk } from '../node/disk.ts';
import { afterCrash, afterWrites, diskOf } from '../node/disk.ts';
import type { Entry } from '../node/log.ts';
import { Log } from '../node/log.ts';
import type {
  EffectRecord,
  MessageRecord,
  NodeRecord,
  TraceHeader,
  TraceStep,
} from './trace.gen.ts';

export type {
  EffectRecord,
  MessageRecord,
  NodeRecord,
  Outcome,
  Question,
  Shows,
  TraceHeader,
  TraceStep,
  TurningPoint,
} from './trace.gen.ts';

export interface Trace {
  readonly header: TraceHeader;
  readonly steps: readonly TraceStep[];
}

/** The state of every node, by name. */
export type StatesByNode = Readonly<Record<string, NodeRecord>>;

/** Finds something in a trace only once, because the pages and the stepper ask for it again and again. */
export function memoizePerTrace<T>(find: (trace: Trace) => T): (trace: Trace) => T {
  const known = new WeakMap<Trace, { readonly length: number; readonly found: T }>();
  return (trace) => {
    // A run that goes on adds steps to its trace.
    const { length } = trace.steps;
    const before = known.get(trace);
    if (before?.length === length) return before.found;
    const found = find(trace);
    known.set(trace, { length, found });
    return found;
  };
}

/**
 * The states before the first step, then after each step: `computeStatesByStep(trace)[n]` is after step n.
 * A state that did not change is the same object.
 */
export const computeStatesByStep = memoizePerTrace(({ header, steps }): readonly StatesByNode[] => {
  // Without a prototype, a field named `constructor` is a field like any other.
  let now: StatesByNode = Object.fromEntries(
    Object.entries(header.initial).map(([node, state]) => [node, { __proto__: null, ...state }]),
  );
  const all = [now];
  const change = (node: string, changed: object) => {
    const before = now[node];
    if (before && Object.keys(changed).length > 0) {
      now = { ...now, [node]: { __proto__: null, ...before, ...changed } };
    }
  };
  for (const { node, changed, others } of steps) {
    if (node !== undefined && changed) change(node, changed);
    for (const [other, theirs] of Object.entries(others ?? {})) change(other, theirs);
    all.push(now);
  }
  return all;
});

/** How many steps only lead up to the point of a run. After them, it gets interesting. */
export const countPrologueSteps = ({ steps }: Pick<Trace, 'steps'>): number =>
  Math.max(
    0,
    steps.findIndex(({ prologue }) => !prologue),
  );

/** The nodes that are down, before the first step and then after each step. */
export function computeDownNodesByStep({ steps }: Trace): ReadonlySet<string>[] {
  let now: ReadonlySet<string> = new Set();
  const all = [now];
  for (const step of steps) {
    const { act } = step;
    const node = 'node' in act ? act.node : step.node;
    if (act.type === 'restart') now = new Set([...now].filter((each) => each !== node));
    else if (node !== undefined && endsInCrash(step)) now = new Set([...now, node]);
    all.push(now);
  }
  return all;
}

/** The disk of every node, by name. */
export type DisksByNode = Readonly<Record<string, Disk>>;

/** What is on the disks before the first step, then after each step. Throws if a step writes what cannot be written. */
export const computeDisksByStep = memoizePerTrace((trace): DisksByNode[] => {
  const { header, steps } = trace;
  let now: DisksByNode = Object.fromEntries(
    header.nodes.map((node) => [node, diskOf(header.initial[node] ?? {})]),
  );
  const all = [now];
  for (const step of steps) {
    const { act, node, effects = [] } = step;
    const before = node === undefined ? undefined : now[node];
    if (act.type === 'restart' && act.disk) {
      now = {
        ...now,
        [act.node]: diskOf(computeStatesByStep(trace)[all.length]?.[act.node] ?? {}),
      };
    } else if (node !== undefined && before) {
      const written = afterWrites(before, effects.map(effectFromRecord));
      const after = endsInCrash(step) ? afterCrash(written) : written;
      if (after !== before) now = { ...now, [node]: after };
    }
    all.push(now);
  }
  return all;
});

/** True when some node of the run writes to its disk. */
export const hasDisks = ({ steps }: Trace): boolean =>
  steps.some(({ effects = [] }) => effects.some(({ type }) => type === 'persist'));

export interface InFlightRecord {
  readonly id: number;
  readonly message: MessageRecord;
  /** The step that sent it, or duplicated it. */
  readonly sentAt: number;
}

/** The messages in flight before the first step and then after each step, oldest first. */
export function computeInFlightByStep({ steps }: Trace): (readonly InFlightRecord[])[] {
  let now: readonly InFlightRecord[] = [];
  const all = [now];
  for (const { step, act, message: id, copy, effects = [] } of steps) {
    const found = now.find((each) => each.id === id);
    if (act.type === 'deliver' || act.type === 'drop') now = now.filter((each) => each !== found);
    if (copy !== undefined && found) {
      now = [...now, { id: copy, message: found.message, sentAt: step }];
    }
    for (const effect of effects) {
      if (effect.type === 'send' && !effect.lost) {
        now = [...now, { id: effect.id, message: effect.message, sentAt: step }];
      }
    }
    all.push(now);
  }
  return all;
}

/** The steps that cut the links that are still cut after `count` steps. Healing or a new partition undoes earlier cuts. */
export function listActiveCutSteps({ steps }: Trace, count: number): TraceStep[] {
  const past = steps.slice(0, count);
  const last = past.findLastIndex(({ act }) => act.type === 'heal' || act.type === 'partition');
  return past
    .slice(Math.max(0, last))
    .filter(({ act }) => act.type === 'partition' || act.type === 'cut');
}

/** True for a step in the middle of which its node crashed. */
export const crashesMidStep = ({ act }: Pick<TraceStep, 'act'>): boolean =>
  'crashAfter' in act && act.crashAfter !== undefined;

/** True for a step after which its node is down: it crashed on the way, or that was all it did. */
export const endsInCrash = (step: Pick<TraceStep, 'act'>): boolean =>
  step.act.type === 'crash' || crashesMidStep(step);

/** The effect that a record tells of, without what the network made of it. */
export const effectFromRecord = (record: EffectRecord): Effect =>
  record.type === 'send' ? { type: 'send', message: record.message } : record;

/** Says where a file is no trace, and what was expected there. */
export class TraceError extends Error {
  readonly file: string;
  /** From 1; undefined when the whole file is meant. */
  readonly line: number | undefined;

  constructor(file: string, line: number | undefined, expected: string) {
    super(`${file}${line === undefined ? '' : `:${line}`}: ${expected}`);
    this.name = 'TraceError';
    this.file = file;
    this.line = line;
  }
}

/** An entry as there is something to draw of it. */
export interface LogEntry extends Entry {
  readonly index: number;
  /** True if the node knows that the entry is committed. */
  readonly committed: boolean;
  /** True if the entry was appended since the moment before. */
  readonly appended: boolean;
}

/** The log of a node at one moment, compared with the moment before. */
export interface LogRow {
  readonly node: NodeId;
  /** A node that is down has no role. */
  readonly role: NodeState['role'] | 'down';
  readonly currentTerm: number | undefined;
  /** The index of the last entry that a snapshot has replaced, or 0. */
  readonly lastIncludedIndex: number;
  readonly entries: readonly LogEntry[];
  /** The entries that were deleted since the moment before. */
  readonly deleted: readonly LogEntry[];
  /** What the current leader has noted about this node. */
  readonly nextIndex: number | undefined;
  readonly matchIndex: number | undefined;
}

type NodeStates = Readonly<Record<NodeId, NodeState>>;

/** A row for each node that has a log. `before` is the moment with which to compare. */
export function buildLogRows(
  states: NodeStates,
  before: NodeStates = states,
  down: ReadonlySet<NodeId> = new Set(),
): LogRow[] {
  const leader = findNewestLeader(states, down);
  return Object.entries(states).flatMap(([node, state]) => {
    if (state.log === undefined) return [];
    const { currentTerm } = state;
    // A node that is down has only its disk left, which doesn't say what is committed.
    const commitIndex = down.has(node) ? 0 : (state.commitIndex ?? 0);
    const log = Log.of(state.log);
    const old = Log.of(before[node]?.log ?? state.log);
    const changedFrom = old.firstDifference(log);
    const entriesOf = (some: Log, from: number, known: number): LogEntry[] =>
      some.entriesFrom(from).map((entry, place) => {
        const index = Math.max(from, some.lastIncludedIndex + 1) + place;
        const appended = some === log && index >= changedFrom;
        return { ...entry, index, committed: index <= known, appended };
      });
    return [
      {
        node,
        role: down.has(node) ? 'down' : state.role,
        currentTerm,
        lastIncludedIndex: log.lastIncludedIndex,
        entries: entriesOf(log, 1, commitIndex),
        deleted: entriesOf(old, changedFrom, before[node]?.commitIndex ?? 0),
        nextIndex: leader?.nextIndex?.[node],
        matchIndex: leader?.matchIndex?.[node],
      },
    ];
  });
}

/** The leader of the newest term, if there is one. */
export function findNewestLeader(
  states: NodeStates,
  down: ReadonlySet<NodeId>,
): NodeState | undefined {
  const leaders = Object.values(states).filter(
    ({ id, role }) => role === 'leader' && !down.has(id),
  );
  return leaders.reduce<NodeState | undefined>(
    (newest, each) => ((each.currentTerm ?? 0) > (newest?.currentTerm ?? -1) ? each : newest),
    undefined,
  );
}
