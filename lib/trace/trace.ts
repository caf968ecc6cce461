// A trace is a recorded run of a cluster. Its header has the nodes' initial states, and each step
// has an act (such as "deliver this message"), the fields that changed, and the node's effects.
//
// The `compute…ByStep` functions add up those changes. Element 0 of their result is the situation
// before the first step, and element n is the situation after step n.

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

/** Caches a computation for each trace, because the viewers ask for it again and again. */
export function memoizePerTrace<T>(compute: (trace: Trace) => T): (trace: Trace) => T {
  const cache = new WeakMap<Trace, { readonly stepCount: number; readonly value: T }>();
  return (trace) => {
    // A run that goes on adds steps to its trace, which makes the cached value stale.
    const stepCount = trace.steps.length;
    const cached = cache.get(trace);
    if (cached?.stepCount === stepCount) return cached.value;

    const value = compute(trace);
    cache.set(trace, { stepCount, value });
    return value;
  };
}

/** A state that a step did not change remains the same object. */
export const computeStatesByStep = memoizePerTrace(({ header, steps }): readonly StatesByNode[] => {
  // Without a prototype, a field named `constructor` is a field like any other.
  let states: StatesByNode = Object.fromEntries(
    Object.entries(header.initial).map(([node, state]) => [node, { __proto__: null, ...state }]),
  );

  const statesByStep = [states];
  for (const { node, changed, others } of steps) {
    if (node !== undefined && changed) states = applyChanges(states, node, changed);

    // A step that sums up many events of a server's log can change other nodes, too.
    for (const [otherNode, otherChanges] of Object.entries(others ?? {})) {
      states = applyChanges(states, otherNode, otherChanges);
    }
    statesByStep.push(states);
  }
  return statesByStep;
});

function applyChanges(states: StatesByNode, node: string, changed: object): StatesByNode {
  const before = states[node];
  if (!before || Object.keys(changed).length === 0) return states;
  return { ...states, [node]: { __proto__: null, ...before, ...changed } };
}

/** Counts the steps that only lead up to the point of a run. It is 0 if no other step follows. */
export function countPrologueSteps({ steps }: Pick<Trace, 'steps'>): number {
  const firstMainStep = steps.findIndex(({ prologue }) => !prologue);
  return firstMainStep === -1 ? 0 : firstMainStep;
}

export function computeDownNodesByStep({ steps }: Trace): ReadonlySet<string>[] {
  let down: ReadonlySet<string> = new Set();

  const downByStep = [down];
  for (const step of steps) {
    const { act } = step;
    // Most acts name their node. For a delivery, only the step does.
    const node = 'node' in act ? act.node : step.node;
    if (act.type === 'restart') {
      down = new Set([...down].filter((each) => each !== node));
    } else if (node !== undefined && endsInCrash(step)) {
      down = new Set([...down, node]);
    }
    downByStep.push(down);
  }
  return downByStep;
}

/** The disk of every node, by name. */
export type DisksByNode = Readonly<Record<string, Disk>>;

/** Throws if a step writes something that cannot be written. */
export const computeDisksByStep = memoizePerTrace((trace): DisksByNode[] => {
  const { header, steps } = trace;
  let disks: DisksByNode = Object.fromEntries(
    header.nodes.map((node) => [node, diskOf(header.initial[node] ?? {})]),
  );

  const disksByStep = [disks];
  for (const [position, step] of steps.entries()) {
    const { act, node, effects = [] } = step;
    const before = node === undefined ? undefined : disks[node];
    if (act.type === 'restart' && act.disk) {
      // The node restarts with a replaced disk, whose content we infer from its new state.
      const restartedState = computeStatesByStep(trace)[position + 1]?.[act.node] ?? {};
      disks = { ...disks, [act.node]: diskOf(restartedState) };
    } else if (node !== undefined && before) {
      const written = afterWrites(before, effects.map(effectFromRecord));
      const after = endsInCrash(step) ? afterCrash(written) : written;
      if (after !== before) disks = { ...disks, [node]: after };
    }
    disksByStep.push(disks);
  }
  return disksByStep;
});

/** True when some node of the run writes to its disk. */
export const hasDisks = ({ steps }: Trace): boolean =>
  steps.some(({ effects = [] }) => effects.some(({ type }) => type === 'persist'));

export interface InFlightRecord {
  readonly id: number;
  readonly message: MessageRecord;
  /** The number of the step that sent or duplicated the message. */
  readonly sentAt: number;
}

/** Each list has the oldest message first. */
export function computeInFlightByStep({ steps }: Trace): (readonly InFlightRecord[])[] {
  let inFlight: readonly InFlightRecord[] = [];

  const inFlightByStep = [inFlight];
  for (const { step, act, message: messageId, copy: copyId, effects = [] } of steps) {
    // `target` is the message that the act delivers, drops, or duplicates, if any.
    const target = inFlight.find(({ id }) => id === messageId);
    if (act.type === 'deliver' || act.type === 'drop') {
      inFlight = inFlight.filter((each) => each !== target);
    }
    if (copyId !== undefined && target) {
      inFlight = [...inFlight, { id: copyId, message: target.message, sentAt: step }];
    }

    for (const effect of effects) {
      if (effect.type === 'send' && !effect.lost) {
        inFlight = [...inFlight, { id: effect.id, message: effect.message, sentAt: step }];
      }
    }
    inFlightByStep.push(inFlight);
  }
  return inFlightByStep;
}

