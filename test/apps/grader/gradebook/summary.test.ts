// After grading a class, `grade --all` prints a table with a row for each student.

import test from 'tape';
import {
  buildGradebookRow,
  formatGradebookTable,
} from '../../../../apps/grader/gradebook/summary.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { assignment, missedGoals, second, verdictWith } from '../../../lib/grader/made-up.ts';

test('a problem that is too long for the table is cut after a word, and ends with "…"', (t) => {
  // 30 words of 7 letters and a space are twice the 120 characters that the column has.
  const problem = 'problem '.repeat(30).trim();
  const row = { name: 'ada', points: 0, maxPoints: 20, passed: 0, tests: 4, seed: 1, problem };

  const table = formatGradebookTable([row], []);

  t.match(table, /problem problem …$/m);
  t.end();
});

test("a missed goal's row says what did not happen, and not how a field differs from ours", (t) => {
  const miss = [...missedGoals(second).missed.values()][0];
  const cause = {
    foundBy: 'swapping',
    rule: 'step-down',
    isInSubmission: true,
    step: 1,
    node: 'A',
    fields: [{ name: 'role', theirs: 'follower', ours: 'leader' }],
    missing: [],
    extra: [],
  };
  const verdict = verdictWith({ missed: new Map([[second, miss]]) });
  const tests = buildTestResults(assignment, verdict, { diagnosis: { shortest: miss, cause } });

  const { problem } = buildGradebookRow('ada', 1, { submission: 'ada', tests }, []);

  t.match(tests[1].verdict, /\brole\b/);
  t.ok(problem.startsWith(miss.harm));
  t.doesNotMatch(problem, /\brole\b/);
  t.end();
});
