// `watch` grades a program again only if the answer could differ, or if its failing run is no longer on disk.

import { rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { CachingWorkers } from '../../../../apps/grader/jobs/caching-workers.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { createFolderWith } from '../handed-in.ts';

/** Here, the text of a program is the status that it gets. */
function watching(t) {
  const root = createFolderWith({ 'state.ts': '', 'lib/log.ts': '', 'runs/index.html': '' });
  let gradings = 0;
  t.capture(Workers.prototype, 'run', async ({ submitted }, { onAttacks }) => {
    gradings++;
    const status = submitted.files?.get('exercise').text;
    onAttacks?.([status]);
    return { results: [{ status, wasTooSlow: status === 'slow' }] };
  });
  const workers = new CachingWorkers(1);
  async function isGraded(text, more = {}, following = {}) {
    const before = gradings;
    const submitted = {
      root,
      allowed: ['state.ts', 'lib/'],
      files: new Map([['exercise', { text }]]),
    };
    const runs = { folder: join(root, 'runs') };
    await workers.run({ kind: 'runs', chapter: '3', seed: 1, submitted, runs, ...more }, following);
    return gradings > before;
  }
  return { root, isGraded };
}

test('a program is graded once for each chapter and seed, until an import changes', async (t) => {
  const { root, isGraded } = watching(t);
  t.deepEqual([await isGraded('passed'), await isGraded('failed')], [true, true]);
  t.deepEqual([await isGraded('passed'), await isGraded('failed')], [false, false]);
  t.ok(await isGraded('passed', { chapter: '4' }));
  t.ok(await isGraded('passed', { seed: 2 }));
  for (const file of ['state.ts', 'lib/log.ts']) {
    utimesSync(join(root, file), 1, 1);
    t.ok(await isGraded('passed'), file);
  }
});

test('a failure is graded again if its run was overwritten or deleted', async (t) => {
  const { root, isGraded } = watching(t);
  await isGraded('failed');
  await isGraded('failed otherwise');
  t.notOk(await isGraded('failed', { runs: undefined }), 'but only if the run is wanted');
  t.ok(await isGraded('failed'));
  rmSync(join(root, 'runs'), { recursive: true });
  t.ok(await isGraded('failed'));
});

test('a remembered answer tells of its attacks again', async (t) => {
  const { isGraded } = watching(t);
  const told = [];
  const following = { onAttacks: (attacks) => told.push(...attacks) };
  await isGraded('passed');
  t.ok(await isGraded('passed', {}, following), 'nobody had asked for them');
  t.notOk(await isGraded('passed', {}, following));
  t.deepEqual(told, ['passed', 'passed']);
});

test('a cancelled job, a timeout, and a program in another language are not remembered', async (t) => {
  const { isGraded } = watching(t);
  for (const [text, more, following] of [
    ['passed', {}, { signal: AbortSignal.abort() }],
    ['slow'],
    ['', { submitted: { command: './raft' } }],
  ]) {
    await isGraded(text, more, following);
    t.ok(await isGraded(text, more), text);
  }
});
