// Checks (the properties by which a node is graded) must not assume how or when a node does
// something. Each test has a correct way other than ours, and the mistake that looks most like it.
// `step(node, state, event, ...effects)` is a handwritten step with the node's state after it, by
// default a follower in term 2.

import test from 'tape';
import { appliesInOrder } from '../../../../lib/checks/properties/state-machine.ts';
import { votersHonorLeases } from '../../../../lib/checks/properties/client.ts';
import { candidatesDoNotGiveUpEarly } from '../../../../lib/checks/properties/election.ts';
import {
  followersNeverCommitAhead,
  onlyConflictsTruncate,
  onlyLeadersCreateEntries,
} from '../../../../lib/checks/properties/follower.ts';
import { isViolated, send, step, violationIn } from '../written-steps.ts';

const heartbeatTimeout = { type: 'HeartbeatTimeout' };
const restartTimer = (timer) => ({ type: 'restartTimer', timer });
const append = { type: 'AppendEntries', from: 'A', to: 'B', term: 2 };

test('a follower may store and commit later what its leader has sent, but nothing else', (t) => {
  const entryOfA = { term: 2, command: 'x=1' };
  const leader = { role: 'leader', log: [entryOfA], commitIndex: 1 };
  // B does nothing on A's message, and changes its state only at a later timeout.
  const isAccused = (property, { before = {}, after }) =>
    isViolated(
      property,
      step('A'),
      step('B', before),
      step('A', leader, heartbeatTimeout, send(append)),
      step('B', before, append),
      step('B', after, heartbeatTimeout),
    );

  const inventedEntry = { term: 2, command: 'x=2' };
  t.notOk(isAccused(onlyLeadersCreateEntries, { after: { log: [entryOfA] } }));
  t.ok(isAccused(onlyLeadersCreateEntries, { after: { log: [inventedEntry] } }));

  const conflicting = { log: [{ term: 1, command: 'x=0' }] };
  t.notOk(isAccused(onlyConflictsTruncate, { before: conflicting, after: { log: [entryOfA] } }));
  t.ok(isAccused(onlyConflictsTruncate, { before: conflicting, after: { log: [] } }));

  t.notOk(isAccused(followersNeverCommitAhead, { after: { commitIndex: 1 } }));
  t.ok(isAccused(followersNeverCommitAhead, { after: { commitIndex: 2 } }));
  t.end();
});

test("after replying to its leader, a node may vote only after a timeout, or for the leader's successor", (t) => {
  const reply = { type: 'AppendEntriesReply', from: 'B', to: 'A', term: 2 };
  const requestVote = { type: 'RequestVote', from: 'C', to: 'B', term: 3 };
  const voteForC = { type: 'RequestVoteReply', from: 'B', to: 'C', term: 3, voteGranted: true };
  const isAccused = (vote, ...stepsBetween) =>
    isViolated(
      votersHonorLeases,
      step('B', {}, append, send(reply)),
      ...stepsBetween,
      step('B', {}, requestVote, send(vote)),
    );
  const transferTo = (target) =>
    step('A', { role: 'leader' }, { type: 'TransferLeadership', target });

  t.ok(isAccused(voteForC), 'B votes at once');
  const firstTick = step('B', {}, heartbeatTimeout, restartTimer('heartbeat'));
  t.ok(isAccused(voteForC, firstTick), 'a timer from before the reply may be due at any moment');
  t.notOk(isAccused(voteForC, firstTick, firstTick), 'B may wait by any timer that it starts');
  t.notOk(isAccused({ ...voteForC, preVote: true }), 'a pre-vote is not a vote');
  t.notOk(isAccused(voteForC, transferTo('C')), 'C is the successor');
  t.ok(isAccused(voteForC, transferTo('D')), 'another node is the successor');
  t.end();
});

test('after replying to its leader, a node may campaign only on a timer that it has started since', (t) => {
  const reply = send({ type: 'AppendEntriesReply', from: 'B', to: 'A', term: 2 });
  const campaign = step('B', { role: 'candidate', currentTerm: 3 }, { type: 'ElectionTimeout' });
  const violationAfter = (...steps) => violationIn(votersHonorLeases, ...steps, campaign);
  const withOldTimer = step('B', {}, append, reply, restartTimer('contact'));

  const { earlier, later } = violationAfter(withOldTimer);

  t.equal(
    earlier.says,
    'B answers A, the leader of term 2, but does not restart its election timer',
  );
  t.equal(later.says, 'B votes for itself in term 3');
  t.notOk(violationAfter(step('B', {}, append, reply, restartTimer('election'))), 'a new timer');
  t.notOk(violationAfter(withOldTimer, { ...step('B'), restarted: true }), 'a restart starts one');
  t.notOk(violationAfter(withOldTimer, step('B', {}, { type: 'ContactTimeout' })), 'B has waited');
  t.end();
});

test('an entry without a command may be applied as a no-op, but not as a write', (t) => {
  const state = { log: [{ term: 2 }], commitIndex: 1, lastApplied: 1 };
  const isAccusedIfApplies = (command) =>
    isViolated(
      appliesInOrder,
      step('B'),
      step('B', state, append, { type: 'apply', index: 1, command }),
    );

  t.notOk(isAccusedIfApplies('no-op'));
  t.ok(isAccusedIfApplies('x=1'));
  t.end();
});

test('a candidate may yield to a rival only if it cannot win, or only asks for pre-votes', (t) => {
  // A is a candidate in term 2, and becomes a follower when its rival B asks for its vote.
  const isAccused = ({ peers, rivalTerm, effects = [] }) =>
    isViolated(
      candidatesDoNotGiveUpEarly,
      step('A', { role: 'candidate', votedFor: 'A', peers }, heartbeatTimeout, ...effects),
      step(
        'A',
        { votedFor: 'A', peers },
        { type: 'RequestVote', from: 'B', to: 'A', term: rivalTerm },
      ),
    );

  t.ok(isAccused({ peers: ['B', 'C'], rivalTerm: 2 }), "A can still win with C's vote");
  t.notOk(isAccused({ peers: ['B'], rivalTerm: 2 }), 'its only peer has voted for itself');
  t.ok(isAccused({ peers: ['B'], rivalTerm: 1 }), 'B voted for itself only in an older term');

  // Designs spell a request for a pre-vote in two ways.
  for (const preVote of [{ type: 'PreVote' }, { type: 'RequestVote', preVote: true }]) {
    const effects = [send({ ...preVote, from: 'A', to: 'B' })];
    t.notOk(isAccused({ peers: ['B', 'C'], rivalTerm: 2, effects }), preVote.type);
  }
  t.end();
});
