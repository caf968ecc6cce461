// A check neither switches itself off for a field or a design, nor accuses a design that is correct.

import test from 'tape';
import { heartbeatsGetConsistencyCheck } from '../../../../lib/checks/properties/heartbeat.ts';
import {
  commitNeedsJointQuorum,
  candidatesDoNotDisruptLeader,
  leaderStaysUntilRemoved,
} from '../../../../lib/checks/properties/membership.ts';
import { timeoutsStartElections } from '../../../../lib/checks/properties/rpc-handling.ts';
import {
  snapshotMatchesAppliedState,
  lastIncludedTermIsCorrect,
} from '../../../../lib/checks/properties/snapshot.ts';
import { compactedLog, entries, isViolated, send, step } from '../written-steps.ts';

const tick = { type: 'HeartbeatTimeout' };

test('a leader whose removal is not committed may step down for CheckQuorum, however it counts', (t) => {
  const configuration = [['B']];
  const removing = { configuration, log: [{ term: 2, command: 'voters B', configuration }] };
  const leads = (event) => step('A', { ...removing, role: 'leader' }, event);
  const isAccused = (heard, event) =>
    isViolated(leaderStaysUntilRemoved, leads(), leads(heard), step('A', removing, event));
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

test('at an election timeout, a voter asks all other voters, and a node without a vote need not', (t) => {
  const isAccused = (groups: string, asked: string) => {
    const fields = {
      peers: ['B', 'C', 'D'],
      configuration: groups.split(' ').map((group) => group.split('')),
    };
    const requests = asked.split('').map((to) => send({ type: 'PreVote', from: 'A', to }));
    const restart = { type: 'restartTimer', timer: 'election' };
    return isViolated(
      timeoutsStartElections,
      step('A', fields),
      step('A', fields, { type: 'ElectionTimeout' }, restart, ...requests),
    );
  };
  t.ok(isAccused('ABC', ''));
  t.ok(isAccused('ABC', 'BD'));
  t.ok(isAccused('AB BC', 'B'));
  t.notOk(isAccused('ABC', 'BC'));
  t.notOk(isAccused('BCD', ''));
  t.end();
});

test('without hearsLeader, the timers of a follower tell whether it may adopt the term of a candidate', (t) => {
  const append = { type: 'AppendEntries', from: 'A', to: 'B', term: 2 };
  const asks = { type: 'RequestVote', from: 'C', to: 'B', term: 3 };
  const isAccused = (timers: string[], ...between) =>
    isViolated(
      candidatesDoNotDisruptLeader,
      step('B'),
      step('A', { role: 'leader' }, tick, send(append)),
      step('B', {}, append),
      ...between,
      step('C', { currentTerm: 3 }, { type: 'ElectionTimeout' }, send(asks)),
      { ...step('B', { currentTerm: 3 }, asks), isRunning: (timer) => timers.includes(timer) },
    );
  t.ok(isAccused(['election']));
  t.notOk(isAccused(['election'], step('B', {}, { type: 'ContactTimeout' })));
  t.notOk(isAccused(['election', 'heartbeat']), 'it may count heartbeat timeouts');
  t.end();
});

test('without matchIndex, the logs tell whether a majority of the voters stores an entry', (t) => {
  const fields = { log: entries(2), configuration: [['A', 'B', 'C', 'D']] };
  const isAccused = (...followers: string[]) =>
    isViolated(
      commitNeedsJointQuorum,
      step('A', { ...fields, role: 'leader' }),
      ...followers.map((id) => step(id, fields)),
      step('A', { ...fields, role: 'leader', commitIndex: 1 }, tick),
    );
  t.ok(isAccused('B'));
  t.notOk(isAccused('B', 'C'));
  t.end();
});

test('an extra field excuses a heartbeat from the consistency check only if it sets it apart from entries', (t) => {
  const request = { type: 'AppendEntries', from: 'A', to: 'B', prevLogIndex: 1, prevLogTerm: 2 };
  const isAccused = (ofEntries, ofHeartbeat) =>
    isViolated(
      heartbeatsGetConsistencyCheck,
      step('B'),
      step('B', {}, { ...request, entries: entries(2), ...ofEntries }),
      step('B', {}, { ...request, entries: [], ...ofHeartbeat }, send({ success: true })),
    );
  t.ok(isAccused({ leader: 'A' }, { leader: 'A' }));
  t.notOk(isAccused({ kind: 1 }, { kind: 2 }));
  t.notOk(isAccused({}, { heartbeat: true }));
  t.end();
});

test('a snapshot is compared with a state machine that has no sessions', (t) => {
  const applied = step('A', { log: entries(2), lastApplied: 1, machine: { x: '2' } });
  const isAccused = (machine) =>
    isViolated(
      snapshotMatchesAppliedState,
      applied,
      step('B', compactedLog(1, 1, [], { machine })),
    );
  t.ok(isAccused({}));
  t.notOk(isAccused({ x: '2' }));
  t.end();
});

test('a snapshot that arrives has the term of the committed entry, whoever has compacted that since', (t) => {
  const isAccused = (term: number) =>
    isViolated(
      lastIncludedTermIsCorrect,
      step('A', { role: 'leader', log: entries(term), commitIndex: 1 }),
      step('B', compactedLog(1, 1, []), { type: 'InstallSnapshot', from: 'C', to: 'B' }),
    );
  t.ok(isAccused(1));
  t.notOk(isAccused(2));
  t.end();
});
