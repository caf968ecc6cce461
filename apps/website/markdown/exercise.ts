// Fills the part of a lesson that leads to its exercise.

import { gapsOf } from '../../../lib/exercise/gaps.ts';
import { chapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { list } from '../../../lib/trace/words.ts';

const listed = (rules: readonly string[]) => list(rules.map((name) => `\`${name}\``));

export function exerciseLines(chapter: Chapter): readonly string[] {
  const { name, finished } = chapter;
  const rules = gapsOf(chapter).map(({ rule }) => rule.name);
  return [
    `Open [exercise.ts](exercise.ts), the exercise of chapter ${chapterNumber(name)}. You write ${listed(rules)}.${finished ? " The chapter's other rules come finished." : ''} Write the simplest thing that could work, and see whether the network beats it. Its attacks come one at a time, and you are told how many your node survives.`,
  ];
}
