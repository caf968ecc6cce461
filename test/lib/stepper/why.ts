// What `w` shows, as plain text without line breaks.

import type { Scene } from '../../../lib/stepper/scene.ts';
import { momentOfStep } from '../../../lib/stepper/scene.ts';
import { whyLines } from '../../../lib/stepper/why.ts';
import { plainText } from '../../../lib/terminal/text.ts';

export const whyAt = (scene: Scene, step: number): string =>
  whyLines(scene, scene.moments[momentOfStep(scene.moments, step)], 80)
    .map(plainText)
    .join(' ')
    .replace(/\s+/g, ' ');

export const whyThroughout = (scene: Scene): string =>
  scene.trace.steps.map(({ step }) => whyAt(scene, step)).join('\n');
