// `BigMovesNemesis` injects large faults, such as "elect another leader", which small random ones
// rarely add up to. It must catch two mistakes that stall a cluster, and accuse no correct node,
// also with seeds that the grader doesn't use.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { leadersHearQuorum } from '../../../../lib/checks/properties/check-quorum.ts';
import { BigMovesNemesis } from '../../../../lib/trials/nemesis/big-moves.ts';
import { firstNodeIds, playTrial } from '../../../../lib/trials/trial.ts';
import { stalls } from '../../../bugs/stalls.ts';
import { designOf, firstWithFeatures } from '../../../plain/family/design.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { isNightly } from '../../../tiers.ts';

/** A script that has only big moves, with three to five nodes. */
const bigMoves = {
  nodes: (seed) => firstNodeIds(3 + (seed % 3)),
  play: (run, _seed, abilities) => new BigMovesNemesis(run, abilities).play(),
};

const seedsFrom = (first, count) => Array.from({ length: count }, (_, index) => first + index);

/** Plays big moves once for each seed, and returns the messages of the runs that fail. */
function findProblems(node, assignment, seeds) {
  const { abilities } = assignment.rubric;
  const properties = abilities.checkQuorum ? [leadersHearQuorum] : [];
  return seeds.flatMap(
    (seed) => playTrial(bigMoves, node, seed, properties, abilities).problem ?? [],
  );
}

const messagesByMistake = {
  // "for 7050 ms, a client kept sending x=91 to every leader, but got no result"
  'retry-waits-for-an-overwritten-entry':
    /for \d+ ms, a client kept sending \S+ to every leader, but got no result/,
  // "B has not heard from a majority of the voters B C (one half of its joint configuration) …"
  'quorum-check-accepts-either-group': /one half of its joint configuration/,
};

for (const [mistake, message] of Object.entries(messagesByMistake)) {
  test(`big moves find the mistake ${mistake}, with seeds that the grader doesn't use`, (t) => {
    // zoo.long.ts plays the grader's own seeds that find it.
    const { node: faulty, chapter } = stalls.find(({ name }) => name === mistake);
    const assignment = assignmentNamed(chapter);
    const otherSeeds = seedsFrom(1000, 60);
    const seedsForOurNode = seedsFrom(1000, isNightly ? 60 : 12);

    const withOtherSeeds = findProblems(faulty, assignment, otherSeeds);
    const withOurNode = findProblems(assignment.node, assignment, seedsForOurNode);

    t.match(withOtherSeeds.join(), message);
    t.deepEqual(withOurNode, []);
    t.end();
  });
}

test('correct designs get through big moves, whichever features they have', (t) => {
  // `designOf` draws a correct design of Raft from a seed. The first five have only Figure 2.
  const designSeeds = seedsFrom(firstWithFeatures - 5, isNightly ? 105 : 20);

  for (const designSeed of designSeeds) {
    const design = designOf(designSeed);
    const runSeeds = seedsFrom(100 * designSeed, isNightly ? 30 : 3);

    const problems = findProblems(nodeWith(design), assignmentFor(design), runSeeds);

    t.deepEqual(problems, [], `design ${designSeed}`);
  }
  t.end();
});
