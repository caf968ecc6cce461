// Finds out which steps a caption is about. Most captions describe one step. But a turning point (a
// key step, with a title and a text) sums up the steps since the previous one, and the note at the
// start of a prologue (a stretch of mere setup) sums up that stretch. A view that shows such a
// caption beside a single step has to say so, or the two would seem to contradict each other.

import type { Trace, TurningPoint } from '../../trace/trace.ts';
import { countPrologueSteps } from '../../trace/trace.ts';

/** The numbers of the first and the last step that a caption is about. */
export interface CaptionSteps {
  readonly first: number;
  readonly last: number;
}

/** Returns undefined if the caption at `step` is about that step alone. */
export function findCaptionSteps(
  trace: Trace,
  points: readonly Pick<TurningPoint, 'step'>[],
  step: number,
): CaptionSteps | undefined {
  const isTurningPoint = points.some((point) => point.step === step);
  const steps = isTurningPoint
    ? { first: findStepAfterPreviousPoint(trace, points, step), last: step }
    : { first: step, last: findLastStepOfNote(trace, step) };
  return steps.first < steps.last ? steps : undefined;
}

function findStepAfterPreviousPoint(
  trace: Trace,
  points: readonly Pick<TurningPoint, 'step'>[],
  step: number,
): number {
  // The story begins after the opening prologue, so the first point counts from there.
  const previous = points.findLast((point) => point.step < step);
  return (previous?.step ?? countPrologueSteps(trace)) + 1;
}

/** A note in a prologue holds until the prologue ends, or until the next note. */
function findLastStepOfNote({ steps }: Trace, step: number): number {
  const record = steps[step - 1];
  if (!record?.prologue || !record.note) return step;

  const next = steps.slice(step).find(({ prologue, note }) => !prologue || note);
  return next ? next.step - 1 : steps.length;
}

/**
 * Returns a remark for the end of the caption at `step`, such as "(Sums up the last 3 steps.)". It
 * counts the steps, because a figure in a lesson hides their numbers.
 */
export function describeCaptionSteps({ first, last }: CaptionSteps, step: number): string {
  if (last === step) return `(Sums up the last ${last - first + 1} steps.)`;

  const later = last - step;
  return `(Sums up this step and the next${later > 1 ? ` ${later}` : ''}.)`;
}
