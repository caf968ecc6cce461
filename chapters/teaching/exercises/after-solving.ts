// What a student is told once an exercise is solved, in `watch` and in the workshop: the attacks that the node has survived, and what to try next.

import { challengePage, parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listPrerequisiteChapters } from '../../../lib/exercise/earlier-exercises.ts';
import { chapter as persistence } from '../../08-persistence/teaching/chapter.ts';
import { gradedChapters } from '../../chapters.ts';

export const survivedHeading = 'In our runs, your node now survives:';

export interface Offer {
  readonly says: string;
  /** Where the website has it. */
  readonly page: string;
  readonly command: readonly [subcommand: string, args: string];
}

/** `isInProject` is false for a node that `cluster --own` would not find. The manual says how to run that one. */
export function offersAfter(chapter: Chapter, isInProject: boolean): Offer[] {
  const challenges = (chapter.challenges ?? []).slice(0, 1).map(({ name, title }): Offer => ({
    says: `Play the challenge “${title}”`,
    page: challengePage(name),
    command: ['run', `${parseChapterNumber(chapter.name)} --challenge`],
  }));
  const hasDisk = [chapter, ...listPrerequisiteChapters(chapter, gradedChapters)].includes(
    persistence,
  );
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
