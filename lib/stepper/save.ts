// Saves the run in the stepper as a trace file, with the reader's own moves.

import { existsSync } from 'node:fs';
import { typed } from '../terminal/typed.ts';
import { writeTrace } from '../trace/files.ts';
import { toldScene } from './open-challenge.ts';
import type { StepperStage } from './stage.ts';

/** Writes a new file in the current folder, and returns what to tell the reader. */
export function saveRun(stage: StepperStage): string {
  let file = 'my-run.trace.jsonl';
  for (let count = 2; existsSync(file); count++) file = `my-run-${count}.trace.jsonl`;
  try {
    writeTrace(toldScene(stage).recorded, file);
    if (stage.scene.exercise?.own) return `Saved. Open it: ${typed('run')} ${file}`;
    return `Saved. Replay it: ${typed('test')} ${file}`;
  } catch (error) {
    return `Cannot save this run: ${error instanceof Error ? error.message : String(error)}`;
  }
}
