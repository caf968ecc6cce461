// Runs as the stepper shows them, with their screens as plain text.

import type { View } from '../../../lib/stepper/keys.ts';
import { viewOf } from '../../../lib/stepper/keys.ts';
import type { Scene } from '../../../lib/stepper/scene.ts';
import { momentOfStep, sceneOf } from '../../../lib/stepper/scene.ts';
import { screenOf } from '../../../lib/stepper/screen.ts';
import { plainText } from '../../../lib/terminal/text.ts';
import { runNamed } from '../../support.ts';

/** The scene of a scenario: `03-voting`, `one-vote-a-term`. */
export function sceneNamed(chapterName: string, scenario: string): Scene {
  const { chapter, trace } = runNamed(chapterName, scenario);
  return sceneOf(chapter, trace);
}

/** What a screen of 80 columns shows after a step, without line breaks. */
export function screenAt(scene: Scene, step: number, view: Partial<View> = {}, rows = 24): string {
  const moment = momentOfStep(scene.moments, step);
  const { lines } = screenOf(scene, { ...viewOf(0, moment), ...view }, 2, { columns: 80, rows });
  return lines.map(plainText).join(' ').replace(/\s+/g, ' ');
}
