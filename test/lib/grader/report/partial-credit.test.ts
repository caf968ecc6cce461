// A test with a `share` earns that fraction of its points, whether it passes or fails. Its row
// would look like a mistake in the grade (a pass with 1.5 of 2) unless the result says why.

import test from 'tape';
import { reportFormats } from '../../../../lib/grader/report/formats.ts';
import { redactHiddenTests } from '../../../../lib/grader/report/report.ts';
import { typicalReport } from './reports.ts';

/** Writes a report with one test, which is worth 2 points, and by default passes and earns both. */
function writeOneTest(format, fields) {
  const [passed] = typicalReport.tests;
  const result = { ...passed, name: 'Elects', points: 2, maxPoints: 2, ...fields };
  return reportFormats[format].write({ submission: 'ada', tests: [result] });
}

const threeQuarters = { share: 0.75, points: 1.5 };

for (const format of ['text', 'html', 'tap', 'gradescope']) {
  test(`${format} mentions partial credit only where it changes a test's points`, (t) => {
    const mentionsIt = (fields) => writeOneTest(format, fields).includes('partial credit');

    t.ok(mentionsIt(threeQuarters), 'a pass that earns a share');
    t.ok(mentionsIt({ ...threeQuarters, status: 'failed' }), 'a failure that earns a share');
    t.ok(mentionsIt({ share: 0, points: 0 }), 'a pass whose share is 0');
    t.notOk(mentionsIt({ share: 0, points: 0, status: 'failed' }), 'a failure that earns nothing');
    t.notOk(mentionsIt({}), 'a pass that earns all its points');
    t.end();
  });
}

test('in text, the label follows the name, or gets its own line if 80 columns are too few', (t) => {
  const longName = 'Voting: A majority elects a leader, and a minority does not';

  const short = writeOneTest('text', threeQuarters);
  const long = writeOneTest('text', { ...threeQuarters, name: longName });

  t.match(short, /✓ Elects \(1\.5 of 2, partial credit\)\n/);
  t.match(long, /a minority does not\n {4}\(1\.5 of 2, partial credit\)\n/);
  t.end();
});

test('a hidden test says that its points are partial credit, too', (t) => {
  const [passed] = typicalReport.tests;
  const hidden = { ...passed, visibility: 'hidden', maxPoints: 2, ...threeQuarters };

  const text = reportFormats.text.write(redactHiddenTests({ submission: 'ada', tests: [hidden] }));

  t.match(text, /Hidden test 1 \(1\.5 of 2, partial credit\)/);
  t.end();
});
