// Fills the part of a lesson that leads to its exercise.

import { listGaps } from '../../../lib/exercise/gaps.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { list } from '../../../lib/trace/format-values.ts';

const listed = (rules: readonly string[]) => list(rules.map((name) => `\`${name}\``));

export function renderExerciseInvitation(chapter: Chapter): readonly string[] {
  const { name, finished } = chapter;
  const rules = listGaps(chapter).map(({ rule }) => rule.name);
  return [
    `Open [exercise.ts](exercise.ts), the exercise of chapter ${parseChapterNumber(name)}. You write ${listed(rules)}.${finished ? " The chapter's other rules come finished." : ''} Write the simplest thing that could work, and see whether the network beats it. Its attacks come one at a time, and you are told how many your node survives.`,
  ];
}
