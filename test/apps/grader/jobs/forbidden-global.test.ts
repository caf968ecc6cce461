// A student's node must be deterministic, so the sandbox refuses globals such as `Date`. The grader
// then finds the line that uses the refused global, to show it to the student.

import test from 'tape';
import { locateForbiddenGlobal } from '../../../../apps/grader/jobs/forbidden-global.ts';

test('a use of a forbidden global is found in code, not in a comment, string, or field', (t) => {
  const cases = [
    {
      why: 'a comment, a key, and a string are skipped, and the // of a URL starts no comment',
      refused: 'Date',
      text: "/*\nDate */ const a = { Date: 'Date' };\nb('http://c', Date.now());",
      line: 3,
    },
    {
      why: 'a field counts only if it belongs to globalThis',
      refused: 'Date',
      text: 'a.Date;\nglobalThis.Date.now();',
      line: 2,
    },
    {
      why: 'the rest of Math is allowed, and a use may span lines',
      refused: 'Math.random',
      text: 'Math.min(1);\nMath\n  .random();',
      line: 2,
    },
  ];

  for (const { why, refused, text, line } of cases) {
    const submitted = { kind: 'script', files: new Map([['a', { name: 'a.ts', text }]]) };

    const location = locateForbiddenGlobal(refused, { submitted });

    t.deepEqual(location, { file: 'a.ts', line }, why);
  }
  t.end();
});
