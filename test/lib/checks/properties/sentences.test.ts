// What a check says is true at the step that it names: it tells sent from received, and applied from installed.

import test from 'tape';
import {
  candidatesDoNotGiveUpEarly,
  voteIsKept,
} from '../../../../lib/checks/properties/election.ts';
import { followersNeverCommitAhead } from '../../../../lib/checks/properties/follower.ts';
import {
  acknowledgmentsAdvanceNextIndex,
  matchIndexIsReplicated,
  staleRepliesAreIgnored,
} from '../../../../lib/checks/properties/leader.ts';
import { stateMachineSafety } from '../../../../lib/checks/properties/log.ts';
import {
  electionRestriction,
  newLeaderSendsHeartbeats,
} from '../../../../lib/checks/properties/rpc-handling.ts';
import { describeViolationFacts } from '../../../../lib/checks/property.ts';
import {
  repliesDoNotMultiplyChunks,
  snapshotCoversLog,
} from '../../../../lib/checks/properties/snapshot.ts';
import { machinesAgree } from '../../../../lib/checks/properties/state-machine.ts';
import {
  parseAppendEntries,
  describeAppendRequest,
} from '../../../../lib/checks/requirements/requests.ts';
import { leadersAreElected } from '../../../../lib/checks/properties/vote-counting.ts';
import { entries, send, step, violationIn, withDisk } from '../written-steps.ts';

const said = (property, ...steps) => describeViolationFacts(violationIn(property, ...steps));

const tick = { type: 'HeartbeatTimeout' };
const vote = (from: string, voteGranted: boolean) => ({
  type: 'RequestVoteReply',
  from,
  to: 'A',
  term: 2,
  voteGranted,
});
const candidate = { role: 'candidate', peers: ['B', 'C'] };

test('a candidate that wins with the votes of non-voters is told that they have no vote', (t) => {
  const member = { ...candidate, peers: ['B', 'C', 'D', 'E'], configuration: [['A', 'D', 'E']] };

  const sentence = said(
    leadersAreElected,
    step('A', member),
    step('A', member, vote('B', true)),
    step('A', { ...member, role: 'leader' }, vote('C', true)),
  );

  t.equal(
    sentence,
    'A needs a majority of A D E, and has received no vote for term 2 from D or E (replies from B and C do not count, because they have no vote in that configuration), but A leads term 2.',
  );
  t.end();
});

test('a vote or a refusal that is still in flight is not denied', (t) => {
  const start = (reply) => [step('A', candidate), step('B', {}, tick, send(reply))];
  t.equal(
    said(
      leadersAreElected,
      ...start(vote('B', true)),
      step('A', { ...candidate, role: 'leader' }, vote('C', false)),
    ),
    'A needs a majority of A B C, and has received no vote for term 2 from B or C, but A leads term 2.',
  );
  t.equal(
    said(
      candidatesDoNotGiveUpEarly,
      ...start(vote('B', false)),
      step('A', { peers: ['B', 'C'] }, vote('C', false)),
    ),
    'A receives a refusal from C, and can still win term 2, but A gives up.',
  );
  t.end();
});

test('a late message tells of its sender as it was then', (t) => {
  const request = { type: 'RequestVote', from: 'A', to: 'B' };
  const voter = { log: entries(2) };
  t.equal(
    said(
      electionRestriction,
      step('A', { log: [] }, tick, send(request)),
      step('A', voter, tick),
      step('B', voter),
      step('B', voter, request, send(vote('B', true))),
    ),
    'The log of A ended at index 0 with term 0 when A asked, and the log of B ends at index 1 with term 2, but B votes for A.',
  );
  const append = { type: 'AppendEntries', from: 'A', to: 'B' };
  const reply = { type: 'AppendEntriesReply', from: 'B', to: 'A' };
  t.match(
    said(
      staleRepliesAreIgnored,
      step('A', { role: 'leader', currentTerm: 1 }, tick, send(append)),
      step('B', { currentTerm: 1 }, append, send(reply)),
      step('A', { role: 'leader' }, tick),
      step('A', { role: 'leader', matchIndex: { B: 1 } }, reply),
    ),
    /^A receives B's reply to a message that A sent while it was in term 1, but/,
  );
  t.end();
});

test('a false leaderCommit is not passed off as what the follower hears', (t) => {
  const append = { type: 'AppendEntries', from: 'A', to: 'B', leaderCommit: 1 };
  t.match(
    said(
      followersNeverCommitAhead,
      step('A', { role: 'leader', commitIndex: 0 }, tick, send(append)),
      step('B', {}),
      step('B', { commitIndex: 1 }, append),
    ),
    /has received no message from a node with a commitIndex above 0/,
  );
  t.end();
});

test('a vote is not dated to a step in which the node only has it', (t) => {
  const voted = step('B', { votedFor: 'A' }, tick);
  t.equal(
    said(voteIsKept, voted, voted, step('B', { votedFor: null }, tick)),
    'In step 1, B has votedFor A in term 2. But now B has votedFor none in term 2.',
  );
  t.end();
});

