// `raft-notebook test <suite> <submission>` fails if the suite never uses the submission. A suite
// that imports only a helper file of the submission does count as using it.

import { join } from 'node:path';
import test from 'tape';
import { watchUseByPath } from '../../../../apps/cli/grade/used-by-path.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../command.ts';

test("a suite that imports only Ada's helper uses her submission, and no other", async (t) => {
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
  const expectedByPath = { ada: true, 'ada/exercise.ts': true, bob: false, 'ada/eve.ts': false };

  for (const [path, expected] of Object.entries(expectedByPath)) {
    const isUsed = await watchUseByPath(join(home, 'suite.ts'), [join(home, path)]);

    t.equal(isUsed(), expected, path);
  }

  const { status } = runCliIn(home, ['test', 'suite.ts', 'ada/exercise.ts', '--chapter', '1']);

  t.equal(status, 0, 'the command passes');
});
