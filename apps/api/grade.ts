// The API's functions for grading: `grade` takes a trusted node, and `gradeFile` takes a file,
// which runs in the sandbox. Both grade against an assignment: a chapter, a list of Raft features,
// or a milestone of the capstone project. A grading is a list of stages, each of them an
// assignment. 'capstone' has a stage for each milestone, and everything else has a single stage.

import { resolve } from 'node:path';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { milestones } from '../../chapters/capstone/teaching/milestones.ts';
import { allowsNextStage, inStages } from '../../chapters/capstone/teaching/reached.ts';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { isFeatureName } from '../../chapters/teaching/features.ts';
import { featureNames } from '../../chapters/teaching/feature-names.ts';
import { resolveAssignmentPoints } from '../grader/course/points.ts';
import { findLoadedOwnChapter, loadOwnChapter } from '../own-chapter/load.ts';
import type { Property } from '../../lib/checks/property.ts';
import { assessNode } from '../../lib/grader/assess.ts';
import type { PassedRuns } from '../../lib/grader/judge/lookahead.ts';
import { Lookahead } from '../../lib/grader/judge/lookahead.ts';
import { Precheck } from '../../lib/grader/judge/precheck.ts';
import type { Solution } from '../../lib/trials/drivers/waiting-run.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import { assignPoints } from '../../lib/grader/report/manifest.ts';
import type { Report, Score, UnscoredResult } from '../../lib/grader/report/report.ts';
import {
  isPassed,
  markEstimate,
  redactHiddenTests,
  computeScore,
} from '../../lib/grader/report/report.ts';
import { formatTextReport } from '../../lib/grader/report/text.ts';
import { withErrorLocations } from '../../lib/student-code/own-frames.ts';
import type { Assignment } from '../../lib/chapter/assignment.ts';
import { parseChapterNumber } from '../../lib/chapter/files.ts';
import { listSafetyProperties } from '../../lib/chapter/rubric.ts';
import type { StateFor } from './states.ts';

/**
 * What to grade against: a chapter (`3`, `'voting'`, `'03-voting'`), features (`'figure-2'`,
 * `'figure-2,prevote'`), `'capstone'` or one of its milestones (`'capstone-elect'`), or the path of
 * your own chapter's folder (`'./21-witness'`), whose code then runs without a sandbox.
 */
export type Against = number | string;

export const capstone = 'capstone';

/**
 * Returns the assignment that a user means. The whole capstone means its last milestone, which
 * demands all that the others do. Throws if there is no such assignment.
 */
export function assignmentOf(against: Against): Assignment {
  const input = String(against);
  if (/[\\/]/.test(input)) return loadOwnChapter(input);

  // A number or a name never loads an own chapter, but finds one that was named by its path.
  const assignment =
    findChapterOrFeatures(input) ??
    milestones.findLast(({ name }) => input === name || input === capstone) ??
    findLoadedOwnChapter(input);
  if (assignment) return assignment;

  if (/^[2-9]\d(-|$)/.test(input)) {
    throw new Error(
      `The chapter '${input}' is not loaded. For a chapter of your own, give the path of its folder, such as './21-witness', or run the suite with \`raft-notebook test SUITE --chapter FOLDER\`.`,
    );
  }
  throw new Error(
    `Expected a chapter from 1 to ${chapters.length}, or a list of features (any of ${featureNames.join(',')}), but got '${input}'.`,
  );
}

function findChapterOrFeatures(input: string): Assignment | undefined {
  const chapter = chapters.find(({ name }) => {
    const nameWithoutNumber = name.slice('03-'.length);
    return parseChapterNumber(name) === Number(input) || [name, nameWithoutNumber].includes(input);
  });
  if (chapter) return assignmentNamed(chapter.name);

  // Both `figure-2, prevote` and `figure-2+prevote` are lists of features.
  const features = input.split(/\s*[,+]\s*/);
  return features.every(isFeatureName) ? assignmentNamed(features.join('+')) : undefined;
}

/** Returns the safety properties that a node must keep, for the `properties` option of a Run. */
export const properties = (against: Against): readonly Property[] =>
  listSafetyProperties(assignmentOf(against).rubric);

/** Returns the node of the reference solution. Throws for a handout, which has none. */
export function solution<Name extends Against>(against: Name): Solution<StateFor<Name>> {
  const { name, node, recorded } = assignmentOf(against);
  if (recorded) throw new Error(`This folder of ${name} is a handout, so it has no solution.`);
  return node;
}

export interface Grade extends Report, Score {
  /** Whether every test passed. */
  readonly ok: boolean;
  /** The report as the command prints it. */
  readonly text: string;
}

