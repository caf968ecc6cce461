// The grader takes away all nodes but a minimal quorum (a smallest set with which Raft must work),
// and expects progress. It must never keep too few. test/bugs/too-many.ts has nodes that need more.
// The option `leader` says whether that quorum should include the leader ('stays') or not ('goes').

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { changeVotersTo, votersOf } from '../../../../lib/trials/drivers/administrator.ts';
import {
  findOrWaitForLeader,
  expectAnswered,
} from '../../../../lib/trials/drivers/expectations.ts';
import {
  findMinimalQuorum,
  withMinimalQuorum,
} from '../../../../lib/trials/nemesis/minimal-quorum.ts';
import { stormsWithChanges } from '../../../../lib/trials/liveness/survive-storms.ts';
import { firstNodeIds, nodesExcept, playTrial } from '../../../../lib/trials/trial.ts';
import { textbookNode } from '../../../plain/family/textbook.ts';
import { majorityOfTheUnion } from '../../../bugs/edited.ts';
import { longTest } from '../../../tiers.ts';
import { gradeByRuns, runsNamed } from '../some-runs.ts';

const membership = assignmentNamed('11-membership');

/**
 * Returns the minimal quorum, such as 'BC', of the nodes A to E in these states. In a state,
 * `voters: 'ABC BCD'` is a joint configuration of two groups, and `entries` is the log's length.
 * A node that isn't listed is a follower with the voters A, B, and C, and an empty log.
 */
function quorumOf(states, { leader }) {
  function init(id, peers) {
    const { voters = 'ABC', entries = 0, role = 'follower' } = states[id] ?? {};
    const configuration = voters.split(' ').map((group) => group.split(''));
    const log = Array.from({ length: entries }, () => ({ term: 1, command: 'x=1' }));
    return { id, peers, role, configuration, log };
  }
  const nodes = firstNodeIds(5);
  const run = new Run({ init, step: (state) => ({ state, effects: [] }) }, { nodes });

  return findMinimalQuorum(run, nodes, { leader }).join('');
}

test('a joint configuration takes a majority of each group, and no more', (t) => {
  const statesWith = (voters) => ({
    A: { voters, entries: 2, role: 'leader' },
    B: { voters, entries: 2 },
    C: { voters, entries: 1 },
  });

  t.equal(quorumOf(statesWith('ABC BCD'), { leader: 'goes' }), 'BC');
  // ABC and ABD would do, too, but a tie goes to the shortest logs.
  t.equal(quorumOf(statesWith('ABC BCD'), { leader: 'stays' }), 'ACD');
  // These groups share only A. Without it, both of the other nodes of each group are needed.
  t.equal(quorumOf(statesWith('ABC ADE'), { leader: 'goes' }), 'BCDE');
  t.end();
});

test('a configuration that only the leader stores counts only if the leader stays', (t) => {
  const states = {
    A: { voters: 'ABC DE', entries: 2, role: 'leader' },
    B: { voters: 'ABC', entries: 1 },
  };

  t.equal(quorumOf(states, { leader: 'goes' }), 'BC');
  t.equal(quorumOf(states, { leader: 'stays' }), 'ACDE');
  t.end();
});

test('an old configuration does not count if a newer log keeps its nodes from winning', (t) => {
  const states = {
    A: { voters: 'ABCD', entries: 1, role: 'leader' },
    B: { voters: 'ABCD', entries: 1 },
  };

  // B and C are a majority of C's voters, but B won't vote for C's empty log. B needs three votes.
  t.equal(quorumOf(states, { leader: 'goes' }), 'BCD');
  t.end();
});

test('a removed leader stays in the quorum if nobody else can win', (t) => {
  // Only A has the entry that removes A. So B still needs A's vote, but A won't vote for B's
  // shorter log.
  const removed = { voters: 'B', entries: 1 };
  const unaware = { voters: 'AB', entries: 0 };
  const others = { B: unaware, C: unaware, D: unaware, E: unaware };

  const withLeader = quorumOf({ A: { ...removed, role: 'leader' }, ...others }, { leader: 'goes' });
  const withoutLeader = quorumOf({ A: removed, ...others }, { leader: 'goes' });

  t.equal(withLeader, 'AB');
  t.equal(withoutLeader, 'ABCDE', 'if no set of nodes is a quorum, all stay');
  t.end();
});

test('if a change of voters makes the quorum too small, another is chosen without blame', (t) => {
  const run = new Run(membership.node, { nodes: firstNodeIds(3), seed: 1 });
  expectAnswered(run, 'x=1');
  const leader = findOrWaitForLeader(run).id;

  // The first quorum is the leader and one follower. The change replaces that follower by the node
  // that is down, so this callback is abandoned midway, and called again with another quorum.
  const quorumsThatAnswered = [];
  withMinimalQuorum(run, { rest: 'down', leader: 'stays' }, (run, quorum) => {
    const isUnchanged = votersOf(run, leader).length === 3;
    if (isUnchanged) changeVotersTo(run, [leader, ...nodesExcept(run, ...quorum)]);
    expectAnswered(run, 'x=2', quorum);
    quorumsThatAnswered.push(quorum.toSorted());
  });

  t.deepEqual(quorumsThatAnswered, [votersOf(run, leader)], 'only the new voters answer');
  t.equal(quorumsThatAnswered[0].length, 2, 'the change has removed one of the three voters');
  t.end();
});

longTest(
  'without PreVote, new nodes whose terms are ahead do not keep a change from ending',
  (t) => {
    const { abilities } = withFeatures(['membership']).rubric;
    const node = textbookNode(['membership'], { changes: 'single' });
    // In these rare runs, the change never ends unless the simulated administrator crashes a new
    // node that has deposed the leader.
    const seeds = [214, 449];

    for (const seed of seeds) {
      const { problem } = playTrial(stormsWithChanges, node, seed, [], abilities);

      t.equal(problem, undefined, `seed ${seed}`);
    }
    t.end();
  },
);

longTest(
  'a node that waits for a majority of all voters together is told who was up',
  async (t) => {
    const node = await majorityOfTheUnion();

    const results = gradeByRuns(
      membership.name,
      node,
      runsNamed('changes-of-members 1'),
    ).unexplained();

    const { id, verdict, details } = results.find(({ status }) => status === 'failed');
    t.equal(id, '11-membership/changes-of-members');
    t.equal(verdict, 'The nodes never agree on a leader.');
    // "Only B and C are up. That is enough for a majority of each group of voters in C's joint
    // configuration: (old A B C, new B C D)"
    t.match(details, /Only . and . are up\. That is enough for a majority of each group of voters/);
    t.end();
  },
);
