// This folder has two commands: `grade`, which gives points to one submission or to a class, and
// `test`, which runs a tape suite on a submission and prints TAP. This file declares the arguments
// and flags of `grade`. It loads the grader, which is slow, only once there is something to grade.
//
// Read the rest in this order:
// 1. grade-choice.ts decides what the arguments name.
// 2. run-grade.ts grades that, and writes the result. first-crash.ts reports a crash meanwhile.
// 3. capstone.ts words the result for the capstone, the Raft that a student writes from scratch.
// 4. test.ts is the `test` command. Its helpers are test-trace.ts, test-suites.ts, and
//    used-by-path.ts.

import { Option } from 'commander';
import { featureNames, milestoneNames } from '../../../chapters/teaching/feature-names.ts';
import { reportFormatNames } from '../../../lib/grader/report/formats.ts';
import { parseSeedFlag, createSubcommand } from '../../../lib/terminal/flags.ts';
import type { GradingOutcome } from '../../grader/gradebook/grade-all.ts';
import type { Workers } from '../../grader/jobs/workers.ts';
import type { RawGradeFlags } from './run-grade.ts';

export const allowUnsandboxedHelp =
  'run a Python or Go program that is found in a submission, with all your rights';

/**
 * The command passes its result to `onOutcome`. It starts and stops worker threads of its own,
 * unless the caller lends it `sharedWorkers`.
 */
export const createGradeCommand = (
  onOutcome: (outcome: GradingOutcome) => void,
  sharedWorkers?: Workers,
) =>
  createSubcommand(
    'grade',
    'Grades exercises. The exit code is 0 if every test passed, 1 if one failed, 2 if the command line or the course is wrong, and 3 if the grader itself failed.',
  )
    .argument(
      '[path]',
      'a chapter of your own, capstone, an exercise, a folder, a zip file, or with --all a folder or zip file of submissions; without it, all of your own',
    )
    .argument(
      '[more...]',
      'with --all: later downloads, oldest first; after capstone: the file to grade, or one milestone',
    )
    .option(
      '--chapter <chapter>',
      `grade only this chapter, the capstone, or this milestone of it (${milestoneNames.join(', ')}); may be repeated`,
      (text, others: RawGradeFlags['chapter'] = []) => [...others, text],
    )
    .option(
      '--features <names>',
      `grade by features instead of a chapter, or add them to the capstone: ${featureNames.join(',')}`,
    )
    .option('--course <folder>', "use a course's own seed, points, and tests")
    .addOption(
      new Option(
        '--solution',
        'grade our solution instead of a file, to rehearse a grade',
      ).conflicts(['all', 'continue', 'exec', 'build', 'allowUnsandboxed']),
    )
    .option('--allow-unsandboxed', allowUnsandboxedHelp)
    .option('--exec <command>', 'grade a program in any language, which this starts in the folder')
    .option('--build <command>', 'compile the program first')
    .addOption(
      new Option('--format <name>', 'the format of the result')
        .choices(reportFormatNames)
        .default('text'),
    )
    .option('--out <file>', 'write the result there; with --all, a folder for all results')
    .option('--runs <folder>', 'write failing runs there instead of beside the result')
    .option('--all', 'grade a class; for each student, the last download with work counts')
    .option(
      '--continue',
      'with --all, reuse the results that are up to date, and keep students who are in no download',
    )
    .option('--seed <number>', 'repeat a grading with the number in its result', parseSeedFlag)
    .option('--skip-types', 'do not type-check')
    .action(async (first: string | undefined, more: string[], flags: RawGradeFlags) => {
      if (!sharedWorkers) {
        // A worker thread starts up while the main thread loads the grader.
        const { startThreadEarly } = await import('../../grader/jobs/workers.ts');
        startThreadEarly();
      }

      const { runGradeCommand } = await import('./run-grade.ts');
      const args = first === undefined ? [] : [first, ...more];
      onOutcome(await runGradeCommand(args, flags, sharedWorkers));
    });

const exitCodes = { passed: 0, testFailed: 1, graderFailed: 3 };

export const command = createGradeCommand(({ text, ok, isIncomplete }) => {
  process.stdout.write(text);
  if (isIncomplete) process.exitCode = exitCodes.graderFailed;
  else process.exitCode = ok ? exitCodes.passed : exitCodes.testFailed;
});
