// The zoo tests the grader with nodes that have a known mistake (`bugs`) and correct ones
// (`variants`). results.json records their grades, and `npm run zoo` rewrites it after an intended
// change. These tests check that the entries and the records make sense. zoo.long.ts regrades every
// mistake.

import test from 'tape';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { byRule } from '../../lib/rules/by-rule.ts';
import { resultOf } from '../../tools/zoo.ts';
import { bugs } from './bugs.ts';
import { quickMistakes, recordOf } from './results.ts';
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

test('every correct variant has a record, in which it gets full marks', (t) => {
  const exceptions = variants.filter((variant) => !hasFullMarks(variant)).map(({ name }) => name);

  t.deepEqual(exceptions, []);
  t.end();
});

longTest('with all runs, the first mistakes get the recorded points and blame', (t) => {
  for (const bug of quickMistakes) t.deepEqual(resultOf(bug), recordOf(bug), bug.name);
  t.end();
});
