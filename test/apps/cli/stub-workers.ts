// A stand-in for the grader's threads, for tests of what surrounds a grading: flags, files, and
// screens. It runs no code. It records each job, and answers at once that every built-in test has
// passed, except those that the submitted file names in a comment:
//
//   // fails: safety paper
//
// stub-gradings.ts does the same for a command in another process.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { buildPassingResult } from '../../../lib/grader/report/results.ts';
import type { UnscoredResult } from '../../../lib/grader/report/report.ts';
import { listAttackTests, listGradedTests } from '../../../lib/grader/score/score.ts';
import type { GradingJob, JobResult } from '../../../apps/grader/jobs/job.ts';
import { Workers } from '../../../apps/grader/jobs/workers.ts';
import { loadOwnChapter } from '../../../apps/own-chapter/load.ts';

/** By the name of a test, such as `safety`: the fields in which it differs from a plain pass. */
type Changes = Record<string, Partial<UnscoredResult>>;

/** The fields of a failed test. */
export const stubFailure = { status: 'failed', verdict: 'The stub fails this test.' } as const;

/** Reads the job's main file. A program that `--exec` starts may have none. */
export function readSubmittedText({ submitted }: GradingJob): string {
  if (submitted.kind === 'script') return submitted.files.get(submitted.place).text;
  try {
    return readFileSync(join(submitted.folder, submitted.file), 'utf8');
  } catch {
    return '';
  }
}

/** Fails the tests in a comment such as `// fails: safety paper`, or `# fails: safety`. */
function failAsCommented(job: GradingJob): Changes {
  const [, names] = /(?:\/\/|#) fails: (.+)/.exec(readSubmittedText(job)) ?? [];
  return Object.fromEntries(names?.split(' ').map((name) => [name, stubFailure]) ?? []);
}

/**
 * Answers a job. The type check finds nothing. A name in `changes` that no built-in test has adds a
 * result, as a course's suite would.
 */
export function answerJob(job: GradingJob, changes: Changes = failAsCommented(job)): JobResult {
  if (job.kind === 'types') return { mistakes: [] };
  if (job.kind === 'precheck') return { results: [] };

  const { chapter, chapterFolder } = job;
  const assignment = chapterFolder ? loadOwnChapter(chapterFolder) : assignmentNamed(chapter);
  const builtIn = listGradedTests(assignment);
  const added = Object.keys(changes)
    .filter((name) => !builtIn.some((test) => test.name === name))
    .map((name) => ({ name, title: name }));
  const attacks = listAttackTests(assignment).map(({ name, attack }) => ({
    name: attack.name,
    rule: attack.rule,
    status: changes[name]?.status === 'failed' ? 'lost' : 'survived',
  }));

  const results = [...builtIn, ...added].map((test) => ({
    ...buildPassingResult(assignment, test),
    ...(test.name === 'safety' && attacks.length > 0 && { attacks }),
    ...changes[test.name],
  }));
  return { results };
}

/**
 * Returns workers whose `jobs` lists what they were given, of every kind. To choose other results,
 * pass a function such as `(job) => answerJob(job, { safety: stubFailure })`.
 */
export function createStubWorkers(answer = (job: GradingJob, _observer?) => answerJob(job)) {
  const jobs: GradingJob[] = [];
  async function run(job: GradingJob, observer = {}) {
    jobs.push(job);
    return answer(job, observer);
  }
  return Object.assign(new Workers(0), { run, jobs });
}
