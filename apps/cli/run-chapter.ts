// What a chapter's run.ts calls. A project imports it as `raft-notebook/run`.

import { chapterCommand } from '../../lib/stepper/open.ts';
import { main } from '../../lib/terminal/flags.ts';
import { chapterNamed, chapterNameFrom } from './common/chapter-names.ts';
import type { ChapterFlags } from './common/open-chapter.ts';
import { openWithFlags, withChapterFlags } from './common/open-chapter.ts';

/** Opens a chapter, such as `03-voting`, with the flags on this process's command line. */
export const runChapter = (name: string): Promise<void> =>
  main(
    withChapterFlags(chapterCommand(name)).action(async (flags: ChapterFlags) =>
      openWithFlags(await chapterNamed(chapterNameFrom(name)), flags),
    ),
  );