const toGrade = (report: Report): Grade => ({
  ...report,
  ...computeScore(report.tests),
  ok: report.tests.every(isPassed),
  text: formatTextReport(redactHiddenTests(report)),
});

const listStages = (against: Against) =>
  against === capstone ? milestones : [assignmentOf(against)];

/** Grades a node that you trust, in this process and without a sandbox. */
export function grade(node: RaftNode, against: Against, { seed = 1 } = {}): Grade {
  const stages = listStages(against);
  const tests = judgeStages(node, stages, seed);
  const report = { submission: 'the node', seed, tests, ...markEstimate(stages, tests) };

  // In the capstone, not every milestone that was judged counts.
  return toGrade(against === capstone ? inStages(stages, report) : report);
}

/** Judges the stages in order, as far as the node gets. Returns the tests of all stages. */
function judgeStages(node: RaftNode, stages: readonly Assignment[], seed: number) {
  const points = resolveAssignmentPoints(stages);
  const stageNames = stages.map(({ name }) => name);
  const results: UnscoredResult[] = [];
  const scoreResults = () => assignPoints(points, stageNames, results);
  const passedRuns: PassedRuns[] = [];

  for (const [position, stage] of stages.entries()) {
    const laterStages = stages.slice(position + 1);
    const judged = judgeStage(node, stage, { seed, laterStages, passedRuns });
    results.push(...judged.results);
    passedRuns.push(...judged.passedForLater);
    if (!allowsNextStage(stage, scoreResults())) break;
  }
  return scoreResults();
}

interface StageOptions {
  readonly seed: number;
  readonly laterStages: readonly Assignment[];
  /** The simulated runs that earlier stages have played, and that the node has passed. */
  readonly passedRuns: readonly PassedRuns[];
}

/**
 * Stages have many runs in common. To play each run once, the Precheck skips the runs that passed
 * in earlier stages, and the Lookahead notes the runs that later stages may skip.
 */
function judgeStage(node: RaftNode, stage: Assignment, options: StageOptions) {
  const { seed, laterStages, passedRuns } = options;
  const lookahead = new Lookahead(laterStages, seed);
  const passed = passedRuns.filter(({ assignment }) => assignment === stage.name);
  const precheck = new Precheck({ passed });

  // Play the runs. If skipping some may have changed the verdict, play them all.
  let assessment = assessNode(stage, node, seed, { precheck, lookahead });
  if (precheck.mayHaveChangedVerdict(assessment.verdict)) {
    assessment = assessNode(stage, node, seed);
  }

  // Find the cause of the worst failure. The errors of a `traced` node say where they were thrown.
  const { results } = assessment.explained({ traced: withErrorLocations(node) });

  // A trusted node has no limits on time or memory, so it has used none of them.
  const shareOfLimitsUsed = 0;
  return { results, passedForLater: lookahead.listPassedRuns(shareOfLimitsUsed) };
}

interface FileOptions {
  readonly seed?: number;
  /** The folder into which failing runs are written. */
  readonly runs?: string;
  /** The folder of a course, with its points, seed, and tests. */
  readonly course?: string;
}

/**
 * The paths that `gradeFile` was given. With them, `raft-notebook test` can tell whether a suite
 * has used its submission.
 */
export const gradedPaths = new Set<string>();

/**
 * Grades a file, a folder, or a zip file in the sandbox, as the command does. Failing runs are
 * written only if `runs` names a folder.
 */
export async function gradeFile(
  path: string,
  against: Against,
  { seed, runs: runsFolder, course: courseFolder }: FileOptions = {},
): Promise<Grade> {
  gradedPaths.add(resolve(path));
  const [{ gradeAndCloseSubmission }, { loadCourse }, { openSubmissionAtPath }, { Workers }] =
    await Promise.all([
      import('../grader/capstone.ts'),
      import('../grader/course/course.ts'),
      import('../grader/submission/submissions.ts'),
      import('../grader/jobs/workers.ts'),
    ]);

  const { withSurroundings } = await import('../grader/submission/sandbox-policy.ts');
  const gradersFolders = [courseFolder, runsFolder].filter((each) => each !== undefined);
  const scope = {
    chapters: listStages(against),
    isCapstone: against === capstone,
    privatePaths: [...withSurroundings(path), ...gradersFolders],
    gradersFolders,
  };
  const course = await loadCourse(courseFolder, scope.chapters, seed);
  const submission = await openSubmissionAtPath(path, scope);

  const workers = new Workers();
  const runs = runsFolder === undefined ? undefined : { folder: runsFolder };
  const options = { course, workers, seed: course.seed ?? 1, skipTypes: false, runs };
  const report = await gradeAndCloseSubmission(submission, scope, options).finally(() =>
    workers.stop(),
  );
  return toGrade(report);
}
