// The files that a grading wrote for a debugger must still start today's code. Those of a clone of
// 0.16.0 name a source file, and all others name a file in dist/.

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { envOutsideNpm } from '../apps/cli/command.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { stored, withPackagePath } from './files.ts';

/** Unpacks a stored folder, and returns a function that runs Node.js there with this input. */
function unpackScript(t: test.Test, folder: string, script: string) {
  const cwd = copyReleasedFolder(t, folder);
  writeFileSync(join(cwd, script), withPackagePath(stored(`${folder}/${script}.gz`)));
  return (args: string[], input: string) =>
    spawnSync(process.execPath, args, { cwd, env: envOutsideNpm, input, encoding: 'utf8' });
}

// A step's result is printed as {"state":{…,"votedFor":null,…},"effects":[…"voteGranted":true…
const grantsWithoutRecording = /"votedFor":null.*"voteGranted":true/;
const sendsHeartbeatsAsFollower = /"role":"follower".*"AppendEntries"/;

for (const [release, step, mistake] of [
  ['37762a6f', '1.json', sendsHeartbeatsAsFollower],
  ['401df15c', '2.json', grantsWithoutRecording],
  ['0cd4909b', '2.json', grantsWithoutRecording],
] as const) {
  test(`the debug.cjs of ${release} takes a failing run's step with the student's own rules`, (t) => {
    const runNode = unpackScript(t, `${release}/debug`, 'debug.cjs');

    // With --inspect, it leaves the debugging to an editor. None attaches, so it runs to its end.
    const args = ['--inspect=0', 'debug.cjs', 'exercise.ts', step];
    const { status, stdout, stderr } = runNode(args, 'y\n');

    t.equal(status, 0, stderr);
    t.match(stdout, mistake);
    t.end();
  });
}

// The command in the report is `node ask.cjs raft.py && python3 debug.py raft.py 2.json`.
for (const release of ['d845b0f2', '0cd4909b']) {
  test(`the ask.cjs of ${release} lets Python's debugger start only after a yes`, (t) => {
    const runNode = unpackScript(t, `${release}/ask`, 'ask.cjs');

    const [yes, no] = ['y\n', 'n\n'].map((answer) => runNode(['ask.cjs', 'raft.py'], answer));

    t.match(yes.stdout, /will run raft\.py outside the sandbox/);
    t.deepEqual([yes.status, no.status], [0, 2]);
    t.end();
  });
}
