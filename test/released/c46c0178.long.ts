// What commit c46c0178 wrote for a student still works. That commit has made the files in the folder of its name.

import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { safetyOf } from '../../lib/chapter/rubric.ts';
import { ProcessNode } from '../../lib/grader/sandbox/process-node.ts';
import { textOf } from '../../lib/root.ts';
import { parseTrace } from '../../lib/trace/format.ts';
import { powerFailure } from '../../lib/trials/liveness/restarts.ts';
import { playTrial } from '../../lib/trials/trial.ts';
import { holding } from '../apps/grader/handed-in.ts';
import { filesOf, typed } from './files.ts';

test('a trace with a turning point that names its messages opens whole', (t) => {
  const file = 'minority-returns.trace.jsonl';
  const text = filesOf('c46c0178').stored(`${file}.gz`);
  const { arrived, inFlight } = parseTrace(text, file).header.turningPoints.at(-1);
  t.deepEqual({ arrived, inFlight }, { arrived: ['A>C'], inFlight: ['B>C'] });
  t.match(typed('run', join(holding({ [file]: text }), file), '--print').stdout, /^Step 22\b/m);
  t.end();
});

for (const [file, tool, command, solution, loopStart] of [
  ['raft.py', 'python3', 'python3 raft.py', 'test/plain/raft.py', 'for line in sys.stdin:'],
  ['raft.go', 'go', './raft', 'test/cases/capstone/correct.go', 'func main() {'],
]) {
  const skip = spawnSync(tool, ['--help']).error !== undefined;
  test(`a node with the main loop of the released ${file} survives restarts`, { skip }, (t) => {
    // This release wrote the same starters as that one.
    const [, loop] = filesOf('f3cd4f9e').stored(`starters/${file}.gz`).split(loopStart);
    const [code, ownLoop] = textOf(solution).split(loopStart);
    t.ok(ownLoop, `the loop of ${solution} is replaced`);
    const folder = holding({ [file]: code + loopStart + loop });
    if (tool === 'go') execFileSync(tool, ['build', file], { cwd: folder });
    const node = new ProcessNode({ command, folder });
    t.teardown(() => node.stop());
    const { rubric } = assignmentNamed('capstone-restart');
    const { run, problem } = playTrial(powerFailure, node, 1, safetyOf(rubric), rubric.abilities);
    t.equal(problem, undefined);
    t.ok(run.acts.some(({ type }) => type === 'restart'));
    t.end();
  });
}
