// A student's page.

import test from 'tape';
import { formatHtmlReport } from '../../../../lib/grader/report/html.ts';
import { typicalReport } from './reports.ts';

test('failures come first, and an exception is explained once, at whatever step it comes', (t) => {
  const [passed] = typicalReport.tests;
  const failed = (name, more) => ({
    ...passed,
    name,
    status: 'failed',
    verdict: 'it throws',
    file: 'a.ts',
    line: 7,
    ...more,
  });
  const tests = [
    { ...passed, name: 'good' },
    failed('late', { details: 'In step 9' }),
    failed('early', { details: 'In step 1', isMain: true }),
    failed('other', { verdict: 'it waits', notes: ['it throws'] }),
  ];
  const page = formatHtmlReport({ submission: 'ada', tests });
  t.deepEqual(page.match(/[✓✗] \w+|it throws/g), [
    '✗ early',
    '✗ late',
    'it throws',
    '✗ other',
    '✓ good',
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
