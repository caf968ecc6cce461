// The way in which Windows talks to a program. It is the same code on every system, except for killing a tree.

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import test from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { splitCommand } from '../../../../lib/grader/sandbox/command.ts';
import { spawnWithPipes, ProgramProcess } from '../../../../lib/grader/sandbox/process.ts';
import { RelayedPipes } from '../../../../lib/grader/sandbox/relayed-pipes.ts';

const folder = mkdtempSync(join(tmpdir(), "Zoë's Uni & Co "));
test.onFinish(() => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }));

const relayed = (launch) => new RelayedPipes(launch);
let programs = 0;

/** A program that runs this code for each `line`. */
function launchOf(code: string) {
  const file = join(folder, `${programs++}.js`);
  writeFileSync(
    file,
    `require('readline').createInterface(process.stdin).on('line', (line) => { ${code} });`,
  );
  return { command: `"${process.execPath}" "${file}"`, folder };
}

for (const [way, start] of [
  ['a relay', relayed],
  ['the usual pipes', spawnWithPipes],
] as const) {
  test(`through ${way}, lines arrive whole, in UTF-8, and without a carriage return`, (t) => {
    const program = new ProgramProcess(launchOf(`process.stdout.write(line + '\\r\\n')`), start);
    for (const line of ['Zoë 日本 🙂', '', 'ë'.repeat(190_000), 'ë'.repeat(190_000), 'last'])
      t.ok(program.ask(line, 600) === line);
    program.stop();
    t.end();
  });

  test(`through ${way}, each answer comes with its own standard error`, (t) => {
    const program = new ProgramProcess(launchOf('console.error(line); console.log()'), start);
    for (const line of ['one', 'two']) {
      program.ask(line, 600);
      t.equal(program.takeStderr(), `${line}\n`);
    }
    program.stop();
    t.end();
  });

  test(`through ${way}, a crash with the line ends of Windows has its message and place`, (t) => {
    writeFileSync(join(folder, 'raft.py'), '');
    const trace = `${'noise\r\n'.repeat(200_000)}Traceback (most recent call last):\r\n  File "raft.py", line 7, in step\r\nKeyError: 'ë'\r\n`;
    const code = `process.stderr.write(${JSON.stringify(trace)}, () => process.exit(1))`;
    const program = new ProgramProcess(launchOf(code), start);
    t.throws(() => program.ask('', 600), {
      message: "KeyError: 'ë'",
      locations: [{ file: 'raft.py', line: 7 }],
    });
    program.stop();
    t.end();
  });
}

test('through a relay, a program that does not answer with one line gets one message', (t) => {
  const cases = [
    [launchOf(`process.stdout.write('a\\r\\nb\\r\\n')`), /but the program printed 2: a ↵ b$/],
    [launchOf(`setInterval(() => process.stdout.write('x'.repeat(50_000)))`), /more than 400000/],
    [launchOf('process.exit()'), /the program exited or closed its standard output/],
    [launchOf(''), /did not print a line within 0.3 s/, 0.3],
    [{ command: 'no-such-program', folder }, /no-such-program|batch file/],
    [{ command: 'echo', folder: join(folder, 'gone') }, /ENOENT/],
  ] as const;
  for (const [launch, message, seconds = 600] of cases) {
    const program = new ProgramProcess(launch, relayed);
    t.throws(() => program.ask('', seconds), message);
    program.stop();
  }
  t.end();
});

test('through a relay, Python is told to use UTF-8, and a program gets only the variables it is given', (t) => {
  process.env.SECRET = 'yes';
  const launch = launchOf('console.log(process.env.PYTHONUTF8, process.env.SECRET)');
  for (const [env, expected] of [
    [undefined, '1 yes'],
    [{}, '1 undefined'],
  ] as const) {
    const program = new ProgramProcess({ ...launch, env }, relayed);
    t.equal(program.ask('', 600), expected);
    program.stop();
  }
  t.end();
});

/** Starts a child, writes both process IDs to the file that the line names, answers if it is told to, and hangs. */
const hanging = `const child = require('child_process').spawn(process.execPath, ['-e', 'setInterval(() => {}, 1e6)'], { stdio: 'ignore' });
  require('fs').writeFileSync(line, process.pid + ' ' + child.pid);
  if (line === 'answer') require('fs').writeSync(1, '\\n');
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);`;

async function leftOf(file: string) {
  const pids = readFileSync(join(folder, file), 'utf8').split(' ').map(Number);
  const isRunning = (pid: number) => {
    try {
      // Nobody collects the exit code for a thread that was stopped, so the process stays as a zombie.
      const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', String(pid)], { encoding: 'utf8' });
      return process.kill(pid, 0) && !stdout?.includes('Z');
    } catch {
      return false;
    }
  };
  for (let tries = 0; tries < 600 && pids.some(isRunning); tries++) await setTimeout(100);
  return pids.filter(isRunning);
}

test('a relayed program that hangs is killed with its children', async (t) => {
  const program = new ProgramProcess(launchOf(hanging), relayed);
  program.ask('answer', 600);
  program.stop();
  t.deepEqual(await leftOf('answer'), []);
});

test('that also happens if the thread that waits for it is stopped, as by a save in watch', async (t) => {
  const sandbox = (file: string) =>
    `require(${JSON.stringify(join(packageRoot, 'dist/lib/grader/sandbox', file))})`;
  const thread = new Worker(
    `const start = (launch) => new (${sandbox('relayed-pipes.js')}.RelayedPipes)(launch);
    new (${sandbox('process.js')}.ProgramProcess)(${JSON.stringify(launchOf(hanging))}, start).ask('silent', 600);`,
    { eval: true, execArgv: [] },
  );
  await once(thread, 'online');
  while (!existsSync(join(folder, 'silent'))) await setTimeout(20);
  // The relay takes half a second to think that it may hang.
  await setTimeout(3000);
  await thread.terminate();
  t.deepEqual(await leftOf('silent'), []);
});

test('a relayed program is ended while the judge goes on without its event loop', (t) => {
  const code = `process.on('exit', () => require('fs').writeFileSync(line, '')); console.log()`;
  const program = new ProgramProcess(launchOf(code), relayed);
  program.ask('ended', 600);
  program.stop();
  const hasEnded = () => existsSync(join(folder, 'ended'));
  for (let tries = 0; tries < 200 && !hasEnded(); tries++)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  t.true(hasEnded());
  t.end();
});

test('a command of plain words needs no shell', (t) => {
  t.deepEqual(splitCommand('./raft.exe'), ['./raft.exe']);
  t.deepEqual(splitCommand(String.raw` "C:\Zoë's Uni & Co (100%)\python.exe"  src\raft.py`), [
    String.raw`C:\Zoë's Uni & Co (100%)\python.exe`,
    String.raw`src\raft.py`,
  ]);
  for (const command of ['cd src && raft', 'raft 2>log', '%PY% raft.py', 'run.CMD', 'a "b', ''])
    t.deepEqual(splitCommand(command), [], command);
  t.end();
});
