// Helpers that load a scenario (a chapter's scripted run) into the terminal's stepper, and return
// its screens as plain text.

import type { StepperView } from '../../../lib/stepper/keys.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import type { LoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { findStopOfStep, buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { drawStepperScreen } from '../../../lib/stepper/screen.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { runNamed } from '../../support.ts';

/** Loads a scenario, as in `sceneNamed('03-voting', 'one-vote-a-term')`. */
export function sceneNamed(chapterName: string, scenario: string): LoadedRun {
  const { chapter, trace } = runNamed(chapterName, scenario);
  return buildLoadedRun(chapter, trace);
}

/**
 * Returns the screen of 80 columns after a step, with each run of whitespace as one space. `view`
 * can choose another panel, or override the position. The run is shown as the first of two.
 */
export function screenAt(
  loaded: LoadedRun,
  step: number,
  view: Partial<StepperView> = {},
  rows = 24,
): string {
  const stopPosition = findStopOfStep(loaded.stops, step);
  const fullView = { ...createStepperView(0, stopPosition), ...view };
  const runCount = 2;

  const { lines } = drawStepperScreen(loaded, fullView, runCount, { columns: 80, rows });
  return lines.map(stripStyles).join(' ').replace(/\s+/g, ' ');
}
