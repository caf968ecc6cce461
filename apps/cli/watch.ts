// `raft-notebook watch 3`: the verdict on a chapter's exercise, again each time you save it.

import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { sayUnchecked } from '../../chapters/unchecked.ts';
import { gapsOf, listsRules, todosIn, whyMoreGaps } from '../../lib/exercise/gaps.ts';
import type { TriedStep } from '../../lib/exercise/steps.ts';
import { brokenIn } from '../../lib/exercise/steps.ts';
import { writeText } from '../../lib/grader/report/text.ts';
import type { Report } from '../../lib/grader/report/report.ts';
import { counts, forStudent } from '../../lib/grader/report/report.ts';
import { bugFile, chapterNumber, exerciseFile } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { wrap } from '../../lib/terminal/text.ts';
import { pageCommand, typed } from '../../lib/terminal/typed.ts';
import { subcommand, UsageError } from '../../lib/terminal/flags.ts';
import type { WatchFlags } from './capstone.ts';
import { capstone, watchCapstone } from './capstone.ts';
import { aboutChapter, gradedChapterFrom, featuresFrom } from './choose-chapter.ts';
import { grade } from '../grader/grade.ts';
import { inProject, ownWork } from './project.ts';
import { checkEachSave } from './saves.ts';
import { stepLines } from './steps.ts';
import { stepsIn } from '../grader/own-runs.ts';
import type { Screen } from './watch-screen.ts';
import { plainScreen, stagedScreen } from './watch-screen.ts';
import { courseAt } from '../grader/course.ts';
import { Refused } from '../grader/intake/items.ts';
import type { ProgramFlags } from '../grader/programs.ts';
import { commandsFrom, programAt } from '../grader/programs.ts';
import { singleFileAt } from '../grader/single-file.ts';
import { emptySubmission, submissionAt, textIn, withOurRules } from '../grader/submissions.ts';
import { Workers } from '../grader/workers.ts';

export const command = subcommand(
  'watch',
  'Judges your exercise each time you save it, and says what to do next.',
)
  .argument('<chapter>', `${aboutChapter}, or ${capstone}`)
  .argument(
    '[path]',
    "the exercise, if it is not the chapter's own, the folder of a program, or one milestone of the capstone",
  )
  .option('--exec <command>', 'watch a program in any language, which this starts in the folder')
  .option('--build <command>', 'compile the program first')
  .option('--bug', "watch the chapter's bug.ts, a node with one mistake for you to find")
  .option('--once', 'check once and end, with exit code 0 if the exercise is solved and 1 if not')
  .option('--features <names>', "add extensions to the capstone's milestones", featuresFrom)
  .action((what: string, path: string | undefined, flags: WatchFlags) => {
    if (what === capstone) return watchCapstone(path, flags);
    if (flags.features) throw new UsageError(`--features can only be used with ${capstone}.`);
    return watchExercise(gradedChapterFrom(what), path, flags);
  });

