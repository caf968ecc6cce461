// Only one tab at a time writes an exercise. What another tab can't save, it offers as a copy.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { capstoneStarter, exerciseFile } from '../../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';
import { chapterNamed } from '../../../../support.ts';
import {
  findAccessibilityProblems,
  openEditorInNewTab,
  replaceEditorText,
  stay,
  visit,
} from '../in-browser.ts';

const voting = chapterNamed('03-voting');
const blank = readPackageFile(exerciseFile(voting));
const inOwnTabs = { address: 'about:blank', hasOwnPage: true };

/** This has no brackets or quotes, which the editor would close. */
const line = '1 + 2 + 3';

/** The website gives an exercise another header, so the comparison starts at the imports. */
const withoutHeader = (text: string) => text.slice(text.indexOf('\nimport '));

const readSavedText = (tab: Page, exercise = voting.name) =>
  tab.evaluate<string>(`localStorage.getItem('exercise:${exercise}')`);

const waitForSavedText = (tab: Page, text: string, exercise = voting.name) =>
  tab.waitForFunction(`localStorage.getItem('exercise:${exercise}') === ${JSON.stringify(text)}`);

const readCopies = (tab: Page) =>
  tab.evaluate<string[]>(
    `Object.keys(localStorage).filter((key) => key.startsWith('copy:')).sort().map((key) => localStorage[key])`,
  );

/** Only for a short text, of which the editor draws every line. */
const readEditorText = async (tab: Page) =>
  (await tab.locator('.cm-line').allTextContents()).join('\n');

/** A blocked script that ends with this handles a key before any news from other tabs. */
const pressEnter = `document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }))`;

const waitForCode = (tab: Page, code: string) =>
  tab.locator('.cm-line', { hasText: code }).waitFor();

/** Opens the exercise with its first todo selected. The tab lists the texts that it saves in `writes`. */
async function openTab(page: Page, address: string): Promise<Page> {
  const tab = await openEditorInNewTab(page, `${address}${exerciseFile(voting)}.html`);
  await tab.locator('.cm-selectionBackground').first().waitFor();
  await tab.evaluate(`{
    window.writes = [];
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, text) {
      if (key.startsWith('exercise:')) writes.push(text);
      setItem.call(this, key, text);
    };
  }`);
  return tab;
}

const latestTabOf = (page: Page) => page.context().pages().at(-1);

/** The first tab's cursor is at the end of the text, and the second tab's at the start. */
async function openTabsOnTwoLines(page: Page, address: string): Promise<Page[]> {
  const [first, second] = [await openTab(page, address), await openTab(page, address)];
  await replaceEditorText(first, '// A\n// B');
  await waitForCode(second, '// B');
  await second.locator('.cm-content').press('ControlOrMeta+Home');
  return [first, second];
}

/** Longer than a tab may pause and still trust its turn. */
const lagMs = 2000;

/**
 * Blocks the tab. The returned function releases it, with its clock set ahead by `lagMs`, and lets
 * it run `afterward`.
 */
async function keepBusy(tab: Page, afterward = ''): Promise<() => Promise<void>> {
  let onRequest;
  const request = new Promise((resolve) => (onRequest = resolve));
  await tab.route('**/busy', onRequest);
  const script = tab.evaluate(`{
    const request = new XMLHttpRequest();
    request.open('GET', '/busy', false);
    request.send();
    const now = performance.now.bind(performance);
    performance.now = () => now() + ${lagMs};
    ${afterward}
  }`);
  const route = await request;

  return async () => {
    await route.fulfill({ body: '' });
    await script;
  };
}

visit(
  'typing replaces the first todo, a busy tab saves nothing that it receives, and its own key adds one character',
  inOwnTabs,
  async (t, _, page, { address }) => {
    const [first, second] = [await openTab(page, address), await openTab(page, address)];
    const release = await keepBusy(second);

    await first.keyboard.type(line.slice(0, 5));
    await release();
    for (const key of line.slice(5)) await first.keyboard.type(key);
    await waitForCode(second, line);

    t.deepEqual(await second.evaluate('writes'), []);
    const written = await readSavedText(first);
    t.equal(withoutHeader(written), withoutHeader(blank).replace("todo('grant-vote')", line));

    await second.keyboard.type('7');
    await waitForSavedText(first, written.replace(line, `${line}7`));

    await second.keyboard.press('ControlOrMeta+z');
    await second.keyboard.press('ControlOrMeta+z');
    await waitForSavedText(first, written);
    t.equal(await readSavedText(second), written, "undo leaves the other tab's work alone");
    t.deepEqual(await readCopies(second), []);
  },
);

visit(
  'two tabs that are typed in by turns save every key, and a lagging one never writes its old text',
  inOwnTabs,
  async (t, _, page, { address }) => {
    const [first, second] = await openTabsOnTwoLines(page, address);

    // While both tabs keep up, they hand the turn back and forth.
    for (const count of [1, 2, 3]) {
      await second.keyboard.type('1');
      await waitForCode(first, `${'1'.repeat(count)}// A`);
      await first.keyboard.type('2');
      await waitForCode(second, `// B${'2'.repeat(count)}`);
    }
    await second.keyboard.type('1');
    await waitForSavedText(first, '1111// A\n// B222');
    t.deepEqual(await readCopies(first), []);

    // The second tab lags twice: first while it has the turn, and then while it doesn't.
    await second.evaluate('writes.length = 0');
    for (const [index, typed] of ['3', '33'].entries()) {
      const release = await keepBusy(second, pressEnter);
      await first.keyboard.type('3');
      await waitForSavedText(first, `1111// A\n// B222${typed}`);
      await release();
      await waitForCode(second, `// B222${typed}`);
      await first.getByText(index === 0 ? 'in a copy' : 'in 2 copies').waitFor();
    }

    const saved = '1111// A\n// B22233';
    t.deepEqual(await second.evaluate('writes'), []);
    t.deepEqual([await readEditorText(first), await readEditorText(second)], [saved, saved]);
    const copies = await readCopies(first);
    t.equal(copies[0], '1111\n// A\n// B222');
    t.equal(copies[1].replace(/\s/g, ''), '1111//A//B2223', 'the text before the last 3');
    t.notEqual(copies[1], '1111// A\n// B2223', 'with its line break');
  },
);

