// A course adds its own tests in a few lines, and they count like the others.

import test from 'tape';
import { underTest } from '../../../apps/api/suite.ts';
import type { Suite } from '../../../lib/grader/suite.ts';
import { runSuite } from '../../../lib/grader/suite.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';
import { generousNode, tapOf } from './tape/tap-of.ts';

const voting = chapterNamed('03-voting');

const suite: Suite = (check, start) => {
  check('Elects one of five', (t) => {
    const run = start('A', 'B', 'C', 'D', 'E');
    run.runFor(2000);
    const leaders = run.cluster.nodes.filter((id) => run.stateOf(id).role === 'leader');
    t.equal(leaders.length, 1, 'one node leads');
    t.equal(run.violation, undefined, 'no property is violated');
  });
  check('Is impossible', (t) => t.ok(false, 'this cannot pass'));
  check('Throws', () => {
    throw new Error('no such thing');
  });
};

test("each test of a course's own suite has a result", async (t) => {
  const results = await runSuite(voting, suite, voting.node, 1);
  t.deepEqual(
    results.map(({ id, status, verdict }) => [id, status, verdict]),
    [
      ['03-voting/elects-one-of-five', 'passed', 'passed'],
      ['03-voting/is-impossible', 'failed', 'this cannot pass'],
      ['03-voting/throws', 'failed', 'no such thing'],
    ],
  );
});

test('a test is over when it returns, unless it plans or ends by itself', async (t) => {
  const range = { end: 1 };
  const later = (value, use) => void setImmediate(use, value);
  const own: Suite = (check) => {
    check('a field', (inner) => inner.equal(range.end, 1));
    check('a string', (inner) => inner.pass('needs no t.end()'));
    check('later', (inner) => later(1, () => inner.end('late')));
    check('taken apart', ({ end }) => later('late', end));
    check('handed on', (inner) => later(inner, (same) => same.end('late')));
  };
  const results = await runSuite(voting, own, voting.node, 1);
  t.deepEqual(
    results.map(({ verdict }) => verdict),
    ['passed', 'passed', 'late', 'late', 'late'],
  );
});

const generous = voting.node.without('grant-vote', 'has not voted for another candidate this term');

longTest('where tests are worth points, a violation gets its cause', async (t) => {
  const own: Suite = (check, start) =>
    check('Two candidates', () => {
      const run = start();
      for (const id of ['A', 'B']) run.timeout(id);
      run.settle();
    });
  const [violated] = await runSuite(voting, own, generous, 1);
  t.match(violated.details, /The cause is in grant-vote/);
});

const aboutTerms: Suite = (check) => {
  const { keeps, broken } = underTest(3);
  const terms = 'Terms never decrease';
  check('keeps', (t) => keeps(t, terms));
  check('broken', (t) => t.equal(broken(terms), undefined));
  check("the teacher's skip", (t) => t.skip('not this year'));
};

longTest('an undecided check earns no points, and says what to repair first', async (t) => {
  const [kept, unbroken, skipped] = await runSuite(voting, aboutTerms, generous, 1);
  t.deepEqual([kept.status, unbroken.status, skipped.status], ['failed', 'failed', 'passed']);
  for (const says of [kept.verdict, unbroken.details])
    t.match(
      says,
      /could not be completed.*Fix this problem first: .*"A vote counts for one candidate"/,
    );
});

longTest('in the TAP of a suite, an undecided check is skipped, and fails nothing', async (t) => {
  const tap = tapOf(
    generousNode,
    `test('keeps', (t) => keeps(t, 'Terms never decrease'));
    test('broken', (t) => t.equal(broken('Terms never decrease'), undefined));`,
  );

  t.match(tap, /^ok 1 "Terms never decrease" is undecided # SKIP/m);
  t.match(tap, /^ok 2 [^]*^# ok$/m);
});
