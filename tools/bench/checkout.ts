// A checkout is a built copy of this project whose commands the benchmark runs: this one, or
// another version to compare it with.

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UsageError } from '../../lib/terminal/flags.ts';

export interface Checkout {
  readonly path: string;
  /** The path of its `raft-notebook` command. */
  readonly bin: string;
  readonly version: string;
}

export function readCheckout(folder: string): Checkout {
  const path = resolve(folder);
  const bin = join(path, 'bin/raft-notebook.js');
  if (!existsSync(bin) || !existsSync(join(path, 'node_modules'))) {
    throw new UsageError(
      `The folder ${folder} is not a built checkout of this project. Pass a checkout in which you have run \`npm ci\`.`,
    );
  }

  const packageJson = readFileSync(join(path, 'package.json'), 'utf8');
  const { version } = JSON.parse(packageJson) as { version: string };
  return { path, bin, version };
}

/** Compares the numbers in the versions, so that 0.9.0 is older than 0.15.0. */
export const isOlderThan = ({ version }: Checkout, release: string): boolean =>
  version.localeCompare(release, 'en', { numeric: true }) < 0;
