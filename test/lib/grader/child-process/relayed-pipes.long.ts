// On Windows, the grader talks to a student's program through a relay: a worker thread that starts
// the program and passes its input and output on. Apart from killing a process tree, that is the
// same code on every system, so these tests run everywhere.

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import test from 'tape';
import { packageRoot } from '../../../../lib/files/root.ts';
import { splitCommand } from '../../../../lib/grader/child-process/command.ts';
import { spawnWithPipes, ProgramProcess } from '../../../../lib/grader/child-process/process.ts';
import { RelayedPipes } from '../../../../lib/grader/child-process/relayed-pipes.ts';
import { noLineInTime, programExited, regex } from '../../../phrases.ts';

// The name has characters that need care in a shell command.
const folder = mkdtempSync(join(tmpdir(), "Zoë's Uni & Co "));
test.onFinish(() => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }));

const spawnWithRelay = (launch) => new RelayedPipes(launch);

/** A limit on an answer that even a busy machine does not reach. */
const ampleSeconds = 600;

let programCount = 0;

/** Writes a Node.js program that runs this code for each `line`, and returns how to launch it. */
function writeProgram(code: string) {
  const file = join(folder, `${programCount++}.js`);
  writeFileSync(
    file,
    `require('readline').createInterface(process.stdin).on('line', (line) => { ${code} });`,
  );
  return { command: `"${process.execPath}" "${file}"`, folder };
}

const connections = { 'a relay': spawnWithRelay, 'the usual pipes': spawnWithPipes };

for (const [way, connect] of Object.entries(connections)) {
  test(`through ${way}, lines arrive whole, in UTF-8, and without a carriage return`, (t) => {
    const echo = writeProgram(`process.stdout.write(line + '\\r\\n')`);
    const program = new ProgramProcess(echo, connect);
    t.teardown(() => program.stop());
    // This has 380,000 bytes. The limit is 400,000 for each answer, not for both together.
    const longLine = 'ë'.repeat(190_000);

    for (const line of ['Zoë 日本 🙂', '', longLine, longLine, 'last']) {
      const answer = program.ask(line, ampleSeconds);

      // `t.equal` would print the long lines if it failed.
      t.ok(answer === line, `a line of ${line.length} characters comes back`);
    }
    t.end();
  });

  test(`through ${way}, each answer comes with its own standard error`, (t) => {
    const program = new ProgramProcess(writeProgram('console.error(line); console.log()'), connect);
    t.teardown(() => program.stop());

    for (const line of ['one', 'two']) {
      program.ask(line, ampleSeconds);

      t.equal(program.takeStderr(), `${line}\n`);
    }
    t.end();
  });

  test(`through ${way}, a crash with the line ends of Windows has its message and place`, (t) => {
    // A location counts only if its file is in the program's folder.
    writeFileSync(join(folder, 'raft.py'), '');
    // The noise exceeds the 400,000 bytes of standard error that are kept.
    const noise = 'noise\r\n'.repeat(200_000);
    const stderr = `${noise}Traceback (most recent call last):\r\n  File "raft.py", line 7, in step\r\nKeyError: 'ë'\r\n`;
    const code = `process.stderr.write(${JSON.stringify(stderr)}, () => process.exit(1))`;
    const program = new ProgramProcess(writeProgram(code), connect);
    t.teardown(() => program.stop());

    t.throws(() => program.ask('', ampleSeconds), {
      message: "KeyError: 'ë'",
      locations: [{ file: 'raft.py', line: 7 }],
    });
    t.end();
  });
}

test('through a relay, a program that does not answer with one line gets an error that says why', (t) => {
  const cases = [
    {
      what: 'two lines',
      launch: writeProgram(`process.stdout.write('a\\r\\nb\\r\\n')`),
      message: /but the program printed 2: a ↵ b$/,
    },
    {
      what: 'an endless line',
      launch: writeProgram(`setInterval(() => process.stdout.write('x'.repeat(50_000)))`),
      message: /more than 400000/,
    },
    {
      what: 'an exit',
      launch: writeProgram('process.exit()'),
      message: programExited,
    },
    {
      what: 'no answer',
      launch: writeProgram(''),
      seconds: 0.3,
      message: regex`${noLineInTime} 0.3 s`,
    },
    {
      what: 'no such program',
      launch: { command: 'no-such-program', folder },
      // The shell's error names the program, or on Windows, it ends with "batch file".
      message: /no-such-program|batch file/,
    },
    {
      what: 'no such folder',
      launch: { command: 'echo', folder: join(folder, 'gone') },
      message: /ENOENT/,
    },
  ];

  for (const { what, launch, seconds = ampleSeconds, message } of cases) {
    const program = new ProgramProcess(launch, spawnWithRelay);

    t.throws(() => program.ask('', seconds), message, what);
    program.stop();
  }
  t.end();
});

