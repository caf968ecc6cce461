// Grades one submission.

import { resolve } from 'node:path';
import { failAll, paperTest } from '../lib/grader/results.ts';
import { Screening } from '../lib/grader/screening.ts';
import type { Unscored } from '../lib/report/manifest.ts';
import { settle } from '../lib/report/manifest.ts';
import type { Report } from '../lib/report/report.ts';
import type { Assignment } from '../lib/scenario/assignment.ts';
import { chapterOf } from '../lib/scenario/assignment.ts';
import type { Job, JobResult } from './job.ts';
import { manifest, pointsFor } from './points.ts';
import { root } from '../lib/root.ts';
import type { Submission } from './submissions.ts';
import { placeOf, shownPath } from './submissions.ts';
import type { Workers } from './workers.ts';

export interface Grading {
  readonly workers: Workers;
  readonly seed: number;
  /** Where the runs that went wrong are written. */
  readonly runs: string | undefined;
  readonly skipTypes: boolean;
  /** Whether the person who runs this wrote it, and needs no sandbox. */
  readonly isOwn?: boolean;
  /** Whether a thread would otherwise have nothing to do. */
  readonly hasSpareThread?: boolean;
  /** Gets the report before the first chapter and after each. What is not graded yet is missing. */
  readonly onReport?: (report: Report) => void;
}

/** The report on a submission. A chapter without an exercise has missing tests. */
export async function grade(submission: Submission, grading: Grading): Promise<Report> {
  const { seed, onReport } = grading;
  const { path, chapters: counting, exercises, program, problem } = submission;
  const written = manifest();
  const points = pointsFor(counting, written);
  const names = counting.map(({ name }) => name);
  const found: Unscored[] = [];
  // A program in another language is a folder.
  const files = new Map(
    program ? [] : [...exercises].map(([{ name }, file]) => [name, shownPath(file)]),
  );
  const report = (): Report => ({
    submission: shownPath(path),
    seed,
    ...(problem !== undefined && { error: problem }),
    files,
    tests: settle(points, names, found),
  });
  // Written at once, so that a result that cannot be written is found before the work starts.
  onReport?.(report());
  await Promise.all(
    [...exercises].map(async ([chapter, file]) => {
      const submitted =
        program === undefined
          ? { file, root, ...placeOf(submission.importsAs ?? chapterOf(chapter)) }
          : { ...program, folder: resolve(file) };
      const worth = [...(written.chapters.get(chapter.name) ?? [])];
      const waived = worth.flatMap(([test, each]) => (each === 0 ? test : []));
      found.push(...(await gradeChapter(chapter, { submitted, waived }, grading)));
      onReport?.(report());
    }),
  );
  return report();
}

async function gradeChapter(
  assignment: Assignment,
  work: Pick<Job, 'submitted' | 'waived'>,
  { workers, seed, runs, skipTypes, isOwn = false, hasSpareThread = false }: Grading,
): Promise<readonly Unscored[]> {
  const isScript = !('command' in work.submitted);
  const screening = hasSpareThread && isScript ? new Screening() : undefined;
  const job = { ...work, chapter: assignment.name, seed, runs, isOwn, shared: screening?.memory };
  const beside = async () => {
    const types = isScript && !skipTypes ? await workers.run({ ...job, kind: 'types' }) : undefined;
    if (screening && !screening.isOver) await workers.run({ ...job, kind: 'screening' });
    return types;
  };
  const [played, types] = await Promise.all([
    workers.run({ ...job, kind: 'runs' }).finally(() => screening?.end()),
    beside(),
  ]);
  const results =
    'results' in played
      ? played.results
      : failAll(assignment, 'stopped' in played ? played.stopped : 'it did not run');
  const notes = types ? notesOnTypes(types) : [];
  return results.map((result) =>
    notes.length > 0 && result.id === `${assignment.name}/${paperTest.name}`
      ? { ...result, notes: [...notes, ...(result.notes ?? [])] }
      : result,
  );
}

const mostTypeErrors = 3;

/** A program that runs is judged by what it does, so a type error costs nothing. */
function notesOnTypes(types: JobResult): string[] {
  if ('stopped' in types) return [`The types could not be checked: ${types.stopped}`];
  const mistakes = 'mistakes' in types ? types.mistakes : [];
  const more = mistakes.length - mostTypeErrors;
  return [
    ...mistakes
      .slice(0, mostTypeErrors)
      .map(({ file, line, message }) => `Type error in ${shownPath(file)}:${line}: ${message}`),
    ...(more > 0 ? [`Further type errors: ${more}.`] : []),
  ];
}
