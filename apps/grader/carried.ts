// Builds the submission for a chapter on the student's earlier exercises, without changing any file.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gradedChapters } from '../../chapters/chapters.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import type { Share } from '../../lib/exercise/carry.ts';
import { chaptersBelow, fitting, isBlank, shareOf } from '../../lib/exercise/carry.ts';
import { todosIn } from '../../lib/exercise/gaps.ts';
import { LimitError, ProgramError } from '../../lib/grader/sandbox/errors.ts';
import type { EarlierExercise, Submitted } from '../../lib/grader/sandbox/submitted.ts';
import { sourceIn } from '../../lib/grader/sandbox/submitted.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import { Refused } from './intake/items.ts';
import { nodeOf } from './load.ts';
import type { Submission } from './submissions.ts';
import { submissionAt } from './submissions.ts';

export interface OwnRaft {
  readonly submission: Submission;
  readonly share: Share;
  /** Whether any earlier exercise is part of it. */
  readonly isCarried: boolean;
}

/** `path` is the chapter's exercise, and the earlier ones are in the folders beside its own. Throws UsageError if it is no script. */
export async function withEarlierWork(
  submission: Submission,
  chapter: Chapter,
  path: string,
): Promise<OwnRaft> {
  const { submitted: alone, notes = [] } = submission.exercises.get(chapter) ?? {};
  if (!alone || 'command' in alone)
    throw new UsageError(submission.problem ?? '--own needs an exercise in TypeScript.');
  const below = chaptersBelow(chapter, gradedChapters);
  const candidates = (await Promise.all(below.map((each) => workOn(each, path)))).flat();
  const carried = await fitting(candidates, (some) => loads({ ...alone, carried: some }));
  const submitted = { ...alone, carried };
  return {
    submission: { ...submission, exercises: new Map([[chapter, { submitted, notes }]]) },
    share: shareOf(chapter, sourceIn(submitted), { below, candidates, carried }),
    isCarried: carried.length > 0,
  };
}

/** Empty if the exercise is missing or blank. The `later` one may be named by its file, its folder, or its project. */
async function workOn(chapter: Chapter, later: string): Promise<EarlierExercise[]> {
  const path = ['chapters', '.', '..', '../..']
    .map((folder) => join(later, folder, chapter.name, 'exercise.ts'))
    .find((each) => existsSync(each));
  if (path === undefined) return [];
  const found = await submissionAt(path, { chapters: [chapter] }).catch((error: unknown) => {
    if (!(error instanceof Refused)) throw error;
  });
  const submitted = found?.exercises.get(chapter)?.submitted;
  if (!submitted || 'command' in submitted) return [];
  const { files, place } = submitted;
  const written = files.get(place)?.text ?? '';
  if (isBlank(chapter, written)) return [];
  const text =
    todosIn(written).size > 0
      ? (await import('./exercises.ts')).filledInExercise(chapter, written).text
      : written;
  // All exercises have the same base name, so this one keeps its folder wherever it is.
  return [{ chapter: chapter.name, name: relative('', path), text, written, files }];
}

async function loads(submitted: Submitted): Promise<boolean> {
  try {
    (await nodeOf(submitted)).stop();
    return true;
  } catch (error) {
    if (error instanceof ProgramError || error instanceof LimitError) return false;
    throw error;
  }
}
