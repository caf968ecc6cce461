// The search box of every page, by keyboard and mouse, in a real browser.

import { visit } from '../in-browser.ts';

visit(
  'Enter opens the first result, even if it is pressed while the search is loading',
  { address: 'about.html', hasOwnPage: true },
  async (t, _, page) => {
    const heldRequest = new Promise((resolve) => void page.route('**/search.json', resolve));
    await page.getByRole('searchbox').fill('snapshot');
    await page.getByText('Loading…').waitFor();

    await page.keyboard.press('Enter');
    await (await heldRequest).continue();

    await page.waitForURL((url) => !url.pathname.endsWith('about.html'));
    t.match(await page.locator('main').innerText(), /snapshot/i);
  },
);

visit(
  'the arrow keys move through the results, and a click elsewhere or Escape closes them',
  'about.html',
  async (t, _, page) => {
    const field = page.getByRole('searchbox');
    const results = page.locator('search a');
    const hasFocus = (control) => control.evaluate((element) => element.matches(':focus'));
    await field.fill('snapshot');
    await results.first().waitFor();

    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowUp']) {
      await page.keyboard.press(key);
    }
    t.ok(await hasFocus(results.nth(1)));

    await page.locator('h1').click({ position: { x: 5, y: 5 } });
    t.equal(await results.count(), 0);

    await field.click();
    await results.first().press('Escape');
    t.equal(await results.count(), 0);
    t.ok(await hasFocus(field));
  },
);
