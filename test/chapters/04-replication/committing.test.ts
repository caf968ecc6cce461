// What a follower of chapter 4 learns from the commit index of its leader.

import test from 'tape';
import { replication } from '../../../chapters/04-replication/replication.ts';

const fromLeader = { type: 'AppendEntries', from: 'A', to: 'B', term: 1 };
const entries = ['x=1', 'x=2', 'x=3'].map((command) => ({ term: 1, command }));

test('a follower keeps its commit index if an AppendEntries ends before that index', (t) => {
  const start = replication.init('B', ['A', 'C']);
  const whole = { ...fromLeader, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 2 };
  const { state: before } = replication.step(start, whole);

  // The leader has committed more, but this message shows only that the logs match up to index 1.
  const short = { ...fromLeader, prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 3 };
  const { state: after } = replication.step(before, short);

  t.equal(before.commitIndex, 2, 'the first message commits two entries');
  t.equal(after.commitIndex, 2, 'commitIndex does not fall to 1');
  t.end();
});
