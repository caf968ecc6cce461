// Judges a node or a file from a program, by a chapter or by features.

import { resolve } from 'node:path';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { milestones } from '../../chapters/capstone/teaching/milestones.ts';
import { inStages, isReached } from '../../chapters/capstone/teaching/reached.ts';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { isFeatureName } from '../../chapters/teaching/features.ts';
import { featureNames } from '../../chapters/teaching/feature-names.ts';
import { resolveAssignmentPoints } from '../grader/course/points.ts';
import type { Property } from '../../lib/checks/property.ts';
import { assessNode } from '../../lib/grader/assess.ts';
import type { PassedRuns } from '../../lib/grader/judge/lookahead.ts';
import { Lookahead } from '../../lib/grader/judge/lookahead.ts';
import { Precheck } from '../../lib/grader/judge/precheck.ts';
import type { Solution } from '../../lib/trials/drivers/waiting-run.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import type { UnscoredResult } from '../../lib/grader/report/manifest.ts';
import { assignPoints } from '../../lib/grader/report/manifest.ts';
import type { Report, Score } from '../../lib/grader/report/report.ts';
import { isPassed, redactHiddenTests, computeScore } from '../../lib/grader/report/report.ts';
import { formatTextReport } from '../../lib/grader/report/text.ts';
import { withErrorLocations } from '../../lib/grader/sandbox/own-frames.ts';
import type { Assignment } from '../../lib/chapter/assignment.ts';
import { parseChapterNumber } from '../../lib/chapter/files.ts';
import { listSafetyProperties } from '../../lib/chapter/rubric.ts';
import type { StateFor } from './states.ts';

/** A chapter (`3`, `'voting'`, `'03-voting'`), features (`'figure-2'`, `'figure-2,prevote'`), or a milestone (`'capstone-elect'`). */
export type Against = number | string;

export function assignmentOf(against: Against): Assignment {
  const typed = String(against);
  const chapter = chapters.find(
    ({ name }) =>
      parseChapterNumber(name) === Number(typed) || [name, name.slice(3)].includes(typed),
  );
  const features = typed.split(/\s*[,+]\s*/);
  const found = chapter
    ? assignmentNamed(chapter.name)
    : features.every(isFeatureName) && assignmentNamed(features.join('+'));
  if (found) return found;
  const milestone = milestones.find(({ name }) => name === typed);
  if (milestone) return milestone;
  throw new Error(
    `Expected a chapter from 1 to ${chapters.length}, or some of ${featureNames.join(',')}; found '${typed}'.`,
  );
}

/** What a node must keep to be safe, for the option `properties` of a Run. */
export const properties = (against: Against): readonly Property[] =>
  listSafetyProperties(assignmentOf(against).rubric);

/** Our own node. */
export const solution = <Name extends Against>(against: Name): Solution<StateFor<Name>> =>
  assignmentOf(against).node;

export interface Grade extends Report, Score {
  /** Whether every test passed. */
  readonly ok: boolean;
  /** The report as the command prints it. */
  readonly text: string;
}

const gradeOf = (report: Report): Grade => ({
  ...report,
  ...computeScore(report.tests),
  ok: report.tests.every(isPassed),
  text: formatTextReport(redactHiddenTests(report)),
});

const capstone = 'capstone';

const stagesOf = (against: Against) =>
  against === capstone ? milestones : [assignmentOf(against)];

/** Grades a node that you trust, in this process. */
export function grade(node: RaftNode, against: Against, { seed = 1 } = {}): Grade {
  const stages = stagesOf(against);
  const results: UnscoredResult[] = [];
  const passed: PassedRuns[] = [];
  for (const [at, stage] of stages.entries()) {
    const lookahead = new Lookahead(stages.slice(at + 1), seed);
    const precheck = new Precheck({
      passed: passed.filter((each) => each.assignment === stage.name),
    });
    const shared = assessNode(stage, node, seed, { precheck, lookahead });
    const { explained } = precheck.mayHaveChangedVerdict(shared.verdict)
      ? assessNode(stage, node, seed)
      : shared;
    results.push(...explained({ traced: withErrorLocations(node) }).results);
    // A trusted node has no limits.
    passed.push(...lookahead.listPassedRuns(0));
    if (!isReached(stage, results)) break;
  }
  const names = stages.map(({ name }) => name);
  const report = {
    submission: 'the node',
    seed,
    tests: assignPoints(resolveAssignmentPoints(stages), names, results),
  };
  return gradeOf(against === capstone ? inStages(stages, report) : report);
}

interface FileOptions {
  readonly seed?: number;
  readonly runs?: string;
  /** The folder of a course. */
  readonly course?: string;
}

/** What `gradeFile` was given, so that `raft-notebook test` can tell whether a suite has used its submission. */
export const gradedPaths = new Set<string>();

/** Grades a file, a folder, or a zip file in the sandbox, as the command does. Failing runs are written only if `runs` names a folder. */
export async function gradeFile(
  path: string,
  against: Against,
  { seed, runs, course: folder }: FileOptions = {},
): Promise<Grade> {
  gradedPaths.add(resolve(path));
  const [
    { gradeAndCloseSubmission: gradeHandedIn },
    { loadCourse: courseAt },
    { openSubmissionAtPath: submissionAt },
    { Workers },
  ] = await Promise.all([
    import('../grader/capstone.ts'),
    import('../grader/course/course.ts'),
    import('../grader/submission/submissions.ts'),
    import('../grader/jobs/workers.ts'),
  ]);
  const asked = { chapters: stagesOf(against), isCapstone: against === capstone };
  const course = await courseAt(folder, asked.chapters, seed);
  const submission = await submissionAt(path, asked);
  const workers = new Workers();
  const options = { course, workers, seed: course.seed ?? 1, skipTypes: false };
  return gradeOf(
    await gradeHandedIn(submission, asked, {
      ...options,
      runs: runs === undefined ? undefined : { folder: runs },
    }).finally(() => workers.stop()),
  );
}
