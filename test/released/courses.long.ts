// A course is a teacher's folder with a seed, points, and tests. One that an earlier release wrote
// must grade as it did, and the handout of its own chapter must still work for students.

import { cpSync, globSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { loadCourse } from '../../apps/grader/course/course.ts';
import { resolveAssignmentPoints } from '../../apps/grader/course/points.ts';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { listImportedFiles } from '../../lib/grader/in-process/trusted.ts';
import { buildPassingResult } from '../../lib/grader/report/results.ts';
import { listGradedTests } from '../../lib/grader/score/score.ts';
import { gradeBriefly, runCliIn } from '../apps/cli/short-gradings.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { pathOf, stored, storedJson, unpackFile, unpackWithPackage } from './files.ts';

const sum = (numbers: Iterable<number>) => [...numbers].reduce((total, each) => total + each);

const solvedExercise = (chapter: string) =>
  unpackFile(`401df15c/solved/chapters/${chapter}/exercise.ts.gz`);

/** Types are left to programs.long.ts. */
const gradeInCourse = (course: string, file: string, chapter: string) =>
  gradeBriefly(file, '--chapter', chapter, '--course', course, '--skip-types');

// A course's points.json names tests by their IDs, and a platform knows them by their names.
test('every built-in test of a release keeps its ID and its name', (t) => {
  for (const release of ['0f9dca37', '401df15c', 'd845b0f2', '0cd4909b']) {
    const released = Object.entries<{ id; name }[]>(storedJson(`${release}/graded-tests.json.gz`));

    const lostTests = released.flatMap(([assignmentName, tests]) => {
      const assignment = assignmentNamed(assignmentName);
      const today = listGradedTests(assignment).map((each) => buildPassingResult(assignment, each));
      return tests.filter(({ id, name }) => today.find((each) => each.id === id)?.name !== name);
    });

    t.deepEqual(lostTests, [], release);
  }
  t.end();
});

for (const release of ['401df15c', '0cd4909b']) {
  test(`in the course of ${release}, each chapter and milestone keeps its maximum`, async (t) => {
    const listed = Object.entries<object>(storedJson(`${release}/course/points.json.gz`));
    const assignments = listed.flatMap(([name]) => assignmentNamed(name) ?? []);
    t.equal(assignments.length, 18, '13 chapters and 5 milestones of the capstone');

    const course = await loadCourse(unpackWithPackage(t, `${release}/course`), assignments);
    const { chapters } = resolveAssignmentPoints(assignments, course.points);

    for (const [name, points] of listed) {
      t.equal(sum(chapters.get(name).values()), sum(Object.values(points)), name);
    }
  });
}

test("in the course of 0.14.0, each solved exercise earns its chapter's maximum", async (t) => {
  const course = unpackWithPackage(t, '401df15c/course');
  const points = storedJson('401df15c/course/points.json.gz');

  for (const chapter of Object.keys(storedJson('401df15c/gaps.json'))) {
    const { text, ok } = await gradeInCourse(course, solvedExercise(chapter), chapter);

    const maximum = sum(Object.values(points[chapter]));
    t.ok(ok && text.includes(`\n${maximum} of ${maximum} points`), text);
  }
});

test('the courses of 0.1.0 and 0.12.0 set the seed, and add their test to chapter 3', async (t) => {
  const oldest = createEmptyFolder(t);
  cpSync(pathOf('6ed37a5d/course'), oldest, { recursive: true });
  renameSync(join(oldest, '03-voting/course.ts.txt'), join(oldest, '03-voting/course.ts'));

  for (const [course, settings] of [
    [oldest, '6ed37a5d/course/course.json'],
    // This one has no points.json of its own.
    [unpackWithPackage(t, '401df15c/course', 'c97c0d0e/course'), 'c97c0d0e/course/course.json.gz'],
  ]) {
    const { text } = await gradeInCourse(course, solvedExercise('03-voting'), '3');

    // The chapter has 30 points, and the course's own test 5.
    t.match(text, /^35 of 35 points/m);
    t.match(text, /✓ Voting: Another node leads after a crash/);
    t.ok(text.includes(`--seed ${storedJson(settings).seed}`), text);
  }
});

test("the course of 0.4.0 adds its own test to the capstone's last milestone", async (t) => {
  const course = unpackWithPackage(t, '0f9dca37/course');
  const correctNode = join(packageRoot, 'test/plain/figure-2.ts');

  const { text, ok } = await gradeInCourse(course, correctNode, 'restart');

  t.ok(ok, 'all tests pass');
  // "✓ Restart: A command survives a power failure (0 of 0)"
  t.match(text, /✓ .*A command survives a power failure/);
});

// programs.long.ts runs such files of the latest release.
test('the suites and the run.ts files of older releases compile', async (t) => {
  const files = globSync(
    [
      '{fa617059,401df15c,d845b0f2}/suites/*',
      '{37762a6f,401df15c}/project/chapters/*/run.ts.gz',
      'c97c0d0e/course/hooks.ts.gz',
    ],
    { cwd: import.meta.dirname },
  );
  t.equal(files.length, 31);

  for (const file of files) {
    const imported = await listImportedFiles(unpackFile(file));

    t.ok(imported.length > 0, file);
  }
});

for (const release of ['d845b0f2', '0cd4909b']) {
  test(`the handout of ${release} gives hints, and tells its blank exercise from a solved one`, (t) => {
    const handout = unpackWithPackage(t, `${release}/handout`);
    const solution = stored(`${release}/course/20-commit-notice/commit-notice.ts.gz`);
    const check = () => runCliIn(handout, ['watch', '20', '--once']);

    const hint = runCliIn(handout, ['hint', '20', 'announce-commit']);
    const blank = check();
    writeFileSync(join(handout, 'chapters/20-commit-notice/exercise.ts'), solution);
    const solved = check();

    t.match(hint.stdout, /How does the leader know that it has news\?/);
    t.match(blank.stdout, /announce-commit/);
    t.deepEqual([blank.status, solved.status], [1, 0], blank.stderr + solved.stderr);
    t.end();
  });
}
