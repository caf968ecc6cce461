// This folder has two commands: `grade`, which gives points to one submission or to a class, and
// `test`, which runs a tape suite on a submission and prints TAP. This file declares the arguments
// and flags of `grade`. It loads the grader, which is slow, only once there is something to grade.
//
// Read the rest in this order:
// 1. grade-choice.ts decides what the arguments name.
// 2. run-grade.ts grades that, and writes the result. first-problem.ts reports early.
//    older-result.ts keeps an earlier result from passing for the new one.
// 3. capstone.ts words the result for the capstone, the Raft that a student writes from scratch.
// 4. test.ts is the `test` command. Its helpers are test-trace.ts, test-suites.ts, and
//    used-by-path.ts.
// 5. own-chapter.ts decides when the two commands load a chapter that an instructor has written.

import type { Command } from 'commander';
import { Option } from 'commander';
import { featureNames, milestoneNames } from '../../../chapters/teaching/feature-names.ts';
import { listEditedRuleFiles } from '../../../lib/chapter/edited-rules.ts';
import { isPlatformFormat, reportFormatNames } from '../../../lib/grader/report/formats.ts';
import { parseSeedFlag, createSubcommand, UsageError } from '../../../lib/terminal/flags.ts';
import type { GradingOutcome } from '../../grader/gradebook/grade-all.ts';
import type { Workers } from '../../grader/jobs/workers.ts';
import { removeOlderResult } from './older-result.ts';
import type { RawGradeFlags } from './run-grade.ts';

export const allowUnsandboxedHelp =
  'run a Python or Go program in a submission outside the sandbox, with all of your permissions';

/**
 * The command passes its result to `onOutcome`. It starts and stops worker threads of its own,
 * unless the caller lends it `sharedWorkers`.
 */
export function createGradeCommand(
  onOutcome: (outcome: GradingOutcome) => void,
  sharedWorkers?: Workers,
): Command {
  const grade = declareGradeCommand(onOutcome, sharedWorkers);

  // Commander has no hook that runs before it rejects a flag.
  const parseAndRun = grade.parseAsync.bind(grade);
  grade.parseAsync = async (args = [], options) => {
    removeOlderResult(args);
    return parseAndRun(args, options);
  };
  return grade;
}

const declareGradeCommand = (
  onOutcome: (outcome: GradingOutcome) => void,
  sharedWorkers?: Workers,
) =>
  createSubcommand(
    'grade',
    'Grades exercises. The exit code is 0 if every test passed, 1 if a test failed, 2 if there is a mistake in the command line or the course, and 3 if the grader itself failed.',
  )
    .argument(
      '[what]',
      'a chapter, `capstone`, or a milestone; or just an exercise file, a folder, or a zip file (default: all of your exercises); with `--all`, a folder or zip file of submissions',
    )
    .argument(
      '[node...]',
      'the file, folder, or zip file to grade, in any language (default: your own work); with `--all`, downloads of submissions (folders or zip files), oldest first',
    )
    .option(
      '--chapter <chapter>',
      `grade only the given chapter, the folder of a course's own chapter, \`capstone\`, or capstone milestone (${milestoneNames.join(', ')}); can be repeated`,
      (text, others: RawGradeFlags['chapter'] = []) => [...others, text],
    )
    .option(
      '--features <names>',
      `grade the given Raft features instead of a chapter, or in addition to the capstone; a comma-separated list (${featureNames.join(', ')})`,
    )
    .option('--course <folder>', 'use the seed, points, and tests of the course in <folder>')
    .addOption(
      new Option(
        '--solution',
        'grade our solution instead of a file, to preview a grade report',
      ).conflicts(['all', 'continue', 'exec', 'build', 'allowUnsandboxed']),
    )
    .option('--allow-unsandboxed', `${allowUnsandboxedHelp}; also applies to \`--exec\``)
    .option(
      '--exec <command>',
      "grade a program written in any language; <command> starts the program, and runs in the program's folder; with `--all` or `--course`, a submission runs in a sandbox, in a copy of its folder",
    )
    .option('--build <command>', 'run <command> first to compile the program')
    .addOption(
      new Option('--format <name>', 'the format of the result')
        .choices(reportFormatNames)
        .default('text'),
    )
    .option(
      '--out <file>',
      'write the result to <file>; with `--all`, this is the folder for all of the results',
    )
    .option('--runs <folder>', 'write failing runs to <folder> instead of next to the result')
    .option(
      '--all',
      'grade a whole class; for each chapter, the latest upload of a student that passes any test counts',
    )
    .option(
      '--continue',
      'with `--all`, reuse results that are up to date, and keep the results of students who are missing from the given downloads',
    )
    .option(
      '--seed <number>',
      'reproduce an earlier result by passing the seed that it shows',
      parseSeedFlag,
    )
    .option('--skip-types', 'do not type-check')
    .action(async (first: string | undefined, more: string[], flags: RawGradeFlags) => {
      rejectEditedRules(flags);
      if (!sharedWorkers) {
        // A worker thread starts up while the main thread loads the grader.
        const { startThreadEarly } = await import('../../grader/jobs/workers.ts');
        startThreadEarly();
      }

      const { runGradeCommand } = await import('./run-grade.ts');
      const args = first === undefined ? [] : [first, ...more];
      onOutcome(await runGradeCommand(args, flags, sharedWorkers));
    });

/**
 * Every exercise runs on top of our rules, so an edit of those can cost correct work its points.
 * main.ts has already named the edited files, and said how to undo the edits.
 */
function rejectEditedRules({ all, format }: RawGradeFlags): void {
  const recordsGrades = all === true || isPlatformFormat(format);
  if (!recordsGrades || listEditedRuleFiles().length === 0) return;

  throw new UsageError(
    "Nothing was graded, because the notebook's own rules are edited, which can make the grades wrong. Undo the edits, and then grade again.",
  );
}

const exitCodes = { passed: 0, testFailed: 1, graderFailed: 3 };

export const command = createGradeCommand(({ text, ok, isIncomplete }) => {
  process.stdout.write(text);
  if (isIncomplete) process.exitCode = exitCodes.graderFailed;
  else process.exitCode = ok ? exitCodes.passed : exitCodes.testFailed;
});
