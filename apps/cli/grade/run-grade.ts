// Does the work of the `grade` command: grades what the arguments name, and writes the result in
// the format that a course's platform reads. There are three modes: our reference solution, a
// class, and one submission, which may be the user's own. A "course" holds a teacher's seed,
// points, and tests. The "runs folder" gets the failing runs and an HTML report.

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
import { formatNotFinal, isPassed, redactHiddenTests } from '../../../lib/grader/report/report.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { formatCommand } from '../../../lib/terminal/format-command.ts';
import type { GradeChoice } from './grade-choice.ts';
import { parseGradeChoice } from './grade-choice.ts';
import { resolveInProject, requireProjectPath } from '../common/project.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { capstoneName } from '../common/target.ts';
import { requireCapstoneFolder, formatCapstoneReport, rememberMilestone } from './capstone.ts';
import { createFirstProblemPrinter } from './first-problem.ts';
import { refuseHandoutWithoutChapter } from './own-chapter.ts';
import { parseFeatureList } from '../common/choose-chapter.ts';
import {
  chooseBestLanguage,
  gradeAndCloseSubmission,
  gradeDespiteDoubt,
  requireCapstoneFile,
} from '../../grader/capstone.ts';
import type { GradingOutcome } from '../../grader/gradebook/grade-all.ts';
import { gradeAll } from '../../grader/gradebook/grade-all.ts';
import type { Course } from '../../grader/course/course.ts';
import {
  loadCourse,
  resolveFileIgnoringCase,
  courseSettingsFile,
} from '../../grader/course/course.ts';
import type { RunOutputOptions } from '../../grader/debug/write-run.ts';
import { formatNodeArguments } from '../../grader/debug/node-arguments.ts';
import { withDownloads } from '../../grader/gradebook/downloads.ts';
import {
  NeedsRepairError,
  NotRunError,
  SubmissionRefusedError,
} from '../../grader/intake/items.ts';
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
  warnOfExcusedRuns,
} from '../../grader/self-check/self-check.ts';
import { ResultsFolder } from '../../grader/gradebook/results-folder.ts';
import { findDebuggableFile } from '../../grader/submission/single-file.ts';
import {
  emptySubmission,
  formatSubmissionPath,
  openCapstoneInFolder,
  openSubmissionAtPath,
} from '../../grader/submission/submissions.ts';
import type { GradingScope } from '../../grader/submission/submissions.ts';
import type { Submission } from '../../grader/submission/types.ts';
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
  for (const assignment of choice.asked.chapters) assertChapterFitsFlags(assignment, flags);
  if (flags.solution) return gradeSolution(choice, flags, workers);

  if (choice.path !== undefined && !choice.isLocalCapstone) rejectOverlookedCourse(flags);
  const commands = parseProgramCommands(flags, choice.asked);
  const path = choosePath(choice, flags);
  const asked = { ...choice.asked, ...chooseSandboxPolicy(path, choice, flags) };
  if (commands && asked.sandboxesCommands) assertCommandsFitSandbox(commands, asked);

  const grade = flags.all ? gradeClass : gradeOneSubmission;
  return grade({ path, commands }, { ...choice, asked }, flags, workers);
}

function assertChapterFitsFlags(chapter: Assignment, { format, all, solution }: Flags): void {
  const { name, folder = '', isSecret, recorded } = chapter;
  if (isSecret && format === 'classroom50') {
    throw new UsageError(
      `Classroom 50 publishes a course's files, so students could read the solution of ${name}. Nothing was graded. Download the submissions, and grade them with \`--all\` on your own computer.`,
    );
  }

  // The other formats go to a platform, which would record an estimate as the grade.
  const needsSolution = all === true || solution === true || isPlatformFormat(format);
  if (recorded && needsSolution) {
    throw new UsageError(
      `The folder ${formatSubmissionPath(folder)} is a handout, which lacks the solution, and can only estimate points. Nothing was graded. Pass the instructor's folder of ${name} as \`--chapter\`.`,
    );
  }
}

/** With `--course`, the user may be a teacher who has entered a student's project. */
const isUsersOwnCapstone = ({ isLocalCapstone }: GradeChoice, { course }: Flags) =>
  isLocalCapstone && course === undefined;

