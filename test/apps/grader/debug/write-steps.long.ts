// The steps of a failing run in the student's debugger: what each request holds, and where the printed command stops.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import test from 'tape';
import { writeDebugSteps } from '../../../../apps/grader/debug/write-steps.ts';
import { packageRoot, readPackageFile } from '../../../../lib/root.ts';
import { readTrace } from '../../../../lib/trace/files.ts';
import { computeStatesByStep } from '../../../../lib/trace/trace.ts';
import { withEdits } from '../../../bugs/edited.ts';
import { loaded, nodeAfter } from '../../../chapters/capstone/partial.ts';
import { runCliIn } from '../../cli/short-gradings.ts';
import { createFolderWith } from '../handed-in.ts';

const project = mkdtempSync(join(tmpdir(), "raft's steps "));
test.onFinish(() => rmSync(project, { recursive: true, force: true }));

const typed = (...args: string[]) => runCliIn(project, args).stdout;

/** Types each line once the debugger has said what it waits for. Returns all that it says. */
async function session(command: string, cwd: string, ...turns: [awaited: RegExp, line: string][]) {
  const child = spawn('sh', ['-c', command], { cwd, timeout: 120_000 });
  let said = '';
  let answered = 0;
  child.stdout.on('data', (chunk: Buffer) => {
    said += chunk.toString();
    if (!turns[0]?.[0].test(said.slice(answered))) return;
    answered = said.length;
    child.stdin.write(`${turns.shift()?.[1]}\n`);
  });
  await once(child, 'close');
  return said;
}

const trust: [RegExp, string] = [/outside the sandbox[^]*\[y\/N\]/, 'y'];

/** It forgets its vote in a crash. It also deletes a field in every other step, which no trace records. */
const forgetful = withEdits(nodeAfter(5), [
  ['saved?.votedFor ?? null', 'null'],
  ['const node = { ...before };', '$& if (before.odd) delete node.odd; else node.odd = true;'],
]);
writeFileSync(join(project, 'my raft.ts'), forgetful.replaceAll('../../', 'raft-notebook/'));
const grade = ['grade', 'capstone', 'my raft.ts', '--chapter', 'restart', '--skip-types'];

test('each request is what the node got, also after a restart, and the command stops in its own line', async (t) => {
  const verdict = typed(...grade, '--seed', '1');
  const [, file = ''] = /See this run: npx raft-notebook run (\S+)/.exec(verdict) ?? [];
  const [trace, node] = [readTrace(join(project, file)), loaded(forgetful)];
  t.equal(file, 'graded/runs/restart/safety.trace.jsonl');
  const released = join(project, file.replace('restart', '08-persistence'));
  t.deepEqual(readTrace(released), trace, 'an older script finds it, too');
  const latest = new Map<string, unknown>(Object.entries(trace.header.initial));
  const restart = trace.steps.find(({ act }) => act.type === 'restart');
  t.ok(restart, 'the run has a restart');
  for (const { step, act, node: id = '', event, effects = [] } of trace.steps) {
    if (!event && act.type !== 'restart') continue;
    const request = JSON.parse(readFileSync(join(project, file, `../steps/${step}.json`), 'utf8'));
    if (request.init) {
      const { peers, saved } = request.init;
      const recorded = computeStatesByStep(trace)[step]?.[id];
      t.deepEqual(
        [request.init.id, peers, saved.currentTerm],
        [id, recorded?.peers, recorded?.currentTerm],
      );
      latest.set(id, node.init(id, peers, { ...saved, log: undefined }));
      continue;
    }
    t.deepEqual(request.step, { state: latest.get(id), event }, `the request of step ${step}`);
    const answer = node.step(request.step.state, request.step.event);
    t.deepLooseEqual(
      answer.effects.slice(0, 'crashAfter' in act ? act.crashAfter : undefined),
      effects.map((each) =>
        each.type === 'send' ? { type: 'send', message: each.message } : each,
      ),
    );
    latest.set(id, answer.state);
  }
  const [, command = ''] = /^Debug step \d+: (.*)/m.exec(verdict) ?? [];
  for (const [name, step] of [
    ['step', 1],
    ['init', restart?.step],
  ] as const) {
    const line = forgetful.split('\n').findIndex((each) => each.startsWith(`function ${name}(`));
    const other = command.replace(/\d+\.json/, `${step}.json`);
    const said = await session(other, project, trust, [/break in/, 'c'], [/"effects"/, '.exit']);
    const stopped = Number(/break in .*my raft.ts:(\d+)/.exec(said)?.[1]);
    // The first line of step is a comment.
    t.equal(
      stopped,
      line + (name === 'step' ? 3 : 2),
      `it stops in the first statement of ${name}`,
    );
  }
});

