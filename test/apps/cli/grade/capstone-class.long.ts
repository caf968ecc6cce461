// An instructor grades a class's capstones with `grade --all`. A capstone is a Raft written from
// scratch in TypeScript, Python, or Go, and is graded in stages called milestones: Elect,
// Replicate, and so on. The programs here stop after Elect, because a whole Raft is slow to grade.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readCapstoneStarters } from '../../../../apps/grader/intake/choose-program.ts';
import { runGradingJob } from '../../../../apps/grader/jobs/worker.ts';
import { starterChapter } from '../../../../apps/grader/submission/starter.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { defaultProcessLimits } from '../../../../lib/grader/child-process/process-node.ts';
import { nodeAfter } from '../../../chapters/capstone/partial.ts';
import { createFolderWith, zipFiles } from '../../grader/handed-in.ts';
import { gradeWithArguments } from '../solutions.ts';
import { createStubWorkers } from '../stub-workers.ts';
import { runCliIn, withTinyGradings } from '../tiny-gradings.ts';
import { noLineInTime } from '../../../phrases.ts';

const skip = spawnSync('sh', ['-c', 'command -v python3 && command -v go']).status !== 0;

/** The grader's folder for temporary files, which must be empty after each command. */
const tempFolder = createFolderWith({});

/** Runs a command line. SECRET is a variable that no student's program may see. */
const runCommand = (cwd: string, line: string) =>
  runCliIn(cwd, line.split(' '), { TMPDIR: tempFolder, SECRET: 'secret' });

const commonFlags = '--seed 1 --skip-types --format gradescope';
const gradeClass = `grade class --all --chapter capstone ${commonFlags}`;

const readJson = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

/** Returns the rows of the gradebook, by the student's name. */
const readRows = (home: string) =>
  Object.fromEntries(readJson(home, 'graded/.rows.json').map((row) => [row.name, row]));

const listScores = ({ tests }) =>
  tests.map(({ name, score, max_score }) => [name, score, max_score]);

/** Programs that pass only the first milestone, by file extension. */
const programs = {
  ts: nodeAfter(1).replaceAll('../../', 'raft-notebook/'),
  // These are whole Rafts, but with a required field renamed, so they fail Replicate at once.
  py: readPackageFile('test/cases/capstone/correct.py').replaceAll('commitIndex', 'committed'),
  go: readPackageFile('test/cases/capstone/correct.go').replaceAll('commitIndex', 'committed'),
};

/** The same files, with this folder in front of their paths. */
const inFolder = (folder: string, files: object) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

/** One program, and the other languages' starter files with Windows line endings. */
const capstoneFiles = (extension: string) => ({
  ...Object.fromEntries(
    readCapstoneStarters().map(([name, text]) => [name, text.replaceAll('\n', '\r\n')]),
  ),
  [`raft.${extension}`]: programs[extension],
});

/** A student's project, which also has a chapter's exercise that must not be graded instead. */
const projectFiles = (extension: string) => ({
  ...inFolder('capstone', capstoneFiles(extension)),
  'chapters/08-persistence/exercise.ts': readPackageFile('chapters/08-persistence/exercise.ts'),
});

test(
  'a file, folder, or zip file in any language gets the points that its author saw at home',
  { skip },
  async (t) => {
    // Each student's name starts with the extension of their language.
    const home = createFolderWith({
      'class/ts-file.ts': programs.ts,
      'class/ts-project.zip': await zipFiles(inFolder('my-raft', projectFiles('ts'))),
      'class/py-file.py': programs.py,
      ...inFolder('class/py-project', projectFiles('py')),
      'class/go-folder.zip': await zipFiles(inFolder('capstone', capstoneFiles('go'))),
    });

    const { status, stdout } = runCommand(home, gradeClass);

    const rows = readRows(home);
    t.equal(status, 1);
    t.doesNotMatch(stdout, /Please check/);
    t.equal(Object.keys(rows).length, 5);

    for (const extension of Object.keys(programs)) {
      const project = createFolderWith(projectFiles(extension));
      const ownResult = JSON.parse(runCommand(project, `grade capstone ${commonFlags}`).stdout);

      const hasPartialCredit = ownResult.score > 0 && ownResult.tests.at(-1).score === 0;
      t.ok(hasPartialCredit, `${extension} has partial credit`);
      for (const name of Object.keys(rows).filter((each) => each.startsWith(extension))) {
        const classResult = readJson(home, `graded/${name}.json`);
        t.equal(rows[name].points, ownResult.score, name);
        t.deepEqual(listScores(classResult), listScores(ownResult), name);
      }
    }

    t.deepEqual(readdirSync(tempFolder), [], 'no temporary file is left');
    const studentFiles = readdirSync(join(home, 'class/py-project/capstone'));
    t.deepEqual(studentFiles.length, 3, 'nothing is added to raft.ts, raft.py, and raft.go');
  },
);

