// Progress is demanded of the fewest nodes that are enough, and never of fewer.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { changeVotersTo, votersOf } from '../../../../lib/trials/drivers/administrator.ts';
import {
  findOrWaitForLeader,
  expectAnswered,
} from '../../../../lib/trials/drivers/expectations.ts';
import {
  findMinimalQuorum,
  withMinimalQuorum,
} from '../../../../lib/trials/nemesis/minimal-quorum.ts';
import { changesOfMembers, unreachableNode } from '../../../../lib/trials/liveness/membership.ts';
import { stormsWithChanges } from '../../../../lib/trials/liveness/survive-storms.ts';
import { firstNodeIds, nodesExcept, playTrial } from '../../../../lib/trials/trial.ts';
import { tooMany } from '../../../bugs/too-many.ts';
import { textbookNode } from '../../../plain/family/textbook.ts';
import { majorityOfTheUnion } from '../../../bugs/edited.ts';
import { longTest } from '../../../tiers.ts';

const membership = assignmentNamed('11-membership');
const nodes = firstNodeIds(5);

/** A node is `[voters, entries, role]`, such as `['ABC BCD', 2, 'leader']`. The others have the voters A B C and no entry. */
function fewest(states, leader = 'goes'): string {
  const init = (id, peers) => {
    const [voters, length, role = 'follower'] = states[id] ?? ['ABC', 0];
    const configuration = voters.split(' ').map((group) => group.split(''));
    const log = Array.from({ length }, () => ({ term: 1, command: 'x=1' }));
    return { id, peers, role, configuration, log };
  };
  const run = new Run({ init, step: (state) => ({ state, effects: [] }) }, { nodes });
  return findMinimalQuorum(run, nodes, { leader }).join('');
}

test('a joint configuration takes a majority of each group, and no more', (t) => {
  const joint = (voters) => ({ A: [voters, 2, 'leader'], B: [voters, 2], C: [voters, 1] });
  t.equal(fewest(joint('ABC BCD')), 'BC');
  t.equal(fewest(joint('ABC BCD'), 'stays'), 'ACD', 'C has more to catch up with than B');
  t.equal(fewest(joint('ABC ADE')), 'BCDE');
  t.end();
});

test('a configuration that only the leader stores counts only if the leader stays', (t) => {
  const states = { A: ['ABC DE', 2, 'leader'], B: ['ABC', 1] };
  t.equal(fewest(states), 'BC');
  t.equal(fewest(states, 'stays'), 'ACDE');
  t.end();
});

test('an old configuration does not count if a newer log keeps its nodes from winning', (t) => {
  t.equal(fewest({ A: ['ABCD', 1, 'leader'], B: ['ABCD', 1] }), 'BCD');
  t.end();
});

test('a removed leader stays if nobody else can win', (t) => {
  const others = { C: ['AB', 0], D: ['AB', 0], E: ['AB', 0] };
  t.equal(fewest({ ...others, A: ['B', 1, 'leader'], B: ['AB', 0] }), 'AB');
  t.equal(fewest({ ...others, A: ['B', 1], B: ['AB', 0] }), 'ABCDE', 'without a leader, all stay');
  t.end();
});

test('nodes that their own change makes too few are not blamed, and get help', (t) => {
  const run = new Run(membership.node, { nodes: firstNodeIds(3), seed: 1 });
  expectAnswered(run, 'x=1');
  const { id } = findOrWaitForLeader(run);
  const served = [];
  withMinimalQuorum(run, { rest: 'down', leader: 'stays' }, (run, kept) => {
    if (votersOf(run, id).length === 3) changeVotersTo(run, [id, ...nodesExcept(run, ...kept)]);
    expectAnswered(run, 'x=2', kept);
    served.push(kept.toSorted());
  });
  t.deepEqual(served, [votersOf(run, id)]);
  t.equal(served[0].length, 2);
  t.end();
});

longTest('each mistake that needs too many nodes misses a goal', (t) => {
  for (const { name, node } of tooMany) {
    const misses = (goal, seed) =>
      playTrial(goal, node, seed, [], membership.rubric.abilities).problem;
    t.ok(
      misses(changesOfMembers, 1) ?? misses(changesOfMembers, 0) ?? misses(unreachableNode, 0),
      name,
    );
  }
  t.end();
});

longTest(
  'without PreVote, new nodes whose terms are ahead do not keep a change from ending',
  (t) => {
    const { abilities } = withFeatures(['membership']).rubric;
    const node = textbookNode(['membership'], { changes: 'single' });
    // In these rare storms, the change never ends unless the administrator crashes a new node that has deposed the leader.
    for (const seed of [214, 449])
      t.equal(playTrial(stormsWithChanges, node, seed, [], abilities).problem, undefined);
    t.end();
  },
);

longTest(
  'a node that waits for a majority of all voters together is told who was up',
  async (t) => {
    const node = await majorityOfTheUnion();
    const plans = planRuns(membership, 1).filter(({ goal }) => goal === changesOfMembers);
    const results = assessNode(membership, node, 1, { plans }).unexplained();
    const { id, verdict, details } = results.find(({ status }) => status === 'failed');
    t.equal(id, '11-membership/changes-of-members');
    t.equal(verdict, 'The nodes never agree on a leader.');
    t.match(details, /Only . and . are up\. That is enough for a majority of each group of voters/);
    t.end();
  },
);
