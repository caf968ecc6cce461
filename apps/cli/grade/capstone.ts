// What `grade`, `progress`, and `watch` say about the capstone, the Raft that a student writes from
// scratch. It is graded in "stages": the milestones, and then any extensions that were chosen.
// A stage is "reached" if its safety test passes, which lets the student go on to the next stage,
// and "flawless" if all of our tests pass. `nextOf` gives the stage to work on: the first that is
// not reached, or else the first that is not flawless.

import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { isFlawless, isReached, nextOf } from '../../../chapters/capstone/teaching/reached.ts';
import { milestoneNames } from '../../../chapters/teaching/feature-names.ts';
import { gradeCapstoneStages, listCapstoneStages } from '../../grader/capstone.ts';
import type { Course } from '../../grader/course/course.ts';
import { loadCourse } from '../../grader/course/course.ts';
import { findBegunCapstoneFile } from '../../grader/submission/begun-capstone.ts';
import type { Workers } from '../../grader/jobs/workers.ts';
import { triageTypeErrors } from '../../../lib/grader/exercise-status.ts';
import type { TypeMistake } from '../../../lib/type-check/type-check.ts';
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
import { saveCurrentMilestone } from '../common/current-milestone.ts';
import { resolveInProject } from '../common/project.ts';
import { capstoneName } from '../common/target.ts';

const textColumns = 80;

/** Throws UsageError if the project has no folder for the capstone. */
export function requireCapstoneFolder(): string {
  // `resolveInProject` gives a relative path, which is '' for the current folder.
  const folder = resolveInProject(capstoneName) || '.';
  if (existsSync(folder)) return folder;

  const project = quoteForShell(resolveInProject('') || '.');
  throw new UsageError(
    `The folder ${folder} does not exist. To create it, run:\n  ${formatCommand('init')} ${project}`,
  );
}

/** True for the project's capstone folder, and for anything directly in it. */
export function isInProjectCapstone(path: string): boolean {
  if (!existsSync(path)) return false;

  const capstoneFolder = resolve(resolveInProject(capstoneName));
  return resolve(path) === capstoneFolder || dirname(resolve(path)) === capstoneFolder;
}

/** Returns the milestones with these `milestoneNames` in their order, or all stages for none. */
export function selectCapstoneStages(
  chosen: readonly string[],
  features: Assignment | undefined,
): readonly Assignment[] {
  if (chosen.length === 0) return listCapstoneStages(features);
  if (features) {
    throw new UsageError(
      '`--features` adds a stage to the whole capstone, so it cannot be used with a single milestone. Leave out either `--features` or the milestone.',
    );
  }
  return milestones.filter(({ name }) => chosen.some((each) => name === `${capstoneName}-${each}`));
}

/** Notes the milestone to work on, for `run` and `hint`. A partial check can't tell. */
export function rememberMilestone(stages: readonly Assignment[], { tests }: Report): void {
  if (!milestones.every((each) => stages.includes(each))) return;

  const next = nextOf(milestones, tests);
  saveCurrentMilestone(next && milestoneNames[milestones.indexOf(next)]);
}

export const listStageTests = ({ name }: Assignment, report: Report): TestResult[] =>
  redactHiddenTests(report).tests.filter(({ chapter }) => chapter === name);

/** Returns a line for a stage that is reached, followed by what has cost points in it. */
export function describeReachedStage(stage: Assignment, report: Report): string {
  if (isFlawless(stage, report.tests)) return `✓ ${stage.title}\n`;

  const tests = listStageTests(stage, report);
  const heading = `✗ ${stage.title}: ${formatScore(tests)}. A test fails, but you can move on.`;
  const verdict = findMainFailure(tests)?.verdict ?? '';
  return [heading, ...quoteBehindBar(verdict), ''].join('\n');
}

/** Returns a line for any stage. Below the lines, the report explains the stage to work on. */
function describeStage(stage: Assignment, report: Report): string {
  if (isReached(stage, report.tests)) return describeReachedStage(stage, report);

  const tests = listStageTests(stage, report);
  const isCounted = tests.some(({ status }) => status !== 'missing');
  return isCounted
    ? `✗ ${stage.title}: ${formatScore(tests)}. Not reached yet.\n`
    : `? ${stage.title}: ${formatScore(tests)}. Not counted yet.\n`;
}

export const formatStageTitle = (stage: Assignment) =>
  milestones.includes(stage)
    ? `Milestone ${milestones.indexOf(stage) + 1}, ${stage.title}`
    : stage.title;

export const formatCapstoneLessonLine = () => `The lesson: ${formatPageCommand(capstoneName)}`;

/** Returns a line with what a stage asks for, and then lines that say where to read about it. */
export const describeStageTask = (stage: Assignment) => [
  `${formatStageTitle(stage)}: ${stage.adds}`,
  `Message and field names: ${formatPageCommand('figure-2')}`,
  formatCapstoneLessonLine(),
];

export function describeAllStagesPassed(
  stages: readonly Assignment[],
  { submission }: Report,
): string {
  if (milestones.every((each) => stages.includes(each))) {
    return `${submission} passes every milestone. Now run it as a database.`;
  }
  const titles = list(stages.map(({ title }) => title));
  return `${submission} passes ${titles}. No other milestone was checked.`;
}

