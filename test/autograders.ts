// Runs the code blocks of docs/autograders.md as a teacher would, except for the lines that install
// Node, Python, and Go. They grade one flawed submission on Gradescope, Classroom 50, and GitHub
// Actions, each imitated in a local folder. package.long.ts calls `followRecipes`. Only the nightly
// tests let npm install the package for each platform, make a bundle, and grade Go.

import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Test } from 'tape';
import { parse } from 'yaml';
import { listFilesRecursively } from '../apps/generate/walkthroughs/files.ts';
import { packageRoot, readPackageFile } from '../lib/files/root.ts';
import { forgetfulVoterSource } from './grading-guide.ts';
import { env, findTarballIn, packageIn } from './installed.ts';
import { fromClassroom50 } from './lib/grader/report/reports.ts';
import { isNightly } from './tiers.ts';

/** The contents of the manual's fenced code blocks in this language, in order. */
const readCodeBlocks = (language: string) =>
  [...readPackageFile('docs/autograders.md').matchAll(/```(\w+)\n(.*?)```/gs)]
    .filter(([, blockLanguage]) => blockLanguage === language)
    .map(([, , text]) => text);

const [setup, runAutograder, setupForGo, bundleScript, runBundleScript] = readCodeBlocks('sh');
const [classroom50Autograder] = readCodeBlocks('python');
const [githubWorkflow] = readCodeBlocks('yaml');

/** What chapter 3, which all the recipes grade, is worth. */
const maxPoints = 35;

const hiddenSuite = [
  "import test from 'tape';",
  "import { underTest } from 'raft-notebook';",
  'const { start } = underTest(3);',
  "test('secret', async (t) => t.ok(start('A', 'B', 'C').leader()));",
].join('\n');

const readJson = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

/** Keeps the lines that name /autograder/. The others install things for the whole computer. */
const withoutGlobalInstalls = (script: string) =>
  script
    .split('\n')
    .filter((line) => line.includes('/autograder/'))
    .join('\n');

/** What the steps below share. */
interface Platform {
  /** Stands in for Gradescope's folder /autograder. */
  readonly home: string;
  /** The student's repository. */
  readonly submission: string;
  /** The teacher's course. */
  readonly course: string;
  /** Runs a script, and asserts its exit code, which is 0 by default. */
  readonly sh: (cwd: string, script: string, expectedStatus?: number) => void;
}

/** A student's project imports from the package, not by relative paths. */
export const withPackageImports = (exercise: string) =>
  exercise.replaceAll("'../../", "'raft-notebook/").replaceAll("'../", "'raft-notebook/chapters/");

/**
 * Follows all recipes in turn, because each one uses the files that the earlier ones have made.
 * `project` is an installed repository, and `home` a new folder with no space in its path.
 */
export function followRecipes(t: Test, project: string, home: string): void {
  mkdirSync(join(home, 'results'), { recursive: true });
  const fasterNpm = isNightly ? { npm_config_audit: 'false' } : createLinkingNpm(project, home);
  const platform: Platform = {
    home,
    submission: join(home, 'submission'),
    course: join(home, 'source/course'),
    sh(cwd, script, expectedStatus = 0) {
      const localScript = script.replaceAll('/autograder/', `${home}/`);
      const { status, stderr } = spawnSync('bash', ['-c', localScript], {
        cwd,
        env: { ...env, ...fasterNpm, ...fromClassroom50 },
        encoding: 'utf8',
      });
      t.equal(status, expectedStatus, `${script.split('\n').at(-1)} ${stderr}`);
    },
  };

  createSubmissionAndCourse(platform, project);
  const score = checkGradescope(t, platform);
  const withFullPackage = checkClassroom50(t, platform, score);
  checkGithubActions(t, platform);
  if (!isNightly) return;

  checkClassroom50Bundle(t, platform, withFullPackage);
  if (spawnSync('go', ['version']).status === 0) checkGoOnGradescope(t, platform);
}

