// The pages that are only read, in a real browser: one of each kind that the website builds. The
// interactive kinds, such as lessons and challenges, have tests of their own.

import { findAccessibilityProblems, screens, stay, visit } from './in-browser.ts';

const [, phone] = screens;

const pageByKind = {
  "a chapter's list of runs": 'traces/01-roles/index.html',
  "a chapter's rules": 'traces/01-roles/protocol.html',
  "a chapter's changes": 'traces/02-terms/raft-diff.html',
  'the harm of a mistake': 'traces/harm/terms-never-decrease.html',
  'a run of etcd': 'traces/etcd/uncapped-heartbeat.html',
  "the capstone's lesson": 'chapters/capstone/index.html',
  'a file of code': 'chapters/01-roles/roles.ts.html',
  'a page of the manual': 'docs/install.html',
};

visit(
  'each kind of page opens with its title and the search, and fits on a phone',
  'about:blank',
  async (t, _, page, { address }) => {
    await page.setViewportSize(phone);

    for (const [kind, path] of Object.entries(pageByKind)) {
      await page.goto(address + path);

      t.ok(await page.locator('main h1').isVisible(), `${kind} has a title`);
      t.equal(await page.locator('#search input').count(), 1, `${kind} has the search`);
      t.equal(await page.evaluate('document.documentElement.scrollWidth'), phone.width, kind);
    }
  },
);

// The page of the manual is open, and nothing has the focus.
stay(
  'the first Tab shows “Skip to the content” over the top bar of an accessible page',
  async (t, _, page) => {
    await page.keyboard.press('Tab');

    const textOnTop = await page.locator(':focus').evaluate((link) => {
      const { x, y, width, height } = link.getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2).textContent;
    });
    t.equal(textOnTop, 'Skip to the content');
    t.deepEqual(await findAccessibilityProblems(page), []);
  },
);