async function watchExercise(
  chapter: Chapter,
  path: string | undefined,
  flags: ProgramFlags & { readonly once?: true; readonly bug?: true },
): Promise<void> {
  const { once, exec, bug } = flags;
  const given =
    path ?? (exec === undefined ? ownWork((bug ? bugFile : exerciseFile)(chapter)) : '.');
  const file = resolve(given);
  if (!existsSync(file)) throw new UsageError(`There is no file ${given}.`);
  const asked = { chapters: [chapter] };
  const commands = commandsFrom(flags, asked);
  const course = await courseAt(undefined, [chapter]);
  const shown = path ?? exec ?? given;
  // One thread for the types, and one for the runs.
  const workers = new Workers(2);
  /** Grades what is saved now. Returns whether it is solved. */
  const check = async (screen: Screen): Promise<boolean> => {
    const finding = commands
      ? programAt(file, asked, commands, inProject('graded/.unpacked'))
      : submissionAt(file, asked).then((found) => (bug ? withOurRules(found) : found));
    const submission = await finding.catch((error: unknown) => {
      // An editor may remove the file for a moment while it saves.
      if (error instanceof Refused && !once) return emptySubmission(shown, asked, error.message);
      throw error;
    });
    const grading = {
      ...screen.following,
      course,
      workers,
      seed: randomInt(1_000_000),
      runs: { folder: inProject('graded/runs'), program: singleFileAt(file, submission, flags) },
      skipsSandbox: true,
      skipTypes: false,
    };
    const report = forStudent(await grade({ ...submission, title: shown }, grading));
    const text = textIn(submission, chapter);
    const tried = bug ? [] : await stepsIn(submission, chapter);
    const next = bug ? aboutBug(report) : nextStep(chapter, text, report, tried);
    const steps = stepLines(tried);
    const notes = bug ? [] : notesOn(chapter, text, report).flatMap((note) => wrap(note, 80));
    screen.end(
      `${writeText(report, { color: process.stdout.isTTY })}${steps && `\n${steps}\n`}${[...notes, next].join('\n')}\n`,
    );
    return todosIn(text).size === 0 && report.tests.every(counts);
  };
  try {
    if (once) process.exitCode = (await check(plainScreen)) ? 0 : 1;
    else
      await checkEachSave(exec === undefined ? dirname(file) : file, (signal) => {
        const screen = stagedScreen(shown, signal);
        return () => check(screen);
      });
  } finally {
    await workers.stop();
  }
}

const aboutBug = ({ tests }: Report) =>
  tests.every(counts) ? 'You fixed the bug.' : 'Find the mistake, fix it, and save.';

/** While rules are left, why there are more than in the lesson. Once every test passes, what that leaves open. */
function notesOn(chapter: Chapter, text: string, { tests }: Report): string[] {
  if (todosIn(text).size > 0) {
    const why = whyMoreGaps(chapter, text);
    return why === undefined ? [] : [why];
  }
  if (!tests.every(counts) || !listsRules(text)) return [];
  return sayUnchecked(
    chapter.name,
    gapsOf(chapter, text).map(({ rule }) => rule.name),
  );
}

/** The rule to fix or to write, and where to get a hint. If there is none, the next chapter. */
function nextStep(
  chapter: Chapter,
  text: string,
  { tests }: Report,
  steps: readonly TriedStep[],
): string {
  const wrong = tests.find(({ finding }) => finding)?.finding?.rule;
  const [todo] = todosIn(text, chapter);
  const next = chapters[chapters.indexOf(chapter) + 1];
  const isPassed = tests.every(counts) && !todo;
  const broken = brokenIn(steps);
  if (broken && wrong === undefined) {
    const [only = '', ...others] = broken.step.rules;
    const hint = `${typed('hint')} ${chapterNumber(chapter.name)} ${others.length > 0 ? '' : only}`;
    return `${isPassed ? 'Every test passes, but step' : 'Step'} ${broken.number} does not work yet. Hint: ${hint.trimEnd()}`;
  }
  if (isPassed) {
    if (!next) return 'All chapters are done.';
    const number = chapterNumber(next.name);
    return [
      `Chapter ${chapterNumber(chapter.name)} is solved. Next: chapter ${number}, ${next.title}.`,
      `  The lesson:   ${pageCommand(number)}`,
      `  The exercise: ${typed('watch')} ${number}`,
    ].join('\n');
  }
  // What a run makes of such a line would send a student looking for a mistake about Raft.
  if (wrong !== undefined && tests.some(({ hasTypeError }) => hasTypeError))
    return 'Fix the type error above first. The run may fail only because of it.';
  const rule = wrong ?? todo?.[0];
  const hasHint = rule !== undefined && rule in chapter.hints;
  const write = !wrong && todo ? `Write ${todo[0]} (line ${todo[1]}). ` : '';
  return hasHint ? `${write}Hint: ${typed('hint')} ${chapterNumber(chapter.name)} ${rule}` : write;
}
