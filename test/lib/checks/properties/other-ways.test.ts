// A check of safety does not assume how or when a node does something.

import test from 'tape';
import { appliesInOrder } from '../../../../lib/checks/properties/state-machine.ts';
import { votersHonorLeases } from '../../../../lib/checks/properties/client.ts';
import { candidatesDoNotGiveUpEarly } from '../../../../lib/checks/properties/election.ts';
import {
  followersNeverCommitAhead,
  onlyConflictsTruncate,
  onlyLeadersCreateEntries,
} from '../../../../lib/checks/properties/follower.ts';
import { isViolated, send, step } from '../written-steps.ts';

const tick = { type: 'HeartbeatTimeout' };
const append = { type: 'AppendEntries', from: 'A', to: 'B', term: 2 };
const entry = { term: 2, command: 'x=1' };
const leads = step('A', { role: 'leader', log: [entry], commitIndex: 1 }, tick, send(append));

test('a follower may store and commit later what its leader has sent, but nothing else', (t) => {
  const later = (property, was, is) =>
    isViolated(
      property,
      step('A'),
      step('B', was),
      leads,
      step('B', was, append),
      step('B', is, tick),
    );
  t.notOk(later(onlyLeadersCreateEntries, {}, { log: [entry] }));
  t.ok(later(onlyLeadersCreateEntries, {}, { log: [{ term: 2, command: 'x=2' }] }));
  const old = { log: [{ term: 1, command: 'x=0' }] };
  t.notOk(later(onlyConflictsTruncate, old, { log: [entry] }));
  t.ok(later(onlyConflictsTruncate, old, { log: [] }));
  t.notOk(later(followersNeverCommitAhead, {}, { commitIndex: 1 }));
  t.ok(later(followersNeverCommitAhead, {}, { commitIndex: 2 }));
  t.end();
});

test('a voter may measure its wait by any timer, and a pre-vote is no vote', (t) => {
  const reply = { type: 'AppendEntriesReply', from: 'B', to: 'A', term: 2 };
  const asks = { type: 'RequestVote', from: 'C', to: 'B', term: 3 };
  const vote = { type: 'RequestVoteReply', from: 'B', to: 'C', term: 3, voteGranted: true };
  const votes = (message, ...between) =>
    isViolated(
      votersHonorLeases,
      step('B', {}, append, send(reply)),
      ...between,
      step('B', {}, asks, send(message)),
    );
  t.ok(votes(vote));
  t.notOk(votes(vote, step('B', {}, tick)));
  t.notOk(votes({ ...vote, preVote: true }));
  const handsOver = (target) =>
    step('A', { role: 'leader' }, { type: 'TransferLeadership', target });
  t.notOk(votes(vote, handsOver('C')));
  t.ok(votes(vote, handsOver('D')));
  t.end();
});

test('an entry without a command may be applied as a no-op, but not as a write', (t) => {
  const state = { log: [{ term: 2 }], commitIndex: 1, lastApplied: 1 };
  const applies = (command) =>
    isViolated(
      appliesInOrder,
      step('B'),
      step('B', state, append, { type: 'apply', index: 1, command }),
    );
  t.notOk(applies('no-op'));
  t.ok(applies('x=1'));
  t.end();
});

test('a candidate may yield to a rival only if it cannot win, or only asks for pre-votes', (t) => {
  const yields = (peers, term, ...effects) =>
    isViolated(
      candidatesDoNotGiveUpEarly,
      step('A', { role: 'candidate', votedFor: 'A', peers }, tick, ...effects),
      step('A', { votedFor: 'A', peers }, { type: 'RequestVote', from: 'B', to: 'A', term }),
    );
  t.ok(yields(['B', 'C'], 2));
  t.notOk(yields(['B'], 2), 'its only voter has voted for itself');
  t.ok(yields(['B'], 1), 'but that was in an older term');
  for (const asks of [{ type: 'PreVote' }, { type: 'RequestVote', preVote: true }])
    t.notOk(yields(['B', 'C'], 2, send({ ...asks, from: 'A', to: 'B' })));
  t.end();
});
