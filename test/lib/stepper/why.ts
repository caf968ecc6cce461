// What `w` shows, as plain text without line breaks.

import type { LoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { findStopOfStep } from '../../../lib/stepper/loaded-run.ts';
import { whyLines } from '../../../lib/stepper/why.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';

export const whyAt = (scene: LoadedRun, step: number): string =>
  whyLines(scene, scene.moments[findStopOfStep(scene.moments, step)], 80)
    .map(stripStyles)
    .join(' ')
    .replace(/\s+/g, ' ');

export const whyThroughout = (scene: LoadedRun): string =>
  scene.trace.steps.map(({ step }) => whyAt(scene, step)).join('\n');
