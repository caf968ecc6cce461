// `cluster --own` runs the database on a student's solved exercises. This file finds the latest
// solved chapter, builds it on the student's earlier exercises, and bundles the result into one
// file, which the cluster then runs as if it had been given with `--node`. The chapter must be
// chapter 8 (persistence) or build on it, because a database has to survive a crash.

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
import type { SubmittedProgram } from '../../../lib/student-code/submitted.ts';
import { resolveSubmissionImport } from '../../../lib/student-code/submitted.ts';
import { toForwardSlashes } from '../../../lib/type-check/type-scope.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import { probeForSessions } from '../../database/abilities.ts';
import { readBytesOrEmpty, replaceFileDurably } from '../../database/files.ts';
import { buildOnEarlierExercises } from '../../grader/submission/build-on-own-exercises.ts';
import { loadCourse } from '../../grader/course/course.ts';
import { gradeSubmission } from '../../grader/grade.ts';
import { loadSubmittedNode } from '../../grader/submission/load.ts';
import type { Submission } from '../../grader/submission/types.ts';
import { openSubmissionAtPath, exerciseTextOf } from '../../grader/submission/submissions.ts';
import { Workers } from '../../grader/jobs/workers.ts';
import { requireProjectPath } from '../common/project.ts';

interface SolvedChapter {
  readonly program: SubmittedProgram;
  /** Lines that tell the student whose rules are running, and perhaps a warning. */
  readonly notes: readonly string[];
}

interface UnsolvedChapter {
  readonly whyUnsolved: string;
}

/**
 * Bundles the student's Raft, but writes nothing to `dataFolder` yet. Returns a function that saves
 * the bundle there and returns its path. Throws UsageError if no suitable chapter is solved, or if
 * the folder has a cluster that ran with other rules.
 */
export async function prepareStudentRaft(dataFolder: string): Promise<() => string> {
  const workers = new Workers();
  const { program, notes } = await requireLatestSolved(workers).finally(() => workers.stop());
  const bundle = Buffer.from(await bundleProgram(program));
  const file = join(dataFolder, 'own-rules.js');
  const flags = `--data ${quoteForShell(dataFolder)} --node ${quoteForShell(file)}`;

  // Other rules may misread the nodes' disks, and no single program could replay the records.
  const hasCluster = existsSync(join(dataFolder, 'cluster.json'));
  if (hasCluster && !bundle.equals(readBytesOrEmpty(file))) {
    throw new UsageError(
      existsSync(file)
        ? `The rules have changed since the cluster in the folder ${dataFolder} first ran, so they might misread the stored data.\nTo run the new rules, use \`--data\` to choose a different folder. You can also delete the old folder, but that erases all stored keys.\n` +
            `To continue with the old rules, run:\n  ${formatCommand('cluster')} ${flags}`
        : `The cluster in the folder ${dataFolder} was created without \`--own\`, so it cannot run your exercises. Use \`--data\` to choose a different folder.`,
    );
  }

  return () => {
    replaceFileDurably(file, bundle);
    const replayAdvice = `To check the run afterward: ${formatCommand('replay')} ${flags}\n`;
    console.log([...notes, replayAdvice].join('\n'));
    return file;
  };
}

async function requireLatestSolved(workers: Workers): Promise<SolvedChapter> {
  const laterChapters = gradedChapters.filter((chapter) =>
    listPrerequisiteChapters(chapter, gradedChapters).includes(persistence),
  );
  for (const chapter of laterChapters.toReversed()) {
    const result = await checkChapter(chapter, workers);
    if ('program' in result) return result;
  }

  // Chapter 8 is the last resort, so the error explains why that chapter is unsolved.
  const result = await checkChapter(persistence, workers);
  if ('program' in result) return result;

  const number = parseChapterNumber(persistence.name);
  throw new UsageError(
    `A database has to survive a crash, so you must solve chapter ${number} before you can use \`--own\`. ${result.whyUnsolved}\nTo work on the chapter, run:\n  ${formatCommand('watch')} ${number}`,
  );
}

