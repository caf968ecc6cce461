// How far a capstone gets: only `safety` holds back the later milestones, and it is solved once all our tests pass.

import test from 'tape';
import { inStages, isReached, nextOf } from '../../../../chapters/capstone/teaching/reached.ts';
import { assignment, resultOf } from '../../../lib/grader/made-up.ts';

const stages = ['a', 'b', 'c'].map((name) => ({ ...assignment, name, title: `Stage ${name}` }));

/** `course` stands for a course's own test. */
const resultsFailing = (failed: readonly string[]) =>
  stages
    .flatMap(({ name }) =>
      ['idea', 'second', 'third', 'paper', 'safety', 'course'].map((each) => `${name}/${each}`),
    )
    .map((id) => resultOf(id, { status: failed.includes(id) ? 'failed' : 'passed' }));

test('the milestone to work on is the one that holds back the rest, or else the first with a failure', (t) => {
  for (const [failed, reached, next, heldBack] of [
    [[], 'abc', undefined, ''],
    [['a/course'], 'abc', undefined, ''],
    [['b/paper', 'c/second'], 'abc', 'b', ''],
    [['a/safety'], 'bc', 'a', 'bc'],
    [['a/second', 'b/safety'], 'ac', 'b', 'c'],
    [['c/safety'], 'ab', 'c', ''],
  ]) {
    const tests = resultsFailing(failed);
    const report = inStages(stages, { submission: 'ada', tests });
    const waiting = report.tests.filter(({ verdict }) => verdict.includes(`Stage ${next}`));
    t.deepEqual(
      {
        reached: stages.flatMap((each) => (isReached(each, tests) ? each.name : [])).join(''),
        next: nextOf(stages, tests)?.name,
        mainChapter: report.mainChapter,
        heldBack: [...new Set(waiting.map(({ chapter }) => chapter))].join(''),
      },
      { reached, next, mainChapter: next, heldBack },
      `with failures in [${failed}]`,
    );
  }
  t.equal(nextOf(stages, [])?.name, 'a', 'a test without a result has not passed');
  t.end();
});
