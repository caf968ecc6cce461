// The overview, a page that sums up Raft, has one figure (an interactive run of a cluster). These
// tests open it in a real browser.

import { waitForFigures, sliderOf, readShownStep, visit } from '../in-browser.ts';

const overview = 'chapters/overview/index.html';

visit(
  "at the end of the overview's figure, C's log has the entry x=1",
  overview,
  async (t, _, page) => {
    await waitForFigures(page);
    const figure = page.locator('.live');

    await sliderOf(figure).press('End');
    await figure.getByText('Now all three logs have it').first().waitFor();

    t.match(await figure.ariaSnapshot(), /Log of C: x=1/);
  },
);

visit(
  "a link to the overview's former figure opens that run, with its chapter's rules",
  // The overview has another figure now, but readers may have shared this address.
  `${overview}#run=lost-after-commit&step=3&from=04-replication&rules=7`,
  async (t, _, page) => {
    const figure = page.locator('.live', { hasText: 'The leader crashes after it commits' });

    t.equal(await readShownStep(figure), 3);
    t.match(await figure.innerText(), /with chapter 4’s rules/);
  },
);
