// Writes the comments in a generated exercise: the instructions at the top, what a student needs to
// know above each rule, and the entries of the API reference at the end.
//
// In some chapters, a rule has a "task", which states the rule's purpose but leaves the decisions
// to the student. The `says` of a rule or of an API entry is its description.

import { posix } from 'node:path';
import { exercisePlans } from '../../../chapters/teaching/exercises/exercise-plans.ts';
import type { ApiEntry } from '../../../lib/exercise/api-reference.ts';
import type { SourceText } from '../../../lib/exercise/typescript-ast.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { list } from '../../../lib/trace/format-values.ts';
import type { InheritedRuleCode } from '../../../lib/exercise/rule-source.ts';

const maxCommentColumns = 100;

export function formatExerciseHeader(
  chapter: Chapter,
  solutionFiles: readonly SourceText[],
): string {
  const number = parseChapterNumber(chapter.name);
  const solutionNames = solutionFiles.map(({ file }) => posix.basename(file));
  const instruction = chapter.tasks
    ? 'Replace each todo with the simplest code that could work, and save. If the network beats it, work out why. You may add conditions under any name.'
    : 'Replace each todo with your code, and save.';

  return [
    wrapAsComment(`Chapter ${number}, ${chapter.title}. ${instruction}`),
    '//',
    `//   npx raft-notebook watch ${number}          checks each save, and has hints`,
    `//   npx raft-notebook watch ${number} --bug    afterward: bug.ts has a mistake to find`,
    '//',
    '// To start over, delete this file and run: npm run generate -- exercises',
    wrapAsComment(
      `You may import from lib/node/, lib/rules/, and earlier chapters, but not from ${list(solutionNames)}, the solution.`,
    ),
    '// The end of this file lists the fields and functions that you can use.',
  ].join('\n');
}

export function formatApiEntry({ signature, says }: ApiEntry): string {
  if (says === '') return `//   ${signature}`;

  const description = wrapAsComment(says, '//      ');
  return `//   ${signature}\n${description}`;
}

/**
 * Formats the comment above a rule: what the grader requires besides its description, and the code
 * that it inherits from an earlier chapter.
 */
export function formatRuleComment(
  chapter: Chapter,
  { name }: RuleInfo,
  inherited: InheritedRuleCode | undefined,
): string[] {
  const lines: string[] = [];
  const note = findRuleNote(chapter, name);
  if (note !== undefined) lines.push(wrapAsComment(note));

  if (inherited && inherited.lines.length > 0) {
    lines.push('// The rule already has this code:');
    lines.push(...inherited.lines.map((line) => `//   ${line}`.trimEnd()));
  }
  if (inherited?.task !== undefined) lines.push(wrapAsComment(inherited.task));

  return lines;
}

/**
 * Finds the note on a rule's edge cases. A rule with a task uses the task's note, because the
 * lesson's note may give a decision away.
 */
export function findRuleNote({ name, tasks }: Chapter, rule: string): string | undefined {
  const task = tasks?.[rule];
  return task ? task.note : exercisePlans[name]?.notes?.[rule];
}

/** Wraps a text into comment lines that each begin with `prefix`. */
export function wrapAsComment(text: string, prefix = '//'): string {
  const fullLines: string[] = [];
  let line = prefix;
  for (const word of text.split(/\s+/)) {
    if (`${line} ${word}`.length > maxCommentColumns) {
      fullLines.push(line);
      line = prefix;
    }
    line += ` ${word}`;
  }
  return [...fullLines, line].join('\n');
}