/** Returns an environment whose `npm install` and `npm ci` only link to the project's packages. */
function createLinkingNpm(project: string, home: string) {
  const script = `#!/bin/sh
case "$*" in install | ci) ln -sfn '${project}/node_modules' node_modules ;; *) exit 2 ;; esac`;
  mkdirSync(join(home, 'bin'));
  writeFileSync(join(home, 'bin/npm'), script, { mode: 0o755 });
  return { PATH: join(home, 'bin') + delimiter + env.PATH };
}

/** The student's node forgets whom it has voted for, so it earns only some of the points. */
function createSubmissionAndCourse({ home, submission, course, sh }: Platform, project: string) {
  sh(home, `git clone -q '${project}' submission`);
  const exercise = withPackageImports(forgetfulVoterSource);
  writeFileSync(join(submission, 'chapters/03-voting/exercise.ts'), exercise);

  // Copying a tarball is faster than packing the installed package again.
  const from = isNightly ? '' : `--from '${findTarballIn(project)}'`;
  sh(home, `node '${packageIn(project)}/bin/raft-notebook.js' init my-course --course ${from}`);

  // The platform gets only a copy, which must work without the original.
  cpSync(join(home, 'my-course'), course, { recursive: true });
  rmSync(join(home, 'my-course'), { recursive: true });
}

/** Returns the submission's score. */
function checkGradescope(t: Test, { home, sh }: Platform): number {
  sh(home, withoutGlobalInstalls(setup));
  sh(home, runAutograder);

  const { score } = readJson(home, 'results/results.json');
  t.ok(score > 0 && score < maxPoints, 'Gradescope gets some of the points');
  return score;
}

/** Returns the result. */
function checkClassroom50(t: Test, platform: Platform, gradescopeScore: number) {
  const result = gradeOnClassroom50(platform, join(platform.home, 'source'));

  t.deepEqual(
    [result.score, result['max-score'], result.owner],
    [Math.floor(gradescopeScore), maxPoints, fromClassroom50.OWNER],
    'Classroom 50 gets the score rounded down, the maximum, and the owner',
  );
  // The feedback names the field that the node forgets to set, and later gives the total.
  t.match(result.feedback, /votedFor[^]* of 35 points/);
  return result;
}

/** Grades the submission with the course in this assignment's folder. */
function gradeOnClassroom50({ submission, sh }: Platform, assignment: string) {
  writeFileSync(join(assignment, 'autograder.py'), classroom50Autograder);
  sh(submission, `python3 '${assignment}/autograder.py'`);
  const feedback = readFileSync(join(submission, 'release-body.md'), 'utf8');

  // Without the time, two results can be compared.
  return { ...readJson(submission, 'result.json'), datetime: undefined, feedback };
}

function checkClassroom50Bundle(t: Test, platform: Platform, withFullPackage: object): void {
  const { home, course, sh } = platform;
  // Bob hands in our own solution. The bundle omits most of traces/, but must still recognize it.
  cpSync(join(packageRoot, 'traces/01-roles/raft.ts'), join(home, 'class/bob.ts'));
  const gradeClass = `grade '${home}/class' --all --chapter 1 --course . --skip-types --out graded`;
  function readGradebookOf(folder: string): string {
    sh(folder, `node_modules/.bin/raft-notebook ${gradeClass}`);
    return readFileSync(join(folder, 'graded/summary.csv'), 'utf8');
  }

  const bundled = bundleCourse(t, platform);

  t.deepEqual(gradeOnClassroom50(platform, bundled), withFullPackage, 'the bundle grades the same');
  const gradebook = readGradebookOf(join(bundled, 'course'));
  // The warning names Bob's file, and then the file of ours that it is a copy of.
  t.match(gradebook, /bob\.ts is a copy of .* traces\/01-roles\/raft\.ts/);
  t.equal(gradebook, readGradebookOf(course), 'the full package has the same gradebook');
}

/**
 * Makes the bundle from an installed course, and passes it on as Classroom 50 does. Returns the
 * folder in which the runner has it.
 */
