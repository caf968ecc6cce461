// The checks accept a node that leaves work to a later step, and still catch the mistake that looks most like it.

import test from 'tape';
import { commitNeedsOwnTerm } from '../../../../lib/checks/properties/leader.ts';
import { appliesInOrder } from '../../../../lib/checks/properties/state-machine.ts';
import { refusalKeepsTimer } from '../../../../lib/checks/properties/election.ts';
import {
  newVotersHaveCaughtUp,
  removedLeaderLeaves,
} from '../../../../lib/checks/properties/membership.ts';
import {
  staleEntriesAreRejected,
  staleLeadersChangeNothing,
} from '../../../../lib/checks/properties/rpc-handling.ts';
import { persistedBeforePromised } from '../../../../lib/checks/properties/persistence.ts';
import {
  preVotesPredictVotes,
  preVotesChangeNothing,
} from '../../../../lib/checks/properties/pre-vote.ts';
import { readsAreConfirmed } from '../../../../lib/checks/properties/read.ts';
import { staleRejectionsDoNotDepose } from '../../../../lib/checks/properties/append-replies.ts';
import { snapshotIsApplied } from '../../../../lib/checks/properties/snapshot.ts';
import { noLeaseAfterTransfer } from '../../../../lib/checks/properties/transfer.ts';
import { compactedLog, entries, isViolated, send, step, withDisk } from '../written-steps.ts';

const tick = { type: 'HeartbeatTimeout' };
const append = { type: 'AppendEntries', from: 'A', to: 'B' };
const install = { ...append, type: 'InstallSnapshot' };
const stale = { ...append, from: 'C' };
const staleLeader = step('C', { role: 'leader', currentTerm: 1 }, tick, send(stale));

test('a follower may load a snapshot later, or apply the entries that it has kept', (t) => {
  const state = { ...compactedLog(3, 1, entries(2, 2)), commitIndex: 3, lastApplied: 1 };
  const start = [step('B', { lastApplied: 1 }), step('B', state, install)];
  const applies = (index) =>
    step('B', { ...state, lastApplied: index }, append, { type: 'apply', index, command: 'x=2' });
  t.notOk(isViolated(appliesInOrder, ...start, applies(2), applies(3)));
  t.ok(isViolated(appliesInOrder, ...start, applies(2), applies(2)));
  t.ok(isViolated(snapshotIsApplied, ...start, applies(1)), 'it has discarded that entry');
  const waits = step('B', state, append);
  t.notOk(isViolated(snapshotIsApplied, ...start, waits, waits, applies(2), waits));
  t.ok(isViolated(snapshotIsApplied, ...start, waits, waits, waits));
  t.end();
});

test('a follower may acknowledge a snapshot on disk before it discards the log there', (t) => {
  const state = compactedLog(3, 3, []);
  const replies = step('B', state, install, send({ type: 'InstallSnapshotReply', to: 'A' }));
  t.notOk(isViolated(persistedBeforePromised, withDisk(replies, { ...state, log: entries(1) })));
  t.ok(isViolated(persistedBeforePromised, withDisk(replies, { log: entries(1) })));
  t.end();
});

test('a follower may catch up on its work while it rejects a stale leader', (t) => {
  const breaks = (property, after) =>
    isViolated(
      property,
      staleLeader,
      step('B'),
      step('A', { role: 'leader', log: entries(2), commitIndex: 1 }, tick, send(append)),
      step('B', {}, append),
      step('B', after, stale),
    );
  t.notOk(breaks(staleLeadersChangeNothing, { commitIndex: 1 }));
  t.ok(breaks(staleLeadersChangeNothing, { commitIndex: 2 }));
  for (const property of [staleEntriesAreRejected, staleLeadersChangeNothing]) {
    t.notOk(breaks(property, { log: entries(2) }), property.name);
    t.ok(breaks(property, { log: entries(1) }), property.name);
  }
  t.end();
});

