// Every format tells a student where the points come from: which attacks the node survives, and
// that several tests fail only because they need `safety`.

import test from 'tape';
import { reportFormats } from '../../../../lib/grader/report/formats.ts';

/** Builds a test of chapter 3 that is worth 2 points. It fails if it has a verdict. */
const buildTest = (name, section, verdict?, fields = {}) => ({
  id: `03-voting/${name}`,
  name,
  chapter: '03-voting',
  section,
  status: verdict ? 'failed' : 'passed',
  points: verdict ? 0 : 2,
  maxPoints: 2,
  verdict: verdict ?? 'passed',
  details: '',
  milliseconds: 0,
  ...fields,
});

const needsSafety = 'This test needs safety.';

/** The tests are in the order of the points manifest, which has the attacks last. */
const unsafeReport = {
  submission: 'ada',
  tests: [
    buildTest('elects'),
    buildTest('stays', 'safety', needsSafety, { waitsForSafety: true }),
    buildTest('paper', 'safety', needsSafety, { waitsForSafety: true }),
    buildTest('safety', 'safety', 'C votes twice.', { isMain: true, details: 'In step 4.' }),
    buildTest('survives-delay', 'attacks'),
    buildTest('survives-rivals', 'attacks', 'C votes for both.'),
  ],
};

const write = (format, report = unsafeReport) => reportFormats[format].write(report);

test('the text lists the attacks, and then safety and the tests that need it', (t) => {
  t.equal(
    write('text'),
    `ada

03-voting: 4 of 12 points
  ✓ elects (2 of 2)

  Attacks: 2 of 4 points
  ✓ survives-delay (2 of 2)
  ✗ survives-rivals (0 of 2)
    │ C votes for both.

  Safety, and the tests that need it: 0 of 6 points
  ✗ safety (0 of 2)
  Waiting for the safety test to pass:
  ○ stays (0 of 2)
  ○ paper (0 of 2)

✗ safety
  │ C votes twice.
  │
  │ In step 4.

4 of 12 points: 2 passed, 2 failed, 2 waiting, 0 never ran.
`,
  );
  t.end();
});

test("in the text, points that don't fit after a long name get their own line", (t) => {
  const name = 'Partitions: Survives a partition that leaves the leader one follower of four';

  const text = write('text', { submission: 'ada', tests: [buildTest(name, 'attacks')] });

  t.ok(text.includes(`  ✓ ${name}\n    (2 of 2)\n`));
  t.end();
});

test('the text explains a lost attack in full only if no other failure shows the mistake', (t) => {
  const lose = (name, fields = {}) =>
    buildTest(name, 'attacks', `It loses ${name}.`, { command: `run ${name}`, ...fields });
  const unsafe = buildTest('safety', 'safety', 'Unsafe.', { isMain: true, command: 'run safety' });
  const unwritten = buildTest('elects', undefined, 'Not written yet.', { waitsForTodo: true });
  // An explanation ends with "See this run: run safety".
  const listExplained = (...tests) =>
    write('text', { submission: 'ada', tests }).match(/(?<=: run )\w+/g);

  t.deepEqual(listExplained(unsafe, lose('a'), lose('b')), ['safety']);
  t.deepEqual(listExplained(lose('a'), lose('b', { isMain: true })), ['b']);
  t.deepEqual(listExplained(unwritten, lose('a'), lose('b')), ['a']);
  t.end();
});

for (const format of ['html', 'tap', 'junit']) {
  test(`${format} has each test and its points under the heading of its section`, (t) => {
    // A heading ends with ": 2 of 4 points", and a test looks like "stays (0 of 2".
    const outline = write(format).match(/(Attacks|Safety).*?points|Waiting.*?:|[\w-]+ \(\d of \d/g);

    t.deepEqual(outline, [
      'elects (2 of 2',
      'Attacks: 2 of 4 points',
      'survives-delay (2 of 2',
      'survives-rivals (0 of 2',
      'Safety, and the tests that need it: 0 of 6 points',
      'safety (0 of 2',
      'Waiting for the safety test to pass:',
      'stays (0 of 2',
      'paper (0 of 2',
    ]);
    t.end();
  });
}

test('in every format, a test that only waits looks different from one that failed', (t) => {
  // The label is `○ stays`, `○</span> stays`, or `[waiting] stays`.
  const waitingLabel = (name) => RegExp(`(○(</span>)?|\\[waiting\\]) ${name}\\b`);

  for (const format of Object.keys(reportFormats)) {
    t.match(write(format), waitingLabel('stays'), format);
    t.doesNotMatch(write(format), waitingLabel('(safety|survives-rivals)'), format);
  }
  t.end();
});

test('a TAP reader that skips subtests gets one line for the tests that wait for safety', (t) => {
  const [, belowSubtest] = write('tap').split('not ok 1 - 03-voting');

  t.match(belowSubtest, /C votes twice[^]*C votes for both[^]*2 tests are only waiting/);
  t.ok(write('tap').includes(needsSafety), 'the subtest has their verdict');
  t.notOk(belowSubtest.includes(needsSafety));
  t.end();
});

test('Gradescope numbers the tests in their order, and has the verdict and totals on top', (t) => {
  const { output, tests } = JSON.parse(write('gradescope'));

  t.deepEqual(tests.map(({ number, name }) => `${number} ${name}`).slice(2, 5), [
    '3.3 [waiting] paper',
    '3.4 safety',
    '3.5 survives-delay',
  ]);
  t.equal(
    output,
    `Start with this failure: safety
C votes twice.

Attacks: 2 of 4 points
Safety, and the tests that need it: 0 of 6 points`,
  );
  t.end();
});

test("GitHub Classroom's reporter, which prints only names, gets the points in them", (t) => {
  const { tests } = JSON.parse(write('classroom'));

  t.equal(tests.at(-1).name, 'survives-rivals (0 of 2)');
  t.end();
});

test('if the first failure only needs safety, Exercism gets the verdict in it, too', (t) => {
  const firstFailure = JSON.parse(write('exercism')).tests.find(({ status }) => status === 'fail');

  t.equal(firstFailure.name, '[waiting] stays');
  t.match(firstFailure.message, /C votes twice\./);
  t.end();
});

test('no format gives away the name or the verdict of a hidden test, or its section', (t) => {
  const tests = unsafeReport.tests.map((each) =>
    ['safety', 'survives-rivals'].includes(each.name) ? { ...each, visibility: 'hidden' } : each,
  );
  const report = { ...unsafeReport, tests };
  const secrets = /rivals|C votes|Attacks: 2 of 4/;

  for (const format of Object.keys(reportFormats).filter((name) => name !== 'gradescope')) {
    t.match(write(format), secrets, `${format} without hidden tests`);
    t.doesNotMatch(write(format, report), secrets, format);
  }

  // Gradescope hides tests itself, but always shows the text above them.
  const { output } = JSON.parse(write('gradescope', report));
  t.doesNotMatch(output, secrets);
  t.match(output, /Attacks: 2 of 2 points/);
  t.end();
});
