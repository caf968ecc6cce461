// Does the work of `grade`: grades what is at a path, and writes the verdicts in the format that a course uses.

import {
  accessSync,
  appendFileSync,
  constants,
  existsSync,
  mkdirSync,
  rmSync,
  statSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { randomInt } from 'node:crypto';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { formatClassroomOutput } from '../../../lib/grader/report/classroom.ts';
import type { ReportFormatName } from '../../../lib/grader/report/formats.ts';
import { reportFormats } from '../../../lib/grader/report/formats.ts';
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
import { parseFeatureList } from '../common/choose-chapter.ts';
import { gradeAndCloseSubmission, gradeCapstoneStages } from '../../grader/capstone.ts';
import { NotRunError } from '../../grader/submission/process-limits.ts';
import type { GradingOutcome } from '../../grader/gradebook/grade-all.ts';
import { gradeAll } from '../../grader/gradebook/grade-all.ts';
import {
  loadCourse,
  resolveFileIgnoringCase,
  courseSettingsFile,
} from '../../grader/course/course.ts';
import { collectLateWarnings } from '../../grader/course/late-events.ts';
import { withDownloads } from '../../grader/gradebook/downloads.ts';
import { SubmissionRefusedError } from '../../grader/intake/items.ts';
import { buildReferenceSubmission } from '../../grader/submission/reference-solution.ts';
import type { ProgramFlags } from '../../grader/submission/programs.ts';
import { parseProgramCommands, openProgramAtPath } from '../../grader/submission/programs.ts';
import { ResultsFolder } from '../../grader/gradebook/results-folder.ts';
import { findDebuggableFile } from '../../grader/submission/single-file.ts';
import {
  emptySubmission,
  formatSubmissionPath,
  openSubmissionAtPath,
} from '../../grader/submission/submissions.ts';
import { computeThreadCount } from '../../grader/jobs/thread-count.ts';
import { Workers } from '../../grader/jobs/workers.ts';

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

/** It stops its threads afterward, unless they are `borrowed`. */
export async function runGradeCommand(
  words: readonly string[],
  { features, ...others }: RawGradeFlags,
  borrowed?: Workers,
): Promise<GradingOutcome> {
  const flags = {
    ...others,
    ...(features !== undefined && { features: parseFeatureList(features) }),
  };
  const own = new Workers();
  const takeLateWarnings = collectLateWarnings();
  try {
    return await gradeAt(parseGradeChoice(words, flags), flags, borrowed ?? own);
  } finally {
    await own.stop();
    for (const warning of takeLateWarnings()) console.error(warning);
  }
}

async function gradeAt(
  choice: GradeChoice,
  flags: Flags,
  workers: Workers,
): Promise<GradingOutcome> {
  const { path: given, asked, isLocalCapstone: isOwn, isForAuthor } = choice;
  if (choice.warning) console.error(choice.warning);
  if (flags.solution) return gradeSolution(choice, flags, workers);
  if (isOwn) return gradeCapstone(choice, flags, workers);
  if (asked.isCapstone && given === undefined) {
    throw new UsageError('Say which folder or zip file has the submissions.');
  }
  const { features, exec, format, out, runs, skipTypes = false } = flags;
  if (features && given === undefined && exec === undefined) {
    throw new UsageError(
      `Say which file to grade: ${formatCommand('grade')} FILE --features figure-2`,
    );
  }
  if (given !== undefined) rejectOverlookedCourse(flags);
  const path = given ?? (exec === undefined ? requireProjectPath('chapters') : '.');
  const commands = parseProgramCommands(flags, asked);
  if (flags.all) {
    if (runs !== undefined) throw new UsageError('--runs cannot be used with --all.');
    const course = await courseFor(flags, asked.chapters.length > 0 ? asked.chapters : chapters);
    const folder = out ?? resolveInProject('graded');
    const paths = [path, ...choice.laterPaths];
    assertReplaceable(folder, 'result', paths);
    const results = new ResultsFolder(folder, format);
    const isContinued = flags.continue ?? false;
    const classmates = results.earlierRows.flatMap(({ originals = [] }) => originals);
    const batch = { asked, commands, course, format, results, skipTypes, isContinued, workers };
    return withDownloads(paths, folder, isContinued ? classmates : [], (downloads) =>
      gradeAll(downloads, batch),
    );
  }
  const runsFolder = runs ?? usualRuns(flags);
  mustLoseNothing(out, runsFolder, path);
  const scratch = join(runsFolder, '.unpacked');
  const finding = commands
    ? openProgramAtPath(path, asked, commands, scratch)
    : openSubmissionAtPath(path, asked);
  const submission = await finding.catch((error: unknown) => {
    // Where a result is awaited, somebody who handed in nothing that can be graded gets one, too: no points, and why.
    if (
      out === undefined ||
      !(error instanceof SubmissionRefusedError) ||
      error instanceof NotRunError
    ) {
      throw error;
    }
    return emptySubmission(formatSubmissionPath(path), asked, error.message);
  });
  const course = await courseFor(flags, submission.chapters);
  if (out !== undefined) mustBeWritable(out);
  mustBeWritable(join(runsFolder, 'index.html'));
  const program = isReadHere(flags) ? findDebuggableFile(path, submission, flags) : undefined;
  const asksFirst = given !== undefined && !flags.allowUnsandboxed;
  const report = await gradeAndCloseSubmission(submission, asked, {
    course,
    // Programs have their own processes and their own limits.
    workers: commands ? new Workers(0) : workers,
    seed: course.seed ?? randomInt(1_000_000),
    skipTypes,
    runs: { folder: runsFolder, program, asksFirst },
    ...(isReadHere(flags) && createFirstCrashPrinter()),
    hasSpareThread:
      (asked.isCapstone === true || submission.exercises.size === 1) && computeThreadCount() > 1,
  }).finally(() => rmSync(scratch, { recursive: true, force: true }));
  return delivered(report, flags, runsFolder, (color) =>
    isForAuthor && report.error === undefined
      ? formatCapstoneReport(asked.chapters, report, color)
      : formatTextReport(redactHiddenTests(report), { color }),
  );
}

async function gradeCapstone(
  { path = requireCapstoneFolder(), asked }: GradeChoice,
  flags: Flags,
  workers: Workers,
): Promise<GradingOutcome> {
  const { out, runs = join(usualRuns(flags), capstoneName), skipTypes = false } = flags;
  const work = { ...flags, path, offersDebugger: isReadHere(flags) };
  const stages = asked.chapters;
  mustLoseNothing(out, runs, path);
  const course = await courseFor(flags, stages);
  if (out !== undefined) mustBeWritable(out);
  mustBeWritable(join(runs, 'index.html'));
  const report = await gradeCapstoneStages(work, stages, {
    course,
    workers,
    seed: course.seed ?? randomInt(1_000_000),
    skipTypes,
    runs: { folder: runs },
    ...(isReadHere(flags) && createFirstCrashPrinter()),
    hasSpareThread: computeThreadCount() > 1,
  });
  return delivered(report, flags, runs, (color) => formatCapstoneReport(stages, report, color));
}

/** Rehearses a grade: the report is the one that a student with a correct node would get. */
async function gradeSolution(
  { asked }: GradeChoice,
  flags: Flags,
  workers: Workers,
): Promise<GradingOutcome> {
  const { out, runs = usualRuns(flags) } = flags;
  rejectOverlookedCourse(flags);
  mustLoseNothing(out, runs);

  const submission = buildReferenceSubmission(
    asked.chapters.length > 0 ? asked.chapters : chapters,
  );
  const course = await courseFor(flags, submission.chapters);
  if (out !== undefined) mustBeWritable(out);
  mustBeWritable(join(runs, 'index.html'));

  const report = await gradeAndCloseSubmission(submission, asked, {
    course,
    workers,
    seed: course.seed ?? randomInt(1_000_000),
    // Type errors cost no points, and a teacher has no code here to correct.
    skipTypes: true,
    runs: { folder: runs },
  });
  return delivered(report, flags, runs, (color) =>
    formatTextReport(redactHiddenTests(report), { color }),
  );
}

/** A course's tests run without the sandbox, so they are never picked up by accident. */
function rejectOverlookedCourse({ course }: Flags): void {
  if (course === undefined && existsSync(resolveFileIgnoringCase('.', courseSettingsFile))) {
    throw new UsageError(
      `This folder has a ${courseSettingsFile}. To grade with it, add --course .`,
    );
  }
}

async function courseFor(flags: Flags, counting: readonly Assignment[]) {
  const course = await loadCourse(flags.course, counting, flags.seed);
  for (const warning of course.warnings) console.error(warning);
  return course;
}

/** A result in a file or in another format goes to a platform, where a command for a debugger is of no use. */
const isReadHere = ({ out, format }: Flags) => out === undefined && format === 'text';

const usualRuns = ({ out }: Flags) =>
  join(out === undefined || isStream(out) ? resolveInProject('graded') : dirname(out), 'runs');

/** Writes the files of a result. `say` puts it into words for a terminal. */
function delivered(
  report: Report,
  { format, out }: Flags,
  runsFolder: string,
  say: (color: boolean) => string,
): GradingOutcome {
  // The doubt of a failed test is in its verdict. Only Gradescope keeps what we print from students.
  for (const test of (format === 'gradescope' ? report : redactHiddenTests(report)).tests) {
    if (isPassed(test) && test.doubt !== undefined) {
      console.error(`For the instructor: ${test.doubt}`);
    }
  }
  write(report, 'html', join(runsFolder, 'index.html'));
  if (out !== undefined) write(report, format, out);
  if (format === 'classroom' && process.env.GITHUB_OUTPUT) {
    appendFileSync(process.env.GITHUB_OUTPUT, formatClassroomOutput(redactHiddenTests(report)));
  }
  const color = format === 'text' && process.stdout.isTTY && process.env.NO_COLOR === undefined;
  const text =
    out !== undefined || format === 'text' ? say(color) : reportFormats[format].write(report);
  return { text, ok: report.tests.length > 0 && report.tests.every(isPassed) };
}

function mustLoseNothing(out: string | undefined, runsFolder: string, ...inputs: string[]): void {
  if (out !== undefined) assertReplaceable(out, 'result', inputs);
  assertReplaceable(join(runsFolder, 'index.html'), 'result');
}

/** Nothing is written before the grading is over, because a result without points would look like a zero. */
function mustBeWritable(file: string): void {
  mkdirSync(dirname(file), { recursive: true });
  if (isStream(file)) return;
  accessSync(dirname(file), constants.W_OK);
  if (statSync(file, { throwIfNoEntry: false })?.isDirectory()) {
    throw new UsageError(`${file} is a folder. Without --all, --out names a file.`);
  }
}

const write = (report: Report, format: ReportFormatName, file: string): void =>
  writeAtomically(file, reportFormats[format].write(report));