test('a result for a platform offers no debugger', (t) => {
  typed(...grade, '--seed', '1', '--out', 'result.txt');
  const result = readFileSync(join(project, 'result.txt'), 'utf8');
  t.match(result, /See this run/);
  t.doesNotMatch(result, /Debug step/);
  t.end();
});

const start = { id: 'A', peers: [] };
const state = { ...start, role: 'candidate' };
const requests = new Map([
  [0, JSON.stringify({ init: start })],
  [1, JSON.stringify({ step: { state, event: { type: 'ElectionTimeout' } } })],
]);

const minorOf = (command: string) =>
  Number(/1\.(\d+)/.exec(String(spawnSync(command, ['version']).stdout))?.[1]);

const isUsable = {
  python3: spawnSync('python3', ['--version']).status === 0,
  // Delve refuses a Go that is newer than itself.
  dlv: Boolean(process.env.NO_SKIPS) || minorOf('dlv') >= minorOf('go'),
};

/** The printed command, which has to be for the step at which the stepper opens. */
function commandIn(t: test.Test, verdict: string): string {
  const [, step, command = ''] = /^Debug step (\d+): (.*)/m.exec(verdict) ?? [];
  t.match(verdict, new RegExp(`--step ${step}\\nDebug step .*/${step}.json`));
  return command;
}

const quickly = ['--skip-types', '--seed', '1'];

test('a verdict that marks no step offers no debugger', (t) => {
  const resigns = withEdits(readPackageFile('test/plain/figure-2.ts'), [
    [
      "'leader') sendHeartbeats(node, out)",
      "'leader') { node.role = 'follower'; out.push({ type: 'restartTimer', timer: 'election' }) }",
    ],
  ]);
  writeFileSync(join(project, 'resigns.ts'), resigns.replaceAll('../../', 'raft-notebook/'));
  const verdict = typed('grade', 'resigns.ts', '--chapter', '3', ...quickly);
  t.match(verdict, /See this run/);
  t.doesNotMatch(verdict, /Debug step/);
  t.end();
});

/** One rule is written, and wrong. Its imports lead nowhere on the disk. */
const begun = withEdits(readPackageFile('chapters/03-voting/exercise.ts'), [
  ["=> todo('grant-vote')", '=> request.term > 0'],
  [
    "todo('grant-vote');\n  },\n  otherwise",
    "me.votedFor = request.from; act.restartElectionTimer(); act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });\n  },\n  otherwise",
  ],
]);

test('in an unfinished exercise, the command stops in the rule that is written', async (t) => {
  mkdirSync(join(project, 'chapters/03-voting'), { recursive: true });
  for (const file of ['ada.ts', 'chapters/03-voting/exercise.ts'])
    writeFileSync(join(project, file), begun);
  for (const [args, turns] of [
    [['grade', 'ada.ts', '--chapter', '3', ...quickly], [trust]],
    [['grade', '3', ...quickly], []],
    [['watch', '3', '--once'], []],
  ] as const) {
    const command = commandIn(t, typed(...args));
    const said = await session(
      command,
      project,
      ...turns,
      [/break in[^]*> ?\d+ /, 'c'],
      [/break in/, 'c'],
      [/"effects"/, '.exit'],
    );
    t.match(
      said,
      /break in .*(ada|exercise).ts[^]*\n>\d+ .*request.term > 0[^]*"voteGranted":true/,
    );
  }
});

