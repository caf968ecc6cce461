// Derives election timers that explain a run. A trace says only when a timer ran out, or how long it waited without running out.
// The first kind keeps its recorded length. The others get differing lengths that outlast their waits, as random timeouts would (§5.2).

import { electionTimeoutRangeMs } from '../../cluster/random.ts';
import type { World } from '../../cluster/world.ts';
import type { NodeId } from '../../node/contract.ts';
import type { Trace, TraceStep } from '../../trace/trace.ts';
import { endsInCrash, memoizePerTrace, computeStatesByStep } from '../../trace/trace.ts';

/** One election timer, from its start until it runs out, restarts, or stops. Times are on the virtual clock. */
interface Timer {
  /** It must run out later than this. */
  outlastsMs: number;
  /** When the longest election timeout would end. */
  readonly limitMs: number;
  dueMs?: number;
}

type Running = ReadonlyMap<NodeId, Timer>;

/** The smallest difference between two timers that is easy to see. */
const marginMs = 20;

/** The fractional parts of its multiples spread evenly, so that timers that start together differ. */
const goldenRatio = (1 + Math.sqrt(5)) / 2;

/** When each election timer is due, before the first step and after each one. The log of a real system tells nothing of that. */
export const deriveElectionTimers = memoizePerTrace((trace): readonly World['due'][] => {
  if (trace.header.log) return [];
  const running = findTimers(trace);
  favorNextTimeout(trace, running);
  let count = 0;
  const chooseDueMs = ({ outlastsMs, limitMs }: Timer, others: Running) => {
    const earliestMs = outlastsMs + marginMs;
    const roomMs = Math.max(marginMs, limitMs - earliestMs);
    let dueMs = Math.round(earliestMs + roomMs * ((++count * goldenRatio) % 1));
    const taken = new Set([...others.values()].map((other) => other.dueMs));
    while (taken.has(dueMs)) dueMs--;
    return dueMs;
  };
  return running.map((timers) =>
    Object.fromEntries(
      [...timers].map(([node, timer]) => {
        timer.dueMs ??= chooseDueMs(timer, timers);
        return [node, { election: timer.dueMs }];
      }),
    ),
  );
});

/** The worlds with these election timers instead of their own. */
export const withElectionTimers = (
  worlds: readonly World[],
  timers: readonly World['due'][],
): World[] =>
  worlds.map((world, step) => ({
    ...world,
    due: Object.fromEntries(
      world.nodes.map((node) => [node, { ...world.due[node], ...timers[step]?.[node] }]),
    ),
  }));

const isElectionTimeout = ({ act }: TraceStep) =>
  act.type === 'timeout' && act.timer === 'election';

/** A timeout that a reader forces comes early, unless the node hears from a leader (cluster/expire.ts). */
function runsOut(trace: Trace, step: TraceStep): boolean {
  const isEarly = 'alone' in step.act && !stateBefore(trace, step)?.hearsLeader;
  return isElectionTimeout(step) && !isEarly;
}

const stateBefore = (trace: Trace, { step, node = '' }: TraceStep) =>
  computeStatesByStep(trace)[step - 1]?.[node];

/** The timers that are running at the start and after each step. Only those that run out have a `dueMs` yet. */
function findTimers(trace: Trace): Running[] {
  const { nodes, clockRates } = trace.header;
  const start = (node: NodeId, timeMs: number): Timer => ({
    outlastsMs: timeMs + electionTimeoutRangeMs.low / (clockRates?.[node] ?? 1),
    limitMs: timeMs + electionTimeoutRangeMs.high / (clockRates?.[node] ?? 1),
  });
  const timers = new Map(nodes.map((node) => [node, start(node, 0)]));
  const running = [new Map(timers)];
  for (const step of trace.steps) {
    const { act, node = '', time, effects = [] } = step;
    for (const timer of timers.values()) timer.outlastsMs = Math.max(timer.outlastsMs, time);
    const own = timers.get(node);
    if (own && runsOut(trace, step)) own.dueMs = time;
    const last = effects.findLast((each) => 'timer' in each && each.timer === 'election')?.type;
    if (endsInCrash(step)) timers.delete(node);
    else if (last === 'restartTimer' || act.type === 'restart') timers.set(node, start(node, time));
    else if (last === 'stopTimer' || isElectionTimeout(step)) timers.delete(node);
    running.push(new Map(timers));
  }
  return running;
}

/**
 * Gives the node that times out next the least time left, even while timers are still going to restart. No timer exceeds the longest
 * timeout for that. Leaders don't count, because their timers are not drawn.
 */
function favorNextTimeout(trace: Trace, running: readonly Running[]): void {
  let fromStep = 0;
  for (const step of trace.steps) {
    if (!runsOut(trace, step) || stateBefore(trace, step)?.role === 'leader') continue;
    for (const timers of running.slice(fromStep, step.step)) {
      const next = timers.get(step.node ?? '');
      if (!next) continue;
      next.dueMs ??= next.outlastsMs + marginMs;
      for (const other of timers.values()) {
        if (next.dueMs + 2 * marginMs <= other.limitMs) {
          other.outlastsMs = Math.max(other.outlastsMs, next.dueMs);
        }
      }
    }
    fromStep = step.step;
  }
}
