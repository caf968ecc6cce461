// Controls come and go as a reader steps through an interactive run (`live`). These tests press
// keys in a real browser, and check that the focus never falls out of the run.

import type { Page } from 'playwright-core';
import { challengePage } from '../../../../../lib/chapter/files.ts';
import { pressButton, readShownStep, sliderOf, stay, tabTo, visit } from '../in-browser.ts';

const votingRun = 'chapters/03-voting/index.html#run=one-vote-a-term&step=0';

/** Names the control with the focus, or returns `outside` if no run has it. */
const readFocus = (page: Page) =>
  page.evaluate(() => {
    const control = document.querySelector('.live :focus');
    return control ? (control.ariaLabel ?? control.textContent) : 'outside';
  });

visit(
  'the arrow key leads through a whole figure, even from an answer or a message that disappears',
  votingRun,
  async (t, _, page) => {
    const live = page.locator('.live', { hasText: /step \d+ of/ });
    const lastStep = Number(await sliderOf(live).getAttribute('max'));
    const answers = live.getByRole('group', { name: 'Your answer' }).getByRole('button');
    const messages = live.locator('.target:not(.node)');
    const focusAfterAnswers = new Set();
    const focusAfterMessages = new Set();
    await live.locator('.main').focus();

    // A step with a question takes two presses.
    for (let press = 0; press < 2 * lastStep; press++) {
      if ((await readShownStep(live)) === lastStep) break;
      const isAsking = (await answers.count()) > 0;
      const [control] = await (isAsking ? answers : messages).elementHandles();
      await control?.focus();

      await page.keyboard.press('ArrowRight');

      const isGone = await control?.evaluate((element) => !element.isConnected);
      if (isGone) (isAsking ? focusAfterAnswers : focusAfterMessages).add(await readFocus(page));
    }

    t.equal(await readShownStep(live), lastStep);
    t.ok(focusAfterAnswers.has('Next'), 'the focus goes from an answer to the main button');
    t.notOk(focusAfterAnswers.has('outside'));
    t.deepEqual([...focusAfterMessages], ['A'], 'it goes from a message to the first node');
  },
);

// The figure is at its end.
stay('the last Undo, and closing the details, lead to Next', async (t, _, page) => {
  const live = page.locator('.live', { hasText: /step \d+ of/ });
  await pressButton(live, 'Again');

  // Open the menu of node A, and make its first move.
  await live.locator('[data-target=A]').press('Enter');
  await page.keyboard.press('Enter');

  await tabTo(page, 'Undo');
  await page.keyboard.press('Enter');
  t.equal(await readFocus(page), 'Next');

  await page.keyboard.press('w');
  await live.locator('.details').getByRole('button').first().press('w');
  t.equal(await live.locator('.details').count(), 0);
  t.equal(await readFocus(page), 'Next');
});

// This test needs only the open figure.
stay('a focus that the reader has clicked away is left alone', async (t, _, page) => {
  const live = page.locator('.live', { hasText: /step \d+ of/ });
  await live.locator('.main').focus();

  await live.locator('.name strong').click();
  await live.locator('.main').dispatchEvent('click');

  t.equal(await readFocus(page), 'outside');
});

visit(
  'a challenge keeps the focus when the reader goes back from a lost game',
  `${challengePage('figure-8')}#moves=timeout+A%2Ctalk+A+B+C%2Ctimeout+E`,
  async (t, live, page) => {
    const goBack = live.getByRole('button', { name: 'Go back to before move' });

    await goBack.press('Enter');

    t.equal(await goBack.count(), 0);
    t.notEqual(await readFocus(page), 'outside');
  },
);

visit(
  'the playground keeps the focus when the focused message disappears',
  'playground.html',
  async (t, _, page) => {
    const message = page.locator('.target:not(.node)').first();
    const stepForward = page.getByRole('button', { name: 'One step forward' });
    while ((await message.count()) === 0) await stepForward.press('Enter');
    await message.focus();

    // Unlike a real click, this event leaves the focus where it is.
    await page.getByRole('button', { name: 'Start over' }).dispatchEvent('click');

    t.equal(await message.count(), 0);
    t.equal(await readFocus(page), 'A');
  },
);
