// The buttons "Download all work" and "Load work" of the workshop (the editor for the exercises),
// in a real browser.

import { join } from 'node:path';
import { chapter as roles } from '../../../../../chapters/01-roles/teaching/chapter.ts';
import { chapter as terms } from '../../../../../chapters/02-terms/teaching/chapter.ts';
import { chapter as voting } from '../../../../../chapters/03-voting/teaching/chapter.ts';
import { gradeWithThreads, solutionText } from '../../../cli/solutions.ts';
import { createEmptyFolder } from '../../../database/folders.ts';
import { openEditorInNewTab, readSolvedChapters, visit, waitForVerdict } from '../in-browser.ts';
import { controlChecker, enterCode } from './checker.ts';

const pageOf = ({ name }) => `chapters/${name}/exercise.ts.html`;
const readSavedText = (page, { name }) => page.evaluate(`localStorage.getItem('exercise:${name}')`);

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
  'downloaded work gets full points from `grade`, and earns its results again when it is loaded',
  { address: pageOf(roles), saved: { [terms.name]: solutionText(terms) }, script: controlChecker },
  async (t, _, page) => {
    await enterCode(page, solutionText(roles), 'few runs');
    await waitForVerdict(page, 'Solved');

    // The student downloads the open exercise and the saved one.
    t.notOk(await hasFetchedZipLibrary(page), 'the zip library waits until it is needed');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download all work' }).click(),
    ]);
    t.ok(await hasFetchedZipLibrary(page));
    const folder = createEmptyFolder(t);
    const zip = join(folder, download.suggestedFilename());
    await download.saveAs(zip);

    const { text: report } = await gradeWithThreads(zip, '--out', join(folder, 'graded'));
    for (const { name } of [roles, terms]) {
      // "01-roles: <n> of <the same n> points"
      t.match(report, new RegExp(`^${name}: (\\d+) of \\1 points`, 'm'));
    }

    // A reset takes the open exercise's result away, and then the browser loses the other one.
    t.deepEqual(await readSolvedChapters(page), [roles.name]);
    page.once('dialog', (dialog) => dialog.accept());
    await page.getByRole('button', { name: 'Reset the code' }).click();
    await page.waitForFunction(`!localStorage['exercise:${roles.name}']`);
    t.deepEqual(await readSolvedChapters(page), []);
    await page.evaluate(`localStorage.removeItem('exercise:${terms.name}')`);

    await loadWork(page, zip, 'Loaded chapter 1 and chapter 2.');
    await page.locator('.news', { hasNotText: 'Checking' }).waitFor({ timeout: 300_000 });
    await waitForVerdict(page, 'Solved');
    for (const chapter of [roles, terms]) {
      t.equal(await readSavedText(page, chapter), solutionText(chapter), chapter.name);
    }
    t.deepEqual(await readSolvedChapters(page), [roles.name, terms.name]);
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
