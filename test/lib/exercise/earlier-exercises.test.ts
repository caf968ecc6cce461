// A chapter's node reuses rules of earlier chapters. The student's earlier exercises supply them
// where possible, and otherwise our solution "stands in". These tests use made-up chapters to check
// which exercises are chosen, whose file each rule is traced to, and what the student is told.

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

/** A chapter that introduces some rules (those with hints), and inherits others. */
const makeChapter = (name, introduced, inherited = []) => ({
  name,
  node: { rules: [...introduced, ...inherited] },
  hints: Object.fromEntries(introduced.map((rule) => [rule.name, ['A hint.']])),
});

const vote = { name: 'vote' };
const count = { name: 'count' };
const beat = { name: 'beat' };

test('a chapter builds on the earlier ones that introduce some version of its rules', (t) => {
  const refinedVote = { name: 'vote', refines: vote };
  const rewrittenVote = { name: 'vote', earlier: refinedVote };
  const unrelatedVote = { name: 'vote' };
  const chapters = [
    makeChapter('01-a', [vote, count]),
    makeChapter('02-b', [beat], [vote]),
    makeChapter('03-c', [refinedVote]),
    makeChapter('04-d', [rewrittenVote], [beat]),
    makeChapter('05-e', [unrelatedVote]),
  ];

  const prerequisites = chapters.map((chapter) =>
    listPrerequisiteChapters(chapter, chapters).map(({ name }) => name),
  );

  t.deepEqual(prerequisites, [
    [],
    ['01-a'], // 02-b inherits vote.
    ['01-a'], // 03-c refines vote.
    ['01-a', '02-b', '03-c'], // 04-d inherits beat, and its vote has two earlier versions.
    [], // The vote of 05-e only has the same name.
  ]);
  t.end();
});

test('an exercise is blank only while every rule has a todo', (t) => {
  const chapter = makeChapter('01-a', [vote, count]);
  const cases = [
    { text: "todo('vote'); todo('count');", isBlank: true },
    { text: "todo('vote');", isBlank: false },
    { text: "todo('count'); todo('count');", isBlank: false },
    { text: "todo('vote'); // todo('count');", isBlank: false },
    { text: '', isBlank: false },
  ];

  for (const { text, isBlank } of cases) t.equal(isBlankExercise(chapter, text), isBlank, text);
  t.end();
});

test('an exercise is left out if it has no rules, or keeps the node from loading', async (t) => {
  const candidates = [
    { chapter: 'a', text: 'rule({})' },
    { chapter: 'b', text: 'refine(a, {})' },
    { chapter: 'c', text: "rule<'Ping'> ({})" },
    { chapter: 'd', text: 'overrule("rule()") // rule()' }, // It has no rule, and is never kept.
  ];
  // A set of exercises is written as their letters: 'ac' is the first and the third.
  const lettersOf = (exercises) => exercises.map(({ chapter }) => chapter).join('');
  const cases = [
    { about: 'all load', loadsWith: () => true, kept: 'abc' },
    { about: 'a is broken', loadsWith: (set) => !set.includes('a'), kept: 'bc' },
    { about: 'b is broken', loadsWith: (set) => !set.includes('b'), kept: 'ac' },
    {
      about: 'a and c clash, and the earlier one stays',
      loadsWith: (set) => !(set.includes('a') && set.includes('c')),
      kept: 'ab',
    },
    {
      about: 'they load only together',
      loadsWith: (set) => ['', 'abc'].includes(set),
      kept: 'abc',
    },
    { about: 'each is broken', loadsWith: (set) => set === '', kept: '' },
    { about: 'the node never loads, so none is to blame', loadsWith: () => false, kept: 'abc' },
  ];

  for (const { about, loadsWith, kept } of cases) {
    const selected = await selectCompatibleExercises(candidates, async (exercises) =>
      loadsWith(lettersOf(exercises)),
    );

    t.equal(lettersOf(selected), kept, about);
  }
});

/** The code for a part of the rule `vote` that is written, and for one that is not. */
const done = 'true';
const todo = "todo('vote')";

/** Chapter 1 has the condition and actions of `vote` on lines 3 to 5, and `count` on line 7. */
const chapter1Text = ({ condition = done, action = done } = {}) => `export const vote = rule({
  name: 'vote',
  when: { 'is free': () => ${condition} },
  then() { ${action}; },
  otherwise() { ${action}; },
});
export const count = rule({ name: 'count', then() {} });
export const node = nodeFromRules({ rules: [vote, count] });`;

/** Chapter 2 adds an action to `vote`, on line 3. */
const chapter2Text = (action) => `import * as before from '../01-a/a.ts';
export const vote = refine(before.vote, {
  also() { ${action}; },
});`;

/**
 * Links the student's chapter 2 (two.ts) with their chapter 1 (one.ts), if they have one. Our
 * solution of chapter 1 is ours.ts. `carried` lists the earlier exercises that are built on.
 */