test('a removed leader may resign while it handles any event', (t) => {
  const old = { type: 'AppendEntries', from: 'B', to: 'A' };
  const rejection = { ...append, type: 'AppendEntriesReply', success: false };
  const preVote = { ...append, type: 'PreVote' };
  for (const [property, event] of [
    [staleLeadersChangeNothing, stale],
    [staleRejectionsDoNotDepose, rejection],
    [preVotesChangeNothing, preVote],
    [refusalKeepsTimer, preVote],
  ]) {
    const breaks = (...voters) =>
      isViolated(
        property,
        staleLeader,
        step('B', { currentTerm: 1 }, tick, send(old)),
        step('A', {}, old, send(rejection)),
        step('B', { role: 'leader', votedFor: 'B' }),
        step('B', { votedFor: 'B', configuration: [voters] }, event, {
          type: 'restartTimer',
          timer: 'election',
        }),
      );
    t.deepEqual([breaks('A'), breaks('A', 'B')], [false, true], property.name);
  }
  t.end();
});

test('a removed leader may go on until it has applied its removal', (t) => {
  const configuration = [['B']];
  const state = {
    role: 'leader',
    configuration,
    log: [{ term: 2, configuration }],
    commitIndex: 1,
  };
  const breaks = (lastApplied) =>
    isViolated(removedLeaderLeaves, ...Array(20).fill(step('A', { ...state, lastApplied }, tick)));
  t.notOk(breaks(0));
  t.ok(breaks(1));
  t.end();
});

test('an earlier read may be answered in the step in which a lease read arrives', (t) => {
  const read = (client) => ({
    type: 'ClientRequest',
    command: 'x?',
    client,
    sequence: 1,
    read: 'lease',
  });
  const state = { peers: ['B', 'C'] };
  for (const property of [noLeaseAfterTransfer, readsAreConfirmed]) {
    const breaks = (asker, answered) =>
      isViolated(
        property,
        step('A', state, read('Ann'), send({ type: 'TimeoutNow', to: 'B' })),
        step('A', state, read(asker), { ...read(answered), type: 'answer', applied: true }),
      );
    t.deepEqual(
      [breaks('Ben', 'Ann'), breaks('Ann', 'Ann'), breaks('Ben', 'Ben')],
      [false, false, true],
      property.name,
    );
  }
  t.end();
});

test('a node that leads by now may still commit what its former leader had committed', (t) => {
  const state = { log: entries(1), peers: ['A', 'C'] };
  const leads = { ...state, role: 'leader', currentTerm: 3 };
  const breaks = (commitIndex) =>
    isViolated(
      commitNeedsOwnTerm,
      step('A', { log: entries(1), commitIndex }),
      step('B', state, append),
      step('B', leads, tick),
      step('B', { ...leads, commitIndex: 1 }, tick),
    );
  t.deepEqual([breaks(1), breaks(0)], [false, true]);
  t.end();
});

test('a new voter has caught up, even if a later leader has since replaced its entries', (t) => {
  const leads = { role: 'leader', log: entries(2), configuration: [['A']] };
  const configuration = [['A', 'B']];
  const breaks = (log) =>
    isViolated(
      newVotersHaveCaughtUp,
      step('A', leads),
      step('A', leads, { type: 'ChangeConfiguration', voters: ['A', 'B'] }),
      step('B', { log }, append),
      step('B', { log: entries(3) }, stale),
      step(
        'A',
        { ...leads, configuration, log: [...entries(2), { term: 2, configuration }] },
        tick,
      ),
    );
  t.deepEqual([breaks(entries(2)), breaks([])], [false, true]);
  t.end();
});

test('a successor that has not begun its term yet may grant a pre-vote', (t) => {
  const preVote = { type: 'PreVote', from: 'C', to: 'B' };
  const takeOver = { type: 'TimeoutNow', from: 'A', to: 'B', term: 2 };
  const breaks = (event) =>
    isViolated(
      preVotesPredictVotes,
      step('B'),
      step('A', { role: 'leader' }, tick, send(append)),
      step('B', {}, append),
      step('B', {}, event),
      step('C', {}, tick, send(preVote)),
      step('B', {}, preVote, send({ type: 'PreVoteReply', to: 'C', voteGranted: true })),
    );
  t.deepEqual([breaks(takeOver), breaks(tick)], [false, true]);
  t.end();
});
