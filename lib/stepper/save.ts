// Saves the run that the terminal's stepper shows, including the reader's moves, as a trace file.
// A trace is a recorded run, which can be opened or replayed later.

import { existsSync } from 'node:fs';
import { listChapterFlags } from '../terminal/chapter-path.ts';
import { formatCommand } from '../terminal/format-command.ts';
import { writeTrace } from '../trace/files.ts';
import { addChallengeStory } from './open-challenge.ts';
import type { InteractiveRun } from './interactive-run.ts';
import { describeMissingRules } from './own-chapter.ts';

/** Writes a new file in the current folder, and returns the message to show to the reader. */
export function saveRun(run: InteractiveRun): string {
  let file = 'my-run.trace.jsonl';
  for (let count = 2; existsSync(file); count++) file = `my-run-${count}.trace.jsonl`;

  try {
    writeTrace(addChallengeStory(run).recorded, file);

    // A student's run is for viewing. Any other run can be replayed against the reader's node.
    const { chapter, exercise } = run.loaded;
    const args = [file, exercise?.student?.args, ...listChapterFlags(chapter)]
      .filter(Boolean)
      .join(' ');
    if (exercise?.student || describeMissingRules(run.loaded) !== undefined) {
      return `Saved. Open it: ${formatCommand('run')} ${args}`;
    }
    return `Saved. Replay it: ${formatCommand('test')} ${args}`;
  } catch (error) {
    return `Cannot save this run: ${error instanceof Error ? error.message : String(error)}`;
  }
}
