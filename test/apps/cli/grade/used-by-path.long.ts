// A suite uses a submission even if it tests only one of its helpers.

import test from 'tape';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../command.ts';

test("a suite may test a submission's helper, but not somebody else's", async (t) => {
  const exercise = `import { role } from './helper.ts';
    export default { init: (id, peers) => ({ id, peers, role }), step: (state) => ({ state, effects: [] }) };`;
  const helper = "export const role = 'follower';";
  const home = createFolderWith({
    'ada/exercise.ts': exercise,
    'ada/helper.ts': helper,
    'ada/eve.ts': exercise,
    'bob/exercise.ts': exercise,
    'bob/helper.ts': helper,
    'suite.ts': `import test from 'tape';
      import { role } from './ada/helper.ts';
      test('role', async (t) => t.equal(role, 'follower'));`,
  });
  const statusOf = (path) => runCliIn(home, ['test', 'suite.ts', path, '--chapter', '1']).status;
  t.same(['ada', 'ada/exercise.ts', 'bob', 'ada/eve.ts'].map(statusOf), [0, 0, 1, 1]);
});
