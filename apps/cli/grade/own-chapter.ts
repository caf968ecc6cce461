// What `grade` and `test` do about an instructor's own chapter. Loading one runs its code outside
// the sandbox, and a student may hand in a folder that looks just like one. So these commands load
// a chapter only from a path that is given as the chapter, and never look for one by its number.

import { readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import { isOwnChapterName } from '../../../lib/chapter/own-chapter.ts';
import { isAboutSafety } from '../../../lib/checks/stakes.ts';
import type { SuiteFile } from '../../../lib/grader/suite.ts';
import { createSuiteHelpers, getGradedSubject } from '../../../lib/grader/tape/under-test.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { formatCommand, quoteForShell } from '../../../lib/terminal/format-command.ts';
import { isOwnChapterFolder, loadOwnChapter } from '../../own-chapter/load.ts';
import { findChapterName, isOwnChapterPath } from '../common/chapter-names.ts';
import { resolveInProject } from '../common/project.ts';

/**
 * Loads the own chapter at a path that the user has given as the chapter. Returns undefined for the
 * name of one of our chapters, even if a folder is called that.
 */
export function findNamedOwnChapter(input: string): Assignment | undefined {
  return isOwnChapterPath(input) ? loadOwnChapter(input) : undefined;
}

/** Whether `21`, `witness`, or `21-witness` means the chapter `21-witness`. */
export const isChapterCalled = (name: string, input: string): boolean =>
  [name, String(parseChapterNumber(name)), name.slice('21-'.length)].includes(input);

/**
 * If the input is the number or name of an own chapter in the project or the current folder, throws
 * a UsageError with the command to type. `before` is the part of that command before the path.
 */
export function refuseOwnChapterByName(input: string, command: string, before = ''): void {
  if (findChapterName(input) !== undefined) return;

  const folder = [resolveInProject('chapters'), '.']
    .filter((home) => statSync(home, { throwIfNoEntry: false })?.isDirectory())
    .flatMap((home) =>
      readdirSync(home)
        .filter((name) => isChapterCalled(name, input))
        .map((name) => join(home, name)),
    )
    .find(isOwnChapterFolder);
  if (folder !== undefined) refuseOwnChapterPath(folder, command, before);
}

/** Like `refuseOwnChapterByName`, for a path that is not given as the chapter. */
export function refuseOwnChapterPath(folder: string, command: string, before = ''): void {
  if (!isOwnChapterName(basename(resolve(folder))) || !isOwnChapterFolder(folder)) return;

  throw new UsageError(
    `The chapter in ${folder} is not one of the notebook's, so \`${command}\` loads it only if you give its path as the chapter. That runs its code outside the sandbox, so never name a folder that a student has handed in. If you trust this one, run:\n  ${formatCommand(command)} ${before}${quoteForShell(folder)}`,
  );
}

/** A handout has none of our chapters, so `grade` without arguments would find nothing there. */
export function refuseHandoutWithoutChapter(chaptersFolder: string): void {
  const names = readdirSync(chaptersFolder);
  if (names.some((name) => findChapterName(name) !== undefined)) return;

  for (const name of names) refuseOwnChapterPath(join(chaptersFolder, name), 'grade', '--chapter ');
}

/** An own chapter has no file in suites/, so this makes its tests from its rubric and attacks. */
export function buildOwnChapterSuite(assignment: Assignment, folder: string): SuiteFile {
  const { name, rubric, attacks = [] } = assignment;
  // A check with the stake `difference` costs no points, so it gets no test.
  const checks = rubric.checks.filter(({ stake }) => stake !== 'difference');

  const load: SuiteFile['load'] = (test) => {
    const subject = getGradedSubject(assignment);
    if (!subject) throw new Error('there is no node to test');
    const { reaches, keeps, survives } = createSuiteHelpers(assignment, () => subject);

    for (const goal of rubric.goals) {
      test(`Goal: ${goal.title}`, async (t) => reaches(t, goal.name));
    }
    for (const check of checks) {
      const kind = isAboutSafety(check) ? 'Safety' : 'Paper';
      test(`${kind}: ${check.property.name}`, async (t) => keeps(t, check.property.name));
    }
    for (const attack of attacks) {
      test(`Attack: ${attack.name}`, async (t) => survives(t, attack.name));
    }
    // Like a suite's file, this has added its tests, and exports nothing.
    return {};
  };
  return { path: join(folder, 'chapter.ts'), shown: `${name}/chapter.ts`, load };
}