function bundleCourse(t: Test, { course, sh }: Platform): string {
  const listFilesWithTimes = () =>
    listFilesRecursively(course).map((file) => `${file} ${statSync(join(course, file)).mtimeMs}`);
  mkdirSync(join(course, 'submissions'));
  writeFileSync(join(course, 'submissions/ada.ts'), forgetfulVoterSource);
  writeFileSync(join(course, 'bundle.sh'), bundleScript);
  const autograders = join(course, '../classroom50/CLASSROOM/autograders');

  const settingsFile = join(course, 'course.json');
  const suiteFile = join(course, '03-voting/course.ts');
  const pointsFile = join(course, 'points.json');
  const originals = new Map(
    [settingsFile, suiteFile, pointsFile].map((file) => [file, readFileSync(file)]),
  );
  writeFileSync(settingsFile, JSON.stringify({ hidden: ['03-voting/secret'] }));
  writeFileSync(suiteFile, hiddenSuite);
  writeFileSync(pointsFile, JSON.stringify({ '03-voting': { safety: 1, secret: 1 } }));
  sh(course, runBundleScript, 2);
  t.notOk(existsSync(autograders), 'nothing is copied from a course with a hidden test');
  for (const [file, content] of originals) writeFileSync(file, content);

  const filesBefore = listFilesWithTimes();
  // The manual of an earlier release had teachers put the whole tarball there.
  cpSync(join(course, '.vendor'), join(autograders, 'ASSIGNMENT/course/.vendor'), {
    recursive: true,
  });

  sh(course, runBundleScript);
  t.deepEqual(listFilesWithTimes(), filesBefore, "the teacher's own course is untouched");

  sh(autograders, 'tar -czf bundle.tar.gz ASSIGNMENT');
  const { size } = statSync(join(autograders, 'bundle.tar.gz'));
  t.ok(size <= 5_000_000, `the bundle has ${size} bytes`);

  // In the runner's folder, an import can't fall back on the full package.
  const runner = join(course, '../../runner');
  mkdirSync(runner);
  sh(runner, `tar -xzf '${autograders}/bundle.tar.gz'`);
  const bundled = join(runner, 'ASSIGNMENT/course');
  t.notOk(existsSync(join(bundled, 'submissions')), "no student's work is published");

  // With the full package's hash, npm would take it from its cache here, but fail on the platform.
  const { packages } = readJson(bundled, 'package-lock.json');
  const { resolved, integrity } = packages['node_modules/raft-notebook'];
  const tarball = readFileSync(join(bundled, resolved.replace('file:', '')));
  const tarballHash = `sha512-${hash('sha512', tarball, 'base64')}`;
  t.equal(integrity, tarballHash, "the lockfile has the hash of the bundle's tarball");

  return join(runner, 'ASSIGNMENT');
}

function checkGithubActions(t: Test, { submission, sh }: Platform): void {
  const [{ steps }] = Object.values(parse(githubWorkflow).jobs);
  const commands = steps.flatMap(({ run }) => run ?? []);
  const reportPath = steps.at(-1).with.report_paths;

  // The exit code is 1, because the submission fails some tests.
  sh(submission, commands.join(' && '), 1);

  const junitReport = readFileSync(join(submission, reportPath), 'utf8');
  t.match(junitReport, /<failure/);
}

function checkGoOnGradescope(t: Test, { home, submission, sh }: Platform): void {
  const countCachedFiles = () => readdirSync(join(home, 'go-cache'), { recursive: true }).length;
  sh(home, withoutGlobalInstalls(setupForGo));
  const cachedBefore = countCachedFiles();
  // With one field renamed, a correct program still elects a leader, but its grading ends early.
  const correctProgram = readPackageFile('test/cases/capstone/correct.go');
  const program = correctProgram.replaceAll('commitIndex', 'committed');
  writeFileSync(join(submission, 'capstone/raft.go'), program);

  sh(home, runAutograder.replace('--chapter 3', '--chapter capstone --allow-unsandboxed'));

  t.ok(readJson(home, 'results/results.json').score > 0, 'a Go capstone gets points');
  const added = countCachedFiles() - cachedBefore;
  t.ok(
    added > 0 && added < 20,
    `the grader builds only the program, in that cache: ${added} files`,
  );
}