function chooseSandboxPolicy(path: string, choice: GradeChoice, flags: Flags): SandboxPolicy {
  const { all, course, out, exec, allowUnsandboxed } = flags;

  // Without `--all`, the work and the results of classmates may lie beside this student's.
  const work = all ? [path, ...choice.laterPaths] : withSurroundings(path);
  const resultsFolder = all ? undefined : dirname(defaultRunsFolder(flags));
  // The folder of the results may be the program's own, so each result is named, too.
  const result = out === undefined || isStream(out) ? undefined : out;
  const runsFolder = all ? undefined : (flags.runs ?? defaultRunsFolder(flags));
  const results = [resultsFolder, result, runsFolder, resolveInProject('graded')];

  // Without these two flags, `--exec` is how students start their own programs.
  const isTeachers = all === true || course !== undefined;
  return {
    privatePaths: [...work, ...results, course].filter((each) => each !== undefined),
    gradersFolders: [course, runsFolder].filter((each) => each !== undefined),
    sandboxesCommands: exec !== undefined && isTeachers && !allowUnsandboxed,
    isUsersOwn: isUsersOwnCapstone(choice, flags),
    hasClassmates: all === true,
  };
}

interface Target {
  readonly path: string;
  /** How to build and start the program, if `--exec` is given. */
  readonly commands: ProgramCommands | undefined;
}

function choosePath({ path, asked, isLocalCapstone }: GradeChoice, flags: Flags): string {
  if (!isLocalCapstone) return path ?? requireDefaultPath(asked, flags);
  if (path === undefined) return requireCapstoneFolder();

  // With `--exec`, a file of the capstone stands for its folder.
  return flags.exec !== undefined && !isFolder(path) ? dirname(path) : path;
}

const isFolder = (path: string) => statSync(path).isDirectory();

/** Returns what to grade if the arguments name no path. */
function requireDefaultPath(scope: GradingScope, flags: Flags): string {
  // `choosePath` has dealt with the project's capstone, so this one is a class's (`--all`).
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
  const { asked, isLocalCapstone } = choice;
  const runsFolder = chooseRunsFolder(choice, flags);
  assertOutputsReplaceable(flags, runsFolder, [path]);

  const ownFile = findFileSavedLast(target, choice, flags);
  const scratchFolder = join(runsFolder, '.unpacked');

  let submission: Submission | undefined;
  try {
    if (asked.sandboxesCommands) {
      assertIsNotCourse(path, flags.course);
      for (const { folder } of asked.chapters) assertIsNotCourse(path, folder);
    }

    submission = await openSubmission({ ...target, ownFile }, choice, flags, scratchFolder);
    const course = await loadCourseAndWarn(flags, submission.chapters);
    assertOutputsWritable(flags, runsFolder);

    // A program that `--exec` starts has its own processes and its own limits, and needs no thread.
    const grading = {
      course,
      workers: commands ? new Workers(0) : workers,
      seed: chooseSeed(course),
    };
    submission = await chooseBestLanguage(submission, asked, grading);

    const runs = {
      folder: runsFolder,
      ...describeNode(ownFile ?? path, submission, choice, flags),
    };
    // A student who checks their own project means the assigned files, whatever drafts lie nearby.
    const isOwnCheck = choice.path === undefined && !isLocalCapstone && isForTerminal(flags);
    const graded = isOwnCheck ? { ...submission, rivals: [] } : submission;
    const { report, doubt } = await gradeDespiteDoubt(graded, asked, {
      ...grading,
      skipTypes: flags.skipTypes ?? false,
      runs,
      ...(isForTerminal(flags) && createFirstProblemPrinter()),
      hasSpareThread: workers.size > 1,
    });
    if (doubt && !awaitsResult(flags)) throw doubt;
    if (isLocalCapstone && isForTerminal(flags)) rememberMilestone(asked.chapters, report);

    // The report of `grade capstone` says what to do next.
    const result = doubt ? { ...report, notFinal: doubt.advice } : report;
    const isForAuthor = choice.isForAuthor || isLocalCapstone;
    return publishReport(result, flags, runsFolder, (color) =>
      isForAuthor && result.error === undefined
        ? formatCapstoneReport(asked.chapters, result, color)
        : formatTextReport(redactHiddenTests(result), { color }),
    );
  } finally {
    await submission?.close?.();
    rmSync(scratchFolder, { recursive: true, force: true });
  }
}

/**
 * At home, the capstone's file that was saved last counts. A platform has a fresh checkout or
 * upload, whose times mean nothing.
 */
