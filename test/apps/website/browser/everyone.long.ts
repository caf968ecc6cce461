// The figures of the lessons (interactive runs of a cluster) must work for every reader: one who
// uses only the keyboard, one who clicks at random, and one with a small window. These tests use a
// real browser. `live` is the page's first figure, and `moves: true` turns animations on.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import type { Test } from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { formatTraceUnchecked } from '../../../../lib/trace/format.ts';
import { parseRunAddress } from '../../../../apps/website/browser/run/address.ts';
import { playLiveRun } from '../../../../apps/website/browser/run/live-run.ts';
import { isNightly } from '../../../tiers.ts';
import { smallPhone, openDetails, pressButton, roleOf, tabTo, visit } from './in-browser.ts';
import { copyLink } from './lecture/copy-link.ts';

const lessonOf = (chapter: string) => `chapters/${chapter}/index.html`;

visit(
  'a reader steps, asks why, crashes a node, and switches off a rule, all by keyboard',
  `${lessonOf('03-voting')}#run=one-vote-a-term&step=0`,
  async (t, live, page) => {
    // A becomes a candidate in step 1, and B in step 2. The arrow keys step, too.
    await tabTo(page, 'One step forward');
    await page.keyboard.press('Enter');
    await page.keyboard.press('ArrowRight');
    t.equal(await roleOf(live, 'B'), 'candidate');
    await page.keyboard.press('ArrowLeft');
    t.equal(await roleOf(live, 'B'), 'follower');

    // The key W asks why, which lists the conditions of the rule that has just run.
    await page.keyboard.press('w');
    await live.getByText('✓ is not the leader').waitFor();

    // Open the menu of node A, and crash it.
    await tabTo(page, 'A, ', 'Shift+Tab');
    await page.keyboard.press('Enter');
    await tabTo(page, 'Crash');
    await page.keyboard.press('Enter');
    t.equal(await roleOf(live, 'A'), 'down');

    // The focus is back on the node, and its menu now begins with Restart.
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    t.equal(await roleOf(live, 'A'), 'follower');

    // Undo both the restart and the crash.
    await tabTo(page, 'Undo');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    t.equal(await roleOf(live, 'A'), 'candidate');

    await tabTo(page, 'Rule start-election');
    await page.keyboard.press('Space');
    await live.getByRole('button', { name: 'Without start-election' }).waitFor();
  },
);

const actionCount = isNightly ? 500 : 50;

/**
 * Returns a script for the browser that clicks, chooses, and types at random in the first figure.
 * It avoids the buttons that save, copy, or search. At the end, it stops any playing and closes the
 * Share menu. `below(n)` draws a number under n, with the seeded generator MINSTD.
 */
