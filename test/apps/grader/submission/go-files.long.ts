// A capstone in several files of Go, at home and in a class.

import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { loadChosenNode } from '../../../../apps/cli/database/custom-node.ts';
import { findBegunCapstoneFile } from '../../../../apps/grader/capstone.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { quoteForShell } from '../../../../lib/terminal/format-command.ts';
import { runCliIn } from '../../cli/short-gradings.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';

const skip = spawnSync('go', ['version']).status !== 0 && !process.env.NO_SKIPS;

const whole = readPackageFile('test/cases/capstone/correct.go');
const [stepFunction] = /^func step[^]*?^\}/m.exec(whole);
const [rest, step] = [whole.replace(stepFunction, ''), `package main\n${stepFunction}`];
const typo = `${step}\nvar x = missing`;
const split = { 'raft.go': rest, 'step.go': step, 'old.go': whole, 'step_test.go': typo };
const besideDraft = { 'raft.go': whole, 'old.go': whole, 'draft.go': typo };
const debugIf = (tag: string) => `//go:build ${tag}\n\npackage main\nconst debug = "${tag}"`;
const withTags = {
  'raft.go': `${whole}\nvar _ = debug`,
  'on.go': debugIf('debug'),
  'off.go': debugIf('!debug'),
};

const projectWith = (files: object) =>
  createFolderWith(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [`capstone/${name}`, text])),
  );

test(
  'grade builds the files that a program needs, and the database can load it',
  { skip },
  async (t) => {
    for (const files of [split, besideDraft, withTags]) {
      const home = projectWith(files);
      t.match(runCliIn(home, ['grade', 'capstone', 'elect']).stdout, /raft.go passes Elect/);
      const { rules, stop } = await loadChosenNode({
        exec: quoteForShell(join(home, 'capstone/raft')),
      });
      t.equal(rules.step(rules.init('A', []), { type: 'ElectionTimeout' }).state.role, 'leader');
      stop();
    }
  },
);

test('watch follows the file that was saved last, and shows its error', { skip }, (t) => {
  const home = projectWith({ ...split, 'step.go': typo, 'raft.py': 'begun' });
  utimesSync(join(home, 'capstone/raft.go'), 1, 1);
  utimesSync(join(home, 'capstone/raft.py'), 2, 2);
  t.equal(findBegunCapstoneFile(join(home, 'capstone')), join(home, 'capstone/raft.go'));
  t.match(
    runCliIn(home, ['watch', 'capstone', '--once']).stdout,
    /capstone\/step.go[^]*var x = missing/,
  );
  t.end();
});

test('a class is graded by the latest upload of each file', { skip }, async (t) => {
  const home = createFolderWith({
    'class/ada_11_101_raft.go': rest,
    'class/ada_11_102_step.go': typo,
    'class/ada_11_103_step-1.go': step,
    'class/bo_12_104_raft.zip': await zipFiles(besideDraft),
    'class/cy_13_105_raft.zip': await zipFiles({
      'raft.go': step,
      'main.go': rest,
      'on.go': withTags['on.go'],
      'off.go': withTags['off.go'],
      'go.mod': 'module raft\ngo 1.18\n',
    }),
  });
  const { stdout } = runCliIn(
    home,
    'grade class --all --chapter elect --allow-unsandboxed'.split(' '),
  );
  const rows = JSON.parse(readFileSync(join(home, 'graded/.rows.json'), 'utf8'));
  t.deepEqual(
    rows.map(({ points }) => points),
    [60, 60, 60],
  );
  t.doesNotMatch(stdout, /main\.go/, 'main.go is no second program');
  for (const other of ['bo_12_104', 'cy_13_105']) rmSync(join(home, `class/${other}_raft.zip`));
  const alone = runCliIn(home, 'grade class --chapter elect --allow-unsandboxed'.split(' '));
  t.equal(alone.status, 0, 'so are the uploads of one student');
});