function findFileSavedLast(
  { path, commands }: Target,
  choice: GradeChoice,
  flags: Flags,
): string | undefined {
  const isAtHome = isUsersOwnCapstone(choice, flags) && !isPlatformFormat(flags.format);
  return isAtHome && !commands && isFolder(path) ? requireCapstoneFile(path) : undefined;
}

/** Says how the commands that are printed with a failing run may name the node at `path`. */
function describeNode(
  path: string,
  submission: Submission,
  choice: GradeChoice,
  flags: Flags,
): Omit<RunOutputOptions, 'folder'> {
  if (!isForTerminal(flags)) return {};

  const program = findDebuggableFile(path, submission, flags);
  const forDebugger = { program, asksFirst: shouldDebuggerAsk(choice, flags) };
  // With `--course`, the reader may be a teacher, who wants to see the run, not to run the code.
  if (flags.course !== undefined) return forDebugger;

  // `--exec` needs the program's folder.
  const node = flags.exec === undefined ? (program ?? path) : path;
  const [assignment, ...others] = submission.chapters;
  // `run` takes only one `--chapter`, and would apply it to every trace.
  if (others.length > 0 && submission.chapters.some(({ folder }) => folder)) return forDebugger;
  return { ...forDebugger, nodeArguments: formatNodeArguments(node, flags, assignment) };
}

/** The debugger asks before it runs somebody else's code outside the sandbox. */
function shouldDebuggerAsk(choice: GradeChoice, flags: Flags): boolean {
  if (isUsersOwnCapstone(choice, flags)) return false;
  if (choice.path === undefined && !choice.isLocalCapstone) return false;

  if (flags.exec !== undefined) return choice.asked.sandboxesCommands === true;
  return !flags.allowUnsandboxed;
}

/** Whether a platform may be waiting, which would show a student no error message of ours. */
const awaitsResult = ({ out, format }: Flags) => out !== undefined || isPlatformFormat(format);

/** `ownFile` is the main file in the folder at `path`, if that is already chosen. */
async function openSubmission(
  { path, commands, ownFile }: Target & { readonly ownFile: string | undefined },
  { asked, isLocalCapstone }: GradeChoice,
  flags: Flags,
  scratchFolder: string,
): Promise<Submission> {
  const scope = { ...asked, skipsDoubtfulChapters: awaitsResult(flags) };
  try {
    if (ownFile !== undefined) return await openCapstoneInFolder(ownFile, scope);
    if (!commands) return await openSubmissionAtPath(path, scope);

    const open = () => openProgramAtPath(path, scope, commands, scratchFolder);
    if (asked.sandboxesCommands) await assertSomeProgramStarts([open]);
    const submission = await open();
    return isLocalCapstone ? { ...submission, title: commands.command } : submission;
  } catch (error) {
    if (!(error instanceof SubmissionRefusedError) || !awaitsResult(flags)) throw error;

    // The student gets a result: no points, and why.
    const title = formatSubmissionPath(ownFile ?? path);
    if (error instanceof NeedsRepairError) {
      return emptySubmission(title, scope, formatNotFinal(error.advice));
    }
    // The student can do nothing about this refusal, so it must not look like zero points.
    if (error instanceof NotRunError) throw error;
    return emptySubmission(title, scope, error.message);
  }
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

  // Our own tests look for gaps in the book's chapters.
  const givenByPath = submission.chapters.filter(({ folder }) => folder !== undefined);
  for (const chapter of givenByPath) warnOfExcusedRuns(chapter);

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
  const outcome = publishReport(report, flags, runsFolder, (color) =>
    formatTextReport(redactHiddenTests(report), { color }),
  );
  if (givenByPath.length === 0 || !outcome.ok || !isForTerminal(flags)) return outcome;

  // The mutants take a while, so the grade comes first.
  process.stdout.write(outcome.text);
  const { describeSurvivors } = await import('../../grader/self-check/surviving-mutants.ts');
  let text = '';
  for (const chapter of givenByPath) {
    text += await describeSurvivors(chapter, { course, workers, seed });
  }
  return { ...outcome, text };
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

const chooseRunsFolder = ({ isLocalCapstone }: GradeChoice, flags: Flags) =>
  flags.runs ?? join(defaultRunsFolder(flags), isLocalCapstone ? capstoneName : '');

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
