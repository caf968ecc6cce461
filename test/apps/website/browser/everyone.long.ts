// The notebook in a real browser, for readers who use only the keyboard, a screen reader, or no plan at all.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import type { Test } from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { formatTraceUnchecked } from '../../../../lib/trace/format.ts';
import { parseRunAddress } from '../../../../apps/website/browser/run/address.ts';
import { playLiveRun } from '../../../../apps/website/browser/run/live-run.ts';
import { isNightly } from '../../../tiers.ts';
import {
  smallPhone,
  openDetails,
  pressButton,
  roleOf,
  chooseFromShareMenu,
  tabTo,
  visit,
} from './in-browser.ts';

const lessonOf = (chapter: string) => `chapters/${chapter}/index.html`;

visit(
  'a reader steps, crashes a node, asks why, and switches off a rule, all by keyboard',
  `${lessonOf('03-voting')}#run=one-vote-a-term&step=0`,
  async (t, live, page) => {
    await tabTo(page, 'One step forward');
    await page.keyboard.press('Enter');
    await page.keyboard.press('ArrowRight');
    t.equal(await roleOf(live, 'B'), 'candidate');
    await page.keyboard.press('ArrowLeft');
    t.equal(await roleOf(live, 'B'), 'follower');
    await page.keyboard.press('w');
    await live.getByText('✓ is not the leader').waitFor();
    await tabTo(page, 'A, ', 'Shift+Tab');
    await page.keyboard.press('Enter');
    await tabTo(page, 'Crash');
    await page.keyboard.press('Enter');
    t.equal(await roleOf(live, 'A'), 'down');
    // The focus is back on the node, and its menu now begins with Restart.
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    t.equal(await roleOf(live, 'A'), 'follower');
    await tabTo(page, 'Undo');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    t.equal(await roleOf(live, 'A'), 'candidate');
    await tabTo(page, 'Rule start-election');
    await page.keyboard.press('Space');
    await live.getByRole('button', { name: 'Without start-election' }).waitFor();
  },
);

const clicks = isNightly ? 500 : 50;

/** Clicks, chooses, and types something random in a live run. */
const playAtRandom = (seed: number) => `(async () => {
  let state = ${seed};
  const below = (end) => {
    state = (state * 48271) % 2147483647;
    return state % end;
  };
  const live = document.querySelector('.live');
  const send = (target, event) => target.dispatchEvent(event);
  for (let count = 0; count < ${clicks}; count++) {
    const controls = [
      ...live.querySelectorAll('button, summary, select, input:not([type=file])'),
    ].filter((each) => !/^(Save|Copy (a link|the embed)|Download|Find)/.test(each.textContent));
    const one = controls[below(controls.length)];
    if (below(4) === 0) {
      const key = ['ArrowLeft', 'ArrowRight', 'ArrowRight', 'w', 'Escape'][below(5)];
      send(one, new KeyboardEvent('keydown', { key, bubbles: true }));
    } else if (one.matches('select')) {
      one.selectedIndex = below(one.options.length);
      send(one, new Event('change', { bubbles: true }));
    } else if (one.matches('[type=range]')) {
      one.value = below(Number(one.max) + 1);
      send(one, new Event('input', { bubbles: true }));
    } else send(one, new MouseEvent('click', { bubbles: true, cancelable: true }));
    await new Promise((resolve) => setTimeout(resolve));
  }
  // A run that still plays would go on between sharing and saving it.
  for (const name of ['Pause', 'Exit'])
    [...live.querySelectorAll('button')].find((each) => each.textContent === name)?.click();
  live.querySelector('.share [aria-expanded=true]')?.click();
})()`;

/** Saves the run, and replays its address in Node. */
async function isReplayed(t: Test, live: Locator, page: Page, name: string): Promise<void> {
  await openDetails(live);
  await chooseFromShareMenu(live);
  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    pressButton(live, 'Save this run'),
  ]);
  const address = new URL(page.url()).hash.slice(1);
  // A lesson may begin with a figure of the chapter before it.
  const owner = new URLSearchParams(address).get('from') ?? name;
  const chapter = chapters.find((each) => each.name === owner);
  const place = chapter && parseRunAddress(address, chapter);
  const replayed = place && formatTraceUnchecked(playLiveRun(place.live).trace);
  t.ok(replayed === readFileSync(await saved.path(), 'utf8'), 'Node replays it to the same bytes');
}

for (let seed = 1; seed <= 10; seed += isNightly ? 1 : 3) {
  const { name = '' } = chapters[seed + 1] ?? {};
  visit(
    `a random reader of ${name} reaches only what the engine can`,
    { address: lessonOf(name), moves: true },
    async (t, live, page) => {
      await page.evaluate(playAtRandom(seed));
      await isReplayed(t, live, page, name);
    },
  );
}

/** Runs in the browser. */
function layoutOf(figure: Element) {
  const [picture, caption, controls] = ['.cluster', '.caption', 'footer'].map((part) =>
    figure.querySelector(part).getBoundingClientRect(),
  );
  const sizesPx = [...figure.querySelectorAll('*')].map(
    (each) =>
      parseFloat(getComputedStyle(each).fontSize) *
      (each instanceof SVGTextElement ? each.getScreenCTM().a : 1),
  );
  return {
    isApart: picture.bottom <= caption.top + 1 && caption.bottom <= controls.top + 1,
    isInSight: caption.top >= 50 && controls.bottom <= innerHeight + 1,
    // On a small phone, the slider may be off the screen.
    hasEssentials:
      figure.querySelector('.main').getBoundingClientRect().bottom <= innerHeight + 1 &&
      [...figure.querySelectorAll('.node')]
        .map((node) => node.getBoundingClientRect())
        .every(({ top, bottom }) => top >= -1 && bottom <= caption.top + 1),
    smallestPx: Math.min(...sizesPx),
  };
}

visit(
  'in any window, the controls cover nothing, and a reader who presses Next can read what happened',
  lessonOf('11-membership'),
  async (t, _, page) => {
    const figure = page.locator('.live.figure').nth(1);
    const settled = async () => {
      for (let frame = 0; frame < 5; frame++)
        await page.evaluate('new Promise(requestAnimationFrame)');
      return figure.evaluate(layoutOf);
    };
    for (const [width, height] of [
      [1366, 768],
      [1024, 500],
      [390, 844],
      [844, 390],
      [320, 568],
    ]) {
      const size = `${width}×${height}`;
      await page.setViewportSize({ width, height });
      await settled();
      await figure.evaluate((each) =>
        scrollBy(0, each.getBoundingClientRect().top - innerHeight + 250),
      );
      t.ok(
        (await settled()).isApart,
        `${size}: nothing is covered while the end is below the fold`,
      );
      // Playwright's own click would scroll, too.
      await figure.locator('.main').dispatchEvent('click');
      const { isApart, isInSight, hasEssentials, smallestPx } = await settled();
      t.ok(
        isApart && (width < 500 ? hasEssentials : isInSight),
        `${size}: the caption and the controls are in sight`,
      );
      // This is one of the tallest pictures, which a small phone shrinks to show it with its caption.
      const leastPx = width <= smallPhone.width ? 6.5 : 9.8;
      if (width < 1000)
        t.ok(smallestPx >= leastPx, `${size}: the smallest text has ${smallestPx} px`);
    }
  },
);
