// The chapter, or a choice of features, as an argument of a command that needs all chapters anyway.

import { chapters } from '../../../chapters/chapters.ts';
import { isFeatureName, withFeatures } from '../../../chapters/teaching/features.ts';
import { featureNames } from '../../../chapters/teaching/feature-names.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { named, UsageError } from '../../../lib/terminal/flags.ts';
import { list } from '../../../lib/trace/words.ts';
import { chapterNameFrom, withExercise } from './chapter-names.ts';

/** What every command says about its chapter. */
export const aboutChapter = 'its number or name, such as 3 or voting';

/** The chapter that is called `3`, `03`, `voting`, or `03-voting`. Throws UsageError if there is none. */
export const chapterFrom = (typed: string): Chapter =>
  named(chapterNameFrom(typed), chapters, 'chapter');

/** The same, for a command that needs its exercise. */
export const gradedChapterFrom = (typed: string): Chapter => withExercise(chapterFrom(typed));

/** Figure 2 with the features in a list such as `prevote,snapshots`. Throws UsageError if one is unknown. */
export function featuresFrom(text: string): Assignment {
  const names = text
    .toLowerCase()
    .split(/[\s,+]+/)
    .filter((name) => name !== '');
  if (names.length > 0 && names.every(isFeatureName)) return withFeatures(names);
  const unknown = names.find((name) => !isFeatureName(name)) ?? text;
  throw new UsageError(`There is no feature '${unknown}'. The features are ${list(featureNames)}.`);
}
