// Parses the command-line arguments that say what to work on: a chapter, or a list of optional Raft
// features. Importing this file loads all chapters. A command that needs just one chapter starts
// faster with chapter-names.ts.

import { chapters } from '../../../chapters/chapters.ts';
import { isFeatureName, withFeatures } from '../../../chapters/teaching/features.ts';
import { featureNames } from '../../../chapters/teaching/feature-names.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { requireByName, UsageError } from '../../../lib/terminal/flags.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { loadOwnChapter } from '../../own-chapter/load.ts';
import { isOwnChapterPath, parseChapterName, requireChapterExercise } from './chapter-names.ts';
import type { Subject } from './target.ts';

type ChapterSubject = Extract<Subject, { kind: 'chapter' | 'own-chapter' }>;

/** The help text for a `<chapter>` argument. */
export const chapterArgumentHelp = 'a chapter number or name, such as 3 or voting';

/**
 * Accepts `3`, `03`, `voting`, `03-voting`, or the path of an own chapter's folder, whose code it
 * then runs. So never pass it a submission's path. Throws UsageError if there is no such chapter.
 */
export const parseChapterArgument = (input: string): Chapter =>
  isOwnChapterPath(input)
    ? loadOwnChapter(input)
    : requireByName(parseChapterName(input), chapters, 'chapter');

/** Like `parseChapterArgument`, but also throws UsageError if the chapter has no exercise. */
export const parseGradedChapter = (input: string): Chapter =>
  requireChapterExercise(parseChapterArgument(input));

/** Loads the chapter that a `Target` names. For an own chapter, that runs its code. */
export const loadGradedChapter = (subject: ChapterSubject): Chapter =>
  requireChapterExercise(
    subject.kind === 'chapter'
      ? requireByName(subject.name, chapters, 'chapter')
      : loadOwnChapter(subject.folder),
  );

/**
 * Turns a list such as `prevote,snapshots` into what a node is graded against: Figure 2 of the Raft
 * paper, plus those features. Throws UsageError if the list is empty or has an unknown name.
 */
export function parseFeatureList(text: string): Assignment {
  const names = text
    .toLowerCase()
    .split(/[\s,+]+/)
    .filter((name) => name !== '');
  if (names.length > 0 && names.every(isFeatureName)) return withFeatures(names);

  // An empty list has no name to blame, so the error quotes the whole text.
  const unknown = names.find((name) => !isFeatureName(name)) ?? text;
  throw new UsageError(`There is no feature '${unknown}'. The features are ${list(featureNames)}.`);
}
