// `raft-notebook test capstone` runs the tests in a student's own project on their Raft. Tests have
// no sandbox, so it must never run those of a submission.

import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { capstoneTestFiles } from '../../../../apps/cli/init/capstone-test-files.ts';
import { capstoneTestFile } from '../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { envOutsideNpm, runCliIn, runInUsedProcess } from '../command.ts';
import { linkPackage } from '../projects.ts';

const raft = readPackageFile('test/plain/figure-2.ts').replaceAll("'../../", "'raft-notebook/");
const work = { 'chapters/01-roles/exercise.ts': '', 'capstone/raft.ts': raft };
const submission = { ...work, [capstoneTestFile]: "throw new Error('a submitted test has run');" };

const createInstalledProject = (files) => linkPackage(createFolderWith(files));

/** Starts the project's own copy of the command, as npx does. */
function runOwnCommand(project: string, args: string[], subfolder = '.') {
  const script = join(project, 'node_modules/raft-notebook/bin/raft-notebook.js');
  const options = { cwd: join(project, subfolder), env: envOutsideNpm, encoding: 'utf8' };
  return spawnSync(process.execPath, [script, 'test', ...args], options);
}

test("from a subfolder, the project's tests run on its capstone, for the current milestone", (t) => {
  const project = createInstalledProject({ ...work, ...capstoneTestFiles });
  mkdirSync(join(project, 'graded'));
  writeFileSync(join(project, 'graded/milestone.txt'), 'repair\n');

  const { status, stdout } = runOwnCommand(project, ['capstone'], 'capstone');

  t.equal(status, 0, stdout);
  t.match(stdout, /^# Tested raft\.ts \(capstone-repair, seed 1\)$/m);
  t.match(stdout, /^ok 3 the old leader commits nothing more$/m);
  t.end();
});

test('the example shows how to step through a test, with a command that takes the run over', (t) => {
  const failedOnPurpose = capstoneTestFiles[capstoneTestFile].replace('// t.fail(', 't.fail(');
  const project = createInstalledProject({ ...work, [capstoneTestFile]: failedOnPurpose });

  const { stdout } = runOwnCommand(project, ['capstone']);
  const [, command = ''] = /^# See this run: npx raft-notebook (.*)/m.exec(stdout) ?? [];
  const shown = runCliIn(project, [...command.split(' '), '--print']).stdout;

  t.match(command, /\.trace\.jsonl \S*capstone.raft\.ts\S* --step \d+$/);
  t.match(shown, /Your code takes the same \d+ steps/);
  t.end();
});

test("a submission gets the project's tests, and not those that it contains", (t) => {
  const project = createInstalledProject({ ...work, ...capstoneTestFiles });

  const { status, stdout } = runOwnCommand(project, ['replicate', createFolderWith(submission)]);

  t.equal(status, 0, stdout);
  t.match(stdout, /^# Tested .*raft\.ts \(capstone-replicate, seed 1\)$/m);
  t.end();
});

test("inside a submission, a grader's command refuses its tests, even if it links to that", (t) => {
  const project = createInstalledProject(submission);

  const { status, stderr } = runCliIn(project, ['test', 'capstone', '.']);

  t.equal(status, 2);
  t.match(stderr, /^The tests in .* were not run/);
  t.end();
});

test('a project without tests is told to run `init`, which adds them and changes nothing', (t) => {
  const project = createInstalledProject({});
  runCliIn(project, ['init', '.']);
  rmSync(join(project, 'tests'), { recursive: true });

  const refusal = runInUsedProcess(project, ['test', 'capstone']);
  const upgrade = runCliIn(project, ['init', '.']);

  t.equal(refusal.status, 2);
  t.match(refusal.stderr, /does not exist.*\n +npx raft-notebook init \.\n$/);
  t.equal(
    upgrade.stdout,
    'Added tests/capstone.test.ts, tests/tsconfig.json. No existing files were changed.\n',
  );
  t.end();
});
