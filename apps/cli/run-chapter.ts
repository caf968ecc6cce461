// Each chapter has a run.ts, which opens that chapter in the terminal as `raft-notebook run` does.
// This is the function that those files call. A student's project imports it as
// `raft-notebook/run`.
//
// Node.js reads all static imports before it runs any of them. So the rest of our code is imported
// later, after the version check, and with the compile cache.

// `imports` in package.json finds these two files from here and from dist/.
import '#node-version';
import '#compile-cache';
import { reportErrorByEdits } from '../../lib/chapter/edited-rules.ts';

/** Opens a chapter, such as `03-voting`, with the flags on this process's command line. */
export const runChapter = (name: string): Promise<void> =>
  import('./common/chapter-command.ts').then(
    ({ runChapterCommand }) => runChapterCommand(name),
    reportErrorByEdits,
  );
