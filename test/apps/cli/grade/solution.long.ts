// `grade --solution` grades our own solution, so that a teacher can rehearse a course's grading.
// An assignment is what a node is graded against: a chapter, a set of features, or a milestone (a
// stage of the capstone, which is a Raft written from scratch).

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import test from 'tape';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import { buildReferenceSubmission } from '../../../../apps/grader/submission/reference-solution.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { featureNames } from '../../../../chapters/teaching/feature-names.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { createInProcessWorkers } from '../in-process.ts';
import { createCourse } from '../projects.ts';
import { withShortGradings } from '../short-gradings.ts';
import { gradeWithArguments } from '../solutions.ts';
import { createStubWorkers } from '../stub-workers.ts';
import { runCliIn } from '../tiny-gradings.ts';
import { notWithChapter } from '../../../phrases.ts';

const course = createCourse();

const grade = (args: string) => runCliIn(course, ['grade', ...args.split(' ')]);

/** Lists a node's rules, each with the event that triggers it. */
const listTriggers = ({ rules }) => rules.map(({ name, on }) => `${name} on ${on}`);

test('for every assignment, the solution in the sandbox has the rules of its own node', async (t) => {
  const featureSets = featureNames.map((name) => withFeatures([name]));
  const { exercises } = buildReferenceSubmission([
    ...gradedChapters,
    ...milestones,
    ...featureSets,
  ]);

  for (const [assignment, { submitted }] of exercises) {
    const loaded = await loadSubmittedNode(submitted);

    t.deepEqual(listTriggers(loaded.byRule()), listTriggers(assignment.node), assignment.name);
    loaded.stop();
  }
});

test("the guide's rehearsal gives our solution full marks, with the course's test", (t) => {
  // "npx raft-notebook grade 3 --solution --course ."
  const [, args] = /^npx raft-notebook grade (.*--solution.*)$/m.exec(
    readPackageFile('docs/teaching.md'),
  );

  const { status, stdout } = grade(args);

  t.equal(status, 0);
  // Chapter 3 has 30 points, and the course's sample test adds 5:
  // "✓ Voting: Another node leads after a crash (5 of 5)"
  t.match(stdout, /✓ .*Another node leads after a crash[^]*35 of 35 points/);
  t.end();
});

test('a rehearsal of the capstone goes through every milestone, and then the features', (t) => {
  const { status, stdout } = grade('capstone --features prevote --solution --course .');

  t.equal(status, 0);
  // In order: the first milestone, the course's sample test for the last one, and the features.
  t.match(stdout, /capstone-elect[^]*✓ .*A command survives a power failure[^]*figure-2\+prevote/);
  t.end();
});

test('--solution with a file, or with conflicting or missing options, has exit code 2', (t) => {
  // Each case has the arguments before `--solution`, and the expected message.
  const cases = [
    ['ada.ts --chapter 3', /To grade a file, leave out `--solution`/],
    ['capstone raft.py', /To grade a file, leave out `--solution`/],
    ['3 --all', /'--solution' cannot be used with option '--all'/],
    ['3 --exec ./node', /'--solution' cannot be used with option '--exec/],
    ['3 --features prevote', /Leave out either the chapter or `--features`/],
    ['3 capstone', notWithChapter],
    // The command runs in a course's folder, where `--course` is required.
    ['3', /To grade with this course, add `--course \.`/],
  ] as const;

  for (const [args, message] of cases) {
    const { status, stderr } = grade(`${args} --solution`);

    t.equal(status, 2, args);
    t.match(stderr, message);
  }
  t.end();
});

test("without --solution, a submission that imports the chapter's solution is rejected", (t) => {
  const text = "export * from 'raft-notebook/chapters/03-voting/voting.ts';";
  writeFileSync(join(course, 'ada.ts'), text);

  const { status, stdout } = grade('ada.ts --chapter 3 --course . --skip-types');

  t.equal(status, 1);
  t.match(stdout, /voting\.ts cannot be imported/);
  t.end();
});

test('a second thread helps to grade our solution, and the report stays the same', async (t) => {
  async function gradeOnThreads(size) {
    const inProcess = createInProcessWorkers({ skipsSandbox: false });
    const workers = createStubWorkers(async (job) => {
      // The helper goes first, so that the grading skips as many runs as it can.
      if (job.kind === 'runs') await setImmediate();
      return inProcess.run(job);
    });
    const args = ['4', '--solution', '--seed', '1', '--runs', join(course, 'runs')];
    const outcome = await withShortGradings(() =>
      gradeWithArguments(args, Object.assign(workers, { size })),
    );
    return { outcome, kinds: workers.jobs.map(({ kind }) => kind) };
  }

  const alone = await gradeOnThreads(1);
  const helped = await gradeOnThreads(2);

  t.deepEqual(alone.kinds, ['runs']);
  t.deepEqual(helped.kinds, ['runs', 'precheck']);
  t.deepEqual(helped.outcome, alone.outcome);
});
