// The live figure of the overview.

import { waitForFigures, sliderOf, readShownStep, visit } from '../in-browser.ts';

const overview = 'chapters/overview/index.html';

visit("the overview's figure ends with x=1 on C", overview, async (t, _, page) => {
  await waitForFigures(page);
  const live = page.locator('.live');
  await sliderOf(live).press('End');
  await live.getByText('Now all three logs have it').first().waitFor();
  await page.waitForTimeout(1500);

  t.match(await live.ariaSnapshot(), /Log of C: x=1/);
});

visit(
  "a link to the overview's former figure opens that run, with its chapter's rules",
  `${overview}#run=lost-after-commit&step=3&from=04-replication&rules=7`,
  async (t, _, page) => {
    const live = page.locator('.live', { hasText: 'The leader crashes after it commits' });
    t.equal(await readShownStep(live), 3);
    t.match(await live.innerText(), /chapter 4’s rules/);
  },
);
