// Building a checkout's website or package takes seconds, so `notebook` and `init` keep their
// latest build, and reuse it while the checkout stays the same. The cache only saves time: if it is
// damaged, or can't be read or written, the command builds as if there were none.
//
// Each product has a folder with one file, FINGERPRINT-CHECKSUM, which is named for the checkout's
// state and for its own bytes. So nobody takes a file that is still being written.

import { hash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { computeCheckoutFingerprint } from './checkout-fingerprint.ts';

/** npm never packs node_modules, and `npm ci` empties it. */
export const buildCacheFolder = 'node_modules/.cache/raft-notebook';

/** Create it before the build reads its first file, so that it notices an edit during the build. */
export class BuildCache {
  readonly #checkout: string;
  readonly #folder: string;
  readonly #fingerprint: string | undefined;

  constructor(checkout: string, product: 'tarball' | 'website') {
    this.#checkout = checkout;
    this.#folder = join(checkout, buildCacheFolder, product);
    this.#fingerprint = ignoreFileErrors(() => computeCheckoutFingerprint(checkout));
  }

  /** Returns the build of the checkout as it is now, if the cache has it. */
  read(): Buffer | undefined {
    const fingerprint = this.#fingerprint;
    if (fingerprint === undefined) return undefined;

    return ignoreFileErrors(() => {
      const name = readdirSync(this.#folder).find((each) => each.startsWith(fingerprint));
      if (name === undefined) return undefined;

      const bytes = readFileSync(join(this.#folder, name));
      return name === formatCachedName(fingerprint, bytes) ? bytes : undefined;
    });
  }

  /** Replaces the cached build, unless the checkout was edited while this one was made. */
  keep(bytes: Buffer): void {
    ignoreFileErrors(() => {
      const fingerprint = computeCheckoutFingerprint(this.#checkout);
      if (fingerprint !== this.#fingerprint) return;

      rmSync(this.#folder, { recursive: true, force: true });
      mkdirSync(this.#folder, { recursive: true });
      writeFileSync(join(this.#folder, formatCachedName(fingerprint, bytes)), bytes);
    });
  }
}

function formatCachedName(fingerprint: string, bytes: Buffer): string {
  return `${fingerprint}-${hash('sha256', bytes)}`;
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
