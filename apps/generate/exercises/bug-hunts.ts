// Generates each chapter's bug.ts, in which a student hunts for a planted mistake. The file shows a
// few of the chapter's rules, with one piece of their code replaced by a wrong one. It exports a
// node that takes all its other rules from the reference solution.

import { posix } from 'node:path';
import { plantedBugs } from '../../../chapters/teaching/exercises/planted-bugs.ts';
import { solutions } from '../../../chapters/teaching/exercises/solutions.ts';
import { parseChapterNumber, chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { extractFromSolution } from './exercises.ts';

/** Returns the unformatted text of bug.ts. Throws if the planted bug does not fit the rules. */
export function generateBugHuntSource(chapter: Chapter): string {
  // The bug is planted by replacing `right` with `wrong`. A chapter without a bug throws below.
  const {
    rules: shownRules = [],
    right: rightCode = '',
    wrong: wrongCode = '',
  } = plantedBugs[chapter.name] ?? {};

  // bug.ts imports the chapter's node, so find the name under which the solution exports it.
  const solutionExports = Object.entries(solutions[chapter.name] ?? {});
  const nodeName = solutionExports.find(([, value]) => value === chapter.node)?.[0];

  const text = extractFromSolution(chapter, (name) => shownRules.includes(name));

  const occurrences = text.split(rightCode).length - 1;
  if (occurrences !== 1) {
    throw new Error(`the rules for the bug of ${chapter.name} must say once: ${rightCode}`);
  }

  const number = parseChapterNumber(chapter.name);
  return `// Chapter ${number}, ${chapter.title}: find the bug. The code below has one mistake, and the node's
// other rules are right. Do the exercise first, because this file shows a part of its solution.
//
//   npx raft-notebook watch ${number} --bug       shows a run that fails, again each time you save
//
// To start over, delete this file and run: npm run generate -- exercises

import { replacing } from '../../lib/rules/node.ts';
import { ${nodeName} } from './${posix.basename(chapterRulesFile(chapter.name))}';
${text.replace(rightCode, wrongCode)}
export default replacing(${[nodeName, ...shownRules].join(', ')});
`;
}
