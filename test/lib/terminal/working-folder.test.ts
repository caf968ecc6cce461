// npm runs a script in the root of the package, wherever the user typed the command. So a relative
// path may be meant from either folder, and `resolveWorkingFolder` has to choose.

import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { resolveWorkingFolder } from '../../../lib/terminal/working-folder.ts';

const userFolder = join(packageRoot, 'chapters/03-voting');

test('the root is chosen if an input file exists only from there', (t) => {
  const argumentLists = {
    'a path as an argument': ['chapters/03-voting/exercise.ts', '--out', 'new.json'],
    'a path in --flag=value': ['--node=chapters/09-clients/clients.ts'],
    'a path within a command': ['3', '--exec', 'python3 test/plain/raft.py'],
  };

  for (const [label, args] of Object.entries(argumentLists)) {
    t.equal(resolveWorkingFolder(args, userFolder, packageRoot), packageRoot, label);
  }
  t.end();
});

test('in all other cases, the folder where the user typed is chosen', (t) => {
  const argumentLists = {
    "the file exists only in the user's folder": ['exercise.ts'],
    'the file exists in both': ['README.md'],
    'one path exists in each': ['exercise.ts', '--course', 'docs'],
    'the file in the root is an output': ['3', '--out', 'package.json'],
    'a plain word in a command is no path, although test/ exists': ['3', '--build', 'make test'],
    'the file exists in neither': ['nowhere.ts'],
  };

  for (const [label, args] of Object.entries(argumentLists)) {
    t.equal(resolveWorkingFolder(args, userFolder, packageRoot), userFolder, label);
  }
  t.end();
});
