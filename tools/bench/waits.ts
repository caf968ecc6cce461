// Measures the three waits that students notice most: grading the capstone (a whole Raft), grading
// a chapter in a new process, and grading in the workshop (the editor in the browser). To compare
// two versions, it alternates between this checkout and another, so that a noisy machine affects
// both alike.

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Browser } from 'playwright-core';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import {
  buildReferenceRuleSource,
  readMergedSolution,
} from '../../apps/generate/exercises/exercises.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { nodeAfter } from '../../test/chapters/capstone/partial.ts';
import { startBrowser } from '../browser.ts';
import { measureProcess } from './process.ts';
import { inScratchFolder, median } from './support.ts';

interface Checkout {
  /** The path of the checkout's `raft-notebook` script. */
  readonly bin: string;
  /** The URL at which the checkout's website is served. */
  readonly address: string;
}

export async function benchWaits(otherFolder: string | undefined, rounds = 3): Promise<void> {
  const browser = await startBrowser();
  const servers = new AbortController();
  try {
    const checkouts: Checkout[] = [];
    for (const folder of otherFolder === undefined ? [packageRoot] : [packageRoot, otherFolder]) {
      checkouts.push(await serveNotebook(folder, servers.signal));
    }

    // `nodeAfter` returns the source of a node that passes so many of the capstone's milestones.
    const allMilestones = 5;
    const waits: Record<string, (checkout: Checkout) => Promise<number>> = {
      'grade capstone': (checkout) =>
        measureSecondsToGrade(checkout, nodeAfter(allMilestones), 'capstone raft.ts'),
      'a cold grading of chapter 3': (checkout) =>
        measureSecondsToGrade(
          checkout,
          readMergedSolution(parseChapterArgument('3')),
          'raft.ts --chapter 3',
        ),
      'the workshop of chapter 4, until "solved"': (checkout) =>
        measureSecondsUntilSolved(checkout, browser),
    };

    console.log(`\nWhat a student with a correct answer waits for, median of ${rounds} rounds:`);
    for (const [label, measure] of Object.entries(waits)) {
      // Without another checkout, `otherSeconds` is undefined, and no comparison is printed.
      const [thisSeconds = NaN, otherSeconds] = await measureInTurns(checkouts, rounds, measure);
      const comparison =
        otherSeconds &&
        `, or ${(thisSeconds / otherSeconds).toFixed(2)} times ${otherSeconds.toFixed(1)} s`;
      console.log(`  ${label.padEnd(44)} ${thisSeconds.toFixed(1)} s${comparison ?? ''}`);
    }
  } finally {
    servers.abort();
    await browser.close();
  }
}

/** Measures every checkout once in each round, and returns the median seconds of each checkout. */
async function measureInTurns(
  checkouts: readonly Checkout[],
  rounds: number,
  measure: (checkout: Checkout) => Promise<number>,
): Promise<number[]> {
  const secondsByCheckout = checkouts.map((): number[] => []);
  for (let round = 0; round < rounds; round++) {
    for (const [position, checkout] of checkouts.entries()) {
      secondsByCheckout[position]?.push(await measure(checkout));
    }
  }
  return secondsByCheckout.map(median);
}

/** Starts a checkout's web server, and waits for its URL. The server runs until `stop` aborts. */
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

const measureSecondsToGrade = (
  { bin }: Checkout,
  source: string,
  gradeArgs: string,
): Promise<number> =>
  inScratchFolder(async (folder) => {
    writeFileSync(join(folder, 'raft.ts'), source);
    return (await measureProcess([bin, 'grade', ...gradeArgs.split(' '), '--seed', '1'], folder, 0))
      .seconds;
  });

async function measureSecondsUntilSolved({ address }: Checkout, browser: Browser): Promise<number> {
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
