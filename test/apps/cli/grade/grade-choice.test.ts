// How `grade` tells from its arguments which path to grade, and against what. A word may be a path,
// a chapter, `capstone` (a Raft written from scratch), or one of the capstone's five stages, which
// are called milestones. `isLocalCapstone` means that of the project in which the command runs.

import { mkdirSync, writeFileSync } from 'node:fs';
import test from 'tape';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { parseGradeChoice } from '../../../../apps/cli/grade/grade-choice.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { enterProject } from '../enter-project.ts';
import { notWithChapter } from '../../../phrases.ts';

/** Parses `grade <args> --chapter <chapter>`, with any other flags. */
function parse(args: string, { chapter = undefined, ...flags } = {}) {
  const words = args.split(' ').filter(Boolean);
  return parseGradeChoice(words, { chapter: chapter?.split(','), ...flags });
}

test('a milestone can be named in an argument or in --chapter, with or without a path', (t) => {
  const cases = [
    { args: 'capstone repair' },
    // Repair is the third milestone.
    { args: 'capstone 3' },
    { args: 'capstone-repair' },
    { args: 'capstone', chapter: 'Repair' },
    { args: '', chapter: 'capstone-repair' },
    { args: 'capstone ada.ts', chapter: 'repair', path: 'ada.ts' },
    { args: 'ada.ts', chapter: 'capstone,repair', path: 'ada.ts' },
  ];

  for (const { args, chapter, path } of cases) {
    const choice = parse(args, { chapter });

    const milestones = choice.asked.chapters.map(({ name }) => name);
    const shouldBeLocal = path === undefined;
    t.deepEqual(
      [milestones, choice.path, choice.isLocalCapstone],
      [['capstone-repair'], path, shouldBeLocal],
      `'${args}' with --chapter ${chapter}`,
    );
  }
  t.end();
});

test("several milestones are graded in the capstone's order, and may be named by title", (t) => {
  const { asked } = parse('ada.ts', { chapter: 'restart,Commit safely' });

  const titles = asked.chapters.map(({ title }) => title);
  t.deepEqual(titles, ['Commit safely', 'Restart']);
  t.end();
});

test("a program outside the project's capstone folder is not trusted", (t) => {
  const { isLocalCapstone, asked } = parse('capstone test/cases/capstone/correct.py');

  t.deepEqual(
    [isLocalCapstone, asked.allowsUnsandboxed, asked.chapters.length],
    [false, undefined, 5],
    'it is not local, may not run without a sandbox, and is graded on all five milestones',
  );
  t.end();
});

test('Capstone means the capstone, unless a folder has exactly that name', (t) => {
  using _ = enterProject(createFolderWith({}));

  t.deepEqual(parse('Capstone'), parse('capstone'), 'without such a folder');

  mkdirSync('Capstone');
  writeFileSync('Capstone/raft.ts', '');
  t.equal(parse('Capstone').path, 'Capstone', 'with such a folder');
  t.end();
});

test('with --chapter 6, the argument capstone is the path of a folder', (t) => {
  const { path, asked } = parse('capstone', { chapter: '6' });

  t.deepEqual([path, asked.chapters[0].name], ['capstone', '06-partitions']);
  t.end();
});

test('--all takes several paths, also after `capstone` or a milestone', (t) => {
  for (const names of ['', 'capstone', 'elect', 'capstone elect']) {
    const { path, laterPaths } = parse(`${names} a.zip late b.zip`, { all: true });

    t.deepEqual([path, ...laterPaths], ['a.zip', 'late', 'b.zip'], `after '${names}'`);
  }
  t.end();
});

/** Asserts, for each case, that parsing its `args` and flags throws a UsageError with `message`. */
function checkRefusals(t, cases) {
  for (const { args, message, ...flags } of cases) {
    t.throws(
      () => parse(args, flags),
      (error) => error instanceof UsageError && message.test(error.message),
      `'${args}' with --chapter ${flags.chapter}`,
    );
  }
}

test('an unknown name gets the list of milestones, unless it resembles a chapter', (t) => {
  const milestoneList =
    /The milestones are elect, replicate, repair, commit-safely,? and restart\.$/;

  checkRefusals(t, [
    { args: 'capstone vote', message: milestoneList },
    // There are only five milestones.
    { args: 'capstone 6', message: milestoneList },
    { args: 'capstone', chapter: 'disk', message: milestoneList },
    { args: 'capstone-disk', message: milestoneList },
    { args: 'ada.ts', chapter: 'repiar', message: milestoneList },
    { args: 'ada.ts', chapter: 'votng', message: /no chapter 'votng'\. Did you mean 03-voting/ },
  ]);
  t.end();
});

test('arguments that cannot be combined are refused', (t) => {
  checkRefusals(t, [
    { args: 'capstone ada.ts', chapter: '3', message: notWithChapter },
    { args: 'ada.ts ben.ts', message: /Too many arguments/ },
    // Extensions such as PreVote are graded only with all milestones.
    { args: 'capstone elect', features: withFeatures(['prevote']), message: /whole capstone/ },
  ]);
  t.end();
});
