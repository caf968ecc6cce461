// An exercise normally builds on our solutions of the earlier chapters. This file builds it on the
// student's own earlier exercises instead (`--own`), without changing any file on disk. Where such
// an exercise still has todos, the later chapters get our rules (lib/exercise/imports.ts).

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
import { resolveImportPath } from '../../../lib/exercise/imports.ts';
import { listImportedPaths } from '../../../lib/exercise/module-outline.ts';
import type { Authorship } from '../../../lib/exercise/authorship.ts';
import { measureAuthorship } from '../../../lib/exercise/authorship.ts';
import { LimitError, ProgramError } from '../../../lib/student-code/errors.ts';
import type {
  SubmittedEarlierExercise,
  SubmittedProgram,
} from '../../../lib/student-code/submitted.ts';
import { linkSubmittedSource } from '../../../lib/student-code/submitted.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { SubmissionRefusedError, NotRunError } from '../intake/items.ts';
import { loadSubmittedNode } from './load.ts';
import type { Submission } from './types.ts';
import { openSubmissionAtPath } from './submissions.ts';

export interface StudentRaft {
  readonly submission: Submission;
  /** How much of the resulting Raft the student wrote. */
  readonly authorship: Authorship;
  /** The earlier exercises that the submission builds on. */
  readonly earlierExercises: readonly SubmittedEarlierExercise[];
  readonly source: StudentSource;
  /** Builds the same submission on only some of the earlier exercises. */
  readonly withExercises: (some: readonly SubmittedEarlierExercise[]) => Submission;
}

/**
 * `path` leads to the chapter's exercise, and the earlier exercises are in the folders beside its
 * own. Throws UsageError unless the exercise is in TypeScript or JavaScript.
 */
export async function buildOnEarlierExercises(
  submission: Submission,
  chapter: Chapter,
  path: string,
): Promise<StudentRaft> {
  const exercise = submission.exercises.get(chapter);
  const program = exercise?.submitted;
  // A program with a `command` is in another language.
  if (!exercise || program?.kind !== 'script') {
    throw new UsageError(
      submission.problem ??
        '`--own` requires an exercise that is written in TypeScript or JavaScript.',
    );
  }

  // A node that is written from scratch builds on nobody's chapters.
  const prerequisites = importsOtherChapter(program, chapter)
    ? listPrerequisiteChapters(chapter, gradedChapters)
    : [];
  const begun = await Promise.all(prerequisites.map((each) => readBegunExercise(each, path)));
  const candidates = begun.filter((each) => each !== undefined);

  // A program's `carried` exercises replace our solutions of their chapters.
  const programWith = (earlier: readonly SubmittedEarlierExercise[]) => ({
    ...program,
    carried: earlier,
  });
  const earlierExercises = await selectCompatibleExercises(candidates, (earlier) =>
    canLoad(programWith(earlier)),
  );

  const withExercises = (earlier: readonly SubmittedEarlierExercise[]) => {
    const rebuilt = { submitted: programWith(earlier), notes: exercise.notes };
    return { ...submission, exercises: new Map([[chapter, rebuilt]]) };
  };
  const source = linkSubmittedSource(programWith(earlierExercises));
  return {
    submission: withExercises(earlierExercises),
    authorship: measureAuthorship(chapter, source, {
      below: prerequisites,
      candidates,
      carried: earlierExercises,
    }),
    earlierExercises,
    source,
    withExercises,
  };
}

function importsOtherChapter({ files }: SubmittedProgram, chapter: Chapter): boolean {
  const modulePaths = [...files].flatMap(([importer, { text }]) =>
    listImportedPaths(text).flatMap((path) => resolveImportPath(path, importer) ?? []),
  );
  return gradedChapters.some(
    ({ name }) =>
      name !== chapter.name && modulePaths.some((each) => each.startsWith(`chapters/${name}/`)),
  );
}

/**
 * Finds a chapter's exercise from the path of a later one. That path may be the project,
 * `chapters/`, the later chapter's folder, or its file, so we try one route from each.
 */
const findExerciseNear = (laterPath: string, { name }: Chapter) =>
  ['chapters', '.', '..', '../..']
    .map((route) => join(laterPath, route, name, 'exercise.ts'))
    .find((each) => existsSync(each));

/** Lists the files of the earlier exercises that the exercise at `path` can build on. */
export const listEarlierExercisePaths = (chapter: Chapter, path: string): string[] =>
  listPrerequisiteChapters(chapter, gradedChapters).flatMap(
    (each) => findExerciseNear(path, each) ?? [],
  );

/** Returns undefined if the exercise is missing, refused, or blank. A NotRunError passes on. */
async function readBegunExercise(
  chapter: Chapter,
  laterPath: string,
): Promise<SubmittedEarlierExercise | undefined> {
  const path = findExerciseNear(laterPath, chapter);
  if (path === undefined) return undefined;

  const submission = await openSubmissionAtPath(path, { chapters: [chapter] }).catch(
    (error: unknown) => {
      if (error instanceof NotRunError || !(error instanceof SubmissionRefusedError)) throw error;
    },
  );
  const submitted = submission?.exercises.get(chapter)?.submitted;
  if (submitted?.kind !== 'script') return undefined;

  const { files, place: exerciseModulePath } = submitted;
  const text = files.get(exerciseModulePath)?.text ?? '';
  if (isBlankExercise(chapter, text)) return undefined;

  // All exercises are called exercise.ts, so the name for messages must include the folder.
  return { chapter: chapter.name, name: relative('', path), text, files };
}

async function canLoad(submitted: SubmittedProgram): Promise<boolean> {
  try {
    (await loadSubmittedNode(submitted)).stop();
    return true;
  } catch (error) {
    if (error instanceof ProgramError || error instanceof LimitError) return false;
    throw error;
  }
}
