// What people made with an earlier release, commit 7a7560fe, must still work. That release wrote
// the files in ./7a7560fe/, so after a failure, fix today's code and leave those files alone.
// A trace is a recorded run. `test` replays it against a node, and passes if the node acts alike.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../lib/files/root.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf, runCli } from './files.ts';

const { stored, storedJson } = filesOf('7a7560fe');

test('the failing run of a node with Go-style zero values replays only against that node', (t) => {
  // The node in own-spelling.ts wraps the correct figure-2.ts. It has "" for no vote and one struct
  // for all messages, and it never saves its vote.
  const folder = createFolderWith({
    'safety.trace.jsonl': stored('own-spelling.trace.jsonl.gz'),
    'raft.ts': readPackageFile('test/released/own-spelling.ts').replace('../plain/', './'),
    'figure-2.ts': readPackageFile('test/plain/figure-2.ts'),
  });
  const trace = join(folder, 'safety.trace.jsonl');

  const withSameNode = runCli('test', trace, join(folder, 'raft.ts'));
  const withCorrectNode = runCli('test', trace, join(folder, 'figure-2.ts'));
  const printed = runCli('run', trace, '--print');

  t.equal(withSameNode.status, 0, withSameNode.stderr);
  t.match(withSameNode.stdout, /6 steps replayed, with the same states and effects/);
  t.equal(withCorrectNode.status, 1, 'a correct node acts differently');
  t.match(printed.stdout, /^Step 6\b/m, 'the last step is printed');
  t.end();
});

test("`grade --continue` keeps the seed and the Canvas column of a class's old results", (t) => {
  const out = copyReleasedFolder(t, '7a7560fe/class');
  const readResult = (name: string) => readFileSync(join(out, name), 'utf8');
  const [{ seed }] = storedJson('class/.rows.json.gz');
  // A later release grades everybody again, so it needs work from both students.
  const blank = stored('blank/chapters/01-roles/exercise.ts.gz');
  const download = createFolderWith({
    'ada_4001_90005_exercise.ts': blank,
    'bob_4002_90006_exercise.ts': readPackageFile('chapters/01-roles/roles.ts'),
  });
  const flags = ['--all', '--continue', '--chapter', '1', '--skip-types', '--out', out];

  const { stdout } = runCli('grade', download, ...flags);

  t.match(stdout, /bob: 7\.76 → 20/);
  // Ada's blank exercise doesn't replace her earlier work, which is not in the download.
  t.match(stdout, /ada: 20 → no grade/);
  t.doesNotMatch(stdout, /edited|your edits/, "no old file is mistaken for a teacher's edit");
  t.ok(readResult('summary.csv').includes(`,${seed},`), 'the seed is the same');
  t.match(readResult('canvas.csv'), /"Raft notebook: 01-roles"/);
  t.equal(readResult('summary-previous-2.csv'), stored('class/summary.csv.gz'), 'a backup is kept');
  t.end();
});
