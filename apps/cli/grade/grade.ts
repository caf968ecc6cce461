// `raft-notebook grade [PATH]`: its arguments and flags. The grader is loaded only once there is something to grade.

import { Option } from 'commander';
import { featureNames, milestoneNames } from '../../../chapters/teaching/feature-names.ts';
import { reportFormatNames } from '../../../lib/grader/report/formats.ts';
import { parseSeedFlag, createSubcommand } from '../../../lib/terminal/flags.ts';
import type { GradingOutcome } from '../../grader/gradebook/grade-all.ts';
import type { Workers } from '../../grader/jobs/workers.ts';
import type { RawGradeFlags } from './run-grade.ts';

export const allowUnsandboxedHelp =
  'run a Python or Go program that is found in a submission, with all your rights';

/** The command line; `tell` is given what it leads to. It uses threads of its own, unless they are `borrowed`. */
export const createGradeCommand = (tell: (outcome: GradingOutcome) => void, borrowed?: Workers) =>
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
      if (!borrowed) (await import('../../grader/jobs/workers.ts')).startThreadEarly();
      const { runGradeCommand: gradeAsTyped } = await import('./run-grade.ts');
      tell(await gradeAsTyped(first === undefined ? [] : [first, ...more], flags, borrowed));
    });

export const command = createGradeCommand(({ text, ok, isIncomplete }) => {
  process.stdout.write(text);
  process.exitCode = isIncomplete ? 3 : Number(!ok);
});
