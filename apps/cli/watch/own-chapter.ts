// What `watch` does differently in a chapter that an instructor has written. Students work on such
// a chapter in its "handout", a project that has the exercise, but not the solution.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isOwnChapterFolder } from '../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import { describeStandIns } from '../../../lib/grader/judge/reference.ts';
import { formatCommand } from '../../../lib/terminal/format-command.ts';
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
