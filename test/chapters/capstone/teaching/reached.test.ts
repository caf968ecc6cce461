// The capstone is graded in stages (milestones). A stage is reached if its test `safety` passes,
// and the grading goes on as long as the stages' main goals pass. These tests check which stages
// count, and which one the student is told to work on next.

import test from 'tape';
import {
  allowsNextStage,
  inStages,
  isReached,
  nextOf,
} from '../../../../chapters/capstone/teaching/reached.ts';
import { computeScore, groupTestsByChapter } from '../../../../lib/grader/report/report.ts';
import { assignment, resultOf } from '../../../lib/grader/made-up.ts';

const stages = ['a', 'b', 'c'].map((name) => ({ ...assignment, name, title: `Stage ${name}` }));

/** The built-in tests of a stage, and `course`, which stands for a test that a course adds. */
const testNames = ['idea', 'second', 'third', 'paper', 'safety', 'course'];

/** Makes up a grading. Each test is worth 1 point unless it is `waived`, and passes by default. */
function gradeFailing(failed: readonly string[], { waived = [], ofFailures = {} } = {}) {
  const tests = [];
  let goesOn = true;
  for (const stage of stages) {
    for (const id of testNames.map((name) => `${stage.name}/${name}`)) {
      const maxPoints = waived.includes(id) ? 0 : 1;
      const outcome = failed.includes(id)
        ? { status: 'failed', ...ofFailures }
        : { points: maxPoints };
      tests.push(resultOf(id, { maxPoints, ...(goesOn ? outcome : { status: 'missing' }) }));
    }
    goesOn &&= allowsNextStage(stage, tests);
  }
  return inStages(stages, { submission: 'ada', tests });
}

/** `reached` has one letter for each such stage. `earned` has each stage's points, or why not. */
const cases = [
  {
    title: 'if all tests pass, no stage is left to work on',
    failed: [],
    expected: { reached: 'abc', next: undefined, earned: [6, 6, 6] },
  },
  {
    title: "if only a course's own test fails, no stage is left to work on",
    failed: ['a/course'],
    expected: { reached: 'abc', next: undefined, earned: [5, 6, 6] },
  },
  {
    title: 'if every stage is reached, the first with a failed test is next',
    failed: ['b/paper', 'c/second'],
    expected: { reached: 'abc', next: 'b', earned: [6, 5, 5] },
  },
  {
    title: 'a stage that fails `safety` is next, and the later ones still count',
    failed: ['a/safety', 'b/safety'],
    expected: { reached: 'c', next: 'a', earned: [5, 5, 6] },
  },
  {
    title: 'a stage that fails `safety` comes before an earlier one that fails another test',
    failed: ['a/second', 'b/safety'],
    expected: { reached: 'ac', next: 'b', earned: [5, 5, 6] },
  },
  {
    title: 'the first stage to fail `safety` counts without its main goal, but ends the grading',
    failed: ['b/idea', 'b/safety'],
    expected: { reached: 'a', next: 'b', earned: [6, 4, 'never ran; Stage b comes first'] },
  },
  {
    title: 'beyond a failed `safety`, a stage without its main goal earns nothing, and is the last',
    failed: ['a/safety', 'b/idea', 'b/safety'],
    expected: {
      reached: '',
      next: 'a',
      earned: [5, 'not counted until it passes "The idea goal"', 'never ran; Stage b comes first'],
    },
  },
  {
    title: 'a main goal that the course waives holds nothing back',
    failed: ['a/idea', 'a/safety', 'b/idea', 'b/safety'],
    waived: ['a/idea', 'b/idea'],
    expected: { reached: 'c', next: 'a', earned: [4, 4, 6] },
  },
];

for (const { title, failed, waived, expected } of cases) {
  test(title, (t) => {
    const report = gradeFailing(failed, { waived });

    const reached = stages.filter((stage) => isReached(stage, report.tests));
    const earned = [...groupTestsByChapter(report).values()].map((tests) => {
      const { points } = computeScore(tests);
      return points > 0 ? points : tests[0].verdict;
    });
    const next = nextOf(stages, report.tests)?.name;
    t.deepEqual({ reached: reached.map(({ name }) => name).join(''), next, earned }, expected);
    t.equal(report.mainChapter, expected.next);
    t.end();
  });
}

test('a stage that does not count keeps its timeout and what the course hides', (t) => {
  const ofFailures = { wasTooSlow: true, visibility: 'hidden', isMain: true, details: 'Late.' };

  const { tests } = gradeFailing(['a/safety', 'b/idea', 'b/safety'], { ofFailures });

  const { wasTooSlow, visibility, isMain, details } = tests.find(({ id }) => id === 'b/idea');
  t.deepEqual([wasTooSlow, visibility, isMain, details], [true, 'hidden', undefined, '']);
  t.end();
});

test('without any results, the first stage is next', (t) => {
  t.equal(nextOf(stages, [])?.name, 'a');
  t.end();
});
