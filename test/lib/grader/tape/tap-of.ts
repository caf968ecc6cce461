// Gets the TAP of a few tests on a faulty node of chapter 3, from the code that `test` uses.
// That code hands its process to tape, so each call starts a new one.

import { spawnSync } from 'node:child_process';
import { packageRoot } from '../../../../lib/root.ts';

/**
 * Both arguments are source text. `node` is an expression that can use `ours`, our solution.
 * `tests` can use `test`, and the functions of `underTest`.
 */
export function tapOf(node: string, tests: string): string {
  const script = `const { underTest } = require('./bin/api.js');
    const { startSuiteInTape } = require('./dist/lib/grader/tape/run-suite.js');
    const { assignmentNamed } = require('./dist/chapters/teaching/assignments.js');
    const voting = assignmentNamed('03-voting');
    const ours = voting.node;
    const suite = (test) => {
      const { start, keeps, broken, survives } = underTest(3);
      ${tests}
    };
    startSuiteInTape(() => {}, voting, suite, ${node}, 1, { onTap: (text) => process.stdout.write(text) });`;
  return spawnSync(process.execPath, ['-e', script], { cwd: packageRoot, encoding: 'utf8' }).stdout;
}

/** A node that votes for every candidate. */
export const generousNode = `ours.without('grant-vote', 'has not voted for another candidate this term')`;
