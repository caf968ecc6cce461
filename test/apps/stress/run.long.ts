// `stress` runs real processes: it judges a correct one, explains those that misbehave, and leaves nothing behind.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'tape';
import { testNodeCommand, runStress, scratchFolder, startStress } from './command.ts';

test('a short run of a correct node is clean, and its recording is judged the same', async (t) => {
  const node = testNodeCommand('--pre-vote --snapshots');
  const run = await runStress(t, [
    '--exec',
    node,
    '--nodes',
    '3',
    '--seconds',
    '3',
    '--faults',
    'all',
  ]);
  t.equal(run.code, 0, run.says);
  t.match(run.says, /Nothing is broken in this run, and all \d+ message rules/);
  const [folder = ''] = readdirSync(join(run.cwd, 'raft-stress'));
  const again = await runStress(
    t,
    [join('raft-stress', folder, 'recording.jsonl.gz')],
    {},
    run.cwd,
  );
  t.equal(again.code, 0);
  const summary = (says: string) => says.split('Look closer')[0];
  t.equal(summary(again.says), summary(run.says));
});

const init = `read -r line; echo '{"src":"n1","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}';`;

test('a program that crashes or prints something else gets a clear message', async (t) => {
  const cases: [command: string, says: RegExp][] = [
    ['no-such-program', /n\d exited with code 127\. From its standard error: .*no-such-program/],
    [
      `${init} echo 'panic: bad index' >&2; seq 20 >&2; exit 2`,
      /exited with code 2\. .*: panic: bad index 1 2/,
    ],
    [
      `${init} printf 'I am \\033[2Jthe leader\\n'; cat`,
      /printed a line that is not a message: I am the leader Standard output must contain only messages/,
    ],
    [`${init} echo '{"body":{}}'; cat`, /printed a message without "dest" or "body"/],
    [`${init} echo '{"dest":"n1","body":{}}{"dest":"n1"}'; cat`, /two messages on one line/],
    [
      `${init} echo '{"dest":"lin-kv","body":{}}'; cat`,
      /"lin-kv", which is neither a node nor a client/,
    ],
    [`${init} tr '\\0' x < /dev/zero`, /printed a line of more than 16 MB/],
  ];
  for (const [command, says] of cases) {
    const run = await runStress(t, ['--exec', command, '--nodes', '2']);
    t.equal(run.code, 2, command);
    t.match(run.says, says);
  }
});

const isRunning = (pid: string) =>
  /^\s*[^Z\s]/.test(spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout);

test('no process is left behind, even if it is paused and we are killed', async (t) => {
  for (const signal of ['SIGINT', 'SIGKILL'] as const) {
    const cwd = scratchFolder(t);
    const command = `trap '' HUP INT TERM; sleep 600 & echo $! $$ >> pids; kill -STOP 0`;
    const { child, result } = startStress(
      t,
      ['--exec', command, '--nodes', '2'],
      { TMPDIR: cwd },
      cwd,
    );
    const pids = () =>
      readFileSync(join(cwd, 'pids'), { encoding: 'utf8', flag: 'a+' }).match(/\d+/g) ?? [];
    while (pids().length < 4) await sleep(50);
    t.ok(pids().every(isRunning), 'they have started');
    child.kill(signal);
    const { says, code } = await result;
    if (signal === 'SIGINT')
      t.deepEqual([code, says.includes('The run was interrupted')], [2, true]);
    for (let tries = 0; tries < 1200 && pids().some(isRunning); tries++) await sleep(50);
    t.deepEqual(pids().filter(isRunning), [], signal);
  }
});
