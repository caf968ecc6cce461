// Where a reader is in a figure, and where each control leads from there. It is pure, so tests play a figure as the browser does.

import { narrateStep } from '../../../../lib/presentation/narrator/narrator.ts';
import { deriveTurningPointsAfter } from '../../../../lib/presentation/narrator/turning-points.ts';
import type { TurningPoint } from '../../../../lib/trace/trace.ts';
import type { RunPosition } from '../run/address.ts';
import type { LiveRun } from '../run/live-run.ts';
import { playLiveRun } from '../run/live-run.ts';
import { positionAfterMove, describeSettledCluster, extendToTurningPoint } from '../run/moves.ts';
import type { AnswerOutcome } from '../panels/question.tsx';
import { hasSameRules, findExperimentResultStep } from './experiment.ts';
import type { Figure } from './marker.ts';
import {
  findDivergingDecision,
  flipRuleSwitch,
  isOnlySwitchedOff,
  findSwitchResultStep,
} from './rule-switch.ts';

export interface FigurePosition extends RunPosition {
  /** Whether the next step is being asked about, or what has come of the question about this one. */
  readonly asking?: 'asked' | AnswerOutcome | undefined;
  /** What the reader has answered. */
  readonly chosen?: string | undefined;
  /** True right after the figure's switch has replaced a run with the reader's moves. */
  readonly hasLeftMoves?: boolean;
}

export function isRecordedRun({ original }: Figure, live: LiveRun): boolean {
  const isChanged = live.upTo !== undefined || live.moves.length > 0 || live.without.length > 0;
  return (
    live === original.live || (!isChanged && live.scenario === original.live.scenario && !live.own)
  );
}

/** Where a reader who has made a move has left the story. Undefined before any move, and in another run than the figure's. */
export function findTakeoverPosition(figure: Figure, live: LiveRun): RunPosition | undefined {
  const { original } = figure;
  const hasMoved = live.upTo !== undefined && !isRecordedRun(figure, live);
  if (!hasMoved || live.scenario !== original.live.scenario) return undefined;
  return { live: original.live, step: Math.max(original.step, live.upTo) };
}

/** True where a recorded run is over, with its rule or without. A reader can go on, but playing stops. */
export const isAtEnd = (figure: Figure, { live, step }: RunPosition): boolean =>
  (isRecordedRun(figure, live) || isOnlySwitchedOff(figure, live)) &&
  step > 0 &&
  step >= lastStepOf(figure, live);

const lastStepOf = (figure: Figure, live: LiveRun): number =>
  findSwitchResultStep(figure, live) ?? playLiveRun(live).trace.steps.length;

/** The turning points that a figure shows. Without its rule, they lead from the decision that differs to its result. */
export function listFigureTurningPoints(figure: Figure, live: LiveRun): readonly TurningPoint[] {
  const { points, trace, moments, violations } = playLiveRun(live);
  const last = lastStepOf(figure, live);
  // A figure with a switch tells its outcome above the picture, so the caption tells the last step.
  const told = figure.marker?.rule && moments[last] && narrateStep(moments[last]);
  const ending = told
    ? { step: last, title: told.what, says: told.outcome }
    : { step: last, title: 'How it ends', says: live.scenario.outcome.says };
  const decision = findDivergingDecision(figure, live);
  if (decision) {
    if (decision.step === last) return [decision];
    const between = points.filter(({ step }) => step > decision.step && step < last);
    // A turning point at the last step is about the result only if that step breaks a guarantee.
    const [before, now] = [last - 1, last].map((step) => moments[step]?.contradiction?.title);
    const broken = now !== before && points.find(({ step }) => step === last);
    return [decision, ...between, broken || ending];
  }
  const { upTo } = live;
  if (figure.marker && upTo !== undefined && hasSameRules(figure, live)) {
    // A script that is taken over right at a turning point has not named it yet.
    const named = playLiveRun(figure.original.live).points.filter(({ step }) => step <= upTo);
    return [...named, ...deriveTurningPointsAfter(upTo, moments)];
  }
  // The steps after an author's last turning point only tidy up, so the outcome is told in their place.
  const isTold =
    points.at(-1)?.step === last ||
    [...violations.values()].some(({ later }) => later.step === last);
  const hasTail =
    figure.marker && isRecordedRun(figure, live) && !isTold && !trace.steps.at(-1)?.question;
  return hasTail ? [...points, ending] : points;
}

/** Where the cluster stands, once the reader's own run has come to rest. */
export function describeFigureClusterStatus(
  figure: Figure,
  place: RunPosition,
): string | undefined {
  try {
    return describeSettledCluster(place, (ahead) => findExperimentResultStep(figure, ahead));
  } catch (error) {
    // A student's node may be malformed in a step that lies ahead, and this step must still be shown.
    if (place.live.own) return undefined;
    throw error;
  }
}

/** A switch compares two versions of the story, so it leaves the reader's moves behind. */
export const positionAfterFlip = (figure: Figure, place: RunPosition): FigurePosition => ({
  ...flipRuleSwitch(figure, place),
  hasLeftMoves: findTakeoverPosition(figure, place.live) !== undefined,
});

/** Without a choice, it only reveals the answer. */
export function positionAfterAnswer({ live, step }: RunPosition, chosen?: string): FigurePosition {
  const verdict = chosen === playLiveRun(live).choices.get(step + 1)?.[0] ? 'right' : 'wrong';
  return { live, step: step + 1, chosen, asking: chosen === undefined ? 'revealed' : verdict };
}

/** Undefined if nothing more can happen. */
export function positionAfterStep(position: FigurePosition): FigurePosition | undefined {
  const { live, step, asking } = position;
  const next = playLiveRun(live).trace.steps[step];
  if (asking === 'asked') return positionAfterAnswer(position);
  if (!next) return positionAfterMove(position, 1);
  return next.question ? { live, step, asking: 'asked' } : { live, step: step + 1 };
}

/** Next goes on to a turning point, but not past a question or the result of an experiment. */
export function positionAfterNext(figure: Figure, position: FigurePosition): FigurePosition {
  const { live, step } = position;
  const { steps } = playLiveRun(live).trace;
  if (isAtEnd(figure, position)) return position;
  if (steps[step]?.question) return positionAfterStep(position) ?? position;
  if (step === steps.length) {
    const longer = extendToTurningPoint(live, (ahead) => findExperimentResultStep(figure, ahead));
    return { live: longer, step: playLiveRun(longer).trace.steps.length };
  }
  const point = listFigureTurningPoints(figure, live).find((each) => each.step > step);
  const target = point?.step ?? lastStepOf(figure, live);
  const result = findExperimentResultStep(figure, live);
  let to = step + 1;
  while (to < target && !steps[to]?.question && to !== result) to++;
  // A turning point is told first, and the question after it waits for the next press.
  return {
    live,
    step: to,
    asking: steps[to]?.question && to !== point?.step ? 'asked' : undefined,
  };
}
