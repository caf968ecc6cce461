// What the workshop claims, and which rule it shows, without a browser.

import test from 'tape';
import { findApiCommentRanges } from '../../../../../apps/website/browser/workshop/api-comments.ts';
import { preferShorterFailure } from '../../../../../apps/website/browser/workshop/shorter-run.ts';
import {
  focusOnRule,
  computeRuleDotStatus,
  findShownProblem,
  findRuleToSkipTo,
  computeRuleStatus,
} from '../../../../../apps/website/browser/workshop/rule-status.ts';
import { gradedChapters } from '../../../../../chapters/chapters.ts';
import { listGaps, explainExtraGaps } from '../../../../../lib/exercise/gaps.ts';
import { findRuleAtLine } from '../../../../../lib/exercise/rule-at-line.ts';
import { readPackageFile } from '../../../../../lib/root.ts';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../../lib/chapter/scenario.ts';
import { filesOf } from '../../../../released/files.ts';
import { chapterNamed } from '../../../../support.ts';
import { longTest } from '../../../../tiers.ts';

const backoff = chapterNamed('05-conflict-backoff');
const blankOf = (chapter: Chapter) => readPackageFile(exerciseFile(chapter));
const blankOf020 = (chapter: Chapter) =>
  filesOf('41a1adc4').stored(`blank/${exerciseFile(chapter)}.gz`);
const rulesIn = (chapter: Chapter, text: string) =>
  listGaps(chapter, text).map(({ rule }) => rule.name);
/** Only whether a todo is left matters here. */
const written = (text: string, rules = '[\\w-]+') =>
  text.replace(new RegExp(`todo\\('(${rules})'\\)`, 'g'), 'mine');

longTest('the line of each todo belongs to its rule, before and after it is written', (t) => {
  for (const chapter of gradedChapters) {
    const blank = blankOf(chapter);
    const rules = rulesIn(chapter, blank);
    const todos = blank.split('\n').flatMap((line, place) => {
      const rule = /todo\('(.*?)'\)/.exec(line)?.[1];
      return rule ? [{ line: place + 1, rule }] : [];
    });
    for (const text of [blank, written(blank)])
      t.deepEqual(
        todos.map(({ line }) => ({ line, rule: findRuleAtLine(line, text, blank, rules) })),
        todos,
        chapter.name,
      );
  }
  t.end();
});

test("a student's own helper belongs to the rule that uses it, and types and the list to none", (t) => {
  const blank = blankOf(backoff);
  const text = `${blank.replace("todo('jump-back')", 'lacks(me)')}\nfunction lacks(me) {\n  return mine;\n}\n`;
  const ruleWith = (words: string) =>
    findRuleAtLine(
      text.split('\n').findIndex((line) => line.includes(words)) + 1,
      text,
      blank,
      rulesIn(backoff, text),
    );
  t.equal(ruleWith('return mine'), 'jump-back');
  t.equal(ruleWith('Only delete here'), 'truncate-conflict', 'so does the comment above a rule');
  for (const words of ['import { todo }', 'conflictTerm: number;', '    jumpBack,'])
    t.equal(ruleWith(words), undefined, words);
  t.end();
});

const foldedIn = (text: string) =>
  findApiCommentRanges(text).map(({ from, to }) => text.slice(from, to));

test('the list of what can be used is folded whole, as were those of each rule, and nothing else is', (t) => {
  for (const chapter of gradedChapters) {
    const blank = blankOf(chapter);
    t.deepEqual(foldedIn(blank), blank.match(/(?<=has more\):).*(?=\n$)/gs) ?? [], chapter.name);
  }
  const older = filesOf('0f9dca37').stored(`blank/${exerciseFile(backoff)}.gz`);
  t.deepEqual(foldedIn(older), older.match(/(?<=You can use:).*?(?=\n\/\/ Hints)/gs));
  t.end();
});

