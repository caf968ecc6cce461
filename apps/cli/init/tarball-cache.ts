// Packing a checkout builds the whole website, so `init` keeps the latest tarball, and reuses it
// while the checkout stays the same. The cache only saves time: if it is damaged, or can't be read
// or written, the checkout is packed as if there were none.
//
// The cache is a folder with one file, FINGERPRINT-CHECKSUM.tgz, which is named for the checkout's
// state and for its own bytes. So nobody takes a file that is still being written.

import { hash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** npm never packs node_modules, and `npm ci` empties it. */
export const tarballCacheFolder = 'node_modules/.cache/raft-notebook-tarball';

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

  pack();

  ignoreFileErrors(() => {
    // The checkout may have been edited during the build.
    if (computeFingerprint() !== fingerprint) return;

    const bytes = readFileSync(tarball);
    rmSync(cache, { recursive: true, force: true });
    mkdirSync(cache, { recursive: true });
    writeFileSync(join(cache, formatCachedName(fingerprint, bytes)), bytes);
  });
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

/** Returns undefined if the file system refuses the work. */
function ignoreFileErrors<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof Error && 'code' in error) return undefined;
    throw error;
  }
}
