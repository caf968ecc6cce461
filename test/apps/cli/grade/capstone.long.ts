// The capstone in a student's project, from the blank files on.

import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import {
  forgettingTimer,
  nodeAfter,
  withoutTypeCheck,
} from '../../../chapters/capstone/partial.ts';
import { runCliIn, startWatchIn } from '../short-gradings.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { typeError } from '../../../phrases.ts';

const project = createFolderWith({});

const typed = (...args: string[]) => runCliIn(project, args);
const write = (text: string) =>
  writeFileSync(
    join(project, 'capstone/raft.ts'),
    withoutTypeCheck(text).replaceAll('../../', 'raft-notebook/'),
  );

test('a folder that is only called capstone is graded like any other', (t) => {
  const folder = join(project, 'capstone');
  cpSync(join(packageRoot, 'chapters/01-roles/exercise.ts'), join(folder, '01-roles/exercise.ts'));
  t.match(typed('grade', 'capstone', '--skip-types').stdout, /01-roles: 0 of/);
  rmSync(folder, { recursive: true });
  t.end();
});

test('without the folder, the command says how to get it', (t) => {
  const { status, stderr } = typed('grade', 'capstone');
  t.equal(status, 2);
  t.match(stderr, /npx raft-notebook init \./);
  t.equal(typed('init', '.').status, 0);
  t.end();
});

for (const [file, program] of [
  ['raft.ts', 'node'],
  ['raft.py', 'python3'],
  ['raft.go', 'go'],
] as const) {
  const skip = spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0;
  test(`the blank ${file} is found, and told what to write first`, { skip }, (t) => {
    if (file !== 'raft.ts')
      appendFileSync(join(project, 'capstone', file), file === 'raft.py' ? '# A' : '// A');
    const { status, stdout } = typed('watch', 'capstone', '--once');
    t.equal(status, 1);
    t.ok(stdout.split('\n').includes(join('capstone', file)), stdout);
    t.match(
      stdout,
      /0 of 5 reached · Milestone 1, Elect[^]*needs\s+the\s+field\s+`currentTerm`[^]*notebook figure-2\n/,
    );
    t.doesNotMatch(stdout, typeError);
    t.doesNotMatch(stdout, /Replicate/);
    t.end();
  });

  test(`a syntax error in ${file} is shown in its line`, { skip }, (t) => {
    appendFileSync(join(project, 'capstone', file), '\n) oops\n');
    const { stdout } = typed('watch', 'capstone', '--once');
    t.match(stdout, RegExp(`\\ncapstone.${file}:\\d+\\n[^]*\\n> *\\d+ │ \\) oops\\n$`));
    t.end();
  });
}

test('grading stops at the first milestone that fails, with a run that the stepper opens', (t) => {
  write(nodeAfter(3));
  const { status, stdout } = typed('grade', 'capstone', '--skip-types', '--seed', '1');
  t.equal(status, 1);
  t.match(stdout, /^✓ Elect\n✓ Replicate\n✓ Repair\n[^]*Milestone 4, Commit safely/);
  t.match(stdout, /│ That breaks "[^]*│ ▶ +\d+ +. +gets [^]*See this run/);
  t.doesNotMatch(stdout, /Restart/);
  const [, command = ''] = /See this run: npx raft-notebook (.*)/.exec(stdout) ?? [];
  t.match(typed(...command.split(' '), '--print').stdout, /leader/);
  t.end();
});

test('a departure from the paper costs its points, and the next milestone is graded', (t) => {
  write(forgettingTimer(nodeAfter(1)));
  const { status, stdout } = typed('grade', 'capstone', 'capstone/raft.ts', '--skip-types');
  t.equal(status, 1);
  t.match(
    stdout,
    /^✗ Elect: 55 of 60 points\. .*move on\.\n[^]*See this run[^]*Milestone 2, Replicate/,
  );
  t.match(
    stdout,
    /\? capstone-repair to capstone-restart: never ran; Replicate comes first\n55 of/,
  );
  t.end();
});

test('one milestone is graded by itself', (t) => {
  write(nodeAfter(1));
  const first = typed('grade', 'capstone', 'elect', '--skip-types');
  t.equal(first.status, 0);
  t.match(first.stdout, /passes Elect\. No other milestone was checked/);
  const later = typed('watch', 'capstone', 'repair', '--once').stdout;
  t.match(later, / 0 never ran[^]*Milestone 3, Repair[^]*needs the field `log`/);
  t.end();
});

test('watch checks again after a save, and progress says how far it is', async (t) => {
  write('');
  const { child, until } = startWatchIn(t, project, ['capstone']);
  await until('Graded with');
  write(nodeAfter(1));
  const success = await until('Save again');
  t.match(success, /Your node passes Elect\.\n +Next is Replicate/);
  const nextVerdict = 'Milestone 2';
  t.notOk(success.includes(nextVerdict), success);
  write(`${nodeAfter(1)}\n// On to the log.`);
  t.match(await until(nextVerdict), /✓ Elect[^]*the state needs the field `log`/);
  child.kill();
  for (const name of readdirSync(join(project, 'chapters')).slice(1))
    rmSync(join(project, 'chapters', name), { recursive: true });
  t.match(typed('progress').stdout, /Capstone: 1 of 5 milestones\. To work on "Replicate"/);
});

test('extensions are checked after the milestones', (t) => {
  write(nodeAfter(5));
  const { status, stdout } = typed('watch', 'capstone', '--once', '--features', 'check-quorum');
  t.equal(status, 1);
  t.match(
    stdout,
    /✓ Restart\n[^]*Extensions[^]*figure-2\+check-quorum[^]*✗ Raft: A leader that hears too few/,
  );
  t.end();
});
