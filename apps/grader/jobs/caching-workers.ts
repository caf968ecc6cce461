// Threads for `watch`, which answer from memory when they are asked about a program that they have graded already.

import { hash } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { LruCache } from '../../../lib/lru-cache.ts';
import type { GradingJob, JobResult } from './job.ts';
import { wasJobTooSlow } from './job.ts';
import type { JobObserver } from './workers.ts';
import { Workers } from './workers.ts';

interface Remembered {
  readonly result: JobResult;
  /** Tells a later caller what the job told before it ended. */
  readonly interim: readonly ((following: JobObserver) => void)[];
  readonly wasFollowed: boolean;
  readonly runs: GradingJob['runs'];
}

/** Enough to blame one of ten earlier chapters, with a few saves before that. */
const maxResults = 50;

export class CachingWorkers extends Workers {
  private readonly known = new LruCache<Remembered>(maxResults);
  /** For each chapter, the result whose failing runs are on disk. The next one writes to the same files. */
  private readonly onDisk = new Map<string, JobResult>();

  override async run(job: GradingJob, following: JobObserver = {}): Promise<JobResult> {
    const { signal, onAttacks, onSmokeTest } = following;
    const wasFollowed = (onAttacks ?? onSmokeTest) !== undefined;
    const key = keyOf(job);
    if (key === undefined) return super.run(job, following);
    const known = this.known.get(key);
    if (known && (known.wasFollowed || !wasFollowed) && this.hasRunsFor(job, known)) {
      for (const tell of known.interim) tell(following);
      return known.result;
    }
    const interim: Remembered['interim'][number][] = [];
    const relay = (tell: (typeof interim)[number]) => {
      interim.push(tell);
      tell(following);
    };
    const result = await super.run(job, {
      ...following,
      onAttacks: onAttacks && ((attacks) => relay((to) => to.onAttacks?.(attacks))),
      onSmokeTest: onSmokeTest && ((found) => relay((to) => to.onSmokeTest?.(found))),
    });
    const isRepeatable =
      ('results' in result || 'mistakes' in result) && !wasJobTooSlow(result) && !signal?.aborted;
    if (job.kind === 'runs' && job.runs && (!isRepeatable || hasFailure(result))) {
      this.onDisk.set(job.chapter, result);
    }
    if (isRepeatable) this.known.set(key, { result, interim, wasFollowed, runs: job.runs });
    return result;
  }

  /** The commands in a failure's result must still open its own run. */
  private hasRunsFor({ chapter, runs }: GradingJob, known: Remembered): boolean {
    if (!runs || !hasFailure(known.result)) return true;
    const isSameFolder = runs.folder === known.runs?.folder && runs.program === known.runs.program;
    return isSameFolder && known.result === this.onDisk.get(chapter) && existsSync(runs.folder);
  }
}

const hasFailure = (result: JobResult): boolean =>
  'results' in result &&
  result.results.some(({ status, command }) => status !== 'passed' || command !== undefined);

/** Undefined for a program in another language, because nobody knows which files that reads. */
function keyOf({ kind, chapter, seed, submitted, waived, suite }: GradingJob): string | undefined {
  if ('command' in submitted || suite !== undefined) return undefined;
  const { place, files, carried = [], allowed, root } = submitted;
  // In a checkout, a student can also edit the files of ours that the exercise imports.
  const ourFiles = allowed.flatMap((path) =>
    path.endsWith('/') ? readdirSync(join(root, path)).map((name) => path + name) : path,
  );
  const changedAtMs = ourFiles.map(
    (file) => statSync(join(root, file), { throwIfNoEntry: false })?.mtimeMs,
  );
  const text = JSON.stringify(
    [kind, chapter, seed, waived, place, files, carried, allowed, changedAtMs],
    (_, value: unknown) => (value instanceof Map ? [...value] : value),
  );
  return hash('sha256', text);
}
