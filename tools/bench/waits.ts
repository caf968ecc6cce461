// Measures the three waits that students notice most, in turns with another checkout, so that a noisy machine affects both alike.

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Browser } from 'playwright-core';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import {
  buildReferenceRuleSource,
  readMergedSolution,
} from '../../apps/grader/exercises/exercises.ts';
import { packageRoot } from '../../lib/root.ts';
import { nodeAfter } from '../../test/chapters/capstone/partial.ts';
import { startBrowser } from '../browser.ts';
import { costOf } from './process.ts';
import { inScratchFolder, median } from './support.ts';

interface Checkout {
  readonly bin: string;
  /** Where its notebook is served. */
  readonly address: string;
}

export async function benchWaits(other: string | undefined, rounds = 3): Promise<void> {
  const browser = await startBrowser();
  const serving = new AbortController();
  try {
    const checkouts: Checkout[] = [];
    for (const folder of other === undefined ? [packageRoot] : [packageRoot, other]) {
      checkouts.push(await serveNotebook(folder, serving.signal));
    }
    const waits: Record<string, (checkout: Checkout) => Promise<number>> = {
      'grade capstone': (each) => secondsToGrade(each, nodeAfter(5), 'capstone raft.ts'),
      'a cold grading of chapter 3': (each) =>
        secondsToGrade(each, readMergedSolution(parseChapterArgument('3')), 'raft.ts --chapter 3'),
      'the workshop of chapter 4, until "solved"': (each) => secondsUntilSolved(each, browser),
    };
    console.log(`\nWhat a student with a correct answer waits for, median of ${rounds} rounds:`);
    for (const [what, measure] of Object.entries(waits)) {
      const seconds = checkouts.map((): number[] => []);
      for (let round = 0; round < rounds; round++) {
        for (const [at, each] of checkouts.entries()) seconds[at]?.push(await measure(each));
      }
      const [own = NaN, theirs] = seconds.map(median);
      const ratio = theirs && `, or ${(own / theirs).toFixed(2)} times ${theirs.toFixed(1)} s`;
      console.log(`  ${what.padEnd(44)} ${own.toFixed(1)} s${ratio ?? ''}`);
    }
  } finally {
    serving.abort();
    await browser.close();
  }
}

async function serveNotebook(folder: string, stop: AbortSignal): Promise<Checkout> {
  const bin = join(folder, 'bin/raft-notebook.js');
  const server = spawn(process.execPath, [bin, 'notebook'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  stop.addEventListener('abort', () => server.kill());
  for await (const line of createInterface(server.stdout)) {
    const [address] = /http\S+/.exec(line) ?? [];
    if (address) return { bin, address };
  }
  throw new Error(`The notebook in ${folder} did not start.`);
}

const secondsToGrade = ({ bin }: Checkout, text: string, line: string): Promise<number> =>
  inScratchFolder(async (folder) => {
    writeFileSync(join(folder, 'raft.ts'), text);
    return (await costOf([bin, 'grade', ...line.split(' '), '--seed', '1'], folder, 0)).seconds;
  });

async function secondsUntilSolved({ address }: Checkout, browser: Browser): Promise<number> {
  const chapter = parseChapterArgument('4');
  // Without a GPU, the animation would take more CPU time than the grading.
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  const work = JSON.stringify([`exercise:${chapter.name}`, buildReferenceRuleSource(chapter).text]);
  await page.addInitScript(`localStorage.setItem(...${work})`);
  const begunMs = performance.now();
  await page.goto(`${address}chapters/${chapter.name}/exercise.ts.html`);
  const isSolved = "document.querySelector('.workshop aside')?.textContent.includes('Solved')";
  await page.waitForFunction(isSolved, undefined, { polling: 100, timeout: 300_000 });
  const seconds = (performance.now() - begunMs) / 1000;
  await page.close();
  return seconds;
}
