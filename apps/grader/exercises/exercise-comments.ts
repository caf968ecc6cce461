// The comments in an exercise: how to work on it, above each rule what a student needs to know, and last a reference.

import { posix } from 'node:path';
import { exercisePlans } from '../../../chapters/teaching/exercises/exercise-plans.ts';
import type { ApiEntry } from '../../../lib/exercise/api-reference.ts';
import type { SourceText } from '../../../lib/exercise/typescript-ast.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { list } from '../../../lib/trace/format-values.ts';
import type { InheritedRuleCode } from './inherited.ts';

/** `files` are those of the solution. */
export function formatExerciseHeader(chapter: Chapter, files: readonly SourceText[]): string {
  const number = parseChapterNumber(chapter.name);
  const solution = files.map(({ file }) => posix.basename(file));
  const task = chapter.tasks
    ? 'Replace each todo with the simplest code that could work, and save. If the network beats it, work out why. You may add conditions under any name.'
    : 'Replace each todo with your code, and save.';
  return [
    wrapAsComment(`Chapter ${number}, ${chapter.title}. ${task}`),
    '//',
    `//   npx raft-notebook watch ${number}          checks each save, and has hints`,
    `//   npx raft-notebook watch ${number} --bug    afterward: bug.ts has a mistake to find`,
    '//',
    '// To start over, delete this file and run: npm run generate -- exercises',
    wrapAsComment(
      `You may import from lib/node/, lib/rules/, and earlier chapters, but not from ${list(solution)}, the solution.`,
    ),
    '// The end of this file lists the fields and functions that you can use.',
  ].join('\n');
}

/** The comment lines below the code. They leave out what `files` declare, because the exercise has that, with its comments. */
export const formatApiReferenceComment = (
  files: readonly SourceText[],
  needs: readonly ApiEntry[],
): string[] => [
  '// Besides what this file declares, you can use these (docs/api.md has more):',
  ...needs.filter((need) => !files.some(({ file }) => need.file.endsWith(file))).map(aboutNeed),
];

/** What stands above a rule: what else the grader requires, and what it has from the rule that it refines. */
export function formatRuleComment(
  chapter: Chapter,
  { name, says }: RuleInfo,
  code: string,
  inherited: InheritedRuleCode | undefined,
): string {
  const note = findRuleNote(chapter, name);
  const { lines = [], task } = inherited ?? {};
  return [
    ...(code.includes('says: ') ? [] : [wrapAsComment(says)]),
    ...(note === undefined ? [] : [wrapAsComment(note)]),
    ...(lines.length === 0 ? [] : ['// The rule already has this code:']),
    ...lines.map((line) => `//   ${line}`),
    ...(task === undefined ? [] : [wrapAsComment(task)]),
  ].join('\n');
}

/** What stands above a line that comes ready-made. Undefined for any other line. */
export function formatReadyMadeComment(
  { name }: Chapter,
  rule: RuleInfo,
  line: string,
): string | undefined {
  const why = exercisePlans[name]?.readyMade?.[rule.name]?.[line];
  return why && `// Given: ${why}`;
}

/** The lesson's note about a rule may explain a decision, so a task has its own. */
export function findRuleNote({ name, tasks }: Chapter, rule: string): string | undefined {
  const task = tasks?.[rule];
  return task ? task.note : exercisePlans[name]?.notes?.[rule];
}

const aboutNeed = ({ signature, says }: ApiEntry) =>
  `//   ${signature}\n${wrapAsComment(says, '//      ')}`;

/** A text as comment lines no wider than the code. */
export function wrapAsComment(text: string, margin = '//'): string {
  const lines = [margin];
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (longer.length <= 100) lines.splice(-1, 1, longer);
    else lines.push(`${margin} ${word}`);
  }
  return lines.join('\n');
}
