// A lesson and a walkthrough can be read on paper.

import { visit } from './in-browser.ts';

/** Within the margins, A4 is this wide, and Letter this high. */
const paper = { width: 680, height: 942 };

for (const address of [
  'chapters/05-conflict-backoff/index.html',
  'traces/05-conflict-backoff/figure-8.html',
]) {
  visit(`${address} prints whole, with stills and no buttons`, address, async (t, _, page) => {
    const count = (selector: string) => page.locator(`main ${selector}:visible`).count();
    t.ok(await count('button'), 'the screen has buttons');
    t.equal(await count('.still-caption'), 0);
    await page.setViewportSize(paper);
    await page.emulateMedia({ media: 'print' });
    t.equal(await count('button'), 0);
    t.equal(await count('details[open]'), 0, 'answers stay folded');
    const borders = await page
      .locator('main details')
      .evaluateAll((all) => all.map((each) => getComputedStyle(each).borderTopWidth));
    t.deepEqual([...new Set(borders)], ['0px'], 'a closed fold has no box');
    const html = await (await fetch(page.url())).text();
    t.equal(await count('img[src*=".step-"]'), html.match(/<img src="[^"]*\.step-/g).length);
    await page.evaluate(`document.querySelectorAll('details').forEach((each) => each.open = true)`);
    const cutOff = await page
      .locator('main :is(pre, p, .table)')
      .evaluateAll((all) =>
        all
          .filter(
            (each) =>
              each.scrollWidth > each.clientWidth + 3 ||
              each.querySelector('img')?.height > innerHeight,
          )
          .map((each) => each.outerHTML.slice(0, 100)),
      );
    t.deepEqual(cutOff, []);
    await page.emulateMedia({ media: null });
  });
}

visit(
  'a still is printed with its caption, unless that answers a question',
  'chapters/04-replication/index.html',
  async (t, _, page) => {
    await page.emulateMedia({ media: 'print' });
    const still = (run: string) => page.locator(`p:has(img[src*="/${run}.step-"])`).first();
    const caption = await still('one-entry').locator('img').getAttribute('alt');
    t.equal((await still('one-entry').innerText()).trim(), caption);
    for (const run of ['lost-after-commit', 'counting-copies', 'older-log'])
      t.equal((await still(run).innerText()).trim(), '', run);
    t.equal(await page.locator('details', { hasText: caption }).count(), 0, 'no fold repeats it');
    await page.emulateMedia({ media: null });
  },
);
