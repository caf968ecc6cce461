// `raft-notebook progress`: shows how much of each chapter's exercise is done, and what to do next.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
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
import { countSurvived } from '../../lib/exercise/attack-progress.ts';
import { createSubcommand, UsageError } from '../../lib/terminal/flags.ts';
import { gradeSubmission } from '../grader/grade.ts';
import { loadCourse } from '../grader/course/course.ts';
import { tryInNextChapter } from '../grader/next-chapter.ts';
import { openSubmissionAtPath, exerciseTextOf } from '../grader/submission/submissions.ts';
import { Workers } from '../grader/jobs/workers.ts';

export const command = createSubcommand(
  'progress',
  'Shows how many rules of each exercise are written, how many attacks it survives, how many tests pass, and what to do next.',
)
  .argument('[folder]', 'the folder with your exercises')
  .action(async (folder: string = requireProjectPath('chapters')) => {
    // After an error, a thread that is left running would keep the command from ending.
    const workers = new Workers();
    await showProgress(folder, workers).finally(() => workers.stop());
  });

async function showProgress(folder: string, workers: Workers): Promise<void> {
  const inner = existsSync(join(folder, 'chapters')) ? join(folder, 'chapters') : folder;
  const fileOf = ({ name }: { readonly name: string }) => join(inner, name, 'exercise.ts');
  const present = chapters.filter((chapter) => existsSync(fileOf(chapter)));
  if (present.length === 0) {
    throw new UsageError(
      `There is no exercise in ${folder}. Expected files such as ${fileOf({ name: '03-voting' })}.`,
    );
  }
  const width = Math.max(...present.map(({ title }) => title.length));
  process.stdout.write(`${'chapter'.padEnd(width + 3)}   written   attacks  tests pass\n`);
  const course = await loadCourse(undefined, present);
  let unsolved: Chapter | undefined;
  for (const chapter of present) {
    const submission = await openSubmissionAtPath(fileOf(chapter), { chapters: [chapter] });
    const text = exerciseTextOf(submission, chapter);
    const { written, all } = countWrittenRules(chapter, text);
    const options = {
      course,
      workers,
      seed: 1,
      skipTypes: written === 0 && countTodos(text) > 0,
      runs: { folder: resolveInProject('graded/runs') },
      skipsSandbox: true,
    };
    const checked = await gradeWithDiagnostics({}, (told) =>
      gradeSubmission(submission, { ...options, ...told }),
    );
    const { tests } = checked.report;
    const attacks = collectAttackResults(checked.report);
    const passed = tests.filter(isPassed).length;
    const tested = { ...checked, text, attacks };
    const ahead =
      pickNextCheckingStage(collectExerciseFacts(tested, 'nextChapter')) &&
      nextChapterCheckFor(chapter);
    const nextChapterFailure = ahead && (await tryInNextChapter(ahead, submission, { workers }));
    const known = { ...tested, nextChapterFailure };
    const { kind, problem = findExerciseBlockingError(known)?.problem } = computeExerciseStatus(
      collectExerciseFacts(known),
    );
    const isSolved = kind === 'solved';
    if (!isSolved) unsolved ??= chapter;
    // A node can work without our names for its rules, as with a handwritten `step`. Then there is nothing to count.
    const hasOwnDesign = written < all && countTodos(text) === 0 && passed > 0;
    const cells = [
      `${parseChapterNumber(chapter.name)}`.padStart(2),
      chapter.title.padEnd(width),
      (hasOwnDesign ? '' : `${written} of ${all}`).padStart(9),
      (attacks.length > 0 ? `${countSurvived(attacks)} of ${attacks.length}` : '').padStart(9),
      `${passed} of ${tests.length}`.padStart(11),
      isSolved ? '✓ solved' : '',
    ];
    process.stdout.write(`${cells.join(' ').trimEnd()}\n`);
    if (problem) process.stdout.write(`   ✗ ${sanitizeLine(problem.says, 400)}\n`);
    else {
      for (const note of formatTypeNotes(triageTypeErrors(checked.typeErrors).notes, 1)) {
        process.stdout.write(`   Note: ${sanitizeLine(note, 400)}\n`);
      }
    }
  }
  const own = await checkCapstoneProgress(join(inner, '..', capstoneName), workers);
  if (own !== '') process.stdout.write(`\n${own}`);
  process.stdout.write(
    `\n${unsolved ? nextStep(unsolved, fileOf(unsolved)) : 'All chapters are solved.'}\n`,
  );
}

function nextStep(chapter: Chapter, file: string): string {
  const argument =
    file === resolveInProject(exerciseFile(chapter)) ? '' : ` ${quoteForShell(file)}`;
  return (
    `Next: ${formatCommand('watch')} ${parseChapterNumber(chapter.name)}${argument}\n` +
    `      and edit ${file}\n` +
    `The lesson: ${formatPageCommand(parseChapterNumber(chapter.name))}`
  );
}
