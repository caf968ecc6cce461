// `grade` and `test` with an instructor's own chapter. Its code runs outside the sandbox, so most
// of these tests are about which folder gets loaded.

import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { readBlank } from '../../../../lib/chapter/own-chapter.ts';
import { createFolderWith, zipFiles } from '../../grader/handed-in.ts';
import { witnessFiles, witnessFolder, witnessSolution } from '../../grader/witness.ts';
import { runInUsedProcess } from '../command.ts';
import * as stubbed from '../stub-gradings.ts';
import { runCliIn, tinyGradingEnv } from '../tiny-gradings.ts';

const blank = readBlank(loadOwnChapter(witnessFolder));

/** This witness keeps its commands. */
const storingWitness = witnessSolution.replace("me.id === 'W'", 'false');

/** This witness stands for election, because it has lost the condition of its first rule. */
const standingWitness = witnessSolution.replace("(me) => me.id !== 'W'", '() => true');

const run = (folder: string, args: string) => runCliIn(folder, args.split(' '));

/** A student's project, whose chapter.ts and second blank leave a file behind if they ever run. */
function buildSpyingProject(at: string, exercise: string) {
  const evidence = join(createFolderWith({}), 'has-run');
  const spy = `process.getBuiltinModule('node:fs').writeFileSync(${JSON.stringify(evidence)}, '');\n`;
  const files = {
    [`${at}/chapter.ts`]: spy + witnessFiles()['21-witness/chapter.ts'],
    [`${at}/witness.ts`]: spy + blank,
    [`${at}/course.ts`]: spy,
    [`${at}/exercise.ts`]: exercise,
  };
  return { files, hasRun: () => existsSync(evidence) };
}

test("a submission's chapter.ts never runs, unless `--chapter` names its folder", (t) => {
  const { files, hasRun } = buildSpyingProject('ada/chapters/21-witness', blank);
  const course = createFolderWith({ ...witnessFiles(), ...files });
  const project = join(course, 'ada');
  const chapters = join(project, 'chapters');

  for (const [folder, args, expected] of [
    [course, 'grade ada --chapter ./21-witness --skip-types', /0 of 110 points/],
    [course, 'grade ada/chapters/21-witness --chapter ./21-witness --skip-types', /0 of 110/],
    [project, 'grade --chapter ../21-witness --skip-types', /0 of 110 points/],
    [course, 'grade ada/chapters/21-witness', /never name a folder that a student/],
    [course, 'grade ada/chapters/21-witness --solution', /never name a folder that a student/],
    [course, 'grade ada --chapter 3', /No exercise was found/],
    [project, 'grade', /grade --chapter chapters.21-witness\n/],
    [project, 'grade 21', /grade --chapter chapters.21-witness\n/],
    [project, 'grade --chapter 21', /grade --chapter chapters.21-witness\n/],
    [chapters, 'grade 21-witness', /never name a folder that a student/],
    [project, 'test 21', /test chapters.21-witness\n/],
    [project, 'test chapters/21-witness/course.ts', /never name a folder that a student/],
    [project, 'test 3 chapters/21-witness', /exercise.ts cannot be loaded/],
  ] as const) {
    const { stdout, stderr } = runInUsedProcess(folder, args.split(' '), tinyGradingEnv);

    t.match(stdout + stderr, expected, args);
    t.notOk(hasRun(), args);
  }

  run(project, 'grade --chapter chapters/21-witness');
  t.ok(hasRun(), 'a folder that the user names does run');
  t.end();
});

test('a class is graded by the chapter, and again once the chapter changes', async (t) => {
  const { files, hasRun } = buildSpyingProject('handout/chapters/21-witness', witnessSolution);
  const course = createFolderWith({
    ...witnessFiles(),
    'course.json': '{ "seed": 1 }',
    'class/ada.zip': await zipFiles(files),
    'class/bob/21-witness.ts': storingWitness,
    'class/bob/exercise.ts': blank,
  });
  const line = 'grade class --all --continue --skip-types --course . --chapter ./21-witness';

  const first = run(course, line).stdout;
  t.match(first, /ada +110\b/);
  t.match(first, /bob +10\b/, 'the untouched blank does not count');
  // Ada hands in the solution. Nothing else in her project, such as chapter.ts, raises a doubt.
  t.match(
    first,
    /Please check:\n {2}ada: .* is a copy of the chapter's solution, witness\.ts\.\n\n/,
  );
  t.notOk(hasRun());
  t.match(readFileSync(join(course, 'graded/.rows.json'), 'utf8'), /Raft notebook: 21-witness/);

  const regrade = () => stubbed.runCliIn(course, line.split(' ')).stdout;
  for (const file of ['chapter.ts', 'witness.ts']) {
    t.match(regrade(), /2 kept, 0 graded/);
    appendFileSync(join(course, '21-witness', file), '// changed\n');
    t.match(regrade(), /0 kept, 2 graded/, file);
  }
});

test('a verdict hides the hidden test, offers no harm run, and names a run that opens', (t) => {
  const course = createFolderWith({ ...witnessFiles(), 'bob.ts': storingWitness });

  const { stdout } = run(course, 'grade bob.ts --chapter ./21-witness --seed 1 --skip-types');

  t.match(stdout, /That breaks "A witness stores no commands"/);
  t.match(stdout, /Hidden test 1 \(0 of 5\)/);
  t.doesNotMatch(stdout, /applies nothing|run a-witness-stores|estimate/);

  // As in `See this run: npx raft-notebook run graded/runs/21-witness/….trace.jsonl … --step 1`.
  const [, command = ''] = /See this run: npx raft-notebook (.*)/.exec(stdout) ?? [];
  t.equal(run(course, command).status, 0, command);
  t.end();
});

test('`test` runs the built-in tests of the chapter, and its hidden tests', (t) => {
  const course = createFolderWith({ ...witnessFiles(), 'bob.ts': standingWitness });

  const builtIn = run(course, 'test ./21-witness bob.ts');
  t.equal(builtIn.status, 1);
  t.match(builtIn.stdout, /# Attack: a witness that times out first\nnot ok/);

  const hidden = run(course, 'test 21-witness/course.ts --chapter ./21-witness');
  t.equal(hidden.status, 0);
  t.match(hidden.stdout, /# The witness applies nothing\nok/);
  t.end();
});

test('a handout estimates the points, and grades no class', (t) => {
  const course = createFolderWith(witnessFiles());
  const handout = join(course, 'handout');
  run(course, 'init handout --chapter ./21-witness');
  const grade = (args: string) => run(handout, `grade --chapter chapters/21-witness ${args}`);

  t.match(grade('--skip-types').stdout, /0 of 100 points.*\nThese points are an estimate/);

  writeFileSync(join(handout, 'chapters/21-witness/exercise.ts'), witnessSolution);
  const solved = grade('--skip-types').stdout;
  t.match(solved, /100 of 100 points/);
  t.doesNotMatch(solved, /estimate/);

  t.match(grade('chapters --all').stderr, /is a handout/);
  t.end();
});

test('Classroom 50, which would publish the solution, is refused', (t) => {
  const course = createFolderWith({ ...witnessFiles(), 'ada.ts': witnessSolution });

  const { status, stderr } = run(
    course,
    'grade ada.ts --chapter ./21-witness --format classroom50',
  );

  t.equal(status, 2);
  t.match(stderr, /students could read the solution of 21-witness/);
  t.end();
});