test('the first failure stays if it has a cause, and else gives way only to a shorter run, or to one with a cause', (t) => {
  const failing = (verdict: string, length: number, cause?: object) => ({
    failed: {
      verdict: `In step ${length}`,
      run: { title: verdict, acts: Array.from({ length }), cause },
    },
    printed: [verdict],
  });
  const smokeTest = failing('first', 8);
  t.deepEqual(preferShorterFailure(failing('worst', 70), smokeTest), {
    ...smokeTest,
    worst: 'worst',
  });
  t.equal(preferShorterFailure(failing('first', 8), smokeTest).failed, smokeTest.failed);
  t.deepEqual(
    preferShorterFailure(failing('first', 70), smokeTest),
    smokeTest,
    'the same harm is no news',
  );
  for (const whole of [failing('worst', 7), failing('worst', 70, { step: 3, rule: 'grant-vote' })])
    t.equal(preferShorterFailure(whole, smokeTest), whole);
  const blamed = failing('first', 8, { step: 3, rule: 'grant-vote' });
  t.equal(preferShorterFailure(failing('worst', 7), blamed).failed, blamed.failed);
  t.end();
});

const standing = (text: string, rule: string, facts = {}) =>
  computeRuleStatus(backoff, { text, attacks: [], remaining: [], ...facts }, rule);

test('a rule with a todo, also in its helper, is neither green nor offered as the next', (t) => {
  const first = written(blankOf(backoff), 'truncate-conflict');
  const onlyHelperLeft = first.replace("    todo('check-consistency');", '');
  for (const text of [first, onlyHelperLeft]) {
    const { status: mood, next, todoLine = 0 } = standing(text, 'check-consistency');
    t.deepEqual([mood, next], ['open', undefined]);
    t.match(text.split('\n')[todoLine - 1], /todo\('check-consistency'\)/);
  }
  const { status: mood, next } = standing(first, 'truncate-conflict');
  t.deepEqual([mood, next], ['passes', 'check-consistency']);
  t.end();
});

test('the bar says "solved" only once nothing is left to check or to fix', (t) => {
  const says = (facts: object) => standing(written(blankOf(backoff)), 'jump-back', facts).says;
  t.match(says({}), /^Solved/);
  t.equal(says({ remaining: ['tests'] }), 'Nothing wrong so far.');
  t.match(says({ remaining: ['nextChapter'], nextChapter: 6 }), /in our solution to chapter 6/);
  t.match(says({ typeErrors: [{ kind: 'misspelling' }] }), /^Not solved yet: a name/);
  t.match(says({ typeErrors: [{ kind: 'strayField' }] }), /^Not solved yet: a field/);
  t.match(says({ typeErrors: [{ kind: 'slip' }] }), /^Solved/);
  t.equal(
    says({ typeErrors: [{ kind: 'slip' }], failed: { problem: { says: 'a run', code: [] } } }),
    'a run',
  );
  t.end();
});

test('while an attack is lost, a rule passes only if it survives all of its own', (t) => {
  const attacks = [
    { rule: 'right', status: 'survived' },
    { rule: 'blamed', status: 'lost' },
    { rule: 'ahead', status: 'survived' },
    { rule: 'ahead', status: 'lost' },
  ];
  const tried = { text: '', attacks, remaining: [] };
  t.deepEqual(
    ['right', 'blamed', 'ahead', 'unattacked'].map((rule) => computeRuleDotStatus(tried, rule)),
    ['passes', 'fails', 'open', 'open'],
  );
  t.end();
});

test('a stuck student can go on to a rule that is unwritten, or that loses an attack of its own', (t) => {
  const [first, second, third] = rulesIn(backoff, blankOf(backoff));
  const attacks = [first, second].map((rule) => ({
    rule,
    status: 'lost',
    problem: { says: rule, rules: [rule] },
  }));
  const text = written(blankOf(backoff), `${first}|${second}`);
  const tried = { text, attacks, losses: attacks.map((result) => ({ result })), remaining: [] };
  const at = (rule: string) => focusOnRule(tried, rule);
  t.deepEqual(
    [first, second, third].map((rule) => [
      findShownProblem(at(rule)).says,
      findRuleToSkipTo(backoff, at(rule), rule),
    ]),
    [
      [first, second],
      [second, third],
      [first, undefined],
    ],
  );
  t.end();
});

longTest('an exercise from 0.2.0 says why it has more rules than the lesson', (t) => {
  const replication = chapterNamed('04-replication');
  t.match(
    explainExtraGaps(replication, blankOf020(replication)),
    /has 17 rules.*lesson lists only 6/,
  );
  for (const chapter of gradedChapters)
    t.equal(explainExtraGaps(chapter, blankOf(chapter)), undefined);
  t.end();
});
