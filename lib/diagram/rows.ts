// Groups the steps of a run into the rows of its diagram, and finds the logs that change in each row.

import { messagesIn } from '../checks/effects.ts';
import type { LogRow, MessageRecord, States, Trace, TraceStep } from '../trace/trace.ts';
import { crashesWithin, logRows, onceForEach, statesOf } from '../trace/trace.ts';
import { messagesOf } from './messages.ts';

export interface Row {
  /** The first and the last step in this row. */
  readonly first: number;
  readonly last: number;
  /**
   * Steps that only lead up to something share a folded row. In a row of heartbeats that change nothing, each has a small row.
   */
  readonly kind: 'step' | 'small' | 'folded';
  /** The logs that are not as they were before this row. */
  readonly logs: readonly LogRow[];
}

/** The rows of a diagram. The run begins where it gets interesting, so there is none for what happened before. */
export const rowsOf = onceForEach((trace): readonly Row[] => {
  const quiet = quietSteps(trace);
  const groups: { first: number; last: number; kind: Row['kind'] }[] = [];
  for (const { step, prologue } of trace.steps) {
    const before = groups.at(-1);
    if (prologue && before?.kind === 'folded') before.last = step;
    else {
      const kind = prologue ? 'folded' : quiet.has(step) ? 'small' : 'step';
      groups.push({ first: step, last: step, kind });
    }
  }
  const states = statesOf(trace);
  const rows = groups.map((group): Row => {
    const logs = changedLogs(states[group.first - 1] ?? {}, states[group.last] ?? {});
    return { ...group, logs };
  });
  return rows[0]?.kind === 'folded' && rows.length > 1 ? rows.slice(1) : rows;
});

/** True for a run that is so long that a page tells only what matters in full, and shows the logs at the end. */
export const isLong = (rows: readonly Row[]): boolean =>
  rows.filter(({ kind }) => kind === 'step').length >= 40;

function changedLogs(before: States, after: States): LogRow[] {
  return Object.entries(after).flatMap(([node, state]) => {
    const old = before[node];
    const isSame = old?.log === state.log && old?.commitIndex === state.commitIndex;
    return isSame || !old ? [] : logRows({ [node]: state }, { [node]: old });
  });
}

/** The steps in rows of heartbeats that change nothing. */
function quietSteps(trace: Trace): ReadonlySet<number> {
  const { steps } = trace;
  const messages = new Map(messagesOf(trace).map(({ id, message }) => [id, message]));
  const quiet = new Set<number>();
  let row: number[] = [];
  for (const step of steps) {
    const lost = step.act.type === 'drop' ? messages.get(step.message ?? 0) : undefined;
    row = !step.prologue && isHeartbeat(step, lost) ? [...row, step.step] : [];
    if (row.length >= shortestRow) for (const each of row) quiet.add(each);
  }
  return quiet;
}

const shortestRow = 3;
const heartbeatTypes = ['HeartbeatTimeout', 'AppendEntries', 'AppendEntriesReply'];

/** True for a step that only sends, delivers or loses heartbeats, and about which nothing is said. */
function isHeartbeat(step: TraceStep, lost: MessageRecord | undefined): boolean {
  const { event, effects = [], changed = {}, note, question } = step;
  const isSilent = note === undefined && !question && !crashesWithin(step);
  if (!isSilent || Object.keys(changed).length > 0) return false;
  const handled = event ?? lost;
  const sent = messagesIn(effects);
  return (
    handled !== undefined &&
    heartbeatTypes.includes(handled.type) &&
    [handled, ...sent].every(isEmptyMessage)
  );
}

/** False for a message that brings entries, acknowledges some, or refuses some. */
function isEmptyMessage(message: object): boolean {
  const { success, entries, prevLogIndex, lastIndex }: Readonly<Record<string, unknown>> = {
    ...message,
  };
  const brings = Array.isArray(entries) && entries.length > 0;
  const acknowledges = lastIndex !== undefined && lastIndex !== prevLogIndex;
  return success !== false && !brings && !acknowledges;
}
