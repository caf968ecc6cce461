// A suite is a course's own tape tests of a student's node. `runSuite` runs one for points, and
// returns a result for each test. `tapOf` runs one without points, and returns its TAP output.
// A check is a property that the grader watches, such as "Terms never decrease". It is undecided if
// a run ends early, because the node violates another check.

import test from 'tape';
import { underTest } from '../../../apps/api/suite.ts';
import type { Suite } from '../../../lib/grader/suite.ts';
import { runSuite } from '../../../lib/grader/suite.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';
import { tapOf } from './tape/tap-of.ts';

const voting = chapterNamed('03-voting');

const seed = 1;

/** Our solution, but it votes for every candidate. */
const votesForEveryone = voting.node.without(
  'grant-vote',
  'has not voted for another candidate this term',
);

test("each test of a course's suite gets a result with an ID, a status, and a reason", async (t) => {
  const suite: Suite = (addTest, start) => {
    addTest('Elects one of five', (inner) => {
      const run = start('A', 'B', 'C', 'D', 'E');
      run.runFor(2000);
      const leaders = run.cluster.nodes.filter((id) => run.stateOf(id).role === 'leader');
      inner.equal(leaders.length, 1, 'one node leads');
      inner.equal(run.violation, undefined, 'no property is violated');
    });
    addTest('Is impossible', (inner) => inner.ok(false, 'this cannot pass'));
    addTest('Throws', () => {
      throw new Error('no such thing');
    });
  };

  const results = await runSuite(voting, suite, voting.node, seed);

  t.deepEqual(
    results.map(({ id, status, verdict }) => [id, status, verdict]),
    [
      ['03-voting/elects-one-of-five', 'passed', 'passed'],
      ['03-voting/is-impossible', 'failed', 'this cannot pass'],
      ['03-voting/throws', 'failed', 'no such thing'],
    ],
  );
});

test('a test is over when it returns, unless its source shows that it calls `end`', async (t) => {
  const range = { end: 1 };
  const callLater = (value, use) => void setImmediate(use, value);
  const suite: Suite = (addTest) => {
    // These two only mention `end`. If the grader waited for a call, they would never finish.
    addTest('a field', (inner) => inner.equal(range.end, 1));
    addTest('a string', (inner) => inner.pass('needs no t.end()'));
    // These three end with the error 'late', which the grader sees only if it waits.
    addTest('later', (inner) => callLater(1, () => inner.end('late')));
    addTest('taken apart', ({ end }) => callLater('late', end));
    addTest('handed on', (inner) => callLater(inner, (same) => same.end('late')));
  };

  const results = await runSuite(voting, suite, voting.node, seed);

  const verdicts = results.map(({ verdict }) => verdict);
  t.deepEqual(verdicts, ['passed', 'passed', 'late', 'late', 'late']);
});

longTest('an undecided check earns no points, and says what to repair first', async (t) => {
  // `keeps` asserts that a check holds, and `broken` returns its violation, if there is one.
  const suite: Suite = (addTest) => {
    const { keeps, broken } = underTest(3);
    const check = 'Terms never decrease';
    addTest('keeps', (inner) => keeps(inner, check));
    addTest('broken', (inner) => inner.equal(broken(check), undefined));
    addTest("the teacher's skip", (inner) => inner.skip('not this year'));
    // Only if a run went on after the first violation would the node also elect two leaders.
    addTest('breaks later', (inner) => keeps(inner, 'Election Safety'));
  };

  const results = await runSuite(voting, suite, votesForEveryone, seed);

  const [withKeeps, withBroken, withSkip, breaksLater] = results;
  t.deepEqual(
    [withKeeps.status, withBroken.status, withSkip.status],
    ['failed', 'failed', 'passed'],
    "both ways to ask about the check fail, but a teacher's own skip passes",
  );
  // The check "Terms never decrease" could not be completed, so it earns no points. Fix this
  // problem first: a run was cut short when the node violated "A vote counts for one candidate".
  const advice =
    /could not be completed.*Fix this problem first: .*"A vote counts for one candidate"/;
  t.match(withKeeps.verdict, advice);
  t.match(withBroken.details, advice);
  t.match(breaksLater.verdict, advice);
});

longTest('without points, an undecided check is a SKIP, unless it breaks later', async (t) => {
  const check = 'Terms never decrease';

  const tap = await tapOf(votesForEveryone, {
    keeps: (inner, { keeps }) => keeps(inner, check),
    broken: (inner, { broken }) => inner.equal(broken(check), undefined),
    'breaks later': (inner, { keeps }) => keeps(inner, 'Election Safety'),
  });

  t.match(tap, /^ok 1 "Terms never decrease" is undecided # SKIP/m);
  t.match(tap, /^ok 2 /m);
  t.match(tap, /^not ok 3 shows no violation of "Election Safety"/m);
});

/** Runs one test that plays `script`, and returns the safety check that counts against the node. */
async function findBrokenCheck(node, script, chapter = voting) {
  const suite: Suite = (addTest, start) =>
    addTest('a test', () => script(start('A', 'B', 'C', 'D')));
  const [{ status, brokenCheck }] = await runSuite(chapter, suite, node, seed);
  return { status, brokenCheck };
}

/** A and B campaign in the same term, and both ask C. `between` happens between C's answers. */
const askForTwoVotes =
  (between = (_run) => {}) =>
  (run) => {
    run.timeout('A');
    run.timeout('B');
    run.deliver('RequestVote', 'A', 'C');
    between(run);
    run.deliver('RequestVote', 'B', 'C');
  };

test('a violation in a test names its check, also if the test catches it', async (t) => {
  const expected = { status: 'failed', brokenCheck: 'A vote counts for one candidate' };

  t.deepEqual(await findBrokenCheck(votesForEveryone, askForTwoVotes()), expected);
  t.deepEqual(
    await findBrokenCheck(votesForEveryone, (run) => {
      try {
        askForTwoVotes()(run);
      } catch {}
    }),
    expected,
  );
});

test('an exception, or a violation that the solution shares, breaks no safety check', async (t) => {
  const expected = { status: 'failed', brokenCheck: undefined };
  const throwing = {
    init: voting.node.init,
    step() {
      throw new Error('oops');
    },
  };
  const sameAsSolution = { init: votesForEveryone.init, step: votesForEveryone.step };
  const generousChapter = { ...voting, node: votesForEveryone };

  t.deepEqual(await findBrokenCheck(throwing, askForTwoVotes()), expected);
  t.deepEqual(await findBrokenCheck(sameAsSolution, askForTwoVotes(), generousChapter), expected);
});

test('a violation after `restartEmpty` or `forceNewCluster` breaks no safety check', async (t) => {
  // D has no part in the rest of the run, so the solution is safe in it.
  const afterRestart = (method) => (run) => {
    run.crash('D');
    run[method]('D');
    askForTwoVotes()(run);
  };

  for (const method of ['restartEmpty', 'forceNewCluster']) {
    const outcome = await findBrokenCheck(votesForEveryone, afterRestart(method));

    t.deepEqual(outcome, { status: 'failed', brokenCheck: undefined }, method);
  }
});