test('in a bug hunt, the command stops in the file with the bug', async (t) => {
  writeFileSync(join(project, 'bug.ts'), readPackageFile('chapters/04-replication/bug.ts'));
  const command = commandIn(t, typed('watch', '4', 'bug.ts', '--bug', '--once'));
  t.match(await session(command, project, [/break in|disconnect/, '.exit']), /break in .*bug.ts/);
});

test('a file that was graded in the sandbox leaves it only after a yes', async (t) => {
  const text = readFileSync(join(project, 'my raft.ts'), 'utf8');
  writeFileSync(join(project, 'ben.ts'), `${text}\nconsole.log('It is loaded.');`);
  const command = commandIn(t, typed('grade', 'ben.ts', '--features', 'figure-2', ...quickly));
  t.match(command, /runs\/figure-2\/steps/);
  for (const input of ['', '\n', 'n\n']) {
    const { status, stdout } = spawnSync('sh', ['-c', command], { cwd: project, input });
    t.deepEqual([status, stdout.includes('It is loaded.')], [2, false]);
  }
  const said = await session(command, project, trust, [/break in/, 'c'], [/"effects"/, '.exit']);
  t.match(said, /It is loaded/);
  t.match(said, /break in .*ben.ts/);
});

test(
  'Python gets the command by milestone and by --exec',
  { skip: !isUsable.python3 },
  async (t) => {
    mkdirSync(join(project, 'cy'));
    const votesTwice = withEdits(readPackageFile('test/cases/capstone/correct.py'), [
      ['self.votedFor = msg["from"]', 'pass'],
    ]);
    writeFileSync(join(project, 'cy/raft.py'), votesTwice);
    for (const args of [
      ['cy/raft.py', '--chapter', 'elect', '--allow-unsandboxed'],
      ['cy', '--chapter', '3', '--exec', 'python3 raft.py'],
    ]) {
      const [, command = ''] =
        /^Debug step \d+: (.*)/m.exec(typed('grade', ...args, ...quickly)) ?? [];
      t.match(
        await session(command, project, [/\(Pdb\)/, 'c']),
        /raft.py\(\d+\)[^]*"voteGranted": ?true/,
      );
    }
  },
);

for (const [ending, tool, prompt, functions] of [
  ['py', 'python3', /\(Pdb\)/, [/raft.py\(\d+\)init\(\)/, /raft.py\(\d+\)step\(\)/]],
  ['go', 'dlv', /=>/, [/> .*main.initialize\(\)/, /> .*main.step\(\)/]],
] as const) {
  const skip = !isUsable[tool];
  const piped = tool === 'dlv' ? ' --allow-non-terminal-interactive' : '';
  test(`${tool} stops in the functions of each released starter`, { skip }, async (t) => {
    const program = join(project, `raft.${ending}`);
    for (const starter of [
      readPackageFile(`test/released/6ed37a5d/starter.${ending}.txt`),
      gunzipSync(
        readFileSync(join(packageRoot, `test/released/f3cd4f9e/starters/raft.${ending}.gz`)),
      ),
    ]) {
      writeFileSync(program, starter);
      for (const [step, stop] of functions.entries()) {
        const { debug } = writeDebugSteps(requests, { folder: project, program }, 'chapter', [
          step,
        ]);
        const said = await session(
          `${debug?.command}${piped}`,
          '.',
          [prompt, 'c'],
          [/"state"/, 'q'],
        );
        t.match(said, stop);
        t.match(said, /"state": ?\{"id": ?"A"/);
      }
    }
  });
}

test('dlv stops in a step that is in another file', { skip: !isUsable.dlv }, async (t) => {
  const starter = readPackageFile('starters/capstone/raft.go');
  const [step] = /^func step[^]*?^\}/m.exec(starter);
  const folder = createFolderWith({
    'raft.go': starter.replace(step, ''),
    'step.go': `package main\n${step}`,
    'old.go': starter,
  });
  const { debug } = writeDebugSteps(
    requests,
    { folder, program: join(folder, 'raft.go') },
    'chapter',
    [1],
  );
  const command = `${debug?.command} --allow-non-terminal-interactive`;
  t.match(await session(command, '.', [/=>/, 'c'], [/"state"/, 'q']), /main.step\(\) .*step.go:2/);
});

