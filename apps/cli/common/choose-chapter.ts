// The chapter, or a choice of features, as an argument of a command that needs all chapters anyway.

import { chapters } from '../../../chapters/chapters.ts';
import { isFeatureName, withFeatures } from '../../../chapters/teaching/features.ts';
import { featureNames } from '../../../chapters/teaching/feature-names.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { requireByName, UsageError } from '../../../lib/terminal/flags.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { parseChapterName, requireChapterExercise } from './chapter-names.ts';

/** What every command says about its chapter. */
export const chapterArgumentHelp = 'its number or name, such as 3 or voting';

/** The chapter that is called `3`, `03`, `voting`, or `03-voting`. Throws UsageError if there is none. */
export const parseChapterArgument = (typed: string): Chapter =>
  requireByName(parseChapterName(typed), chapters, 'chapter');

/** The same, for a command that needs its exercise. */
export const parseGradedChapter = (typed: string): Chapter =>
  requireChapterExercise(parseChapterArgument(typed));

/** Figure 2 with the features in a list such as `prevote,snapshots`. Throws UsageError if one is unknown. */
export function parseFeatureList(text: string): Assignment {
  const names = text
    .toLowerCase()
    .split(/[\s,+]+/)
    .filter((name) => name !== '');
  if (names.length > 0 && names.every(isFeatureName)) return withFeatures(names);
  const unknown = names.find((name) => !isFeatureName(name)) ?? text;
  throw new UsageError(`There is no feature '${unknown}'. The features are ${list(featureNames)}.`);
}
