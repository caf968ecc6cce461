// The marks that show a reader's progress are true without a visit to the exercise, and also on a
// page that comes back from the browser's back/forward cache.

import type { Page } from 'playwright-core';
import { chapterNamed } from '../../../support.ts';
import { solutionText } from '../../cli/solutions.ts';
import { newPageWithBackForwardCache, visit, withoutChecker } from './in-browser.ts';
import { controlChecker } from './workshop/checker.ts';

/** Visits another page, runs a script there, and goes back. True if the page was in the cache. */
async function leaveAndGoBack(page: Page, otherAddress: string, script: string): Promise<boolean> {
  const session = await page.context().newCDPSession(page);
  const { pathname } = new URL(page.url());
  await page.evaluate(
    `addEventListener('pageshow', (event) => (window.wasCached = event.persisted))`,
  );
  await page.goto(otherAddress);
  await page.evaluate(script);

  const isBack = new Promise((resolve) => session.once('Page.frameNavigated', resolve));
  await session.send('Page.enable');
  await page.evaluate('setTimeout(() => history.back())');
  await isBack;
  return page.evaluate(`location.pathname === '${pathname}' && window.wasCached === true`);
}

const readText = (page: Page, selector: string) =>
  page.evaluate<string>(`document.querySelector('${selector}').textContent`);

visit(
  'a page that comes back from the cache shows new wins and results',
  { address: 'about:blank', hasOwnPage: true },
  async (t, _, __, notebook) => {
    const { address } = notebook;
    const otherPage = `${address}icon.svg`;
    const page = await newPageWithBackForwardCache(t, notebook);

    await page.goto(`${address}challenges/index.html`);
    const card = 'a[data-challenge]';
    const challenge = await page.locator(card).first().getAttribute('data-challenge');
    for (const moves of [99, 98]) {
      const win = `localStorage.won = '{"${challenge}":${moves}}'`;
      t.ok(await leaveAndGoBack(page, otherPage, win), 'the list was in the cache');
      // "par 4 · ✓ won in 99"
      t.match(await readText(page, `${card} small`), new RegExp(`^par \\d+ · ✓ won in ${moves}$`));
    }

    await page.goto(`${address}index.html`);
    const solve = `Object.assign(localStorage, {
      'exercise:01-roles': 'mine',
      'result:01-roles': '{"isSolved":true,"milestones":0,"code":"mine"}',
      continue: '{"page":"chapters/01-roles/index.html","title":"Chapter 1"}',
    }), 0`;
    t.ok(await leaveAndGoBack(page, otherPage, solve), 'the front page was in the cache');
    t.equal(await readText(page, '.cards [data-chapter="01-roles"] .progress'), ' ✓ solved');
    t.match(await readText(page, '#continue'), /^Continue: Chapter 2/);
  },
);

visit(
  'an editor that comes back from the cache shows the code that was saved meanwhile',
  { address: 'about:blank', hasOwnPage: true },
  async (t, _, __, notebook) => {
    const page = await newPageWithBackForwardCache(t, notebook, { '01-roles': '// old' });
    await page.addInitScript(withoutChecker);
    await page.goto(`${notebook.address}chapters/01-roles/exercise.ts.html`);
    await page.locator('.cm-content').press('a');
    await page.waitForFunction(`localStorage['exercise:01-roles'].includes('a')`);

    const edit = `localStorage['exercise:01-roles'] = '// new'`;
    t.ok(await leaveAndGoBack(page, `${notebook.address}icon.svg`, edit), 'it was in the cache');

    t.equal(await readText(page, '.cm-content'), '// new');
    t.notOk(await page.evaluate(`Boolean(document.querySelector('.copy-offer'))`));
  },
);

visit(
  'code without a result says that it is not checked, until the front page has checked it',
  {
    address: 'challenges/index.html',
    script: controlChecker,
    saved: {
      '01-roles': solutionText(chapterNamed('01-roles')),
      '02-terms': 'throw new Error("while loading");',
    },
  },
  async (t, _, page, { address }) => {
    const readMarks = async (list: string) =>
      (await page.locator(`${list} .progress`).allTextContents()).slice(0, 3);
    t.deepEqual(await readMarks('#chapters'), [' ✎ not checked yet', ' ✎ not checked yet', '']);

    await page.goto(`${address}index.html`);
    const unchecked = page.locator('.cards .progress', { hasText: 'not checked' });
    await unchecked.first().waitFor({ state: 'detached', timeout: 300_000 });

    t.deepEqual(await readMarks('.cards'), [' ✓ solved', ' ✎ started', '']);
  },
);
