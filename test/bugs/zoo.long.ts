// Regrades a part of the zoo, because all of it takes as long as the rest of CI. The part has every chapter, and every check and
// test that some mistake fails.

import { join } from 'node:path';
import test from 'tape';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { root } from '../../lib/root.ts';
import { bugFile } from '../../lib/chapter/files.ts';
import { graded, resultOf, resultOfVariant } from '../../tools/zoo.ts';
import { bugs } from './bugs.ts';
import { mistakesToRegrade, rowOf, variantsToRegrade } from './results.ts';
import { variants } from './variants/variants.ts';

test('mistakes get the points and the blame that the results say', (t) => {
  for (const bug of mistakesToRegrade) t.equal(resultOf(bug).row, rowOf(bug), bug.name);
  t.end();
});

test('correct variants get full marks, and the notes that the results say', (t) => {
  for (const variant of variantsToRegrade)
    t.equal(resultOfVariant(variant).row, rowOf(variant), `${variant.name}: ${variant.allowed}`);
  for (const { name } of chapters)
    t.ok(
      variantsToRegrade.some(({ chapter }) => chapter === name),
      `${name} has one`,
    );
  t.end();
});

test('in a chapter that has no mistake in the zoo, its bug.ts costs points', (t) => {
  for (const chapter of chapters.filter(({ name }) => !bugs.some((bug) => bug.chapter === name))) {
    const node = Object.values(require(join(root, bugFile(chapter)))).find((each) => each.step);
    const { verdict, points, maxPoints } = graded({ chapter: chapter.name, node });
    t.equal(verdict.contract ?? verdict.threw?.harm, undefined, 'it can be judged');
    t.ok(points < maxPoints, `${chapter.name}: ${points} of ${maxPoints}`);
  }
  t.end();
});

test('a node without a contact timer keeps its points, and is told that it is slower', (t) => {
  const { points, notes } = graded(variants.find(({ name }) => name === 'no-contact-timer'));
  t.equal(points, 60);
  t.match(notes.join(), /^Without a contact timer, it takes longer/);
  t.end();
});
