// The example test that `init` gives a student, who adds their own tests of the capstone to it.
//
// It has a folder of its own, with its own settings for the editor. In `capstone/`, its import of
// tape would give raft.ts the types of Node.js, so the editor would accept what `watch` refuses.

import { posix } from 'node:path';
import { capstoneTestFile } from '../../../lib/chapter/files.ts';
import type { ProjectFiles } from './project-files.ts';
import { formatJson } from './project-files.ts';

const exampleTest = `// Your own tests of your capstone, in whichever language you write it. They are never graded.
// Run them with: npx raft-notebook test capstone
// To learn what else a run can do: npx raft-notebook notebook docs/api.md

import test from 'tape';
import { underTest } from 'raft-notebook';

// A test also fails as soon as its run breaks one of Raft's safety properties.
const { start } = underTest('capstone');

// Your node needs the second milestone, Replicate, to pass this test.
test('A leader that is cut off commits nothing, and the others go on without it', async (t) => {
  const nodes = ['A', 'B', 'C'];
  const run = start(...nodes);
  run.commit('x=1'); // This waits until every node has applied the command.
  const oldLeader = run.leader();
  const others = nodes.filter((node) => node !== oldLeader);
  const indexBefore = run.stateOf(oldLeader).commitIndex;

  run.partition([oldLeader], others);
  run.request(oldLeader, 'x=2');
  run.commit('x=3'); // Now this waits only for the larger group.

  // A leader may add a no-op to its log, so compare indexes instead of expecting a number.
  const newLeader = run.leader();
  t.notEqual(newLeader, oldLeader, 'the others elect a new leader');
  t.ok(run.stateOf(newLeader).commitIndex > indexBefore, 'the new leader commits');
  t.equal(run.stateOf(oldLeader).commitIndex, indexBefore, 'the old leader commits nothing more');

  // A test may pass for the wrong reason. To step through its run up to any line, fail it there,
  // and paste the "See this run" command:
  // t.fail('show me this run');
});
`;

export const capstoneTestFiles: ProjectFiles = {
  [capstoneTestFile]: exampleTest,
  [posix.join(capstoneTestFile, '../tsconfig.json')]: formatJson({
    compilerOptions: {
      target: 'esnext',
      module: 'preserve',
      strict: true,
      noEmit: true,
      allowImportingTsExtensions: true,
      skipLibCheck: true,
    },
  }),
};
