// A report doesn't show the student's code, so a note about a type error quotes the expression.

import test from 'tape';
import { formatTypeNotes } from '../../../../lib/grader/report/type-notes.ts';

test('a note quotes the faulty expression, unless the error marks no text', (t) => {
  const mistake = { file: 'ada.ts', line: 7, message: 'Something is wrong.' };
  const mistakes = [
    { ...mistake, expression: 'me.term' },
    // The compiler reports an unterminated string at its end, where there is nothing to quote.
    { ...mistake, expression: '' },
  ];

  t.deepEqual(formatTypeNotes(mistakes, 2), [
    'Type error in ada.ts:7, at `me.term`: Something is wrong.',
    'Type error in ada.ts:7: Something is wrong.',
  ]);
  t.end();
});