const randomReaderScript = (seed: number) => `(async () => {
  let state = ${seed};
  const below = (end) => {
    state = (state * 48271) % 2147483647;
    return state % end;
  };
  const live = document.querySelector('.live');
  const send = (target, event) => target.dispatchEvent(event);
  for (let count = 0; count < ${actionCount}; count++) {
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

/** Asserts that the page saves the same run as Node computes from its link. */
async function assertReplaysInNode(t: Test, live: Locator, page: Page, lessonChapter: string) {
  await openDetails(live);
  const link = await copyLink(live);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    pressButton(live, 'Save this run'),
  ]);
  const savedTrace = readFileSync(await download.path(), 'utf8');

  // A lesson may begin with a figure of the chapter before it, which the address names in `from`.
  const address = new URL(link).hash.slice(1);
  const chapterName = new URLSearchParams(address).get('from') ?? lessonChapter;
  const chapter = chapters.find(({ name }) => name === chapterName);
  const position = chapter && parseRunAddress(address, chapter);
  const replayedTrace = position && formatTraceUnchecked(playLiveRun(position.live).trace);

  t.ok(replayedTrace === savedTrace, 'Node replays it to the same bytes');
}

// Each seed has its own lesson: all from chapter 3 to 12 at night, and two of them otherwise.
for (let seed = 1; seed <= 10; seed += isNightly ? 1 : 6) {
  const { name } = chapters[seed + 1];
  visit(
    `after random clicks in ${name}, Node can replay the run from its address`,
    { address: lessonOf(name), moves: true },
    async (t, live, page) => {
      await page.evaluate(randomReaderScript(seed));

      await assertReplaysInNode(t, live, page, name);
    },
  );
}

/** Runs in the browser. The comparisons allow 1 px for rounding. */
function measureLayout(figure: Element) {
  const [picture, caption, controls] = ['.cluster', '.caption', 'footer'].map((part) =>
    figure.querySelector(part).getBoundingClientRect(),
  );
  const mainButton = figure.querySelector('.main').getBoundingClientRect();
  const nodes = [...figure.querySelectorAll('.node')].map((node) => node.getBoundingClientRect());
  const topBarPx = 50;

  // Text in the SVG is scaled along with the picture.
  const fontSizesPx = [...figure.querySelectorAll('*')].map((element) => {
    const scale = element instanceof SVGTextElement ? element.getScreenCTM().a : 1;
    return parseFloat(getComputedStyle(element).fontSize) * scale;
  });

  return {
    hasNoOverlap: picture.bottom <= caption.top + 1 && caption.bottom <= controls.top + 1,
    showsCaptionAndControls: caption.top >= topBarPx && controls.bottom <= innerHeight + 1,
    showsNodesAndMainButton:
      mainButton.bottom <= innerHeight + 1 &&
      nodes.every(({ top, bottom }) => top >= -1 && bottom <= caption.top + 1),
    smallestFontPx: Math.min(...fontSizesPx),
  };
}

const windowSizes = [
  { width: 1366, height: 768 }, // a laptop
  { width: 1024, height: 500 }, // a low window
  { width: 390, height: 844 }, // a phone
  { width: 844, height: 390 }, // the same phone, turned sideways
  { width: 320, height: 568 }, // a very small phone
];

visit(
  'in any window, the controls cover nothing, and a reader who presses Next can read what happened',
  lessonOf('11-membership'),
  async (t, _, page) => {
    // The lesson's second figure has one of the tallest pictures.
    const figure = page.locator('.live.figure').nth(1);
    async function waitForLayout() {
      for (let frame = 0; frame < 5; frame++) {
        await page.evaluate('new Promise(requestAnimationFrame)');
      }
    }

    for (const { width, height } of windowSizes) {
      const size = `${width}×${height}`;
      await page.setViewportSize({ width, height });
      await waitForLayout();

      // Scroll until only the top 250 px of the figure are on the screen.
      await figure.evaluate((element) =>
        scrollBy(0, element.getBoundingClientRect().top - innerHeight + 250),
      );
      await waitForLayout();
      const before = await figure.evaluate(measureLayout);
      t.ok(before.hasNoOverlap, `${size}: nothing is covered while the end is below the fold`);

      // Press Next. The page must scroll by itself, so avoid Playwright's click, which scrolls.
      await figure.locator('.main').dispatchEvent('click');
      await waitForLayout();
      const after = await figure.evaluate(measureLayout);

      // On an upright phone, the slider may be off the screen.
      const isUsable = width < 500 ? after.showsNodesAndMainButton : after.showsCaptionAndControls;
      t.ok(after.hasNoOverlap && isUsable, `${size}: the caption and the controls are in sight`);

      // On phones, text must stay legible. A small one shrinks the picture to fit the caption in.
      if (width < 1000) {
        const minFontPx = width <= smallPhone.width ? 6.5 : 9.8;
        const { smallestFontPx } = after;
        t.ok(smallestFontPx >= minFontPx, `${size}: the smallest text has ${smallestFontPx} px`);
      }
    }
  },
);
