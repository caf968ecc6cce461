// What the website of release 0.15.0 (commit d845b0f2) wrote must open in today's: the browser's
// storage, downloaded work, and links. These tests look only at what a reader sees, so that the
// website is free to migrate its storage.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import type { Test } from 'tape';
import {
  describeNodesIn,
  openEditorInNewTab,
  readSolvedChapters,
  stay,
  visit,
} from '../apps/website/browser/in-browser.ts';
import { filesOf } from './files.ts';

const { pathOf, storedJson } = filesOf('d845b0f2');

// The reader has won a challenge, solved chapter 1, begun chapter 2, reached the capstone's first
// milestone, and downloaded that work. Then they typed logs, and left a mistake at the end.
const savedLocally = storedJson('local-storage.json.gz');
const savedInTab = storedJson('session-storage.json.gz');

const exercisePages = {
  '01-roles': 'chapters/01-roles/exercise.ts.html',
  '02-terms': 'chapters/02-terms/exercise.ts.html',
  capstone: 'starters/capstone/raft.ts.html',
};

const ownLogsIn = (page: Page) => page.getByRole('region', { name: 'Your own logs' });

/** Returns a text such as "A, index 2: term 1" for each entry in a grid of logs. */
const describeEntriesIn = (grid: Locator) =>
  grid
    .getByRole('button', { name: /, index \d+: term/ })
    .evaluateAll((entries) => entries.map((entry) => entry.ariaLabel));

async function assertEditorsHaveSavedCode(t: Test, page: Page, address: string): Promise<void> {
  for (const [exercise, path] of Object.entries(exercisePages)) {
    const editor = await openEditorInNewTab(page, address + path);

    // The editor renders only the lines in view, so the whole code is read from the clipboard.
    await editor.locator('.cm-content').press('ControlOrMeta+a');
    await editor.keyboard.press('ControlOrMeta+c');

    const code = await editor.evaluate('navigator.clipboard.readText()');
    t.equal(code, savedLocally[`exercise:${exercise}`], exercise);
    await editor.close();
  }
}

// The icon has the website's origin, and thus its storage, but runs no script.
visit(
  'the front page shows the saved progress, before any exercise is opened',
  { address: 'icon.svg', hasOwnPage: true },
  async (t, _live, page, { address }) => {
    await page.evaluate((items) => void Object.assign(localStorage, items), savedLocally);
    await page.evaluate((items) => void Object.assign(sessionStorage, items), savedInTab);
    const readLink = (exercise) =>
      page.locator(`#chapters [data-chapter="${exercise}"]`).textContent();
    // The checker never arrives, so that the marks show only what was stored.
    await page.route('**/check-saved.js', () => {});

    await page.goto(`${address}index.html`);

    t.deepEqual(await readSolvedChapters(page), ['01-roles']);
    t.match(await readLink('02-terms'), /not checked yet/);
    t.match(await readLink('capstone'), /1 milestone reached/);
    t.equal(await page.locator('#continue').textContent(), 'Continue: Chapter 6: Partitions');
  },
);

stay('the won challenge stays won, with its moves', async (t, _live, page, { address }) => {
  await page.goto(`${address}challenges/index.html`);

  await page.locator('[data-challenge="counted-twice"]').getByText('won in 5').waitFor();
  t.equal(await page.locator('.cards .won').count(), 1);
});

stay(
  'the tab shows the typed logs, and the last valid ones',
  async (t, _live, page, { address }) => {
    const grid = ownLogsIn(page);

    await page.goto(`${address}chapters/06-partitions/why-raft-is-safe.html`);

    t.equal(await grid.getByRole('textbox').inputValue(), 'A: 1 1 3\nB: 1 2\nC: 1 ?');
    const terms = await grid.locator('.term:not(.new)').allInnerTexts();
    t.equal(terms.join(' '), '1 1 3 1 2 1');
  },
);

stay('each exercise keeps its code', (t, _live, page, { address }) =>
  assertEditorsHaveSavedCode(t, page, address),
);

visit(
  'the downloaded work loads into an empty browser',
  exercisePages['01-roles'],
  async (t, _live, page, { address }) => {
    const buffer = gunzipSync(readFileSync(pathOf('raft-work.zip.gz')));

    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByRole('button', { name: 'Load work' }).click(),
    ]);
    await chooser.setFiles({ name: 'raft-work.zip', mimeType: 'application/zip', buffer });
    await page.locator('.news').getByText('Loaded').waitFor();
    // Leaving the workshop ends its checks, which this test doesn't need.
    await page.goto(`${address}icon.svg`);

    await assertEditorsHaveSavedCode(t, page, address);
  },
);

// These links go to a challenge, a figure, and the playground. Each has moves of the reader's.
for (const [name, link] of Object.entries<{ address; nodes }>(storedJson('links/links.json'))) {
  visit(`the link "${name}" shows the nodes as they were`, link.address, async (t, _live, page) => {
    // A lesson has several figures (interactive runs). Only the shared one has moves to undo.
    const sharedRun = link.address.startsWith('chapters/')
      ? page.locator('.live').filter({ has: page.getByRole('button', { name: 'Undo' }) })
      : page.locator('body');
    await sharedRun.locator('.target.node').first().waitFor();

    t.deepEqual(await describeNodesIn(sharedRun), link.nodes);
  });
}

const { logs, problem } = storedJson('links/logs.json');

visit(
  'the link to logs shows their entries, and which are safe',
  logs.address,
  async (t, _, page) => {
    const grid = ownLogsIn(page);
    await grid.getByRole('button', { name: 'S3, index 1: term 1, safe' }).waitFor();

    t.deepEqual(await describeEntriesIn(grid), logs.cells);
  },
);

visit(
  'the link to a practice problem asks the same question',
  problem.address,
  async (t, _, page) => {
    const practice = page.getByRole('region', { name: 'Practice' });
    await practice.getByText('Problem 48773').waitFor();

    t.equal(await practice.locator('legend').innerText(), problem.question);
    t.deepEqual(await describeEntriesIn(practice), problem.cells);
  },
);