/** Formats the output of `grade capstone`: a line for each stage, and what to do next. */
export function formatCapstoneReport(
  stages: readonly Assignment[],
  report: Report,
  color: boolean,
): string {
  const reached = stages.filter((stage) => isReached(stage, report.tests));
  const next = nextOf(stages, report.tests);
  const otherReached = reached.filter((stage) => stage !== next);

  return [
    ...stages.map((stage) => describeStage(stage, report)),
    describeCourseFailures(otherReached, report, color),
    next ? describeNextStage(next, stages, report, color) : describeSuccess(stages, report),
  ].join('');
}

/** The tests that a teacher adds decide nothing about a stage, so they are listed apart. */
function describeCourseFailures(
  stages: readonly Assignment[],
  report: Report,
  color: boolean,
): string {
  const builtInTestIds = stages.flatMap((stage) =>
    listGradedTests(stage).map(({ name }) => `${stage.name}/${name}`),
  );
  const tests = stages
    .flatMap((stage) => listStageTests(stage, report))
    .filter((test) => !isPassed(test) && !builtInTestIds.includes(test.id));
  if (tests.length === 0) return '';

  return `\nThe following course tests fail:\n${formatTextReport({ ...report, tests }, { color })}`;
}

function describeSuccess(stages: readonly Assignment[], report: Report): string {
  const notes = listDistinctNotes(redactHiddenTests(report).tests);
  return [
    '',
    ...notes.flatMap((note) => wrapToColumns(`Note: ${note}`, textColumns)),
    describeAllStagesPassed(stages, report),
    formatCapstoneLessonLine(),
    '',
  ].join('\n');
}

/** Describes the stage to work on: its task, and then its failure. */
function describeNextStage(
  next: Assignment,
  stages: readonly Assignment[],
  report: Report,
  color: boolean,
): string {
  const lines = describeEarlierFailure(next, stages, report, color);

  lines.push('');

  // A stage that is graded alone need not be the next step, because an earlier one may fail.
  if (stages.length > 1) {
    const subject = isReached(next, report.tests) ? 'the first failing test in' : 'the next step,';
    lines.push(`The rest of this report is about ${subject} ${next.title}.`, '');
  }

  const [task = '', ...references] = describeStageTask(next);
  lines.push(...wrapToColumns(task, textColumns), ...references, '');

  // The failure fills a small screen, so it comes last.
  const tests = moveNotesToStage(next, redactHiddenTests(report).tests);
  lines.push(formatTextReport({ ...report, tests }, { color, only: next.name }).trimEnd(), '');
  return lines.join('\n');
}

/** Explains the first failure in a reached stage, if the stage to work on is a later one. */
function describeEarlierFailure(
  next: Assignment,
  stages: readonly Assignment[],
  report: Report,
  color: boolean,
): string[] {
  const firstFlawed = stages.find((stage) => !isFlawless(stage, report.tests));
  if (!firstFlawed || firstFlawed === next) return [];

  const failure = findMainFailure(listStageTests(firstFlawed, report));
  return failure ? ['', formatTestFailure(failure, color).trimEnd()] : [];
}

/**
 * Only this stage's tests are printed, so the notes of all stages, such as type errors, move to its
 * first failed test, or to its first test if none has failed.
 */
function moveNotesToStage(stage: Assignment, tests: readonly TestResult[]): TestResult[] {
  const notes = listDistinctNotes(tests);
  const stageTests = tests.filter(({ chapter }) => chapter === stage.name);
  const recipient = stageTests.find(({ status }) => status === 'failed') ?? stageTests[0];
  return tests.map((test) => ({ ...test, notes: test === recipient ? notes : [] }));
}

function listDistinctNotes(tests: readonly TestResult[]): string[] {
  return [...new Set(tests.flatMap((test) => test.notes ?? []))];
}

/** Builds the options with which `watch` and `progress` grade a capstone, without a sandbox. */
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

/** Grades the capstone, and returns a line for `progress`, or '' if the folder doesn't exist. */
export async function checkCapstoneProgress(path: string, workers: Workers): Promise<string> {
  if (!existsSync(path)) return '';

  const isDefaultFolder = relative(path, resolveInProject(capstoneName)) === '';
  const pathArgument = isDefaultFolder ? '' : ` ${quoteForShell(path)}`;
  const watchCommand = `${formatCommand('watch')} ${capstoneName}${pathArgument}`;
  if (findBegunCapstoneFile(path) === undefined) {
    return `Capstone: not started. After chapter 8, run: ${watchCommand}\n`;
  }

  let typeErrors: readonly TypeMistake[] = [];
  const report = await gradeCapstoneStages({ path }, milestones, {
    ...(await buildLocalCapstoneGrading(milestones, workers)),
    seed: 1,
    skipTypes: false,
    onTypeErrors(errors) {
      typeErrors = errors;
    },
  });

  if (isDefaultFolder) rememberMilestone(milestones, report);

  const { tests } = report;
  const reached = milestones.filter((stage) => isReached(stage, tests));
  const count = `${reached.length} of ${milestones.length} milestones`;
  const next = nextOf(milestones, tests);
  if (next && reached.includes(next)) {
    return `Capstone: ${count} reached, but a test in "${next.title}" fails. To see why, run:\n  ${watchCommand}\n`;
  }
  if (next) return `Capstone: ${count}. To work on "${next.title}", run:\n  ${watchCommand}\n`;

  // All tests pass, but a serious ("blocking") type error keeps the capstone from being solved.
  const [typeError] = triageTypeErrors(typeErrors).blocking;
  if (typeError) {
    return `Capstone: ${count}, but ${typeError.file}:${typeError.line} has a type error. To see it, run:\n  ${watchCommand}\n`;
  }
  return `Capstone: ${count} ✓ solved\n`;
}
