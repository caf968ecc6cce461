// Writes what the pages say about a chapter's exercise: the invitation to do it, and the warnings
// before anything that gives it away. The gaps of an exercise are the rules that a student writes.

import { listGaps } from '../../../lib/exercise/gaps.ts';
import { exerciseFile, lessonFile, parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { formatCitationsLink } from '../../../lib/presentation/walkthrough/citations.ts';
import { joinLineBlocks, list } from '../../../lib/trace/format-values.ts';
import { citationsUrlFrom, pathBetween } from './links.ts';

export function renderExerciseInvitation(chapter: Chapter): readonly string[] {
  const chapterNumber = parseChapterNumber(chapter.name);
  const ruleNames = listGaps(chapter).map(({ rule }) => `\`${rule.name}\``);
  const docsUrl = pathBetween(lessonFile(chapter.name), 'docs');

  const task = [
    `Open [exercise.ts](exercise.ts), the exercise of chapter ${chapterNumber}.`,
    `You write ${list(ruleNames)}.`,
    // `finished` is set if the exercise supplies some of the chapter's rules ready-made.
    ...(chapter.finished ? ["The chapter's other rules come finished."] : []),
    `Write the simplest thing that could work, and see whether it survives our [attacks](${docsUrl}/glossary.md#attack).`,
  ];
  const howToCheck = [
    `On your own computer, \`npx raft-notebook watch ${chapterNumber}\` checks \`${exerciseFile(chapter)}\` each time you save it.`,
    `[The student guide](${docsUrl}/student-guide.md) shows how to get started, and how to read a verdict.`,
  ];
  return joinLineBlocks([task.join(' ')], [howToCheck.join(' ')]);
}

/** Opens a lesson. The website leaves it out, because there, the code is always folded away. */
export const lessonWarning =
  '**The code in the collapsed sections gives away the exercise.** An editor shows them open, so skip that code until you have [written the rules](#write-the-rules).';

/** Opens a page that lists a chapter's rules, each with its citation. */
export const renderRulePageWarning = (page: string): readonly string[] => [
  `**This page gives away the exercises,** so try those first. ${formatCitationsLink(citationsUrlFrom(page))}.`,
];
