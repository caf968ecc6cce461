// A result of the search leads to its passage, even if that is in a fold.

import { waitForFigures, listOutOfSight, screens, visit } from '../in-browser.ts';

const lesson = 'chapters/09-clients/index.html';

visit(
  'a result in a fold opens it, and scrolls to the passage',
  lesson,
  async (t, _, page, { address }) => {
    const note = page.locator('main details li').last();
    const words = await note.textContent();
    const choose = async (how: string) => {
      await page.getByRole('searchbox').fill(words);
      const result = page.locator('search a').first();
      t.match(await result.textContent(), /Chapter 9: Clients/);
      await result.click();
      await note.waitFor();
      // The figures above the passage take the place of their pictures, and must not push it away.
      await waitForFigures(page);
      t.deepEqual(await listOutOfSight(note), [], how);
    };
    t.notOk(await note.isVisible(), 'the fold is closed at first');
    await choose('on the same page');
    await note.evaluate((each) => {
      each.closest('details').open = false;
      scrollTo(0, 0);
    });
    await choose('a second time');
    for (const [place, screen] of screens.entries()) {
      await page.setViewportSize(screen);
      await page.goto(address + ['index.html', 'about.html'][place]);
      await choose(`from another page, at ${screen.width}×${screen.height}`);
    }
  },
);
