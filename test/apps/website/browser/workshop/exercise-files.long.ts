// The buttons "Download all work" and "Load work" of the workshop (the editor for the exercises),
// in a real browser.

import { join } from 'node:path';
import { chapter as roles } from '../../../../../chapters/01-roles/teaching/chapter.ts';
import { chapter as voting } from '../../../../../chapters/03-voting/teaching/chapter.ts';
import { chapter as replication } from '../../../../../chapters/04-replication/teaching/chapter.ts';
import { gradeWithThreads, solutionText } from '../../../cli/solutions.ts';
import { createEmptyFolder } from '../../../database/folders.ts';
import {
  waitForCheck,
  openEditorInNewTab,
  readSolvedChapters,
  verdictOf,
  visit,
  replaceEditorText,
} from '../in-browser.ts';
import { changesState, typeError } from '../../../../phrases.ts';

const pageOf = ({ name }) => `chapters/${name}/exercise.ts.html`;
const readSavedText = (page, { name }) => page.evaluate(`localStorage.getItem('exercise:${name}')`);

/**
 * Our solution to chapter 4, but with assignments in the style of the paper's Figure 2:
 * `me.matchIndex = { ...me.matchIndex, [peer]: n };` becomes `me.matchIndex[peer] = n;`.
 */
const assignsInPlace = solutionText(replication).replace(
  /me\.(\w+Index) = \{ \.\.\.me\.\w+, (\[.*\]): (.*) \};/g,
  'me.$1$2 = $3;',
);

const forgetsItsVote = solutionText(voting).replace('me.votedFor = request.from;', '');

/** Returns the main lines of the final verdict. Whatever follows "Solved" is left out. */
async function readFinalVerdict(page) {
  await waitForCheck(page);
  const texts = await verdictOf(page)
    .locator('.attack-progress, h2, .details > p')
    .allTextContents();
  return texts.join('\n').replace(/^Solved\..*/ms, 'Solved');
}

/** Chooses this file with "Load work", and waits until the page shows the expected message. */
async function loadWork(page, file, expectedMessage) {
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: 'Load work' }).click(),
  ]);
  await chooser.setFiles(file);
  await page.locator('.news').getByText(expectedMessage).waitFor();
}

const hasFetchedZipLibrary = (page) =>
  page.evaluate(
    `performance.getEntriesByType('resource').some(({ name }) => name.includes('exercise-zip'))`,
  );

