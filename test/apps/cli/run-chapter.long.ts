// A chapter's run.ts, in a checkout and in a project. test/package.long.ts runs one after a real install.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { chapterNames } from '../../../apps/cli/common/chapter-names.ts';
import { packageRoot } from '../../../lib/root.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { envOutsideNpm, runCliIn } from './command.ts';

const project = createFolderWith({});
const runText = (name: string) => readFileSync(join(project, 'chapters', name, 'run.ts'), 'utf8');

test('a new project has a run.ts for every chapter, and needs nothing else', (t) => {
  t.doesNotMatch(runCliIn(project, ['init', '.']).stdout, /needs tsx|too old/);
  for (const name of chapterNames)
    t.ok(runText(name).endsWith(`'raft-notebook/run';\n\nvoid runChapter('${name}');\n`), name);
  t.end();
});

test("a checkout's run.ts has the flags of `run`, and plays an exercise as it does", (t) => {
  const tsx = (...flags: string[]) =>
    spawnSync(
      process.execPath,
      [require.resolve('tsx/cli'), 'chapters/02-terms/run.ts', ...flags],
      {
        cwd: packageRoot,
        env: envOutsideNpm,
        encoding: 'utf8',
      },
    ).stdout;
  const run = (...flags: string[]) => runCliIn(packageRoot, ['run', '2', ...flags]).stdout;
  t.deepEqual(tsx('--help').match(/^ {2}--\w+/gm), run('--help').match(/^ {2}--\w+/gm));
  const printed = tsx('--own');
  t.match(printed, /with your node/);
  t.equal(printed, run('--own'));
  t.end();
});

/** The commands at the end of a printed chapter, without `npx raft-notebook`. */
const commandsIn = (folder: string, ...args: string[]) =>
  runCliIn(folder, ['run', ...args])
    .stdout.split('\nWhat to do next\n')[1]
    .match(/(?<=^npx raft-notebook ).*/gm)
    .map((line) => line.split(' '));

test('the commands at the end of a printed chapter work in a checkout and in a project', (t) => {
  for (const folder of [packageRoot, project]) {
    const [step, watch] = commandsIn(folder, '1');
    t.match(runCliIn(folder, step).stdout, /^Chapter 1: Roles\n.*\(first-to-time-out\)\n/);
    t.match(runCliIn(folder, [...watch, '--once']).stdout, /01-roles\/exercise\.ts/);
  }
  t.end();
});

test("a chapter without an exercise names none, and one with a student's node goes on with that node", (t) => {
  for (const [args, opens] of [
    [['14'], /^Chapter 14: /],
    [['1', '--own'], /with your node/],
    [['1', '--exercise'], /with your node/],
    [['1', '--exercise', 'chapters/01-roles/exercise.ts'], /with your node/],
  ] as const) {
    const [step, ...others] = commandsIn(project, ...args);
    t.deepEqual([step.slice(1, -2), others], [args, []]);
    t.match(runCliIn(project, step).stdout, opens);
  }
  t.end();
});

test('a folder with a Python node is sent to `grade`, also if macOS has copied it', (t) => {
  const folder = createFolderWith({ 'mine/._node.py': '\0\u0005', 'mine/node.py': 'print()' });
  const { status, stderr } = runCliIn(folder, ['run', '3', '--exercise', 'mine']);
  t.equal(status, 2);
  t.match(stderr, /can't\s+run\s+mine\/node\.py\.\s+To see a run of this program, grade it/);
  t.end();
});

test('an older project gets the files, and is told what they need', (t) => {
  const manifest = '{ "dependencies": { "raft-notebook": "0.7.0" } }';
  const older = createFolderWith({
    'package.json': manifest,
    'node_modules/raft-notebook/package.json': '{ "version": "0.7.0", "exports": {} }',
  });
  t.match(
    runCliIn(older, ['init', '.']).stdout,
    /^Added .*14-operations\/run\.ts[^]*npm install --save-exact tsx@\d[^]*too old/,
  );
  t.equal(readFileSync(join(older, 'package.json'), 'utf8'), manifest);
  t.end();
});

test('the grader does not take a run.ts for an exercise', (t) => {
  for (const name of ['03-voting', '14-operations']) {
    const handedIn = createFolderWith({ [`ada/chapters/${name}/run.ts`]: runText(name) });
    const { stdout, stderr } = runCliIn(handedIn, ['grade', 'ada', '--chapter', '3']);
    t.match(stdout + stderr, /No exercise was found/, name);
  }
  t.end();
});

test('a node with a faulty init is told so in one line, instead of being played', (t) => {
  const solution = readFileSync(join(packageRoot, 'chapters/01-roles/roles.ts'), 'utf8');
  for (const [fields, says] of [
    [
      'peers',
      /Your `init` function must return a state that includes the `id` it was given and a `peers` array\./,
    ],
    [
      'id',
      /Your `init` function must return a state that includes the `id` it was given and a `peers` array\./,
    ],
    [
      'id: id.name.first, peers',
      /Your `init` function threw an error: .*first.*\(exercise\.ts:\d+\)/,
    ],
  ] as const) {
    const folder = createFolderWith({
      'exercise.ts': solution.replace('({ id, peers', `({ ${fields}`),
    });
    const { status, stderr } = runCliIn(folder, [
      'run',
      '1',
      '--exercise',
      'exercise.ts',
      '--print',
    ]);
    t.equal(status, 2);
    t.match(stderr, says);
    t.equal(stderr.trim().split('\n').length, 1, stderr);
  }
  t.end();
});

test('an init that is faulty only at a restart is explained at that step', (t) => {
  const exercise = `export default {
    init: (id, peers, saved) => (saved ? {} : { id, peers, role: 'follower' }),
    step: (state) => ({ state, effects: [{ type: 'persist', currentTerm: 1 }] }),
  };`;
  const folder = createFolderWith({ 'node.ts': exercise });
  const { stdout } = runCliIn(folder, ['run', '8', '--exercise', 'node.ts', '--print']);
  t.match(
    stdout.replace(/\s+/g, ' '),
    /includes the `id` it was given and a `peers` array\. So [A-E] does nothing/,
  );
  t.end();
});
