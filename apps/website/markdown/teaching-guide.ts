// Fills in the part of the teacher's guide that lists the conditions that no run checks.

import { unchecked } from '../../../chapters/teaching/exercises/unchecked.ts';
import { chapterNumber } from '../../../lib/chapter/files.ts';
import { textOf } from '../../../lib/root.ts';
import { list } from '../../../lib/trace/words.ts';
import { fillRegions } from './regions.ts';

export const teachingFile = 'docs/teaching.md';

const table = () => [
  '| chapter | rule | conditions |',
  '|---|---|---|',
  ...Object.entries(unchecked).flatMap(([chapter, rules]) =>
    Object.entries(rules).map(
      ([rule, names]) =>
        `| ${chapterNumber(chapter)} | \`${rule}\` | ${list(names.map((name) => `“${name}”`))} |`,
    ),
  ),
];

export const teachingGuide = (): string =>
  fillRegions(textOf(teachingFile), teachingFile, { unchecked: table });
