// An exercise that is open in two tabs keeps all that the student types in either of them.

import type { Page } from 'playwright-core';
import { capstoneStarter, exerciseFile } from '../../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';
import { chapterNamed } from '../../../../support.ts';
import { openEditorInNewTab, replaceEditorText, visit } from '../in-browser.ts';

const voting = chapterNamed('03-voting');
const blank = readPackageFile(exerciseFile(voting));
const inOwnTabs = { address: 'about:blank', hasOwnPage: true };

/** This has no brackets or quotes, which the editor would close. */
const line = '1 + 2 + 3';

/** The website gives an exercise another header, so the comparison starts at the imports. */
const withoutHeader = (text: string) => text.slice(text.indexOf('\nimport '));

const readSavedText = (tab: Page, exercise = voting.name) =>
  tab.evaluate<string>(`localStorage.getItem('exercise:${exercise}')`);

const waitForCode = (tab: Page, code: string) =>
  tab.locator('.cm-line', { hasText: code }).waitFor();

/** Opens the exercise with its first todo selected. The tab counts its writes in `writes`. */
async function openTab(page: Page, address: string): Promise<Page> {
  const tab = await openEditorInNewTab(page, `${address}${exerciseFile(voting)}.html`);
  await tab.locator('.cm-selectionBackground').first().waitFor();
  await tab.evaluate(`{
    window.writes = 0;
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, text) { writes++; setItem.call(this, key, text); };
  }`);
  return tab;
}

/** The first tab's cursor is at the end of the text, and the second tab's at the start. */
async function openTabsOnTwoLines(page: Page, address: string): Promise<Page[]> {
  const [first, second] = [await openTab(page, address), await openTab(page, address)];
  await replaceEditorText(first, '// A\n// B');
  await waitForCode(second, '// B');
  await second.locator('.cm-content').press('ControlOrMeta+Home');
  return [first, second];
}

/** Blocks the tab with a synchronous request. The returned function lets it run `afterward`. */
async function keepBusy(tab: Page, afterward = ''): Promise<() => Promise<void>> {
  let onRequest;
  const request = new Promise((resolve) => (onRequest = resolve));
  await tab.route('**/busy', onRequest);
  const script = tab.evaluate(`{
    const request = new XMLHttpRequest();
    request.open('GET', '/busy', false);
    request.send();
    ${afterward}
  }`);
  const route = await request;

  return async () => {
    await route.fulfill({ body: '' });
    await script;
  };
}

visit(
  'a busy tab saves nothing that it receives, and a key typed there adds just that character',
  inOwnTabs,
  async (t, _, page, { address }) => {
    const [first, second] = [await openTab(page, address), await openTab(page, address)];
    const release = await keepBusy(second);

    await first.keyboard.type(line.slice(0, 5));
    await release();
    for (const key of line.slice(5)) await first.keyboard.type(key);
    await waitForCode(second, line);

    t.equal(await second.evaluate('writes'), 0);
    const written = await readSavedText(first);
    t.equal(withoutHeader(written), withoutHeader(blank).replace("todo('grant-vote')", line));

    await second.keyboard.type('7');
    t.equal(await readSavedText(second), written.replace(line, `${line}7`));

    await second.keyboard.press('ControlOrMeta+z');
    await second.keyboard.press('ControlOrMeta+z');
    t.equal(await readSavedText(second), written, "undo leaves the other tab's work alone");
  },
);

visit(
  "a key that a busy tab handles before it has heard of the other tab's line keeps that line",
  inOwnTabs,
  async (t, _, page, { address }) => {
    const [first, second] = await openTabsOnTwoLines(page, address);
    // Enter is sent from the blocked script, so that it is sure to come before any storage event.
    const release = await keepBusy(
      second,
      `document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }))`,
    );

    await first.keyboard.type(line);
    await release();

    await waitForCode(second, line);
    await first.locator('.cm-line:nth-child(3)', { hasText: line }).waitFor();
    t.equal(await readSavedText(second), `\n// A\n// B${line}`);
  },
);

visit(
  "a key that a tab handles while it catches up doesn't repeat the other tab's letters",
  inOwnTabs,
  async (t, _, page, { address }) => {
    const [first, second] = await openTabsOnTwoLines(page, address);
    // Enter comes after the third storage event. By then, the storage already has the whole line.
    await second.evaluate(`{
      window.events = 0;
      addEventListener('storage', () => {
        if (++events !== 3) return;
        document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
      });
    }`);
    const release = await keepBusy(second);

    await first.keyboard.type(line);
    await release();

    await second.waitForFunction(`events >= ${line.length}`);
    t.equal(await readSavedText(second), `\n// A\n// B${line}`);
  },
);

visit(
  "code that could not be saved is not replaced by another tab's",
  inOwnTabs,
  async (t, _, page, { address }) => {
    const [first, second] = [await openTab(page, address), await openTab(page, address)];
    await second.evaluate(`{
      Storage.prototype.setItem = () => { throw new Error('full'); };
      addEventListener('storage', () => (window.hasHeard = true));
    }`);
    await second.keyboard.type(line);

    await first.keyboard.type('7');
    await second.waitForFunction('window.hasHeard');

    t.ok((await second.locator('.cm-content').innerText()).includes(line));
  },
);

visit(
  'a key typed after loading a file over a selection adds just that character',
  inOwnTabs,
  async (t, _, page, { address }) => {
    const tab = await openEditorInNewTab(page, `${address}${capstoneStarter}.html`);
    await tab.locator('.cm-content').press('ControlOrMeta+a');
    const file = { name: 'raft.ts', mimeType: 'text/plain', buffer: Buffer.from('// mine\r\n') };

    await tab.locator('input[type=file]').first().setInputFiles(file);
    await waitForCode(tab, '// mine');
    await tab.keyboard.type('7');

    t.equal(await readSavedText(tab, 'capstone'), '// mine\n7');
  },
);
