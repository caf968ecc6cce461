// `watch` knows the folders that a verdict depends on.

import { join } from 'node:path';
import test from 'tape';
import { listProgramFolders } from '../../../../apps/cli/watch/inputs.ts';
import { createFolderWith } from '../../grader/handed-in.ts';

test('the packages that a program names are watched, but not its data, other code, or our output', (t) => {
  const folder = createFolderWith({
    'raft.py': 'from parts.log import store  # graded, data',
    'parts/log/store.py': '',
    'data/state.json': '',
    'venv/site.py': '',
    'graded/debug.py': '',
  });
  t.deepEqual(listProgramFolders(folder), [folder, join(folder, 'parts/log')]);
  t.end();
});
