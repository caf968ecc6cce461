// The reader keeps their place in a browser without scroll anchoring, such as Safari.

import type { Page } from 'playwright-core';
import { waitForFigures, screens, stay, visit } from '../in-browser.ts';

const lesson = 'chapters/05-conflict-backoff/index.html';

/** After the few frames in which a figure finds its size. */
const topOf = (page: Page, selector: string) =>
  page.locator(selector).evaluate(async (place) => {
    for (let frame = 0; frame < 8; frame++) await new Promise(requestAnimationFrame);
    return place.getBoundingClientRect().top;
  });

visit(
  'without scroll anchoring, a link lands on its section, passage, or figure',
  { address: 'about:blank', hasOwnPage: true },
  async (t, _, page, { address }) => {
    await page.setViewportSize(screens[1]);
    await page.addInitScript(`
      document.adoptedStyleSheets = [new CSSStyleSheet()];
      document.adoptedStyleSheets[0].replaceSync('* { overflow-anchor: none }');`);
    for (const [link, place] of [
      [`${lesson}#what-is-still-broken`, ':target'],
      ['chapters/13-database/index.html#reads&passage=Aleasewouldsave', '.found-passage'],
      [`${lesson}#run=figure-8&step=3`, '.live[aria-label^="Figure 8"]'],
    ]) {
      await page.goto(address + link);
      await waitForFigures(page);
      const topPx = await topOf(page, place);
      t.ok(topPx > -2 && topPx < 70, `${link} is at ${topPx} px`);
    }
  },
);

stay('the text stays in place when the figures come late', async (t, _, page, { address }) => {
  await page.setViewportSize(screens[1]);
  await page.goto('about:blank');
  const heading = '#what-is-still-broken';
  let beforePx = NaN;
  await page.route('**/notebook/notebook.js', async (route) => {
    await page.waitForFunction(
      `document.querySelector('#search input') && [...document.images].every((each) => each.complete)`,
    );
    await page.evaluate(`scrollBy(0, ${(await topOf(page, heading)) - 100})`);
    beforePx = await topOf(page, heading);
    await route.continue();
  });
  await page.goto(address + lesson);
  await waitForFigures(page);
  const movedPx = (await topOf(page, heading)) - beforePx;
  t.ok(Math.abs(movedPx) < 2, `it has moved by ${movedPx} px`);
});
