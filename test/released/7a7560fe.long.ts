// What commit 7a7560fe wrote for a student or a teacher still works. That commit has made the files in the folder of its name.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../lib/root.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf, runCli } from './files.ts';

const { stored } = filesOf('7a7560fe');

test('the failing run of a node with its own spellings replays against that node', (t) => {
  const folder = createFolderWith({
    'safety.trace.jsonl': stored('own-spelling.trace.jsonl.gz'),
    'raft.ts': readPackageFile('test/released/own-spelling.ts').replace('../plain/', './'),
    'figure-2.ts': readPackageFile('test/plain/figure-2.ts'),
  });
  const trace = join(folder, 'safety.trace.jsonl');
  const { status, stdout, stderr } = runCli('test', trace, join(folder, 'raft.ts'));
  t.equal(status, 0, stderr);
  t.match(stdout, /6 steps replayed, with the same states and effects/);
  t.equal(runCli('test', trace, join(folder, 'figure-2.ts')).status, 1, 'but not a correct one');
  t.match(runCli('run', trace, '--print').stdout, /^Step 6\b/m);
  t.end();
});

test("a class's results can be continued with their seed and column, and no file counts as edited", (t) => {
  const out = copyReleasedFolder(t, '7a7560fe/class');
  const blank = stored('blank/chapters/01-roles/exercise.ts.gz');
  // Another version grades everybody again, so it needs work from both students.
  const download = createFolderWith({
    'ada_4001_90005_exercise.ts': blank,
    'bob_4002_90006_exercise.ts': blank,
  });
  const flags = ['--all', '--continue', '--chapter', '1', '--skip-types', '--out', out];
  const { stdout } = runCli('grade', download, ...flags);
  t.match(stdout, /bob: 7\.76 → 0/);
  t.doesNotMatch(stdout, /edited|your edits/);
  const written = (name: string) => readFileSync(join(out, name), 'utf8');
  const [{ seed }] = JSON.parse(stored('class/.rows.json.gz'));
  t.ok(written('summary.csv').includes(`,${seed},`));
  t.match(written('canvas.csv'), /"Raft notebook: 01-roles"/);
  t.equal(written('summary-previous-2.csv'), stored('class/summary.csv.gz'));
  t.end();
});
