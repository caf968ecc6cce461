// The mistake in a bug.ts costs points until it is found.

import '../../bin/refresh.js';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { plantedBugs } from '../../chapters/teaching/exercises/planted-bugs.ts';
import { loadCourse } from '../../apps/grader/course/course.ts';
import { gradeSubmission } from '../../apps/grader/grade.ts';
import {
  openSubmissionAtPath,
  allowReferenceRuleImports,
} from '../../apps/grader/submission/submissions.ts';
import { Workers } from '../../apps/grader/jobs/workers.ts';
import { isPassed } from '../../lib/grader/report/report.ts';
import { readPackageFile } from '../../lib/root.ts';
import { bugFile } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-puzzles-'));
const workers = new Workers(1);
test.onFinish(() => {
  rmSync(folder, { recursive: true, force: true });
  void workers.stop();
});

/** Grades a text as `watch --bug` does. */
async function outcomeOf(chapter: Chapter, text: string) {
  const file = join(folder, 'node.ts');
  writeFileSync(file, text);
  const submission = allowReferenceRuleImports(
    await openSubmissionAtPath(file, { chapters: [chapter] }),
  );
  const course = await loadCourse(undefined, [chapter]);
  const runs = { folder: join(folder, 'runs') };
  const options = { course, workers, seed: 1, runs, skipsSandbox: true, skipTypes: true };
  const { tests } = await gradeSubmission(submission, options);
  return {
    passes: tests.every(isPassed),
    blamed: tests.find(({ finding }) => finding)?.finding?.rule,
  };
}

const camelCase = (name: string) =>
  name.replace(/-(\w)/g, (_, first: string) => first.toUpperCase());

for (const chapter of chapters) {
  test(`the bug of ${chapter.name} fails in one of the rules that it shows, and passes once it is fixed`, async (t) => {
    const { rules = [], right = '', wrong = '' } = plantedBugs[chapter.name] ?? {};
    const text = readPackageFile(bugFile(chapter));
    const { passes, blamed = '' } = await outcomeOf(chapter, text);
    t.notOk(passes);
    t.ok(rules.includes(camelCase(blamed)), `the verdict blames ${blamed}`);
    t.equal(text.split(wrong).length, 2, 'there is one place to fix');
    t.ok((await outcomeOf(chapter, text.replace(wrong, right))).passes);
  });
}
