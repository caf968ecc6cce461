// The grader and the zoo: the committed results are what the grader says today. zoo.long.ts checks every mistake.

import test from 'tape';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { byRule } from '../../lib/rules/by-rule.ts';
import { resultOf } from '../../tools/zoo.ts';
import { bugs } from './bugs.ts';
import { quickMistakes, recordOf } from './results.ts';
import { variants } from './variants/variants.ts';
import { longTest } from '../tiers.ts';

test('each mistake damages rules that it or its chapter has', (t) => {
  for (const { name, chapter, damages, node } of bugs) {
    const rules = [...(assignmentNamed(chapter)?.node.rules ?? []), ...(byRule(node)?.rules ?? [])];
    const names = ['init', ...rules.map((rule) => rule.name)];
    t.ok(damages.length > 0 && damages.every((rule) => names.includes(rule)), name);
  }
  t.end();
});

test('the results list every entry: each mistake costs points, and no variant does', (t) => {
  const isFull = (entry) => {
    const record = recordOf(entry);
    return record && record.points === record.maxPoints;
  };
  t.deepEqual(
    bugs.filter((bug) => isFull(bug) !== false).map(({ name }) => name),
    [],
  );
  t.deepEqual(
    variants.filter((variant) => isFull(variant) !== true).map(({ name }) => name),
    [],
  );
  t.end();
});

longTest('the first mistakes get the points and the blame that the results say', (t) => {
  for (const bug of quickMistakes) t.deepEqual(resultOf(bug), recordOf(bug), bug.name);
  t.end();
});
