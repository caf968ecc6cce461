// `watch` grades a program again whenever one of its source files is saved. This tests which
// folders it watches for a Python program, and what it removes so that Python sees each save.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import {
  listProgramFolders,
  removePythonCaches,
} from '../../../../apps/grader/submission/program-sources.ts';
import { createFolderWith } from '../handed-in.ts';

test('a subfolder is watched if the program mentions it and it has code, unless it is ours', (t) => {
  const folder = createFolderWith({
    'raft.py': 'from parts.log import store  # graded, data',
    'parts/log/store.py': '',
    // raft.py mentions this folder, but it has no code.
    'data/state.json': '',
    // This folder has code, but raft.py doesn't mention it.
    'venv/site.py': '',
    // This folder is mentioned and has code, but `watch` itself writes it in each check.
    'graded/debug.py': '',
  });

  const watchedFolders = listProgramFolders(folder);

  t.deepEqual(watchedFolders, [folder, join(folder, 'parts/log')]);
  t.end();
});

test("of the files in `__pycache__`, only Python's compiled modules are removed", (t) => {
  const folder = createFolderWith({
    'raft.py': 'import limits',
    '__pycache__/limits.cpython-314.pyc': '',
    '__pycache__/notes.txt': 'mine',
  });

  removePythonCaches(folder);

  t.deepEqual(readdirSync(join(folder, '__pycache__')), ['notes.txt']);
  t.end();
});