function linkChapter2({ chapter1, chapter2Action = done }) {
  const ours = { name: 'ours.ts', text: chapter1Text(), isPackageFile: true };
  const files = {
    'chapters/01-a/a': ours,
    'chapters/02-b/exercise': { name: 'two.ts', text: chapter2Text(chapter2Action) },
  };
  const exercise = { chapter: '01-a', name: 'one.ts', text: chapter1 };
  const carried = chapter1 ? [exercise] : [];
  const source = linkStudentSource('chapters/02-b/exercise', carried, (path) => files[path]);
  return { carried, source };
}

/** Lists where a rule's conditions and actions are written, as sorted `file:line`. */
const locateParts = (rule) =>
  conditionsAndActionsOf(rule)
    .map(({ file, line }) => `${file}:${line}`)
    .sort();

test("the parts of a rule are the student's in each chapter in which it has no todo", (t) => {
  const chapter2 = makeChapter('02-b', [vote], [count, beat]);
  const partsInChapter1 = ['one.ts:3', 'one.ts:4', 'one.ts:5'];
  // `ownParts` are the student's parts of `vote`. `ownRules` are the rules with any part of theirs.
  const cases = [
    { about: 'nothing is written', chapter2Action: todo, ownParts: [], ownRules: [] },
    {
      about: 'only chapter 2 is written',
      chapter2Action: done,
      ownParts: ['two.ts:3'],
      ownRules: [vote],
    },
    {
      about: 'only chapter 1 is written',
      chapter1: chapter1Text(),
      chapter2Action: todo,
      ownParts: partsInChapter1,
      ownRules: [vote, count],
    },
    {
      about: 'both are written',
      chapter1: chapter1Text(),
      chapter2Action: done,
      ownParts: [...partsInChapter1, 'two.ts:3'],
      ownRules: [vote, count],
    },
    {
      about: "with a todo in chapter 1's actions, even the condition there is ours",
      chapter1: chapter1Text({ action: todo }),
      chapter2Action: done,
      ownParts: ['two.ts:3'],
      ownRules: [vote, count],
    },
    {
      about: 'vote has a todo in both chapters',
      chapter1: chapter1Text({ condition: todo }),
      chapter2Action: todo,
      ownParts: [],
      ownRules: [count],
    },
  ];

  for (const { about, chapter1, chapter2Action, ownParts, ownRules } of cases) {
    const { source, carried } = linkChapter2({ chapter1, chapter2Action });
    // Stand-ins are reported only for the chapters in `below`, so there are none here.
    const selection = { below: [], candidates: carried, carried };

    const studentVote = findStudentRule('vote', source);
    const authorship = measureAuthorship(chapter2, source, selection);

    t.deepEqual(locateParts(studentVote), ownParts, about);
    t.deepEqual(
      authorship,
      { studentRuleCount: ownRules.length, totalRuleCount: 3, standIns: [] },
      about,
    );
  }
  t.end();
});

test('an earlier rule with a todo is traced to our file, and the next rule keeps its line', (t) => {
  const { source } = linkChapter2({ chapter1: chapter1Text({ action: todo }) });

  const voteParts = locateParts(findRuleSource('vote', source));
  const countParts = locateParts(findRuleSource('count', source));

  t.deepEqual(voteParts, ['ours.ts:3', 'ours.ts:4', 'ours.ts:5', 'two.ts:3']);
  t.deepEqual(countParts, ['one.ts:7']);
  t.end();
});

test('an earlier rule with a todo is traced to our file even if no later chapter mentions it', (t) => {
  const unfinishedCount = chapter1Text().replace('then() {}', "then() { todo('count'); }");
  const { source } = linkChapter2({ chapter1: unfinishedCount });

  t.deepEqual(locateParts(findRuleSource('count', source)), ['ours.ts:7']);
  t.end();
});

const bothChaptersSolved = [
  { chapter: '01-a', name: 'one.ts', text: chapter1Text() },
  { chapter: '02-b', name: 'two.ts', text: chapter2Text(done) },
];

test('a rule that an exercise does not have is traced to the latest chapter that has it', (t) => {
  const findFile = (path) => (path === 'three' ? { name: 'three.ts', text: '' } : undefined);
  const source = linkStudentSource('three', bothChaptersSolved, findFile);

  const files = ['vote', 'count', 'beat'].map((name) => findStudentRule(name, source)?.file);

  t.deepEqual(files, ['two.ts', 'one.ts', undefined], 'the files of vote, count, and beat');
  t.end();
});

test('an exercise whose file is missing has no source, despite earlier exercises', (t) => {
  const findNoFile = () => undefined;

  t.equal(linkStudentSource('four', bothChaptersSolved, findNoFile), undefined);
  t.end();
});

