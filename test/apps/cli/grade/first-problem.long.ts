// If a student's node throws or is unsafe, a terminal shows that at once, while the score is still
// being calculated. `shows(pattern)` waits for matching output, and throws if none comes. After the
// command has ended, the test's shell prints its exit code, as in "code 1".

import test from 'tape';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { runInPseudoTerminal, skip as hasNoShell } from '../../../pseudo-terminal.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { cliPath } from '../command.ts';
import { runCliIn, stubGradingEnv } from '../stub-gradings.ts';
import { stubFailure } from '../stub-workers.ts';
import { tinyGradingEnv } from '../tiny-gradings.ts';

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

/** Starts the command in a terminal, in a new folder with these files. */
const startInTerminal = (t: test.Test, args: string, files = crashingNodes, env = tinyGradingEnv) =>
  runInPseudoTerminal(
    t,
    `cd "${createFolderWith(files)}"; npm_package_name= "${process.execPath}" "${cliPath}" ${args}`,
    env,
  );

const gradeScript = 'grade raft.ts --chapter 1 --skip-types';
const gradeProgram = 'grade capstone --exec "python3 raft.py"';

for (const args of [gradeScript, gradeProgram]) {
  test(`${args} shows the error and its line once, before the points`, { skip }, async (t) => {
    const { shows, sent } = startInTerminal(t, args);

    // In order: the error, its place (raft.ts:3 or raft.py:3), "Still calculating the score", no
    // points, and the exit code.
    await shows(/oops\s+raft\.(ts|py):3[^]*Still calculating[^]*0 of[^]*code 1/);

    t.equal(sent().split('Still calculating').length, 2, 'one notice splits the output in two');
  });
}

test('`watch` shows the error and its line while the tests still run', { skip }, async (t) => {
  const { shows, terminal } = startInTerminal(t, 'watch capstone');

  await shows(/still running the tests…\s*✗ A node fails in a step: Exception: oops\s*raft\.py:3/);

  // The key q quits.
  terminal.write('q');
  await shows(/code 0/);
});

const unsafeCapstone = { 'capstone/raft.ts': '// fails: safety' };

test('an unsafe milestone is shown before the later ones are graded', { skip }, async (t) => {
  const { shows, sent } = startInTerminal(t, 'grade capstone', unsafeCapstone, stubGradingEnv);

  await shows(/code 1/);

  const [early, ...rest] = sent().split('Still calculating');
  t.match(early, RegExp(`^✗ Elect\\s+│ ${stubFailure.verdict}\\s+$`));
  t.equal(rest.length, 1, 'no later milestone gets a notice');
});

test('with --out, or without a terminal, nothing is shown early', { skip }, async (t) => {
  const args = 'grade capstone --out result.txt';
  const { shows, sent } = startInTerminal(t, args, unsafeCapstone, stubGradingEnv);
  await shows(/code 1/);
  const redirected = runCliIn(createFolderWith(unsafeCapstone), ['grade', 'capstone']).stdout;

  for (const output of [sent(), redirected]) {
    t.ok(output.includes(stubFailure.verdict), 'the result has the failure');
    t.doesNotMatch(output, /Still calculating/);
  }
});
