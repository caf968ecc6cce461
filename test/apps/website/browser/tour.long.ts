// The tour in a real browser.

import { stops } from '../../../../chapters/tour/stops.ts';
import { smallestFontPx } from '../../../../lib/presentation/picture/shapes.ts';
import {
  findAccessibilityProblems,
  listOutOfSight,
  pressButton,
  roleOf,
  screens,
  smallPhone,
  tabTo,
  visit,
} from './in-browser.ts';

/** Runs in the browser. */
const covered = (live: HTMLElement) =>
  [...live.querySelectorAll('.picture text')]
    .filter(
      (each) =>
        each.getBoundingClientRect().bottom >
        live.querySelector('footer').getBoundingClientRect().top,
    )
    .map((each) => `${each.textContent} is covered`);

visit(
  'a reader who always takes the first choice finishes the tour on any screen, and sees the picture with its buttons',
  'index.html',
  async (t, live, page) => {
    const parts = ['.cluster', '.says', '.choices'].map((part) => live.locator(part));
    const faults = async () => [
      ...(await listOutOfSight(...parts)),
      ...(await live.evaluate(covered)),
    ];
    await page.locator('.hero .action.main').click();
    for (const screen of [screens[0], smallPhone]) {
      await page.setViewportSize(screen);
      await page.goto(page.url().replace(/#.*/, ''));
      for (const { name, steps } of stops) {
        await page.locator(`#${name} .live`).waitFor();
        for (const { task } of steps) {
          t.deepEqual(await faults(), [], name);
          if (task) await live.locator('.row button').first().click();
          while (/choosing|failed/.test(await live.getAttribute('data-state')))
            await pressButton(live, 'Show me');
          t.deepEqual(await faults(), [], name);
          await live.locator('.choices .main').click();
        }
      }
      await page.getByRole('link', { name: 'Try Figure 8' }).waitFor();
      t.equal(await page.evaluate('document.documentElement.scrollWidth'), screen.width);
    }
  },
);

visit('the labels of the tour can be read on a small phone', 'tour.html', async (t, _, page) => {
  await page.setViewportSize({ width: 360, height: 740 });
  for (const { name } of stops) {
    await page.goto(page.url().replace(/#.*|$/, `#${name}`));
    await page.reload();
    const zoom = await page.locator(`#${name} .picture`).evaluate((svg) => svg.getScreenCTM().a);
    t.ok(zoom * smallestFontPx > 9.8, name);
  }
});

visit(
  'each anchor of the tour opens its stop, without barriers',
  'tour.html',
  async (t, _, page) => {
    const released = 'why election majority commit cut-off heal restriction dare next'.split(' ');
    for (const anchor of [...released, 'challenge']) {
      await page.goto(page.url().replace(/#.*|$/, `#${anchor}`));
      await page.reload();
      t.ok(await page.locator(`#${anchor}`).isVisible(), anchor);
      t.equal(await page.locator('main > section:visible').count(), 1);
      t.deepEqual(await findAccessibilityProblems(page), [], anchor);
    }
  },
);

visit(
  'the tour is played by keyboard or in the picture, and moves between clicks unless the reader wants less motion',
  { address: 'tour.html#election', moves: true },
  async (t, live, page) => {
    await live.locator('.picture').getByText('heartbeat').first().waitFor();
    await tabTo(page, 'Crash B');
    await page.keyboard.press('Enter');
    await live.locator('button:focus', { hasText: 'Try again' }).waitFor();
    await page.keyboard.press('Enter');
    await live.locator('.row button:focus').waitFor();
    await live.locator('.node[data-target="A"]').click();
    await live.getByText('and took over').waitFor();
    t.equal(await roleOf(live, 'B'), 'leader');
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.reload();
    const before = await live.locator('.picture').innerHTML();
    await page.waitForTimeout(500);
    t.equal(await live.locator('.picture').innerHTML(), before);
  },
);

visit(
  'a menu closes when the reader presses a button outside of the picture',
  'tour.html#election',
  async (t, live) => {
    for (const name of ['Show me', 'Continue']) await pressButton(live, name);
    await live.locator('.node[data-target="A"]').click();
    t.equal(await live.locator('.menu').count(), 1);
    await pressButton(live, 'Show me');
    t.equal(await live.locator('.menu').count(), 0);
  },
);

visit(
  'the stop about who may lead ends by drawing its two majorities',
  'tour.html#restriction',
  async (t, live) => {
    for (const name of ['Show me', 'Continue', 'Show me', 'Continue', 'Continue'])
      await pressButton(live, name);
    t.match(
      await live.locator('.part.overlap').textContent(),
      /stored Ann’s write.*elected B.*No: B.* in both/,
    );
  },
);

visit('the card of a chapter cuts no text of its picture', 'index.html', async (t, _, page) => {
  const cut = await page.locator('.cover img').evaluateAll(async (images) => {
    const found = [];
    for (const image of images) {
      const { left, width } = image.getBoundingClientRect();
      const room = image.parentElement.getBoundingClientRect();
      const svg = new DOMParser().parseFromString(
        await (await fetch(image.src)).text(),
        'image/svg+xml',
      ).documentElement;
      svg.style.cssText = `position: fixed; left: ${left}px; top: 0; width: ${width}px; height: auto`;
      document.body.append(svg);
      for (const text of svg.querySelectorAll('text')) {
        const box = text.getBoundingClientRect();
        if ([room.left, room.right].some((edge) => box.left + 1 < edge && edge < box.right - 1))
          found.push(`${image.src}: ${text.textContent}`);
      }
      svg.remove();
    }
    return found;
  });
  t.deepEqual(cut, []);
});
