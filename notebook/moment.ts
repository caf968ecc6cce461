// Everything that the parts of a live run show about one of its moments.

import type { World } from '../lib/cluster/world.ts';
import type { States, TraceStep } from '../lib/trace/trace.ts';
import type { Played } from './live-run.ts';

export interface PlayedMoment extends World {
  /** The number of steps that have happened. */
  readonly step: number;
  /** The step that has just happened; undefined at the start. */
  readonly record: TraceStep | undefined;
  readonly states: States;
  /** The states before the step. */
  readonly before: States;
}

export function momentOf(played: Played, step: number): PlayedMoment {
  const { trace, states, down, inFlight, surroundings } = played;
  const now = states[step] ?? {};
  const { time = 0, due = {}, cut = new Set<string>() } = surroundings[step] ?? {};
  return {
    ...{ step, time, due, cut },
    record: trace.steps[step - 1],
    nodes: trace.header.nodes,
    states: now,
    before: states[step - 1] ?? now,
    down: down[step] ?? new Set(),
    inFlight: inFlight[step] ?? [],
  };
}