/** Lists the partitions and cuts of single links that are in force after `stepCount` steps. */
export function listActiveCutSteps({ steps }: Trace, stepCount: number): TraceStep[] {
  const history = steps.slice(0, stepCount);

  // Healing the network, or a new partition, undoes all earlier cuts. The slice includes the reset
  // itself, because it may be a partition.
  const lastReset = history.findLastIndex(
    ({ act }) => act.type === 'heal' || act.type === 'partition',
  );
  const sinceReset = lastReset === -1 ? history : history.slice(lastReset);
  return sinceReset.filter(({ act }) => act.type === 'partition' || act.type === 'cut');
}

/** True for a step in the middle of which its node crashed. */
export const crashesMidStep = ({ act }: Pick<TraceStep, 'act'>): boolean =>
  'crashAfter' in act && act.crashAfter !== undefined;

/** True if the step is a crash, or if its node crashed in the middle of it. */
export const endsInCrash = (step: Pick<TraceStep, 'act'>): boolean =>
  step.act.type === 'crash' || crashesMidStep(step);

/** Recovers a node's effect, without what the network added to a `send`, such as its ID. */
export const effectFromRecord = (record: EffectRecord): Effect =>
  record.type === 'send' ? { type: 'send', message: record.message } : record;

/** Says where a file fails to be a valid trace, and what was expected there. */
export class TraceError extends Error {
  readonly file: string;
  /** The line number, from 1. It is undefined if the error is about the whole file. */
  readonly line: number | undefined;

  constructor(file: string, line: number | undefined, expected: string) {
    const location = line === undefined ? file : `${file}:${line}`;
    super(`${location}: ${expected}`);
    this.name = 'TraceError';
    this.file = file;
    this.line = line;
  }
}

/** A log entry with what a picture needs to draw it. */
export interface LogEntry extends Entry {
  readonly index: number;
  /** True if the node knows that the entry is committed. */
  readonly committed: boolean;
  /** True if the entry was appended since the moment before. */
  readonly appended: boolean;
}

/** One node's row in a picture of the logs, with the changes since an earlier moment. */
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
  /** The newest leader's `nextIndex` and `matchIndex` for this node. */
  readonly nextIndex: number | undefined;
  readonly matchIndex: number | undefined;
}

type NodeStates = Readonly<Record<NodeId, NodeState>>;

/** Builds a row for each node that has a log. `before` has the states to compare with. */
export function buildLogRows(
  states: NodeStates,
  before: NodeStates = states,
  down: ReadonlySet<NodeId> = new Set(),
): LogRow[] {
  const leader = findNewestLeader(states, down);

  const rows: LogRow[] = [];
  for (const [node, state] of Object.entries(states)) {
    if (state.log === undefined) continue;

    const log = Log.of(state.log);
    // A node without an earlier log is compared with itself, and so shows no changes.
    const oldLog = Log.of(before[node]?.log ?? state.log);
    const firstChangedIndex = oldLog.firstDifference(log);

    // A node that is down has only its disk left, which doesn't say what is committed.
    const commitIndex = down.has(node) ? 0 : (state.commitIndex ?? 0);
    const oldCommitIndex = before[node]?.commitIndex ?? 0;

    rows.push({
      node,
      role: down.has(node) ? 'down' : state.role,
      currentTerm: state.currentTerm,
      lastIncludedIndex: log.lastIncludedIndex,
      entries: listLogEntries(log, 1, commitIndex, firstChangedIndex),
      deleted: listLogEntries(oldLog, firstChangedIndex, oldCommitIndex),
      nextIndex: leader?.nextIndex?.[node],
      matchIndex: leader?.matchIndex?.[node],
    });
  }
  return rows;
}

function listLogEntries(
  log: Log,
  fromIndex: number,
  commitIndex: number,
  firstAppendedIndex = Infinity,
): LogEntry[] {
  const firstIndex = Math.max(fromIndex, log.lastIncludedIndex + 1);
  return log.entriesFrom(fromIndex).map((entry, offset) => {
    const index = firstIndex + offset;
    return {
      ...entry,
      index,
      committed: index <= commitIndex,
      appended: index >= firstAppendedIndex,
    };
  });
}

/** Finds the running leader with the highest term. */
export function findNewestLeader(
  states: NodeStates,
  down: ReadonlySet<NodeId>,
): NodeState | undefined {
  let newest: NodeState | undefined;
  for (const state of Object.values(states)) {
    if (state.role !== 'leader' || down.has(state.id)) continue;
    if ((state.currentTerm ?? 0) > (newest?.currentTerm ?? -1)) newest = state;
  }
  return newest;
}
