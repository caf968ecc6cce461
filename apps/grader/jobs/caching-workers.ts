// A pool of grading threads with a cache, for the `watch` command. If a student saves a program
// that has been graded before, the earlier result is returned at once. A job may write its failing
// simulation runs into a folder (`job.runs`). Its cached result refers to those files, and so is
// valid only until another job overwrites them.

import { hash } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { LruCache } from '../../../lib/grader/lru-cache.ts';
import type { GradingJob, JobResult } from './job.ts';
import { wasJobTooSlow } from './job.ts';
import type { JobObserver } from './workers.ts';
import { Workers } from './workers.ts';

/** Passes one interim result of a job to an observer. */
type Notification = (observer: JobObserver) => void;

interface CacheEntry {
  readonly result: JobResult;
  /** What the job reported before it ended, to be repeated for a later caller. */
  readonly notifications: readonly Notification[];
  /** Whether the caller asked for interim results. Otherwise the job did not produce them. */
  readonly wasObserved: boolean;
  readonly runs: GradingJob['runs'];
}

/** This is enough to find which of ten earlier exercises is at fault, and a few saves more. */
const maxResults = 50;

export class CachingWorkers extends Workers {
  private readonly cache = new LruCache<CacheEntry>(maxResults);
  /**
   * For each chapter, the result whose failing runs are on disk. The chapter's next failure
   * overwrites the same files.
   */
  private readonly onDisk = new Map<string, JobResult>();

  override async run(job: GradingJob, observer: JobObserver = {}): Promise<JobResult> {
    const { signal, onAttacks, onSmokeTest } = observer;
    const isObserved = wantsInterimResults(observer);
    const key = computeCacheKey(job);
    if (key === undefined) return super.run(job, observer);

    const cached = this.findCached(job, key);
    const lacksNotifications = isObserved && !cached?.wasObserved;
    if (cached && !lacksNotifications && this.hasRunsFor(job, cached)) {
      for (const notify of cached.notifications) notify(observer);
      return cached.result;
    }

    const notifications: Notification[] = [];
    const recordAndNotify = (notify: Notification) => {
      notifications.push(notify);
      notify(observer);
    };
    const result = await super.run(job, {
      ...observer,
      onAttacks: onAttacks && ((attacks) => recordAndNotify((to) => to.onAttacks?.(attacks))),
      onSmokeTest: onSmokeTest && ((test) => recordAndNotify((to) => to.onSmokeTest?.(test))),
    });

    // A finished grading has test `results`, and a finished type check has `mistakes`.
    const hasFinished = 'results' in result || 'mistakes' in result;
    const isRepeatable = hasFinished && !wasJobTooSlow(result) && !signal?.aborted;

    // A job that was cut short may have overwritten the files, too, although its result hides that.
    const canWriteRuns = job.kind === 'runs' && job.runs !== undefined;
    const mayHaveFailed = !isRepeatable || hasFailure(result);
    if (canWriteRuns && mayHaveFailed) this.onDisk.set(job.chapter, result);

    if (isRepeatable) {
      this.cache.set(key, { result, notifications, wasObserved: isObserved, runs: job.runs });
    }
    return result;
  }

  /** A job runs alone to find out how long it takes right now, which no stored result can tell. */
  private findCached({ isAlone }: GradingJob, key: string): CacheEntry | undefined {
    return isAlone ? undefined : this.cache.get(key);
  }

  /** Whether the commands in a cached failure would still open that failure's runs. */
  private hasRunsFor({ chapter, runs }: GradingJob, cached: CacheEntry): boolean {
    if (!runs || !hasFailure(cached.result)) return true;
    const isSameFolder =
      runs.folder === cached.runs?.folder && runs.program === cached.runs.program;
    return isSameFolder && cached.result === this.onDisk.get(chapter) && existsSync(runs.folder);
  }
}

const wantsInterimResults = ({ onAttacks, onSmokeTest }: JobObserver): boolean =>
  onAttacks !== undefined || onSmokeTest !== undefined;

/** A result with a `command` refers to a run on disk, so it counts even if its test has passed. */
const hasFailure = (result: JobResult): boolean =>
  'results' in result &&
  result.results.some(({ status, command }) => status !== 'passed' || command !== undefined);

/**
 * Returns undefined if the job can't be cached: an external program may read any file, and the key
 * covers neither a course's suite nor a failure to retry.
 */
function computeCacheKey({
  kind,
  chapter,
  seed,
  submitted,
  waived,
  suite,
  retries,
}: GradingJob): string | undefined {
  if (submitted.kind === 'program' || suite !== undefined || retries) return undefined;
  const { place, files, carried = [], allowed, root } = submitted;
  // `allowed` lists the files and folders of our package that the exercise may import. In a
  // checkout, a student can edit those, too, so the key has their modification times.
  const packageFiles = allowed.flatMap((path) =>
    path.endsWith('/') ? readdirSync(join(root, path)).map((name) => path + name) : path,
  );
  const changedAtMs = packageFiles.map(
    (file) => statSync(join(root, file), { throwIfNoEntry: false })?.mtimeMs,
  );
  const text = JSON.stringify(
    [kind, chapter, seed, waived, place, files, carried, allowed, changedAtMs],
    (_, value: unknown) => (value instanceof Map ? [...value] : value),
  );
  return hash('sha256', text);
}