visit(
  'a key typed right before the page is left becomes a copy if the exercise changes meanwhile',
  inOwnTabs,
  async (t, _, page, { address }) => {
    const [first, second] = await openTabsOnTwoLines(page, address);
    const release = await keepBusy(first);

    // The page is left in the same task as the key, and so surely before the wait is over.
    await second.evaluate(`${pressEnter}; dispatchEvent(new Event('pagehide'))`);
    await second.evaluate(`localStorage.setItem('exercise:${voting.name}', '// newer')`);
    await second.reload();
    await second.getByText('in a copy').waitFor();
    t.deepEqual(await readCopies(second), ['\n// A\n// B']);
    t.deepEqual(await findAccessibilityProblems(second, `'.copy-offer'`), []);

    const [download] = await Promise.all([
      second.waitForEvent('download'),
      second.getByRole('button', { name: 'Download the copy' }).click(),
    ]);
    t.equal(readFileSync(await download.path(), 'utf8'), '\n// A\n// B');

    await second.getByRole('button', { name: 'Swap with the copy' }).click();
    await waitForSavedText(second, '\n// A\n// B');
    t.deepEqual(await readCopies(second), ['// newer']);

    second.once('dialog', (dialog) => dialog.accept());
    await second.getByRole('button', { name: 'Delete the copy' }).click();
    await second.locator('.copy-offer').waitFor({ state: 'detached' });

    await release();
    await first.locator('.cm-line:nth-child(3)', { hasText: '// B' }).waitFor();
    t.deepEqual(await readCopies(first), [], 'the frozen tab had nothing unsaved');
  },
);

visit(
  'a key typed in a lone, lagging tab right before a reload is in the editor afterward',
  inOwnTabs,
  async (t, _, page, { address }) => {
    const tab = await openTab(page, address);
    await replaceEditorText(tab, '// A');
    await waitForSavedText(tab, '// A');

    const release = await keepBusy(tab, `${pressEnter}; dispatchEvent(new Event('pagehide'))`);
    await release();
    await tab.reload();
    await waitForCode(tab, '// A');

    t.equal(await readEditorText(tab), '// A\n');
    t.deepEqual(await readCopies(tab), []);
    await waitForSavedText(tab, '// A\n');
  },
);

// The tab of the test above is still open.
stay(
  'a lagging tab does not write over what another page has loaded from a file',
  async (t, _, page, { address }) => {
    const tab = latestTabOf(page);
    await replaceEditorText(tab, '// typed');
    const loader = await openEditorInNewTab(page, `${address}${capstoneStarter}.html`);
    await waitForSavedText(loader, '// typed');
    const release = await keepBusy(tab, pressEnter);
    const file = { name: '03-voting.ts', mimeType: 'text/plain', buffer: Buffer.from('// loaded') };

    loader.once('dialog', (dialog) => dialog.accept());
    await loader.locator('input[type=file]').first().setInputFiles(file);
    await loader.getByText('Loaded chapter 3.').waitFor();
    await release();

    await waitForCode(tab, '// loaded');
    t.equal(await readSavedText(tab), '// loaded');
    t.deepEqual(await readCopies(tab), ['// typed\n']);
  },
);

// The latest tab has the capstone.
stay(
  'a key typed after loading a file over a selection adds just that character',
  async (t, _, page) => {
    const tab = latestTabOf(page);
    await tab.locator('.cm-content').press('ControlOrMeta+a');
    const file = { name: 'raft.ts', mimeType: 'text/plain', buffer: Buffer.from('// mine\r\n') };

    await tab.locator('input[type=file]').first().setInputFiles(file);
    await waitForCode(tab, '// mine');
    await tab.keyboard.type('7');

    t.equal(await readEditorText(tab), '// mine\n7');
    await waitForSavedText(tab, '// mine\n7', 'capstone');
  },
);

visit(
  "code that doesn't fit into the storage is offered as a copy when another tab takes over",
  inOwnTabs,
  async (t, _, page, { address }) => {
    const [first, second] = await openTabsOnTwoLines(page, address);
    await first.evaluate(`Storage.prototype.setItem = () => { throw new Error('full'); }; 0`);
    await first.keyboard.type(line);
    await first.getByText('can’t save your code').waitFor();

    await second.keyboard.type('7');
    await waitForCode(first, '7// A');
    t.ok(await first.getByText('can’t save your code').isVisible());

    await first.getByRole('button', { name: 'Swap with the copy' }).click();
    t.equal(await readEditorText(first), `// A\n// B${line}`);
  },
);

visit(
  'a text that is replaced by a tab which ignores turns, as 0.15.0 does, is kept as a copy',
  inOwnTabs,
  async (t, _, page, { address }) => {
    const [first, second] = await openTabsOnTwoLines(page, address);

    await second.evaluate(`localStorage.setItem('exercise:${voting.name}', '// older')`);

    await waitForCode(first, '// older');
    t.deepEqual(await readCopies(first), ['// A\n// B']);
  },
);
