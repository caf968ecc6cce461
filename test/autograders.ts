// Follows the recipes of docs/autograders.md, except for the lines that install Node, Python, and Go.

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
import { join } from 'node:path';
import type { Test } from 'tape';
import { parse } from 'yaml';
import { listFilesRecursively } from '../apps/website/markdown/files.ts';
import { packageRoot, readPackageFile } from '../lib/root.ts';
import { forgetfulVoterSource } from './grading-guide.ts';
import { fromClassroom50 } from './lib/grader/report/reports.ts';
import { isNightly } from './tiers.ts';

const blocks = (language: string) =>
  [...readPackageFile('docs/autograders.md').matchAll(/```(\w+)\n(.*?)```/gs)]
    .filter(([, each]) => each === language)
    .map(([, , text]) => text);

const [setup, runAutograder, setupForGo, bundleScript, runBundleScript] = blocks('sh');

const jsonAt = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

/** `bin` is the command of an installed package, and `home` a new folder without a space in its path. */
export function followRecipes(t: Test, bin: string, home: string, env: NodeJS.ProcessEnv): void {
  const quick = { npm_config_prefer_offline: 'true', npm_config_audit: 'false' };
  const sh = (cwd: string, script: string, status = 0) => {
    const ran = spawnSync('bash', ['-c', script.replaceAll('/autograder/', `${home}/`)], {
      cwd,
      env: { ...env, ...quick, ...fromClassroom50 },
      encoding: 'utf8',
    });
    t.equal(ran.status, status, `${script.split('\n').at(-1)} ${ran.stderr}`);
  };
  // Every other line installs something for the whole computer.
  const local = (script: string) =>
    script
      .split('\n')
      .filter((line) => line.includes('/autograder/'))
      .join('\n');
  const [submission, course] = [join(home, 'submission'), join(home, 'source/course')];
  mkdirSync(join(home, 'results'), { recursive: true });

  sh(home, `node '${bin}' init project && node '${bin}' init my-course --course`);
  writeFileSync(
    join(home, 'project/chapters/03-voting/exercise.ts'),
    forgetfulVoterSource
      .replaceAll("'../../", "'raft-notebook/")
      .replaceAll("'../", "'raft-notebook/chapters/"),
  );
  const commit = 'git add . && git -c user.name=Ada -c user.email=ada@example.com commit -qm Vote';
  sh(join(home, 'project'), `npm install --package-lock-only && git init -q && ${commit}`);
  sh(home, 'git clone -q project submission');
  cpSync(join(home, 'my-course'), course, { recursive: true });
  for (const folder of ['project', 'my-course']) rmSync(join(home, folder), { recursive: true });

  sh(home, local(setup));
  sh(home, runAutograder);
  const { score } = jsonAt(home, 'results/results.json');
  t.ok(score > 0 && score < 35, 'Gradescope gets partial points');

  const onClassroom50 = (assignment: string) => {
    writeFileSync(join(assignment, 'autograder.py'), blocks('python')[0]);
    sh(submission, `python3 '${assignment}/autograder.py'`);
    const feedback = readFileSync(join(submission, 'release-body.md'), 'utf8');
    // Only the gradebook of a class tells of a copy.
    const gradeClass = `grade '${home}/class' --all --chapter 1 --course . --skip-types --out graded`;
    sh(join(assignment, 'course'), `node_modules/.bin/raft-notebook ${gradeClass}`);
    const gradebook = readFileSync(join(assignment, 'course/graded/summary.csv'), 'utf8');
    return { ...jsonAt(submission, 'result.json'), datetime: undefined, feedback, gradebook };
  };
  cpSync(join(packageRoot, 'traces/01-roles/raft.ts'), join(home, 'class/bob.ts'));
  const result = onClassroom50(bundleCourse(t, sh, course));
  t.deepEqual([result.score, result['max-score'], result.owner], [Math.round(score), 35, 'ada']);
  t.match(result.feedback, /votedFor[^]* of 35 points/);
  t.match(result.gradebook, /bob\.ts is a copy of .* traces\/01-roles\/raft\.ts/);
  t.deepEqual(result, onClassroom50(join(home, 'source')), 'the full package grades the same');

  const [{ steps }] = Object.values(parse(blocks('yaml')[0]).jobs);
  sh(submission, steps.flatMap(({ run }) => run ?? []).join(' && '), 1);
  t.match(readFileSync(join(submission, steps.at(-1).with.report_paths), 'utf8'), /<failure/);

  // This compiles Go's standard library.
  if (!isNightly || spawnSync('go', ['version']).status !== 0) return;
  sh(home, local(setupForGo));
  const cached = () => readdirSync(join(home, 'go-cache'), { recursive: true }).length;
  const before = cached();
  // It elects a leader. Then it lacks a field, which is quick to find.
  const program = readPackageFile('test/cases/capstone/correct.go').replaceAll(
    'commitIndex',
    'committed',
  );
  writeFileSync(join(submission, 'capstone/raft.go'), program);
  sh(home, runAutograder.replace('--chapter 3', '--chapter capstone --allow-unsandboxed'));
  t.ok(jsonAt(home, 'results/results.json').score > 0, 'a Go capstone gets points');
  const added = cached() - before;
  t.ok(
    added > 0 && added < 20,
    `the grader builds only the program, in that cache: ${added} files`,
  );
}

/** Makes the bundle from an installed course, and passes it on as Classroom 50 does. Returns the folder in which the runner has it. */
function bundleCourse(t: Test, sh: (cwd: string, script: string) => void, course: string): string {
  const ownFiles = () =>
    listFilesRecursively(course).map((file) => `${file} ${statSync(join(course, file)).mtimeMs}`);
  mkdirSync(join(course, 'submissions'));
  writeFileSync(join(course, 'submissions/ada.ts'), forgetfulVoterSource);
  writeFileSync(join(course, 'bundle.sh'), bundleScript);
  const before = ownFiles();
  const autograders = join(course, '../classroom50/CLASSROOM/autograders');
  // The manual of an earlier release had teachers put the whole tarball there.
  cpSync(join(course, '.vendor'), join(autograders, 'ASSIGNMENT/course/.vendor'), {
    recursive: true,
  });
  sh(course, runBundleScript);
  t.deepEqual(ownFiles(), before, "the teacher's own course is untouched");

  sh(autograders, 'tar -czf bundle.tar.gz ASSIGNMENT');
  const { size } = statSync(join(autograders, 'bundle.tar.gz'));
  t.ok(size <= 5_000_000, `the bundle has ${size} bytes`);
  // Here, an import can't fall back on the full package.
  const runner = join(course, '../../runner');
  mkdirSync(runner);
  sh(runner, `tar -xzf '${autograders}/bundle.tar.gz'`);
  const bundled = join(runner, 'ASSIGNMENT/course');
  t.notOk(existsSync(join(bundled, 'submissions')), "no student's work is published");
  // With the old hash, npm would take the full package from its cache here, and fail on the platform.
  const { resolved, integrity } = jsonAt(bundled, 'package-lock.json').packages[
    'node_modules/raft-notebook'
  ];
  const tarball = readFileSync(join(bundled, resolved.replace('file:', '')));
  t.equal(integrity, `sha512-${hash('sha512', tarball, 'base64')}`);
  return join(runner, 'ASSIGNMENT');
}
