// Lays out the steps that tell a failure: as many of the most telling ones as fit, in the order of the run.

import type { ToldStep } from '../../exercise/problem.ts';

export const formatStep = ({ step, says, isSuspect }: ToldStep): string =>
  `${isSuspect ? '▶' : ' '} step ${step}: ${says}`;

/** A step that does not fit is left out whole, because half a value misleads. */
export function fitSteps(
  steps: readonly ToldStep[],
  rows: number,
  countRows: (step: ToldStep) => number = () => 1,
): ToldStep[] {
  let free = rows;
  const kept = steps.filter((step) => {
    const needed = countRows(step);
    if (needed > free) return false;
    free -= needed;
    return true;
  });
  return kept.toSorted((one, other) => one.step - other.step);
}