async function checkChapter(
  chapter: Chapter,
  workers: Workers,
): Promise<SolvedChapter | UnsolvedChapter> {
  const path = requireProjectPath(exerciseFile(chapter));
  if (!existsSync(path)) return { whyUnsolved: `The file ${path} does not exist.` };

  // As it is, an exercise builds on the reference solutions of the earlier chapters.
  const onReference = await openSubmissionAtPath(path, { chapters: [chapter] });
  const todos = [...findTodoLines(exerciseTextOf(onReference, chapter), chapter).keys()];
  if (todos.length > 0) {
    return { whyUnsolved: `The file ${path} still has a todo for ${todos.join(', ')}.` };
  }

  const { submission: onEarlierExercises, authorship } = await buildOnEarlierExercises(
    onReference,
    chapter,
    path,
  );
  const program = onEarlierExercises.exercises.get(chapter)?.submitted;
  // A submission with a `command` is an external program, which can't be bundled.
  if (program?.kind !== 'script') return { whyUnsolved: `The file ${path} has no rules.` };

  const number = parseChapterNumber(chapter.name);
  console.log(`Checking chapter ${number}…`);
  const notes = [
    `The cluster uses your Raft from chapter ${number}, the latest chapter that you have solved.`,
    ...describeAuthorship(authorship),
  ];

  // Grade the version that will run. If it fails, grading the exercise on the reference solutions
  // tells whether this chapter is at fault, or an earlier one.
  const failure = await findTestFailure(onEarlierExercises, workers);
  if (failure === undefined) return { program, notes };

  const failureOnReference = await findTestFailure(onReference, workers);
  if (failureOnReference !== undefined) {
    return { whyUnsolved: `A test fails: ${failureOnReference}` };
  }

  // The exercise passes on the reference solutions, so the chapter counts as solved. The cluster
  // runs with a warning, unless it could not even start.
  const warning =
    `Chapter ${number} is solved, but a test fails with your code for the earlier chapters in place of our solutions: ${failure}\n` +
    `To see why, run:\n  ${formatCommand('watch')} ${number} --own`;
  if (await throwsAtStartup(program)) throw new UsageError(warning);
  return { program, notes: [...notes, warning] };
}

/** Grades a submission, and describes its main failure. Returns undefined if all tests pass. */
async function findTestFailure(
  submission: Submission,
  workers: Workers,
): Promise<string | undefined> {
  const course = await loadCourse(undefined, submission.chapters);
  const grading = {
    course,
    workers,
    seed: 1,
    runs: undefined,
    skipTypes: true,
    skipsSandbox: true,
  };
  const { tests } = await gradeSubmission(submission, grading);

  const failedTests = tests.filter((test) => !isPassed(test));
  const test = findMainFailure(failedTests) ?? failedTests[0];
  if (!test) return undefined;
  if (!test.problem) return test.verdict;

  const { says, code } = test.problem;
  const location = code[0];
  if (!location) return says;
  return `${says} See ${location.file}:${location.markedLine ?? location.line}.`;
}

/** Each process of the database begins with this probe, so if it throws, no node can start. */
async function throwsAtStartup(program: SubmittedProgram): Promise<boolean> {
  try {
    probeForSessions(await loadSubmittedNode(program));
    return false;
  } catch {
    return true;
  }
}

async function bundleProgram(program: SubmittedProgram): Promise<string> {
  // Only the student's files are bundled. Ours stay imports from the package, because the rules and
  // the database must share the same `Log` class.
  const keepPackageExternal: Plugin = {
    name: 'from-package',
    setup(builder) {
      builder.onResolve({ filter: /.*/, namespace: 'submission' }, ({ path, importer }) => {
        const resolved = resolveSubmissionImport(program, path, importer);
        const isStudentFile = 'own' in resolved;
        if (isStudentFile) return undefined;

        const packageFile = toForwardSlashes(relative(program.root, resolved.ours));
        return { path: `raft-notebook/${packageFile}`, external: true };
      });
    },
  };

  const { outputFiles } = await build({
    // `restrictImports` resolves this name to the student's main file.
    entryPoints: ['submission:'],
    bundle: true,
    write: false,
    format: 'esm',
    // This drops every comment, so a new comment doesn't count as a change of the rules.
    minifyWhitespace: true,
    logLevel: 'silent',
    tsconfigRaw: {},
    plugins: [keepPackageExternal, restrictImports(program)],
  });
  return outputFiles.map(({ text }) => text).join('');
}
