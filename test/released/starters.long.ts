// A capstone that a student began with the starter of a release still runs.

import { execFileSync, spawnSync } from 'node:child_process';
import test from 'tape';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { listSafetyProperties } from '../../lib/chapter/rubric.ts';
import { ProcessNode } from '../../lib/grader/sandbox/process-node.ts';
import { readPackageFile } from '../../lib/root.ts';
import { powerFailure } from '../../lib/trials/liveness/restarts.ts';
import { playTrial } from '../../lib/trials/trial.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf } from './files.ts';

for (const [release, file, tool, command, solution, loopStart] of [
  [
    'f3cd4f9e',
    'raft.py',
    'python3',
    'python3 raft.py',
    'test/plain/raft.py',
    'for line in sys.stdin:',
  ],
  [
    '7a7560fe',
    'raft.py',
    'python3',
    'python3 raft.py',
    'test/plain/raft.py',
    'for line in sys.stdin:',
  ],
  ['f3cd4f9e', 'raft.go', 'go', './raft', 'test/cases/capstone/correct.go', 'func main() {'],
]) {
  const skip = spawnSync(tool, ['--help']).error !== undefined;
  test(`a node with the main loop of ${release}'s ${file} survives restarts`, { skip }, (t) => {
    const [blank, loop] = filesOf(release).stored(`starters/${file}.gz`).split(loopStart);
    const [code, ownLoop] = readPackageFile(solution).split(loopStart);
    t.ok(ownLoop, `the loop of ${solution} is replaced`);
    // Python's loop calls a helper of the starter. The solution's init and step replace the blank ones.
    const helpers = tool === 'python3' ? blank : '';
    const folder = createFolderWith({ [file]: helpers + code + loopStart + loop });
    if (tool === 'go') execFileSync(tool, ['build', file], { cwd: folder });
    const node = new ProcessNode({ command, folder });
    t.teardown(() => node.stop());
    const { rubric } = assignmentNamed('capstone-restart');
    const { run, problem } = playTrial(
      powerFailure,
      node,
      1,
      listSafetyProperties(rubric),
      rubric.abilities,
    );
    t.equal(problem, undefined);
    t.ok(run.acts.some(({ type }) => type === 'restart'));
    t.end();
  });
}
