// `raft-notebook progress` grades each chapter's exercise, prints a table of the results, and says
// what to do next. The columns count the rules that the student has written, the attacks survived,
// and the tests passed.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gradedChapters } from '../../chapters/chapters.ts';
import { listEditedRuleFiles } from '../../lib/chapter/edited-rules.ts';
import { parseChapterNumber, exerciseFile } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { listGaps } from '../../lib/exercise/gaps.ts';
import {
  formatPageCommand,
  quoteForShell,
  formatCommand,
} from '../../lib/terminal/format-command.ts';
import { checkCapstoneProgress } from './grade/capstone.ts';
import { capstoneName } from './common/target.ts';
import { isUntouchedBlank } from './common/blank-checksums.ts';
import { resolveInProject, requireProjectPath } from './common/project.ts';
import type { ExerciseProgress } from './progress-grading.ts';
import { listOwnChapterCommands } from './watch/own-chapter.ts';
import { createSubcommand, UsageError } from '../../lib/terminal/flags.ts';
import type { Course } from '../grader/course/course.ts';
import { loadCourse } from '../grader/course/course.ts';
import { resolveAssignmentPoints } from '../grader/course/points.ts';
import { Workers } from '../grader/jobs/workers.ts';

/** The header row in `showProgress` is aligned with these widths. */
const columnWidths = { number: 2, written: 9, attacks: 9, tests: 11 };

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
    const progress = await checkExercise(chapter, exercisePath(chapter.name), course, workers);
    if (!progress.isSolved) firstUnsolved ??= chapter;
    process.stdout.write(`${formatRow(chapter, progress, titleWidth)}\n`);
    for (const remark of progress.remarks) process.stdout.write(`   ${remark}\n`);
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

async function checkExercise(
  chapter: Chapter,
  file: string,
  course: Course,
  workers: Workers,
): Promise<ExerciseProgress> {
  // A blank imports our own rules, so if those have been edited, only grading tells what it does.
  if (isUntouchedBlank(chapter, file) && listEditedRuleFiles().length === 0) {
    return buildBlankProgress(chapter, course);
  }

  const { gradeExercise } = await import('./progress-grading.ts');
  return gradeExercise(chapter, file, course, workers);
}

/** Returns what grading a blank would find: it survives no attack, and passes no test. */
function buildBlankProgress(chapter: Chapter, course: Course): ExerciseProgress {
  const pointsByTest = resolveAssignmentPoints([chapter], course.points).chapters.get(chapter.name);
  return {
    isSolved: false,
    hasTodos: true,
    rules: { written: 0, all: listGaps(chapter).length },
    attacks: { survived: 0, all: chapter.attacks?.length ?? 0 },
    tests: { passed: 0, all: pointsByTest?.size ?? 0 },
    remarks: [],
  };
}

function formatRow(chapter: Chapter, progress: ExerciseProgress, titleWidth: number): string {
  const { rules, hasTodos, attacks, tests, isSolved } = progress;

  // A node can work without our names for its rules, for example with a handwritten `step`. Then
  // there are no rules to count.
  const hasCustomDesign = rules.written < rules.all && !hasTodos && tests.passed > 0;
  const writtenCell = hasCustomDesign ? '' : `${rules.written} of ${rules.all}`;
  const attacksCell = attacks.all > 0 ? `${attacks.survived} of ${attacks.all}` : '';

  const cells = [
    `${parseChapterNumber(chapter.name)}`.padStart(columnWidths.number),
    chapter.title.padEnd(titleWidth),
    writtenCell.padStart(columnWidths.written),
    attacksCell.padStart(columnWidths.attacks),
    `${tests.passed} of ${tests.all}`.padStart(columnWidths.tests),
    isSolved ? '✓ solved' : '',
  ];
  return cells.join(' ').trimEnd();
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
