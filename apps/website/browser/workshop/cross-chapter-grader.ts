// Each chapter's Raft builds on the chapters before it. An exercise is first graded on top of our
// reference solutions. Once it passes, this file grades it in two more combinations, which can
// expose other mistakes: below our next chapter, and on top of the student's earlier exercises.
// The earlier exercises that take the place of our solutions are called `carried`.

import type { NextChapterCheck } from '../../../../chapters/teaching/exercises/next-chapter.ts';
import { isCarriedWhole } from '../../../../chapters/teaching/exercises/next-chapter.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { measureAuthorship } from '../../../../lib/exercise/authorship.ts';
import {
  selectCompatibleExercises,
  isBlankExercise,
} from '../../../../lib/exercise/earlier-exercises.ts';
import {
  blameExercise,
  findChapterAtFault,
  findFaultyExercise,
} from '../../../../lib/exercise/faulty-exercise.ts';
import type { EarlierExerciseSource } from '../../../../lib/exercise/imports.ts';
import { LimitError, ProgramError } from '../../../../lib/student-code/errors.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import { readStorage } from '../platform/storage.ts';
import type { BrowserBundle } from './bundler.ts';
import type { EarlierExerciseFiles } from './chapters-to-build-on.ts';
import { listEarlierChapters, buildSourceWithEarlierExercises } from './chapters-to-build-on.ts';
import type { ExerciseData } from './exercise-data.ts';
import { exerciseStorageKey } from '../platform/exercise-results.ts';
import { fetchExerciseData } from './fetch-data.ts';
import type { GradingWorkerPool } from './grading-worker-pool.ts';
import type { GradingFailure } from './grading-failure.ts';
import type { NextChapterFailure } from './next-chapter.ts';
import { buildNextChapterFailure } from './next-chapter.ts';
import type { TypeWorkerRequest } from './types.ts';
import type { WorkerClient } from './worker-client.ts';
import type { EarlierExercisesResult } from './workshop-verdict.ts';

export class CrossChapterGrader {
  private readonly compiler: WorkerClient<TypeWorkerRequest>;
  private readonly pool: GradingWorkerPool;
  /** The data of the exercise in the editor. */
  private readonly data: Promise<ExerciseData>;

  constructor(
    compiler: WorkerClient<TypeWorkerRequest>,
    pool: GradingWorkerPool,
    data: Promise<ExerciseData>,
  ) {
    this.compiler = compiler;
    this.pool = pool;
    this.data = data;
  }

  /** Grades our next chapter, with the editor's `text` as its only earlier exercise. */
  async tryInNextChapter(
    check: NextChapterCheck,
    text: string,
    signal: AbortSignal,
  ): Promise<NextChapterFailure | undefined> {
    const { chapter, next, text: nextText } = check;
    const exercise = { chapter: chapter.name, name: exerciseFile(chapter), text };
    const data = await this.data;
    const nextData = await fetchExerciseData(exerciseFile(next));
    const earlier = { carried: [exercise], files: { ...data.files, ...nextData.files } };

    // If the next chapter drops some of the student's code, a failure proves nothing.
    const source = buildSourceWithEarlierExercises(earlier, next, nextText);
    if (!isCarriedWhole(check, exercise, source)) return undefined;

    const failure = await this.findFailure(earlier, next, nextText, signal);
    if (!failure) return undefined;
    return buildNextChapterFailure(check, failure, await Sandbox.load(failure.program));
  }

  /** Grades `text` on the exercises that are stored in this browser, and blames the faulty one. */
  async tryOnEarlierExercises(
    chapter: Chapter,
    text: string,
    signal: AbortSignal,
  ): Promise<EarlierExercisesResult> {
    const earlierChapters = listEarlierChapters(chapter);
    const { candidates, files } = await this.readStoredExercises(earlierChapters);
    // Keep those of the student's exercises with which the combined program still loads.
    const carried = await selectCompatibleExercises(candidates, async (exercises) => {
      const earlier = { carried: exercises, files };
      const { program } = await this.compiler.ask<BrowserBundle>({ link: text, earlier });
      return canLoad(program);
    });

    const source = buildSourceWithEarlierExercises({ carried, files }, chapter, text);
    const authorship = measureAuthorship(chapter, source, {
      below: earlierChapters,
      candidates,
      carried,
    });
    const usesEarlierExercises = carried.length > 0;
    const passing = {
      kind: 'judged',
      authorship,
      usesEarlierExercises,
      problem: undefined,
    } as const;

    const findProblemWith = async (exercises: readonly EarlierExerciseSource[]) => {
      // On our solutions alone, the text has just passed.
      if (exercises.length === 0) return undefined;
      const failure = await this.findFailure({ carried: exercises, files }, chapter, text, signal);
      return failure?.problem;
    };
    const problemWithAll = await findProblemWith(carried);
    if (!problemWithAll) return passing;

    // Grade again with fewer of the exercises, to find the one that brings the failure in.
    const fault = await findFaultyExercise(carried, problemWithAll, findProblemWith);
    // A failure is shown only if it can be traced to an earlier exercise.
    if (!fault.exercise) return passing;

    const problem = blameExercise(fault.exercise, fault.problem, source);
    const faultyChapter = findChapterAtFault({ ...fault, problem }, source, earlierChapters);
    return { ...passing, problem, faultyChapter };
  }

  /** Returns the exercises that the student has begun, and all files of ours that they may need. */
  private async readStoredExercises(chapters: readonly Chapter[]) {
    const data = await this.data;
    const results = await Promise.all(chapters.map((chapter) => this.readStoredExercise(chapter)));
    const stored = results.filter((result) => result !== undefined);

    const files = { ...data.files };
    for (const { importedFiles } of stored) Object.assign(files, importedFiles);
    return { candidates: stored.map(({ exercise }) => exercise), files };
  }

  private async readStoredExercise(chapter: Chapter) {
    const text = readStorage(exerciseStorageKey(chapter.name));
    if (text === undefined || isBlankExercise(chapter, text)) return undefined;

    const name = exerciseFile(chapter);
    const { files: importedFiles } = await fetchExerciseData(name);
    const exercise: EarlierExerciseSource = { chapter: chapter.name, name, text };
    return { exercise, importedFiles };
  }

  /** Bundles `text` as the exercise of `chapter` on top of `earlier`, and plays all runs. */
  private async findFailure(
    earlier: EarlierExerciseFiles,
    chapter: Chapter,
    text: string,
    signal: AbortSignal,
  ): Promise<(GradingFailure & Pick<BrowserBundle, 'program'>) | undefined> {
    const bundle = await this.compiler.ask<BrowserBundle>({
      link: text,
      earlier,
      path: exerciseFile(chapter),
    });
    // A combination that doesn't load is not counted as the student's failure.
    if (!(await canLoad(bundle.program))) return undefined;

    const request = { ...bundle, chapter: chapter.name, text, earlier, seed: 1 };
    const { failed } = await this.pool.judge({ ...request, plays: 'all' }, signal);
    return failed && { ...failed, program: bundle.program };
  }
}

/** Returns false only if the program itself is to blame. A crash of the sandbox is thrown. */
async function canLoad(program: string): Promise<boolean> {
  try {
    await Sandbox.load(program);
    return true;
  } catch (error) {
    if (error instanceof ProgramError || error instanceof LimitError) return false;
    throw error;
  }
}
