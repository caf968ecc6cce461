// A program that runs a tape suite without points, as the command `test` does. It loads no chapter
// and no compiler, so it starts much sooner. Its argument is the suite's source, which can use
// `test`. With `--fast-clock` after that, the suite runs on the clock of fast-clock.ts.
// If the suite has no tests or can't be loaded, the program says so, and exits with 2.

import { TestLog } from '../../../../lib/grader/tape/test-log.ts';
import { runUnscoredTests } from '../../../../lib/grader/tape/unscored-tests.ts';
import { speedUpClock } from './fast-clock.ts';

const [source, flag] = process.argv.slice(2);
if (flag === '--fast-clock') speedUpClock();

function refuse(reason: unknown): void {
  console.error(String(reason));
  process.exitCode = 2;
}

const listeners = { onTap: (text) => process.stdout.write(text), onFinish() {} };
const define = (test) => new Function('test', 'require', source)(test, process.getBuiltinModule);
runUnscoredTests(define, new TestLog(), listeners).then((hasTests) => {
  if (!hasTests) refuse('The suite has no tests.');
}, refuse);
