// Tests the message for a program whose build command fails.

import test from 'tape';
import { NotRunError } from '../../../../apps/grader/intake/items.ts';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import { createFolderWith } from '../handed-in.ts';

test('a build that fails without any output still gets a reason', async (t) => {
  const program = {
    kind: 'program',
    build: 'exit 1',
    command: './a.out',
    folder: createFolderWith({ 'raft.c': '' }),
  };

  const message = await loadSubmittedNode(program).catch((error) => error.message);

  t.equal(message, 'the build command failed without writing anything to standard error');
});

test("a build that can't start is not blamed on the program", async (t) => {
  const program = {
    kind: 'program',
    build: 'exit 0',
    command: './a.out',
    folder: `${createFolderWith({})}/gone`,
  };

  const error = await loadSubmittedNode(program).catch((thrown) => thrown);

  t.ok(error instanceof NotRunError);
  t.match(error.message, /its build could not be started \(.*ENOENT\)/);
});
