// A lesson and the page of a single run can be read on paper. There, a still picture (a "still")
// takes the place of each interactive run. A "fold" is a <details> element, such as an answer.

import { stay, visit } from './in-browser.ts';

/** In pixels and within the margins, A4 is this wide, and Letter this high. */
const paper = { width: 680, height: 942 };

/** Lists the code blocks, paragraphs, and tables that are too wide, or have too tall a picture. */
const listCutOffBlocks = (page) =>
  page.locator('main :is(pre, p, .table)').evaluateAll((blocks) =>
    blocks
      .filter((block) => {
        const isTooWide = block.scrollWidth > block.clientWidth + 3;
        const isTooTall = block.querySelector('img')?.height > innerHeight;
        return isTooWide || isTooTall;
      })
      .map((block) => block.outerHTML.slice(0, 100)),
  );

for (const address of [
  'traces/05-conflict-backoff/figure-8.html',
  'chapters/04-replication/index.html',
]) {
  visit(`${address} prints whole, with stills and no buttons`, address, async (t, _, page) => {
    const countVisible = (selector: string) => page.locator(`main ${selector}:visible`).count();
    t.ok(await countVisible('button'), 'the screen has buttons');
    t.equal(await countVisible('.still-caption'), 0, 'the screen has no captions of stills');

    await page.setViewportSize(paper);
    await page.emulateMedia({ media: 'print' });

    t.equal(await countVisible('button'), 0);
    t.equal(await countVisible('details[open]'), 0, 'answers stay folded');
    const borderWidths = await page
      .locator('main details')
      .evaluateAll((folds) => folds.map((fold) => getComputedStyle(fold).borderTopWidth));
    t.deepEqual([...new Set(borderWidths)], ['0px'], 'a closed fold has no box');

    // The HTML has all stills, before any script replaces them: <img src="…/figure-8.step-…
    const response = await fetch(page.url());
    const html = await response.text();
    const stillCount = html.match(/<img src="[^"]*\.step-/g).length;
    t.equal(await countVisible('img[src*=".step-"]'), stillCount, 'every still is printed');

    await page.evaluate(`document.querySelectorAll('details').forEach((each) => each.open = true)`);
    t.deepEqual(await listCutOffBlocks(page), [], 'nothing is cut off, even in open folds');

    // Later tests reuse this page.
    await page.emulateMedia({ media: null });
  });
}

// This inherits the lesson on replication.
stay(
  'a still is printed with its caption, unless that would give away the answer to a question',
  async (t, _, page) => {
    const stillOf = (run: string) => page.locator(`p:has(img[src*="/${run}.step-"])`).first();
    const readPrintedCaption = async (run: string) => (await stillOf(run).innerText()).trim();
    const runsWithQuestion = ['lost-after-commit', 'counting-copies', 'older-log'];

    await page.emulateMedia({ media: 'print' });

    const caption = await stillOf('one-entry').locator('img').getAttribute('alt');
    t.equal(await readPrintedCaption('one-entry'), caption);
    for (const run of runsWithQuestion) t.equal(await readPrintedCaption(run), '', run);
    const foldsWithCaption = page.locator('details', { hasText: caption });
    t.equal(await foldsWithCaption.count(), 0, 'no fold repeats the printed caption');

    // Later tests reuse this page.
    await page.emulateMedia({ media: null });
  },
);
