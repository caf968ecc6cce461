// Somebody who waits for the database is told what its nodes show, and is not asked.

import test from 'tape';
import { describeClusterAvailability } from '../../../apps/database/cluster-status.ts';

const usual = { role: 'follower', currentTerm: 2, commitIndex: 9, voters: ['A', 'B', 'C'] };
const leader = { role: 'leader', lastApplied: 9 };

const outlookOf = (nodes) =>
  describeClusterAvailability(
    Object.entries(nodes).map(([id, status]) => ({ id, ...usual, ...status })),
  );

test('without a majority, the voters that do not answer are named', (t) => {
  t.equal(outlookOf({}), 'No node is responding.');
  t.match(outlookOf({ A: leader, D: {} }), /must be running, .* no response from B and C\.$/);
  t.match(outlookOf({ A: { voters: ['A', 'B'] } }), /no response from B\.$/, 'half is too few');
  t.end();
});

test('with a majority, it says who leads, and how far the leader is with applying', (t) => {
  t.match(outlookOf({ A: {}, B: {} }), /^A majority .* is running, but there is no leader/);
  t.match(
    outlookOf({ A: {}, B: leader }),
    /^Node B is the leader, and a majority of the voters is running/,
  );
  t.equal(
    outlookOf({ A: { ...leader, currentTerm: 1 }, B: { ...leader, lastApplied: 4 } }),
    'Node B is the leader, but has applied only 4 of 9 committed entries.',
  );
  t.end();
});

test('a node that has missed a change of the voters does not say who they are', (t) => {
  const now = { voters: ['C', 'D', 'E'] };
  t.match(outlookOf({ A: { commitIndex: 3 }, D: now, E: now }), /^A majority .* is running/);
  t.end();
});
