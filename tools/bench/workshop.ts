// Measures how long a student waits for a correct solution to be graded in the workshop (the editor
// in the browser), from loading the page.

import type { Browser } from 'playwright-core';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import { buildReferenceRuleSource } from '../../apps/generate/exercises/exercises.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { startBrowser } from '../browser.ts';
import { readCheckout } from './checkout.ts';
import { findNotebookRequest, withServer } from './servers.ts';
import { median } from './support.ts';

export async function benchWorkshop(rounds = 3): Promise<void> {
  const args = [readCheckout(packageRoot).bin, 'notebook'];
  const browser = await startBrowser();
  const durations: number[] = [];
  try {
    await withServer(args, packageRoot, findNotebookRequest, async ({ url }) => {
      while (durations.length < rounds) {
        durations.push(await measureSecondsUntilSolved(url, browser));
      }
    });
  } finally {
    await browser.close();
  }

  console.log(`\nThe workshop of chapter 4, until "Solved", median of ${rounds} rounds:`);
  console.log(`  ${median(durations).toFixed(1)} s`);
}

async function measureSecondsUntilSolved(address: string, browser: Browser): Promise<number> {
  const chapter = parseChapterArgument('4');
  // Without a GPU, the animation would take more CPU time than the grading.
  const page = await browser.newPage({ reducedMotion: 'reduce' });

  // The workshop opens with the text that is saved in localStorage, so put the solution there.
  const storageEntry = JSON.stringify([
    `exercise:${chapter.name}`,
    buildReferenceRuleSource(chapter).text,
  ]);
  await page.addInitScript(`localStorage.setItem(...${storageEntry})`);

  const startMs = performance.now();
  await page.goto(`${address}chapters/${chapter.name}/exercise.ts.html`);
  const isSolved = "document.querySelector('.workshop aside')?.textContent.includes('Solved')";
  await page.waitForFunction(isSolved, undefined, { polling: 100, timeout: 300_000 });
  const seconds = (performance.now() - startMs) / 1000;
  await page.close();
  return seconds;
}
