// If a student's node throws or is unsafe, a terminal shows that at once, while the score is still
// being calculated. `shows(pattern)` waits for matching output, and throws if none comes. After the
// command has ended, the test's shell prints its exit code, as in "code 1".

import test from 'tape';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { withEdits } from '../../../bugs/edited.ts';
import { runInPseudoTerminal, skip as hasNoShell } from '../../../pseudo-terminal.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { cliPath } from '../command.ts';
import { shortGradingEnv } from '../short-gradings.ts';

const skip = hasNoShell || !isCommandInstalled('python3');

/** Both nodes throw "oops" in line 3, in their first step. */
const crashingNodes = {
  'raft.ts': `export const init = (id, peers) => ({ id, peers, role: 'follower' });
export function step() {
  throw new Error('oops');
}`,
  'capstone/raft.py': `import json, sys
for request in map(json.loads, sys.stdin):
    if "step" in request: raise Exception("oops")
    state = {**request["init"], "role": "follower", "currentTerm": 0, "votedFor": None}
    print(json.dumps({"state": state}), flush=True)`,
};

/** Starts the command in a terminal, in a new folder with the crashing nodes. */
const startInTerminal = (t: test.Test, args: string) =>
  runInPseudoTerminal(
    t,
    `cd "${createFolderWith(crashingNodes)}"; npm_package_name= "${process.execPath}" "${cliPath}" ${args}`,
    shortGradingEnv,
  );

const gradeScript = 'grade raft.ts --chapter 1 --skip-types';
const gradeProgram = 'grade capstone/ --chapter 1 --exec "python3 raft.py"';

for (const args of [gradeScript, gradeProgram, 'grade capstone']) {
  test(`${args} shows the error and its line once, before the points`, { skip }, async (t) => {
    const { shows, sent } = startInTerminal(t, args);

    // In order: the error, its place (raft.ts:3 or raft.py:3), "Still calculating the score", no
    // points, and the exit code.
    await shows(/oops\s+raft\.(ts|py):3[^]*Still calculating[^]*0 of[^]*code 1/);

    t.equal(sent().split('Still calculating').length, 2, 'one notice splits the output in two');
  });
}

test('an unsafe milestone is shown before the later ones are graded', { skip }, async (t) => {
  const countsTwice = withEdits(readPackageFile('test/cases/capstone/correct.py'), [
    [' and msg["from"] not in self.supporters', ''],
  ]);
  const { shows, sent, terminal } = runInPseudoTerminal(
    t,
    `cd "${createFolderWith({ 'capstone/raft.py': countsTwice })}"; npm_package_name= "${process.execPath}" "${cliPath}" grade capstone --seed 1`,
  );

  await shows(/Still calculating/);
  terminal.write('\u0003');

  t.match(sent(), /✗ Elect\s+│ In step \d+, [^]*Still calculating/);
});

test('`watch` shows the error and its line while the tests still run', { skip }, async (t) => {
  const { shows, terminal } = startInTerminal(t, 'watch capstone');

  await shows(/still running the tests…\s*✗ A node fails in a step: Exception: oops\s*raft\.py:3/);

  // The key q quits.
  terminal.write('q');
  await shows(/code 0/);
});

for (const redirection of ['| cat', '--out result.txt']) {
  test(`with ${redirection}, the error is not shown ahead of the result`, { skip }, async (t) => {
    const { shows, sent } = startInTerminal(t, `${gradeScript} ${redirection}`);

    // The exit code is 1 from `grade`, or 0 from `cat`.
    await shows(/0 of[^]*code [01]/);

    t.doesNotMatch(sent(), /Still calculating/);
  });
}
