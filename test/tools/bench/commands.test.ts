// The benchmark must time every command for users. These tests only read its list of rows.

import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { listArgs } from '../../../tools/bench/command-table.ts';
import { commandRows } from '../../../tools/bench/commands.ts';
import { runCliIn } from '../../apps/cli/command.ts';

test('the benchmark times `tsx` and every subcommand in the help, on a small and a large input', (t) => {
  const { stdout } = runCliIn(packageRoot, ['--help']);
  const [, listOfCommands] = stdout.split('All commands:');
  // "  check-log  check etcd's logs, or traces of its Raft library"
  const subcommands = [...listOfCommands.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name);

  for (const size of ['small', 'large']) {
    const timed = new Set(commandRows.map((row) => listArgs(row[size])[0]));

    t.deepEqual([...timed].toSorted(), [...subcommands, 'tsx'].toSorted(), size);
  }
  t.end();
});
