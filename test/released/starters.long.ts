// In the capstone, a student writes a whole Raft. Its starter file has a main loop that talks to
// the grader, and a student keeps that loop from the release that they began with. These tests put
// the loops of earlier releases under a correct Raft, which must then work with today's grader.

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

// `solution` is a correct Raft in that language. The main loop goes from `loopStart` to the end of
// the file, in both the starter and the solution.
const python = {
  file: 'raft.py',
  tool: 'python3',
  command: 'python3 raft.py',
  solution: 'test/plain/raft.py',
  loopStart: 'for line in sys.stdin:',
};
const go = {
  file: 'raft.go',
  tool: 'go',
  command: './raft',
  solution: 'test/cases/capstone/correct.go',
  loopStart: 'func main() {',
};

for (const { release, file, tool, command, solution, loopStart } of [
  { release: 'f3cd4f9e', ...python },
  { release: '7a7560fe', ...python },
  { release: 'f3cd4f9e', ...go },
]) {
  const skip = spawnSync(tool, ['--help']).error !== undefined;

  test(`a node with the main loop of ${release}'s ${file} survives restarts`, { skip }, (t) => {
    const starter = filesOf(release).stored(`starters/${file}.gz`);
    const [starterCode, starterLoop] = starter.split(loopStart);
    const [solutionCode, solutionLoop] = readPackageFile(solution).split(loopStart);
    t.ok(solutionLoop, `the loop of ${solution} is replaced`);

    // Python's loop may call a helper of the starter, so the starter's code stays. The solution
    // comes after it, and so replaces its blank `init` and `step`.
    const helpers = tool === 'python3' ? starterCode : '';
    const folder = createFolderWith({ [file]: helpers + solutionCode + loopStart + starterLoop });
    if (tool === 'go') execFileSync(tool, ['build', file], { cwd: folder });
    const node = new ProcessNode({ command, folder });
    t.teardown(() => node.stop());

    // A trial is a seeded run with a goal to reach. In this one, the nodes crash and restart.
    const { rubric } = assignmentNamed('capstone-restart');
    const properties = listSafetyProperties(rubric);
    const seed = 1;
    const { run, problem } = playTrial(powerFailure, node, seed, properties, rubric.abilities);

    t.equal(problem, undefined);
    t.ok(run.acts.some(({ type }) => type === 'restart'));
    t.end();
  });
}
