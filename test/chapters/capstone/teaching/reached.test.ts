// The capstone is graded in stages (milestones). A stage is reached if its test `safety` passes,
// and the first stage that is not reached holds back all later ones. These tests check which stage
// the student is told to work on next.

import test from 'tape';
import { inStages, isReached, nextOf } from '../../../../chapters/capstone/teaching/reached.ts';
import { assignment, resultOf } from '../../../lib/grader/made-up.ts';

const stages = ['a', 'b', 'c'].map((name) => ({ ...assignment, name, title: `Stage ${name}` }));

/** The built-in tests of a stage, and `course`, which stands for a test that a course adds. */
const testNames = ['idea', 'second', 'third', 'paper', 'safety', 'course'];

/** A result for each test of each stage. All have passed, except for these. */
const resultsFailing = (failed: readonly string[]) =>
  stages
    .flatMap((stage) => testNames.map((testName) => `${stage.name}/${testName}`))
    .map((id) => resultOf(id, { status: failed.includes(id) ? 'failed' : 'passed' }));

/** `reached` and `heldBack` have one letter for each such stage. */
const cases = [
  {
    title: 'if all tests pass, no stage is left to work on',
    failed: [],
    expected: { reached: 'abc', next: undefined, heldBack: '' },
  },
  {
    title: "if only a course's own test fails, no stage is left to work on",
    failed: ['a/course'],
    expected: { reached: 'abc', next: undefined, heldBack: '' },
  },
  {
    title: 'if every stage is reached, the first with a failed test is next',
    failed: ['b/paper', 'c/second'],
    expected: { reached: 'abc', next: 'b', heldBack: '' },
  },
  {
    title: 'a stage that fails `safety` is next, and holds back the later ones',
    failed: ['a/safety'],
    expected: { reached: 'bc', next: 'a', heldBack: 'bc' },
  },
  {
    title: 'a stage that fails `safety` comes before an earlier one that fails another test',
    failed: ['a/second', 'b/safety'],
    expected: { reached: 'ac', next: 'b', heldBack: 'c' },
  },
  {
    title: 'if the last stage fails `safety`, it is next, and holds back nothing',
    failed: ['c/safety'],
    expected: { reached: 'ab', next: 'c', heldBack: '' },
  },
];

for (const { title, failed, expected } of cases) {
  test(title, (t) => {
    const results = resultsFailing(failed);

    const reachedStages = stages.filter((stage) => isReached(stage, results));
    const nextStage = nextOf(stages, results);
    const report = inStages(stages, { submission: 'ada', tests: results });

    // A test that is held back says "never ran; Stage a comes first". Its `chapter` is its stage.
    // If no stage is next, no verdict may name any stage.
    const heldBackStages = report.tests
      .filter(({ verdict }) => verdict.includes(`Stage ${expected.next ?? ''}`))
      .map(({ chapter }) => chapter);
    t.deepEqual(
      {
        reached: reachedStages.map(({ name }) => name).join(''),
        next: nextStage?.name,
        mainChapter: report.mainChapter,
        heldBack: [...new Set(heldBackStages)].join(''),
      },
      {
        reached: expected.reached,
        next: expected.next,
        mainChapter: expected.next,
        heldBack: expected.heldBack,
      },
    );
    t.end();
  });
}

test('without any results, the first stage is next', (t) => {
  t.equal(nextOf(stages, [])?.name, 'a');
  t.end();
});
