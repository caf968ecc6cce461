// "Please check" lists what doesn't load, another chapter's file, and a copy of our solution. All of them keep their points.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { gradeBriefly } from '../../cli/short-gradings.ts';
import { solutionText } from '../../cli/solutions.ts';
import { createFolderWith } from '../handed-in.ts';

async function gradeClass(chapter, files) {
  const out = createFolderWith({});
  const flags = ['--all', '--chapter', chapter, '--seed', '1', '--skip-types', '--out', out];
  const { text } = await gradeBriefly(createFolderWith(files), ...flags);
  const [table, toCheck = ''] = text.split('Please check:');
  return { table, toCheck, read: (name) => readFileSync(join(out, name), 'utf8') };
}

test('a file that does not load is listed, whatever the reason', async (t) => {
  const files = {
    'syntax.ts': 'export const node = (;',
    'imports.ts': "export * from './forgotten.ts';",
    'throws.ts': "throw new Error('oops');",
    'nodeless.ts': 'export const answer = 42;',
    'empty.ts': '',
  };
  const { table, toCheck } = await gradeClass('1', files);
  for (const file of Object.keys(files)) t.ok(toCheck.includes(`${file} cannot be loaded: `), file);
  t.equal(table.match(/ 0 \/ 20 /g).length, 5);
});

test("another chapter's file is listed, and its student is told", async (t) => {
  const { table, toCheck, read } = await gradeClass('3', {
    'ada.ts': readPackageFile('chapters/02-terms/exercise.ts'),
    'bob.ts': readPackageFile('chapters/04-replication/exercise.ts'),
    'renamed.ts': readPackageFile('chapters/02-terms/exercise.ts').replace(
      'const terms',
      'const mine',
    ),
  });
  for (const [name, chapter] of Object.entries({ ada: 2, bob: 4 }))
    for (const text of [table, toCheck, read(`${name}.txt`), read(`${name}.html`)])
      t.match(text, new RegExp(`belongs to chapter ${chapter} .*, not to chapter 3`), name);
  t.equal(table.match(/ 0 \/ \d+ /g).length, 3);
  t.doesNotMatch(read('ada.txt'), /needs the field `votedFor`/);
  t.match(read('renamed.txt'), /needs the field `votedFor`/, 'the advice to rename the node works');
});

test("another chapter's node keeps the points that it earns", async (t) => {
  const { table, toCheck, read } = await gradeClass('7', {
    'ada.ts': solutionText(chapterNamed('06-partitions')),
  });
  t.match(table, /ada +[1-9]\d* \//);
  for (const text of [toCheck, read('ada.txt')]) t.match(text, /belongs to chapter 6/, 'says so');
});

test('only the instructor hears of a copy, and an unfinished exercise is not listed', async (t) => {
  const { table, toCheck, read } = await gradeClass('1', {
    'ada.ts': readPackageFile('chapters/01-roles/roles.ts'),
    'bob.ts': readPackageFile('chapters/01-roles/exercise.ts'),
  });
  t.match(table, /ada +20 \/ 20\s+bob/);
  t.match(toCheck, /ada: The file ada\.ts is a copy/);
  t.doesNotMatch(toCheck, /bob/);
  t.doesNotMatch(read('ada.txt') + read('ada.html'), /is a copy/);
});

test('a backup is listed only if points are missing', async (t) => {
  const solved = solutionText(chapterNamed('01-roles'));
  const blank = readPackageFile('chapters/01-roles/exercise.ts');
  const { toCheck } = await gradeClass('1', {
    'ada/exercise.ts': solved,
    'ada/exercise-old.ts': blank,
    'bob/exercise.ts': blank,
    'bob/exercise-old.ts': `${blank}// old`,
  });
  t.same(toCheck.match(/\w+(?=: (?:More than one file could be|It is unclear))/g), ['bob']);
});

test('mailed work that is named like a student is listed, and not merged', async (t) => {
  const downloads = ['leeada_4012_90013_exercise.ts', 'Lee, Ada.ts'].map((name) =>
    createFolderWith({ [name]: 'const (' }),
  );
  const { text } = await gradeBriefly(
    ...downloads,
    '--all',
    '--chapter',
    '1',
    '--skip-types',
    '--out',
    createFolderWith({}),
  );
  t.match(text, /matches the name of the student who submitted leeada_4012/);
  t.equal(text.match(/ 0 \/ 20 /g).length, 2);
});
