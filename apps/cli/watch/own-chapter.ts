// What `watch` does differently in a chapter that an instructor has written. Students work on such
// a chapter in its "handout", a project that has the exercise, but not the solution.

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { isOwnChapterFolder, resolveChapterFile } from '../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import { describeStandIns, hasSolution } from '../../../lib/grader/judge/reference.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { formatCommand, quoteForShell } from '../../../lib/terminal/format-command.ts';
import { formatOwnChapterArgument } from '../common/chapter-argument.ts';
import { tryOrUndefined } from './saves.ts';

/**
 * Lists the `watch` command for each instructor's chapter in a project's folder `chapters`. It runs
 * none of their code, because the user has not named them.
 */
export function listOwnChapterCommands(chaptersFolder: string): string[] {
  const commands: string[] = [];
  for (const name of tryOrUndefined(() => readdirSync(chaptersFolder)) ?? []) {
    const folder = join(chaptersFolder, name);
    if (!isOwnChapterFolder(folder) || !existsSync(join(folder, 'exercise.ts'))) continue;

    commands.push(`${formatCommand('watch')} ${formatOwnChapterArgument(folder)}`);
  }
  return commands;
}

/** Throws UsageError for the flags that need files which only the book's chapters have. */
export function refuseBookOnlyFlags(chapter: Chapter, flags: { bug?: true; own?: true }): void {
  const flag = (['bug', 'own'] as const).find((name) => flags[name]);
  if (!chapter.own || !flag) return;

  throw new UsageError(
    `\`--${flag}\` works only with the notebook's chapters, and ${chapter.name} is not one of them.`,
  );
}

/** Returns the path of a handout's exercise. Throws UsageError in the author's own folder. */
export function requireHandoutExercise(chapter: Chapter): string {
  const exercise = relative('', resolveChapterFile(chapter, exerciseFile(chapter)));
  if (!hasSolution(chapter)) return exercise;

  const folder = quoteForShell(dirname(exercise));
  throw new UsageError(
    [
      `The folder ${folder} has the chapter's solution, but no exercise to watch. To check the chapter:`,
      `  ${formatCommand('grade')} --solution --chapter ${folder}`,
      'To work on it as a student would, make the handout, and run `watch` there:',
      `  ${formatCommand('init')} handout --chapter ${folder}`,
    ].join('\n'),
  );
}

/**
 * In a handout, an attack may be lost only because another rule is still unwritten. This adds a
 * sentence that names those rules. `text` is the exercise's source.
 */
export function withUnwrittenRulesRemark(
  problem: Problem,
  chapter: Chapter,
  text: string,
): Problem {
  const remark = describeStandIns(chapter, [...findTodoLines(text, chapter).keys()]);
  if (remark === undefined) return problem;

  return { ...problem, story: [...(problem.story ?? []), remark] };
}
