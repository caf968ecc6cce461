// Prepares a trace (a recorded run) for the terminal's stepper. A trace has only what each step
// changed, so this file computes the whole cluster after every step, and lists the stops that a
// reader moves between. A turning point is a step with a title and a text about why it matters.
// A prologue is the setup that some runs need before they get interesting.

import type { World } from '../cluster/world.ts';
import type { Moment } from '../presentation/moment/moment.ts';
import { buildMoments, listTraceMoments, markViolation } from '../presentation/moment/moment.ts';
import { listTraceWorlds } from '../presentation/moment/worlds.ts';
import { listTurningPoints } from '../presentation/narrator/turning-points.ts';
import { buildPictureSetting } from '../presentation/picture/recorded.ts';
import type { Scene, PictureSetting } from '../presentation/picture/scene.ts';
import type { RuleNode } from '../rules/node.ts';
import { resolveChapterNode } from '../chapter/scenario.ts';
import type { ExerciseView } from './exercise.ts';
import type { PrintCapture } from './replay.ts';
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
import type { OpenedChapter } from './opened-chapter.ts';

/**
 * A position that the stepper can show: the start, a step, or a question about the next step.
 * A run with a prologue has a second start after it.
 */
export type StepperStop = {
  /** How many steps have happened by this stop. */
  readonly step: number;
  readonly point?: TurningPoint | undefined;
} & (
  | { readonly kind: 'start' }
  | { readonly kind: 'question'; readonly question: Question }
  | { readonly kind: 'step'; readonly record: TraceStep }
);

export interface LoadedRun {
  readonly chapter: OpenedChapter;
  /** The trace, tidied up for reading. */
  readonly trace: Trace;
  /** The rules that made the run: those of the chapter, or of a variant. */
  readonly node: RuleNode & PrintCapture;
  /** What the run's drawings show. */
  readonly setting: PictureSetting;
  /** Set if the run is, or may be, that of a student's node. */
  readonly exercise?: ExerciseView;
  /** A text to show above one step, because the reader opens the run there. */
  readonly preface?: { readonly step: number; readonly says: string };
  /** The trace exactly as the nodes made it. Use this one for a replay. */
  readonly recorded: Trace;
  /** The stops, in order. Their positions are not step numbers; see `findStopOfStep`. */
  readonly stops: readonly StepperStop[];

  // The remaining lists are indexed by the number of steps that have happened.

  /** The state of the cluster, with what the narrator knows about it. */
  readonly momentsByStep: readonly Moment[];
  readonly states: readonly StatesByNode[];
  /** Empty if no node writes to its disk in this run. */
  readonly disks: readonly DisksByNode[];
  readonly inFlight: readonly (readonly InFlightRecord[])[];
}

/** If `turningPoints` or `timersByStep` are given, they replace those that the trace implies. */
export function buildLoadedRun(
  chapter: OpenedChapter,
  recorded: Trace,
  turningPoints?: readonly TurningPoint[],
  timersByStep?: readonly World['due'][],
): LoadedRun {
  const trace = normalizeTrace(recorded);
  const points = turningPoints ?? listTurningPoints(trace, listTraceMoments(trace));
  const node = resolveChapterNode(chapter, trace.header);
  const unmarkedMoments = timersByStep
    ? listMomentsWithTimers(trace, timersByStep)
    : listTraceMoments(trace);
  const momentsByStep = markViolation(unmarkedMoments, trace.header.violation);

  return {
    chapter,
    recorded,
    trace,
    node,
    setting: buildPictureSetting(trace, momentsByStep, node),
    stops: listStops(trace).map((stop) => ({
      ...stop,
      point: stop.kind === 'question' ? undefined : points.find(({ step }) => step === stop.step),
    })),
    momentsByStep,
    states: computeStatesByStep(trace),
    disks: hasDisks(trace) ? computeDisksByStep(trace) : [],
    inFlight: computeInFlightByStep(trace),
  };
}

