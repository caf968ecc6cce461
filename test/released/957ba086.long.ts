// What people made with an earlier release, commit 957ba086, must still work. That release wrote
// the files in ./957ba086/, so after a failure, fix today's code and leave those files alone.
// A grid is the table of logs on the page about log puzzles. The stepper steps through a run in the
// terminal, and a lab is a student's Go code for MIT 6.5840.

import { join } from 'node:path';
import test from 'tape';
import { parseLogsAddress } from '../../apps/website/browser/logs/link.ts';
import { buildLogGrid } from '../../lib/log-puzzles/grid.ts';
import { generatePracticeProblem } from '../../lib/log-puzzles/practice.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf, runCli } from './files.ts';

const { pathOf, stored, storedJson } = filesOf('957ba086');
const { grids, problems } = storedJson('links/logs.json');

test('a link to a grid leads to the same logs', (t) => {
  for (const { hash, logs } of grids) {
    const grid = parseLogsAddress(new URLSearchParams(hash));

    t.deepEqual(grid, buildLogGrid(logs), hash);
  }
  t.end();
});

test('the seed in a link to a practice problem leads to the same problem', (t) => {
  for (const releasedProblem of problems) {
    const { seed, kind, logs } = generatePracticeProblem(releasedProblem.seed);

    t.deepEqual({ seed, kind, logs }, releasedProblem);
  }
  t.end();
});

test('`test` replays all 51 steps of a run that was saved in the stepper', (t) => {
  const file = 'my-run.trace.jsonl';
  const folder = createFolderWith({ [file]: stored(`${file}.gz`) });

  const { status, stdout } = runCli('test', join(folder, file));

  t.equal(status, 0);
  t.match(stdout, /51 steps replayed/);
  t.end();
});

test('for the recording of a lab that hangs, `stress` shows the line that waits for a lock', (t) => {
  const recording = pathOf('hanging-lab.jsonl.gz');

  const { status, stdout } = runCli('stress', recording, '--out', createEmptyFolder(t));

  t.equal(status, 1);
  // "Check this: A server hangs … /tmp/lab/src/raft/crashes.go:32 in (*Raft).crash"
  t.match(stdout, /A server hangs[^]*crashes\.go:32/);
  t.end();
});
