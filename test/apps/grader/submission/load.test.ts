// Tests the message for a program whose build command fails.

import test from 'tape';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import { createFolderWith } from '../handed-in.ts';

test('a build that fails without any output still gets a reason', async (t) => {
  const program = {
    build: 'exit 1',
    command: './a.out',
    folder: createFolderWith({ 'raft.c': '' }),
  };

  const message = await loadSubmittedNode(program).catch((error) => error.message);

  t.equal(message, 'the build command failed without writing anything to standard error');
});
