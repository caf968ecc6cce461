// If a capstone is begun in several languages, the best of these "attempts" counts.

import test from 'tape';
import { NotRunError, SubmissionRefusedError } from '../../../../apps/grader/intake/items.ts';
import { openAttempts, openBestAttempt } from '../../../../apps/grader/submission/languages.ts';

const notRun = new NotRunError('Go is missing.');
const tooLarge = new SubmissionRefusedError('The sources are too large.');

/** Each outcome is a number of points out of 10, or the error that opening the attempt throws. */
const buildAttempts = (outcomes) =>
  Object.entries(outcomes).map(([title, outcome]) => ({
    found: { path: [title] },
    async open() {
      if (outcome instanceof Error) throw outcome;
      return { title, points: outcome, exercises: new Map() };
    },
  }));

const grade = async ({ points }) => ({ tests: [{ points, maxPoints: 10 }] });

test('the best attempt counts, and is doubtful if one that cannot run might beat it', async (t) => {
  const cases = [
    [{ ts: 0, py: 7, go: 3 }, 'py', false],
    [{ ts: 7, py: 7 }, 'ts', false],
    [{ py: notRun, go: 10 }, 'go', false],
    [{ ts: 7, go: tooLarge }, 'ts', false],
    [{ ts: 7, go: notRun }, 'ts', true],
  ];

  for (const [outcomes, title, isDoubtful] of cases) {
    const best = await openBestAttempt(buildAttempts(outcomes), grade);

    t.deepEqual([best.title, best.doubt !== undefined], [title, isDoubtful]);
  }
});

test('if no attempt opens, one that cannot run keeps the grade from being 0', async (t) => {
  const attempts = buildAttempts({ py: tooLarge, go: notRun });

  const error = await openAttempts(attempts).catch((each) => each);

  t.equal(error, notRun);
});
