// What a course knows of an instructor's own chapters, such as `21-witness`. Loading one runs its
// code, so a course goes by names alone, except for the chapters that the user has asked to grade.

import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import { isOwnChapterName } from '../../../lib/chapter/own-chapter.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';

const topicOf = (name: string) => name.slice('21-'.length);

/**
 * Whether a course's file may mean an own chapter by this name. A name that shares just its number
 * or just its topic with a graded chapter is taken for a typo, which must not pass unnoticed.
 */
export function mayNameOwnChapter(name: string, graded: readonly Assignment[]): boolean {
  const gradedNames = graded.map((each) => each.name).filter(isOwnChapterName);
  if (gradedNames.includes(name)) return true;

  const isTypoOf = (other: string) =>
    parseChapterNumber(other) === parseChapterNumber(name) || topicOf(other) === topicOf(name);
  return isOwnChapterName(name) && !gradedNames.some(isTypoOf);
}

/** Throws if the course has tests for an own chapter that is loaded from somewhere else. */
export function assertSuiteIsInChapter(suite: string, { name, folder }: Assignment): void {
  if (folder === undefined || !existsSync(suite)) return;
  if (realpathSync(join(suite, '..')) === realpathSync(folder)) return;

  throw new UsageError(
    `The test suite ${suite} would not run, because \`--chapter\` names another folder for ${name}. Move the suite to ${folder}, or pass the folder that has it.`,
  );
}
