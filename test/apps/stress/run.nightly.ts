// Slow runs of `stress` in real time. A program that hangs gets an explanation and exit code 2
// (could not judge). A lab, which is a student's Go code for MIT 6.5840, gets no new files.

import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import {
  hasGo,
  inParallel,
  testLabFolder,
  testNodeCommand,
  runStress,
  scratchFolder,
} from './command.ts';

test('a program that hangs or never serves gets an explanation', async (t) => {
  const answerInit = `read -r line; echo '{"dest":"c0","body":{"type":"init_ok","in_reply_to":1}}';`;
  // All nodes are correct, but n2 stops reading for good after its first 300 messages. The name of
  // its data folder tells the shell which node it is.
  const n2Hangs = `case $RAFT_DATA_DIR in */n2) sed -u 300q | ${testNodeCommand()}; sleep 600;; *) ${testNodeCommand()};; esac`;
  const cases = [
    // Any node may be named, as in "n1 did not reply …".
    { command: 'sleep 600', expected: /n\d did not reply to the init message within 20 s/ },
    {
      command: `${answerInit} sleep 600`,
      expected:
        /No write succeeded in 20 s, even without faults\. The nodes sent no messages to each other/,
    },
    { command: n2Hangs, expected: /n2 is hanging: it receives requests, but has sent nothing/ },
  ];

  const jobs = cases.map(({ command, expected }) => async () => {
    const args = ['--exec', command, '--seconds', '20', '--faults', 'none'];

    const { says, code } = await runStress(t, args);

    t.equal(code, 2);
    t.match(says, expected);
  });
  await inParallel(jobs);
});

test(
  'a lab that is tested from inside its folder gets no new file',
  { skip: !hasGo() },
  async (t) => {
    const lab = scratchFolder(t);
    cpSync(testLabFolder, lab, { recursive: true });
    const filesBefore = readdirSync(lab, { recursive: true });
    const env = { TMPDIR: scratchFolder(t) };
    const waysToNameTheLab = [
      { cwd: lab, path: '.' },
      { cwd: join(lab, 'src'), path: 'raft' },
      { cwd: join(lab, 'src'), path: '..' },
      { cwd: lab, path: 'src/raft' },
    ];

    for (const { cwd, path } of waysToNameTheLab) {
      const { says, code } = await runStress(t, [path, '--real-time', '--seconds', '1'], env, cwd);

      t.equal(code, 0, says);
      t.deepEqual(readdirSync(lab, { recursive: true }), filesBefore, path);
    }
  },
);
