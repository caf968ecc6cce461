// Measures the notebook in a real browser, against what a reader should at most have to wait.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { chapter as voting } from '../../chapters/03-voting/chapter.ts';
import { countFrames, cpuClockOf, dragBack, runFor } from './playground.ts';
import { startBrowser } from '../browser.ts';
import { fillingOf } from '../../apps/grader/exercises.ts';
import { serve } from '../../apps/cli/notebook.ts';
import { buildSite } from '../../apps/website/html/site.ts';

const rounds = 9;
const longRunSteps = 5000;

/** Clicks something in the page, and returns the milliseconds until the page shows another step. */
const untilShown = (page: Page, click: string): Promise<number> =>
  page.evaluate(`new Promise((resolve) => {
    const live = document.querySelector('.live');
    const start = performance.now();
    const watch = new MutationObserver(() => {
      watch.disconnect();
      resolve(performance.now() - start);
    });
    watch.observe(live.querySelector('header .quiet'), { subtree: true, characterData: true });
    ${click}
  })`);

async function medianOf(measure: () => Promise<number>): Promise<number> {
  const all: number[] = [];
  for (let round = 0; round < rounds; round++) all.push(await measure());
  return all.sort((a, b) => a - b)[(rounds - 1) / 2] ?? NaN;
}

const say = (what: string, found: number, most: number, unit: string) =>
  console.log(
    `  ${what.padEnd(48)} ${found.toFixed(found < 10 ? 1 : 0)} ${unit} (at most ${most})`,
  );

export async function benchNotebook(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-notebook-bench-'));
  const begun = performance.now();
  await buildSite(folder);
  const built = (performance.now() - begun) / 1000;
  const server = await serve(folder);
  const browser = await startBrowser();
  console.log(`\nThe notebook in Chromium ${browser.version()}, median of ${rounds} rounds:`);
  say('building the website', built, 60, 's');
  const kilobytesOf = (file: string) => gzipSync(readFileSync(join(folder, file))).length / 1000;
  const script = kilobytesOf('notebook.js') + kilobytesOf('frame.js');
  say('JavaScript of a lesson, compressed', script, 250, 'kB');

  const untilSeen = (address: string, isThere: string) =>
    medianOf(async () => {
      const context = await browser.newContext();
      const page = await context.newPage();
      await page.goto(server.address + address, { waitUntil: 'commit' });
      const found = await page.waitForFunction<number>(`(${isThere}) && performance.now()`);
      const time = await found.jsonValue();
      await context.close();
      return time;
    });
  const picture =
    "document.querySelector('.cluster .node') && document.querySelector('.cluster').innerHTML";
  const moves = `${picture} && (window.first ??= ${picture}) !== (${picture})`;
  say("the first page's cluster moves, empty cache", await untilSeen('', moves), 1000, 'ms');
  const firstButton = "document.querySelector('#why button')";
  say(
    'the tour can be clicked, empty cache',
    await untilSeen('tour.html', firstButton),
    1000,
    'ms',
  );
  const opened = await untilSeen('chapters/11-membership/index.html', picture);
  say('first live run of a lesson, empty cache', opened, 1000, 'ms');

  const page = await browser.newPage();
  await page.goto(`${server.address}playground.html`);
  // The website is stored for offline use in the background.
  await page.evaluate('navigator.serviceWorker.ready');
  const cpuMs = await cpuClockOf(page);
  const cpuMsForEach = (count: () => Promise<number>) =>
    medianOf(async () => {
      await cpuMs();
      const times = await count();
      return (await cpuMs()) / times;
    });
  await runFor(page, longRunSteps);
  const frames = (await medianOf(() => countFrames(page))) / 2;
  console.log(
    `  ${'seven nodes in the playground'.padEnd(48)} ${frames.toFixed(0)} frames per second`,
  );
  say('CPU time for one of those frames', await cpuMsForEach(() => countFrames(page)), 16, 'ms');
  const dragged = await cpuMsForEach(() => dragBack(page, longRunSteps));
  say(`CPU time to move the slider in ${longRunSteps} steps`, dragged, 100, 'ms');

  const hundred = 'run=fresh-5&step=100&moves=[100]';
  await page.goto(`${server.address}chapters/05-conflict-backoff/index.html#${hundred}`);
  await page.locator('.cluster .node').first().waitFor();
  const button = (name: string) => `live.querySelector('button[aria-label="${name}"]').click();`;
  const back = await medianOf(() => untilShown(page, button('One step back')));
  say('one step back in a run of 100', back, 16, 'ms');

  const { text } = fillingOf(voting);
  const solution = JSON.stringify(['exercise:03-voting', text]);
  await page.evaluate(`localStorage.setItem(...${solution})`);
  await page.goto(`${server.address}chapters/03-voting/exercise.ts.html`);
  const verdict = page.getByRole('complementary', { name: 'Verdict' });
  await verdict.getByText('Solved').waitFor({ timeout: 120_000 });
  const judged = await medianOf(async () => {
    const time = page.evaluate<number>(`new Promise((resolve) => {
      const verdict = document.querySelector('.workshop aside');
      let start;
      const watch = new MutationObserver(() => {
        if (verdict.ariaBusy === 'true') start ??= performance.now();
        else if (start !== undefined) {
          watch.disconnect();
          resolve(performance.now() - start);
        }
      });
      watch.observe(verdict, { attributes: true });
    })`);
    await page.locator('.cm-content').press('Control+End');
    await page.keyboard.type(' ');
    return time;
  });
  say("verdict on chapter 3's exercise after a pause", judged, 1000, 'ms');
  await browser.close();
  await server.stop();
  rmSync(folder, { recursive: true });
}
