// A terminal shows the first crash before the points are known.

import test from 'tape';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { runInPseudoTerminal, skip as hasNoShell } from '../../../pseudo-terminal.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { cliPath } from '../command.ts';
import { shortGradingEnv } from '../short-gradings.ts';

const skip = hasNoShell || !isCommandInstalled('python3');

const files = {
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

const typing = (t: test.Test, words: string) =>
  runInPseudoTerminal(
    t,
    `cd "${createFolderWith(files)}"; npm_package_name= "${process.execPath}" "${cliPath}" ${words}`,
    shortGradingEnv,
  );

const gradeScript = 'grade raft.ts --chapter 1 --skip-types';
const gradeProgram = 'grade capstone/ --chapter 1 --exec "python3 raft.py"';

for (const words of [gradeScript, gradeProgram, 'grade capstone'])
  test(`${words} shows the error and its line once, before the points`, { skip }, async (t) => {
    const { shows, sent } = typing(t, words);
    await shows(/oops\s+raft\.(ts|py):3[^]*Still calculating[^]*0 of[^]*code 1/);
    t.equal(sent().split('Still calculating').length, 2);
  });

test('watch shows it while the tests still run', { skip }, async (t) => {
  const { shows, terminal } = typing(t, 'watch capstone');
  await shows(/still running the tests…\s*✗ A node fails in a step: Exception: oops\s*raft\.py:3/);
  terminal.write('q');
  await shows(/code 0/);
});

for (const more of ['| cat', '--out result.txt'])
  test(`with ${more}, nothing comes before the verdict`, { skip }, async (t) => {
    const { shows, sent } = typing(t, `${gradeScript} ${more}`);
    await shows(/0 of[^]*code [01]/);
    t.doesNotMatch(sent(), /Still calculating/);
  });
