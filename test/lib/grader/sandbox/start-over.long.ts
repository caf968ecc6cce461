// A program that crashes again and again needs no new process each time, and acts as if it had one.

import { execSync } from 'node:child_process';
import test from 'tape';
import { usualFlags } from '../../../../apps/grader/capstone.ts';
import { commandsFrom } from '../../../../apps/grader/submission/programs.ts';
import { isInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { ProcessNode } from '../../../../lib/grader/sandbox/process-node.ts';
import { spawnWithPipes } from '../../../../lib/grader/sandbox/process.ts';
import { textOf } from '../../../../lib/root.ts';
import { holding } from '../../../apps/grader/handed-in.ts';

const oldStarter = (ending: string, code: string) =>
  textOf(`test/released/6ed37a5d/starter.${ending}.txt`).replace('return effects', `${code}; $&`);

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
    { skip: process.platform === 'win32' || !isInstalled(tool) },
    (t) => {
      const folder = holding(files);
      const commands = commandsFrom(usualFlags(Object.keys(files)[0]), { chapters: milestones });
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
        node.forget();
        try {
          node.step(state, { type: 'ClientRequest', command: 'x=1' });
        } catch ({ message, places }) {
          crashes.push({ message, places });
        }
        node.step(state, { type: 'ElectionTimeout' });
      }
      t.deepEqual(crashes, Array(20).fill(crashes[0]));
      t.ok(starts < 15, `${starts} processes`);
      t.end();
    },
  );
