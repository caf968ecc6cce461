// What `node` and `replay` say if their data folder has no cluster.

import { readdirSync } from 'node:fs';
import test from 'tape';
import { createEmptyFolder } from '../../database/folders.ts';
import { runCliIn } from '../command.ts';

for (const args of [['node', 'A'], ['replay']]) {
  test(`\`${args[0]}\` without a cluster names the cause and the remedy, and has exit code 2`, (t) => {
    const folder = createEmptyFolder(t);

    const { status, stderr } = runCliIn(folder, [...args, '--data', 'none']);

    t.equal(status, 2);
    // The dot in none.cluster stands for either path separator.
    t.match(stderr, /^No cluster was found, because the file none.cluster\.json does not exist\./);
    t.match(stderr, /Use `--data` to choose the folder of an existing cluster/);
    t.match(stderr, /\n {2}npx raft-notebook cluster --data none\n$/);
    t.deepEqual(readdirSync(folder), [], 'nothing is created');
    t.end();
  });
}
