// A lab that panics, hangs, spins, or leaks gets a result with its own lines, and leaves nothing behind.

import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import test from 'tape';
import { openLogSource } from '../../../../apps/cli/common/log-files.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { judgeRecording } from '../../../../apps/stress/judge/groups.ts';
import { recordingFormat, recordingVersion } from '../../../../apps/stress/judge/recording.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { readRecordingExcerpt } from '../../../../apps/stress/report/excerpt.ts';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import {
  summarizeStressRun,
  computeStressVerdict,
} from '../../../../apps/stress/report/summary.ts';
import { runInVirtualTime } from '../../../../apps/stress/virtual/run-once.ts';
import { buildLabScenario } from '../../../../apps/stress/virtual/scenario.ts';
import { goRuntimeEnvironment } from '../../../../apps/stress/virtual/toolchain.ts';
import { skipUnlessNewGo } from './new-go.ts';
import { testLabFolder, sharedFolder } from '../command.ts';

const lab = findLab(testLabFolder);
const folder = sharedFolder('crashes-');

const nodes = ['n1', 'n2', 'n3'];
const header = {
  format: recordingFormat,
  version: recordingVersion,
  program: 'lab',
  nodes,
  seed: 1,
  faults: [],
  firstServer: 0,
} as const;
const lessonOf = () => '';
let program: Promise<string> | undefined;

async function run(bug: string, recording?: string) {
  program ??= buildLabScenario(lab, folder);
  const settings = { RAFT_SEED: '1', RAFT_SECONDS: '30', RAFT_NODES: '3', RAFT_FAULTS: '' };
  const env = {
    ...goRuntimeEnvironment,
    ...settings,
    BUG: bug,
    ...(recording && { RAFT_FLUSH: '1' }),
  };
  return (await runInVirtualTime({ program: await program, env, header, recording })).judge;
}

const planted = readFileSync(join(lab.raft, 'crashes.go'), 'utf8').split('\n');
const marked = (comment: string) =>
  `crashes.go:${planted.findIndex((line) => line.endsWith(`// ${comment}`)) + 1}`;
const resultOf = (judge) => summarizeStressRun(judge, lessonOf)[0];
const placesOf = (stack) => stack.frames.map(({ file, line }) => `${basename(file)}:${line}`);

test(
  "a crash is a result, with Go's words and only the student's lines",
  skipUnlessNewGo,
  async (t) => {
    for (const [bug, says] of [
      ['panic', /^panic: runtime error: index out of range/],
      ['unlocks-twice', /^fatal error: sync: unlock of unlocked mutex$/],
      ['fatal', /^os\.Exit\(1\).* giving up$/],
      ['recursion', /^fatal error: stack overflow$/],
    ] as const) {
      const judge = await run(bug);
      const [stack] = judge.ending.stacks;
      t.deepEqual([computeStressVerdict(judge), judge.ending.reason], ['broken', 'panic'], bug);
      t.match(judge.finding.says, says);
      // Go's own limit for a stack is higher than ours.
      t.match(resultOf(judge).heading, bug === 'recursion' ? /^Check this: / : /^Broken: /);
      t.ok(placesOf(stack).includes(marked(bug)));
      t.ok(stack.frames.every(({ file }) => file.startsWith(lab.raft)));
      t.deepEqual(
        [stack.node],
        [...judge.elections.leaders.values()].map((each) => each.from),
      );
    }
    t.notOk(existsSync('left-behind.txt') || existsSync(join(lab.raft, 'left-behind.txt')));
  },
);

test(
  'a panic is the same with a recording, in the recording, and on its page',
  skipUnlessNewGo,
  async (t) => {
    const file = join(folder, 'panic.jsonl.gz');
    const summary = summarizeStressRun(await run('panic', file), lessonOf);
    t.deepEqual(
      summarizeStressRun(await run('panic'), lessonOf),
      summary,
      'no event is lost in a buffer',
    );
    const source = await openLogSource(file, 'panic');
    const again = await judgeRecording(source, header);
    t.deepEqual(summarizeStressRun(again, lessonOf), summary);
    t.ok(
      renderExcerptPage(await readRecordingExcerpt(source, again, lessonOf), []).includes(
        marked('panic'),
      ),
    );
  },
);

test(
  'a deadlock on applyCh shows who has the lock, and who waits for it',
  skipUnlessNewGo,
  async (t) => {
    const { ending } = await run('applies-with-lock', join(folder, 'deadlock.jsonl.gz'));
    const [taken, holder, ...waiters] = ending.stacks;
    t.equal(ending.reason, 'deadlock');
    t.equal(placesOf(taken)[0], marked('takes the lock'));
    t.deepEqual(
      [holder.says, placesOf(holder)[0]],
      [
        'the goroutine that took the lock now waits to send on a channel',
        marked('applies-with-lock'),
      ],
    );
    t.ok(
      waiters.some(
        ({ says, frames }) => /for a lock/.test(says) && frames[0].name === '(*Raft).Snapshot',
      ),
    );
  },
);

test('a goroutine that waits for its own lock is told so', skipUnlessNewGo, async (t) => {
  const judge = await run('locks-twice');
  const { ending } = judge;
  t.equal(resultOf(judge).heading, 'Check this: A server hangs');
  const holder = ending.stacks.find(({ says }) =>
    says.endsWith('waits to take the same lock again'),
  );
  t.deepEqual([ending.reason, placesOf(holder)[0]], ['deadlock', marked('locks-twice')]);
});

test('a loop that never waits is stopped, and its line is named', skipUnlessNewGo, async (t) => {
  for (const bug of ['spin', 'floods-prints', 'floods-calls']) {
    const judge = await run(bug);
    const [{ ending }, { heading, lines }] = [judge, resultOf(judge)];
    t.equal(ending.reason, 'spin', bug);
    t.match(heading, /^Check this: Virtual time can't run /);
    t.match(lines.join(), /crashes\.go:\d+[^]*--real-time/);
    const [line, mark] = [ending.stacks[0].frames[0].line, Number(marked(bug).split(':')[1])];
    // The signal may come at either end of the loop.
    t.ok(Math.abs(line - mark) <= 1, `line ${line}`);
  }
});

test('a lab that leaks is stopped, but not accused', skipUnlessNewGo, async (t) => {
  const judge = await run('leak');
  t.equal(computeStressVerdict(judge), 'undecided');
  t.match(judge.ending.says, /more than \d+ MB of memory\. Look for goroutines/);
});

test(
  'after SIGKILL of our process, neither the program nor its folder stays',
  { timeout: 60_000 },
  async (t) => {
    // The program shares a pipe with us, which ends only when it is gone.
    const script = `
    const { spawn } = require('node:child_process');
    const folder = require('./apps/stress/virtual/guarded-folder.ts').createGuardedFolder('raft-run-');
    const child = spawn('sleep', ['600'], { detached: true, stdio: 'inherit' });
    folder.guardGroup(child.pid);
    console.log(folder.path);`;
    const ours = spawn(process.execPath, [...process.execArgv, '-e', script], {
      cwd: packageRoot,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const path = await new Promise<string>((resolve) =>
      ours.stdout.once('data', (text) => resolve(String(text).trim())),
    );
    t.ok(existsSync(path));
    ours.kill('SIGKILL');
    await new Promise((resolve) => ours.once('close', resolve));
    while (existsSync(path)) await new Promise((resolve) => setTimeout(resolve, 10));
    t.pass('the pipe has ended, and the folder is gone');
  },
);
