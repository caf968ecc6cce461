// Makes one file of a student's exercises for `cluster --own`, which then runs it as `--node` would.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Plugin } from 'esbuild';
import { build } from 'esbuild';
import { chapter as persistence } from '../../../chapters/08-persistence/teaching/chapter.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { parseChapterNumber, exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listPrerequisiteChapters } from '../../../lib/exercise/earlier-exercises.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import { describeAuthorship } from '../../../lib/exercise/authorship.ts';
import { isPassed, findMainFailure } from '../../../lib/grader/report/report.ts';
import { restrictImports } from '../../../lib/grader/sandbox/bundle.ts';
import type { SubmittedProgram } from '../../../lib/grader/sandbox/submitted.ts';
import { resolveSubmissionImport } from '../../../lib/grader/sandbox/submitted.ts';
import { toForwardSlashes } from '../../../lib/grader/sandbox/type-scope.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import { probeForSessions } from '../../database/abilities.ts';
import { readBytesOrEmpty, replaceFileDurably } from '../../database/files.ts';
import { buildOnEarlierExercises } from '../../grader/submission/earlier-exercises.ts';
import { loadCourse } from '../../grader/course/course.ts';
import { gradeSubmission } from '../../grader/grade.ts';
import { loadSubmittedNode } from '../../grader/submission/load.ts';
import type { Submission } from '../../grader/submission/submissions.ts';
import { openSubmissionAtPath, exerciseTextOf } from '../../grader/submission/submissions.ts';
import { Workers } from '../../grader/jobs/workers.ts';
import { requireProjectPath } from '../common/project.ts';

/**
 * Builds the latest solved chapter, and returns a function that saves it in the cluster's folder and gives its path. Throws UsageError
 * if none has a disk yet, or if the folder is from other rules.
 */
export async function prepareStudentRaft(data: string): Promise<() => string> {
  const workers = new Workers();
  const { submitted, says } = await latestSolved(workers).finally(() => workers.stop());
  const rules = Buffer.from(await bundled(submitted));
  const file = join(data, 'own-rules.js');
  const flags = `--data ${quoteForShell(data)} --node ${quoteForShell(file)}`;
  // Other rules may misread the disks, and no single program could replay the records.
  if (existsSync(join(data, 'cluster.json')) && !rules.equals(readBytesOrEmpty(file))) {
    throw new UsageError(
      existsSync(file)
        ? `The rules have changed since the cluster in ${data} first ran. To run the new ones, choose another --data, or delete that folder and its keys.\n` +
            `To go on with the old ones: ${formatCommand('cluster')} ${flags}`
        : `The cluster in ${data} was started without --own. Choose another --data.`,
    );
  }
  return () => {
    replaceFileDurably(file, rules);
    console.log(
      [...says, `To check the run afterward: ${formatCommand('replay')} ${flags}\n`].join('\n'),
    );
    return file;
  };
}

async function latestSolved(workers: Workers) {
  const later = gradedChapters.filter((each) =>
    listPrerequisiteChapters(each, gradedChapters).includes(persistence),
  );
  for (const chapter of later.toReversed()) {
    const found = await raftOf(chapter, workers);
    if (!('missing' in found)) return found;
  }
  const found = await raftOf(persistence, workers);
  if (!('missing' in found)) return found;
  const number = parseChapterNumber(persistence.name);
  throw new UsageError(
    `A database has to survive a crash, so --own needs chapter ${number} solved. ${found.missing}\nNext: ${formatCommand('watch')} ${number}`,
  );
}

type Found =
  | { readonly submitted: SubmittedProgram; readonly says: readonly string[] }
  | { readonly missing: string };

async function raftOf(chapter: Chapter, workers: Workers): Promise<Found> {
  const path = requireProjectPath(exerciseFile(chapter));
  if (!existsSync(path)) return { missing: `There is no file ${path}.` };
  const alone = await openSubmissionAtPath(path, { chapters: [chapter] });
  const todos = [...findTodoLines(exerciseTextOf(alone, chapter), chapter).keys()];
  if (todos.length > 0) return { missing: `Still to write in ${path}: ${todos.join(', ')}.` };
  const { submission, authorship: share } = await buildOnEarlierExercises(alone, chapter, path);
  const submitted = submission.exercises.get(chapter)?.submitted;
  if (!submitted || 'command' in submitted) return { missing: `${path} has no rules.` };
  const number = parseChapterNumber(chapter.name);
  console.log(`Checking chapter ${number}…`);
  const says = [
    `This is your Raft as of chapter ${number}, the latest that you have solved.`,
    ...describeAuthorship(share),
  ];
  const failure = await failureOf(submission, workers);
  if (failure === undefined) return { submitted, says };
  const unsolved = await failureOf(alone, workers);
  if (unsolved !== undefined) return { missing: `A test fails: ${unsolved}` };
  const warning =
    `Chapter ${number} is solved, but with your earlier rules, a test fails: ${failure}\n` +
    `To see why: ${formatCommand('watch')} ${number} --own`;
  if (await throwsAtOnce(submitted)) throw new UsageError(warning);
  return { submitted, says: [...says, warning] };
}

async function failureOf(submission: Submission, workers: Workers): Promise<string | undefined> {
  const course = await loadCourse(undefined, submission.chapters);
  const grading = {
    course,
    workers,
    seed: 1,
    runs: undefined,
    skipTypes: true,
    skipsSandbox: true,
  };
  const failing = (await gradeSubmission(submission, grading)).tests.filter(
    (each) => !isPassed(each),
  );
  const test = findMainFailure(failing) ?? failing[0];
  if (!test?.problem) return test?.verdict;
  const {
    says,
    code: [place],
  } = test.problem;
  return place ? `${says} See ${place.file}:${place.markedLine ?? place.line}.` : says;
}

/** Every process of the database begins with this probe, so none could start. */
const throwsAtOnce = (submitted: SubmittedProgram): Promise<boolean> =>
  loadSubmittedNode(submitted)
    .then(probeForSessions)
    .then(
      () => false,
      () => true,
    );

async function bundled(submitted: SubmittedProgram): Promise<string> {
  // The rules and the database must mean the same class by `Log`.
  const fromPackage: Plugin = {
    name: 'from-package',
    setup(builder) {
      builder.onResolve({ filter: /.*/, namespace: 'submission' }, ({ path, importer }) => {
        const meant = resolveSubmissionImport(submitted, path, importer);
        if ('own' in meant) return undefined;
        const file = toForwardSlashes(relative(submitted.root, meant.ours));
        return { path: `raft-notebook/${file}`, external: true };
      });
    },
  };
  const { outputFiles } = await build({
    entryPoints: ['submission:'],
    bundle: true,
    write: false,
    format: 'esm',
    // This drops every comment, so a new comment doesn't count as a change of the rules.
    minifyWhitespace: true,
    logLevel: 'silent',
    tsconfigRaw: {},
    plugins: [fromPackage, restrictImports(submitted)],
  });
  return outputFiles.map(({ text }) => text).join('');
}
