// The comments in an exercise: how to work on it, and above each rule what a student needs to know.

import { posix } from 'node:path';
import { exercisePlans } from '../../chapters/exercise-plans.ts';
import type { Need } from '../../lib/exercise/needs.ts';
import type { SourceText } from '../../lib/exercise/syntax.ts';
import type { RuleInfo } from '../../lib/rules/rule.ts';
import { chapterNumber } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { list } from '../../lib/trace/words.ts';
import type { Inherited } from './inherited.ts';

/** `files` are those of the solution. */
export function aboutExercise(chapter: Chapter, files: readonly SourceText[]): string {
  const number = chapterNumber(chapter.name);
  const solution = files.map(({ file }) => posix.basename(file));
  const finished = chapter.finished?.map(({ name }) => name) ?? [];
  const missing = Object.keys(exercisePlans[chapter.name]?.withheld ?? {}).length;
  return [
    `// Chapter ${number}, ${chapter.title}: write the rules yourself. Each todo names the rule that has the gap.`,
    '//',
    `//   npm run watch -- ${number}             replays the chapter's runs each time you save`,
    `//   npm run hint -- ${number}              lists the gaps, and how to get a hint`,
    `//   npm run watch -- ${number} --bug       afterward: checks bug.ts, which has a mistake to find`,
    '//',
    ...(missing === 0 ? [] : [comment(aboutMissing(missing)), '//']),
    ...(finished.length === 0
      ? []
      : [comment(`Already finished, and shown in the lesson: ${list(finished)}.`), '//']),
    '// To start over, delete this file and run: npm run generate -- exercises',
    '//',
    comment(
      `You may import from lib/node/, lib/rules/, and earlier chapters, but not from ${list(solution)}, the solution. ` +
        'You may also export any other RaftNode instead: pure init and step, as in lib/node/contract.ts. ' +
        'The methods of `act` and `Log` are listed in docs/api.md, under "Write a node".',
    ),
  ].join('\n');
}

const aboutMissing = (count: number) =>
  `${count === 1 ? 'One guard is' : `${count} guards are`} missing, and no todo says where. ` +
  'Your code may happen to cover that case. If a run fails although your todos are right, work out why, and add a condition to the `when` of the rule, under any name.';

/** What stands above a rule: what it has from the rule that it refines, what else the grader requires, what it needs, and how to get a hint. */
export function aboutRule(
  chapter: Chapter,
  { name, says }: RuleInfo,
  code: string,
  needs: readonly Need[],
  inherited: Inherited | undefined,
): string {
  const note = exercisePlans[chapter.name]?.notes?.[name];
  const hints = [
    ...(note === undefined ? [] : [comment(note)]),
    ...(needs.length === 0 ? [] : ['// You can use:', ...needs.map(aboutNeed)]),
    `// Hints: npm run hint -- ${chapterNumber(chapter.name)} ${name}`,
  ].join('\n');
  if (!inherited) return hints;
  const { lines, task } = inherited;
  return [
    ...(code.includes(' says: ') ? [] : [comment(says)]),
    hints,
    '//',
    ...(lines.length === 0 ? [] : ['// The rule already has this code:']),
    ...lines.map((line) => `//   ${line}`),
    comment(task),
  ].join('\n');
}

const aboutNeed = ({ signature, says }: Need) => `//   ${signature}\n${comment(says, '//      ')}`;

/** A text as comment lines no wider than the code. */
export function comment(text: string, margin = '//'): string {
  const lines = [margin];
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (longer.length <= 100) lines.splice(-1, 1, longer);
    else lines.push(`${margin} ${word}`);
  }
  return lines.join('\n');
}
