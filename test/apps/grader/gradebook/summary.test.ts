// After grading a class, `grade --all` prints a table with a row for each student.

import test from 'tape';
import { formatGradebookTable } from '../../../../apps/grader/gradebook/summary.ts';

test('a problem that is too long for the table is cut after a word, and ends with "…"', (t) => {
  // 30 words of 7 letters and a space are twice the 120 characters that the column has.
  const problem = 'problem '.repeat(30).trim();
  const row = { name: 'ada', points: 0, maxPoints: 20, passed: 0, tests: 4, seed: 1, problem };

  const table = formatGradebookTable([row], []);

  t.match(table, /problem problem …$/m);
  t.end();
});
