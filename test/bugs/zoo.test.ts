// The zoo tests the grader with nodes that have a known mistake (`bugs`) and correct ones
// (`variants`). results.json records their grades, and `npm run zoo` rewrites it after an intended
// change. These tests check that the entries and the records make sense. zoo.long.ts regrades every
// mistake.

import test from 'tape';
import { gradedChapters } from '../../chapters/chapters.ts';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { byRule } from '../../lib/rules/by-rule.ts';
import { resultOf } from '../../tools/zoo.ts';
import { bugs } from './bugs.ts';
import { quickMistakes, recordOf, stored } from './results.ts';
import { variants } from './variants/variants.ts';
import { longTest } from '../tiers.ts';

test('each mistake names the rules that it damages, and they exist in its node or its chapter', (t) => {
  for (const { name, chapter, damages, node } of bugs) {
    const chapterRules = assignmentNamed(chapter)?.node.rules ?? [];
    const ownRules = byRule(node)?.rules ?? [];
    // A mistake may also be in `init`, which is not a rule.
    const validNames = ['init', ...[...chapterRules, ...ownRules].map((rule) => rule.name)];

    t.ok(damages.length > 0 && damages.every((rule) => validNames.includes(rule)), name);
  }
  t.end();
});

/** Returns undefined for an entry that has no record. */
function hasFullMarks(entry) {
  const record = recordOf(entry);
  return record && record.points === record.maxPoints;
}

test('every mistake has a record, in which it loses points', (t) => {
  const exceptions = bugs.filter((bug) => hasFullMarks(bug) !== false).map(({ name }) => name);

  t.deepEqual(exceptions, []);
  t.end();
});

test('an exercise that fails the safety test earns at most half of the points', (t) => {
  const unsafeExercises = stored.mistakes.filter(
    ({ chapter, failedTests }) =>
      gradedChapters.some(({ name }) => name === chapter) && failedTests.includes('safety'),
  );

  const exceptions = unsafeExercises.filter(({ points, maxPoints }) => points > maxPoints / 2);

  t.ok(unsafeExercises.length > 0);
  t.deepEqual(exceptions, []);
  t.end();
});

/** The variants that are safe, but skip what their exercise asks for, and the attacks they lose. */
const lostAttacksByVariant = {
  // Chapter 5 asks for one jump back, to no entry that the follower already has.
  '05-conflict-backoff/one-index-at-a-time': [
    'survives-a-long-log-that-takes-many-round-trips',
    'survives-logs-that-part-in-the-middle-of-a-term',
  ],
  '05-conflict-backoff/hint-is-the-last-index': [
    'survives-an-old-leader-with-many-uncommitted-entries',
  ],
  '05-conflict-backoff/hint-is-the-commit-index': [
    'survives-a-follower-that-has-missed-many-writes',
    'survives-an-old-leader-with-many-uncommitted-entries',
  ],
  '05-conflict-backoff/late-refusals-heeded': ['survives-logs-that-part-in-the-middle-of-a-term'],
  '05-conflict-backoff/plain-figure-2': [
    'survives-a-follower-that-has-missed-many-writes',
    'survives-an-old-leader-with-many-uncommitted-entries',
    'survives-a-long-log-that-takes-many-round-trips',
    'survives-logs-that-part-in-the-middle-of-a-term',
  ],

  // Chapter 9 asks for reads without the log, and for an answer at once if there is a lease.
  '09-clients/reads-through-the-log': [
    'survives-a-read-at-a-leader-that-has-been-replaced',
    'survives-a-read-at-a-leader-that-was-just-elected',
    'survives-a-lease-that-has-run-out',
    'survives-a-lease-at-a-leader-that-was-just-elected',
  ],
  '09-clients/no-leases': [
    'survives-a-lease-that-has-run-out',
    'survives-a-lease-at-a-leader-that-was-just-elected',
  ],

  // Chapter 10 asks to shorten the log on disk.
  '10-snapshots/discarded-entries-stay-on-disk': ['survives-an-entry-that-is-not-applied-yet'],
};

test('a correct variant gets full marks, unless it skips what its exercise asks for', (t) => {
  const failedTestsByVariant = Object.fromEntries(
    variants
      .filter((variant) => !hasFullMarks(variant))
      .map((variant) => [`${variant.chapter}/${variant.name}`, recordOf(variant)?.failedTests]),
  );

  t.deepEqual(failedTestsByVariant, lostAttacksByVariant);
  t.end();
});

longTest('with all runs, the first mistakes get the recorded points and blame', (t) => {
  for (const bug of quickMistakes) t.deepEqual(resultOf(bug), recordOf(bug), bug.name);
  t.end();
});
