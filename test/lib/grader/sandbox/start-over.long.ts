// A program that crashes again and again needs no new process each time, and acts as if it had one.

import { spawnSync } from 'node:child_process';
import { execSync } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { inferProgramFlags } from '../../../../apps/grader/capstone.ts';
import { parseProgramCommands } from '../../../../apps/grader/submission/programs.ts';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { ProcessNode } from '../../../../lib/grader/sandbox/process-node.ts';
import { ProgramProcess, spawnWithPipes } from '../../../../lib/grader/sandbox/process.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

const oldStarter = (ending: string, code: string) =>
  readPackageFile(`test/released/6ed37a5d/starter.${ending}.txt`).replace(
    'return effects',
    `${code}; $&`,
  );

const python = oldStarter('py', 'import own; own.handle(event)');

/** A crash leaves a variable behind, which the next step must not see. */
const ownModule = (crash: string) => `pending = []
def handle(event):
    pending.append(event["type"])
    if "ClientRequest" in pending: ${crash}
    pending.clear()`;

for (const [what, tool, files] of [
  ['an exception', 'python3', { 'raft.py': python, 'own.py': ownModule('pending.add(1)') }],
  [
    'an exit that closes its input',
    'python3',
    { 'raft.py': python.replace('in sys.stdin', 'in open(0)'), 'own.py': ownModule('exit("no")') },
  ],
  [
    'a panic',
    'go',
    { 'raft.go': oldStarter('go', 'if event.Type == "ClientRequest" { panic("no") }') },
  ],
] as const)
  test(
    `after ${what}, a program starts over, and fails only where it did before`,
    { skip: process.platform === 'win32' || !isCommandInstalled(tool) },
    (t) => {
      const folder = createFolderWith(files);
      const commands = parseProgramCommands(inferProgramFlags(Object.keys(files)[0]), {
        chapters: milestones,
      });
      if (commands.build) execSync(commands.build, { cwd: folder });
      let starts = 0;
      const node = new ProcessNode(
        { ...commands, folder },
        { secondsPerAnswer: 600, secondsInAll: 600 },
        (launch) => {
          starts++;
          return spawnWithPipes(launch);
        },
      );
      t.teardown(() => node.stop());
      const state = node.init('A', []);
      const crashes = [];
      for (let round = 0; round < 20; round++) {
        node.clearAnswerCache();
        try {
          node.step(state, { type: 'ClientRequest', command: 'x=1' });
        } catch ({ message, locations: places }) {
          crashes.push({ message, places });
        }
        node.step(state, { type: 'ElectionTimeout' });
      }
      t.deepEqual(crashes, Array(20).fill(crashes[0]));
      t.ok(starts < 15, `${starts} processes`);
      t.end();
    },
  );

const needsFork = { skip: process.platform === 'win32' || !isCommandInstalled('python3') };

/** A program that evaluates each line, in the loop or with plain starts. The result says what a line gives, or how it fails. */
function evaluator(t: test.Test, files: Record<string, string>, isLoop: boolean) {
  const folder = createFolderWith({
    'raft.py': `import atexit, fileinput, json, os, sys
for line in fileinput.input(): print(eval(line), flush=True)`,
    ...files,
  });
  const { command, loop } = parseProgramCommands(
    { exec: 'python3 raft.py' },
    { chapters: milestones },
  );
  let running: ProgramProcess | undefined;
  const stop = () => {
    running?.stop();
    running = undefined;
  };
  t.teardown(stop);
  return (line: string, seconds = 600) => {
    running ??= new ProgramProcess(
      { command: isLoop ? loop : command, folder },
      spawnWithPipes,
      isLoop,
    );
    try {
      return running.ask(line, seconds);
    } catch ({ message, locations: places }) {
      if (!running.startOver()) stop();
      // Some shells add the process ID and the command.
      return { message: /Killed/.exec(message)?.[0] ?? message, places };
    }
  };
}

