// An npm script reads paths from where it was typed, and else from the root.

import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/root.ts';
import { resolveWorkingFolder } from '../../../lib/terminal/working-folder.ts';

test('the root is meant only if a file that is read exists there, and none where it was typed', (t) => {
  const typedIn = join(packageRoot, 'chapters/03-voting');
  for (const [args, meant] of [
    [['chapters/03-voting/exercise.ts', '--out', 'new.json'], packageRoot],
    [['--node=chapters/09-clients/clients.ts'], packageRoot],
    [['3', '--exec', 'python3 test/plain/raft.py'], packageRoot],
    [['exercise.ts'], typedIn],
    [['README.md'], typedIn],
    [['exercise.ts', '--course', 'docs'], typedIn],
    [['3', '--out', 'package.json'], typedIn],
    [['3', '--build', 'make test'], typedIn],
    [['nowhere.ts'], typedIn],
  ])
    t.equal(resolveWorkingFolder(args, typedIn, packageRoot), meant, args.join(' '));
  t.end();
});