visit(
  'downloaded work gets the same results from `grade` as in the workshop, and loads again',
  { address: 'about:blank', hasOwnPage: true },
  async (t, _, page, { address }) => {
    // In this order, no chapter has earlier work to be tried with, and the cheapest one is left
    // open, to be graded again after loading.
    const work = new Map([
      [replication, assignsInPlace],
      [voting, forgetsItsVote],
      [roles, solutionText(roles)],
    ]);
    t.match(assignsInPlace, /me\.matchIndex\[reply\.from\] = /, 'the patch has applied');

    // The student writes the three exercises.
    const verdicts = [];
    for (const [chapter, text] of work) {
      await page.goto(address + pageOf(chapter));
      await replaceEditorText(page, text);
      verdicts.push(await readFinalVerdict(page));
      t.equal(await page.locator('.mistake').count(), 0, `${chapter.name} has no type error`);
    }
    const [, votingVerdict, rolesVerdict] = verdicts;

    // The student downloads them.
    t.notOk(await hasFetchedZipLibrary(page), 'the zip library waits until it is needed');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download all work' }).click(),
    ]);
    t.ok(await hasFetchedZipLibrary(page));
    const folder = createEmptyFolder(t);
    const zip = join(folder, download.suggestedFilename());
    await download.saveAs(zip);

    // The command `grade` and the workshop agree that only chapter 3 is unsolved.
    const flags = ['--seed', '1', '--out', join(folder, 'graded')];
    const { text: report } = await gradeWithThreads(zip, ...flags);
    // "01-roles: <n> of <the same n> points"
    const hasFullPoints = ({ name }) =>
      new RegExp(`^${name}: (\\d+) of \\1 points`, 'm').test(report);
    const isSolved = (verdict) => /^Solved/m.test(verdict);
    t.deepEqual([...work.keys()].map(hasFullPoints), [true, false, true], 'chapters 4, 3, and 1');
    t.deepEqual(verdicts.map(isSolved), [true, false, true], 'chapters 4, 3, and 1');

    // Both find the forgotten vote, and count the same attacks: "6 of 7 attacks survived".
    const [, survived] = /^(\d of \d) attacks/m.exec(votingVerdict);
    // The report has a line for each: "✓ Voting: Survives a voter that says no (2 of 2)".
    const attackLines = report.match(/[✓✗] Voting: Survives /g);
    const passedCount = attackLines.filter((line) => line.startsWith('✓')).length;
    t.equal(`${passedCount} of ${attackLines.length}`, survived, 'both count the same attacks');
    t.match(votingVerdict, /Attack 1: two candidates in one term/);
    // "In step 2, C grants B its vote, but C has votedFor none."
    t.match(report, /In step \d+, ([A-E]) grants [A-E] its vote, but \1 has votedFor none/);

    // `grade` has no complaint about `assignsInPlace`.
    t.doesNotMatch(report, typeError);
    t.doesNotMatch(report, changesState);

    // The download restores the work in an empty browser.
    await page.evaluate('localStorage.clear()');
    await page.reload();
    await loadWork(page, zip, 'Loaded chapter 1, chapter 3, and chapter 4.');
    for (const [chapter, text] of work) t.equal(await readSavedText(page, chapter), text);
    t.equal(await readFinalVerdict(page), rolesVerdict);

    // The loaded code has earned its results again, and a reset takes one away.
    await page.locator('.news', { hasNotText: 'Checking' }).waitFor({ timeout: 300_000 });
    t.deepEqual(await readSolvedChapters(page), [roles.name, replication.name]);
    page.once('dialog', (dialog) => dialog.accept());
    await page.getByRole('button', { name: 'Reset the code' }).click();
    t.deepEqual(await readSolvedChapters(page), [replication.name]);

    await page.goto(`${address}index.html`);
    const marks = await page.locator('.cards .progress').allTextContents();
    t.deepEqual(marks.slice(0, 5), ['', '', ' ✎ started', ' ✓ solved', '']);
  },
);

const textFile = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

visit(
  'loading asks before it replaces different work, and another tab shows what was loaded',
  { address: 'about:blank', hasOwnPage: true },
  async (t, _, blankPage, { address }) => {
    const votingTab = await openEditorInNewTab(blankPage, address + pageOf(voting));
    const page = await openEditorInNewTab(blankPage, address + pageOf(roles));
    const firstVersion = textFile('03-voting.ts', '// one');
    const secondVersion = textFile('03-voting.ts', '// two');
    const questions = [];
    let agreesToReplace = false;
    page.on('dialog', (dialog) => {
      questions.push(dialog.message());
      return agreesToReplace ? dialog.accept() : dialog.dismiss();
    });

    // New work, a damaged file, and the same work again replace nothing.
    await loadWork(page, firstVersion, 'Loaded chapter 3.');
    await loadWork(page, textFile('work.zip', 'PK'), 'work.zip is damaged');
    await loadWork(page, firstVersion, 'Loaded chapter 3.');
    t.deepEqual(questions, []);

    await loadWork(page, secondVersion, 'Kept your existing code for chapter 3.');
    t.equal(await readSavedText(page, voting), '// one');

    agreesToReplace = true;
    await loadWork(page, secondVersion, 'Loaded chapter 3.');
    t.equal(await readSavedText(page, voting), '// two');
    t.match(questions[0], /You have different code for chapter 3/);
    await votingTab.locator('.cm-content').getByText('// two').waitFor();
  },
);