test('our code stands in for an exercise that has a todo, does not fit, or is missing', (t) => {
  const solved = { chapter: '01-a', text: chapter1Text() };
  const unfinished = { chapter: '02-b', text: todo };
  const unfit = { chapter: '03-c', text: done };
  const selection = {
    // The node builds on four chapters. The student has three of them, and two of those are used.
    below: ['01-a', '02-b', '03-c', '04-d'].map((name) => ({ name })),
    candidates: [solved, unfinished, unfit],
    carried: [solved, unfinished],
  };
  const { source } = linkChapter2({ chapter1: chapter1Text() });

  const { standIns } = measureAuthorship(makeChapter('05-e', []), source, selection);

  t.deepEqual(standIns, [
    { chapter: '02-b', why: 'unfinished', names: ['vote'] },
    { chapter: '03-c', why: 'unfit' },
    { chapter: '04-d', why: 'unwritten' },
  ]);
  t.end();
});

/** The declarations of another chapter 1. Its rule `beat` comes finished with the exercise. */
const declarations = `const { rule } = rulesFor();
const majority = () => 2;
const countVote = rule({ name: 'count-vote', then() {} });
const beat = rule({ name: 'beat', then() {} });
const unused = rule({ name: 'unused', then() {} });`;
const exportAll = 'export { majority, countVote, beat, unused };';

/**
 * Returns what a student in chapter 3 is told about stand-ins, if this is their chapter 1. Chapter
 * 3 needs `countVote` and `beat` itself, and `majority` through our chapter 2, but never `unused`.
 */
function describeStandInsFor(chapter1) {
  const ourFiles = {
    'chapters/01-a/a': `${declarations}\n${exportAll}`,
    'chapters/02-b/b': `import * as one from '../01-a/a.ts';
export const lead = rule({ name: 'lead', then() { one.majority(); } });
export const variant = refine(one.unused, {});`,
  };
  const chapter3 = `import { countVote as count, beat } from "../01-a/a.ts";
import * as two from '../02-b/b.ts';
// one.unused
export const node = { rules: [count, beat, two.lead] };`;
  const findFile = (path) => ({
    name: path,
    text: ourFiles[path] ?? chapter3,
    isPackageFile: path in ourFiles,
  });
  const carried = [{ chapter: '01-a', name: 'one.ts', text: chapter1 }];
  const selection = { below: [{ name: '01-a', finished: [beat] }], candidates: carried, carried };

  const source = linkStudentSource('chapters/03-c/exercise', carried, findFile);
  const authorship = measureAuthorship(makeChapter('03-c', []), source, selection);
  // The first sentence only counts the student's rules.
  return describeAuthorship(authorship).slice(1);
}

test('a student is told which of our rules and helpers are used for lack of an export', (t) => {
  const withoutBeat = declarations.replace(/const beat.*/, '');
  const unfinishedMajority = withoutBeat.replace('=> 2', "=> todo('lead')");
  const cases = [
    { about: 'everything is exported', chapter1: `${declarations}\n${exportAll}`, told: [] },
    {
      about: 'a rule that comes finished needs no export',
      chapter1: `${withoutBeat}\nexport { majority, countVote };`,
      told: [],
    },
    {
      about: 'a rule that comes finished needs an export once the student has rewritten it',
      chapter1: `${declarations}\nexport { majority, countVote };`,
      told: ["Our code is used for beat, because your chapter 1 doesn't export beat."],
    },
    {
      about: 'a rule is exported under another name',
      chapter1: `${withoutBeat}\nexport { majority, countVote as count };`,
      told: ["Our code is used for count-vote, because your chapter 1 doesn't export countVote."],
    },
    {
      about: 'the exports are commented out',
      chapter1: `${withoutBeat}\n// export { majority, countVote };`,
      told: [
        "Our code is used for count-vote and majority, because your chapter 1 doesn't export countVote and majority.",
      ],
    },
    {
      about: 'an exported helper with a todo is unfinished, rather than unexported',
      chapter1: `${unfinishedMajority}\nexport { majority };`,
      told: [
        'Our code is used for what still reaches a todo in chapter 1: lead and majority.',
        "Our code is used for count-vote, because your chapter 1 doesn't export countVote.",
      ],
    },
  ];

  for (const { about, chapter1, told } of cases) {
    t.deepEqual(describeStandInsFor(chapter1), told, about);
  }
  t.end();
});

test("the summary counts the student's rules, and groups our stand-ins by their reason", (t) => {
  // `reasons` says why ours stands in for chapter 1, 2, and so on. Only the digits of each sentence
  // are compared: '7,9' stands for "Your code is in 7 of this node's 9 rules.", and '1,3' for
  // "Our code is used for chapters 1 and 3, which you haven't written."
  const cases = [
    { reasons: [], digits: ['7,9'] },
    { reasons: ['unfit'], digits: ['7,9', '1'] },
    {
      reasons: ['unwritten', 'unfinished', 'unwritten', 'unfit'],
      digits: ['7,9', '1,3', '2', '4'],
    },
  ];

  for (const { reasons, digits } of cases) {
    const standIns = reasons.map((why, index) => ({
      why,
      chapter: `0${index + 1}-a`,
      names: ['vote'],
    }));

    const sentences = describeAuthorship({ studentRuleCount: 7, totalRuleCount: 9, standIns });

    const digitsPerSentence = sentences.map((sentence) => sentence.match(/\d/g).join());
    t.deepEqual(digitsPerSentence, digits);
  }
  t.end();
});
