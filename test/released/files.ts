// Reads the files that a release has written. They are in the folder that is named after its commit.

import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Test } from 'tape';
import { listFilesRecursively } from '../../apps/website/markdown/files.ts';
import { sameContent } from '../../lib/node/canonical.ts';
import { packageRoot } from '../../lib/root.ts';
import { formatTraceUnchecked } from '../../lib/trace/format.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { runCliIn } from '../apps/cli/command.ts';
import { happenedIn } from './steps.ts';

export function filesOf(release: string) {
  const pathOf = (name: string) => join(__dirname, release, name);
  const stored = (name: string) => {
    const bytes = readFileSync(pathOf(name));
    return String(name.endsWith('.gz') ? gunzipSync(bytes) : bytes);
  };
  return {
    pathOf,
    stored,
    storedJson: (name: string) => JSON.parse(stored(name)),
    /** The chapters that had an exercise. */
    chapterNames: () =>
      listFilesRecursively(pathOf('steps'))
        .map((file) => basename(file, '.json.gz'))
        .sort(),
    hasStepsOf(t: Test, trace: Trace, file: string): void {
      const [now, then] = [formatTraceUnchecked(trace), stored(file)].map(happenedIn);
      const at = then.findIndex((step, place) => !sameContent(step, now[place]));
      if (at >= 0) t.deepEqual(now[at], then[at], `${file} first differs at step ${at + 1}`);
      else t.equal(now.length, then.length, file);
    },
  };
}

export const runCli = (...args: string[]) => runCliIn(packageRoot, args);
