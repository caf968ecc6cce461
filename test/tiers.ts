// What a test needs to know about the run that it is part of: its tier, and what other tests have built.

import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'tape';
import { inShard, parseShard } from '../tools/test-files.ts';

const tier = process.env.TESTS_TIER ?? 'long';

export const isNightly = tier === 'nightly';

/** False in a plain `npm test`. */
export const isLong = tier !== 'test';

/** For a test in a quick file that belongs to CI, such as one that starts the command or another language. */
export const longTest = isLong ? test : () => {};

export const nightlyTest = isNightly ? test : () => {};

/** The cases for this part of a file that tools/test-files.ts splits. Otherwise, all of them. */
export const inThisPart = <T>(cases: readonly T[]): T[] =>
  inShard(cases, parseShard(process.env.TESTS_PART ?? '1/1'));

/** For a test file that is run by itself. */
function ownFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-tests-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** A folder that the first process to ask for it fills, while the others wait. Tests must not change it. */
export async function builtOnce(name: string, build: (folder: string) => Promise<void>) {
  const home = join((process.env.TESTS_SHARE ??= ownFolder()), name);
  const [folder, builder, outcome] = ['built', 'builder', 'outcome'].map((each) =>
    join(home, each),
  );
  // Only the call that makes a folder returns its path.
  if (mkdirSync(home, { recursive: true }) !== undefined) {
    writeFileSync(builder, String(process.pid));
    const problem = await build(folder).then(() => '', String);
    writeFileSync(outcome, problem);
  }
  while (!existsSync(outcome)) {
    // This throws if the builder has been killed, so that no test waits for it in vain.
    if (existsSync(builder)) process.kill(Number(readFileSync(builder, 'utf8')), 0);
    await sleep(100);
  }
  const problem = readFileSync(outcome, 'utf8');
  if (problem !== '') throw new Error(`the ${name} could not be built: ${problem}`);
  return folder;
}
