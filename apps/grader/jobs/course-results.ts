// Runs a course's own tests on a submission. Only a course that has some loads this.

import { runSuite } from '../../../lib/grader/suite.ts';
import type { UnscoredResult } from '../../../lib/grader/report/manifest.ts';
import type { JsonNode } from '../../../lib/grader/sandbox/json-node.ts';
import type { Source } from '../../../lib/grader/describe/source.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { Job } from './job.ts';
import { suiteFileAt } from '../course/suite-file.ts';
import { subfolderOf, writeRun } from '../debug/write-run.ts';

export async function courseResults(
  assignment: Assignment,
  suite: string,
  node: JsonNode,
  { seed, runs, hidden, waived }: Job,
  source: Source | undefined,
  unwritten: readonly string[] | undefined,
): Promise<readonly UnscoredResult[]> {
  // A file that has changed since it was tried is no mistake of the student.
  const file = await suiteFileAt(suite).catch((cause: unknown) => {
    throw new Error(`${suite} can no longer be loaded`, { cause });
  });
  return runSuite(assignment, file, node, seed, {
    hidden,
    source,
    waived,
    unwritten,
    write: runs && ((run) => writeRun(run, runs, run.header.steps, subfolderOf(assignment))),
  });
}
