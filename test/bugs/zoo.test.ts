// The grader and the zoo: the committed results are what the grader says today. `npm run zoo` grades all entries; here it is a
// part, because the later chapters take long.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../chapters/assignments.ts';
import { byRule } from '../../lib/rules/by-rule.ts';
import { root } from '../../lib/root.ts';
import { graded, resultOf, resultOfVariant, resultsFile } from '../../tools/zoo.ts';
import { bugs } from './bugs.ts';
import { stalls } from './stalls.ts';
import { variants } from './variants/variants.ts';

const rows = readFileSync(join(root, resultsFile), 'utf8').split('\n');

test('each mistake damages rules that it or its chapter has', (t) => {
  for (const { name, chapter, damages, node } of bugs) {
    const rules = [...(assignmentNamed(chapter)?.node.rules ?? []), ...(byRule(node)?.rules ?? [])];
    const names = ['init', ...rules.map((rule) => rule.name)];
    t.ok(damages.length > 0 && damages.every((rule) => names.includes(rule)), name);
  }
  t.end();
});

test('the results list every entry: each mistake costs points, and no variant does', (t) => {
  const isFull = ({ chapter, name }: { chapter: string; name: string }) => {
    const row = rows.find((each) => each.startsWith(`| ${chapter} | ${name} |`)) ?? '';
    const [, points, most] = /\| ([\d.]+) of (\d+) \|/.exec(row) ?? [];
    return points && points === most;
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

test('mistakes get the points and the blame that the results say', (t) => {
  const some = bugs.filter(
    ({ chapter }, place) => chapter < '05' || (chapter === 'figure-2' && place % 4 === 0),
  );
  for (const bug of some.filter((each) => !stalls.includes(each))) {
    const { row } = resultOf(bug);
    t.ok(rows.includes(row), row);
  }
  t.end();
});

test('correct variants get full marks', (t) => {
  const early = variants
    .filter(({ chapter }) => chapter < '05')
    .filter((_, place) => place % 6 === 2);
  const others = variants.filter(
    ({ name, chapter }) =>
      chapter === '12-paxos' || /^own-names|^pre-vote-has-the-current/.test(name),
  );
  for (const variant of [...early, ...others]) {
    t.ok(resultOfVariant(variant).isAccepted, `${variant.name}: ${variant.allowed}`);
  }
  t.end();
});

test('a node without a contact timer keeps its points, and is told that it is slower', (t) => {
  const { points, notes } = graded(variants.find(({ name }) => name === 'no-contact-timer'));
  t.equal(points, 60);
  t.match(notes.join(), /^Without a contact timer, it takes longer/);
  t.end();
});
