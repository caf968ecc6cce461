// Runs as the stepper shows them, with their screens as plain text.

import type { StepperView } from '../../../lib/stepper/keys.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import type { LoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { findStopOfStep, buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { drawStepperScreen } from '../../../lib/stepper/screen.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { runNamed } from '../../support.ts';

/** The scene of a scenario: `03-voting`, `one-vote-a-term`. */
export function sceneNamed(chapterName: string, scenario: string): LoadedRun {
  const { chapter, trace } = runNamed(chapterName, scenario);
  return buildLoadedRun(chapter, trace);
}

/** What a screen of 80 columns shows after a step, without line breaks. */
export function screenAt(
  loaded: LoadedRun,
  step: number,
  view: Partial<StepperView> = {},
  rows = 24,
): string {
  const moment = findStopOfStep(loaded.stops, step);
  const { lines } = drawStepperScreen(loaded, { ...createStepperView(0, moment), ...view }, 2, {
    columns: 80,
    rows,
  });
  return lines.map(stripStyles).join(' ').replace(/\s+/g, ' ');
}
