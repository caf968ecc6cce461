// In the stepper, the key `w` explains why rules did or did not fire in a step. These helpers
// return that explanation as plain text.

import type { LoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { findStopOfStep } from '../../../lib/stepper/loaded-run.ts';
import { whyLines } from '../../../lib/stepper/why.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';

/** The explanation of one step, as a single line. Step 0 is the start of the run. */
export function whyAt(run: LoadedRun, step: number): string {
  const stop = run.stops[findStopOfStep(run.stops, step)];
  const lines = whyLines(run, stop, 80).map(stripStyles);
  return lines.join(' ').replace(/\s+/g, ' ');
}

/** The explanations of all steps, with one line for each. */
export const whyThroughout = (run: LoadedRun): string =>
  run.trace.steps.map(({ step }) => whyAt(run, step)).join('\n');
