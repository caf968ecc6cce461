// Chapter 9's figure of linearizability, in a real browser. It shows two histories. Each operation
// is a bar from its request to its answer, with a dot (a slider) for the instant at which it takes
// effect. The reader moves the dots, and a status says whether their order explains every read.

import { pathToFileURL } from 'node:url';
import { findAccessibilityProblems, listOutOfSight, visit } from '../in-browser.ts';

const lesson = 'chapters/09-clients/index.html';

const readStatus = (history) => history.getByRole('status').innerText();

async function pressKeys(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

visit(
  'moving the dots solves the history with overlapping reads, and shows why the stale read fails',
  lesson,
  async (t, _, page, { folder }) => {
    await page.setViewportSize({ width: 360, height: 740 });
    // The dots, in Tab order: Ann sets x to 1, Ben sets x to 2, Cleo reads 2, Ann reads 1.
    const overlap = page.getByRole('group', { name: 'Two reads overlap a write' });
    // The dots, in Tab order: Ann sets x to 1, Ben sets x to 2, Ann reads 1.
    const stale = page.getByRole('group', { name: 'The stale read' });

    // "Cleo reads 2, but x is 1 at that instant. Ann reads 1, but x is 2 at that instant.
    // Can you move the dots so that every read is explained?"
    const atFirst = await readStatus(overlap);
    t.match(atFirst, /Cleo reads 2, but x is 1.*Ann reads 1, but x is 2.*Can you/s);

    // Cleo's read moves to the end of its bar, after Ben's write.
    await overlap.getByRole('slider', { name: 'Cleo reads 2' }).focus();
    await pressKeys(page, 'End');
    // The complaints now start with Ann: "Ann reads 1, but x is 2 at that instant. Can you move…"
    t.match(await readStatus(overlap), /\nAnn reads 1, but x is 2.*Can you/s);

    // Ann's read moves to near the start of its bar, before Ben's write.
    await pressKeys(page, 'Tab', 'Home', 'ArrowRight');
    const solved = await readStatus(overlap);
    t.match(solved, /then Ann reads 1, then Ben sets x to 2, then Cleo reads 2/);
    // "This order explains every answer. This history is linearizable."
    t.match(solved, /explains every answer.*is linearizable/s);

    // In the second history, Ben's write moves a little.
    await pressKeys(page, 'Tab', 'Tab', 'ArrowRight');
    t.match(await readStatus(stale), /Can you move the dots/, 'the reason is not given yet');

    // Ben's write moves as late, and Ann's read as early, as they can.
    await pressKeys(page, 'End', 'Tab', 'Home');
    // "Ann reads 1, but x is 2 at that instant. No placement works."
    t.match(await readStatus(stale), /Ann reads 1, but x is 2.*No placement works/s);

    // The history fits on this narrow screen, and is accessible.
    await stale.evaluate((element) => element.scrollIntoView());
    const dots = await stale.getByRole('slider').all();
    t.deepEqual(await listOutOfSight(stale, ...dots), []);
    t.deepEqual(await findAccessibilityProblems(page, "'.instants'"), []);

    await page.reload();
    const lateWrite = stale.getByRole('slider').nth(1);
    t.equal(
      await lateWrite.inputValue(),
      await lateWrite.getAttribute('max'),
      'the dots survive a reload',
    );

    // In the lesson opened from a file, the mouse drags Ann's read to the start of its bar.
    await page.goto(`${pathToFileURL(folder).href}/${lesson}`);
    await stale.evaluate((element) => element.scrollIntoView());
    const { x, y, width, height } = await stale.locator('circle.unexplained').boundingBox();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x - 100, y, { steps: 5 });
    await page.mouse.up();
    t.match(await readStatus(stale), /No placement works/, 'a dot can be dragged');
  },
);
