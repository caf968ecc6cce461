// Makes each chapter's bug.ts: a few of its rules with one mistake, in a node that has our rules otherwise.

import { posix } from 'node:path';
import { plantedBugs } from '../../../chapters/teaching/exercises/planted-bugs.ts';
import { solutions } from '../../../chapters/teaching/exercises/solutions.ts';
import { mergeSources } from '../../../lib/exercise/merge-sources.ts';
import { parseChapterNumber, chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { readChapterRuleFiles } from './exercises.ts';

/** The text of a chapter's bug.ts, before it is formatted. Throws if the mistake no longer fits the rules. */
export function generateBugHuntSource(chapter: Chapter): string {
  const { rules = [], right = '', wrong = '' } = plantedBugs[chapter.name] ?? {};
  const exported = Object.entries(solutions[chapter.name] ?? {});
  const node = exported.find(([, value]) => value === chapter.node)?.[0];
  const files = readChapterRuleFiles(chapter);
  const others = files
    .flatMap(({ text }) => [...text.matchAll(/^export \w+ (\w+)/gm)].map(([, name = '']) => name))
    .filter((name) => !rules.includes(name));
  const { text } = mergeSources(files, new Set(others));
  if (text.split(right).length !== 2) {
    throw new Error(`the rules for the bug of ${chapter.name} must say once: ${right}`);
  }
  const number = parseChapterNumber(chapter.name);
  return `// Chapter ${number}, ${chapter.title}: find the bug. The code below has one mistake, and the node's
// other rules are right. Do the exercise first, because this file shows a part of its solution.
//
//   npx raft-notebook watch ${number} --bug       shows a run that fails, again each time you save
//
// To start over, delete this file and run: npm run generate -- exercises

import { replacing } from '../../lib/rules/node.ts';
import { ${node} } from './${posix.basename(chapterRulesFile(chapter.name))}';
${text.replace(right, wrong)}
export default replacing(${[node, ...rules].join(', ')});
`;
}
