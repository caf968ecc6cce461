// A run of `stress` in real time ends with a clear message, and leaves a lab's folder as it was.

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

test('a program that hangs or never serves gets a clear message', async (t) => {
  const init = `read -r line; echo '{"dest":"c0","body":{"type":"init_ok","in_reply_to":1}}';`;
  // n2 stops reading for good after its first 300 messages.
  const oneHangs = `case $RAFT_DATA_DIR in */n2) sed -u 300q | ${testNodeCommand()}; sleep 600;; *) ${testNodeCommand()};; esac`;
  const cases: [command: string, says: RegExp][] = [
    ['sleep 600', /n\d did not reply to the init message within 20 s/],
    [
      `${init} sleep 600`,
      /No write succeeded in 20 s, even without faults\. The nodes sent no messages to each other/,
    ],
    [oneHangs, /n2 is hanging: it receives requests, but has sent nothing/],
  ];
  await inParallel(
    cases.map(([command, expected]) => async () => {
      const { says, code } = await runStress(t, [
        '--exec',
        command,
        '--seconds',
        '20',
        '--faults',
        'none',
      ]);
      t.equal(code, 2);
      t.match(says, expected);
    }),
  );
});

test(
  'a lab that is tested from inside its folder gets no new file',
  { skip: !hasGo() },
  async (t) => {
    const [lab, TMPDIR] = [scratchFolder(t), scratchFolder(t)];
    cpSync(testLabFolder, lab, { recursive: true });
    const before = readdirSync(lab, { recursive: true });
    for (const [path, cwd] of [
      ['.', lab],
      ['raft', join(lab, 'src')],
      ['..', join(lab, 'src')],
      ['src/raft', lab],
    ] as const) {
      const { says, code } = await runStress(
        t,
        [path, '--real-time', '--seconds', '1'],
        { TMPDIR },
        cwd,
      );
      t.equal(code, 0, says);
      t.deepEqual(readdirSync(lab, { recursive: true }), before, path);
    }
  },
);
