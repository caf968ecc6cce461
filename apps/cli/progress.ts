// `raft-notebook progress` grades each chapter's exercise, prints a table of the results, and says
// what to do next. The columns count the rules that the student has written, the attacks survived
// (scripted runs that each expose a mistake in one rule), and the tests passed.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gradedChapters } from '../../chapters/chapters.ts';
import { nextChapterCheckFor } from '../../chapters/teaching/exercises/next-chapter.ts';
import { countWrittenRules, countTodos } from '../../lib/exercise/gaps.ts';
import { formatTypeNotes } from '../../lib/grader/report/type-notes.ts';
import {
  pickNextCheckingStage,
  computeExerciseStatus,
  triageTypeErrors,
} from '../../lib/grader/exercise-status.ts';
import { sanitizeLine } from '../../lib/grader/report/sanitize.ts';
import { isPassed } from '../../lib/grader/report/report.ts';
import { parseChapterNumber, exerciseFile } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import {
  formatPageCommand,
  quoteForShell,
  formatCommand,
} from '../../lib/terminal/format-command.ts';
import { capstoneName, checkCapstoneProgress } from './grade/capstone.ts';
import { resolveInProject, requireProjectPath } from './common/project.ts';
import { gradeWithDiagnostics } from './watch/answer.ts';
import { collectAttackResults } from './watch/attacks.ts';
import { findExerciseBlockingError, collectExerciseFacts } from './watch/exercise.ts';
import { listOwnChapterCommands } from './watch/own-chapter.ts';
import { countSurvived } from '../../lib/exercise/attack-progress.ts';
import { createSubcommand, UsageError } from '../../lib/terminal/flags.ts';
import { gradeSubmission } from '../grader/grade.ts';
import { loadCourse } from '../grader/course/course.ts';
import { tryInNextChapter } from '../grader/next-chapter.ts';
import { openSubmissionAtPath, exerciseTextOf } from '../grader/submission/submissions.ts';
import { Workers } from '../grader/jobs/workers.ts';

/** The header row in `showProgress` is aligned with these widths. */
const columnWidths = { number: 2, written: 9, attacks: 9, tests: 11 };
const maxMessageLength = 400;

type Course = Awaited<ReturnType<typeof loadCourse>>;
type ExerciseProgress = Awaited<ReturnType<typeof gradeExercise>>;

export const command = createSubcommand(
  'progress',
  'Shows your progress on each exercise, and what to do next. It counts the rules that you have written, the attacks that your node survives, and the tests that pass. An attack is a run that is designed to expose a mistake in one rule.',
)
  .argument('[folder]', 'the folder with your exercises')
  .action(async (folder: string = requireProjectPath('chapters')) => {
    // After an error, a thread that is left running would keep the command from ending.
    const workers = new Workers();
    await showProgress(folder, workers).finally(() => workers.stop());
  });

/** `folder` is a project, or the `chapters` folder in it. */
async function showProgress(folder: string, workers: Workers): Promise<void> {
  const chaptersFolder = existsSync(join(folder, 'chapters')) ? join(folder, 'chapters') : folder;
  const exercisePath = (chapterName: string) => join(chaptersFolder, chapterName, 'exercise.ts');
  const chapters = gradedChapters.filter(({ name }) => existsSync(exercisePath(name)));

  const ownCommands = listOwnChapterCommands(chaptersFolder);
  if (ownCommands.length > 0) {
    const lines = [
      "`progress` doesn't cover your instructor's chapter. To check it:",
      ...ownCommands,
    ];
    process.stdout.write(`${lines.join('\n  ')}\n`);
    if (chapters.length === 0) return;
    process.stdout.write('\n');
  }

  if (chapters.length === 0) {
    throw new UsageError(
      `No exercises were found in ${folder}. Expected files such as ${exercisePath('03-voting')}.`,
    );
  }

  const titleWidth = Math.max(...chapters.map(({ title }) => title.length));
  const chapterHeading = 'chapter'.padEnd(columnWidths.number + 1 + titleWidth);
  process.stdout.write(`${chapterHeading}   written   attacks  tests pass\n`);

  const course = await loadCourse(undefined, chapters);
  let firstUnsolved: Chapter | undefined;
  for (const chapter of chapters) {
    const progress = await gradeExercise(chapter, exercisePath(chapter.name), course, workers);
    if (!progress.isSolved) firstUnsolved ??= chapter;
    process.stdout.write(`${formatRow(chapter, progress, titleWidth)}\n`);
    printProblemOrNotes(progress);
  }

  // The capstone is the final project. Its text is empty if there is nothing to report.
  const capstoneFolder = join(chaptersFolder, '..', capstoneName);
  const capstoneProgress = await checkCapstoneProgress(capstoneFolder, workers);
  if (capstoneProgress !== '') process.stdout.write(`\n${capstoneProgress}`);

  const advice = firstUnsolved
    ? describeNextStep(firstUnsolved, exercisePath(firstUnsolved.name))
    : `All chapters${ownCommands.length > 0 ? ' in this table' : ''} are solved.`;
  process.stdout.write(`\n${advice}\n`);
}

