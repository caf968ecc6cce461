// Builds the submission for a chapter on the student's earlier exercises, without changing any file.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { StudentSource } from '../../../lib/exercise/earlier-exercises.ts';
import {
  listPrerequisiteChapters,
  selectCompatibleExercises,
  isBlankExercise,
} from '../../../lib/exercise/earlier-exercises.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import { resolveImportPath } from '../../../lib/exercise/imports.ts';
import { listImportedPaths } from '../../../lib/exercise/module-outline.ts';
import type { Authorship } from '../../../lib/exercise/authorship.ts';
import { measureAuthorship } from '../../../lib/exercise/authorship.ts';
import { LimitError, ProgramError } from '../../../lib/grader/sandbox/errors.ts';
import type {
  SubmittedEarlierExercise,
  SubmittedProgram,
} from '../../../lib/grader/sandbox/submitted.ts';
import { linkSubmittedSource } from '../../../lib/grader/sandbox/submitted.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { SubmissionRefusedError } from '../intake/items.ts';
import { loadSubmittedNode } from './load.ts';
import type { Submission } from './submissions.ts';
import { openSubmissionAtPath } from './submissions.ts';

export interface StudentRaft {
  readonly submission: Submission;
  readonly authorship: Authorship;
  /** The earlier exercises that are part of it. */
  readonly earlierExercises: readonly SubmittedEarlierExercise[];
  readonly source: StudentSource;
  /** The submission on only some of them. */
  readonly withExercises: (some: readonly SubmittedEarlierExercise[]) => Submission;
}

/** `path` is the chapter's exercise, and the earlier ones are in the folders beside its own. Throws UsageError if it is no script. */
export async function buildOnEarlierExercises(
  submission: Submission,
  chapter: Chapter,
  path: string,
): Promise<StudentRaft> {
  const { submitted: alone, notes = [] } = submission.exercises.get(chapter) ?? {};
  if (!alone || 'command' in alone) {
    throw new UsageError(submission.problem ?? '--own needs an exercise in TypeScript.');
  }
  // A node that is written from scratch builds on nobody's chapters.
  const below = importsOtherChapter(alone, chapter)
    ? listPrerequisiteChapters(chapter, gradedChapters)
    : [];
  const candidates = (await Promise.all(below.map((each) => workOn(each, path)))).flat();
  const carried = await selectCompatibleExercises(candidates, (some) =>
    loads({ ...alone, carried: some }),
  );
  const on = (some: readonly SubmittedEarlierExercise[]) => {
    const submitted = { ...alone, carried: some };
    return { ...submission, exercises: new Map([[chapter, { submitted, notes }]]) };
  };
  const source = linkSubmittedSource({ ...alone, carried });
  return {
    submission: on(carried),
    authorship: measureAuthorship(chapter, source, { below, candidates, carried }),
    earlierExercises: carried,
    source,
    withExercises: on,
  };
}

function importsOtherChapter({ files }: SubmittedProgram, chapter: Chapter): boolean {
  const places = [...files].flatMap(([importer, { text }]) =>
    listImportedPaths(text).flatMap((path) => resolveImportPath(path, importer) ?? []),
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
export const listEarlierExercisePaths = (chapter: Chapter, path: string): string[] =>
  listPrerequisiteChapters(chapter, gradedChapters).flatMap(
    (each) => exerciseNear(path, each) ?? [],
  );

/** Empty if the exercise is missing or blank. */
async function workOn(chapter: Chapter, later: string): Promise<SubmittedEarlierExercise[]> {
  const path = exerciseNear(later, chapter);
  if (path === undefined) return [];
  const found = await openSubmissionAtPath(path, { chapters: [chapter] }).catch(
    (error: unknown) => {
      if (!(error instanceof SubmissionRefusedError)) throw error;
    },
  );
  const submitted = found?.exercises.get(chapter)?.submitted;
  if (!submitted || 'command' in submitted) return [];
  const { files, place } = submitted;
  const written = files.get(place)?.text ?? '';
  if (isBlankExercise(chapter, written)) return [];
  const text =
    findTodoLines(written).size > 0
      ? (await import('../exercises/exercises.ts')).fillInExercise(chapter, written).text
      : written;
  // All exercises have the same base name, so this one keeps its folder wherever it is.
  return [{ chapter: chapter.name, name: relative('', path), text, written, files }];
}

async function loads(submitted: SubmittedProgram): Promise<boolean> {
  try {
    (await loadSubmittedNode(submitted)).stop();
    return true;
  } catch (error) {
    if (error instanceof ProgramError || error instanceof LimitError) return false;
    throw error;
  }
}
