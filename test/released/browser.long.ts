// What the website of an earlier release wrote must open in today's: the browser's storage,
// downloaded work, and links. These tests look only at what a reader sees, so that the website is
// free to migrate its storage.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import type { Test } from 'tape';
import {
  describeNodesIn,
  openEditorInNewTab,
  readSolvedChapters,
  stay,
  verdictOf,
  visit,
  waitForPart,
  waitForVerdict,
} from '../apps/website/browser/in-browser.ts';
import { isNightly } from '../tiers.ts';
import { latestRelease, pathOf, storedJson } from './files.ts';

/** The icon has the website's origin, and thus its storage, but runs no script. */
const atIcon = { address: 'icon.svg', hasOwnPage: true };

const editorPageOf = (exercise: string) =>
  exercise === 'capstone'
    ? 'starters/capstone/raft.ts.html'
    : `chapters/${exercise}/exercise.ts.html`;

function readLocalStorage(release: string): Record<string, string> {
  return storedJson(`${release}/local-storage.json${release === '6ed37a5d' ? '' : '.gz'}`);
}

const fillStorage = (page: Page, area: string, items: object) =>
  page.evaluate(`void Object.assign(${area}, ${JSON.stringify(items)})`);

/** The editor renders only the lines in view, so the whole code is read from the clipboard. */
async function readCode(editor: Page): Promise<string> {
  await editor.locator('.cm-content').press('ControlOrMeta+a');
  await editor.keyboard.press('ControlOrMeta+c');
  return editor.evaluate('navigator.clipboard.readText()');
}

async function assertEditorsHaveCode(t: Test, page: Page, address: string, saved): Promise<void> {
  for (const key of Object.keys(saved).filter((each) => each.startsWith('exercise:'))) {
    const exercise = key.slice('exercise:'.length);
    const editor = await openEditorInNewTab(page, address + editorPageOf(exercise));

    t.equal(await readCode(editor), saved[key], exercise);
    await editor.close();
  }
}

// The storage of 6ed37a5d calls chapter 3 solved, but has no code for it.
for (const [release, solvedChapters] of Object.entries({
  '6ed37a5d': [],
  '41a1adc4': ['01-roles'],
  f3cd4f9e: [],
  '0f9dca37': ['01-roles'],
  c97c0d0e: ['01-roles'],
  fa617059: ['01-roles'],
  d845b0f2: ['01-roles'],
  '0cd4909b': ['01-roles'],
})) {
  visit(
    `the storage of ${release} keeps the reader's place, solved chapters, challenges, and code`,
    atIcon,
    async (t, _live, page, { address }) => {
      const saved = readLocalStorage(release);
      const won = Object.entries(JSON.parse(saved.won ?? '{}'));
      await fillStorage(page, 'localStorage', saved);
      // The checker never arrives, so that the marks show only what was stored.
      await page.route('**/check-saved.js', () => {});

      await page.goto(`${address}index.html`);
      const continueLink = await page.getByRole('link', { name: /Continue/ }).getAttribute('href');
      t.ok(continueLink.endsWith(JSON.parse(saved.continue).page), continueLink);
      t.deepEqual(await readSolvedChapters(page), solvedChapters);
      if (saved['result:capstone']) {
        const markOf = (exercise) => page.locator(`#chapters [data-chapter="${exercise}"]`);
        t.match(await markOf('02-terms').textContent(), /not checked yet/);
        t.match(await markOf('capstone').textContent(), /1 milestone reached/);
      }

      await page.goto(`${address}challenges/index.html`);
      for (const [name, moves] of won) {
        await page.locator(`[data-challenge="${name}"]`).getByText(`won in ${moves}`).waitFor();
      }
      t.equal(await page.locator('.cards .won').count(), won.length);

      await assertEditorsHaveCode(t, page, address, saved);
    },
  );
}

// Two tabs have edited chapter 2 at once.
visit('an unsaved copy of 0.16.0 can be swapped in', atIcon, async (t, _, page, { address }) => {
  const saved = readLocalStorage('0cd4909b');
  const [, copy] = Object.entries(saved).find(([key]) => key.startsWith('copy:'));
  await fillStorage(page, 'localStorage', saved);
  const editor = await openEditorInNewTab(page, address + editorPageOf('02-terms'));

  await editor.getByRole('button', { name: 'Swap with the copy' }).click();

  t.equal(await readCode(editor), copy);
});

visit(
  'the exercises of 0.2.0 are checked again: one stays solved, and one counts its own rules',
  atIcon,
  async (t, _live, page, { address }) => {
    await fillStorage(page, 'localStorage', readLocalStorage('41a1adc4'));

    await page.goto(address + editorPageOf('01-roles'));
    await waitForVerdict(page, 'Solved');

    // That of chapter 5 is begun, and has more rules to write than today's.
    await page.goto(address + editorPageOf('05-conflict-backoff'));
    await waitForPart(verdictOf(page).getByText('pass every check so far'));
    const task = await page.getByRole('region', { name: 'Task', exact: true }).textContent();
    // "jump-backChapter 5 · rule 3 of 7 … The lesson lists only 3, because we now provide the …"
    t.match(task, /^jump-back.*rule 3 of 7.*The lesson lists only 3/);
  },
);

