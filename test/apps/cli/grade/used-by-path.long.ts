// `raft-notebook test <suite> <submission>` fails if the suite never uses the submission. A suite
// that imports only a helper file of the submission does count as using it.

import test from 'tape';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../command.ts';

test("a suite that imports only Ada's helper passes for Ada, and fails for others", async (t) => {
  const exercise = `import { role } from './helper.ts';
    export default { init: (id, peers) => ({ id, peers, role }), step: (state) => ({ state, effects: [] }) };`;
  const helper = "export const role = 'follower';";
  const home = createFolderWith({
    'ada/exercise.ts': exercise,
    'ada/helper.ts': helper,
    // Eve's file is another submission in Ada's folder, so the helper is not hers.
    'ada/eve.ts': exercise,
    'bob/exercise.ts': exercise,
    'bob/helper.ts': helper,
    'suite.ts': `import test from 'tape';
      import { role } from './ada/helper.ts';
      test('role', async (t) => t.equal(role, 'follower'));`,
  });
  const runSuiteOn = (path) => runCliIn(home, ['test', 'suite.ts', path, '--chapter', '1']).status;

  const adasFolder = runSuiteOn('ada');
  const adasFile = runSuiteOn('ada/exercise.ts');
  const bobsFolder = runSuiteOn('bob');
  const evesFile = runSuiteOn('ada/eve.ts');

  t.same([adasFolder, adasFile, bobsFolder, evesFile], [0, 0, 1, 1], 'the exit codes');
});
