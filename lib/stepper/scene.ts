// A recorded run, ready to be shown moment by moment.

import type { Moment as Known } from '../story/moment/moment.ts';
import { momentsOf } from '../story/moment/moment.ts';
import { turningPointsOf } from '../story/narrator/turning-points.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { nodeOf } from '../chapter/scenario.ts';
import { readable } from '../trace/readable.ts';
import type { Disks, InFlight, Question, Trace, TraceStep, TurningPoint } from '../trace/trace.ts';
import { disksOf, downOf, hasDisks, inFlightOf, prologueOf, statesOf } from '../trace/trace.ts';
import type { Table } from './table.ts';
import { columnsOf, longestLog } from './table.ts';

/**
 * What the stepper can stop at: the start, a question before the step that answers it, and each step. A run that takes some
 * steps to get interesting has a second start after them. `step` counts the steps that have happened by then.
 */
export type Moment = { readonly step: number; readonly point?: TurningPoint | undefined } & (
  | { readonly kind: 'start' }
  | { readonly kind: 'question'; readonly question: Question }
  | { readonly kind: 'step'; readonly record: TraceStep }
);

export interface Scene extends Table {
  readonly chapter: Chapter;
  /** The trace as the nodes made it, which `trace` has tidied up for reading. Only this one replays. */
  readonly recorded: Trace;
  readonly moments: readonly Moment[];
  /** What the narrator knows, by the number of steps that have happened, as are `disks` and `inFlight`. */
  readonly known: readonly Known[];
  /** None in a run in which no node writes. */
  readonly disks: readonly Disks[];
  readonly inFlight: readonly (readonly InFlight[])[];
}

export function sceneOf(chapter: Chapter, recorded: Trace, named?: readonly TurningPoint[]): Scene {
  const trace = readable(recorded);
  const points = named ?? turningPointsOf(trace, momentsOf(trace));
  const states = statesOf(trace);
  const scene = {
    chapter,
    recorded,
    trace,
    node: nodeOf(chapter, trace.header),
    moments: stopsOf(trace).map((moment) => ({
      ...moment,
      point: points.find(({ step }) => step === moment.step && moment.kind !== 'question'),
    })),
    known: momentsOf(trace),
    states,
    disks: hasDisks(trace) ? disksOf(trace) : [],
    down: downOf(trace),
    inFlight: inFlightOf(trace),
    logWidth: longestLog(states),
  };
  return { ...scene, columns: columnsOf(scene) };
}

function stopsOf(trace: Trace): Moment[] {
  const start = prologueOf(trace);
  const during = trace.steps.flatMap((record): Moment[] => {
    const { step, question } = record;
    return [
      ...(start > 0 && step === start + 1 ? [{ kind: 'start', step: start } as const] : []),
      ...(question ? [{ kind: 'question', step: step - 1, question } as const] : []),
      { kind: 'step', step, record },
    ];
  });
  // A challenge has only its setup until the first move.
  const isSetup = trace.steps.length > 0 && trace.steps.every(({ prologue }) => prologue);
  const last = isSetup ? [{ kind: 'start', step: trace.steps.length } as const] : [];
  return [{ kind: 'start', step: 0 }, ...during, ...last];
}

/** Where a run opens: at its first turning point, or else where it gets interesting. */
export function startOf(moments: readonly Moment[]): number {
  const first = moments.find(({ point }) => point)?.point;
  return moments.findLastIndex(({ kind, point }) => (first ? point === first : kind === 'start'));
}

/** Where a step is among the moments; step 0 is the start. */
export const momentOfStep = (moments: readonly Moment[], step: number): number =>
  moments.findIndex((moment) => moment.step === step);
