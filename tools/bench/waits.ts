// Measures the waits that students notice most: making a project, `progress`, grading the capstone
// (a whole Raft), grading a chapter in a new process, and grading in the workshop (the editor in
// the browser). To compare two versions, it alternates between this checkout and another, so that a
// noisy machine affects both alike.

import { spawn } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Browser } from 'playwright-core';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import { tarballCacheFolder } from '../../apps/cli/init/tarball-cache.ts';
import {
  buildReferenceRuleSource,
  readMergedSolution,
} from '../../apps/generate/exercises/exercises.ts';
import { gradedChapters } from '../../chapters/chapters.ts';
import { exerciseFile } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { nodeAfter } from '../../test/chapters/capstone/partial.ts';
import { startBrowser } from '../browser.ts';
import { measureProcess } from './process.ts';
import { inScratchFolder, median } from './support.ts';

export const waitGroupNames = ['init', 'progress', 'grade', 'workshop'] as const;
export type WaitGroupName = (typeof waitGroupNames)[number];

/** Returns the seconds that one wait takes in the checkout with this path. */
type Measure = (checkout: string) => Promise<number>;

type PrintRow = (label: string, measure: Measure) => Promise<void>;

export async function benchWaits(
  otherFolder: string | undefined,
  rounds = 3,
  groups: readonly WaitGroupName[] = waitGroupNames,
): Promise<void> {
  const checkouts = otherFolder === undefined ? [packageRoot] : [packageRoot, otherFolder];
  // The first command in a checkout compiles what has changed, which is not to be measured.
  for (const checkout of checkouts) await measureSeconds(checkout, ['--version'], checkout);

  const printRow: PrintRow = async (label, measure) => {
    // Without another checkout, `otherSeconds` is undefined, and no comparison is printed.
    const [thisSeconds = NaN, otherSeconds] = await measureInTurns(checkouts, rounds, measure);
    const comparison =
      otherSeconds &&
      `, or ${(thisSeconds / otherSeconds).toFixed(2)} times ${otherSeconds.toFixed(1)} s`;
    console.log(`  ${label.padEnd(44)} ${thisSeconds.toFixed(1)} s${comparison ?? ''}`);
  };

  console.log(`\nWhat a student waits for, median of ${rounds} rounds:`);
  if (groups.includes('init')) await benchInit(printRow);
  if (groups.includes('progress')) await benchProgress(printRow);
  if (groups.includes('grade')) await benchGrade(printRow);
  if (groups.includes('workshop')) await benchWorkshop(printRow, checkouts);
}

async function benchInit(printRow: PrintRow): Promise<void> {
  const measureInit: Measure = (checkout) =>
    inScratchFolder((folder) => measureSeconds(checkout, ['init', 'my-raft'], folder));

  await printRow('init, the first time', (checkout) => {
    rmSync(join(checkout, tarballCacheFolder), { recursive: true, force: true });
    return measureInit(checkout);
  });
  await printRow('init, the second time', measureInit);
}

async function benchProgress(printRow: PrintRow): Promise<void> {
  await printRow('progress, with every exercise blank', (checkout) =>
    measureSecondsOfProgress(checkout, []),
  );
  await printRow('progress, with every exercise solved', (checkout) =>
    measureSecondsOfProgress(checkout, gradedChapters),
  );
}

async function benchGrade(printRow: PrintRow): Promise<void> {
  // `nodeAfter` returns the source of a node that passes so many of the capstone's milestones.
  const allMilestones = 5;
  await printRow('grade capstone', (checkout) =>
    measureSecondsToGrade(checkout, nodeAfter(allMilestones), 'capstone raft.ts'),
  );

  const solution = readMergedSolution(parseChapterArgument('3'));
  await printRow('a cold grading of chapter 3', (checkout) =>
    measureSecondsToGrade(checkout, solution, 'raft.ts --chapter 3'),
  );
}

async function benchWorkshop(printRow: PrintRow, checkouts: readonly string[]): Promise<void> {
  const browser = await startBrowser();
  const servers = new AbortController();
  try {
    const addresses = new Map<string, string>();
    for (const checkout of checkouts) {
      addresses.set(checkout, await serveNotebook(checkout, servers.signal));
    }

    await printRow('the workshop of chapter 4, until "solved"', (checkout) =>
      measureSecondsUntilSolved(addresses.get(checkout) ?? '', browser),
    );
  } finally {
    servers.abort();
    await browser.close();
  }
}

/** Measures every checkout once in each round, and returns the median seconds of each checkout. */
async function measureInTurns(
  checkouts: readonly string[],
  rounds: number,
  measure: Measure,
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
async function serveNotebook(checkout: string, stop: AbortSignal): Promise<string> {
  const server = spawn(process.execPath, [binOf(checkout), 'notebook'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  stop.addEventListener('abort', () => server.kill());
  for await (const line of createInterface(server.stdout)) {
    const [address] = /http\S+/.exec(line) ?? [];
    if (address) return address;
  }
  throw new Error(`The notebook in ${checkout} did not start.`);
}

const binOf = (checkout: string) => join(checkout, 'bin/raft-notebook.js');

async function measureSeconds(checkout: string, args: readonly string[], cwd: string) {
  return (await measureProcess([binOf(checkout), ...args], cwd, 0)).seconds;
}

const measureSecondsOfProgress = (checkout: string, solved: readonly Chapter[]): Promise<number> =>
  inScratchFolder(async (folder) => {
    // With a version as the package's source, `init` has nothing to pack.
    await measureSeconds(checkout, ['init', '.', '--from', '1.0.0'], folder);
    for (const chapter of solved) {
      writeFileSync(join(folder, exerciseFile(chapter)), buildReferenceRuleSource(chapter).text);
    }

    const { seconds, stdout } = await measureProcess([binOf(checkout), 'progress', '.'], folder, 0);
    // An exercise that fails to load would be graded much sooner than a solved one.
    const solvedRows = stdout.split('\n').filter((row) => row.endsWith('✓ solved'));
    if (solvedRows.length !== solved.length) {
      throw new Error(`Expected ${solved.length} solved exercises in ${checkout}:\n${stdout}`);
    }
    return seconds;
  });

const measureSecondsToGrade = (
  checkout: string,
  source: string,
  gradeArgs: string,
): Promise<number> =>
  inScratchFolder((folder) => {
    writeFileSync(join(folder, 'raft.ts'), source);
    return measureSeconds(checkout, ['grade', ...gradeArgs.split(' '), '--seed', '1'], folder);
  });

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
