// What `w` shows, as plain text without line breaks.

import type { LoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { findStopOfStep } from '../../../lib/stepper/loaded-run.ts';
import { whyLines } from '../../../lib/stepper/why.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';

export const whyAt = (loaded: LoadedRun, step: number): string =>
  whyLines(loaded, loaded.stops[findStopOfStep(loaded.stops, step)], 80)
    .map(stripStyles)
    .join(' ')
    .replace(/\s+/g, ' ');

export const whyThroughout = (loaded: LoadedRun): string =>
  loaded.trace.steps.map(({ step }) => whyAt(loaded, step)).join('\n');
