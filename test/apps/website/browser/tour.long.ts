// The tour for beginners, in a real browser. It shows one "stop" at a time, each with its own
// anchor. A stop has steps, some of which give the reader a task with a row of choices. `live` is
// the stop's picture. tour.nightly.ts plays every stop on every screen.

import { stops } from '../../../../chapters/tour/stops.ts';
import {
  findAccessibilityProblems,
  pressButton,
  roleOf,
  stay,
  tabTo,
  visit,
} from './in-browser.ts';

visit(
  'the tour is played by keyboard or in the picture, and moves between clicks unless the reader wants less motion',
  { address: 'tour.html#election', moves: true },
  async (t, live, page) => {
    const picture = live.locator('.picture');
    // A heartbeat is sent before the reader has done anything.
    await picture.getByText('heartbeat').first().waitFor();

    // The reader makes a wrong choice by keyboard. The focus moves to Try again, and then back.
    await tabTo(page, 'Crash B');
    await page.keyboard.press('Enter');
    await live.locator('button:focus', { hasText: 'Try again' }).waitFor();
    await page.keyboard.press('Enter');
    await live.locator('.row button:focus').waitFor();

    // A click in the picture crashes the leader, A.
    await live.locator('.node[data-target="A"]').click();
    await live.getByText('and took over').waitFor();
    t.equal(await roleOf(live, 'B'), 'leader');

    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.reload();
    const before = await picture.innerHTML();
    await page.waitForTimeout(500);
    t.equal(await picture.innerHTML(), before, 'with reduced motion, the picture stands still');
  },
);

visit(
  'a menu closes when the reader presses a button outside of the picture',
  'tour.html#election',
  async (t, live) => {
    // In the stop's second step, a click on a node opens a menu.
    for (const name of ['Show me', 'Continue']) await pressButton(live, name);
    await live.locator('.node[data-target="A"]').click();
    t.equal(await live.locator('.menu').count(), 1);

    await pressButton(live, 'Show me');

    t.equal(await live.locator('.menu').count(), 0);
  },
);

// This test needs only the open tour.
stay('a double click on Continue goes on by one step', async (t, live, page) => {
  const { name, steps } = stops[0];
  const continueButton = live.getByRole('button', { name: 'Continue' });
  await page.locator(`.stops a[href="#${name}"]`).click();
  await page.locator(`#${name} .live`).waitFor();
  while (!(await continueButton.isVisible())) await pressButton(live, 'Show me');

  await continueButton.click();
  // This is the second half of a double click, on a button of the new step.
  await live.locator('.choices button').first().dispatchEvent('click', { detail: 2 });

  t.equal(await live.locator('.says').innerText(), steps[1].says.replaceAll('**', ''));
});

// The first stop is at its second step.
stay(
  'the last step of a stop leads to the next stop, which is accessible',
  async (t, live, page) => {
    const [first, second] = stops;

    for (const { task } of first.steps.slice(1)) {
      if (task) await pressButton(live, 'Show me');
      await live.locator('.choices .main').click();
    }

    await page.locator(`#${second.name} .live`).waitFor();
    t.equal(await page.locator('main > section:visible').count(), 1);
    t.deepEqual(await findAccessibilityProblems(page), []);
  },
);