test('two entries at one index are shown to differ', (t) => {
  const leader = { role: 'leader', peers: ['A'], log: entries(2) };
  t.match(
    said(
      matchIndexIsReplicated,
      step('A', { log: entries(1) }),
      step('B', { ...leader, matchIndex: { A: 0 } }),
      step('B', { ...leader, matchIndex: { A: 1 } }, tick),
    ),
    /A stores an entry of term 1 at index 1, where B has one of term 2\./,
  );
  t.end();
});

const snapshot = { lastIncludedIndex: 4, lastIncludedTerm: 2, machine: {} };

test('a node that installs a snapshot is not said to apply an entry', (t) => {
  const steps = [
    step('A', { log: entries(2, 2), lastApplied: 2 }),
    step('B', { log: entries(2), lastApplied: 1 }),
  ];
  const short = step('B', { log: entries(2), lastApplied: 4, snapshot });
  t.equal(
    said(stateMachineSafety, ...steps, { ...short, event: { type: 'InstallSnapshot' } }),
    'B installs a snapshot up to index 4, but its log ends at index 1.',
  );
  t.match(
    said(stateMachineSafety, ...steps, { ...short, restarted: true }),
    /^B restarts with a snapshot/,
  );
  t.end();
});

test('a gap on disk that lasts only from one write to the next is said to', (t) => {
  const write = (fields) => ({ type: 'persist', fields });
  const log = { lastIncludedIndex: 4, lastIncludedTerm: 2 };
  t.equal(
    said(snapshotCoversLog, withDisk(step('B', {}, tick, write({ log }), write({ snapshot })))),
    'On disk between two writes, when a crash could occur, the log of B begins after index 4, but B has no snapshot on disk.',
  );
  t.end();
});

test('a follower that installs too long a snapshot is told whose snapshot it is', (t) => {
  const install = { type: 'InstallSnapshot', from: 'A', to: 'B' };
  const snapshot = { lastIncludedIndex: 4, lastIncludedTerm: 1, machine: {} };
  t.match(
    said(
      followersNeverCommitAhead,
      step('A', { role: 'leader', commitIndex: 1 }, tick, send(install)),
      step('B', {}),
      step('B', { commitIndex: 4, snapshot }, install),
    ),
    /A had committed only up to index 1 when it sent InstallSnapshot, but . ends up with a snapshot up to index 4/,
  );
  t.end();
});

test('a request is quoted with its own values, and the rest is said of its sender', (t) => {
  const { state } = step('A', { log: entries(1, 2) });
  const quote = (fields) =>
    describeAppendRequest(
      parseAppendEntries(
        { type: 'AppendEntries', from: 'A', to: 'B', entries: entries(2), ...fields },
        state,
      ),
    );
  t.equal(quote({ prevLogIndex: 1, prevLogTerm: 1 }), 'prevLogIndex 1, prevLogTerm 1, and 1 entry');
  t.equal(quote({ prevLogIndex: 2 }), 'prevLogIndex 2 (the log of A has term 2 there) and 1 entry');
  t.equal(quote({}), '1 entry that A stores after index 1 (the log of A has term 1 there)');
  t.end();
});

test('a nextIndex that has changed is not said to be still the same', (t) => {
  const leader = (match, next) =>
    step('A', { role: 'leader', peers: ['B'], matchIndex: { B: match }, nextIndex: { B: next } });
  t.match(said(acknowledgmentsAdvanceNextIndex, leader(0, 1), leader(2, 2)), /now has nextIndex 2/);
  t.end();
});

test('of two state machines, only the first differences are told', (t) => {
  const compared = (one, other) =>
    said(
      machinesAgree,
      step('A', { lastApplied: 1, machine: one }),
      step('B', { lastApplied: 1, machine: other }),
    );
  t.match(compared({ x: 1, y: 2 }, { x: 1 }), /holds y=2\. .* holds no y\.$/);
  t.match(compared([1, 2], [1, 3]), /holds \[1\]=2\. .* holds \[1\]=3\.$/);
  t.match(compared({}, { a: 1, b: 1, c: 1, d: 1 }), /a=1, b=1, and c=1 \(4 keys differ\)\.$/);
  t.end();
});

test('a new leader that is silent is not said to neglect one node', (t) => {
  const wins = (...effects) =>
    said(
      newLeaderSendsHeartbeats,
      step('A', candidate),
      step('A', { ...candidate, role: 'leader' }, vote('B', true), ...effects),
    );
  t.match(wins(), /A sends nothing at all/);
  t.match(wins(send({ type: 'AppendEntries', to: 'B' })), /A sends nothing to C/);
  t.end();
});

test('a leader that starts a snapshot over is not said to multiply its chunks', (t) => {
  const sends = (event, offset) =>
    step('A', {}, event, send({ type: 'InstallSnapshot', to: 'B', lastIncludedIndex: 4, offset }));
  const second = sends({ type: 'InstallSnapshotReply', from: 'B' }, 2);
  t.notOk(violationIn(repliesDoNotMultiplyChunks, second, sends(tick, 0), second));
  t.ok(violationIn(repliesDoNotMultiplyChunks, second, sends(tick, 2), second));
  t.end();
});