/** The command that takes a step of this program in its debugger. */
function debugging(name: string, text: string): string {
  const program = join(project, name);
  writeFileSync(program, text);
  // Only the compiled command writes a debug.cjs that plain Node can run.
  const compiled: { writeDebugSteps: typeof writeDebugSteps } = require(
    join(packageRoot, 'dist/apps/grader/debug/write-steps.js'),
  );
  return (
    compiled.writeDebugSteps(
      requests,
      { folder: project, program },
      'chapter',
      [1],
      'chapters/08-persistence/exercise',
    ).debug?.command ?? ''
  );
}

test('a program in pdb is the module __main__', { skip: !isUsable.python3 }, async (t) => {
  const text = `from __future__ import annotations
import pickle, typing, __main__
from dataclasses import dataclass
from typing import ClassVar

@dataclass
class Entry:
    first: ClassVar[int] = 1
    term: int
    previous: Entry

print(pickle.loads(pickle.dumps(Entry(2, None))), typing.get_type_hints(Entry)["previous"], vars(__main__) is globals())
${readPackageFile('starters/capstone/raft.py')}`;
  const said = await session(debugging('main.py', text), '.', [/\(Pdb\)/, 'c']);
  t.match(said, /Entry\(term=2, previous=None\) <class '__main__.Entry'> True/);
  t.match(said, /main.py\(\d+\)step\(\)[^]*"effects"/);
});

/** The commands in a column of the lesson's table, from top to bottom. */
function lessonCommands(column: number): string[] {
  const [, section = ''] = readPackageFile('chapters/capstone/README.md').split(
    'step in a debugger\n',
  );
  const rows = /(^\|.*\n)+/m.exec(section)?.[0].trim().split('\n').slice(2) ?? [];
  return rows.flatMap(
    (row) =>
      row
        .split('|')
        [column + 2]?.split('`')
        .filter((_, at) => at % 2) ?? [],
  );
}

for (const [column, { ending, skip, flags = '', stop, prompt }] of [
  { ending: 'ts', skip: false, stop: /> ?\d+ [^]*debug> $/, prompt: /\n[^]*debug> $/ },
  { ending: 'py', skip: !isUsable.python3, stop: /\(Pdb\) $/, prompt: /\(Pdb\) $/ },
  {
    ending: 'go',
    skip: !isUsable.dlv,
    flags: ' --allow-non-terminal-interactive',
    stop: /\(dlv\) $/,
    prompt: /\(dlv\) $/,
  },
].entries())
  test(`the lesson's commands work from the first stop in raft.${ending}`, { skip }, async (t) => {
    // The starter, with a few statements to step through, and with the end of its step on line 80.
    const [head = '', tail = ''] = readPackageFile(`starters/capstone/raft.${ending}`)
      .replaceAll('../../', 'raft-notebook/')
      .split(/^(?=[ \t]+return .*effects)/m);
    const statement = {
      ts: 'effects.length = 0;',
      py: '    effects = []',
      go: 'effects = effects[:0]',
    }[ending];
    const text = head + `${statement}\n`.repeat(80 - head.split('\n').length) + tail;
    const turns = lessonCommands(column).map((line, at, all): [RegExp, string] => [
      /^[nsc]$/.test(all[at - 1] ?? 'c') ? stop : prompt,
      line,
    ]);
    const said = await session(
      `${debugging(`lesson.${ending}`, text)}${flags} 2>&1`,
      '.',
      ...turns,
    );
    t.doesNotMatch(said, /Error|failed/, 'no command fails');
    t.equal(said.match(/candidate/g)?.length, 2, 'it shows the state, and then the role');
    t.match(said, /(break in|>) .*lesson\.\w+[:(]80\b/, 'it stops on line 80');
  });
