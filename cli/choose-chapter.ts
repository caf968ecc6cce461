// The chapter as an argument of a command that needs all chapters anyway.

import { chapters } from '../chapters/chapters.ts';
import type { Chapter } from '../lib/scenario/scenario.ts';
import { named } from '../lib/terminal/flags.ts';
import { chapterNameFrom } from './chapter-names.ts';

/** What every command says about its chapter. */
export const aboutChapter = 'its number or name, such as 3 or voting';

/** The chapter that is called `3`, `03`, `voting`, or `03-voting`. Throws UsageError if there is none. */
export const chapterFrom = (typed: string): Chapter =>
  named(chapterNameFrom(typed), chapters, 'chapter');