/** A lesson has several figures (interactive runs). Only the reader's own has moves to undo. */
async function describeShownNodes(page: Page, address: string) {
  const run = address.startsWith('chapters/')
    ? page.locator('.live').filter({ has: page.getByRole('button', { name: 'Undo' }) })
    : page.locator('body');
  await run.locator('.target.node').first().waitFor();
  return describeNodesIn(run);
}

visit(
  'a tab of 0.16.0 returns to its moves in a challenge, a figure, and the playground',
  atIcon,
  async (t, _live, page, notebook) => {
    await fillStorage(page, 'sessionStorage', storedJson('0cd4909b/session-storage.json.gz'));
    const entries = Object.entries(storedJson('0cd4909b/tab-history.json.gz'));

    for (const [name, { address, history, nodes }] of entries.filter(([, each]) => each.nodes)) {
      await page.goto(`${notebook.address}icon.svg`);
      const entry = [history, '', notebook.address + address];
      await page.evaluate(`history.replaceState(...${JSON.stringify(entry)})`);
      await page.reload();

      t.deepEqual(await describeShownNodes(page, address), nodes, name);
    }
  },
);

const ownLogsIn = (page: Page) => page.getByRole('region', { name: 'Your own logs' });

/** Returns a text such as "A, index 2: term 1" for each entry in a grid of logs. */
const describeEntriesIn = (grid: Locator) =>
  grid
    .getByRole('button', { name: /, index \d+: term/ })
    .evaluateAll((entries) => entries.map((entry) => entry.ariaLabel));

for (const release of ['d845b0f2', '0cd4909b']) {
  visit(
    `a tab of ${release} shows the typed logs, and the last valid ones`,
    atIcon,
    async (t, _live, page, { address }) => {
      await fillStorage(page, 'sessionStorage', storedJson(`${release}/session-storage.json.gz`));

      await page.goto(`${address}chapters/06-partitions/why-raft-is-safe.html`);

      const grid = ownLogsIn(page);
      t.equal(await grid.getByRole('textbox').inputValue(), 'A: 1 1 3\nB: 1 2\nC: 1 ?');
      const terms = await grid.locator('.term:not(.new)').allInnerTexts();
      t.equal(terms.join(' '), '1 1 3 1 2 1');
    },
  );

  stay(
    `the links of ${release} show the same logs, and ask the same practice problem`,
    async (t, _live, page, { address }) => {
      const { logs, problem } = storedJson(`${release}/links/logs.json`);

      await page.goto(address + logs.address);
      await ownLogsIn(page).getByRole('button', { name: 'S3, index 1: term 1, safe' }).waitFor();
      t.deepEqual(await describeEntriesIn(ownLogsIn(page)), logs.cells);

      await page.goto(address + problem.address);
      const practice = page.getByRole('region', { name: 'Practice' });
      await practice.getByText(`Problem ${problem.address.split('=')[1]}`).waitFor();
      t.equal(await practice.locator('legend').innerText(), problem.question);
      t.deepEqual(await describeEntriesIn(practice), problem.cells);
    },
  );

  stay(
    `the work that was downloaded in ${release} loads into an empty browser`,
    async (t, _live, page, { address }) => {
      const buffer = gunzipSync(readFileSync(pathOf(`${release}/raft-work.zip.gz`)));
      const editor = await openEditorInNewTab(page, address + editorPageOf('01-roles'));

      const [chooser] = await Promise.all([
        editor.waitForEvent('filechooser'),
        editor.getByRole('button', { name: 'Load work' }).click(),
      ]);
      await chooser.setFiles({ name: 'raft-work.zip', mimeType: 'application/zip', buffer });
      await editor.locator('.news').getByText('Loaded').waitFor();
      await editor.close();

      await assertEditorsHaveCode(t, page, address, readLocalStorage(release));
    },
  );
}

// For the two releases that are nightly here, links.long.ts compares every step without a browser.
const releasesWithLinks = ['f3cd4f9e', 'd845b0f2', latestRelease];
if (isNightly) releasesWithLinks.push('41a1adc4', '0f9dca37');

for (const release of releasesWithLinks) {
  visit(
    `the share links of ${release} show the nodes as they were`,
    'icon.svg',
    async (t, _live, page, notebook) => {
      const links = Object.entries<{ address; nodes }>(storedJson(`${release}/links/links.json`));

      for (const [name, { address, nodes }] of links) {
        // Two links to the same page would otherwise differ only after the #.
        await page.goto(`${notebook.address}icon.svg`);
        await page.goto(notebook.address + address);

        // Each is a text such as "A, follower in term 2, voted for E".
        t.deepEqual(await describeShownNodes(page, address), nodes, name);
      }
    },
  );
}
