// After the table of points, `grade --all` prints "Please check", a list for the instructor. A
// submission is "listed" there if it doesn't load, is for another chapter, copies our solution, or
// leaves doubt about whose work it is. Being listed doesn't change its points.

import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { chapterNamed } from '../../../support.ts';
import { solutionText } from '../../cli/solutions.ts';
import { playOnly } from '../few-runs.ts';
import { gradeClass } from '../grade-class.ts';
import { createFolderWith } from '../handed-in.ts';

/** Grades a class, and splits the output at "Please check". `read` reads a file of the results. */
async function reviewClass(chapter, files) {
  const { text, read } = await gradeClass(files, ['--chapter', chapter]);
  const [table, toCheck = ''] = text.split('Please check:');
  return { table, toCheck, read };
}

test('a file that does not load is listed, whatever the reason', async (t) => {
  const files = {
    'syntax.ts': 'export const node = (;',
    'imports.ts': "export * from './forgotten.ts';",
    'throws.ts': "throw new Error('oops');",
    'nodeless.ts': 'export const answer = 42;',
    'empty.ts': '',
  };

  const { table, toCheck } = await reviewClass('1', files);

  for (const file of Object.keys(files)) t.ok(toCheck.includes(`${file} cannot be loaded: `), file);
  t.equal(table.match(/ 0 \/ 20 /g).length, 5, 'all five get 0 points');
});

test("another chapter's file is listed, and its student is told", async (t) => {
  const chapter2Exercise = readPackageFile('chapters/02-terms/exercise.ts');

  const { table, toCheck, read } = await reviewClass('3', {
    'ada.ts': chapter2Exercise,
    'bob.ts': readPackageFile('chapters/04-replication/exercise.ts'),
    // Once its node has another name, the file is no longer recognized as chapter 2's.
    'renamed.ts': chapter2Exercise.replace('const terms', 'const mine'),
  });

  for (const [name, chapter] of Object.entries({ ada: 2, bob: 4 })) {
    // "The file ada.ts belongs to chapter 2 (Terms), not to chapter 3 (Voting)."
    const notice = new RegExp(`belongs to chapter ${chapter} .*, not to chapter 3`);
    for (const text of [table, toCheck, read(`${name}.txt`), read(`${name}.html`)]) {
      t.match(text, notice, name);
    }
  }
  // "ada              0 / 30  The file …"
  t.equal(table.match(/ 0 \/ \d+ /g).length, 3, 'all three get 0 points');
  t.doesNotMatch(read('ada.txt'), /needs the field `votedFor`/, 'the notice replaces the verdict');
  t.match(read('renamed.txt'), /needs the field `votedFor`/, 'a renamed node gets the verdict');
});

test("an earlier chapter's solution gets the notice once, and no run to debug", async (t) => {
  const { read } = await reviewClass('4', { 'ada.ts': solutionText(chapterNamed('03-voting')) });

  t.equal(read('ada.txt').match(/belongs to chapter 3/g).length, 1);
  t.doesNotMatch(read('ada.txt'), /See this run|Place:|because the safety test/);
});

test("another chapter's node is listed, but is graded like any other", async (t) => {
  playOnly(t, '07-prevote', 'quiet-return');

  const { table, toCheck, read } = await reviewClass('7', {
    'ada.ts': solutionText(chapterNamed('06-partitions')),
  });

  // The node lacks the chapter's idea, and so earns nothing: "ada   0 / 60  A led term 1 until …"
  t.match(table, /ada +0 \/ 60 +A led term 1/, 'the problem is what its runs have found');
  t.match(toCheck, /belongs to chapter 6/, 'the instructor is told');
  t.match(read('ada.txt'), /belongs to chapter 6/, 'the student is told');
});

test('a copy of our solution is listed, but an unfinished exercise is not', async (t) => {
  playOnly(t, '01-roles');

  const { table, toCheck, read } = await reviewClass('1', {
    'ada.ts': readPackageFile('chapters/01-roles/roles.ts'),
    'bob.ts': readPackageFile('chapters/01-roles/exercise.ts'),
  });

  // "ada             20 / 20\nbob …"
  t.match(table, /ada +20 \/ 20\s+bob/, 'the copy has full marks, and no remark in the table');
  t.match(toCheck, /ada: The file ada\.ts is a copy/);
  t.doesNotMatch(toCheck, /bob/);
  t.doesNotMatch(read('ada.txt') + read('ada.html'), /is a copy/, 'the student is not told');
});

test('a file that is named like a student from Canvas is listed, and gets its own row', async (t) => {
  // Neither file loads, so both get 0 points.
  const fromCanvas = { 'leeada_4012_90013_exercise.ts': 'const (' };
  const fromMail = createFolderWith({ 'Lee, Ada.ts': 'const (' });

  const { text, points } = await gradeClass(fromCanvas, [fromMail, '--chapter', '1']);

  t.match(text, /matches the name of the student who submitted leeada_4012/);
  t.deepEqual(points, [0, 0], 'there are two rows');
});
