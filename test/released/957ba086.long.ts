// What people stored or shared with commit 957ba086 still opens. That commit has made the files in the folder of its name.

import { join } from 'node:path';
import test from 'tape';
import { parseLogsAddress } from '../../apps/website/browser/logs/link.tsx';
import { buildLogGrid } from '../../lib/log-puzzles/grid.ts';
import { generatePracticeProblem } from '../../lib/log-puzzles/practice.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf, runCli } from './files.ts';

const { pathOf, stored, storedJson } = filesOf('957ba086');
const { grids, problems } = storedJson('links/logs.json');

test('a link to a grid leads to the same logs', (t) => {
  for (const { hash, logs } of grids)
    t.deepEqual(parseLogsAddress(new URLSearchParams(hash)), buildLogGrid(logs), hash);
  t.end();
});

test('the seed in a link to a practice problem leads to the same problem', (t) => {
  for (const then of problems) {
    const { seed, kind, logs } = generatePracticeProblem(then.seed);
    t.deepEqual({ seed, kind, logs }, then);
  }
  t.end();
});

test('a run that was kept from the stepper passes as a test', (t) => {
  const file = 'my-run.trace.jsonl';
  const { status, stdout } = runCli(
    'test',
    join(createFolderWith({ [file]: stored(`${file}.gz`) }), file),
  );
  t.equal(status, 0);
  t.match(stdout, /51 steps replayed/);
  t.end();
});

test('the recording of a lab that hangs shows the line that waits for the lock', (t) => {
  const { status, stdout } = runCli(
    'stress',
    pathOf('hanging-lab.jsonl.gz'),
    '--out',
    createEmptyFolder(t),
  );
  t.equal(status, 1);
  t.match(stdout, /A server hangs[^]*crashes\.go:32/);
  t.end();
});
