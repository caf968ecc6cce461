// What the arguments of `grade` ask for.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { parseGradeChoice } from '../../../../apps/cli/grade/grade-choice.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';

const chosen = (words: string, chapter?: string, more = {}) =>
  parseGradeChoice(words.split(' ').filter(Boolean), { chapter: chapter?.split(','), ...more });

test('a milestone is named after capstone, or like a chapter', (t) => {
  for (const [words, chapter, path] of [
    ['capstone repair'],
    ['capstone 3'],
    ['capstone-repair'],
    ['capstone', 'Repair'],
    ['', 'capstone-repair'],
    ['capstone ada.ts', 'repair', 'ada.ts'],
    ['ada.ts', 'capstone,repair', 'ada.ts'],
  ]) {
    const choice = chosen(words, chapter);
    t.deepEqual(
      [choice.asked.chapters.map(({ name }) => name), choice.path, choice.isLocalCapstone],
      [['capstone-repair'], path, path === undefined],
      `${words} ${chapter}`,
    );
  }
  const titles = chosen('ada.ts', 'restart,Commit safely').asked.chapters.map(({ title }) => title);
  t.deepEqual(titles, ['Commit safely', 'Restart']);
  t.end();
});

test("a program outside the project's capstone folder is not trusted", (t) => {
  const { isLocalCapstone: isOwn, asked } = chosen('capstone test/cases/capstone/correct.py');
  t.deepEqual([isOwn, asked.allowsUnsandboxed, asked.chapters.length], [false, undefined, 5]);
  t.end();
});

test('Capstone means the capstone, unless a folder has exactly that name', (t) => {
  const originalFolder = process.cwd();
  const folder = mkdtempSync(join(tmpdir(), 'grade-choice-'));
  process.chdir(folder);
  t.teardown(() => {
    process.chdir(originalFolder);
    rmSync(folder, { recursive: true });
  });

  t.deepEqual(chosen('Capstone'), chosen('capstone'), 'without such a folder');

  mkdirSync('Capstone');
  writeFileSync('Capstone/raft.ts', '');
  t.equal(chosen('Capstone').path, 'Capstone', 'with such a folder');
  t.end();
});

test('with the number of a chapter, capstone is a folder', (t) => {
  const { path, asked } = chosen('capstone', '6');
  t.deepEqual([path, asked.chapters[0].name], ['capstone', '06-partitions']);
  t.end();
});

test('with --all, several downloads may follow each other, also after capstone or a milestone', (t) => {
  for (const start of ['', 'capstone', 'elect', 'capstone elect']) {
    const { path, laterPaths } = chosen(`${start} a.zip late b.zip`, undefined, { all: true });
    t.deepEqual([path, ...laterPaths], ['a.zip', 'late', 'b.zip']);
  }
  t.end();
});

test('a wrong name gets the names to choose from', (t) => {
  const lists = /The milestones are elect, replicate, repair, commit-safely,? and restart\.$/;
  for (const [words, chapter, says, more] of [
    ['capstone vote', undefined, lists],
    ['capstone 6', undefined, lists],
    ['capstone', 'disk', lists],
    ['capstone-disk', undefined, lists],
    ['ada.ts', 'repiar', lists],
    ['ada.ts', 'votng', /no chapter 'votng'\. Did you mean 03-voting/],
    ['capstone ada.ts', '3', /cannot be graded together with a chapter/],
    ['ada.ts ben.ts', undefined, /Too many arguments/],
    ['capstone elect', undefined, /whole capstone/, { features: withFeatures(['prevote']) }],
  ] as const)
    t.throws(
      () => chosen(words, chapter, more),
      (error) => error instanceof UsageError && says.test(error.message),
      `${words} ${chapter}`,
    );
  t.end();
});
