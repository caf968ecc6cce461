// Chapter 9's figure of linearizability, in a real browser.

import { pathToFileURL } from 'node:url';
import { findAccessibilityProblems, listOutOfSight, visit } from '../in-browser.ts';

const lesson = 'chapters/09-clients/index.html';

visit(
  'with the keyboard, a reader explains reads that overlap a write, and learns why a stale read has no explanation',
  lesson,
  async (t, _, page, { folder }) => {
    await page.setViewportSize({ width: 360, height: 740 });
    const [overlap, stale] = ['Two reads overlap a write', 'The stale read'].map((name) =>
      page.getByRole('group', { name }),
    );
    const said = (history) => history.getByRole('status').innerText();
    async function type(...keys) {
      for (const key of keys) await page.keyboard.press(key);
    }
    t.match(await said(overlap), /Cleo reads 2, but x is 1.*Ann reads 1, but x is 2.*Can you/s);
    await overlap.getByRole('slider', { name: 'Cleo reads 2' }).focus();
    await type('End');
    t.match(await said(overlap), /\nAnn reads 1, but x is 2.*Can you/s);
    await type('Tab', 'Home', 'ArrowRight');
    t.match(await said(overlap), /then Ann reads 1, then Ben sets x to 2, then Cleo reads 2/);
    t.match(await said(overlap), /explains every answer.*is linearizable/s);

    await type('Tab', 'Tab', 'ArrowRight');
    t.match(await said(stale), /Can you/, 'the reason waits until the reader has tried');
    await type('End', 'Tab', 'Home');
    t.match(await said(stale), /Ann reads 1, but x is 2.*No placement works/s);
    await stale.evaluate((element) => element.scrollIntoView());
    t.deepEqual(await listOutOfSight(stale, ...(await stale.getByRole('slider').all())), []);
    t.deepEqual(await findAccessibilityProblems(page, "'.instants'"), []);

    await page.goto(`${pathToFileURL(folder).href}/${lesson}`);
    await stale.evaluate((element) => element.scrollIntoView());
    const { x, y, width, height } = await stale.locator('circle.unexplained').boundingBox();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x - 100, y, { steps: 5 });
    await page.mouse.up();
    t.match(await said(stale), /No placement works/, 'a dot can be dragged, also from a disk');
  },
);
