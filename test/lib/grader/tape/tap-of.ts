// Runs a few tape tests on a node of chapter 3, as the command `test` does, and returns their TAP.
// The code behind that command hands its process to tape, so each call starts a new process.

import { spawnSync } from 'node:child_process';
import { packageRoot } from '../../../../lib/files/root.ts';

/**
 * Both arguments are source text. `node` is an expression that can use `ours`, our solution.
 * `tests` can use `test`, and the functions of `underTest`.
 */
export function tapOf(node: string, tests: string): string {
  const script = `const { underTest } = require('raft-notebook');
    const { startSuiteInTape } = require('./lib/grader/tape/run-suite.ts');
    const { assignmentNamed } = require('./chapters/teaching/assignments.ts');
    const voting = assignmentNamed('03-voting');
    const ours = voting.node;
    const suite = (test) => {
      const { start, keeps, broken, survives } = underTest(3);
      ${tests}
    };
    startSuiteInTape(() => {}, voting, suite, ${node}, 1, { onTap: (text) => process.stdout.write(text) });`;
  return spawnSync(process.execPath, ['-e', script], { cwd: packageRoot, encoding: 'utf8' }).stdout;
}

/** A `node` argument for `tapOf`: our solution, but it votes for every candidate. */
export const generousNode = `ours.without('grant-vote', 'has not voted for another candidate this term')`;
