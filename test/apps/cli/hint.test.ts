// What `npm run hint` prints.

import test from 'tape';
import { formatRuleHint, formatGapList } from '../../../apps/cli/hint.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { listGaps, findTodoLines } from '../../../lib/exercise/gaps.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { chapterNamed } from '../../support.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { runCliIn } from './command.ts';
import { longTest } from '../../tiers.ts';

const voting = chapterNamed('03-voting');
const plain = (text: string) => text.replace(/\s+/g, ' ');

test('a chapter alone lists its gaps with what each rule is for', (t) => {
  for (const { name, says } of listGaps(voting).map(({ rule }) => rule))
    t.ok(
      plain(formatGapList(voting)).includes(`${name} ${voting.tasks[name]?.purpose ?? says}`),
      name,
    );
  t.end();
});

test('each level gives its hint and says how to get the next', (t) => {
  const hint = voting.hints['grant-vote'] ?? [];
  const texts = ['1', '2', '3'].map((level) => formatRuleHint(voting, 'grant-vote', level));
  for (const [index, text] of texts.entries()) {
    t.ok(
      plain(text).includes(`General hint ${index + 1} of 3. ${hint[index]}`),
      `level ${index + 1}`,
    );
    t.ok(
      text.split('\n').every((line) => line.length <= 80),
      'fits 80 columns',
    );
  }
  t.deepEqual(
    texts.map((text) => /npm run hint -- 3 grant-vote (\d)/.exec(text)?.[1]),
    ['2', '3', undefined],
  );
  t.end();
});

test('a refined rule says what it says in this chapter, but not before the second hint', (t) => {
  const texts = ['1', '2'].map((level) =>
    formatRuleHint(chapterNamed('04-replication'), 'grant-vote', level),
  );
  t.deepEqual(
    texts.map((text) => plain(text).includes('whose log is at least as up to date as mine')),
    [false, true],
  );
  t.end();
});

test('the list has every gap of an exercise from an earlier release', (t) => {
  const file = 'test/released/6ed37a5d/blank-10.ts.txt';
  const list = formatGapList(chapterNamed('10-snapshots'), file);
  for (const rule of findTodoLines(readPackageFile(file)).keys())
    t.ok(list.includes(`\n  ${rule} `), rule);
  t.end();
});

/** What `hint` lists in a project that has this text as the exercise of a chapter. */
const listed = (chapter: string, text: string) =>
  runCliIn(createFolderWith({ [`chapters/${chapter}/exercise.ts`]: text }), ['hint', chapter])
    .stdout;

longTest('a solved exercise has no gaps, but its rules still have hints', (t) => {
  const list = listed('03-voting', readPackageFile('chapters/03-voting/voting.ts'));
  t.match(list, /no gaps are left in/);
  t.match(list, /watch 3\n[^]*become-leader[^]*hint 3 grant-vote/);
  t.end();
});

longTest('a rule that is written is no gap', (t) => {
  const chapter = chapterNamed('04-replication');
  const [written, next] = new Set(chapter.attacks.map(({ rule }) => rule));
  const list = listed(
    chapter.name,
    readPackageFile(exerciseFile(chapter)).replaceAll(`todo('${written}')`, 'true'),
  );
  t.notOk(list.includes(`\n  ${written} `), `${written} is not listed`);
  t.ok(list.includes(`\n  ${next} `), `${next} is listed`);
  t.end();
});

longTest('the name of a function in an exercise leads to the rule that has its hints', (t) => {
  t.throws(() => formatRuleHint(voting, 'majority', '1'), /Did you mean become-leader\?/);
  for (const chapter of gradedChapters)
    for (const declaration of readPackageFile(exerciseFile(chapter)).split(
      /^(?:export )?(?:const|function) /m,
    )) {
      const [name = ''] = declaration.split(/\W/);
      const [rule] = findTodoLines(declaration).keys();
      if (rule && rule !== name)
        t.throws(
          () => formatRuleHint(chapter, name, '1', exerciseFile(chapter)),
          RegExp(`Did you mean ${rule}\\?`),
          `${chapter.name}: ${name}`,
        );
    }
  t.end();
});
