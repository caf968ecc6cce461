// A chapter as one command has opened it in the stepper. Besides the chapter's facts, it has what
// the command has found out about the reader's project.

import type { Chapter } from '../chapter/scenario.ts';

export interface OpenedChapter extends Chapter {
  /** Marks an empty stand-in for a chapter, with which a trace is shown without its rules. */
  readonly isUnloaded?: true;
  /** Set if the rules answer a todo of the reader's. The stepper asks before it shows them. */
  readonly answersTodos?: true;
  /** Set if the stepper runs a reader's rules: an exercise, or edits of ours. */
  readonly edits?: {
    /** Says which runs the edits change. */
    readonly changes: string | undefined;
    /** Set if the reader has edited the files of the reference rules. */
    readonly warning?: string;
    /** The names of the challenges that can't be played with these edits. */
    readonly brokenChallenges?: readonly string[];
  };
}
