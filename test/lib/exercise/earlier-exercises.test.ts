// Which of a student's earlier exercises a chapter builds on, and how much of the result is the student's.

import test from 'tape';
import {
  listPrerequisiteChapters,
  selectCompatibleExercises,
  isBlankExercise,
  findStudentRule,
  linkStudentSource,
  findRuleSource,
} from '../../../lib/exercise/earlier-exercises.ts';
import { conditionsAndActionsOf } from '../../../lib/exercise/rule-source.ts';
import { describeAuthorship, measureAuthorship } from '../../../lib/exercise/authorship.ts';

/** A chapter that writes these rules, and also has the inherited ones. */
const chapterOf = (name: string, written, inherited = []) => ({
  name,
  node: { rules: [...written, ...inherited] },
  hints: Object.fromEntries(written.map((rule) => [rule.name, ['A hint.']])),
});

const [vote, count, beat] = ['vote', 'count', 'beat'].map((name) => ({ name }));

test('a chapter builds on the earlier ones from which it has some version of a rule', (t) => {
  const refined = { name: 'vote', refines: vote };
  const all = [
    chapterOf('01-a', [vote, count]),
    chapterOf('02-b', [beat], [vote]),
    chapterOf('03-c', [refined]),
    chapterOf('04-d', [{ name: 'vote', earlier: refined }], [beat]),
    chapterOf('05-e', [{ name: 'vote' }]),
  ];
  t.deepEqual(
    all.map((chapter) => listPrerequisiteChapters(chapter, all).map(({ name }) => name)),
    [[], ['01-a'], ['01-a'], ['01-a', '02-b', '03-c'], []],
  );
  t.end();
});

test('an exercise is blank only while every rule has a todo', (t) => {
  for (const [text, expected] of [
    ["todo('vote'); todo('count');", true],
    ["todo('vote');", false],
    ["todo('count'); todo('count');", false],
    ["todo('vote'); // todo('count');", false],
    ['', false],
  ])
    t.equal(isBlankExercise(chapterOf('01-a', [vote, count]), text), expected, text);
  t.end();
});

test('an exercise is left out if it has no rules, or keeps the node from loading', async (t) => {
  const texts = {
    a: 'rule({})',
    b: 'refine(a, {})',
    c: "rule<'Ping'> ({})",
    d: 'overrule("rule()") // rule()',
  };
  const candidates = Object.entries(texts).map(([chapter, text]) => ({ chapter, text }));
  const namesOf = (some) => some.map(({ chapter }) => `${chapter}`).join('');
  for (const [about, loads, kept] of [
    ['all load', () => true, 'abc'],
    ['the first is broken', (names) => !names.includes('a'), 'bc'],
    ['the second is broken', (names) => !names.includes('b'), 'ac'],
    ['two clash, and the earlier one stays', (names) => !/a.*c/.test(names), 'ab'],
    ['they load only together', (names) => ['', 'abc'].includes(names), 'abc'],
    ['each is broken', (names) => names === '', ''],
    ['the chapter at hand is broken', () => false, 'abc'],
  ])
    t.equal(
      namesOf(await selectCompatibleExercises(candidates, async (some) => loads(namesOf(some)))),
      kept,
      about,
    );
});

const first = (condition: string, action: string) => `export const vote = rule({
  name: 'vote',
  when: { 'is free': () => ${condition} },
  then() { ${action}; },
  otherwise() { ${action}; },
});
export const count = rule({ name: 'count', then() {} });
export const node = { rules: [vote, count] };`;

const second = (action: string) => `import * as before from '../01-a/a.ts';
export const vote = refine(before.vote, {
  also() { ${action}; },
});`;

const [done, todo] = ['true', "todo('vote')"];

/** The exercise of chapter 2, with this action, on our chapter 1 or on what the student has written there. */
function built(action: string, written?: string) {
  const ours = { name: 'ours.ts', text: first(done, done), isPackageFile: true };
  const files = {
    'chapters/01-a/a': ours,
    'chapters/02-b/exercise': { name: 'two.ts', text: second(action) },
  };
  const carried = written ? [{ chapter: '01-a', name: 'one.ts', text: ours.text, written }] : [];
  return {
    carried,
    source: linkStudentSource('chapters/02-b/exercise', carried, (place) => files[place]),
  };
}

const placesOf = (rule) =>
  conditionsAndActionsOf(rule)
    .map(({ file, line }) => `${file}:${line}`)
    .sort();

test("the parts of a rule are the student's in each chapter in which it has no todo", (t) => {
  const ofFirst = ['one.ts:3', 'one.ts:4', 'one.ts:5'];
  for (const [about, action, written, places, ownRules] of [
    ['nothing is written', todo, undefined, [], 0],
    ['only this chapter is', done, undefined, ['two.ts:3'], 1],
    ['only the earlier one is', todo, first(done, done), ofFirst, 2],
    ['both are', done, first(done, done), [...ofFirst, 'two.ts:3'], 2],
    ['one todo makes our whole rule stand in', done, first(done, todo), ['two.ts:3'], 2],
    ['only another rule is written', todo, first(todo, done), [], 1],
  ]) {
    const { source, carried } = built(action, written);
    t.deepEqual(placesOf(findStudentRule('vote', source)), places, about);
    const choice = { below: [], candidates: carried, carried };
    t.deepEqual(
      measureAuthorship(chapterOf('02-b', [vote], [count, beat]), source, choice),
      { studentRuleCount: ownRules, totalRuleCount: 3, standIns: [] },
      about,
    );
  }
  t.end();
});