test("a new course's capstone test passes, and a failing hidden test blocks no milestone", (t) => {
  const home = createFolderWith({ 'raft.ts': programs.ts });
  runCommand(home, 'init . --course');

  // The sample test of the new course passes with our solution, however that is chosen.
  for (const flag of ['', ' --chapter capstone', ' --chapter figure-2']) {
    const line = `test capstone-restart/course.ts${flag}`;
    const { status } = runCommand(home, line);
    t.equal(status, 0, line);
  }

  // Another course adds a hidden test to Elect. It is worth 7 points, and always fails.
  const testId = 'capstone-elect/secret';
  const builtInPoints = readJson(home, 'points.json')['capstone-elect'];
  const course = createFolderWith({
    'course.json': JSON.stringify({ hidden: [testId], solutionFails: [testId] }),
    'points.json': JSON.stringify({ 'capstone-elect': { ...builtInPoints, secret: 7 } }),
    'capstone-elect/course.ts': "export default (test) => test('Secret', (t) => t.fail());",
  });

  const { stdout } = runCommand(
    home,
    `grade raft.ts --chapter capstone --course ${course} --seed 1`,
  );

  // "✗ Hidden test 1 (0 of 7)". The complaint about `log` shows that Replicate was still graded.
  t.match(stdout, /✗ Hidden test 1[^]*the state needs the field `log`/);
  t.doesNotMatch(stdout, /secret/i, "the test's name stays hidden");
  t.end();
});

test("the commands in a student's result work in a shell, even with awkward file names", (t) => {
  // `2 * count >` is the check for a majority. With `>=`, half of the nodes are enough.
  const home = createFolderWith({
    "class/Zoë O'Neil $HOME.ts": programs.ts.replace('2 * count >', '2 * count >='),
  });
  const out = `-week  1's "best"`;
  // This shell function prints each argument for `npx raft-notebook` on a line of its own.
  const npx = `npx() { shift; printf '%s\\n' "$@"; }`;
  const splitInShell = (line) =>
    spawnSync('sh', ['-c', `${npx}; ${line}`], { encoding: 'utf8' }).stdout.match(/.+/g);

  runCliIn(home, ['grade', 'elect', 'class', '--all', '--skip-types', '--out', `./${out}`]);

  const resultFile = readdirSync(join(home, out)).find((each) => each.endsWith('.txt'));
  const commands = readFileSync(join(home, out, resultFile), 'utf8').match(/npx raft-notebook .*/g);
  t.equal(commands.length, 2, 'one opens the failing run, and one shows what it can lead to');
  for (const command of commands) {
    const { status } = runCliIn(home, splitInShell(`${command} --print`));
    t.equal(status, 0, command);
  }
  t.end();
});

const needsLinux = { skip: skip || process.platform !== 'linux' };

test('a program is stopped at its limits, and leaves no process or file', needsLinux, (t) => {
  const pidFile = join(createFolderWith({}), 'pids');
  const failIfReached = "raise Exception('it was not stopped')";
  const home = createFolderWith({
    'class/memory/raft.py': `bytearray(400_000_000)\n${failIfReached}`,
    'class/output/raft.py': "print('x' * 500_000)",
    // This file is one large hole, and so takes no space.
    'class/disk/raft.py': `open('big', 'w').truncate(1_100_000_000)\n${failIfReached}`,
    // This one imports a file of its own, which tries to reveal the grader's variable SECRET.
    'class/helper/raft.py': 'from parts.say import say\nsay()',
    'class/helper/parts/say.py':
      "import os\ndef say(): raise Exception(os.getenv('SECRET', 'none'))",
    // This one starts a detached process, and notes its ID.
    'class/daemon/raft.py': `import subprocess
child = subprocess.Popen(['sleep', '100'], start_new_session=True, stdout=subprocess.DEVNULL)
print(child.pid, file=open('${pidFile}', 'a'))`,
    'class/typo/raft.go': 'package main\n\nfunc main() { missing() }\n',
  });

  runCommand(home, `${gradeClass} --allow-unsandboxed`);

  const rows = readRows(home);
  const expectedProblems = {
    memory: /MemoryError/,
    // "… the program printed this before it got a request: xxxx…"
    output: /printed (more than|this before)/,
    // "File too large (the size limit is 1000 MB per file)"
    disk: /File too large.*1000 MB/,
    helper: /Exception: none/,
    // "./raft.go:3:15: undefined: missing"
    typo: /raft.go:3.*undefined: missing/,
  };
  for (const [name, problem] of Object.entries(expectedProblems)) {
    t.match(rows[name].problem, problem, name);
  }
  t.deepEqual(rows.memory.notes, [
    'raft.py cannot be loaded: MemoryError (the memory limit is 250 MB per process).',
  ]);

  for (const pid of readFileSync(pidFile, 'utf8').trim().split('\n')) {
    // The process is gone (no output), or it is a zombie (state Z) that nobody has collected yet.
    const { stdout } = spawnSync('cat', [`/proc/${pid}/stat`], { encoding: 'utf8' });
    t.match(stdout, /^$|\) Z /, 'the detached process has ended');
  }
  t.deepEqual(readdirSync(tempFolder), [], 'no temporary file is left');
  t.end();
});

test('a program that never answers gets 0, because our starter is on time', { skip }, async (t) => {
  const home = createFolderWith({ 'class/sleeper/raft.py': 'import time\ntime.sleep(1000)' });
  const { secondsPerAnswer } = defaultProcessLimits;
  t.teardown(() => Object.assign(defaultProcessLimits, { secondsPerAnswer }));
  // The sleeper would miss any limit, so it gets a short one.
  const workers = createStubWorkers((job) => {
    const isStarter = job.chapter === starterChapter.name;
    defaultProcessLimits.secondsPerAnswer = isStarter ? secondsPerAnswer : 0.2;
    return runGradingJob(job);
  });
  const args = ['capstone', join(home, 'class'), '--all', '--out', join(home, 'graded')];

  await withTinyGradings(() => gradeWithArguments([...args, '--allow-unsandboxed'], workers));

  const { problem, points } = readRows(home).sleeper;
  t.match(problem, noLineInTime);
  t.equal(points, 0);
  t.equal(secondsPerAnswer, 10, 'the real limit');
});
