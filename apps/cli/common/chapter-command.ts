// The command line of a chapter's run.ts. ../run-chapter.ts loads it.

import { buildChapterCommand } from '../../../lib/stepper/open.ts';
import { runAsMain } from '../../../lib/terminal/flags.ts';
import { loadChapterByName, parseChapterName } from './chapter-names.ts';
import type { ChapterFlags } from './open-chapter.ts';
import { openChapterWithFlags, withChapterFlags } from './open-chapter.ts';

/** Opens a chapter, such as `03-voting`, with the flags on this process's command line. */
export function runChapterCommand(name: string): Promise<void> {
  const command = withChapterFlags(buildChapterCommand(name)).action(
    async (flags: ChapterFlags) => {
      const chapter = await loadChapterByName(parseChapterName(name));
      return openChapterWithFlags(chapter, flags);
    },
  );
  return runAsMain(command);
}
