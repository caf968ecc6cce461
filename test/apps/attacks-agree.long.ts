// `grade`, `test`, `watch`, `progress`, and the workshop (the editor in the browser) must agree on
// every attack. They must also agree that an exercise is solved only if it has full points. All of
// them use seed 1 here.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Parser } from 'tap-parser';
import { exerciseFile, parseChapterNumber } from '../../lib/chapter/files.ts';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { chapterNamed } from '../support.ts';
import { envOutsideNpm, runCliIn } from './cli/command.ts';
import { fillInRules, solutionText } from './cli/solutions.ts';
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

/** After a rejection, this leader goes back too far, and resends entries that the follower has. */
const onlySlower = solutionText(backoff).replace(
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
  { name: 'a correct exercise', chapter: voting, text: correct, marks: '+++++++' },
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
  { name: 'an exercise that is only slower', chapter: backoff, text: onlySlower, marks: '++++-+' },
];

const toMarks = (passes: boolean[]) => passes.map((passed) => (passed ? '+' : '-')).join('');

function askGrade(folder, number, file) {
  const { stdout } = runCliIn(folder, ['grade', file, '--chapter', number, '--seed', '1']);
  // "  ✗ Voting: Survives a vote that arrives twice (0 of 2)"
  const lines = stdout.match(/^ {2}[✓✗○] .*: Survives .*/gm);
  return {
    marks: toMarks(lines.map((line) => line.includes('✓'))),
    // "30 of 30 points: 14 passed, …"
    isSolved: /^(\d+) of \1 points:/m.test(stdout),
    points: /^[\d.]+ of \d+ points(?=:)/m.exec(stdout)[0],
  };
}

function askTest(folder, number, file) {
  const args = [join(packageRoot, 'bin/raft-notebook.js'), 'test', number, file];
  const options = { cwd: folder, env: envOutsideNpm, encoding: 'utf8' } as const;
  const { stdout, status } = spawnSync(process.execPath, args, options);
  const assertions = Parser.parse(stdout)
    .flatMap(([type, assertion]) => (type === 'assert' ? [assertion] : []))
    .filter(({ name }) => name.startsWith('survives the attack'));
  return { marks: toMarks(assertions.map(({ ok, skip }) => ok && !skip)), isSolved: status === 0 };
}

function askWatch(folder, number, file) {
  const { stdout, status } = runCliIn(folder, ['watch', number, file, '--once']);
  // "Chapter 3   ✓ ✓ ✓ ✗ · ✓ ✓   5 of 7 attacks"
  const [, bar] = /^Chapter \d+ {3}(.*?) {3}/m.exec(stdout);
  const saysSolved = stdout.includes(`Chapter ${number} is solved`);
  const marks = toMarks(bar.split(' ').map((mark) => mark === '✓'));
  return { marks, isSolved: saysSolved, hasPassed: status === 0 };
}

function askProgress(folder) {
  const { stdout } = runCliIn(folder, ['progress', '.']);
  // The columns are the rules, the attacks, and the tests: " 3 Voting   4 of 4   6 of 7   7 of 14"
  const [, survived] = /(\d+) of \d+ +\d+ of \d+( ✓ solved)?$/m.exec(stdout);
  return { survived: Number(survived), isSolved: stdout.includes('✓ solved') };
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

    const { points, ...graded } = askGrade(folder, number, file);
    t.deepEqual(graded, { marks, isSolved }, 'grade');
    t.deepEqual(askTest(folder, number, file), { marks, isSolved }, 'test');
    t.deepEqual(askWatch(folder, number, file), { marks, isSolved, hasPassed: isSolved }, 'watch');
    const survived = marks.replaceAll('-', '').length;
    t.deepEqual(askProgress(folder), { survived, isSolved }, 'progress');
    t.deepEqual(await askWorkshop(page, text), { marks, isSolved, points }, 'the workshop');
  };

  if (cases[position - 1]?.chapter === chapter) stay(title, compare);
  else visit(title, `${file}.html`, compare);
}
