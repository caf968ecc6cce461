// A correct capstone in Python or Go must earn its points however it was saved or renamed, or else
// get no grade. These tests grade only `elect`, the capstone's first milestone.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { createStubWorkers } from '../../cli/stub-workers.ts';
import { bypassPythonWrapper } from '../environment.ts';
import { gradeClass } from '../grade-class.ts';
import { passIfItStarts } from './start-only.ts';

const skip =
  !process.env.NO_SKIPS &&
  spawnSync('sh', ['-c', 'command -v python3 && command -v go']).status !== 0;

const python = readPackageFile('test/cases/capstone/correct.py');
const go = readPackageFile('test/cases/capstone/correct.go');
const unmarked = (text) => Buffer.from(text, 'utf16le');
const marked = (text) => unmarked(`\uFEFF${text}`);

async function listPoints(files, ...flags) {
  const workers = createStubWorkers(passIfItStarts);
  const { points } = await gradeClass(files, ['--chapter', 'elect', ...flags], { workers });
  return points;
}

test('a Python program finds the helper that Canvas has renamed', { skip }, async (t) => {
  bypassPythonWrapper(t);
  const files = {
    'ada_11_101_raft-1.py': `import helpers\n${python}`,
    'ada_11_102_helpers-1.py': 'debug = False',
    // Bo has repaired his helper.
    'bo_12_103_raft.py': `import helpers\n${python}`,
    'bo_12_104_helpers.py': 'raise Exception()',
    'bo_12_105_helpers-1.py': 'debug = False',
  };

  t.deepEqual(await listPoints(files, '--allow-unsandboxed'), [60, 60]);
  t.deepEqual(await listPoints(files, '--exec', 'python3 raft.py'), [60, 60], 'with --exec');
});

test(
  'UTF-16 with a mark, or in an unrelated file, costs a class no points',
  { skip },
  async (t) => {
    bypassPythonWrapper(t);
    const files = {
      'ada/raft.py': marked(python),
      'bo/raft.go': marked(go).swap16(),
      'cy/raft.py': python,
      'cy/scribbles.py': unmarked('print(1)'),
    };

    t.deepEqual(await listPoints(files, '--allow-unsandboxed'), [60, 60, 60]);
  },
);

test('a program that runs in place gets no grade only if it needs UTF-16', { skip }, async (t) => {
  bypassPythonWrapper(t);
  const files = {
    'ada/raft.py': marked(python),
    'cy/raft.py': python,
    'cy/scribbles.py': unmarked('print(1)'),
  };

  t.deepEqual(await listPoints(files, '--exec', 'python3 raft.py'), [null, 60]);
});
