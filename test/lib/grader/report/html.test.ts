// The report on a submission as an HTML page. A test's `verdict` is one line that says what is
// wrong, and the main failure is the one that the student should look at first.

import test from 'tape';
import { formatHtmlReport } from '../../../../lib/grader/report/html.ts';
import { typicalReport } from './reports.ts';

test('the main failure follows the list, and one exception that fails several tests is explained once', (t) => {
  const [passed] = typicalReport.tests;
  const threw = { ...passed, status: 'failed', verdict: 'it throws', file: 'a.ts', line: 7 };
  const tests = [
    { ...passed, name: 'good' },
    // These two have the same verdict and line, so they are one mistake, although the steps differ.
    { ...threw, name: 'late', details: 'In step 9' },
    { ...threw, name: 'early', details: 'In step 1', isMain: true },
    // This one fails for another reason, and its note only repeats the main failure's verdict.
    { ...threw, name: 'other', verdict: 'it waits', notes: ['it throws'] },
  ];

  const page = formatHtmlReport({ submission: 'ada', tests });

  const namesAndExceptions = page.replace(/<\/?span.*?>/g, '').match(/[✓✗] \w+|it throws/g);
  t.deepEqual(namesAndExceptions, [
    '✓ good',
    '✗ late',
    '✗ early',
    '✗ other',
    '✗ early',
    'it throws',
  ]);
  t.end();
});

test('code between backticks in a note is shown as code, and is still escaped', (t) => {
  const [passed] = typicalReport.tests;
  const tests = [{ ...passed, notes: ['The type `Set<string>` is not allowed.'] }];

  const page = formatHtmlReport({ submission: 'ada', tests });

  t.match(page, /The type <code>Set&lt;string&gt;<\/code> is not allowed/);
  t.end();
});
