// `stress --exec` runs a shell command as each node. It passes a correct node, explains a program
// that misbehaves, and leaves no process behind. Exit code 2 means that it could not judge the run.
// `says` is all that it printed, with a single space for each run of whitespace.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'tape';
import {
  testNodeCommand,
  runStress,
  runWarmStress,
  scratchFolder,
  startStress,
} from './command.ts';
import { allRulesChecked } from '../../phrases.ts';

/** What precedes the paths of a run's files, which start at the heading "Look closer". */
const summaryIn = (says: string) => says.split('Look closer')[0];

test('a short run of a correct node is clean, and its recording is judged the same', async (t) => {
  const node = testNodeCommand('--pre-vote --snapshots');
  const args = ['--exec', node, '--nodes', '3', '--seconds', '3', '--faults', 'all'];

  const run = await runStress(t, args);

  t.equal(run.code, 0, run.says);
  // "… and all 13 message rules were checked"
  t.match(run.says, allRulesChecked);

  // Without --out, the recording is in a new folder inside raft-stress.
  const [runFolder = ''] = readdirSync(join(run.cwd, 'raft-stress'));
  const recording = join('raft-stress', runFolder, 'recording.jsonl.gz');

  const rejudged = runWarmStress(t, [recording], run.cwd);

  t.equal(rejudged.code, 0);
  t.equal(summaryIn(rejudged.says), summaryIn(run.says));
});

/** Shell code that answers the init message, as a node must before anything else. */
const answerInit = `read -r line; echo '{"src":"n1","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}';`;

test('a program that crashes, or prints what is no valid message, gets an explanation', async (t) => {
  // A final `cat` keeps the program from exiting.
  const cases = [
    {
      command: 'no-such-program',
      // "n1 exited with code 127. From its standard error: sh: 1: no-such-program: not found"
      expected: /n\d exited with code 127\. From its standard error: .*no-such-program/,
    },
    {
      // The panic must be shown, although 20 more lines follow it.
      command: `${answerInit} echo 'panic: bad index' >&2; seq 20 >&2; exit 2`,
      // "exited with code 2. From its standard error: panic: bad index 1 2 3 4 5"
      expected: /exited with code 2\. .*: panic: bad index 1 2/,
    },
    {
      // The escape sequence would clear the user's screen, so it must be removed.
      command: `${answerInit} printf 'I am \\033[2Jthe leader\\n'; cat`,
      expected:
        /printed a line that is not a message: I am the leader Standard output must contain only messages/,
    },
    {
      command: `${answerInit} echo '{"body":{}}'; cat`,
      expected: /printed a message without "dest" or "body"/,
    },
    {
      command: `${answerInit} echo '{"dest":"n1","body":{}}{"dest":"n1"}'; cat`,
      expected: /two messages on one line/,
    },
    {
      // lin-kv is one of Maelstrom's built-in services, which `stress` doesn't have.
      command: `${answerInit} echo '{"dest":"lin-kv","body":{}}'; cat`,
      expected: /"lin-kv", which is neither a node nor a client/,
    },
    {
      // This prints an endless line of x's.
      command: `${answerInit} tr '\\0' x < /dev/zero`,
      expected: /printed a line of more than 16 MB/,
    },
  ];

  for (const { command, expected } of cases) {
    const { code, says } = runWarmStress(t, ['--exec', command, '--nodes', '2']);

    t.equal(code, 2, command);
    t.match(says, expected);
  }
});

/** A paused process counts as running, but a zombie doesn't. */
function isRunning(pid: string) {
  // `ps` prints a state such as "T" (paused) or "Z" (zombie), or nothing if the process is gone.
  const state = spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout;
  return /^\s*[^Z\s]/.test(state);
}

/** The numbers in the folder's file `pids`. The flag a+ creates that file if it is missing. */
const readPids = (folder: string) =>
  readFileSync(join(folder, 'pids'), { encoding: 'utf8', flag: 'a+' }).match(/\d+/g) ?? [];

test('when `stress` is interrupted or killed, even paused nodes and their children end', async (t) => {
  // This node ignores signals, starts a child, writes down both process IDs, and pauses both.
  const stubbornNode = `trap '' HUP INT TERM; sleep 600 & echo $! $$ >> pids; kill -STOP 0`;
  const args = ['--exec', stubbornNode, '--nodes', '2'];
  const processCount = 2 * 2;

  for (const signal of ['SIGINT', 'SIGKILL'] as const) {
    const cwd = scratchFolder(t);
    const { child, result } = startStress(t, args, { TMPDIR: cwd }, cwd);
    while (readPids(cwd).length < processCount) await sleep(50);
    t.ok(readPids(cwd).every(isRunning), 'both nodes and their children have started');

    child.kill(signal);
    const { says, code } = await result;

    if (signal === 'SIGINT') {
      const saysWhy = says.includes('The run was interrupted');
      t.deepEqual([code, saysWhy], [2, true], 'it exits with 2, and says why');
    }

    // The processes get up to a minute to end.
    for (let tries = 0; tries < 1200 && readPids(cwd).some(isRunning); tries++) await sleep(50);
    t.deepEqual(readPids(cwd).filter(isRunning), [], signal);
  }
});
