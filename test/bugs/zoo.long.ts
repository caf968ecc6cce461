// Checks every known mistake by its witnesses, the runs that expose it. A correct variant needs every run, so only some are
// graded here. zoo.nightly.ts regrades the whole zoo.

import { join } from 'node:path';
import test from 'tape';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { packageRoot } from '../../lib/root.ts';
import { bugFile } from '../../lib/chapter/files.ts';
import { costOf, graded, resultOf, resultOfVariant } from '../../tools/zoo.ts';
import { bugs } from './bugs.ts';
import { mistakesToBlame, recordOf, variantsToRegrade } from './results.ts';
import { variants } from './variants/variants.ts';

test('the witnesses of each mistake cost it what the results say; if runs have changed, npm run zoo', (t) => {
  // The next test compares the whole record of the others.
  for (const bug of bugs.filter((each) => !mistakesToBlame.includes(each))) {
    const record = recordOf(bug);
    t.deepEqual({ ...record, ...costOf(graded(bug, 1, record.witnesses)) }, record, bug.name);
  }
  t.end();
});

test('mistakes of every kind get the blame that the results say', (t) => {
  for (const bug of mistakesToBlame)
    t.deepEqual(resultOf(bug, recordOf(bug).witnesses), recordOf(bug), bug.name);
  t.end();
});

test('correct variants get full marks, and the notes that the results say', (t) => {
  for (const variant of variantsToRegrade)
    t.deepEqual(resultOfVariant(variant), recordOf(variant), `${variant.name}: ${variant.allowed}`);
  for (const { name } of chapters)
    t.ok(
      variantsToRegrade.some(({ chapter }) => chapter === name),
      `${name} has one`,
    );
  t.end();
});

test('in a chapter that has no mistake in the zoo, its bug.ts costs points', (t) => {
  for (const chapter of chapters.filter(({ name }) => !bugs.some((bug) => bug.chapter === name))) {
    const node = Object.values(require(join(packageRoot, bugFile(chapter)))).find(
      (each) => each.step,
    );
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
