// A class of capstones, as an instructor grades it. Most students stop at an early milestone, because a whole Raft takes long.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readCapstoneStarters } from '../../../../apps/grader/intake/choose-program.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { quoteForShell } from '../../../../lib/terminal/format-command.ts';
import { nodeAfter } from '../../../chapters/capstone/partial.ts';
import { createFolderWith, zipFiles } from '../../grader/handed-in.ts';
import { cliPath, envOutsideNpm } from '../command.ts';
import { runCliIn } from '../short-gradings.ts';

const skip = spawnSync('sh', ['-c', 'command -v python3 && command -v go']).status !== 0;
const temporary = createFolderWith({});

const typed = (cwd: string, line: string) =>
  runCliIn(cwd, line.split(' '), { TMPDIR: temporary, SECRET: 'secret' });

const jsonAt = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));
const rowsIn = (home: string) =>
  Object.fromEntries(jsonAt(home, 'graded/.rows.json').map((row) => [row.name, row]));
const within = (folder: string, files: object) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

const programs = {
  ts: nodeAfter(1).replaceAll('../../', 'raft-notebook/'),
  // These two elect a leader. Then they lack a field, which is quick to find.
  py: readPackageFile('test/cases/capstone/correct.py').replaceAll('commitIndex', 'committed'),
  go: readPackageFile('test/cases/capstone/correct.go').replaceAll('commitIndex', 'committed'),
};
const folderWith = (ending: string) => ({
  ...Object.fromEntries(
    readCapstoneStarters().map(([name, text]) => [name, text.replaceAll('\n', '\r\n')]),
  ),
  [`raft.${ending}`]: programs[ending],
});
const projectWith = (ending: string) => ({
  ...within('capstone', folderWith(ending)),
  'chapters/08-persistence/exercise.ts': readPackageFile('chapters/08-persistence/exercise.ts'),
});
const usual = '--seed 1 --skip-types --format gradescope';
const scoresOf = ({ tests }) => tests.map(({ name, score, max_score }) => [name, score, max_score]);

test(
  'each student gets the points that they saw, in any language and form',
  { skip },
  async (t) => {
    const home = createFolderWith({
      'class/ts-file.ts': programs.ts,
      'class/ts-project.zip': await zipFiles(within('my-raft', projectWith('ts'))),
      'class/py-file.py': programs.py,
      ...within('class/py-project', projectWith('py')),
      'class/go-folder.zip': await zipFiles(within('capstone', folderWith('go'))),
    });
    const line = `grade class --all --chapter capstone --allow-unsandboxed ${usual}`;
    const { status, stdout } = typed(home, line);
    t.equal(status, 1);
    t.doesNotMatch(stdout, /Please check/);
    const rows = rowsIn(home);
    t.equal(Object.keys(rows).length, 5);
    for (const ending of Object.keys(programs)) {
      const saw = JSON.parse(
        typed(createFolderWith(projectWith(ending)), `grade capstone ${usual}`).stdout,
      );
      t.ok(saw.score > 0 && saw.tests.at(-1).score === 0, `${ending} has partial credit`);
      for (const name of Object.keys(rows).filter((each) => each.startsWith(ending))) {
        t.equal(rows[name].points, saw.score, name);
        t.deepEqual(scoresOf(jsonAt(home, `graded/${name}.json`)), scoresOf(saw), name);
      }
    }
    t.deepEqual(readdirSync(temporary), []);
    t.deepEqual(readdirSync(join(home, 'class/py-project/capstone')).length, 3);
  },
);

test('without the flag, Python and Go do not run, and get neither points nor a result', (t) => {
  const home = createFolderWith({ 'class/bo/raft.go': programs.go });
  const ran = join(home, 'ran');
  writeFileSync(join(home, 'class/ada.py'), `open('${ran}', 'w')\n${programs.py}`);
  const { stdout } = typed(home, `grade class --all --chapter capstone ${usual}`);
  t.match(
    stdout,
    /Please check:\n.*ada.py was not run, because the grader has no sandbox for Python.*`--allow-unsandboxed`.\n.*raft.go was not run, because the grader has no sandbox for Go/,
  );
  for (const { name, points } of Object.values(rowsIn(home))) {
    t.equal(points, null);
    t.notOk(existsSync(join(home, `graded/${name}.json`)));
  }
  const alone = typed(home, `grade class/ada.py --chapter capstone ${usual} --out results.json`);
  t.equal(alone.status, 2);
  t.match(alone.stderr, /--allow-unsandboxed/);
  t.notOk(existsSync(join(home, 'results.json')) || existsSync(ran));
  t.end();
});

