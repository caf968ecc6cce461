// Measures the notebook in a real browser.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { chapter as voting } from '../../chapters/03-voting/teaching/chapter.ts';
import { startBrowser } from '../browser.ts';
import { buildReferenceRuleSource } from '../../apps/grader/exercises/exercises.ts';
import { serveSiteFolder } from '../../apps/cli/notebook.ts';
import { buildSite } from '../../apps/website/html/site.ts';
import { inScratchFolder, median } from './support.ts';

const rounds = 9;

/** Counts the frames of two seconds. */
const framesPerSecond = (page: Page): Promise<number> =>
  page.evaluate(`new Promise((resolve) => {
    let [count, start] = [0, performance.now()];
    requestAnimationFrame(function tick(now) {
      if (now < start + 2000) return count++, requestAnimationFrame(tick);
      resolve(count / 2);
    });
  })`);

async function medianOf(measure: () => Promise<number>): Promise<number> {
  const all: number[] = [];
  for (let round = 0; round < rounds; round++) all.push(await measure());
  return median(all);
}

const say = (what: string, found: number, unit: string) =>
  console.log(`  ${what.padEnd(48)} ${found.toFixed(found < 10 ? 1 : 0)} ${unit}`);

export const benchNotebook = (): Promise<void> => inScratchFolder(benchIn);

async function benchIn(folder: string): Promise<void> {
  const begun = performance.now();
  await buildSite(folder);
  const built = (performance.now() - begun) / 1000;
  const server = await serveSiteFolder(folder);
  const browser = await startBrowser();
  console.log(`\nThe notebook in Chromium ${browser.version()}, median of ${rounds} rounds:`);
  say('building the website', built, 's');
  for (const lesson of ['01-roles', '11-membership']) {
    const page = await browser.newPage();
    let bytes = 0;
    page.on('request', (request) => {
      const { pathname } = new URL(request.url());
      if (pathname.endsWith('.js')) bytes += gzipSync(readFileSync(join(folder, pathname))).length;
    });
    await page.goto(`${server.address}chapters/${lesson}/index.html`, { waitUntil: 'networkidle' });
    await page.locator('.live').first().waitFor();
    await page.close();
    say(`JavaScript of ${lesson}, compressed`, bytes / 1000, 'kB');
  }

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
  say("the first page's cluster moves, empty cache", await untilSeen('', moves), 'ms');
  const firstButton = "document.querySelector('#why button')";
  say(
    'the tour can be clicked, empty cache',
    await untilSeen('tour.html', firstButton),

    'ms',
  );
  const opened = await untilSeen('chapters/11-membership/index.html', picture);
  say('first live run of a lesson, empty cache', opened, 'ms');

  const page = await browser.newPage();
  await page.goto(`${server.address}playground.html`);
  await page.getByLabel('Nodes', { exact: true }).selectOption('7');
  const frames = await medianOf(() => framesPerSecond(page));
  say('seven nodes in the playground', frames, 'frames per second');

  const { text } = buildReferenceRuleSource(voting);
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
  say("verdict on chapter 3's exercise after a pause", judged, 'ms');
  await browser.close();
  await server.stop();
}
