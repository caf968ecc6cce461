// Faults outside a working majority stay in place, but only those that the graded features promise to tolerate.

import test from 'tape';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import {
  findOrWaitForLeader,
  expectReplicated,
} from '../../../../lib/trials/drivers/expectations.ts';
import {
  repairOnlyQuorum,
  expectAnswersDespiteFaults,
} from '../../../../lib/trials/nemesis/lasting-faults.ts';
import { catchMissedGoal, firstNodeIds, nodesExcept } from '../../../../lib/trials/trial.ts';

const tolerant = withFeatures(['check-quorum', 'prevote']);

/** The nodes that each node reaches once A, B, and C are repaired. */
function reachedWith({ node, rubric }): string[] {
  const run = new Run(node, { nodes: firstNodeIds(5) });
  const { cluster } = run;
  for (const id of ['C', 'E']) run.crash(id);
  for (const [from, to] of ['AB', 'AD', 'DE']) run.cut(from, to);
  repairOnlyQuorum(run, ['A', 'B', 'C'], rubric.abilities);
  const reached = (from) => nodesExcept(run, from).filter((to) => cluster.connected(from, to));
  return cluster.nodes.map((id) => (cluster.isUp(id) ? reached(id).join('') : 'down'));
}

test('with PreVote and CheckQuorum, all faults outside the working majority stay as they are', (t) => {
  t.deepEqual(reachedWith(tolerant), ['BCE', 'ACDE', 'ABDE', 'ABC', 'down']);
  t.end();
});

test('if either feature is not graded, the other nodes are cut off', (t) => {
  for (const features of [[], ['prevote'], ['check-quorum']])
    t.deepEqual(reachedWith(withFeatures(features)), ['BC', 'AC', 'AB', '', 'down']);
  t.end();
});

test('a deaf leader that blocks the majority is blamed only if CheckQuorum is graded', (t) => {
  const problemOf = ({ node }, { rubric }) => {
    const run = new Run(node, { nodes: firstNodeIds(3), seed: 1 });
    expectReplicated(run, 'x=1');
    const { id } = findOrWaitForLeader(run);
    for (const each of nodesExcept(run, id)) run.cut(each, id);
    return catchMissedGoal(() => expectAnswersDespiteFaults(run, 'goes', rubric.abilities))
      ?.message;
  };
  const onlyPreVote = withFeatures(['prevote']);
  t.match(
    problemOf(onlyPreVote, tolerant),
    /Now . leads\. . and . are up, and can reach each other/,
  );
  t.equal(problemOf(onlyPreVote, onlyPreVote), undefined);
  t.equal(problemOf(tolerant, tolerant), undefined);
  t.end();
});
