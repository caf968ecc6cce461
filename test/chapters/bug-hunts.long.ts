// Each chapter has a bug.ts: a few of its rules, with one planted mistake for the student to find.
// The grader must fail that file, blame one of those rules, and pass it once the mistake is fixed.

import { join } from 'node:path';
import test from 'tape';
import { loadCourse } from '../../apps/grader/course/course.ts';
import { gradeSubmission } from '../../apps/grader/grade.ts';
import { Workers } from '../../apps/grader/jobs/workers.ts';
import {
  openSubmissionAtPath,
  allowReferenceRuleImports,
} from '../../apps/grader/submission/submissions.ts';
import { gradedChapters } from '../../chapters/chapters.ts';
import { plantedBugs } from '../../chapters/teaching/exercises/planted-bugs.ts';
import { bugFile } from '../../lib/chapter/files.ts';
import { toRuleIdentifier } from '../../lib/exercise/gaps.ts';
import { readPackageFile } from '../../lib/files/root.ts';
import { DirectNode } from '../../lib/grader/in-process/direct-node.ts';
import { isPassed } from '../../lib/grader/report/report.ts';
import { bundleSubmission } from '../../lib/grader/sandbox/bundle.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { gradeByRuns, runsNamed } from '../lib/trials/some-runs.ts';
import { isNightly } from '../tiers.ts';

/** By chapter, a run that exposes the mistake. The nightly tier plays all runs instead. */
const witnesses = {
  '01-roles': 'leader-crashes 0',
  '02-terms': 'old-leader 0',
  '03-voting': 'steady-leader 1',
  '04-replication': 'small-commits 0',
  '05-conflict-backoff': 'recovery 0',
  '06-partitions': 'small-repairs 12',
  '07-prevote': 'scattered-terms 0',
  '08-persistence': 'small-commits 0',
  '09-clients': 'retries 2',
  '10-snapshots': 'storms-with-clients 18',
  '11-membership': 'changes-of-members 0',
  '12-paxos': 'highest-term 0',
  '13-database': 'steady-leader 0',
};

/** Opens the text of a bug.ts as `watch --bug` does. */
async function openBugFile(chapter, text: string) {
  const file = join(createFolderWith({ 'node.ts': text }), 'node.ts');
  return allowReferenceRuleImports(await openSubmissionAtPath(file, { chapters: [chapter] }));
}

async function gradeByWitness(chapter, submission) {
  const { submitted } = submission.exercises.get(chapter);
  const node = DirectNode.load(await bundleSubmission(submitted), (call) => call());
  return gradeByRuns(chapter.name, node, runsNamed(witnesses[chapter.name])).explained().results;
}

async function gradeInFull(chapter, submission) {
  const course = await loadCourse(undefined, [chapter]);
  const runs = { folder: createFolderWith({}) };
  const workers = new Workers(1);
  const options = { course, workers, seed: 1, runs, skipsSandbox: true, skipTypes: true };

  const { tests } = await gradeSubmission(submission, options).finally(() => workers.stop());
  return tests;
}

const grade = isNightly ? gradeInFull : gradeByWitness;

for (const chapter of gradedChapters) {
  test(`the bug.ts of ${chapter.name} fails in one of its rules, and passes once it is fixed`, async (t) => {
    // `rules` are the identifiers of the file's rules. It has the code `wrong` in place of `right`.
    const { rules, right, wrong } = plantedBugs[chapter.name];
    const text = readPackageFile(bugFile(chapter));

    const withBug = await grade(chapter, await openBugFile(chapter, text));
    const fixed = await grade(chapter, await openBugFile(chapter, text.replace(wrong, right)));

    const blamedRule = withBug.find(({ finding }) => finding)?.finding.rule ?? 'no rule';
    t.notOk(withBug.every(isPassed), 'the file with the bug fails');
    t.ok(rules.includes(toRuleIdentifier(blamedRule)), `the grader blames ${blamedRule}`);
    t.equal(text.split(wrong).length, 2, 'the wrong code occurs once, and splits the file in two');
    t.ok(fixed.every(isPassed), 'the fixed file passes');
  });
}