test('however Python ends, it goes on as after a plain start', needsFork, (t) => {
  const files = { 'core/rules.py': 'seen = []' };
  const seen = '__import__("core.rules").rules.seen';
  const look = `${seen}, os.getenv("SEEN"), json.dumps(1), sys.argv, os.get_blocking(0)`;
  const change = `${seen}.append(1), os.environ.update(SEEN="1"), setattr(json, "dumps", hex), os.set_blocking(0, False)`;
  const lines = [
    '1 / 0',
    'sys.exit()',
    'sys.exit("no")',
    'os._exit(3)',
    'exec("raise KeyboardInterrupt")',
    'bytearray(1 << 60)',
    'atexit.register(os.write, 2, b"bye"), 1 / 0',
    '(log := open(os.dup(2), "w")).write("unflushed"), sys.exit()',
    '(dead := __import__("weakref").proxy(set())), 1 / 0',
    'os.kill(os.getpid(), 9)',
  ].flatMap((end) => [`${change}, ${end}`, look]);
  const [plain, loop] = [evaluator(t, files, false), evaluator(t, files, true)];
  t.equal(plain(look), "([], None, '1', ['raft.py'], True)");
  for (const line of lines) t.deepEqual(loop(line), plain(line), line.replace(change, '…'));
  t.end();
});

test("a program's own module still comes before a library of that name", needsFork, (t) => {
  t.equal(evaluator(t, { 'json.py': 'whose = "mine"' }, true)('json.whose'), 'mine');
  t.end();
});

const evaluating = (head: string) =>
  `${head}\nimport sys\nfor line in sys.stdin: print(eval(line), flush=True)`;

test('the standard modules that a program imports are loaded only once', needsFork, (t) => {
  const files = {
    'raft.py': evaluating('"""Raft."""\nimport sys, logging\nimport own'),
    'own.py': 'from dataclasses import dataclass',
  };
  const ask = evaluator(t, files, true);
  // What the parent has loaded is frozen, and so unknown to the garbage collector.
  const isInherited = (name: string) =>
    ask(`all(each is not sys.modules["${name}"] for each in __import__("gc").get_objects())`);
  t.deepEqual(['logging', 'dataclasses', 'own'].map(isInherited), ['True', 'True', 'False']);
  t.equal(ask('"datetime" in sys.modules'), 'False');
  t.end();
});

test('with those modules, a program still acts as after a plain start', needsFork, (t) => {
  const token = 'whose = "mine"; __all__ = []; EXACT_TOKEN_TYPES = {}';
  const buffer = 'logging.handlers.MemoryHandler(9, target=logging.StreamHandler())';
  for (const [head, files, line] of [
    [
      `import logging.handlers\nlogging.root.addHandler(${buffer})`,
      {},
      'logging.warning("buffered"), sys.exit()',
    ],
    ['import logging, token', { 'token.py': token }, 'token.whose'],
    [
      'import sys\nsys.path[0] = "lib"\nimport token, logging',
      { 'lib/token.py': token },
      'token.whose',
    ],
    ['import own, logging', { 'own.py': 'def (' }, '1'],
    [`total = 0${' + 1'.repeat(1100)}`, {}, 'total'],
  ] as const) {
    const all = { ...files, 'raft.py': evaluating(head) };
    t.deepEqual(evaluator(t, all, true)(line), evaluator(t, all, false)(line), head);
  }
  const ask = evaluator(t, { 'raft.py': evaluating('import random') }, true);
  t.notDeepEqual(ask('sys.exit(random.random())'), ask('sys.exit(random.random())'));
  t.end();
});

test('neither a crash nor a hang leaves a process behind', needsFork, async (t) => {
  const ask = evaluator(t, {}, true);
  const ends = async (pid: unknown) => {
    const signal = () => process.kill(Number(pid), 0);
    try {
      for (let tries = 0; tries < 3000 && signal(); tries++) await setTimeout(20);
    } catch ({ code }) {
      return code === 'ESRCH';
    }
    return false;
  };
  const child = ask('(s := __import__("subprocess")).Popen(["sleep", "99"], stdout=s.DEVNULL).pid');
  ask('1 / 0');
  t.ok(await ends(child), 'what it has started');
  const fork = ask('os.getpid()');
  t.match(ask('__import__("time").sleep(99)', 0.1).message, /did not print a line within/);
  t.ok(await ends(fork), 'the fork that hangs');
});

test("looking for a program's imports repeats none of its warnings", needsFork, async (t) => {
  const code = 'pattern = "\\d"';
  const cwd = createFolderWith({
    'raft.py': `import own\n${code}\nimport os\nos._exit(113)`,
    'own.py': code,
  });
  const warningsOf = (...script: string[]) =>
    spawnSync('python3', ['-B', '-W', 'always', ...script, 'raft.py'], {
      cwd,
      encoding: 'utf8',
      timeout: 60_000,
    }).stderr.match(/\w+\.py(?=:\d+: \w+Warning)/g);
  t.deepEqual(warningsOf(), ['raft.py', 'own.py']);
  t.deepEqual(
    warningsOf(require.resolve('../../../../lib/grader/sandbox/start-over.py')),
    warningsOf(),
  );
});
