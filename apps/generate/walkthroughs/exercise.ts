// Writes the paragraph of a lesson that invites the reader to the chapter's exercise. It names the
// exercise's gaps, which are the rules that the student has to write.

import { listGaps } from '../../../lib/exercise/gaps.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { list } from '../../../lib/trace/format-values.ts';

export function renderExerciseInvitation(chapter: Chapter): readonly string[] {
  const chapterNumber = parseChapterNumber(chapter.name);
  const ruleNames = listGaps(chapter).map(({ rule }) => `\`${rule.name}\``);

  const sentences = [
    `Open [exercise.ts](exercise.ts), the exercise of chapter ${chapterNumber}.`,
    `You write ${list(ruleNames)}.`,
    // `finished` is set if the exercise supplies some of the chapter's rules ready-made.
    ...(chapter.finished ? ["The chapter's other rules come finished."] : []),
    'Write the simplest thing that could work, and see whether the network beats it.',
    'Its attacks come one at a time, and you are told how many your node survives.',
  ];
  return [sentences.join(' ')];
}
