// After its faults, the grader may repair only a quorum, and still expect progress. The other nodes
// keep their links to that quorum only if both PreVote and CheckQuorum are graded, because without
// those features they could disrupt it. `withFeatures` builds an assignment, with our node for it.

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

const withBothFeatures = withFeatures(['check-quorum', 'prevote']);

/**
 * Crashes C and E, cuts three links in one direction, and then repairs the quorum A, B, C. For each
 * node from A to E, returns those to which it has a link, such as 'BC', or else 'down'.
 */
function listLinksAfterRepair({ node, rubric }) {
  const run = new Run(node, { nodes: firstNodeIds(5) });
  run.crash('C');
  run.crash('E');
  run.cut('A', 'B');
  run.cut('A', 'D');
  run.cut('D', 'E');

  repairOnlyQuorum(run, ['A', 'B', 'C'], rubric.abilities);

  const { cluster } = run;
  const linksFrom = (from) => nodesExcept(run, from).filter((to) => cluster.connected(from, to));
  return cluster.nodes.map((id) => (cluster.isUp(id) ? linksFrom(id).join('') : 'down'));
}

test('with PreVote and CheckQuorum, all faults outside the quorum stay as they are', (t) => {
  const links = listLinksAfterRepair(withBothFeatures);

  // C is up, and A reaches B again. But A doesn't reach D, D doesn't reach E, and E stays down.
  t.deepEqual(links, ['BCE', 'ACDE', 'ABDE', 'ABC', 'down']);
  t.end();
});

test('if either feature is not graded, the nodes outside the quorum are cut off', (t) => {
  for (const features of [[], ['prevote'], ['check-quorum']]) {
    const links = listLinksAfterRepair(withFeatures(features));

    // A, B, and C reach only each other, D reaches nobody, and E stays down.
    t.deepEqual(links, ['BC', 'AC', 'AB', '', 'down'], `features: ${features}`);
  }
  t.end();
});

/**
 * Makes the leader of three nodes deaf: it can send, but receives nothing. Then expects the other
 * two to serve a client, and returns the grader's message if they don't.
 */
function findProblemWithDeafLeader({ node, gradedBy }) {
  const run = new Run(node, { nodes: firstNodeIds(3), seed: 1 });
  expectReplicated(run, 'x=1');
  const leader = findOrWaitForLeader(run).id;
  for (const follower of nodesExcept(run, leader)) run.cut(follower, leader);

  // With 'goes', the repaired quorum leaves out the leader.
  const { abilities } = gradedBy.rubric;
  return catchMissedGoal(() => expectAnswersDespiteFaults(run, 'goes', abilities))?.message;
}

test('a deaf leader that blocks the majority is blamed only if CheckQuorum is graded', (t) => {
  const withPreVote = withFeatures(['prevote']);

  const lacksCheckQuorum = findProblemWithDeafLeader({
    node: withPreVote.node,
    gradedBy: withBothFeatures,
  });
  const needsNoCheckQuorum = findProblemWithDeafLeader({
    node: withPreVote.node,
    gradedBy: withPreVote,
  });
  const hasCheckQuorum = findProblemWithDeafLeader({
    node: withBothFeatures.node,
    gradedBy: withBothFeatures,
  });

  // "… but got no result. Now A leads. B and C are up, and can reach each other."
  t.match(lacksCheckQuorum, /Now . leads\. . and . are up, and can reach each other/);
  t.equal(needsNoCheckQuorum, undefined);
  t.equal(hasCheckQuorum, undefined);
  t.end();
});