async function gradeExercise(chapter: Chapter, file: string, course: Course, workers: Workers) {
  const submission = await openSubmissionAtPath(file, { chapters: [chapter] });
  const text = exerciseTextOf(submission, chapter);
  const ruleCounts = countWrittenRules(chapter, text);
  const hasTodos = countTodos(text) > 0;

  // The type check is skipped for an exercise that the student hasn't begun.
  const isUnstarted = ruleCounts.written === 0 && hasTodos;
  const options = {
    course,
    workers,
    seed: 1,
    skipTypes: isUnstarted,
    runs: { folder: resolveInProject('graded/runs') },
    skipsSandbox: true,
  };
  const graded = await gradeWithDiagnostics({}, (listener) =>
    gradeSubmission(submission, { ...options, ...listener }),
  );
  const { report, typeErrors } = graded;
  const attacks = collectAttackResults(report);
  const findings = { ...graded, text, attacks };

  // Some exercises count as solved only if they also work inside the next chapter's node. That last
  // stage is due only if the exercise is complete and has shown no fault so far.
  const remainingStage = 'nextChapter';
  const isDue = pickNextCheckingStage(collectExerciseFacts(findings, remainingStage)) !== undefined;
  const nextChapterCheck = isDue ? nextChapterCheckFor(chapter) : undefined;
  const nextChapterFailure =
    nextChapterCheck && (await tryInNextChapter(nextChapterCheck, submission, { workers }));

  const allFindings = { ...findings, nextChapterFailure };
  const status = computeExerciseStatus(collectExerciseFacts(allFindings));
  return {
    isSolved: status.kind === 'solved',
    // The status has no `problem` for a compiler error, so that error is looked up separately.
    problem: status.problem ?? findExerciseBlockingError(allFindings)?.problem,
    ruleCounts,
    hasTodos,
    attacks,
    tests: report.tests,
    typeErrors,
  };
}

function formatRow(chapter: Chapter, progress: ExerciseProgress, titleWidth: number): string {
  const { ruleCounts, hasTodos, attacks, tests, isSolved } = progress;
  const passedCount = tests.filter(isPassed).length;

  // A node can work without our names for its rules, for example with a handwritten `step`. Then
  // there are no rules to count.
  const hasCustomDesign = ruleCounts.written < ruleCounts.all && !hasTodos && passedCount > 0;
  const writtenCell = hasCustomDesign ? '' : `${ruleCounts.written} of ${ruleCounts.all}`;
  const attacksCell = attacks.length > 0 ? `${countSurvived(attacks)} of ${attacks.length}` : '';

  const cells = [
    `${parseChapterNumber(chapter.name)}`.padStart(columnWidths.number),
    chapter.title.padEnd(titleWidth),
    writtenCell.padStart(columnWidths.written),
    attacksCell.padStart(columnWidths.attacks),
    `${passedCount} of ${tests.length}`.padStart(columnWidths.tests),
    isSolved ? '✓ solved' : '',
  ];
  return cells.join(' ').trimEnd();
}

function printProblemOrNotes({ problem, typeErrors }: ExerciseProgress): void {
  if (problem) {
    process.stdout.write(`   ✗ ${sanitizeLine(problem.says, maxMessageLength)}\n`);
    return;
  }

  const maxErrorsShown = 1;
  for (const note of formatTypeNotes(triageTypeErrors(typeErrors).notes, maxErrorsShown)) {
    process.stdout.write(`   Note: ${sanitizeLine(note, maxMessageLength)}\n`);
  }
}

function describeNextStep(chapter: Chapter, file: string): string {
  const number = parseChapterNumber(chapter.name);
  const isDefaultFile = file === resolveInProject(exerciseFile(chapter));
  const fileArgument = isDefaultFile ? '' : ` ${quoteForShell(file)}`;
  return (
    `Next: ${formatCommand('watch')} ${number}${fileArgument}\n` +
    `      and edit ${file}\n` +
    `The lesson: ${formatPageCommand(number)}`
  );
}
