// `raft-notebook grade [PATH]`: grades exercises and writes the verdicts in the format that a course uses.

import { appendFileSync, existsSync, mkdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { randomInt } from 'node:crypto';
import { Option } from 'commander';
import { featureNames, isFeatureName, withFeatures } from '../chapters/features.ts';
import { classroomOutput } from '../lib/report/classroom.ts';
import type { FormatName } from '../lib/report/formats.ts';
import { formatNames, formats } from '../lib/report/formats.ts';
import { writeText } from '../lib/report/text.ts';
import { writeWhole } from '../lib/trace/files.ts';
import type { Report } from '../lib/report/report.ts';
import { counts } from '../lib/report/report.ts';
import type { Assignment } from '../lib/scenario/assignment.ts';
import { list } from '../lib/trace/words.ts';
import type { Chapter } from '../lib/scenario/scenario.ts';
import { typed } from '../lib/terminal/typed.ts';
import { nameMeantBy } from './chapter-names.ts';
import { inProject, ownWork } from './project.ts';
import { subcommand, UsageError } from '../lib/terminal/flags.ts';
import { chapterFrom } from './choose-chapter.ts';
import type { Outcome } from '../grading/grade-all.ts';
import { gradeAll } from '../grading/grade-all.ts';
import { grade } from '../grading/grade.ts';
import type { ProgramFlags, Submission } from '../grading/submissions.ts';
import {
  emptySubmission,
  finderFor,
  namedBy,
  NothingHandedIn,
  submissionsIn,
} from '../grading/submissions.ts';
import { Workers } from '../grading/workers.ts';

interface Flags extends ProgramFlags {
  readonly chapter?: readonly Chapter[];
  readonly features?: Assignment;
  readonly format: FormatName;
  readonly out?: string;
  readonly runs?: string;
  readonly all?: true;
  readonly skipTypes?: true;
  readonly seed?: number;
  readonly continue?: true;
}

/** The command line; `tell` is given what it leads to. */
export const gradeCommand = (tell: (outcome: Outcome) => void) =>
  subcommand(
    'grade',
    'Grades exercises. The exit code is 0 if every test passed, 1 if one failed, and 2 if the command line is wrong.',
  )
    .argument(
      '[path]',
      'a chapter of your own, an exercise, a folder like chapters/, or with --all a folder of submissions; without it, all of your own',
    )
    .option('--chapter <chapter>', 'grade only this chapter; may be repeated', addChapter)
    .addOption(
      new Option(
        '--features <names>',
        `grade by features instead of a chapter: ${featureNames.join(',')}`,
      ).argParser(featuresFrom),
    )
    .option('--exec <command>', 'grade a program in any language, which this starts in the folder')
    .option('--build <command>', 'compile the program first')
    .addOption(
      new Option('--format <name>', 'the format of the result')
        .choices(formatNames)
        .default('text'),
    )
    .option('--out <file>', 'write the result there; with --all, a folder for all results')
    .option('--runs <folder>', 'write failing runs there instead of beside the result')
    .option('--all', 'grade every submission in the folder')
    .option('--continue', 'with --all, keep the results of an interrupted grading')
    .option('--seed <number>', 'repeat a grading with the number in its result', wholeNumber)
    .option('--skip-types', 'do not type-check')
    .action(async (path: string | undefined, flags: Flags) => tell(await gradeAt(path, flags)));

function wholeNumber(text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new UsageError(`--seed expects a whole number, found '${text}'.`);
}

function featuresFrom(text: string): Assignment {
  const names = text
    .toLowerCase()
    .split(/[\s,+]+/)
    .filter((name) => name !== '');
  if (names.length > 0 && names.every(isFeatureName)) return withFeatures(names);
  const unknown = names.find((name) => !isFeatureName(name)) ?? text;
  throw new UsageError(`There is no feature '${unknown}'. The features are ${list(featureNames)}.`);
}

const addChapter = (text: string, others: readonly Chapter[] = []) => [
  ...others,
  chapterFrom(text),
];

async function gradeAt(given: string | undefined, flags: Flags): Promise<Outcome> {
  if (given !== undefined && !existsSync(given) && nameMeantBy(given)) {
    return gradeAt(undefined, { ...flags, chapter: addChapter(given, flags.chapter) });
  }
  const { chapter = [], features, exec, format, out, runs, seed, skipTypes = false } = flags;
  if (features && given === undefined && exec === undefined) {
    throw new UsageError(`Say which file to grade: ${typed('grade')} FILE --features figure-2`);
  }
  const asked = features ? [features] : chapter;
  const path = given ?? (exec === undefined ? ownWork('chapters') : '.');
  const finder = finderFor(flags);
  // An exercise that is graded by features still imports from where it belongs.
  const find: typeof finder = (at, wanted) => {
    const importsAs = features && (chapter[0] ?? namedBy(at));
    return { ...finder(at, wanted), ...(importsAs && { importsAs }) };
  };
  if (flags.all) {
    if (runs !== undefined) throw new UsageError('--runs cannot be used with --all.');
    const submissions = submissionsIn(path, asked, find);
    return gradeAll(submissions, {
      format,
      out: out ?? inProject('graded'),
      seed,
      skipTypes,
      isContinued: flags.continue ?? false,
    });
  }
  const submission = out === undefined ? find(path, asked) : handedIn(path, asked, find);
  const runsFolder = runs ?? join(out === undefined ? inProject('graded') : dirname(out), 'runs');
  mkdirSync(runsFolder, { recursive: true });
  // Programs have their own processes and their own limits.
  const workers = new Workers(exec === undefined ? undefined : 0);
  const report = await grade(submission, {
    workers,
    seed: seed ?? randomInt(1_000_000),
    skipTypes,
    runs: runsFolder,
    hasSpareThread: submission.exercises.size === 1 && availableParallelism() > 1,
    onReport: (partial) => out !== undefined && write(partial, format, out),
  }).finally(() => workers.stop());
  write(report, 'html', join(runsFolder, 'index.html'));
  if (format === 'classroom' && process.env.GITHUB_OUTPUT) {
    appendFileSync(process.env.GITHUB_OUTPUT, classroomOutput(report));
  }
  const color = format === 'text' && process.stdout.isTTY && process.env.NO_COLOR === undefined;
  const text =
    out !== undefined || color ? writeText(report, { color }) : formats[format].write(report);
  return { text, ok: report.tests.length > 0 && report.tests.every(counts) };
}

/** Where a result is awaited, somebody who handed in nothing that can be graded gets one, too: no points, and why. */
function handedIn(
  path: string,
  asked: readonly Chapter[],
  find: ReturnType<typeof finderFor>,
): Submission {
  try {
    return find(path, asked);
  } catch (error) {
    if (!(error instanceof NothingHandedIn)) throw error;
    return emptySubmission(path, asked, error.message);
  }
}

function write(report: Report, format: FormatName, file: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeWhole(file, formats[format].write(report));
}

export const command = gradeCommand(({ text, ok }) => {
  process.stdout.write(text);
  process.exitCode = ok ? 0 : 1;
});
