// Invents plausible election timers, so that a picture of a trace (a recorded run) can draw them.
// A trace shows only when a timer ran out, or how long it ran without doing so. A timer that ran
// out keeps its recorded length. The others get differing lengths that outlast their waits, as
// random timeouts would (§5.2).

import { electionTimeoutRangeMs } from '../../cluster/random.ts';
import type { World } from '../../cluster/world.ts';
import type { NodeId } from '../../node/contract.ts';
import type { Trace, TraceStep } from '../../trace/trace.ts';
import { endsInCrash, memoizePerTrace, computeStatesByStep } from '../../trace/trace.ts';

/** An election timer, from its start until it runs out, restarts, or stops. Times are virtual. */
interface Timer {
  /** It must run out later than this. */
  outlastsMs: number;
  /** When the longest election timeout would end. */
  readonly limitMs: number;
  /** When it runs out. Undefined until that is known or chosen. */
  dueMs?: number;
}

type RunningTimers = ReadonlyMap<NodeId, Timer>;

/** The smallest difference between two timers that is easy to see. */
const marginMs = 20;

/**
 * Its multiples, modulo 1, are evenly spread. They stand in for random numbers from 0 to 1, so that
 * timers that start together end at different times.
 */
const goldenRatio = (1 + Math.sqrt(5)) / 2;

/**
 * Returns when each election timer is due, before the first step and after each one. The result is
 * empty for a trace made from the log of a real system, which tells nothing about timers.
 */
export const deriveElectionTimers = memoizePerTrace((trace): readonly World['due'][] => {
  if (trace.header.log) return [];

  // Three passes fill in the same Timer objects: what the trace shows, then the order in which the
  // timers should appear to run out, and then a time for each timer that still has none.
  const timersByStep = findTimers(trace);
  favorNextTimeout(trace, timersByStep);

  let chosenCount = 0;
  const chooseDueMs = ({ outlastsMs, limitMs }: Timer, others: RunningTimers) => {
    chosenCount++;
    const earliestMs = outlastsMs + marginMs;
    const spanMs = Math.max(marginMs, limitMs - earliestMs);
    let dueMs = Math.round(earliestMs + spanMs * ((chosenCount * goldenRatio) % 1));

    const taken = new Set([...others.values()].map((other) => other.dueMs));
    while (taken.has(dueMs)) dueMs--;
    return dueMs;
  };

  // All steps during which a timer runs share one object, so its time is chosen once.
  return timersByStep.map((timers) =>
    Object.fromEntries(
      [...timers].map(([node, timer]) => {
        timer.dueMs ??= chooseDueMs(timer, timers);
        return [node, { election: timer.dueMs }];
      }),
    ),
  );
});

/** Returns copies of the worlds in which these timers replace the election timers. */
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

/** True if an election timer ran its full length in this step. */
function runsOut(trace: Trace, step: TraceStep): boolean {
  // A reader can force a timeout, which then comes early. But for a node that still hears from a
  // leader, the simulator lets the full time pass first. See cluster/expire.ts.
  const isForced = 'alone' in step.act;
  const isEarly = isForced && !stateBefore(trace, step)?.hearsLeader;
  return isElectionTimeout(step) && !isEarly;
}

const stateBefore = (trace: Trace, { step, node = '' }: TraceStep) =>
  computeStatesByStep(trace)[step - 1]?.[node];

/** Lists the running timers at the start and after each step. Those that run out get a `dueMs`. */
function findTimers(trace: Trace): RunningTimers[] {
  const { nodes, clockRates } = trace.header;
  const start = (node: NodeId, timeMs: number): Timer => ({
    outlastsMs: timeMs + electionTimeoutRangeMs.low / (clockRates?.[node] ?? 1),
    limitMs: timeMs + electionTimeoutRangeMs.high / (clockRates?.[node] ?? 1),
  });

  const timers = new Map(nodes.map((node) => [node, start(node, 0)]));
  const running = [new Map(timers)];
  for (const step of trace.steps) {
    const { node = '', time } = step;

    // A timer that is still running has lasted at least until now.
    for (const timer of timers.values()) timer.outlastsMs = Math.max(timer.outlastsMs, time);
    const nodeTimer = timers.get(node);
    if (nodeTimer && runsOut(trace, step)) nodeTimer.dueMs = time;

    const change = findTimerChange(step);
    if (change === 'restarts') timers.set(node, start(node, time));
    if (change === 'stops') timers.delete(node);
    running.push(new Map(timers));
  }
  return running;
}

/** Finds what a step does to the election timer of its node, if anything. */
function findTimerChange(step: TraceStep): 'restarts' | 'stops' | undefined {
  if (endsInCrash(step)) return 'stops';

  const { act, effects = [] } = step;
  const lastEffect = effects.findLast((each) => 'timer' in each && each.timer === 'election')?.type;
  if (lastEffect === 'restartTimer' || act.type === 'restart') return 'restarts';
  if (lastEffect === 'stopTimer' || isElectionTimeout(step)) return 'stops';
  return undefined;
}

/**
 * Makes the node that times out next look the most urgent in all steps since the previous timeout,
 * even if its timer restarts in between. Other timers are lengthened for that, but not beyond the
 * longest timeout. Leaders' timeouts don't count, because their timers are not drawn.
 */
function favorNextTimeout(trace: Trace, running: readonly RunningTimers[]): void {
  let fromStep = 0;
  for (const step of trace.steps) {
    if (!runsOut(trace, step) || stateBefore(trace, step)?.role === 'leader') continue;

    for (const timers of running.slice(fromStep, step.step)) {
      const next = timers.get(step.node ?? '');
      if (!next) continue;

      // A timer without an end was restarted or stopped before it ran out. Let it end early.
      next.dueMs ??= next.outlastsMs + marginMs;
      for (const other of timers.values()) {
        lengthenToOutlast(other, next.dueMs);
      }
    }
    fromStep = step.step;
  }
}

function lengthenToOutlast(timer: Timer, timeMs: number): void {
  // The timer's end is chosen later: a margin after `outlastsMs`, from a span of another margin.
  const hasRoom = timeMs + 2 * marginMs <= timer.limitMs;
  if (hasRoom) timer.outlastsMs = Math.max(timer.outlastsMs, timeMs);
}
