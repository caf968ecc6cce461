// A difference at the start comes before every other cause, so no correct design may have one.

import test from 'tape';
import { stepsIn } from '../../../../lib/grader/blame/evidence.ts';
import { wrongStart } from '../../../../lib/grader/blame/wrong-start.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { elect } from '../../../../lib/trials/expectations.ts';
import { designOf } from '../../../plain/family/design.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { chapterNamed } from '../../../support.ts';

test('no member of the family is blamed for how it starts or restarts', (t) => {
  const nodes = ['A', 'B', 'C'];
  const blamed = [];
  for (let seed = 290; seed < 330; seed++) {
    const design = designOf(seed);
    const node = nodeWith(design);
    const run = new Run(node, { nodes, seed });
    const { id } = elect(run);
    for (const writes of [1, 12]) {
      for (let count = 0; count < writes; count++) run.request(id, `x=${count}`);
      run.runFor(100 + 25 * writes);
      const follower = nodes.find((each) => each !== id);
      run.crash(follower);
      run.restart(follower);
    }
    const { comparedWith, node: ours } = assignmentFor(design);
    const { starts } = stepsIn(node, { nodes, acts: run.acts });
    const cause = wrongStart(comparedWith?.[0] ?? ours, nodes, starts);
    if (cause) blamed.push(`${seed}: ${JSON.stringify(cause.fields)}`);
  }
  t.deepEqual(blamed, []);
  t.end();
});

test('a node with changes of members need not start with a snapshot', (t) => {
  const { node } = chapterNamed('11-membership');
  const state = { ...node.init('A', ['B', 'C']), snapshot: null };
  t.equal(wrongStart(node, ['A', 'B', 'C'], [{ number: 0, state }]), undefined);
  t.end();
});
