// What a test needs to know about the run that it is part of: its tier, and what other tests have
// built. The tiers are `test` (quick), `long` (CI), and `nightly`, and each includes the quicker
// ones. tools/test.ts sets the tier. A file that is run by itself gets `long`.

import { existsSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'tape';
import { inShard, parseShard } from '../tools/test-files.ts';

const tier = process.env.TESTS_TIER ?? 'long';

export const isNightly = tier === 'nightly';

/** False in a plain `npm test`. */
const isLong = tier !== 'test';

/** For a slow test in a quick file, such as one that starts the command or another language. */
export const longTest = isLong ? test : () => {};

export const nightlyTest = isNightly ? test : () => {};

/**
 * For slow cases that differ only in their chapter or page: every third, or nightly all. The sample
 * begins with case number `first`. Tests of one area take different samples, so that CI still
 * reaches every chapter.
 */
export function sampleUnlessNightly<T>(cases: readonly T[], first: 1 | 2 | 3): T[] {
  return isNightly ? [...cases] : inShard(cases, { number: first, count: 3 });
}

/** If tools/test-files.ts splits this file into parts, this part's cases. Otherwise, all cases. */
export const inThisPart = <T>(cases: readonly T[]): T[] =>
  inShard(cases, parseShard(process.env.TESTS_PART ?? '1/1'));

/** Stands in for the folder that `npm test` provides, if a test file is run by itself. */
function createOwnFolder(): string {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'raft-tests-'));
  process.once('exit', folder.remove);
  return folder.path;
}

/**
 * Returns a folder that all test processes share. The first to ask for it fills it with `build`,
 * while the others wait. Tests must not change it.
 */
export async function builtOnce(name: string, build: (folder: string) => Promise<void>) {
  process.env.TESTS_SHARE ??= createOwnFolder();
  const home = join(process.env.TESTS_SHARE, name);
  const folder = join(home, 'built');
  const builderPidFile = join(home, 'builder');
  // This file appears when the build has ended. It has the error, or is empty.
  const outcomeFile = join(home, 'outcome');

  // Only the call that makes a folder returns its path.
  const isFirst = mkdirSync(home, { recursive: true }) !== undefined;
  if (isFirst) {
    writeFileSync(builderPidFile, String(process.pid));
    const problem = await build(folder).then(() => '', String);
    writeFileSync(outcomeFile, problem);
  }

  while (!existsSync(outcomeFile)) {
    // Signal 0 kills nothing. It throws if the builder is gone, so that no test waits in vain.
    if (existsSync(builderPidFile)) process.kill(Number(readFileSync(builderPidFile, 'utf8')), 0);
    await sleep(100);
  }

  const problem = readFileSync(outcomeFile, 'utf8');
  if (problem !== '') throw new Error(`the ${name} could not be built: ${problem}`);
  return folder;
}