test("a course's test costs its own points, and no later milestone", (t) => {
  const home = createFolderWith({ 'raft.ts': programs.ts });
  typed(home, 'init . --course');
  t.equal(typed(home, 'test capstone-restart/course.ts').status, 0);
  for (const name of ['capstone', 'figure-2'])
    t.equal(typed(home, `test capstone-restart/course.ts --chapter ${name}`).status, 0, name);
  const id = 'capstone-elect/secret';
  const course = createFolderWith({
    'course.json': JSON.stringify({ hidden: [id], solutionFails: [id] }),
    'points.json': JSON.stringify({
      'capstone-elect': { ...jsonAt(home, 'points.json')['capstone-elect'], secret: 7 },
    }),
    'capstone-elect/course.ts': "export default (test) => test('Secret', (t) => t.fail());",
  });
  const { stdout } = typed(home, `grade raft.ts --chapter capstone --course ${course} --seed 1`);
  t.match(stdout, /✗ Hidden test 1[^]*the state needs the field `log`/);
  t.doesNotMatch(stdout, /secret/i);
  t.end();
});

test("the commands in a student's result work from the course's folder", (t) => {
  const home = createFolderWith({
    "class/Zoë O'Neil $HOME.ts": programs.ts.replace('2 * count >', '2 * count >='),
  });
  const npx = `npx() { shift; "${process.execPath}" "${cliPath}" "$@"; }`;
  const shell = (line) =>
    spawnSync('sh', ['-c', `${npx}; ${line}`], { cwd: home, env: envOutsideNpm });
  const out = `-week  1's "best"`;
  shell(
    `npx raft-notebook grade class --all --chapter elect --skip-types --out ${quoteForShell(`./${out}`)}`,
  );
  const name = readdirSync(join(home, out)).find((each) => each.endsWith('.txt'));
  const commands = readFileSync(join(home, out, name), 'utf8').match(/npx raft-notebook .*/g);
  t.equal(commands.length, 2, 'the run, and the one that shows the harm');
  for (const command of commands) t.equal(shell(`${command} --print`).status, 0, command);
  t.end();
});

const isLinux = process.platform === 'linux';

test('a program is stopped at its limits, and leaves nothing', { skip: skip || !isLinux }, (t) => {
  const pids = join(createFolderWith({}), 'pids');
  const failing = "raise Exception('it was not stopped')";
  const home = createFolderWith({
    'class/memory/raft.py': `bytearray(400_000_000)\n${failing}`,
    'class/output/raft.py': "print('x' * 500_000)",
    'class/disk/raft.py': `open('big', 'w').write('x' * 30_000_000)\n${failing}`,
    'class/helper/raft.py': 'from parts.say import say\nsay()',
    'class/helper/parts/say.py':
      "import os\ndef say(): raise Exception(os.getenv('SECRET', 'none'))",
    'class/daemon/raft.py': `import subprocess
child = subprocess.Popen(['sleep', '100'], start_new_session=True, stdout=subprocess.DEVNULL)
print(child.pid, file=open('${pids}', 'a'))`,
    'class/sleeper/raft.py': 'import time\ntime.sleep(1000)',
    'class/typo/raft.go': 'package main\n\nfunc main() { missing() }\n',
  });
  typed(home, `grade class --all --chapter capstone --allow-unsandboxed ${usual}`);
  const rows = rowsIn(home);
  for (const [name, says] of Object.entries({
    memory: /MemoryError/,
    output: /printed (more than|this before)/,
    disk: /File too large.*20 MB/,
    helper: /Exception: none/,
    typo: /raft.go:3.*undefined: missing/,
  }))
    t.match(rows[name].problem, says);
  t.match(rows.sleeper.notes.join(), /timed out, even when nothing else was being graded/);
  t.deepEqual(rows.memory.notes, [
    'raft.py cannot be loaded: MemoryError (the memory limit is 250 MB per process).',
  ]);
  for (const pid of readFileSync(pids, 'utf8').trim().split('\n')) {
    // Nobody may have collected its exit code yet.
    const { stdout } = spawnSync('cat', [`/proc/${pid}/stat`], { encoding: 'utf8' });
    t.match(stdout, /^$|\) Z /);
  }
  t.deepEqual(readdirSync(temporary), []);
  t.end();
});
