// `grade`, `test`, `watch`, `progress`, and the workshop (the editor in the browser) must agree on
// every attack. They must also agree that an exercise is solved only if it has full points. All of
// them use seed 1 here.

import { join } from 'node:path';
import { Parser } from 'tap-parser';
import { exerciseFile, parseChapterNumber } from '../../lib/chapter/files.ts';
import { readPackageFile } from '../../lib/files/root.ts';
import { chapterNamed } from '../support.ts';
import { isNightly } from '../tiers.ts';
import { gradeInSandbox } from './cli/in-process.ts';
import { runCliIn, withShortGradings } from './cli/short-gradings.ts';
import { fillInRules, solutionText } from './cli/solutions.ts';
import { showProgressIn, watchOnceIn } from './cli/watch/once.ts';
import { createFolderWith } from './grader/handed-in.ts';
import {
  replaceEditorText,
  stay,
  verdictOf,
  visit,
  waitForCheck,
} from './website/browser/in-browser.ts';

const voting = chapterNamed('03-voting');
const backoff = chapterNamed('05-conflict-backoff');

const correct = solutionText(voting);
const countsTwice = correct.replace('!me.votesGranted.includes(reply.from)', 'true');

/** This voter records a vote for itself, so it can't answer the same request twice. */
const recordsOwnVote = correct.replace('me.votedFor = request.from;', 'me.votedFor = me.id;');

/** After a rejection, this leader goes back too far, and resends entries that the follower has. */
const goesBackTooFar = solutionText(backoff).replace(
  'lastOfTerm > 0 ? lastOfTerm + 1 : conflictIndex',
  'conflictIndex',
);

const withDefaultExport = (text) => text.replace('export const voting =', 'export default');

const withHiddenRules = (text) =>
  `${text.replace('export const voting =', 'const voting =')}
export default { init: voting.init.bind(voting), step: voting.step.bind(voting) };`;

const unfinished = fillInRules(
  readPackageFile(exerciseFile(voting)),
  ['grant-vote', 'adopt-newer-term'],
  correct,
);

/** `marks` has a character for each of the chapter's attacks, which is `+` if its test passes. */
const cases = [
  { name: 'an unsafe exercise', chapter: voting, text: countsTwice, marks: '+++-+++' },
  {
    name: 'an unfinished exercise with a default export',
    chapter: voting,
    text: withDefaultExport(unfinished),
    marks: '++-----',
  },
  {
    name: 'a correct node with hidden rules',
    chapter: voting,
    text: withHiddenRules(correct),
    marks: '+++++++',
  },
  {
    name: 'an unsafe node with hidden rules',
    chapter: voting,
    text: withHiddenRules(countsTwice),
    marks: '-------',
  },
  { name: 'a voter that is only slower', chapter: voting, text: recordsOwnVote, marks: '-++++++' },
];

if (isNightly) {
  cases.push(
    { name: 'a correct exercise', chapter: voting, text: correct, marks: '+++++++' },
    { name: 'a slower leader', chapter: backoff, text: goesBackTooFar, marks: '++++-+' },
  );
}

const toMarks = (passes: boolean[]) => passes.map((passed) => (passed ? '+' : '-')).join('');

async function askGrade(folder, number, file) {
  const flags = [
    '--chapter',
    number,
    '--seed',
    '1',
    '--skip-types',
    '--runs',
    join(folder, 'runs'),
  ];
  const { text } = await withShortGradings(() => gradeInSandbox(join(folder, file), ...flags));
  // "  ✗ Voting: Survives a vote that arrives twice (0 of 2)"
  const lines = text.match(/^ {2}[✓✗○] .*: Survives .*/gm);
  return {
    marks: toMarks(lines.map((line) => line.includes('✓'))),
    // "30 of 30 points: 14 passed, …"
    isSolved: /^(\d+) of \1 points:/m.test(text),
    points: /^[\d.]+ of \d+ points(?=:)/m.exec(text)[0],
  };
}

function askTest(folder, number, file) {
  const { stdout, status } = runCliIn(folder, ['test', number, file]);
  const assertions = Parser.parse(stdout)
    .flatMap(([type, assertion]) => (type === 'assert' ? [assertion] : []))
    .filter(({ name }) => name.startsWith('survives the attack'));
  return { marks: toMarks(assertions.map(({ ok, skip }) => ok && !skip)), isSolved: status === 0 };
}

async function askWatch(folder, number, file) {
  const { output, status } = await watchOnceIn(folder, [number, file]);
  // "Chapter 3   ✓ ✓ ✓ ✗ · ✓ ✓   5 of 7 attacks"
  const [, bar] = /^Chapter \d+ {3}(.*?) {3}/m.exec(output);
  const saysSolved = output.includes(`Chapter ${number} is solved`);
  const marks = toMarks(bar.split(' ').map((mark) => mark === '✓'));
  return { marks, isSolved: saysSolved, hasPassed: status === 0 };
}

async function askProgress(folder) {
  const { output } = await showProgressIn(folder);
  // The columns are the rules, the attacks, and the tests: " 3 Voting   4 of 4   6 of 7   7 of 14"
  const [, survived] = /(\d+) of \d+ +\d+ of \d+( ✓ solved)?$/m.exec(output);
  return { survived: Number(survived), isSolved: output.includes('✓ solved') };
}

async function askWorkshop(page, text) {
  await replaceEditorText(page, text);
  await waitForCheck(page);
  const passes = await verdictOf(page)
    .locator('.attack-progress i')
    .evaluateAll((dots) => dots.map((dot) => dot.className === 'passes'));
  const headline = await verdictOf(page).locator('h2').first().innerText();
  const points = await verdictOf(page).locator('.points').innerText();
  return { marks: toMarks(passes), isSolved: headline.startsWith('Solved'), points };
}

for (const [position, { name, chapter, text, marks }] of cases.entries()) {
  const title = `all five views agree on each attack for ${name}`;
  const file = exerciseFile(chapter);
  const number = String(parseChapterNumber(chapter.name));
  const isSolved = !marks.includes('-');

  const compare = async (t, _, page) => {
    const folder = createFolderWith({ [file]: text });

    const { points, ...graded } = await askGrade(folder, number, file);
    t.deepEqual(graded, { marks, isSolved }, 'grade');
    t.deepEqual(askTest(folder, number, file), { marks, isSolved }, 'test');
    const watched = await askWatch(folder, number, file);
    t.deepEqual(watched, { marks, isSolved, hasPassed: isSolved }, 'watch');
    const survived = marks.replaceAll('-', '').length;
    t.deepEqual(await askProgress(folder), { survived, isSolved }, 'progress');
    t.deepEqual(await askWorkshop(page, text), { marks, isSolved, points }, 'the workshop');
  };

  if (cases[position - 1]?.chapter === chapter) stay(title, compare);
  else visit(title, `${file}.html`, compare);
}
