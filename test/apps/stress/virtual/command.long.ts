// `stress LAB` as a student uses it: many seeds, a failure that repeats, Ctrl-C, and a Go that is too old.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import {
  replaceInFile,
  testLabFolder,
  runStress,
  scratchFolder,
  startStress,
  readGzipped,
} from '../command.ts';
import { skipUnlessNewGo } from './new-go.ts';
import { couldNotJudge, unrepeated } from '../../../phrases.ts';

const recordingIn = (cwd: string) => readGzipped(join(cwd, 'recording.jsonl.gz'));

test('a clean result adds up all runs, and keeps the last', skipUnlessNewGo, async (t) => {
  const args = [testLabFolder, '--runs', '4', '--seed', '7', '--seconds', '5', '--out', '.'];
  const { code, says, cwd } = await runStress(t, args, { BUG: '' });
  t.equal(code, 0, says);
  t.match(
    says,
    /Nothing is broken in 4 runs, and all \d+ message rules.*unchecked Virtual time can't reveal data races/,
  );
  t.match(says, /seeds 7 to 10 time 2\d s of virtual time/);
  t.deepEqual(readdirSync(cwd), ['moment.html', 'recording.jsonl.gz']);
  t.equal(JSON.parse(recordingIn(cwd).split('\n')[0]).seed, 10);
});

test('the printed command repeats a failure, with the prints', skipUnlessNewGo, async (t) => {
  const lab = join(scratchFolder(t), "Ann's lab");
  cpSync(testLabFolder, lab, { recursive: true });
  replaceInFile(join(lab, 'src/raft/election.go'), 'startElection() {', '$&\nprintln("I run")');
  const env = { BUG: 'votes-twice' };
  const found = await runStress(t, [lab, '--runs', '50', '--seed', '1', '--out', '.'], env);
  t.equal(found.code, 1, found.says);
  t.match(found.says, /rule One vote per term/);
  t.doesNotMatch(found.says, unrepeated);
  t.match(recordingIn(found.cwd), /"text":"I run"/);
  t.match(readFileSync(join(found.cwd, 'moment.html'), 'utf8'), /I run/);

  const typed = /repeat npx raft-notebook stress (.*?) as text/.exec(found.says)?.[1];
  const args = String(execFileSync('sh', ['-c', `printf '%s\\n' ${typed} --out .`]));
  const again = await runStress(t, args.trim().split('\n'), env);
  t.equal(again.code, 1, again.says);
  t.ok(recordingIn(again.cwd) === recordingIn(found.cwd), 'the same recording');
  t.equal((await runStress(t, ['recording.jsonl.gz'], {}, found.cwd)).code, 1);
});

test(
  'Ctrl-C ends a search with what it has, and leaves nothing behind',
  skipUnlessNewGo,
  async (t) => {
    const [TMPDIR, out] = [scratchFolder(t), join(scratchFolder(t), 'out')];
    const args = [testLabFolder, '--runs', '1000000', '--out', out];
    const { child, result } = startStress(t, args, { BUG: '', TMPDIR });
    // That folder is made after the build.
    while (!existsSync(out) && child.exitCode === null) await setTimeout(50);
    await setTimeout(300);
    child.kill('SIGINT');
    const { code, says } = await result;
    t.equal(code, 2);
    t.match(says, /The search was interrupted (before its first run|after \d+ of 1,000,000 runs)/);
    t.deepEqual(readdirSync(TMPDIR), []);
  },
);

test('a search that `timeout` ends says what its runs have shown', skipUnlessNewGo, async (t) => {
  const args = [testLabFolder, '--runs', '1000000', '--seconds', '2', '--out', '.'];
  const { child, result } = startStress(t, args, { BUG: '' });
  let progress = '';
  child.stderr.on('data', (text) => (progress += text));
  while (!/^[1-9]\S* of /m.test(progress) && child.exitCode === null) await setTimeout(50);
  child.kill('SIGTERM');
  await setTimeout(20);
  child.kill('SIGTERM');
  const { code, says, cwd } = await result;
  t.match(says, /Nothing is broken in (\S+) runs?, .* interrupted after \1 of 1,000,000 runs/);
  t.doesNotMatch(says, couldNotJudge);
  t.deepEqual([code, readdirSync(cwd)], [2, ['moment.html', 'recording.jsonl.gz']]);
});

test(
  'with an old Go, a lab runs in real time, and the result says so',
  skipUnlessNewGo,
  async (t) => {
    const bin = scratchFolder(t);
    const go = String(execFileSync('sh', ['-c', 'command -v go'])).trim();
    const script = `#!/bin/sh\n[ "$1" = version ] && exec echo go version go1.21.0\nexec "${go}" "$@"\n`;
    writeFileSync(join(bin, 'go'), script, { mode: 0o755 });
    const env = { BUG: '', PATH: `${bin}:${process.env.PATH}` };
    const args = [
      testLabFolder,
      '--nodes',
      '1',
      '--seconds',
      '1',
      '--faults',
      'none',
      '--out',
      '.',
    ];
    const { code, says } = await runStress(t, args, env);
    t.equal(code, 0, says);
    t.match(
      says,
      /needs Go 1\.22 or later, but you have Go 1\.21\. Falling back to a single run in real time/,
    );
  },
);
