// Where a script uses something that a node must not.

import test from 'tape';
import { locateForbiddenGlobal } from '../../../../apps/grader/jobs/forbidden-global.ts';

test('the line of a use is one of code, and not of a comment, a string, or a field', (t) => {
  for (const [refused, text, line] of [
    ['Date', "/*\nDate */ const a = { Date: 'Date' };\nb('http://c', Date.now());", 3],
    ['Date', 'a.Date;\nglobalThis.Date.now();', 2],
    ['Math.random', 'Math.min(1);\nMath\n  .random();', 2],
  ]) {
    const submitted = { files: new Map([['a', { name: 'a.ts', text }]]) };
    t.deepEqual(locateForbiddenGlobal(refused, { submitted }), { file: 'a.ts', line }, text);
  }
  t.end();
});
