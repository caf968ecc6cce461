// The tour for beginners, in a real browser. It shows one "stop" at a time, each with its own
// anchor. A stop has steps, some of which give the reader a task with a row of choices.
// `visit` opens a page for a test, and `live` is the first interactive picture in it.

import { stops } from '../../../../chapters/tour/stops.ts';
import { smallestFontPx } from '../../../../lib/presentation/picture/shapes.ts';
import {
  findAccessibilityProblems,
  listOutOfSight,
  pressButton,
  screens,
  smallPhone,
  visit,
} from './in-browser.ts';

const [laptop] = screens;

/** Runs in the browser. Lists the picture's texts that reach below the top of the footer. */
function listCoveredTexts(live: HTMLElement) {
  const footerTop = live.querySelector('footer').getBoundingClientRect().top;
  return [...live.querySelectorAll('.picture text')]
    .filter((text) => text.getBoundingClientRect().bottom > footerTop)
    .map((text) => `${text.textContent} is covered`);
}

/** Loads the page afresh at this anchor. A change of the anchor alone would not load it. */
async function loadAtAnchor(page, anchor: string) {
  const [address] = page.url().split('#');
  await page.goto(`${address}#${anchor}`);
  await page.reload();
}

visit(
  'a reader who always takes the first choice finishes the tour on any screen, and sees the picture with its buttons',
  'index.html',
  async (t, live, page) => {
    const parts = ['.cluster', '.says', '.choices'].map((selector) => live.locator(selector));
    const listHiddenParts = async () => [
      ...(await listOutOfSight(...parts)),
      ...(await live.evaluate(listCoveredTexts)),
    ];
    const isTaskUnsolved = async () =>
      ['choosing', 'failed'].includes(await live.getAttribute('data-state'));
    // The front page's main button leads to the tour.
    await page.locator('.hero .action.main').click();

    for (const screen of [laptop, smallPhone]) {
      await page.setViewportSize(screen);
      const [startOfTour] = page.url().split('#');
      await page.goto(startOfTour);

      for (const { name, steps } of stops) {
        await page.locator(`#${name} .live`).waitFor();
        for (const { task } of steps) {
          t.deepEqual(await listHiddenParts(), [], `${name}, as a step begins`);

          if (task) await live.locator('.row button').first().click();
          while (await isTaskUnsolved()) await pressButton(live, 'Show me');
          t.deepEqual(await listHiddenParts(), [], `${name}, as a step ends`);

          await live.locator('.choices .main').click();
        }
      }

      // This link comes after the last stop.
      await page.getByRole('link', { name: 'Try Figure 8' }).waitFor();
      const pageWidth = await page.evaluate('document.documentElement.scrollWidth');
      t.equal(pageWidth, screen.width, 'the page does not scroll sideways');
    }
  },
);

visit(
  "on a small phone, the tour's smallest labels still have about 10 pixels",
  'tour.html',
  async (t, _, page) => {
    await page.setViewportSize({ width: 360, height: 740 });

    for (const { name } of stops) {
      await loadAtAnchor(page, name);

      const scale = await page.locator(`#${name} .picture`).evaluate((svg) => svg.getScreenCTM().a);
      t.ok(scale * smallestFontPx > 9.8, name);
    }
  },
);

visit(
  'each anchor of the tour shows only its own section, which has no accessibility problems',
  'tour.html',
  async (t, _, page) => {
    // Other sites may link to these, so the list is fixed, and not derived from `stops`.
    const released = 'why election majority commit cut-off heal restriction dare next'.split(' ');

    for (const anchor of [...released, 'challenge']) {
      await loadAtAnchor(page, anchor);

      t.ok(await page.locator(`#${anchor}`).isVisible(), anchor);
      t.equal(await page.locator('main > section:visible').count(), 1);
      t.deepEqual(await findAccessibilityProblems(page), [], anchor);
    }
  },
);

visit(
  'the stop about who may lead ends by drawing its two majorities',
  'tour.html#restriction',
  async (t, live) => {
    for (const name of ['Show me', 'Continue', 'Show me', 'Continue', 'Continue']) {
      await pressButton(live, name);
    }

    // "…stored Ann’s writeABCDEelected BABCDENo: B and C are in both"
    const drawing = await live.locator('.part.overlap').textContent();
    t.match(drawing, /stored Ann’s write.*elected B.*No: B.* in both/);
  },
);

/** Runs in the browser. Lists the images' texts that the left or right edge of their card cuts. */
async function listCutTexts(images) {
  const cutTexts = [];
  for (const image of images) {
    const { left, width } = image.getBoundingClientRect();
    const card = image.parentElement.getBoundingClientRect();

    // Nothing inside an <img> can be measured, so an inline copy gets the same left edge and width.
    const source = await (await fetch(image.src)).text();
    const svg = new DOMParser().parseFromString(source, 'image/svg+xml').documentElement;
    svg.style.cssText = `position: fixed; left: ${left}px; top: 0; width: ${width}px; height: auto`;
    document.body.append(svg);

    for (const text of svg.querySelectorAll('text')) {
      const box = text.getBoundingClientRect();
      const isCut = [card.left, card.right].some(
        (edge) => box.left + 1 < edge && edge < box.right - 1,
      );
      if (isCut) cutTexts.push(`${image.src}: ${text.textContent}`);
    }
    svg.remove();
  }
  return cutTexts;
}

visit(
  "on the front page, the edge of a chapter's card cuts through no text of its picture",
  'index.html',
  async (t, _, page) => {
    const cutTexts = await page.locator('.cover img').evaluateAll(listCutTexts);

    t.deepEqual(cutTexts, []);
  },
);
