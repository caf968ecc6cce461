// `raft-notebook watch 3`: the verdict on a chapter's exercise, again each time you save it.

import { randomInt } from 'node:crypto';
import { existsSync, watch as watchFolder } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { chapters } from '../chapters/chapters.ts';
import { gapsOf, todosIn } from '../lib/exercise/gaps.ts';
import { writeText } from '../lib/report/text.ts';
import type { Report } from '../lib/report/report.ts';
import { counts, forStudent } from '../lib/report/report.ts';
import { bugFile, chapterNumber, exerciseFile } from '../lib/scenario/files.ts';
import type { Chapter } from '../lib/scenario/scenario.ts';
import { typed } from '../lib/terminal/typed.ts';
import { subcommand, UsageError } from '../lib/terminal/flags.ts';
import type { WatchFlags } from './capstone.ts';
import { capstone, watchCapstone } from './capstone.ts';
import { aboutChapter, chapterFrom, featuresFrom } from './choose-chapter.ts';
import { grade } from '../grading/grade.ts';
import { inProject, lessonAt, ownWork } from './project.ts';
import { courseAt } from '../grading/course.ts';
import { Refused } from '../grading/intake/items.ts';
import type { ProgramFlags } from '../grading/programs.ts';
import { commandsFrom, programAt } from '../grading/programs.ts';
import { emptySubmission, submissionAt, textIn, withOurRules } from '../grading/submissions.ts';
import { Workers } from '../grading/workers.ts';

export const command = subcommand(
  'watch',
  'Judges your exercise each time you save it, and says what to do next.',
)
  .argument('<chapter>', `${aboutChapter}, or ${capstone}`)
  .argument('[path]', "the exercise, if it is not the chapter's own, or the folder of a program")
  .option('--exec <command>', 'watch a program in any language, which this starts in the folder')
  .option('--build <command>', 'compile the program first')
  .option('--bug', "watch the chapter's bug.ts, a node with one mistake for you to find")
  .option('--once', 'check once and end, with exit code 0 if the exercise is solved and 1 if not')
  .option('--features <names>', "add extensions to the capstone's milestones", featuresFrom)
  .action((what: string, path: string | undefined, flags: WatchFlags) => {
    if (what === capstone) return watchCapstone(path, flags, onSave);
    if (flags.features) throw new UsageError(`--features can only be used with ${capstone}.`);
    return watchExercise(chapterFrom(what), path, flags);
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
  /** Grades what is saved now. */
  const gradeNow = async (seed: number) => {
    const finding = commands
      ? programAt(file, asked, commands, inProject('graded/.unpacked'))
      : submissionAt(file, asked).then((found) => (bug ? withOurRules(found) : found));
    const submission = await finding.catch((error: unknown) => {
      // An editor may remove the file for a moment while it saves.
      if (error instanceof Refused && !once) return emptySubmission(shown, asked, error.message);
      throw error;
    });
    const options = {
      course,
      workers,
      seed,
      runs: { folder: inProject('graded/runs') },
      isOwn: true,
    };
    const report = await grade({ ...submission, title: shown }, { ...options, skipTypes: false });
    return { report: forStudent(report), text: textIn(submission, chapter) };
  };
  let saves = 0;
  const check = async (seed = randomInt(1_000_000)): Promise<boolean> => {
    const mine = ++saves;
    const { report, text } = await gradeNow(seed);
    // Another save came first.
    if (mine !== saves) return false;
    const { isTTY } = process.stdout;
    if (isTTY && !once) process.stdout.write('\x1b[2J\x1b[3J\x1b[H');
    process.stdout.write(
      `${writeText(report, { color: isTTY })}${bug ? aboutBug(report) : nextStep(chapter, text, report)}\n`,
    );
    return todosIn(text).size === 0 && report.tests.every(counts);
  };
  const seed = randomInt(1_000_000);
  const isSolved = await check(seed);
  if (!once) {
    onSave(exec === undefined ? dirname(file) : file, () => void check());
    // Code is slow until it has run a few times. So this runs it again while you read.
    if (exec === undefined) await gradeNow(seed);
    return;
  }
  await workers.stop();
  process.exitCode = isSolved ? 0 : 1;
}

/** The files of a program, in any language, and not what a compiler makes of them. */
const isSource = (name: string) => /^[^.].*\.(?!class$|exe$|o$|pyc$)\w+$/.test(name);

/** An editor does several things in one save. After this time without one, it is done. */
const quietMs = 50;

/** Calls `saved` each time that a source file in this folder was saved. */
function onSave(folder: string, saved: () => void): void {
  let timer: NodeJS.Timeout | undefined;
  watchFolder(folder, (_, name) => {
    if (name !== null && !isSource(name)) return;
    clearTimeout(timer);
    timer = setTimeout(saved, quietMs);
  });
}

const aboutBug = ({ tests }: Report) =>
  tests.every(counts) ? 'You fixed the bug.' : 'Find the mistake, fix it, and save.';

/** The rule to fix or to write, and where to get a hint. If there is none, the next chapter. */
function nextStep(chapter: Chapter, text: string, { tests }: Report): string {
  const wrong = tests.find(({ finding }) => finding)?.finding?.rule;
  const [todo] = todosIn(text, chapter.hints);
  const next = chapters[chapters.indexOf(chapter) + 1];
  if (tests.every(counts) && !todo) {
    return next
      ? `Chapter ${chapterNumber(chapter.name)} is solved. Next: ${lessonAt(next)}`
      : 'All chapters are done.';
  }
  const rule = wrong ?? todo?.[0];
  const hasHint = gapsOf(chapter).some((gap) => gap.rule.name === rule);
  const write = !wrong && todo ? `Write ${todo[0]} (line ${todo[1]}). ` : '';
  return hasHint ? `${write}Hint: ${typed('hint')} ${chapterNumber(chapter.name)} ${rule}` : write;
}
