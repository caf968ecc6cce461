// The capstone on the command line: what `watch`, `grade`, and `progress` say about it.

import { randomInt } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { milestones } from '../chapters/capstone/milestones.ts';
import type { Reached } from '../grading/capstone.ts';
import { begunIn, gradeStages, stagesWith } from '../grading/capstone.ts';
import { courseAt } from '../grading/course.ts';
import type { ProgramFlags } from '../grading/programs.ts';
import { Workers } from '../grading/workers.ts';
import type { TestResult } from '../lib/report/report.ts';
import { counts, forStudent, mainFailureOf } from '../lib/report/report.ts';
import { writeText } from '../lib/report/text.ts';
import type { RuleInfo } from '../lib/rules/rule.ts';
import type { Assignment } from '../lib/scenario/assignment.ts';
import { ruleNamed } from '../lib/scenario/assignment.ts';
import { UsageError } from '../lib/terminal/flags.ts';
import { wrap } from '../lib/terminal/text.ts';
import { pageCommand, quoted, typed } from '../lib/terminal/typed.ts';
import { inProject } from './project.ts';
import { checkEachSave } from './saves.ts';
import type { Screen } from './watch-screen.ts';
import { plainScreen, stagedScreen } from './watch-screen.ts';

/** What it is called on a command line, and its folder in a project. */
export const capstone = 'capstone';

export const aboutUnsandboxed =
  'run a Python or Go program that is found in a submission, with all your rights';

/** Throws UsageError if the project has none. */
export function capstoneFolder(): string {
  const folder = inProject(capstone) || '.';
  if (existsSync(folder)) return folder;
  const project = quoted(inProject('') || '.');
  throw new UsageError(`There is no folder ${folder}. Add it with: ${typed('init')} ${project}`);
}

const sayPassed = ({ title }: Assignment) => `✓ ${title}\n`;

/** Says what a rule is, right below the last line that names it. */
function explaining({ name, says }: RuleInfo, details: string): string {
  const lines = details.split('\n');
  const naming = lines.findLastIndex((line) => line.split(' ').includes(name));
  const below = naming < 0 ? lines.length : naming + 1;
  return lines.toSpliced(below, 0, `What we call ${name} is this rule: ${says}`).join('\n');
}

/** The verdict on the last stage that was judged, and what to do next. */
function sayVerdict({ passed, next, report }: Reached, color: boolean): string {
  const { tests } = forStudent(report);
  const notes = [...new Set(tests.flatMap((test) => test.notes ?? []))];
  const lesson = `The lesson: ${pageCommand(capstone)}`;
  if (!next) {
    const done = `${report.submission} passes every milestone. Now run it as a database.`;
    return ['', ...notes.flatMap((note) => wrap(`Note: ${note}`, 80)), done, lesson, ''].join('\n');
  }
  const own: TestResult[] = tests
    .filter(({ chapter }) => chapter === next.name)
    .map((test, place) => ({ ...test, notes: place === 0 ? notes : [] }));
  // The verdict names one of our rules, which the student's program does not have.
  const main = mainFailureOf(own);
  const rule = ruleNamed(next, main?.finding?.rule);
  if (main && rule) own[own.indexOf(main)] = { ...main, details: explaining(rule, main.details) };
  const place = passed.length < milestones.length ? `Milestone ${passed.length + 1}, ` : '';
  return [
    ...(passed.length > 0 ? ['', `What follows is about the next step, ${next.title}.`, ''] : []),
    // The failure fills a small screen, so it comes last.
    ...wrap(`${place}${next.title}: ${next.adds}`, 80),
    `The names to use: ${pageCommand('figure-2')}`,
    lesson,
    '',
    writeText({ ...report, tests: own }, { color }).trimEnd(),
    '',
  ].join('\n');
}

/** A stage is passed without the course's own tests, so their failures are told apart. */
function sayCourseFailures({ passed, report }: Reached, color: boolean): string {
  const tests = forStudent(report).tests.filter(
    (test) => !counts(test) && passed.some(({ name }) => name === test.chapter),
  );
  if (tests.length === 0) return '';
  return `\nThese tests of the course fail:\n${writeText({ ...report, tests }, { color })}`;
}

export const sayReached = (reached: Reached, color: boolean): string =>
  reached.passed.map(sayPassed).join('') +
  sayCourseFailures(reached, color) +
  sayVerdict(reached, color);

const ownGrading = async (stages: readonly Assignment[], workers: Workers) => ({
  course: await courseAt(undefined, stages),
  workers,
  runs: { folder: inProject('graded/runs/capstone') },
  skipsSandbox: true,
});

export interface WatchFlags extends ProgramFlags {
  readonly features?: Assignment;
  readonly once?: true;
}

export async function watchCapstone(
  given: string | undefined,
  { features, once, ...flags }: WatchFlags,
): Promise<void> {
  const path = given ?? capstoneFolder();
  if (!existsSync(path)) throw new UsageError(`There is no file ${path}.`);
  const stages = stagesWith(features);
  // One thread for the types, and one for the runs.
  const workers = new Workers(2);
  const grading = await ownGrading(stages, workers);
  const check = async (screen: Screen): Promise<boolean> => {
    const seed = randomInt(1_000_000);
    const options = { ...grading, ...screen.following, seed, skipTypes: false };
    const reached = await gradeStages({ path, ...flags }, stages, options, (stage) =>
      screen.add(sayPassed(stage)),
    );
    screen.end(sayVerdict(reached, process.stdout.isTTY));
    return reached.next === undefined;
  };
  try {
    if (once) process.exitCode = (await check(plainScreen)) ? 0 : 1;
    else
      await checkEachSave(statSync(path).isDirectory() ? path : dirname(path), (signal) => {
        const screen = stagedScreen(path, signal);
        return () =>
          check(screen).catch((error: unknown) => {
            if (!(error instanceof UsageError)) throw error;
            // The next save may put it right, so the watch goes on.
            screen.end(`${error.message}\n`);
          });
      });
  } finally {
    await workers.stop();
  }
}

/** A line for `progress`. Empty if there is no such folder. */
export async function capstoneProgress(path: string, workers: Workers): Promise<string> {
  if (!existsSync(path)) return '';
  const argument = relative(path, inProject(capstone)) === '' ? '' : ` ${quoted(path)}`;
  const watch = `${typed('watch')} ${capstone}${argument}`;
  if (begunIn(path) === undefined) return `Capstone: not begun. After chapter 8: ${watch}\n`;
  const grading = { ...(await ownGrading(milestones, workers)), seed: 1, skipTypes: true };
  const { passed, next } = await gradeStages({ path }, milestones, grading);
  const count = `Capstone: ${passed.length} of ${milestones.length} milestones`;
  return next ? `${count}. For "${next.title}": ${watch}\n` : `${count} ✓ solved\n`;
}
