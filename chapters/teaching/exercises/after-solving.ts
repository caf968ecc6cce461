// What a student is told once an exercise is solved: a heading for the attacks that the node has
// survived, and suggestions for what to try next. The `watch` command and the website's editor
// share this text.

import { challengePage, parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listPrerequisiteChapters } from '../../../lib/exercise/earlier-exercises.ts';
import { chapter as persistence } from '../../08-persistence/teaching/chapter.ts';
import { gradedChapters } from '../../chapters.ts';

export const survivedHeading = 'In our runs, your node now survives:';

/** A suggestion for what to try next. */
export interface Offer {
  readonly says: string;
  /** The page that the website links to. */
  readonly page: string;
  /** The command that the terminal suggests. */
  readonly command: readonly [subcommand: string, args: string];
}

/**
 * Suggests the chapter's first challenge, and more once the student's node has a disk.
 * The command `cluster --own` runs the student's node as a database. `isInProject` is false if it
 * would not find that node, and then the offer opens the manual's page on how to run it.
 */
export function offersAfter(chapter: Chapter, isInProject: boolean): Offer[] {
  const challenges = (chapter.challenges ?? []).slice(0, 1).map(({ name, title }): Offer => ({
    says: `Play the challenge “${title}”`,
    page: challengePage(name),
    command: ['run', `${parseChapterNumber(chapter.name)} --challenge`],
  }));

  const chaptersSoFar = [chapter, ...listPrerequisiteChapters(chapter, gradedChapters)];
  const hasDisk = chaptersSoFar.includes(persistence);
  if (!hasDisk) return challenges;

  return [
    ...challenges,
    {
      says: 'Run your Raft as a database',
      page: 'docs/database-own-node.html#your-exercises',
      command: isInProject ? ['cluster', '--own'] : ['notebook', 'database-own-node'],
    },
    {
      says: 'Write a whole Raft in the capstone',
      page: 'chapters/capstone/index.html',
      command: ['notebook', 'capstone'],
    },
  ];
}
