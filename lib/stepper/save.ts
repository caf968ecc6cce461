// Saves the run in the stepper as a trace file, with the reader's own moves.

import { existsSync } from 'node:fs';
import { formatCommand } from '../terminal/format-command.ts';
import { writeTrace } from '../trace/files.ts';
import { addChallengeStory } from './open-challenge.ts';
import type { InteractiveRun } from './interactive-run.ts';

/** Writes a new file in the current folder, and returns what to tell the reader. */
export function saveRun(stage: InteractiveRun): string {
  let file = 'my-run.trace.jsonl';
  for (let count = 2; existsSync(file); count++) file = `my-run-${count}.trace.jsonl`;
  try {
    writeTrace(addChallengeStory(stage).recorded, file);
    if (stage.scene.exercise?.own) return `Saved. Open it: ${formatCommand('run')} ${file}`;
    return `Saved. Replay it: ${formatCommand('test')} ${file}`;
  } catch (error) {
    return `Cannot save this run: ${error instanceof Error ? error.message : String(error)}`;
  }
}
