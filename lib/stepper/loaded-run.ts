// A recorded run, ready to be shown moment by moment.

import type { World } from '../cluster/world.ts';
import type { Moment as Known } from '../presentation/moment/moment.ts';
import { buildMoments, listTraceMoments, markViolation } from '../presentation/moment/moment.ts';
import { listTraceWorlds } from '../presentation/moment/worlds.ts';
import { listTurningPoints } from '../presentation/narrator/turning-points.ts';
import { buildPictureSetting } from '../presentation/picture/recorded.ts';
import type { Scene as Picture, PictureSetting } from '../presentation/picture/scene.ts';
import type { RuleNode } from '../rules/node.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { resolveChapterNode } from '../chapter/scenario.ts';
import type { ExerciseView, PrintCapture } from './exercise.ts';
import { normalizeTrace } from '../trace/readable.ts';
import type {
  DisksByNode,
  InFlightRecord,
  Question,
  StatesByNode,
  Trace,
  TraceStep,
  TurningPoint,
} from '../trace/trace.ts';
import {
  computeDisksByStep,
  hasDisks,
  computeInFlightByStep,
  countPrologueSteps,
  computeStatesByStep,
} from '../trace/trace.ts';

/**
 * What the stepper can stop at: the start, a question before the step that answers it, and each step. A run that takes some
 * steps to get interesting has a second start after them. `step` counts the steps that have happened by then.
 */
export type StepperStop = { readonly step: number; readonly point?: TurningPoint | undefined } & (
  | { readonly kind: 'start' }
  | { readonly kind: 'question'; readonly question: Question }
  | { readonly kind: 'step'; readonly record: TraceStep }
);

export interface LoadedRun {
  readonly chapter: Chapter;
  readonly trace: Trace;
  /** The rules that ran it: those of the chapter or of a variant. */
  readonly node: RuleNode & PrintCapture;
  /** What its drawings show. */
  readonly setting: PictureSetting;
  /** Set if the run is, or may be, that of a student's node. */
  readonly exercise?: ExerciseView;
  /** The trace as the nodes made it, which `trace` has tidied up for reading. Only this one replays. */
  readonly recorded: Trace;
  readonly moments: readonly StepperStop[];
  /** What the narrator knows, by the number of steps that have happened, as are the lists below. */
  readonly known: readonly Known[];
  readonly states: readonly StatesByNode[];
  /** None in a run in which no node writes. */
  readonly disks: readonly DisksByNode[];
  readonly inFlight: readonly (readonly InFlightRecord[])[];
}

/** `timers` are shown instead of those that are derived from the trace. */
export function buildLoadedRun(
  chapter: Chapter,
  recorded: Trace,
  named?: readonly TurningPoint[],
  timers?: readonly World['due'][],
): LoadedRun {
  const trace = normalizeTrace(recorded);
  const points = named ?? listTurningPoints(trace, listTraceMoments(trace));
  const node = resolveChapterNode(chapter, trace.header);
  const worlds =
    timers && listTraceWorlds(trace).map((world, step) => ({ ...world, due: timers[step] ?? {} }));
  const known = markViolation(
    worlds ? buildMoments(trace.steps, worlds, trace.header.shows) : listTraceMoments(trace),
    trace.header.violation,
  );
  return {
    chapter,
    recorded,
    trace,
    node,
    setting: buildPictureSetting(trace, known, node),
    moments: stopsOf(trace).map((moment) => ({
      ...moment,
      point: points.find(({ step }) => step === moment.step && moment.kind !== 'question'),
    })),
    known,
    states: computeStatesByStep(trace),
    disks: hasDisks(trace) ? computeDisksByStep(trace) : [],
    inFlight: computeInFlightByStep(trace),
  };
}

function stopsOf(trace: Trace): StepperStop[] {
  const start = countPrologueSteps(trace);
  const during = trace.steps.flatMap((record): StepperStop[] => {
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
export function findOpeningStop(moments: readonly StepperStop[]): number {
  const first = moments.find(({ point }) => point)?.point;
  return moments.findLastIndex(({ kind, point }) => (first ? point === first : kind === 'start'));
}

/** Where a step is among the moments; step 0 is the start. */
export const findStopOfStep = (moments: readonly StepperStop[], step: number): number =>
  moments.findIndex((moment) => moment.step === step);

export const isOpeningStop = ({ moments }: LoadedRun, moment: StepperStop): boolean =>
  moment.kind === 'start' || moment === moments[findOpeningStop(moments)];

/** What to draw. The text of a turning point tells what has changed since the one before, so its drawing marks all of that. */
export function buildSceneAtStop(
  { setting, known, moments }: LoadedRun,
  { kind, step, point }: StepperStop,
): Picture & { readonly sinceStep?: number } {
  const now = known[step];
  if (!now) throw new Error(`the run has no step ${step}`);
  if (kind !== 'step') {
    const moment = { ...now, lastStep: undefined, before: now.world, lost: [] };
    return { ...setting, moment, isAsking: kind === 'question' };
  }
  const earlier = point && moments.findLast((each) => each.point && each.step < step);
  const since = known[earlier?.step ?? -1]?.world ?? now.before;
  // Compared with an earlier moment, what this very step undoes would not show.
  const acting = now.before.states[now.lastStep?.node ?? ''];
  const after = acting && now.world.states[acting.id];
  const hasChanged = after && (after.role !== acting.role || after.log !== acting.log);
  const states = { ...since.states, ...(hasChanged && { [acting.id]: acting }) };
  const span = earlier && earlier.step < step - 1 && { sinceStep: earlier.step };
  return { ...setting, moment: now, since: { ...since, states }, ...span };
}
