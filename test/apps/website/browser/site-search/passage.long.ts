// A result of the website's search leads to the passage (such as a paragraph or a list item) that
// matched, even if that is in a closed fold (a <details> element).

import { waitForFigures, listOutOfSight, screens, visit } from '../in-browser.ts';

const lesson = 'chapters/09-clients/index.html';
const [, phone] = screens;

visit(
  'choosing a result that is in a fold opens the fold, and scrolls to the passage',
  lesson,
  async (t, _, page, { address }) => {
    // The query is the whole text of the last list item in the lesson's folds.
    const passage = page.locator('main details li').last();
    const query = await passage.textContent();

    async function searchAndAssertPassageIsShown(situation: string) {
      await page.getByRole('searchbox').fill(query);
      const firstResult = page.locator('search a').first();
      t.match(await firstResult.textContent(), /Chapter 9: Clients/);

      await firstResult.click();
      await passage.waitFor();
      // Interactive figures replace the pictures above the passage, and must not push it away.
      await waitForFigures(page);
      t.deepEqual(await listOutOfSight(passage), [], situation);
    }

    t.notOk(await passage.isVisible(), 'the fold is closed at first');
    await searchAndAssertPassageIsShown('on the same page');

    // The result must work again, although the page's address already names the passage.
    await passage.evaluate((element) => {
      element.closest('details').open = false;
      scrollTo(0, 0);
    });
    await searchAndAssertPassageIsShown('a second time');

    await page.setViewportSize(phone);
    await page.goto(`${address}index.html`);
    await searchAndAssertPassageIsShown('from the front page, on a phone');
  },
);
