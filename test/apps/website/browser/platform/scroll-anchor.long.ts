// After a lesson has loaded, figures (interactive runs) replace its still pictures, which changes
// their heights. The reader must keep their place, even in a browser that doesn't make up for that
// with scroll anchoring, such as Safari.

import type { Page } from 'playwright-core';
import { waitForFigures, screens, stay, visit } from '../in-browser.ts';

const lesson = 'chapters/05-conflict-backoff/index.html';
const [, phone] = screens;

/** Measures the distance from the top of the screen, once the figures have found their sizes. */
const measureTopPx = (page: Page, selector: string) =>
  page.locator(selector).evaluate(async (element) => {
    for (let frame = 0; frame < 8; frame++) await new Promise(requestAnimationFrame);
    return element.getBoundingClientRect().top;
  });

visit(
  'without scroll anchoring, a link lands on its section, passage, or figure',
  { address: 'about:blank', hasOwnPage: true },
  async (t, _, page, { address }) => {
    await page.setViewportSize(phone);
    await page.addInitScript(`
      document.adoptedStyleSheets = [new CSSStyleSheet()];
      document.adoptedStyleSheets[0].replaceSync('* { overflow-anchor: none }');`);
    const cases = [
      { link: `${lesson}#what-is-still-broken`, target: ':target' },
      // A result of the search links to the passage that starts with "A lease would save".
      {
        link: 'chapters/13-database/index.html#reads&passage=Aleasewouldsave',
        target: '.found-passage',
      },
      { link: `${lesson}#run=figure-7&step=3`, target: '.live[aria-label^="Figure 7"]' },
    ];

    for (const { link, target } of cases) {
      await page.goto(address + link);
      await waitForFigures(page);

      // The target is at the top of the screen, or just below the navigation bar.
      const topPx = await measureTopPx(page, target);
      t.ok(topPx > -2 && topPx < 70, `${link} is at ${topPx} px`);
    }
  },
);

// This inherits the script that turns scroll anchoring off in every page.
stay('the text stays in place when the figures come late', async (t, _, page, { address }) => {
  await page.setViewportSize(phone);
  await page.goto('about:blank');
  const heading = '#what-is-still-broken';

  // The figures' script is held back until the rest has loaded, and the reader has scrolled the
  // heading to 100 px from the top.
  let topBeforePx = NaN;
  await page.route('**/notebook/notebook.js', async (route) => {
    await page.waitForFunction(
      `document.querySelector('#search input') && [...document.images].every((each) => each.complete)`,
    );
    const distancePx = (await measureTopPx(page, heading)) - 100;
    await page.evaluate(`scrollBy(0, ${distancePx})`);
    topBeforePx = await measureTopPx(page, heading);
    await route.continue();
  });

  await page.goto(address + lesson);
  await waitForFigures(page);

  const movedPx = (await measureTopPx(page, heading)) - topBeforePx;
  t.ok(Math.abs(movedPx) < 2, `the heading has moved by ${movedPx} px`);
});
