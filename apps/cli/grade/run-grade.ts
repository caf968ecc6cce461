// Does the work of the `grade` command: grades what the arguments name, and writes the result in
// the format that a course's platform reads. There are four modes: our reference solution, the
// user's capstone (a Raft written from scratch), a class, and one submission. A "course" holds a
// teacher's seed, points, and tests. The "runs folder" gets the failing runs and an HTML report.

import { accessSync, appendFileSync, constants, existsSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { randomInt } from 'node:crypto';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { makeFolder } from '../../../lib/files/make-folder.ts';
import { formatClassroomOutput } from '../../../lib/grader/report/classroom.ts';
import type { ReportFormatName } from '../../../lib/grader/report/formats.ts';
import { isPlatformFormat, reportFormats } from '../../../lib/grader/report/formats.ts';
import { formatTextReport } from '../../../lib/grader/report/text.ts';
import { isStream, writeAtomically } from '../../../lib/trace/files.ts';
import { assertReplaceable } from '../../../lib/terminal/overwrite-guard.ts';
import type { Report } from '../../../lib/grader/report/report.ts';
import { isPassed, redactHiddenTests } from '../../../lib/grader/report/report.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { formatCommand } from '../../../lib/terminal/format-command.ts';
import type { GradeChoice } from './grade-choice.ts';
import { parseGradeChoice } from './grade-choice.ts';
import { resolveInProject, requireProjectPath } from '../common/project.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { capstoneName, requireCapstoneFolder, formatCapstoneReport } from './capstone.ts';
import { createFirstCrashPrinter } from './first-crash.ts';
import { refuseHandoutWithoutChapter } from './own-chapter.ts';
import { parseFeatureList } from '../common/choose-chapter.ts';
import { gradeAndCloseSubmission, gradeCapstoneStages } from '../../grader/capstone.ts';
import type { GradingOutcome } from '../../grader/gradebook/grade-all.ts';
import { gradeAll } from '../../grader/gradebook/grade-all.ts';
import type { Course } from '../../grader/course/course.ts';
import {
  loadCourse,
  resolveFileIgnoringCase,
  courseSettingsFile,
} from '../../grader/course/course.ts';
import { withDownloads } from '../../grader/gradebook/downloads.ts';
import { SubmissionRefusedError, NotRunError } from '../../grader/intake/items.ts';
import { buildReferenceSubmission } from '../../grader/submission/reference-solution.ts';
import type { ProgramCommands, ProgramFlags } from '../../grader/submission/programs.ts';
import { parseProgramCommands, openProgramAtPath } from '../../grader/submission/programs.ts';
import type { SandboxPolicy } from '../../grader/submission/sandbox-policy.ts';
import { withSurroundings } from '../../grader/submission/sandbox-policy.ts';
import {
  assertCommandsFitSandbox,
  assertIsNotCourse,
  assertSomeProgramStarts,
} from '../../grader/submission/sandbox-trial.ts';
import {
  assertBlankEarnsNothing,
  assertChapterIsSound,
} from '../../grader/self-check/self-check.ts';
import { ResultsFolder } from '../../grader/gradebook/results-folder.ts';
import { findDebuggableFile } from '../../grader/submission/single-file.ts';
import {
  emptySubmission,
  formatSubmissionPath,
  openSubmissionAtPath,
} from '../../grader/submission/submissions.ts';
import type { GradingScope, Submission } from '../../grader/submission/submissions.ts';
import { Workers } from '../../grader/jobs/workers.ts';

/** grade.ts has the help text for each flag. */
interface Flags extends ProgramFlags {
  readonly chapter?: readonly string[];
  readonly allowUnsandboxed?: true;
  readonly features?: Assignment;
  readonly course?: string;
  readonly format: ReportFormatName;
  readonly out?: string;
  readonly runs?: string;
  readonly all?: true;
  readonly skipTypes?: true;
  readonly seed?: number;
  readonly continue?: true;
  readonly solution?: true;
}

export type RawGradeFlags = Omit<Flags, 'features'> & { readonly features?: string };

/** Starts and stops worker threads of its own, unless the caller lends it `sharedWorkers`. */
export async function runGradeCommand(
  args: readonly string[],
  { features, ...otherFlags }: RawGradeFlags,
  sharedWorkers?: Workers,
): Promise<GradingOutcome> {
  const flags: Flags =
    features === undefined ? otherFlags : { ...otherFlags, features: parseFeatureList(features) };

  const privateWorkers = new Workers();
  try {
    return await gradeChoice(parseGradeChoice(args, flags), flags, sharedWorkers ?? privateWorkers);
  } finally {
    await privateWorkers.stop();
  }
}

/** `choice.asked` has the chapters or capstone stages to grade, and `choice.path` the work. */
async function gradeChoice(
  choice: GradeChoice,
  flags: Flags,
  workers: Workers,
): Promise<GradingOutcome> {
  if (choice.warning) console.error(choice.warning);
  for (const assignment of choice.asked.chapters) assertOwnChapterFits(assignment, flags);
  if (flags.solution) return gradeSolution(choice, flags, workers);
  if (choice.isLocalCapstone) return gradeLocalCapstone(choice, flags, workers);

  if (choice.path !== undefined) rejectOverlookedCourse(flags);
  const path = choice.path ?? requireDefaultPath(choice.asked, flags);
  const commands = parseProgramCommands(flags, choice.asked);
  const asked = { ...choice.asked, ...chooseSandboxPolicy([path, ...choice.laterPaths], flags) };
  if (commands && asked.sandboxesCommands) assertCommandsFitSandbox(commands, asked);

  const grade = flags.all ? gradeClass : gradeOneSubmission;
  return grade({ path, commands }, { ...choice, asked }, flags, workers);
}

function assertOwnChapterFits({ name, own }: Assignment, { format, all, solution }: Flags): void {
  if (!own) return;

  if (format === 'classroom50') {
    throw new UsageError(
      `Classroom 50 publishes a course's files, so students could read the solution of ${name}. Nothing was graded. Download the submissions, and grade them with \`--all\` on your own computer.`,
    );
  }

  // The other formats go to a platform, which would record an estimate as the grade.
  const needsSolution = all === true || solution === true || isPlatformFormat(format);
  if (own.recorded && needsSolution) {
    throw new UsageError(
      `The folder ${formatSubmissionPath(own.folder)} is a handout, which lacks the solution, and can only estimate points. Nothing was graded. Pass the instructor's folder of ${name} as \`--chapter\`.`,
    );
  }
}

function chooseSandboxPolicy(paths: readonly string[], flags: Flags): SandboxPolicy {
  const { all, course, out, runs, exec, allowUnsandboxed } = flags;

  // Without `--all`, the work and the results of classmates may lie beside this student's.
  const work = all ? paths : paths.flatMap(withSurroundings);
  const results = all ? out : dirname(defaultRunsFolder(flags));
  const privatePaths = [...work, results, resolveInProject('graded'), course, runs];

  // Without these two flags, `--exec` is how students start their own programs.
  const isTeachers = all === true || course !== undefined;
  return {
    privatePaths: privatePaths.filter((path) => path !== undefined),
    sandboxesCommands: exec !== undefined && isTeachers && !allowUnsandboxed,
  };
}

interface Target {
  readonly path: string;
  /** How to build and start the program, if `--exec` is given. */
  readonly commands: ProgramCommands | undefined;
}

/** Returns what to grade if the arguments name no path. */
function requireDefaultPath(scope: GradingScope, flags: Flags): string {
  // `gradeChoice` has dealt with the user's own capstone, so this one is a class's (`--all`).
  if (scope.isCapstone) {
    throw new UsageError(
      '`--all` needs the submissions to grade. Pass their folder or zip file as an argument.',
    );
  }
  if (flags.exec !== undefined) return '.';
  if (flags.features) {
    throw new UsageError(
      `\`--features\` needs a file to grade. Pass the file as an argument, for example:\n  ${formatCommand('grade')} FILE --features figure-2`,
    );
  }

  const folder = requireProjectPath('chapters');
  if (scope.chapters.length === 0) refuseHandoutWithoutChapter(folder);
  return folder;
}

/** Each path is a "download": a folder or zip file with the submissions of a class. */
async function gradeClass(
  { path, commands }: Target,
  { asked, laterPaths }: GradeChoice,
  flags: Flags,
  workers: Workers,
): Promise<GradingOutcome> {
  const { format, skipTypes = false } = flags;
  if (flags.runs !== undefined) throw new UsageError('`--runs` cannot be used with `--all`.');
  const course = await loadCourseAndWarn(flags, chosenOrAllChapters(asked));

  const outFolder = flags.out ?? resolveInProject('graded');
  const paths = [path, ...laterPaths];
  assertReplaceable(outFolder, 'result', paths);
  const results = new ResultsFolder(outFolder, format);

  // A file's name can often be parsed only by comparison with the names of the other students'
  // files. With `--continue`, the names from the earlier grading help with that.
  const isContinued = flags.continue ?? false;
  const earlierNames = results.earlierRows.flatMap((row) => row.originals ?? []);

  const batch = { asked, commands, course, format, results, skipTypes, isContinued, workers };
  return withDownloads(paths, outFolder, isContinued ? earlierNames : [], (downloads) =>
    gradeAll(downloads, batch),
  );
}

async function gradeOneSubmission(
  target: Target,
  choice: GradeChoice,
  flags: Flags,
  workers: Workers,
): Promise<GradingOutcome> {
  const { path, commands } = target;
  const { asked } = choice;
  const runsFolder = flags.runs ?? defaultRunsFolder(flags);
  assertOutputsReplaceable(flags, runsFolder, [path]);

  const scratchFolder = join(runsFolder, '.unpacked');
  const removeScratchFolder = () => rmSync(scratchFolder, { recursive: true, force: true });
  const open = () => openSubmission(target, asked, flags, scratchFolder);
  if (asked.sandboxesCommands) {
    assertIsNotCourse(path, flags.course);
    for (const { own } of asked.chapters) assertIsNotCourse(path, own?.folder);
    await assertSomeProgramStarts([open]).finally(removeScratchFolder);
  }

  const submission = await open();
  const course = await loadCourseAndWarn(flags, submission.chapters);
  assertOutputsWritable(flags, runsFolder);

  // `program` is the file for the debugger command that is printed with a failing run.
  const program = isForTerminal(flags) ? findDebuggableFile(path, submission, flags) : undefined;
  // A path may name somebody else's code, so the debugger asks before it leaves the sandbox.
  const isSandboxed = commands ? asked.sandboxesCommands === true : !flags.allowUnsandboxed;
  const asksFirst = choice.path !== undefined && isSandboxed;
  // A student who checks their own project means the assigned files, whatever drafts lie nearby.
  const isOwnCheck = choice.path === undefined && isForTerminal(flags);
  const graded = isOwnCheck ? { ...submission, rivals: [] } : submission;
  const report = await gradeAndCloseSubmission(graded, asked, {
    course,
    // A program that `--exec` starts has its own processes and its own limits, and needs no thread.
    workers: commands ? new Workers(0) : workers,
    seed: chooseSeed(course),
    skipTypes: flags.skipTypes ?? false,
    runs: { folder: runsFolder, program, asksFirst },
    ...(isForTerminal(flags) && createFirstCrashPrinter()),
    hasSpareThread: workers.size > 1,
  }).finally(removeScratchFolder);

  // `isForAuthor` means `grade capstone FILE`, whose report says what to do next.
  return publishReport(report, flags, runsFolder, (color) =>
    choice.isForAuthor && report.error === undefined
      ? formatCapstoneReport(asked.chapters, report, color)
      : formatTextReport(redactHiddenTests(report), { color }),
  );
}

async function openSubmission(
  { path, commands }: Target,
  scope: GradingScope,
  flags: Flags,
  scratchFolder: string,
): Promise<Submission> {
  const opening = commands
    ? openProgramAtPath(path, scope, commands, scratchFolder)
    : openSubmissionAtPath(path, scope);

  return opening.catch((error: unknown) => {
    if (!(error instanceof SubmissionRefusedError)) throw error;
    // This refusal is not the student's mistake, so it must not look like zero points.
    if (error instanceof NotRunError) throw error;
    // Without `--out`, the error message is all that is needed.
    if (flags.out === undefined) throw error;

    // A platform awaits the file of `--out`, so the student gets a result: no points, and why.
    return emptySubmission(formatSubmissionPath(path), scope, error.message);
  });
}

async function gradeLocalCapstone(
  choice: GradeChoice,
  flags: Flags,
  workers: Workers,
): Promise<GradingOutcome> {
  const path = choice.path ?? requireCapstoneFolder();
  const stages = choice.asked.chapters;
  const runsFolder = flags.runs ?? join(defaultRunsFolder(flags), capstoneName);
  assertOutputsReplaceable(flags, runsFolder, [path]);

  const course = await loadCourseAndWarn(flags, stages);
  assertOutputsWritable(flags, runsFolder);

  const program = { ...flags, path, offersDebugger: isForTerminal(flags) };
  const report = await gradeCapstoneStages(program, stages, {
    course,
    workers,
    seed: chooseSeed(course),
    skipTypes: flags.skipTypes ?? false,
    runs: { folder: runsFolder },
    ...(isForTerminal(flags) && createFirstCrashPrinter()),
    hasSpareThread: workers.size > 1,
  });
  return publishReport(report, flags, runsFolder, (color) =>
    formatCapstoneReport(stages, report, color),
  );
}

/** Rehearses a grade: the report is the one that a student with a correct node would get. */
async function gradeSolution(
  { asked }: GradeChoice,
  flags: Flags,
  workers: Workers,
): Promise<GradingOutcome> {
  const runsFolder = flags.runs ?? defaultRunsFolder(flags);
  rejectOverlookedCourse(flags);
  assertOutputsReplaceable(flags, runsFolder);

  const submission = buildReferenceSubmission(chosenOrAllChapters(asked));

  // This precedes the course's tests, which would stop at the solution's first fault.
  const seed = chooseSeed(await loadCourse(flags.course, [], flags.seed));
  for (const chapter of submission.chapters) assertChapterIsSound(chapter, seed);

  const course = await loadCourseAndWarn(flags, submission.chapters);
  assertOutputsWritable(flags, runsFolder);
  for (const chapter of submission.chapters) {
    await assertBlankEarnsNothing(chapter, { course, workers, seed });
  }

  const report = await gradeAndCloseSubmission(submission, asked, {
    course,
    workers,
    seed,
    // Type errors cost no points, and a teacher has no code here to correct.
    skipTypes: true,
    runs: { folder: runsFolder },
    hasSpareThread: workers.size > 1,
  });
  return publishReport(report, flags, runsFolder, (color) =>
    formatTextReport(redactHiddenTests(report), { color }),
  );
}

/**
 * A course's tests run without the sandbox, so a course in the current folder is not loaded unless
 * `--course` names it. Ignoring it silently would give the wrong points.
 */
function rejectOverlookedCourse({ course }: Flags): void {
  if (course === undefined && existsSync(resolveFileIgnoringCase('.', courseSettingsFile))) {
    throw new UsageError(
      `This folder contains a course (${courseSettingsFile}), but \`--course\` was not given. To grade with this course, add \`--course .\` to the command.`,
    );
  }
}

async function loadCourseAndWarn(
  flags: Flags,
  assignments: readonly Assignment[],
): Promise<Course> {
  const course = await loadCourse(flags.course, assignments, flags.seed);
  if (flags.format === 'classroom50' && course.hidden.length > 0) {
    throw new UsageError(
      `Classroom 50 publishes a course's files, so students could read this course's hidden tests. Nothing was graded. Use a copy of the course without those tests, and without "hidden" in its ${courseSettingsFile}.`,
    );
  }
  for (const warning of course.warnings) console.error(warning);
  return course;
}

const chosenOrAllChapters = ({ chapters }: GradingScope): readonly Assignment[] =>
  chapters.length > 0 ? chapters : gradedChapters;

const chooseSeed = (course: Course) => course.seed ?? randomInt(1_000_000);

/**
 * A result in a file or in another format goes to a platform, where a command for a debugger is of
 * no use.
 */
const isForTerminal = ({ out, format }: Flags) => out === undefined && format === 'text';

/** The runs go beside the result, if that is a regular file. */
function defaultRunsFolder({ out }: Flags): string {
  const parent = out === undefined || isStream(out) ? resolveInProject('graded') : dirname(out);
  return join(parent, 'runs');
}

/** Writes the files of a result, and returns the text for standard output. */
function publishReport(
  report: Report,
  { format, out }: Flags,
  runsFolder: string,
  formatForTerminal: (color: boolean) => string,
): GradingOutcome {
  writeReport(report, 'html', join(runsFolder, 'index.html'));
  if (out !== undefined) writeReport(report, format, out);
  if (format === 'classroom' && process.env.GITHUB_OUTPUT) {
    appendFileSync(process.env.GITHUB_OUTPUT, formatClassroomOutput(redactHiddenTests(report)));
  }

  // Without `--out`, standard output is the only place for a result in a platform's format.
  const printsPlatformFormat = out === undefined && format !== 'text';
  const color = format === 'text' && process.stdout.isTTY && process.env.NO_COLOR === undefined;
  const text = printsPlatformFormat
    ? reportFormats[format].write(report)
    : formatForTerminal(color);
  return { text, ok: report.tests.length > 0 && report.tests.every(isPassed) };
}

/** Throws if the result would overwrite an input, or a file that is not an earlier result. */
function assertOutputsReplaceable(
  { out }: Flags,
  runsFolder: string,
  inputs: readonly string[] = [],
): void {
  if (out !== undefined) assertReplaceable(out, 'result', inputs);
  assertReplaceable(join(runsFolder, 'index.html'), 'result');
}

function assertOutputsWritable({ out }: Flags, runsFolder: string): void {
  if (out !== undefined) assertWritable(out);
  assertWritable(join(runsFolder, 'index.html'));
}

/**
 * Creates the file's folder, but not the file itself: before the grading is over, a result would
 * have no points, and so look like a zero.
 */
function assertWritable(file: string): void {
  makeFolder(dirname(file));
  if (isStream(file)) return;

  accessSync(dirname(file), constants.W_OK);
  if (statSync(file, { throwIfNoEntry: false })?.isDirectory()) {
    throw new UsageError(
      `The result cannot be written to ${file}, because that is a folder. Without \`--all\`, \`--out\` must be a file.`,
    );
  }
}

function writeReport(report: Report, format: ReportFormatName, file: string): void {
  writeAtomically(file, reportFormats[format].write(report));
}