function listMomentsWithTimers(trace: Trace, timersByStep: readonly World['due'][]) {
  const worlds = listTraceWorlds(trace).map((world, step) => ({
    ...world,
    due: timersByStep[step] ?? {},
  }));
  return buildMoments(trace.steps, worlds, trace.header.shows);
}

function listStops(trace: Trace): StepperStop[] {
  const prologueLength = countPrologueSteps(trace);
  const stops: StepperStop[] = [{ kind: 'start', step: 0 }];

  for (const record of trace.steps) {
    const { step, question } = record;
    const followsPrologue = prologueLength > 0 && step === prologueLength + 1;
    if (followsPrologue) stops.push({ kind: 'start', step: prologueLength });
    if (question) stops.push({ kind: 'question', step: step - 1, question });
    stops.push({ kind: 'step', step, record });
  }

  // Until the player's first move, a challenge has nothing but its prologue.
  const isAllPrologue = trace.steps.length > 0 && trace.steps.every(({ prologue }) => prologue);
  if (isAllPrologue) stops.push({ kind: 'start', step: trace.steps.length });
  return stops;
}

/** Returns the position at which a run opens: its first turning point, or else its last start. */
export function findOpeningStop(stops: readonly StepperStop[]): number {
  // The prologue's last step and the start after it have the same step number, and so the same
  // turning point. Searching from the end finds the start.
  const firstPoint = stops.find(({ point }) => point)?.point;
  if (firstPoint) return stops.findLastIndex(({ point }) => point === firstPoint);
  return stops.findLastIndex(({ kind }) => kind === 'start');
}

/** Returns the position of a step among the stops, or -1. Step 0 is the start. */
export const findStopOfStep = (stops: readonly StepperStop[], step: number): number =>
  stops.findIndex((stop) => stop.step === step);

export const isOpeningStop = (run: LoadedRun, stop: StepperStop): boolean =>
  stop.kind === 'start' || stop === run.stops[findOpeningStop(run.stops)];

/**
 * Builds the input for a drawing of the cluster, which marks what has changed. The text of a
 * turning point covers all steps since the previous turning point, so its drawing does, too.
 */
export function buildSceneAtStop(
  { setting, momentsByStep, stops }: LoadedRun,
  { kind, step, point }: StepperStop,
): Scene & { readonly sinceStep?: number } {
  const moment = momentsByStep[step];
  if (!moment) throw new Error(`the run has no step ${step}`);

  // A start or a question shows the cluster as it stands, with nothing marked as changed.
  if (kind !== 'step') {
    const unchanged = { ...moment, lastStep: undefined, before: moment.world, lost: [] };
    return { ...setting, moment: unchanged, isAsking: kind === 'question' };
  }

  // A turning point is compared with the previous one, if any. Otherwise, only this step is marked.
  const previousPoint = point && stops.findLast((stop) => stop.point && stop.step < step);
  const worldAtPreviousPoint = previousPoint && momentsByStep[previousPoint.step]?.world;
  const baseline = worldAtPreviousPoint ?? moment.before;
  const scene = { ...setting, moment, since: keepLastChangeVisible(baseline, moment) };

  const spansSeveralSteps = previousPoint && previousPoint.step < step - 1;
  return spansSeveralSteps ? { ...scene, sinceStep: previousPoint.step } : scene;
}

/**
 * If a follower became a candidate and is now a follower again, a comparison with the baseline
 * would show nothing. So a node whose role or log has just changed is compared with its state
 * right before this step.
 */
function keepLastChangeVisible(baseline: World, moment: Moment): World {
  const before = moment.before.states[moment.lastStep?.node ?? ''];
  const after = before && moment.world.states[before.id];

  const states = { ...baseline.states };
  if (after && (after.role !== before.role || after.log !== before.log)) states[before.id] = before;
  return { ...baseline, states };
}
