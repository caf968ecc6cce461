// CachingWorkers is the cache of the `watch` command. It grades a program again only if the answer
// could differ, or if the files of the program's failing run (a recorded simulation) are gone.

import { rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { CachingWorkers } from '../../../../apps/grader/jobs/caching-workers.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { createFolderWith } from '../handed-in.ts';

/**
 * Creates a cache in front of a fake grader, which gives each program its own text as its status.
 * The programs may import state.ts and lib/ from `root`, and their failing runs belong in runs/.
 */
function createCache(t) {
  const root = createFolderWith({ 'state.ts': '', 'lib/log.ts': '', 'runs/index.html': '' });
  let gradings = 0;
  t.capture(Workers.prototype, 'run', async ({ submitted }, { onAttacks }) => {
    gradings++;
    const status = submitted.files?.get('exercise').text;
    onAttacks?.([status]);
    return { results: [{ status, wasTooSlow: status === 'slow' }] };
  });
  const workers = new CachingWorkers(1);

  /** Submits a program. Returns true if it was graded, and false if the cache answered. */
  async function submit(text, jobChanges = {}, observer = {}) {
    const files = new Map([['exercise', { text }]]);
    const submitted = { kind: 'script', root, allowed: ['state.ts', 'lib/'], files };
    const runs = { folder: join(root, 'runs') };
    const job = { kind: 'runs', chapter: '3', seed: 1, submitted, runs, ...jobChanges };

    const gradingsBefore = gradings;
    await workers.run(job, observer);
    return gradings > gradingsBefore;
  }

  return { root, submit };
}

test('a program is graded once for each chapter and seed, until an import changes', async (t) => {
  const { root, submit } = createCache(t);

  const gradedAtFirst = [await submit('passed'), await submit('failed')];
  const gradedOnRepeat = [await submit('passed'), await submit('failed')];
  t.deepEqual(gradedAtFirst, [true, true]);
  t.deepEqual(gradedOnRepeat, [false, false]);

  const isGradedForOtherChapter = await submit('passed', { chapter: '4' });
  const isGradedForOtherSeed = await submit('passed', { seed: 2 });
  t.ok(isGradedForOtherChapter);
  t.ok(isGradedForOtherSeed);

  for (const file of ['state.ts', 'lib/log.ts']) {
    // The cache goes by the time of the last modification.
    utimesSync(join(root, file), 1, 1);
    const isGradedAfterEdit = await submit('passed');
    t.ok(isGradedAfterEdit, file);
  }
});

test('a job that must run alone is really run, even if its result is known', async (t) => {
  const { submit } = createCache(t);
  await submit('passed');

  const isGraded = await submit('passed', { isAlone: true });

  t.ok(isGraded);
});

test('a failure is graded again if its run was overwritten or deleted', async (t) => {
  const { root, submit } = createCache(t);
  await submit('failed');

  // The chapter's next failure overwrites the run of the first.
  await submit('failed otherwise');
  const isGradedIfRunIsUnwanted = await submit('failed', { runs: undefined });
  const isGradedIfRunIsWanted = await submit('failed');
  t.notOk(isGradedIfRunIsUnwanted);
  t.ok(isGradedIfRunIsWanted);

  rmSync(join(root, 'runs'), { recursive: true });
  const isGradedAfterDeletion = await submit('failed');
  t.ok(isGradedAfterDeletion);
});

test('a cached answer repeats its interim results for a later observer', async (t) => {
  const { submit } = createCache(t);
  // `onAttacks` gets the results of the attacks before the job is done.
  const reported = [];
  const observer = { onAttacks: (attacks) => reported.push(...attacks) };
  await submit('passed');

  const isGradedForFirstObserver = await submit('passed', {}, observer);
  const isGradedForSecondObserver = await submit('passed', {}, observer);

  t.ok(isGradedForFirstObserver, 'the job without an observer recorded no interim results');
  t.notOk(isGradedForSecondObserver);
  t.deepEqual(reported, ['passed', 'passed'], 'once from the grading, and once from the cache');
});

test('a cancelled job, a timeout, and a program in another language are not cached', async (t) => {
  const { submit } = createCache(t);
  const cases = [
    { label: 'cancelled', text: 'passed', observer: { signal: AbortSignal.abort() } },
    { label: 'timeout', text: 'slow' },
    {
      label: 'another language',
      text: '',
      jobChanges: { submitted: { kind: 'program', command: './raft' } },
    },
  ];

  for (const { label, text, jobChanges, observer } of cases) {
    await submit(text, jobChanges, observer);

    const isGradedAgain = await submit(text, jobChanges);

    t.ok(isGradedAgain, label);
  }
});
