// Helpers that several benchmarks share: a scratch folder, and the median of their rounds.

import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** With `using`, the folder is deleted at the end of the block. */
export const createScratchFolder = () => mkdtempDisposableSync(join(tmpdir(), 'raft-bench-'));

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  // With an even count, `middle` falls between two values, which are averaged.
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? NaN) + (sorted[Math.ceil(middle)] ?? NaN)) / 2;
}
