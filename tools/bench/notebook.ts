// Benchmarks the notebook, which is the project's website, in a real browser: how long it takes to
// build, how much JavaScript a lesson loads, how soon pages come alive, how smooth the animation
// is, and how fast the workshop (the editor for exercises) grades an edit.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { chapter as voting } from '../../chapters/03-voting/teaching/chapter.ts';
import { startBrowser } from '../browser.ts';
import { buildReferenceRuleSource } from '../../apps/generate/exercises/exercises.ts';
import { serveSiteFolder } from '../../apps/cli/notebook.ts';
import { buildSite } from '../../apps/website/html/site.ts';
import { createScratchFolder, median } from './support.ts';

const rounds = 9;

/** Counts animation frames for two seconds, and halves the count. */
const measureFramesPerSecond = (page: Page): Promise<number> =>
  page.evaluate(`new Promise((resolve) => {
    let [count, start] = [0, performance.now()];
    requestAnimationFrame(function tick(now) {
      if (now < start + 2000) return count++, requestAnimationFrame(tick);
      resolve(count / 2);
    });
  })`);

async function measureMedian(measure: () => Promise<number>): Promise<number> {
  const results: number[] = [];
  for (let round = 0; round < rounds; round++) results.push(await measure());
  return median(results);
}

const printRow = (label: string, value: number, unit: string) =>
  console.log(`  ${label.padEnd(48)} ${value.toFixed(value < 10 ? 1 : 0)} ${unit}`);

/** With `otherCheckout`, this also builds that checkout's website, and compares the scripts. */
export async function benchNotebook(otherCheckout?: string): Promise<void> {
  using folder = createScratchFolder();
  await buildAndMeasureSite(folder.path, otherCheckout);
}

/** Adds up the compressed scripts that each lesson fetches until its network is idle, in kB. */
async function measureScripts(browser: Browser, folder: string): Promise<Map<string, number>> {
  const server = await serveSiteFolder(folder);
  const sizes = new Map<string, number>();

  for (const lesson of ['01-roles', '03-voting', '11-membership']) {
    const page = await browser.newPage();
    let bytes = 0;
    page.on('request', (request) => {
      const { pathname } = new URL(request.url());
      if (pathname.endsWith('.js')) bytes += gzipSync(readFileSync(join(folder, pathname))).length;
    });
    await page.goto(`${server.address}chapters/${lesson}/index.html`, { waitUntil: 'networkidle' });
    await page.locator('.live').first().waitFor();
    await page.close();
    sizes.set(lesson, bytes / 1000);
  }

  await server.stop();
  return sizes;
}

/** Builds the website with the checkout's own code, in a folder outside of the checkout. */
async function measureScriptsOfCheckout(browser: Browser, checkout: string) {
  using folder = createScratchFolder();
  const script = "require('./apps/website/html/site.ts').buildSite(process.argv[1])";
  // Up to 0.15.0, a checkout's sources need tsx.
  execFileSync(process.execPath, ['--import', 'tsx', '--eval', script, folder.path], {
    cwd: checkout,
  });
  return await measureScripts(browser, folder.path);
}

async function printScriptSizes(
  browser: Browser,
  folder: string,
  otherCheckout?: string,
): Promise<void> {
  const sizes = await measureScripts(browser, folder);
  const otherSizes = otherCheckout
    ? await measureScriptsOfCheckout(browser, otherCheckout)
    : undefined;

  for (const [lesson, size] of sizes) {
    const otherSize = otherSizes?.get(lesson);
    const comparison = otherSize
      ? `, ${(size / otherSize).toFixed(2)} of the other checkout's ${otherSize.toFixed(0)} kB`
      : '';
    printRow(`JavaScript of ${lesson}, compressed`, size, `kB${comparison}`);
  }
}

async function buildAndMeasureSite(folder: string, otherCheckout?: string): Promise<void> {
  const startMs = performance.now();
  await buildSite(folder);
  const buildSeconds = (performance.now() - startMs) / 1000;

  const server = await serveSiteFolder(folder);
  const browser = await startBrowser();
  console.log(`\nThe notebook in Chromium ${browser.version()}, median of ${rounds} rounds:`);
  printRow('building the website', buildSeconds, 's');

  await printScriptSizes(browser, folder, otherCheckout);

  // Load time: `condition` is JavaScript that is polled in the page. Each round has a new browser
  // context, and so an empty cache. In a page, `performance.now()` counts from the navigation.
  const measureMsUntil = (pagePath: string, condition: string) =>
    measureMedian(async () => {
      const context = await browser.newContext();
      const page = await context.newPage();
      await page.goto(server.address + pagePath, { waitUntil: 'commit' });
      const handle = await page.waitForFunction<number>(`(${condition}) && performance.now()`);
      const elapsedMs = await handle.jsonValue();
      await context.close();
      return elapsedMs;
    });
  const clusterHtml =
    "document.querySelector('.cluster .node') && document.querySelector('.cluster').innerHTML";
  // The first poll that finds the picture stores it in `window.first`, to compare with later.
  const clusterHasMoved = `${clusterHtml} && (window.first ??= ${clusterHtml}) !== (${clusterHtml})`;
  printRow(
    "the first page's cluster moves, empty cache",
    await measureMsUntil('', clusterHasMoved),
    'ms',
  );

  const firstButton = "document.querySelector('#why button')";
  printRow(
    'the tour can be clicked, empty cache',
    await measureMsUntil('tour.html', firstButton),
    'ms',
  );

  const lessonMs = await measureMsUntil('chapters/11-membership/index.html', clusterHtml);
  printRow('first live run of a lesson, empty cache', lessonMs, 'ms');

  // Animation: the playground runs a simulated cluster continuously.
  const page = await browser.newPage();
  await page.goto(`${server.address}playground.html`);
  await page.getByLabel('Nodes', { exact: true }).selectOption('7');
  const frames = await measureMedian(() => measureFramesPerSecond(page));
  printRow('seven nodes in the playground', frames, 'frames per second');

  // Grading: open the workshop with the solution as its saved text, and wait for the verdict.
  const { text } = buildReferenceRuleSource(voting);
  const solution = JSON.stringify(['exercise:03-voting', text]);
  await page.evaluate(`localStorage.setItem(...${solution})`);
  await page.goto(`${server.address}chapters/03-voting/exercise.ts.html`);
  const verdict = page.getByRole('complementary', { name: 'Verdict' });
  await verdict.getByText('Solved').waitFor({ timeout: 120_000 });

  // Typing a space starts a new grading. The verdict panel is marked as busy while that runs.
  const verdictMs = await measureMedian(async () => {
    const elapsedMs = page.evaluate<number>(`new Promise((resolve) => {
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
    return elapsedMs;
  });
  printRow("verdict on chapter 3's exercise after a pause", verdictMs, 'ms');

  await browser.close();
  await server.stop();
}
