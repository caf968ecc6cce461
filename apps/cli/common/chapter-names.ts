// Finds the chapter that a user names on the command line, and loads it on demand, so that a
// command doesn't wait for chapters that it doesn't need.

import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { findNearestName, UsageError } from '../../../lib/terminal/flags.ts';

const loaders = {
  '01-roles': () => import('../../../chapters/01-roles/teaching/chapter.ts'),
  '02-terms': () => import('../../../chapters/02-terms/teaching/chapter.ts'),
  '03-voting': () => import('../../../chapters/03-voting/teaching/chapter.ts'),
  '04-replication': () => import('../../../chapters/04-replication/teaching/chapter.ts'),
  '05-conflict-backoff': () => import('../../../chapters/05-conflict-backoff/teaching/chapter.ts'),
  '06-partitions': () => import('../../../chapters/06-partitions/teaching/chapter.ts'),
  '07-prevote': () => import('../../../chapters/07-prevote/teaching/chapter.ts'),
  '08-persistence': () => import('../../../chapters/08-persistence/teaching/chapter.ts'),
  '09-clients': () => import('../../../chapters/09-clients/teaching/chapter.ts'),
  '10-snapshots': () => import('../../../chapters/10-snapshots/teaching/chapter.ts'),
  '11-membership': () => import('../../../chapters/11-membership/teaching/chapter.ts'),
  '12-paxos': () => import('../../../chapters/12-paxos/teaching/chapter.ts'),
  '13-database': () => import('../../../chapters/13-database/teaching/chapter.ts'),
  '14-operations': () => import('../../../chapters/14-operations/teaching/chapter.ts'),
};

type ChapterName = keyof typeof loaders;

export const chapterNames = Object.keys(loaders) as ChapterName[];

/** Returns the full name of the chapter that is given as `3`, `03`, `voting`, or `03-voting`. */
export function findChapterName(input: string): ChapterName | undefined {
  if (isNumber(input)) {
    return chapterNames.find((name) => parseChapterNumber(name) === Number(input));
  }

  const lowercase = input.toLowerCase();
  return chapterNames.find((name) => name === lowercase || withoutNumber(name) === lowercase);
}

const isNumber = (input: string) => /^\d+$/.test(input);
const withoutNumber = (name: ChapterName) => name.slice('03-'.length);

/** Like `findChapterName`, but throws UsageError if there is no such chapter. */
export function parseChapterName(input: string): ChapterName {
  const name = findChapterName(input);
  if (name) return name;

  // The capstone, the final project, is in chapters/, but most commands don't take it as a chapter.
  if (/^caps/i.test(input)) {
    throw new UsageError(
      `There is no chapter '${input}'. The capstone is a separate project. To work on it, use \`watch capstone\` or \`grade capstone\`. The \`grade\` and \`test\` commands also accept \`--chapter capstone\`.`,
    );
  }

  const hint = isNumber(input)
    ? `The chapters are numbered 1 to ${chapterNames.length}.`
    : `Did you mean ${findNearestName(input, chapterNames)}?`;
  throw new UsageError(`There is no chapter '${input}'. ${hint}`);
}

export const loadChapterByName = async (name: ChapterName): Promise<Chapter> =>
  (await loaders[name]()).chapter;

/** Returns the chapter, or throws UsageError if it has no exercise. */
export function requireChapterExercise(chapter: Chapter): Chapter {
  const addsRules = !chapter.rulesFrom;
  if (addsRules) return chapter;

  const number = parseChapterNumber(chapter.name);
  throw new UsageError(`Chapter ${number} has no exercise, because it adds no rules.`);
}
