// Packing a checkout builds the whole website, so `init` keeps the latest tarball, and reuses it
// while the checkout stays the same. The cache only saves time: if it is damaged, or can't be read
// or written, the checkout is packed as if there were none.
//
// The cache is a folder with two kinds of files:
// - FINGERPRINT-CHECKSUM.tgz is a tarball, named for the checkout's state and for its own bytes.
// - ID.building is the "claim" of a build that is under way, and becomes that build's tarball.
//
// Two builds at once delete each other's files in dist/, so either tarball may be incomplete, and
// neither is kept. The later build finds the earlier one's claim, and deletes it. A build that
// `init` didn't start, as in `npm install`, has no claim, and empties the cache (bin/prepare.js).

import { hash, randomUUID } from 'node:crypto';
import {
  accessSync,
  constants,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

/** npm never packs node_modules, and `npm ci` empties it. */
export const tarballCacheFolder = 'node_modules/.cache/raft-notebook-tarball';

const claimEnding = '.building';

interface Packing {
  readonly checkout: string;
  /** The path of the file that `pack` writes. */
  readonly tarball: string;
  readonly computeFingerprint: () => string;
  readonly pack: () => void;
}

/** Writes the tarball, from the cache if possible. */
export function reuseOrPack({ checkout, tarball, computeFingerprint, pack }: Packing): void {
  const cache = join(checkout, tarballCacheFolder);
  const fingerprint = ignoreFileErrors(computeFingerprint);
  if (fingerprint === undefined) return pack();

  const cached = ignoreFileErrors(() => readCachedTarball(cache, fingerprint));
  if (cached) {
    writeFileSync(`${tarball}.part`, cached);
    renameSync(`${tarball}.part`, tarball);
    return;
  }

  const claim = join(cache, `${randomUUID()}${claimEnding}`);
  try {
    const mayKeep = ignoreFileErrors(() => {
      // A checkout that we can't write to is not built, but packed with whatever is in its dist/.
      accessSync(checkout, constants.W_OK);
      return claimCache(cache, claim);
    });
    pack();

    ignoreFileErrors(() => {
      // The checkout may have been edited during the build.
      if (!mayKeep || computeFingerprint() !== fingerprint) return;

      // Both calls fail if a later build has deleted the claim.
      const bytes = readFileSync(tarball);
      writeFileSync(claim, bytes, { flag: 'r+' });
      renameSync(claim, join(cache, formatCachedName(fingerprint, bytes)));
    });
  } finally {
    ignoreFileErrors(() => rmSync(claim));
  }
}

function formatCachedName(fingerprint: string, bytes: Buffer): string {
  return `${fingerprint}-${hash('sha256', bytes)}.tgz`;
}

function readCachedTarball(cache: string, fingerprint: string): Buffer | undefined {
  const name = readdirSync(cache).find((each) => each.startsWith(fingerprint));
  if (name === undefined) return undefined;

  const bytes = readFileSync(join(cache, name));
  return name === formatCachedName(fingerprint, bytes) ? bytes : undefined;
}

/** Leaves only this claim in the cache. Returns false if another build had a claim there. */
function claimCache(cache: string, claim: string): boolean {
  mkdirSync(cache, { recursive: true });
  writeFileSync(claim, '');

  const others = readdirSync(cache)
    .map((name) => join(cache, name))
    .filter((path) => path !== claim);
  for (const path of others) rmSync(path, { recursive: true, force: true });
  return !others.some((path) => path.endsWith(claimEnding));
}

/** Returns undefined if the file system refuses the work. */
function ignoreFileErrors<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof Error && 'code' in error) return undefined;
    throw error;
  }
}
