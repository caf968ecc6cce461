// A check neither switches itself off for a field or a design, nor accuses a design that is correct.

import test from 'tape';
import { leaderStaysUntilRemoved } from '../../../lib/checks/membership-properties.ts';
import { isBroken, step } from './written-steps.ts';

const tick = { type: 'HeartbeatTimeout' };

test('a leader whose removal is not committed may step down for CheckQuorum, however it counts', (t) => {
  const configuration = [['B']];
  const removing = { configuration, log: [{ term: 2, command: 'voters B', configuration }] };
  const leads = (event) => step('A', { ...removing, role: 'leader' }, event);
  const isAccused = (heard, event) =>
    isBroken(leaderStaysUntilRemoved, leads(), leads(heard), step('A', removing, event));
  const accepts = { type: 'AppendEntriesReply', from: 'B', to: 'A', term: 2, success: true };
  const votes = { type: 'RequestVoteReply', from: 'B', to: 'A', term: 2, voteGranted: true };
  t.ok(isAccused(accepts, tick));
  t.ok(isAccused(votes, accepts), 'no timer has run out');
  t.notOk(isAccused(votes, tick));
  t.notOk(isAccused({ ...accepts, term: 1 }, tick));
  t.notOk(isAccused({ ...accepts, success: false }, tick));
  t.notOk(isAccused(accepts, { type: 'ContactTimeout' }));
  t.end();
});
