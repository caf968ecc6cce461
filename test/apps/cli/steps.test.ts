// How the terminal shows the steps of an exercise.

import test from 'tape';
import { stepLines } from '../../../apps/cli/steps.ts';
import { chapterNamed } from '../../support.ts';

test('each step has a line, and the first that does not work says what is wrong and what its run expects', (t) => {
  const { steps } = chapterNamed('04-replication');
  const tried = [true, false, undefined].map((works, place) => ({
    step: steps[place],
    number: place + 1,
    works,
    ...(works === false && { wrong: "A's commitIndex is 0, but should be 1." }),
    acts: [],
  }));
  t.match(
    stepLines(tried),
    /^.*✓.* Step 1 works: A write.*\n.*✗.* Step 2 does not work yet: .*\n  A's commitIndex is 0.*\n  The run to get working: A commits[^]*\n· Step 3: .*\n$/,
  );
  t.end();
});
