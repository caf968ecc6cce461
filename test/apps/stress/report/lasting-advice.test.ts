// A search runs a student's Go code with many seeds, and collects advice on why it is slow. The
// search itself stalls the code at times, which can make writes wait. So advice about waiting
// writes (the topic `commands`) is given only if it applies to at least a quarter of the runs.

import test from 'tape';
import { listRecurringAdvice } from '../../../../apps/stress/report/search.ts';

/** Whether a search of 100 runs gives advice on a topic that has come up in this many of them. */
function isAdviceGiven(topic, affectedRuns: number) {
  const advice = new Map([[topic, { first: { topic }, seed: 1, runs: affectedRuns }]]);
  return listRecurringAdvice({ runs: 100, advice }).length === 1;
}

test('advice about waiting writes is given for 85 of 100 runs, but not for 2', (t) => {
  t.notOk(isAdviceGiven('commands', 2));
  t.ok(isAdviceGiven('commands', 85));
  t.end();
});

test('advice about a follower that is slow to catch up is given even for 2 of 100 runs', (t) => {
  t.ok(isAdviceGiven('catch-up', 2));
  t.end();
});
