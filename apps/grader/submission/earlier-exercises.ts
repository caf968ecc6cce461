// Builds the submission for a chapter on the student's earlier exercises, without changing any file.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { StudentSource } from '../../../lib/exercise/carry.ts';
import { prerequisiteChapters, compatibleExercises, isBlank } from '../../../lib/exercise/carry.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import { resolveImportPath } from '../../../lib/exercise/imports.ts';
import { importedPaths } from '../../../lib/exercise/outline.ts';
import type { StudentShare } from '../../../lib/exercise/share.ts';
import { measureStudentShare } from '../../../lib/exercise/share.ts';
import { LimitError, ProgramError } from '../../../lib/grader/sandbox/errors.ts';
import type { EarlierExercise, Submitted } from '../../../lib/grader/sandbox/submitted.ts';
import { linkSubmittedSource } from '../../../lib/grader/sandbox/submitted.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { Refused } from '../intake/items.ts';
import { nodeOf } from './load.ts';
import type { Submission } from './submissions.ts';
import { submissionAt } from './submissions.ts';

export interface OwnRaft {
  readonly submission: Submission;
  readonly share: StudentShare;
  /** The earlier exercises that are part of it. */
  readonly carried: readonly EarlierExercise[];
  readonly source: StudentSource;
  /** The submission on only some of them. */
  readonly on: (some: readonly EarlierExercise[]) => Submission;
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
  // A node that is written from scratch builds on nobody's chapters.
  const below = importsOtherChapter(alone, chapter)
    ? prerequisiteChapters(chapter, gradedChapters)
    : [];
  const candidates = (await Promise.all(below.map((each) => workOn(each, path)))).flat();
  const carried = await compatibleExercises(candidates, (some) =>
    loads({ ...alone, carried: some }),
  );
  const on = (some: readonly EarlierExercise[]) => {
    const submitted = { ...alone, carried: some };
    return { ...submission, exercises: new Map([[chapter, { submitted, notes }]]) };
  };
  const source = linkSubmittedSource({ ...alone, carried });
  return {
    submission: on(carried),
    share: measureStudentShare(chapter, source, { below, candidates, carried }),
    carried,
    source,
    on,
  };
}

function importsOtherChapter({ files }: Submitted, chapter: Chapter): boolean {
  const places = [...files].flatMap(([importer, { text }]) =>
    importedPaths(text).flatMap((path) => resolveImportPath(path, importer) ?? []),
  );
  return gradedChapters.some(
    ({ name }) =>
      name !== chapter.name && places.some((each) => each.startsWith(`chapters/${name}/`)),
  );
}

/** The `later` exercise may be named by its project, its folder, or its file. */
const exerciseNear = (later: string, { name }: Chapter) =>
  ['chapters', '.', '..', '../..']
    .map((folder) => join(later, folder, name, 'exercise.ts'))
    .find((each) => existsSync(each));

/** The files of the exercises that the one at this path can build on. */
export const earlierExercises = (chapter: Chapter, path: string): string[] =>
  prerequisiteChapters(chapter, gradedChapters).flatMap((each) => exerciseNear(path, each) ?? []);

/** Empty if the exercise is missing or blank. */
async function workOn(chapter: Chapter, later: string): Promise<EarlierExercise[]> {
  const path = exerciseNear(later, chapter);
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
    findTodoLines(written).size > 0
      ? (await import('../exercises/exercises.ts')).filledInExercise(chapter, written).text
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
