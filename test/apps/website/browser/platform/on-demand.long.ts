// A lesson loads only what its figures need, and the rest when the reader asks for it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chapters } from '../../../../../chapters/chapters.ts';
import { chapterNamed } from '../../../../support.ts';
import { sampleUnlessNightly } from '../../../../tiers.ts';
import {
  openDetails,
  openEditorInNewTab,
  openWhatBreaks,
  pressButton,
  readShownStep,
  visit,
  waitForFigures,
} from '../in-browser.ts';

const lesson = 'chapters/03-voting/index.html';
const failureMessage = 'This part of the page could not be loaded.';
const searchButton = 'Find the shortest run that breaks something';

/** For each large part of the code, a text that only it has, and that survives minification. */
const markers = {
  rubrics: 'A node loses track of its vote.',
  exhaustiveSearch: 'the search cannot repeat a step',
  siteSearch: 'MiniSearch',
};

/** Returns a function that returns the text of all scripts that the page has fetched since. */
function watchScripts(page, folder) {
  let code = '';
  page.on('request', (request) => {
    const { pathname } = new URL(request.url());
    if (pathname.endsWith('.js')) code += readFileSync(join(folder, pathname), 'utf8');
  });
  return () => code;
}

const listPartsIn = (code) => Object.keys(markers).filter((part) => code.includes(markers[part]));

/** Opens a page in another tab, where a failed download is no error of the test. */
async function openInNewTab(page, url) {
  const tab = await page.context().newPage();
  await tab.goto(url);
  await waitForFigures(tab);
  return tab;
}

async function readNextAlert(tab) {
  const dialog = await tab.waitForEvent('dialog');
  await dialog.dismiss();
  return dialog.message();
}

const emptyFile = (name) => ({ name, mimeType: 'text/plain', buffer: Buffer.alloc(0) });

const blank = { address: 'about:blank', hasOwnPage: true };

visit(
  'no lesson loads the rubrics or a search before the first click',
  blank,
  async (t, _, page, { address, folder }) => {
    const readLoadedCode = watchScripts(page, folder);

    for (const { name } of sampleUnlessNightly(chapters, 3)) {
      await page.goto(`${address}chapters/${name}/index.html`, { waitUntil: 'networkidle' });

      t.deepEqual(listPartsIn(readLoadedCode()), [], name);
    }
  },
);

visit(
  'a lesson loads only the runs of the chapters that it shows, and any other run on demand',
  blank,
  async (t, _, page, { address, folder }) => {
    const readLoadedCode = watchScripts(page, folder);

    await page.goto(`${address}chapters/11-membership/index.html`);
    await waitForFigures(page);

    // In the minified code, each run has a text such as `name:"machine-replaced"`.
    const loadedChapters = chapters.filter(({ scenarios }) =>
      scenarios.every(({ name }) => readLoadedCode().includes(`name:"${name}"`)),
    );
    t.deepEqual(
      loadedChapters.map(({ name }) => name),
      ['10-snapshots', '11-membership'],
      'the lesson loads its own chapter, and the one from which it borrows its first figure',
    );

    // "behind" is a run from the tests of chapter 9, not from its lesson. A link still opens it.
    const { title } = chapterNamed('09-clients').testScenarios.find(
      ({ name }) => name === 'behind',
    );
    await page.goto(`${address}chapters/09-clients/index.html#run=behind&step=1`);
    t.equal(await readShownStep(page.getByRole('article', { name: title, exact: true })), 1);
  },
);

visit(
  'a lesson loads the rubrics and each search when the reader asks, and says that a run is loading',
  blank,
  async (t, live, page, { address, folder }) => {
    const readLoadedCode = watchScripts(page, folder);
    const listLoadedParts = () => listPartsIn(readLoadedCode());
    await page.goto(address + lesson);
    await waitForFigures(page);
    const heldRequest = new Promise((resolve) => {
      void page.route('**/broken-run-picker-*.js', resolve);
    });

    await openWhatBreaks(page, 'what-breaks.html#grant-vote');
    await page.getByText('Loading the run…').waitFor();
    await (await heldRequest).continue();
    await page.locator('.broken-run .live').waitFor();
    t.equal(await page.getByText('Loading the run…').count(), 0);
    t.deepEqual(listLoadedParts(), ['rubrics']);

    await page.getByRole('searchbox').fill('quorum');
    await page.locator('search a').first().waitFor();
    t.deepEqual(listLoadedParts(), ['rubrics', 'siteSearch']);

    await openDetails(live);
    const workerStarted = page.waitForEvent('worker', (worker) => worker.url().endsWith('.js'));
    await pressButton(live, searchButton);
    await workerStarted;
    await live.getByText(/[1-9][\d,]* states searched|nothing breaks/).waitFor();
    t.deepEqual(listLoadedParts(), Object.keys(markers));
  },
);

visit(
  'if the network is gone, each part says that it could not be loaded',
  blank,
  async (t, _, page, { address }) => {
    const tab = await openInNewTab(page, address + lesson);
    const live = tab.locator('.live').first();
    await tab.context().route('**/*.js', (route) => route.abort());

    await openWhatBreaks(tab, 'what-breaks.html#grant-vote');
    await tab.locator('details').getByText(failureMessage).waitFor();

    await tab.getByRole('searchbox').fill('quorum');
    await tab.getByText('The search could not be loaded.').waitFor();
    await tab.keyboard.press('Escape');

    await openDetails(live);
    await pressButton(live, searchButton);
    await live.getByText(failureMessage).waitFor();

    const alertOnSaving = readNextAlert(tab);
    await pressButton(live, 'Save this run');
    t.ok((await alertOnSaving).startsWith(failureMessage), 'saving a run');

    const alertOnOpening = readNextAlert(tab);
    await live.getByLabel('Open a saved run').setInputFiles(emptyFile('run.trace.jsonl'));
    t.ok((await alertOnOpening).startsWith(failureMessage), 'opening a run');
  },
);

visit(
  "if the code for zip files cannot be loaded, the editor doesn't blame the student's file",
  blank,
  async (t, _, page, { address }) => {
    const tab = await openEditorInNewTab(page, `${address}chapters/01-roles/exercise.ts.html`);
    await tab.context().route('**/exercise-zip-*.js', (route) => route.abort());

    await tab.locator('.file input[type=file]').setInputFiles(emptyFile('work.zip'));
    const notice = tab.locator('.news').filter({ hasText: 'could not' });

    t.ok((await notice.innerText()).startsWith(failureMessage));
  },
);

visit(
  'a lesson whose runs cannot be loaded says so, and keeps its pictures',
  blank,
  async (t, _, page, { address }) => {
    const tab = await page.context().newPage();
    await tab.route('**/scenarios-*.js', (route) => route.abort());

    await tab.goto(address + lesson);
    await tab.getByText(failureMessage).waitFor();

    t.ok(await tab.locator('main img[src*=".step-"]').first().isVisible());

    // A link may lead to the middle of the lesson.
    await tab.locator('#split-votes').scrollIntoViewIfNeeded();
    const { y } = await tab.getByText(failureMessage).boundingBox();
    t.ok(y >= 0, 'the notice stays in view');
  },
);

visit(
  'a lesson that was opened as a file still shows what breaks without a rule',
  blank,
  async (t, _, page, { folder }) => {
    const tab = await openInNewTab(page, pathToFileURL(join(folder, lesson)).href);

    await openWhatBreaks(tab, 'what-breaks.html#start-election');

    t.match(await tab.locator('.broken-run .live header').innerText(), /start-election/);
  },
);
