// A correct capstone in Python or Go must earn its points however it was saved or renamed, or else
// get no grade. These tests grade only `elect`, the capstone's first milestone.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { runCliIn } from '../../cli/short-gradings.ts';
import { createFolderWith } from '../handed-in.ts';

const skip =
  !process.env.NO_SKIPS &&
  spawnSync('sh', ['-c', 'command -v python3 && command -v go']).status !== 0;

const python = readPackageFile('test/cases/capstone/correct.py');
const go = readPackageFile('test/cases/capstone/correct.go');
const unmarked = (text) => Buffer.from(text, 'utf16le');
const marked = (text) => unmarked(`\uFEFF${text}`);

function gradeClass(files, ...flags) {
  const download = createFolderWith(files);
  const folder = createFolderWith({});
  runCliIn(folder, ['grade', download, '--all', '--chapter', 'elect', ...flags]);
  const rows = JSON.parse(readFileSync(join(folder, 'graded/.rows.json'), 'utf8'));
  return rows.map((row) => row.points);
}

test('a Python program finds the helper that Canvas has renamed', { skip }, (t) => {
  const files = {
    'ada_11_101_raft-1.py': `import helpers\n${python}`,
    'ada_11_102_helpers-1.py': 'debug = False',
    // Bo has repaired his helper.
    'bo_12_103_raft.py': `import helpers\n${python}`,
    'bo_12_104_helpers.py': 'raise Exception()',
    'bo_12_105_helpers-1.py': 'debug = False',
  };

  t.deepEqual(gradeClass(files, '--allow-unsandboxed'), [60, 60]);
  t.deepEqual(gradeClass(files, '--exec', 'python3 raft.py'), [60, 60], 'with --exec');
  t.end();
});

test('UTF-16 with a mark, or in an unrelated file, costs a class no points', { skip }, (t) => {
  const files = {
    'ada/raft.py': marked(python),
    'bo/raft.go': marked(go).swap16(),
    'cy/raft.py': python,
    'cy/scribbles.py': unmarked('print(1)'),
  };

  t.deepEqual(gradeClass(files, '--allow-unsandboxed'), [60, 60, 60]);
  t.end();
});

test('a program that runs in place gets no grade only if it needs UTF-16', { skip }, (t) => {
  const files = {
    'ada/raft.py': marked(python),
    'cy/raft.py': python,
    'cy/scribbles.py': unmarked('print(1)'),
  };

  t.deepEqual(gradeClass(files, '--exec', 'python3 raft.py'), [null, 60]);
  t.end();
});
