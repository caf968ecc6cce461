// How far a reader has come with the experiment that a figure invites.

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

const actsUpTo = ({ live, step }: RunPosition) =>
  playLiveRun(live)
    .trace.steps.slice(0, step)
    .map(({ act }) => act);

/** The steps at which the invited moves were made, and the last step before the reader did anything else. */
function courseOf({ original, invitation }: Figure, live: LiveRun) {
  const madeAt: number[] = [];
  let step = original.step;
  for (const move of live.upTo === step ? live.moves : []) {
    // One move of the menu may have become several acts.
    if (typeof move !== 'number' && step >= (madeAt.at(-1) ?? 0)) {
      const invited = listMovesAt({ live, step }).find(
        ({ name }) => name === invitation?.moves[madeAt.length],
      );
      const to = invited && positionAfterMove({ live, step }, invited.act);
      if (!to || !sameContent(actsUpTo(to), actsUpTo({ live, step: to.step }))) break;
      madeAt.push(to.step);
    }
    step += typeof move === 'number' ? move : 1;
  }
  return { madeAt, lastStep: step };
}

/** The invited moves that are still to be made. Undefined if the reader has done anything else, or has begun at another step. */
export function listRemainingInvitedMoves(
  figure: Figure,
  { live, step }: RunPosition,
): readonly string[] | undefined {
  const { original, invitation } = figure;
  if (!hasSameRules(figure, live) || Math.min(step, live.upTo ?? step) !== original.step) {
    return undefined;
  }
  const { madeAt, lastStep } = courseOf(figure, live);
  return step > lastStep
    ? undefined
    : invitation?.moves.slice(madeAt.filter((at) => at <= step).length);
}

/** The first step after the invited moves that shows their result. */
export function findExperimentResultStep(figure: Figure, live: LiveRun): number | undefined {
  const { invitation } = figure;
  if (!invitation || !hasSameRules(figure, live)) return undefined;
  const { madeAt, lastStep } = courseOf(figure, live);
  const { outcome, when = () => true } = invitation;
  const first = madeAt[invitation.moves.length - 1] ?? Infinity;
  return playLiveRun(live)
    .moments.slice(first, lastStep + 1)
    .find((moment) => hasOutcomeFields(outcome, moment) && when(moment))?.step;
}
