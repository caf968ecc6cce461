// Where a reader is in a figure (an interactive run in a lesson), and where each control leads from
// there. The functions are pure, so tests can play a figure as the browser does.
//
// A figure starts with its "recorded run", or story, which follows a script. The reader can take it
// over with moves, or switch a rule off. A turning point is a step that matters, where Next stops.
//
// In a `LiveRun`, `upTo` is the step of the takeover, `without` lists the rules that are off, and
// `own` is a student's node. At position n, n steps have happened, so `steps[n]` is the next one.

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
  /** 'asked' while a question about the next step is open. One step later, how it was answered. */
  readonly asking?: 'asked' | AnswerOutcome | undefined;
  /** What the reader has answered. */
  readonly chosen?: string | undefined;
  /** True right after the figure's switch has replaced a run with the reader's moves. */
  readonly hasLeftMoves?: boolean;
}

export function isRecordedRun({ original }: Figure, live: LiveRun): boolean {
  if (live === original.live) return true;

  const isChanged = live.upTo !== undefined || live.moves.length > 0 || live.without.length > 0;
  return !isChanged && live.scenario === original.live.scenario && !live.own;
}

/**
 * Finds the position in the story at which the reader took over. Returns undefined before any move,
 * and for a run of another scenario.
 */
export function findTakeoverPosition(figure: Figure, live: LiveRun): RunPosition | undefined {
  const { original } = figure;
  const hasMoved = live.upTo !== undefined && !isRecordedRun(figure, live);
  if (!hasMoved || live.scenario !== original.live.scenario) return undefined;
  return { live: original.live, step: Math.max(original.step, live.upTo) };
}

/** Whether the story is over, with or without its rule. A reader can go on, but Play stops. */
export const isAtEnd = (figure: Figure, { live, step }: RunPosition): boolean =>
  (isRecordedRun(figure, live) || isOnlySwitchedOff(figure, live)) &&
  step > 0 &&
  step >= lastStepOf(figure, live);

const lastStepOf = (figure: Figure, live: LiveRun): number =>
  findSwitchResultStep(figure, live) ?? playLiveRun(live).trace.steps.length;

export function listFigureTurningPoints(figure: Figure, live: LiveRun): readonly TurningPoint[] {
  // With the rule switched off, the "decision" is the first step that differs from the story.
  const decision = findDivergingDecision(figure, live);
  if (decision) return listPointsWithoutRule(figure, live, decision);

  const { points, trace, moments, violations } = playLiveRun(live);
  const isInLesson = figure.marker !== undefined;
  if (!isInLesson) return points;

  const { upTo } = live;
  if (upTo !== undefined && hasSameRules(figure, live)) {
    // A script that is taken over right at a turning point has not named it yet, so the turning
    // points up to the takeover come from the complete story.
    const named = playLiveRun(figure.original.live).points.filter(({ step }) => step <= upTo);
    return [...named, ...deriveTurningPointsAfter(upTo, moments)];
  }
  if (!isRecordedRun(figure, live)) return points;

  // The steps after an author's last turning point only tidy up, so Next skips to the outcome,
  // unless the last step has something of its own to say.
  const last = lastStepOf(figure, live);
  const lastStepHasCaption =
    points.at(-1)?.step === last ||
    [...violations.values()].some(({ later }) => later.step === last) ||
    trace.steps.at(-1)?.question;
  return lastStepHasCaption ? points : [...points, buildFinalPoint(figure, live)];
}

/** With the rule switched off, the turning points lead from the first difference to its result. */
function listPointsWithoutRule(
  figure: Figure,
  live: LiveRun,
  decision: TurningPoint,
): TurningPoint[] {
  const { points, moments } = playLiveRun(live);
  const last = lastStepOf(figure, live);
  if (decision.step === last) return [decision];

  const between = points.filter(({ step }) => step > decision.step && step < last);
  // A turning point at the last step is about the result only if that step breaks a guarantee.
  const breaksGuarantee =
    moments[last]?.contradiction?.title !== moments[last - 1]?.contradiction?.title;
  const violationPoint = breaksGuarantee ? points.find(({ step }) => step === last) : undefined;
  return [decision, ...between, violationPoint ?? buildFinalPoint(figure, live)];
}

function buildFinalPoint(figure: Figure, live: LiveRun): TurningPoint {
  const step = lastStepOf(figure, live);
  const moment = playLiveRun(live).moments[step];
  // A figure with a switch states its outcome above the picture, so the caption narrates the step.
  if (figure.marker?.rule && moment) {
    const narration = narrateStep(moment);
    return { step, title: narration.what, says: narration.outcome };
  }
  return { step, title: 'How it ends', says: live.scenario.outcome.says };
}

/** Describes the cluster once a run that the reader has taken over has come to rest. */
export function describeFigureClusterStatus(
  figure: Figure,
  position: RunPosition,
): string | undefined {
  try {
    return describeSettledCluster(position, (ahead) => findExperimentResultStep(figure, ahead));
  } catch (error) {
    // This looks ahead. If a student's node fails in a later step, this step must still be shown.
    if (position.live.own) return undefined;
    throw error;
  }
}

/** A switch compares two versions of the story, so it leaves the reader's moves behind. */
export const positionAfterFlip = (figure: Figure, position: RunPosition): FigurePosition => ({
  ...flipRuleSwitch(figure, position),
  hasLeftMoves: findTakeoverPosition(figure, position.live) !== undefined,
});

/** Without a choice, this only reveals the answer. */
export function positionAfterAnswer({ live, step }: RunPosition, chosen?: string): FigurePosition {
  const rightChoice = playLiveRun(live).choices.get(step + 1)?.[0];
  const verdict = chosen === rightChoice ? 'right' : 'wrong';
  return { live, step: step + 1, chosen, asking: chosen === undefined ? 'revealed' : verdict };
}

/** Undefined if nothing more can happen. */
export function positionAfterStep(position: FigurePosition): FigurePosition | undefined {
  const { live, step, asking } = position;
  const next = playLiveRun(live).trace.steps[step];
  if (asking === 'asked') return positionAfterAnswer(position);
  // At the end of the run, the cluster takes one step by itself.
  if (!next) return positionAfterMove(position, 1);
  return next.question ? { live, step, asking: 'asked' } : { live, step: step + 1 };
}

/** Next goes on to a turning point, but not past a question or the result of an experiment. */
export function positionAfterNext(figure: Figure, position: FigurePosition): FigurePosition {
  const { live, step } = position;
  const { steps } = playLiveRun(live).trace;
  if (isAtEnd(figure, position)) return position;
  // An open question can only be revealed, and an unopened one is opened.
  if (steps[step]?.question) return positionAfterStep(position) ?? position;

  // At the end of the run, the cluster goes on by itself.
  if (step === steps.length) {
    const longer = extendToTurningPoint(live, (ahead) => findExperimentResultStep(figure, ahead));
    return { live: longer, step: playLiveRun(longer).trace.steps.length };
  }

  const point = listFigureTurningPoints(figure, live).find((each) => each.step > step);
  const target = point?.step ?? lastStepOf(figure, live);
  const resultStep = findExperimentResultStep(figure, live);
  let to = step + 1;
  while (to < target && !steps[to]?.question && to !== resultStep) to++;

  // A turning point is shown first, and a question right after it waits for the next press.
  const opensQuestion = steps[to]?.question && to !== point?.step;
  return { live, step: to, asking: opensQuestion ? 'asked' : undefined };
}
