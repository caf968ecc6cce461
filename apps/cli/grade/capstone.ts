// The capstone on the command line: its stages, and what `grade` and `progress` say about it.

import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { isFlawless, isReached, nextOf } from '../../../chapters/capstone/teaching/reached.ts';
import {
  findBegunCapstoneFile,
  gradeCapstoneStages,
  listCapstoneStages,
} from '../../grader/capstone.ts';
import type { Course } from '../../grader/course/course.ts';
import { loadCourse } from '../../grader/course/course.ts';
import type { Workers } from '../../grader/jobs/workers.ts';
import { triageTypeErrors } from '../../../lib/grader/exercise-status.ts';
import type { TypeMistake } from '../../../lib/grader/sandbox/type-check.ts';
import { listGradedTests } from '../../../lib/grader/score/score.ts';
import type { Report, TestResult } from '../../../lib/grader/report/report.ts';
import {
  isPassed,
  redactHiddenTests,
  findMainFailure,
  formatScore,
} from '../../../lib/grader/report/report.ts';
import {
  quoteBehindBar,
  formatTestFailure,
  formatTextReport,
} from '../../../lib/grader/report/text.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { wrapToColumns } from '../../../lib/terminal/text.ts';
import {
  formatPageCommand,
  quoteForShell,
  formatCommand,
} from '../../../lib/terminal/format-command.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { resolveInProject } from '../common/project.ts';

/** What it is called on a command line, and its folder in a project. */
export const capstoneName = 'capstone';

/** Throws UsageError if the project has none. */
export function requireCapstoneFolder(): string {
  const folder = resolveInProject(capstoneName) || '.';
  if (existsSync(folder)) return folder;
  const project = quoteForShell(resolveInProject('') || '.');
  throw new UsageError(
    `There is no folder ${folder}. Add it with: ${formatCommand('init')} ${project}`,
  );
}

/** The milestones that were chosen, in order, or else all stages. */
export function selectCapstoneStages(
  chosen: readonly Assignment[],
  features: Assignment | undefined,
): readonly Assignment[] {
  if (chosen.length === 0) return listCapstoneStages(features);
  if (features) {
    throw new UsageError('--features adds a step to the whole capstone, not to one milestone.');
  }
  return milestones.filter((each) => chosen.includes(each));
}

export const listStageTests = ({ name }: Assignment, report: Report): TestResult[] =>
  redactHiddenTests(report).tests.filter(({ chapter }) => chapter === name);

/** A stage that is reached, and what has cost points in it. */
export function describeReachedStage(stage: Assignment, report: Report): string {
  if (isFlawless(stage, report.tests)) return `✓ ${stage.title}\n`;
  const tests = listStageTests(stage, report);
  const head = `✗ ${stage.title}: ${formatScore(tests)}. A test fails, but you can go on.`;
  return [head, ...quoteBehindBar(findMainFailure(tests)?.verdict ?? ''), ''].join('\n');
}

/** The first failure in a stage that is reached, if the verdict is about a later one. */
function sayEarlier(stages: readonly Assignment[], report: Report, color: boolean): string[] {
  const first = stages.find((stage) => !isFlawless(stage, report.tests));
  if (!first || first === nextOf(stages, report.tests)) return [];
  const main = findMainFailure(listStageTests(first, report));
  return main ? ['', formatTestFailure(main, color).trimEnd()] : [];
}

export const formatStageTitle = (stage: Assignment) =>
  milestones.includes(stage)
    ? `Milestone ${milestones.indexOf(stage) + 1}, ${stage.title}`
    : stage.title;

export const formatCapstoneLessonLine = () => `The lesson: ${formatPageCommand(capstoneName)}`;

/** What a stage asks for, and where to read about it. */
export const describeStageTask = (stage: Assignment) => [
  `${formatStageTitle(stage)}: ${stage.adds}`,
  `The names to use: ${formatPageCommand('figure-2')}`,
  formatCapstoneLessonLine(),
];

export const describeAllStagesPassed = (stages: readonly Assignment[], { submission }: Report) =>
  milestones.every((each) => stages.includes(each))
    ? `${submission} passes every milestone. Now run it as a database.`
    : `${submission} passes ${list(stages.map(({ title }) => title))}. No other milestone was checked.`;

