// When a request to the database takes long, one sentence tells the user why. It is derived from
// the statuses of the nodes that respond.

import test from 'tape';
import { describeClusterAvailability } from '../../../apps/database/cluster-status.ts';

const defaults = { role: 'follower', currentTerm: 2, commitIndex: 9, voters: ['A', 'B', 'C'] };
const follower = {};
const leader = { role: 'leader', lastApplied: 9 };

/** Takes the nodes that respond, each with the fields in which it differs from `defaults`. */
function describeCluster(respondingNodes) {
  const statuses = Object.entries(respondingNodes).map(([id, status]) => ({
    id,
    ...defaults,
    ...status,
  }));
  return describeClusterAvailability(statuses);
}

test('if no node responds, the sentence says so', (t) => {
  t.equal(describeCluster({}), 'No node is responding.');
  t.end();
});

test('without a majority, the voters that do not respond are named', (t) => {
  // D responds, but is not a voter.
  const oneOfThree = describeCluster({ A: leader, D: follower });
  const oneOfTwo = describeCluster({ A: { voters: ['A', 'B'] } });

  t.match(oneOfThree, /must be running, but there is no response from B and C\.$/);
  t.match(oneOfTwo, /no response from B\.$/, 'half is too few');
  t.end();
});

test('with a majority, the sentence names the leader, or says that there is none', (t) => {
  const withoutLeader = describeCluster({ A: follower, B: follower });
  const withLeader = describeCluster({ A: follower, B: leader });

  t.match(withoutLeader, /^A majority of the voters is running, but there is no leader/);
  t.match(withLeader, /^Node B is the leader, and a majority of the voters is running/);
  t.end();
});

test('if the leader of the latest term is still applying entries, its progress is shown', (t) => {
  const deposedLeader = { ...leader, currentTerm: 1 };
  const busyLeader = { ...leader, lastApplied: 4 };

  const sentence = describeCluster({ A: deposedLeader, B: busyLeader });

  t.equal(sentence, 'Node B is the leader, but has applied only 4 of 9 committed entries.');
  t.end();
});

test('without a leader, the voters are taken from the node that has committed the most', (t) => {
  // A has missed a change of the voters. Going by its list, B and C would be missing.
  const outdated = { commitIndex: 3 };
  const upToDate = { voters: ['C', 'D', 'E'] };

  const sentence = describeCluster({ A: outdated, D: upToDate, E: upToDate });

  t.match(sentence, /^A majority of the voters is running/);
  t.end();
});
