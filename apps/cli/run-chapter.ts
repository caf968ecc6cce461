// Each chapter has a run.ts, which opens that chapter in the terminal as `raft-notebook run` does.
// This is the function that those files call. A student's project imports it as
// `raft-notebook/run`.

// This comes first, because our libraries crash on an old Node.js. `imports` in package.json finds
// the file from here and from dist/.
import '#node-version';
import { buildChapterCommand } from '../../lib/stepper/open.ts';
import { runAsMain } from '../../lib/terminal/flags.ts';
import { loadChapterByName, parseChapterName } from './common/chapter-names.ts';
import type { ChapterFlags } from './common/open-chapter.ts';
import { openChapterWithFlags, withChapterFlags } from './common/open-chapter.ts';

/** Opens a chapter, such as `03-voting`, with the flags on this process's command line. */
export function runChapter(name: string): Promise<void> {
  const command = withChapterFlags(buildChapterCommand(name)).action(
    async (flags: ChapterFlags) => {
      const chapter = await loadChapterByName(parseChapterName(name));
      return openChapterWithFlags(chapter, flags);
    },
  );
  return runAsMain(command);
}