/** The verdict on the stage to work on. */
function sayVerdict(stages: readonly Assignment[], report: Report, color: boolean): string {
  const { tests } = redactHiddenTests(report);
  const next = nextOf(stages, report.tests);
  const notes = [...new Set(tests.flatMap((test) => test.notes ?? []))];
  if (!next) {
    const done = describeAllStagesPassed(stages, report);
    return [
      '',
      ...notes.flatMap((note) => wrapToColumns(`Note: ${note}`, 80)),
      done,
      formatCapstoneLessonLine(),
      '',
    ].join('\n');
  }
  const own = tests.filter(({ chapter }) => chapter === next.name);
  const noted = own.find(({ status }) => status === 'failed') ?? own[0];
  const shown = tests.map((test) => ({
    ...test,
    notes: test === noted ? notes : [],
  }));
  const about = isReached(next, report.tests) ? 'the first test that fails, in' : 'the next step,';
  const [task = '', ...pages] = describeStageTask(next);
  const isFirstLine = !stages.some((stage) => isReached(stage, report.tests));
  return [
    ...sayEarlier(stages, report, color),
    ...(isFirstLine ? [] : ['', `What follows is about ${about} ${next.title}.`, '']),
    // The failure fills a small screen, so it comes last.
    ...wrapToColumns(task, 80),
    ...pages,
    '',
    formatTextReport({ ...report, tests: shown }, { color, only: next.name }).trimEnd(),
    '',
  ].join('\n');
}

/** The course's own tests decide nothing about a stage, so their failures are told apart. */
function sayCourseFailures(stages: readonly Assignment[], report: Report, color: boolean): string {
  const next = nextOf(stages, report.tests);
  const told = stages.filter((stage) => stage !== next && isReached(stage, report.tests));
  const ours = told.flatMap((stage) =>
    listGradedTests(stage).map(({ name }) => `${stage.name}/${name}`),
  );
  const tests = told
    .flatMap((stage) => listStageTests(stage, report))
    .filter((test) => !isPassed(test) && !ours.includes(test.id));
  if (tests.length === 0) return '';
  return `\nThese tests of the course fail:\n${formatTextReport({ ...report, tests }, { color })}`;
}

export const formatCapstoneReport = (
  stages: readonly Assignment[],
  report: Report,
  color: boolean,
): string =>
  stages
    .filter((stage) => isReached(stage, report.tests))
    .map((stage) => describeReachedStage(stage, report))
    .join('') +
  sayCourseFailures(stages, report, color) +
  sayVerdict(stages, report, color);

export const buildLocalCapstoneGrading = async (
  stages: readonly Assignment[],
  workers: Workers,
  course?: Course,
) => ({
  course: course ?? (await loadCourse(undefined, stages)),
  workers,
  runs: { folder: resolveInProject('graded/runs/capstone') },
  skipsSandbox: true,
});

/** A line for `progress`. Empty if there is no such folder. */
export async function checkCapstoneProgress(path: string, workers: Workers): Promise<string> {
  if (!existsSync(path)) return '';
  const argument =
    relative(path, resolveInProject(capstoneName)) === '' ? '' : ` ${quoteForShell(path)}`;
  const watch = `${formatCommand('watch')} ${capstoneName}${argument}`;
  if (findBegunCapstoneFile(path) === undefined) {
    return `Capstone: not begun. After chapter 8: ${watch}\n`;
  }
  let typeErrors: readonly TypeMistake[] = [];
  const { tests } = await gradeCapstoneStages({ path }, milestones, {
    ...(await buildLocalCapstoneGrading(milestones, workers)),
    seed: 1,
    skipTypes: false,
    onTypeErrors: (found) => (typeErrors = found),
  });
  const reached = milestones.filter((stage) => isReached(stage, tests));
  const next = nextOf(milestones, tests);
  const count = `Capstone: ${reached.length} of ${milestones.length} milestones`;
  const [typeError] = triageTypeErrors(typeErrors).blocking;
  if (!next && typeError) {
    return `${count}, but ${typeError.file}:${typeError.line} has a type error: ${watch}\n`;
  }
  if (!next) return `${count} ✓ solved\n`;
  return reached.includes(next)
    ? `Capstone: a test of "${next.title}" fails, with ${reached.length} of ${milestones.length} milestones reached: ${watch}\n`
    : `${count}. For "${next.title}": ${watch}\n`;
}
