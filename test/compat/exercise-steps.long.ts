// A program that imports the steps of an exercise can still play them.

import test from 'tape';
import '../../bin/refresh.js';
import { gradedChapters } from '../../chapters/chapters.ts';
import { parseChapterNumber } from '../../lib/chapter/files.ts';

const stepCounts = { 4: 3, 5: 3, 7: 2, 9: 3, 10: 3, 11: 3, 12: 2 };

test('both paths give the steps of 0.7.0, which work with our rules', (t) => {
  const { Run, solution } = require('raft-notebook');
  for (const [number, count] of Object.entries(stepCounts)) {
    const { name } = gradedChapters.find(
      (each) => parseChapterNumber(each.name) === Number(number),
    );
    const { steps } = require(`raft-notebook/chapters/${name}/steps.ts`);
    t.equal(require(`raft-notebook/chapters/${name}/teaching/steps.ts`).steps, steps);
    t.equal(steps.length, count, name);
    for (const step of steps)
      t.doesNotThrow(() => step.play(new Run(solution(name), step)), step.goal);
  }
  t.end();
});
