// Measures the notebook in a real browser, against what a reader should at most have to wait.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { chapter as voting } from '../chapters/03-voting/chapter.ts';
import { startBrowser } from './browser.ts';
import { fillingOf } from '../grading/exercises.ts';
import { serve } from '../cli/notebook.ts';
import { buildSite } from '../book/site/site.ts';

const rounds = 9;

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
  const script = gzipSync(readFileSync(join(folder, 'notebook.js'))).length / 1000;
  say('JavaScript of a lesson, compressed', script, 350, 'kB');

  const lesson = `${server.address}chapters/11-membership/index.html`;
  const opened = await medianOf(async () => {
    const context = await browser.newContext();
    const page = await context.newPage();
    const start = performance.now();
    await page.goto(lesson, { waitUntil: 'commit' });
    await page.locator('.live').first().waitFor();
    await context.close();
    return performance.now() - start;
  });
  say('first live run, with an empty cache', opened, 1000, 'ms');

  const page = await browser.newPage();
  await page.goto(`${server.address}chapters/05-conflict-backoff/index.html`);
  const live = page.locator('.live').first();
  await live.getByRole('combobox', { name: 'fresh cluster' }).selectOption('5');
  await live.getByRole('button', { name: 'Pause' }).click();
  for (let step = 0; step < 100; step++) {
    await live.getByRole('button', { name: 'One step forward' }).click();
  }
  const button = (name: string) => `live.querySelector('button[aria-label="${name}"]').click();`;
  const back = await medianOf(() => untilShown(page, button('One step back')));
  say('one step back in a run of 100', back, 16, 'ms');
  const crash = `[...live.querySelectorAll('.acts button')].find((each) => /^(Crash|Restart) A/.test(each.textContent)).click();`;
  say(
    'from a click on Crash to the new picture',
    await medianOf(() => untilShown(page, crash)),
    50,
    'ms',
  );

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
