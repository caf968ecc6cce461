// A recorded run, ready to be shown moment by moment.

import type { World } from '../cluster/world.ts';
import type { Moment as Known } from '../story/moment/moment.ts';
import { momentsIn, momentsOf, withViolation } from '../story/moment/moment.ts';
import { worldsOf } from '../story/moment/worlds.ts';
import { turningPointsOf } from '../story/narrator/turning-points.ts';
import { settingOf } from '../story/picture/recorded.ts';
import type { Scene as Picture, Setting } from '../story/picture/scene.ts';
import type { RuleNode } from '../rules/node.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { nodeOf } from '../chapter/scenario.ts';
import type { ExerciseView, Printing } from './exercise.ts';
import { readable } from '../trace/readable.ts';
import type {
  Disks,
  InFlight,
  Question,
  States,
  Trace,
  TraceStep,
  TurningPoint,
} from '../trace/trace.ts';
import { disksOf, hasDisks, inFlightOf, prologueOf, statesOf } from '../trace/trace.ts';

/**
 * What the stepper can stop at: the start, a question before the step that answers it, and each step. A run that takes some
 * steps to get interesting has a second start after them. `step` counts the steps that have happened by then.
 */
export type Moment = { readonly step: number; readonly point?: TurningPoint | undefined } & (
  | { readonly kind: 'start' }
  | { readonly kind: 'question'; readonly question: Question }
  | { readonly kind: 'step'; readonly record: TraceStep }
);

export interface Scene {
  readonly chapter: Chapter;
  readonly trace: Trace;
  /** The rules that ran it: those of the chapter or of a variant. */
  readonly node: RuleNode & Printing;
  /** What its drawings show. */
  readonly setting: Setting;
  /** Set if the run is, or may be, that of a student's node. */
  readonly exercise?: ExerciseView;
  /** The trace as the nodes made it, which `trace` has tidied up for reading. Only this one replays. */
  readonly recorded: Trace;
  readonly moments: readonly Moment[];
  /** What the narrator knows, by the number of steps that have happened, as are the lists below. */
  readonly known: readonly Known[];
  readonly states: readonly States[];
  /** None in a run in which no node writes. */
  readonly disks: readonly Disks[];
  readonly inFlight: readonly (readonly InFlight[])[];
}

/** `timers` are shown instead of those that are derived from the trace. */
export function sceneOf(
  chapter: Chapter,
  recorded: Trace,
  named?: readonly TurningPoint[],
  timers?: readonly World['due'][],
): Scene {
  const trace = readable(recorded);
  const points = named ?? turningPointsOf(trace, momentsOf(trace));
  const node = nodeOf(chapter, trace.header);
  const worlds =
    timers && worldsOf(trace).map((world, step) => ({ ...world, due: timers[step] ?? {} }));
  const known = withViolation(
    worlds ? momentsIn(trace.steps, worlds, trace.header.shows) : momentsOf(trace),
    trace.header.violation,
  );
  return {
    chapter,
    recorded,
    trace,
    node,
    setting: settingOf(trace, known, node),
    moments: stopsOf(trace).map((moment) => ({
      ...moment,
      point: points.find(({ step }) => step === moment.step && moment.kind !== 'question'),
    })),
    known,
    states: statesOf(trace),
    disks: hasDisks(trace) ? disksOf(trace) : [],
    inFlight: inFlightOf(trace),
  };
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

export const opensAt = ({ moments }: Scene, moment: Moment): boolean =>
  moment.kind === 'start' || moment === moments[startOf(moments)];

/** What to draw. The text of a turning point tells what has changed since the one before, so its drawing marks all of that. */
export function pictureAt(
  { setting, known, moments }: Scene,
  { kind, step, point }: Moment,
): Picture & { readonly sinceStep?: number } {
  const now = known[step];
  if (!now) throw new Error(`the run has no step ${step}`);
  if (kind !== 'step') {
    const moment = { ...now, happened: undefined, before: now.world, lost: [] };
    return { ...setting, moment, isAsking: kind === 'question' };
  }
  const earlier = point && moments.findLast((each) => each.point && each.step < step);
  const since = known[earlier?.step ?? -1]?.world ?? now.before;
  // Compared with an earlier moment, what this very step undoes would not show.
  const acting = now.before.states[now.happened?.node ?? ''];
  const after = acting && now.world.states[acting.id];
  const hasChanged = after && (after.role !== acting.role || after.log !== acting.log);
  const states = { ...since.states, ...(hasChanged && { [acting.id]: acting }) };
  const span = earlier && earlier.step < step - 1 && { sinceStep: earlier.step };
  return { ...setting, moment: now, since: { ...since, states }, ...span };
}
