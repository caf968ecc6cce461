// Runs of big moves find stalls and accuse no correct node, also with seeds that the grader doesn't use.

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

const bigMoves = {
  nodes: (seed) => firstNodeIds(3 + (seed % 3)),
  play: (run, _seed, abilities) => new BigMovesNemesis(run, abilities).play(),
};

const seedsFrom = (first, length) => Array.from({ length }, (_, place) => first + place);

const problemsOf = (node, { rubric: { abilities } }, seeds, script = bigMoves): string[] =>
  seeds.flatMap((seed) => {
    const properties = abilities.checkQuorum ? [leadersHearQuorum] : [];
    return playTrial(script, node, seed, properties, abilities).problem ?? [];
  });

for (const [name, problem] of [
  [
    'retry-waits-for-an-overwritten-entry',
    /for \d+ ms, a client kept sending \S+ to every leader, but got no result/,
  ],
  ['quorum-check-accepts-either-group', /one half of its joint configuration/],
]) {
  test(`big moves find the mistake ${name}, with the grader's seeds and with others`, (t) => {
    const { node, chapter } = stalls.find((bug) => bug.name === name);
    const assignment = assignmentNamed(chapter);
    const goal = assignment.rubric.goals.find((each) => each.name.startsWith('storms-'));
    t.match(problemsOf(node, assignment, seedsFrom(0, goal.runs), goal).join(), problem);
    t.match(problemsOf(node, assignment, seedsFrom(1000, 60)).join(), problem);
    t.deepEqual(problemsOf(assignment.node, assignment, seedsFrom(1000, 60)), []);
    t.end();
  });
}

test('correct designs get through big moves, whichever features they have', (t) => {
  for (const member of seedsFrom(firstWithFeatures - 5, isNightly ? 105 : 20)) {
    const design = designOf(member);
    const seeds = seedsFrom(100 * member, isNightly ? 30 : 6);
    t.deepEqual(problemsOf(nodeWith(design), assignmentFor(design), seeds), [], `member ${member}`);
  }
  t.end();
});