test('through a relay, a program gets PYTHONUTF8=1, and our variables unless it has its own', (t) => {
  process.env.SECRET = 'yes';
  const launch = writeProgram('console.log(process.env.PYTHONUTF8, process.env.SECRET)');
  const cases = [
    { env: undefined, prints: '1 yes' },
    { env: {}, prints: '1 undefined' },
  ];

  for (const { env, prints } of cases) {
    const program = new ProgramProcess({ ...launch, env }, spawnWithRelay);
    const answer = program.ask('', ampleSeconds);
    program.stop();

    t.equal(answer, prints);
  }
  t.end();
});

/**
 * Starts a child, writes both process IDs to the file that the line names, and hangs. Before it
 * hangs, it answers if the line is "answer".
 */
const hangingCode = `const child = require('child_process').spawn(process.execPath, ['-e', 'setInterval(() => {}, 1e6)'], { stdio: 'ignore' });
  require('fs').writeFileSync(line, process.pid + ' ' + child.pid);
  if (line === 'answer') require('fs').writeSync(1, '\\n');
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);`;

function isRunning(pid: number) {
  try {
    // A stopped thread can't collect its program's exit code, which leaves a zombie (state Z).
    const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', String(pid)], { encoding: 'utf8' });
    return process.kill(pid, 0) && !stdout?.includes('Z');
  } catch {
    return false;
  }
}

/** Waits up to a minute for the processes in this file to end, and returns those that don't. */
async function findSurvivors(pidFile: string) {
  const pids = readFileSync(join(folder, pidFile), 'utf8').split(' ').map(Number);
  for (let tries = 0; tries < 600 && pids.some(isRunning); tries++) await setTimeout(100);
  return pids.filter(isRunning);
}

test('stopping a relayed program that hangs kills it and its children', async (t) => {
  const program = new ProgramProcess(writeProgram(hangingCode), spawnWithRelay);
  program.ask('answer', ampleSeconds);

  program.stop();

  t.deepEqual(await findSurvivors('answer'), []);
});

test('a hanging program and its children are killed if the thread that waits for it ends', async (t) => {
  // `watch` terminates its grading thread like this when the student saves a file.
  const requireCode = (file: string) =>
    `require(${JSON.stringify(join(packageRoot, 'lib/grader/child-process', file))})`;
  const thread = new Worker(
    `const start = (launch) => new (${requireCode('relayed-pipes.ts')}.RelayedPipes)(launch);
    new (${requireCode('process.ts')}.ProgramProcess)(${JSON.stringify(writeProgram(hangingCode))}, start).ask('silent', 600);`,
    { eval: true, execArgv: [] },
  );
  await once(thread, 'online');
  while (!existsSync(join(folder, 'silent'))) await setTimeout(20);
  // After half a second without an answer, the relay tells a watchdog process what to kill.
  await setTimeout(3000);

  await thread.terminate();

  t.deepEqual(await findSurvivors('silent'), []);
});

const sleepWithoutEventLoop = (ms) =>
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

test("a stopped program ends even if the grader's thread never returns to its event loop", (t) => {
  // When the program exits, it creates the file that the line names.
  const code = `process.on('exit', () => require('fs').writeFileSync(line, '')); console.log()`;
  const program = new ProgramProcess(writeProgram(code), spawnWithRelay);
  program.ask('ended', ampleSeconds);
  const hasEnded = () => existsSync(join(folder, 'ended'));

  program.stop();
  for (let tries = 0; tries < 200 && !hasEnded(); tries++) sleepWithoutEventLoop(100);

  t.true(hasEnded());
  t.end();
});

test('a command of plain or quoted words is split, so that it needs no shell', (t) => {
  t.deepEqual(splitCommand('./raft.exe'), ['./raft.exe']);
  t.deepEqual(splitCommand(String.raw` "C:\Zoë's Uni & Co (100%)\python.exe"  src\raft.py`), [
    String.raw`C:\Zoë's Uni & Co (100%)\python.exe`,
    String.raw`src\raft.py`,
  ]);
  t.end();
});

test('a command is left to the shell if it has shell syntax, is a batch file, or is empty', (t) => {
  for (const command of ['cd src && raft', 'raft 2>log', '%PY% raft.py', 'run.CMD', 'a "b', '']) {
    t.deepEqual(splitCommand(command), [], command);
  }
  t.end();
});
