// A figure may invite its reader to an experiment: to make certain moves, such as `crash A`, at the
// step where the figure opens, and to watch the result (see lib/chapter/invitation.ts). This file
// compares the reader's run with that invitation, to find out how far the reader has come.
//
// The reader's run, `live`, follows a script for `upTo` steps, and then the reader's `moves`.

import { hasOutcomeFields } from '../../../../lib/chapter/invitation.ts';
import { sameContent } from '../../../../lib/node/canonical.ts';
import type { RunPosition } from '../run/address.ts';
import type { LiveRun } from '../run/live-run.ts';
import { playLiveRun } from '../run/live-run.ts';
import { positionAfterMove, listMovesAt } from '../run/moves.ts';
import type { Figure } from './marker.ts';

/** True for the figure's own scenario with all of its rules. */
export const hasSameRules = ({ original }: Figure, live: LiveRun): boolean =>
  live.scenario === original.live.scenario && live.without.length === 0;

const listActsUpTo = ({ live, step }: RunPosition) =>
  playLiveRun(live)
    .trace.steps.slice(0, step)
    .map(({ act }) => act);

interface ExperimentProgress {
  /** For each invited move that the reader has made, the step at which it was complete. */
  readonly madeAt: readonly number[];
  /** The last step before the reader made any other move. */
  readonly lastStep: number;
}

function followExperiment({ original, invitation }: Figure, live: LiveRun): ExperimentProgress {
  const madeAt: number[] = [];
  let step = original.step;
  const tookOverAtOpening = live.upTo === step;
  if (!tookOverAtOpening) return { madeAt, lastStep: step };

  for (const move of live.moves) {
    // A number means that the cluster ran by itself for that many steps.
    if (typeof move === 'number') {
      step += move;
      continue;
    }

    // One invited move may be stored as several acts of one step each. `matchMove` checks them all
    // when the loop is at the first act, so the others need no check.
    const endOfLastMatch = madeAt.at(-1);
    const isAlreadyMatched = endOfLastMatch !== undefined && step < endOfLastMatch;
    if (!isAlreadyMatched) {
      const endStep = matchMove({ live, step }, invitation?.moves[madeAt.length]);
      if (endStep === undefined) break;
      madeAt.push(endStep);
    }
    step += 1;
  }
  return { madeAt, lastStep: step };
}

/** If the run continues from `start` with the named move, returns the step where that move ends. */
function matchMove(start: RunPosition, moveName: string | undefined): number | undefined {
  const move = listMovesAt(start).find(({ name }) => name === moveName);
  const expected = move && positionAfterMove(start, move.act);
  if (!expected) return undefined;

  const actual = { live: start.live, step: expected.step };
  return sameContent(listActsUpTo(expected), listActsUpTo(actual)) ? expected.step : undefined;
}

/**
 * Lists the invited moves that are still to be made. Returns undefined if the reader has done
 * anything else, or has begun at another step.
 */
export function listRemainingInvitedMoves(
  figure: Figure,
  { live, step }: RunPosition,
): readonly string[] | undefined {
  const { original, invitation } = figure;
  if (!hasSameRules(figure, live)) return undefined;

  // The experiment must start at the opening step: the script has run that far, and no further.
  const scriptedSteps = Math.min(step, live.upTo ?? step);
  if (scriptedSteps !== original.step) return undefined;

  const { madeAt, lastStep } = followExperiment(figure, live);
  if (step > lastStep) return undefined;

  const madeCount = madeAt.filter((at) => at <= step).length;
  return invitation?.moves.slice(madeCount);
}

/** Finds the first step, from the last invited move on, that shows the experiment's result. */
export function findExperimentResultStep(figure: Figure, live: LiveRun): number | undefined {
  const { invitation } = figure;
  if (!invitation || !hasSameRules(figure, live)) return undefined;

  const { madeAt, lastStep } = followExperiment(figure, live);
  const finalMoveStep = madeAt[invitation.moves.length - 1];
  if (finalMoveStep === undefined) return undefined;

  const { outcome, when } = invitation;
  return playLiveRun(live)
    .moments.slice(finalMoveStep, lastStep + 1)
    .find((moment) => hasOutcomeFields(outcome, moment) && (!when || when(moment)))?.step;
}
