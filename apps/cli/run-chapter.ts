// What a chapter's run.ts calls. A project imports it as `raft-notebook/run`.

import { buildChapterCommand } from '../../lib/stepper/open.ts';
import { runAsMain } from '../../lib/terminal/flags.ts';
import { loadChapterByName, parseChapterName } from './common/chapter-names.ts';
import type { ChapterFlags } from './common/open-chapter.ts';
import { openChapterWithFlags, withChapterFlags } from './common/open-chapter.ts';

/** Opens a chapter, such as `03-voting`, with the flags on this process's command line. */
export const runChapter = (name: string): Promise<void> =>
  runAsMain(
    withChapterFlags(buildChapterCommand(name)).action(async (flags: ChapterFlags) =>
      openChapterWithFlags(await loadChapterByName(parseChapterName(name)), flags),
    ),
  );
