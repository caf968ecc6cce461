// Release 0.7.0 divided some exercises into steps, each with a goal and a script (`play`). Programs
// may still import those from the package, which keeps them in compat/exercise-steps/.

import test from 'tape';
import '../../bin/refresh.js';
import { gradedChapters } from '../../chapters/chapters.ts';
import { parseChapterNumber } from '../../lib/chapter/files.ts';

/** By chapter number, how many steps its exercise had in 0.7.0. */
const stepCounts = { 4: 3, 5: 3, 7: 2, 9: 3, 10: 3, 11: 3, 12: 2 };

test("both import paths give the steps of 0.7.0, and their scripts work with today's rules", (t) => {
  // The package's name leads to dist/, so it is loaded only after refresh.js has updated that.
  const { Run, solution } = require('raft-notebook');

  for (const [number, count] of Object.entries(stepCounts)) {
    const { name } = gradedChapters.find(
      (chapter) => parseChapterNumber(chapter.name) === Number(number),
    );

    const { steps } = require(`raft-notebook/chapters/${name}/steps.ts`);
    const fromTeachingFolder = require(`raft-notebook/chapters/${name}/teaching/steps.ts`);

    t.equal(fromTeachingFolder.steps, steps, `${name}: both paths give the same array`);
    t.equal(steps.length, count, name);
    for (const step of steps) {
      // A step also describes the cluster that its script starts from.
      t.doesNotThrow(() => step.play(new Run(solution(name), step)), step.goal);
    }
  }
  t.end();
});
