// Finds the chapter that a person means on a command line, without loading the others.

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

/** The name of the chapter that is called `3`, `03`, `voting`, or `03-voting`. */
export const findChapterName = (typed: string): ChapterName | undefined =>
  chapterNames.find((name) =>
    /^\d+$/.test(typed)
      ? parseChapterNumber(name) === Number(typed)
      : [name, name.slice(3)].includes(typed.toLowerCase()),
  );

/** The same, but throws UsageError if there is none. */
export function parseChapterName(typed: string): ChapterName {
  const found = findChapterName(typed);
  if (found) return found;
  if (/^caps/i.test(typed)) {
    throw new UsageError(
      `There is no chapter '${typed}'. For the capstone, use watch capstone, grade capstone, or --chapter capstone with grade and test.`,
    );
  }
  const hint = /^\d+$/.test(typed)
    ? `Expected 1 to ${chapterNames.length}.`
    : `Did you mean ${findNearestName(typed, chapterNames)}?`;
  throw new UsageError(`There is no chapter '${typed}'. ${hint}`);
}

export const loadChapterByName = async (name: ChapterName): Promise<Chapter> =>
  (await loaders[name]()).chapter;

/** For a command that needs the chapter's exercise. Throws UsageError if it has none. */
export function requireChapterExercise(chapter: Chapter): Chapter {
  if (!chapter.rulesFrom) return chapter;
  const number = parseChapterNumber(chapter.name);
  throw new UsageError(`Chapter ${number} has no exercise, because it adds no rules.`);
}