test('an earlier rule with a todo leads to ours, and the rules below it keep their lines', (t) => {
  const { source } = built(done, first(done, todo));
  t.deepEqual(placesOf(findRuleSource('vote', source)), [
    'ours.ts:3',
    'ours.ts:4',
    'ours.ts:5',
    'two.ts:3',
  ]);
  t.deepEqual(placesOf(findRuleSource('count', source)), ['one.ts:7']);
  const other = first(done, done).replace('then() {}', "then() { todo('count'); }");
  t.deepEqual(placesOf(findRuleSource('count', built(done, other).source)), ['ours.ts:7']);
  t.end();
});

test('a rule that the exercise does not list is that of the latest chapter that does', (t) => {
  const carried = [
    { chapter: '01-a', name: 'one.ts', text: first(done, done), written: first(done, done) },
    { chapter: '02-b', name: 'two.ts', text: second(done), written: second(done) },
  ];
  const fileAt = (place) => (place === 'three' ? { name: 'three.ts', text: '' } : undefined);
  const source = linkStudentSource('three', carried, fileAt);
  t.deepEqual(
    ['vote', 'count', 'beat'].map((name) => findStudentRule(name, source)?.file),
    ['two.ts', 'one.ts', undefined],
  );
  t.equal(linkStudentSource('four', carried, fileAt), undefined);
  t.end();
});

test('ours stand in for an exercise that is missing, has a todo, or does not fit', (t) => {
  const below = ['01-a', '02-b', '03-c', '04-d'].map((name) => ({ name }));
  const candidates = [
    { chapter: '01-a', written: first(done, done) },
    { chapter: '02-b', written: todo },
    { chapter: '03-c', written: done },
  ];
  const choice = { below, candidates, carried: candidates.slice(0, 2) };
  t.deepEqual(
    measureAuthorship(chapterOf('05-e', []), built(done, first(done, done)).source, choice)
      .standIns,
    [
      { chapter: '02-b', why: 'unfinished', names: ['vote'] },
      { chapter: '03-c', why: 'unfit' },
      { chapter: '04-d', why: 'unwritten' },
    ],
  );
  t.end();
});

test('each rule and helper of ours that a later chapter gets for lack of an export is named', (t) => {
  const rules = `const { rule } = rulesFor();
const majority = () => 2;
const countVote = rule({ name: 'count-vote', then() {} });
const beat = rule({ name: 'beat', then() {} });
const unused = rule({ name: 'unused', then() {} });`;
  const all = 'majority, countVote, beat, unused';
  const ours = {
    'chapters/01-a/a': `${rules}\nexport { ${all} };`,
    'chapters/02-b/b': `import * as one from '../01-a/a.ts';
export const lead = rule({ name: 'lead', then() { one.majority(); } });
export const variant = refine(one.unused, {});`,
  };
  const open = `import { countVote as count, beat } from "../01-a/a.ts";
import * as two from '../02-b/b.ts';
// one.unused
export const node = { rules: [count, beat, two.lead] };`;
  const fileAt = (place) => ({
    name: place,
    text: ours[place] ?? open,
    isPackageFile: place in ours,
  });
  const below = [{ name: '01-a', finished: [beat] }];
  const withoutBeat = rules.replace(/const beat.*/, '');
  const saidOf = (written: string) => {
    const carried = [{ chapter: '01-a', name: 'one.ts', text: written, written }];
    const source = linkStudentSource('chapters/03-c/exercise', carried, fileAt);
    const choice = { below, candidates: carried, carried };
    return describeAuthorship(measureAuthorship(chapterOf('03-c', []), source, choice)).slice(1);
  };
  const lacking = (names, exports) =>
    `Our code is used for ${names}, because your chapter 1 doesn't export ${exports}.`;
  for (const [written, said] of [
    [`${rules}\nexport { ${all} };`, []],
    [`${withoutBeat}\nexport { majority, countVote };`, []],
    [`${rules}\nexport { majority, countVote };`, [lacking('beat', 'beat')]],
    [
      `${withoutBeat}\nexport { majority, countVote as count };`,
      [lacking('count-vote', 'countVote')],
    ],
    [
      `${withoutBeat}\n// export { majority, countVote };`,
      [lacking('count-vote and majority', 'countVote and majority')],
    ],
    [
      `${withoutBeat.replace('=> 2', "=> todo('lead')")}\nexport { majority };`,
      [
        'Our code fills in the todos in chapter 1: lead and majority.',
        lacking('count-vote', 'countVote'),
      ],
    ],
  ])
    t.deepEqual(saidOf(written), said);
  t.end();
});

test('a student is told the number of own rules, and the chapters for each reason why ours stand in', (t) => {
  for (const [reasons, numbers] of [
    [[], []],
    [['unfit'], ['1']],
    [
      ['unwritten', 'unfinished', 'unwritten', 'unfit'],
      ['1,3', '2', '4'],
    ],
  ]) {
    const standIns = reasons.map((why, place) => ({
      why,
      chapter: `0${place + 1}-a`,
      names: ['vote'],
    }));
    t.deepEqual(
      describeAuthorship({ studentRuleCount: 7, totalRuleCount: 9, standIns }).map((each) =>
        each.match(/\d/g).join(),
      ),
      ['7,9', ...numbers],
    );
  }
  t.end();
});
