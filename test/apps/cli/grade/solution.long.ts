// A teacher rehearses a grade with `grade --solution`.

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import { buildReferenceSubmission } from '../../../../apps/grader/submission/reference-solution.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { featureNames } from '../../../../chapters/teaching/feature-names.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { packageRoot, readPackageFile } from '../../../../lib/root.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../short-gradings.ts';

const course = createFolderWith({});
runCliIn(course, ['init', '.', '--course']);
mkdirSync(join(course, 'node_modules'));
symlinkSync(packageRoot, join(course, 'node_modules/raft-notebook'), 'junction');

const grade = (args: string) => runCliIn(course, ['grade', ...args.split(' ')]);

const triggersIn = ({ rules }) => rules.map(({ name, on }) => `${name} on ${on}`);

test('for every assignment, the sandbox gets the rules on which a course is tried', async (t) => {
  const choices = featureNames.map((name) => withFeatures([name]));
  const { exercises } = buildReferenceSubmission([...gradedChapters, ...milestones, ...choices]);

  for (const [assignment, { submitted }] of exercises) {
    const loaded = await loadSubmittedNode(submitted);

    t.deepEqual(triggersIn(loaded.byRule()), triggersIn(assignment.node), assignment.name);
    loaded.stop();
  }
});

test("the guide's rehearsal gives our solution full marks, with the course's test", (t) => {
  const [, args] = /^npx raft-notebook grade (.*--solution.*)$/m.exec(
    readPackageFile('docs/teaching.md'),
  );

  const { status, stdout } = grade(args);

  t.equal(status, 0);
  t.match(stdout, /✓ .*Another node leads after a crash[^]*35 of 35 points/);
  t.end();
});

test('a rehearsal of the capstone goes through every milestone, and then the features', (t) => {
  const { status, stdout } = grade('capstone --features prevote --solution --course .');

  t.equal(status, 0);
  t.match(stdout, /capstone-elect[^]*✓ .*A command survives a power failure[^]*figure-2\+prevote/);
  t.end();
});

test('a rehearsal refuses what contradicts it, with exit code 2', (t) => {
  const cases = [
    ['ada.ts --chapter 3', /To grade a file, leave out `--solution`/],
    ['capstone raft.py', /To grade a file, leave out `--solution`/],
    ['3 --all', /'--solution' cannot be used with option '--all'/],
    ['3 --exec ./node', /'--solution' cannot be used with option '--exec/],
    ['3 --features prevote', /Leave out either the chapter or `--features`/],
    ['3 capstone', /The capstone cannot be graded together with a chapter/],
    ['3', /To grade with this course, add `--course \.`/],
  ] as const;

  for (const [args, message] of cases) {
    const { status, stderr } = grade(`${args} --solution`);

    t.equal(status, 2, args);
    t.match(stderr, message);
  }
  t.end();
});

test('a student still cannot import the solution of the chapter', (t) => {
  const text = "export * from 'raft-notebook/chapters/03-voting/voting.ts';";
  writeFileSync(join(course, 'ada.ts'), text);

  const { status, stdout } = grade('ada.ts --chapter 3 --course . --skip-types');

  t.equal(status, 1);
  t.match(stdout, /voting\.ts cannot be imported/);
  t.end();
});
