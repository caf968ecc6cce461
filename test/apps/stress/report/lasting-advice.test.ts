// A search leaves out advice that its own stalls explain.

import test from 'tape';
import { listRecurringAdvice } from '../../../../apps/stress/report/search.ts';

const isGiven = (topic, runs: number) =>
  listRecurringAdvice({
    runs: 100,
    advice: new Map([[topic, { first: { topic }, seed: 1, runs }]]),
  }).length === 1;

test('writes that wait are worth advice only if they do so in many runs', (t) => {
  t.notOk(isGiven('commands', 2));
  t.ok(isGiven('commands', 85));
  t.ok(isGiven('catch-up', 2));
  t.end();
});
