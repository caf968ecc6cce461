// A sandboxed program is stopped when it exceeds a budget. The budgets here are small, and each
// program takes a fixed amount and then waits. If nothing stops it, the runner fails the test.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import test from 'tape';
import { findSandboxProblem } from '../../../../apps/grader/submission/bubblewrap.ts';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import {
  confineCommands,
  confineProgram,
} from '../../../../apps/grader/submission/process-limits.ts';
import { assertSomeProgramStarts } from '../../../../apps/grader/submission/sandbox-trial.ts';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { ProcessNode } from '../../../../lib/grader/child-process/process-node.ts';
import { createFolderWith } from '../handed-in.ts';

const needsSandbox = {
  skip:
    !process.env.NO_SKIPS && (findSandboxProblem() !== undefined || !isCommandInstalled('python3')),
};

const budgets = {
  node: { memoryMegabytes: 40, processes: 12, threads: 30 },
  build: { memoryMegabytes: 40, processes: 16, threads: 30 },
  diskMegabytes: 2,
};

async function confine(t, commands, files = {}, sandbox = { hiddenPaths: [], budgets }) {
  const { program, close } = await confineCommands(createFolderWith(files), commands, sandbox);
  t.teardown(close);
  return program;
}

const start = ({ command, folder, env }) => spawn('sh', ['-c', command], { cwd: folder, env });

const readBudgetFile = ({ budgetFile }) => readFileSync(budgetFile, 'utf8');

const diskSentence = 'the program exceeded its disk budget of 2 MB';
const memorySentence = 'a node of the program exceeded its memory budget of 40 MB';
const processSentence = 'a node of the program exceeded its budget of 12 processes';
const wait = 'sleep 600';
const python = (code) => `python3 -c 'import os, threading, time\n${code}\ntime.sleep(600)'`;

const excesses = [
  ['memory', python('kept = b"x" * 60_000_000'), memorySentence],
  ['memory in several processes', python('os.fork(); kept = b"x" * 25_000_000'), memorySentence],
  ['files in its /tmp', `head -c 60000000 /dev/zero > /tmp/a; ${wait}`, memorySentence],
  [
    'detached processes',
    `for i in $(seq 20); do (env -i setsid ${wait} &); done; ${wait}`,
    processSentence,
  ],
  [
    'threads',
    python('for _ in range(40): threading.Thread(target=time.sleep, args=[600]).start()'),
    'a node of the program exceeded its budget of 30 threads',
  ],
  [
    'small files',
    `for f in a b ~/c; do head -c 900000 /dev/zero > $f; done; ${wait}`,
    diskSentence,
  ],
  ['empty files', `touch $(seq 600); ${wait}`, diskSentence],
  ['a deleted file', `exec > a; rm a; head -c 3000000 /dev/zero; ${wait}`, diskSentence],
];

for (const [what, command, sentence] of excesses) {
  test(`a program that exceeds a budget with ${what} is stopped`, needsSandbox, async (t) => {
    const program = await confine(t, { command });

    await once(start(program), 'close');

    t.equal(readBudgetFile(program), sentence);
  });
}

test('a classmate goes on, and the files that were handed in are free', needsSandbox, async (t) => {
  const classmate = await confine(t, { command: 'cat' }, { 'old.log': Buffer.alloc(3_000_000) });
  const greedy = await confine(t, { command: `head -c 3000000 /dev/zero > a; ${wait}` });
  const running = start(classmate);

  await once(start(greedy), 'close');
  running.stdin.end('still here');

  t.equal(await text(running.stdout), 'still here');
  t.notOk(existsSync(classmate.budgetFile));
  t.deepEqual(await once(start(greedy), 'close'), [137, null], 'the other does not start again');
});

test('a budget explains only the failure that it has caused', needsSandbox, async (t) => {
  const code = `import sys, time
for line in sys.stdin:
    if "leak" in line: kept = b"x" * 60_000_000; time.sleep(600)
    if "typo" in line: raise Exception("a typo")
    print('{"state": {"ok": true}}', flush=True)`;
  const file = { kind: 'file', name: 'raft.py', bytes: 1, read: async () => Buffer.from(code) };
  const sandbox = { hiddenPaths: [], budgets };
  const { program, close } = await confineProgram(
    { file, enclosingFolders: [] },
    'raft.py',
    sandbox,
  );
  const node = new ProcessNode(program, { secondsPerAnswer: 600 });
  const nextMilestone = new ProcessNode(program, { secondsPerAnswer: 600 });
  t.teardown(() => node.stop());
  t.teardown(() => nextMilestone.stop());
  t.teardown(close);

  t.throws(() => node.init('leak', []), new RegExp(memorySentence));
  t.throws(() => nextMilestone.init('typo', []), /a typo/);
});

test('a build that exceeds its budget fails with that reason', needsSandbox, async (t) => {
  const build = `for i in $(seq 20); do ${wait} & done; wait`;
  const program = await confine(t, { command: 'cat', build });

  const error = await loadSubmittedNode(program).catch((thrown) => thrown);

  t.match(error.message, /the program's build exceeded its budget of 16 processes/);
  t.equal(program.maxBuildSeconds, 600);
});

test("exceeding a budget at the start isn't blamed on the sandbox", needsSandbox, async (t) => {
  const submitted = await confine(t, { command: `head -c 3000000 /dev/zero > a; ${wait}` });
  const submission = { title: 'ada', exercises: new Map([['elect', { submitted }]]) };

  await assertSomeProgramStarts([async () => submission]);

  t.equal(readBudgetFile(submitted), diskSentence);
});

test('only a class needs room for a disk budget, and stops without it', needsSandbox, async (t) => {
  const alone = { hiddenPaths: [], budgets: { ...budgets, diskMegabytes: 1e12 } };
  const inClass = { ...alone, hasClassmates: true };
  const tryIn = (sandbox) => confine(t, { command: 'cat' }, {}, sandbox).catch((thrown) => thrown);

  const error = await tryIn(inClass);

  t.equal(error.code, 'ENOSPC');
  t.match(error.message, /has only \d+ MB free/);
  t.ok((await tryIn(alone)).command, 'a single program runs');
  t.ok((await tryIn(inClass)).command, 'the space that another program holds stops nobody');
});
