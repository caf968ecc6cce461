// Tests three checks (properties of a run) that depend on counting: how far a follower commits,
// how many copies a commit needs, and which pre-votes count for an election.
// `step(node, state, event, ...effects)` is a handwritten step with the node's state after it, by
// default a follower in term 2. `entries(1, 2)` is a log with the terms 1 and 2: x=1, then x=2.

import test from 'tape';
import {
  maxMissedChances,
  commitsAreLearned,
} from '../../../../lib/checks/requirements/followers.ts';
import { halfDoesNotCommit } from '../../../../lib/checks/properties/leader.ts';
import { electionsNeedPreVotes } from '../../../../lib/checks/properties/pre-vote.ts';
import { entries, isViolated, send, step, violationIn } from '../written-steps.ts';

const heartbeatTimeout = { type: 'HeartbeatTimeout' };

test('a follower has to commit up to leaderCommit or the end of the request, whichever is lower', (t) => {
  const log = entries(2, 2, 2);
  // B stays at commitIndex 1. The request has no entries, so it ends at prevLogIndex.
  const isAccused = ({ prevLogIndex, leaderCommit, success = true }) => {
    const request = { type: 'AppendEntries', from: 'A', prevLogIndex, entries: [], leaderCommit };
    const state = { log, commitIndex: 1 };
    const replies = step('B', state, request, send({ type: 'AppendEntriesReply', success }));
    return isViolated(
      commitsAreLearned,
      step('A', { role: 'leader', log }, heartbeatTimeout, send(request)),
      step('B', state),
      // A node may defer work, so the check objects only after several missed chances.
      ...Array(maxMissedChances).fill(replies),
    );
  };

  t.ok(isAccused({ prevLogIndex: 2, leaderCommit: 2 }), 'it should commit index 2');
  t.notOk(isAccused({ prevLogIndex: 1, leaderCommit: 3 }), 'the request ends at its commitIndex');
  t.notOk(isAccused({ prevLogIndex: 3, leaderCommit: 1 }), 'the leader has committed no more');
  t.notOk(
    isAccused({ prevLogIndex: 2, leaderCommit: 2, success: false }),
    'it rejects the request',
  );
  t.end();
});

test('a commit by exactly half of the voters is reported, unless the voters have changed', (t) => {
  // In the end, the voters are A and B, and A commits an entry that B lacks.
  const leader = { role: 'leader', log: entries(2), configuration: [['A', 'B']] };
  const isAccused = ({ initialVoters }) =>
    isViolated(
      halfDoesNotCommit,
      step('A', { ...leader, configuration: [initialVoters] }),
      step('A', leader, heartbeatTimeout),
      step('A', { ...leader, commitIndex: 1 }, heartbeatTimeout),
    );

  t.ok(isAccused({ initialVoters: ['A', 'B'] }));
  t.notOk(isAccused({ initialVoters: ['A', 'C'] }));
  t.end();
});

test('if a node counts a pre-vote from an older term, the violation names that pre-vote', (t) => {
  const electionTimeout = { type: 'ElectionTimeout' };
  const request = { type: 'PreVote', from: 'A', to: 'B' };
  const grant = { type: 'PreVoteReply', from: 'B', to: 'A', voteGranted: true };
  const violationIfAskedInTerm = (currentTerm: number) =>
    violationIn(
      electionsNeedPreVotes,
      step('A', { currentTerm }),
      step('A', { currentTerm }, electionTimeout, send(request)),
      step('B', {}, request, send(grant)),
      // A is in term 2 by now, and times out again. Then B's grant makes it start an election.
      step('A', {}, heartbeatTimeout),
      step('A', {}, electionTimeout),
      step('A', { role: 'candidate', currentTerm: 3, peers: ['B', 'C'] }, grant),
    );

  // A violation consists of two facts, `earlier` and `later`.
  t.equal(
    violationIfAskedInTerm(1)?.earlier.says,
    "B's pre-vote answers a request that A sent in term 1",
  );
  t.equal(violationIfAskedInTerm(2), undefined, 'a pre-vote from the same term counts');
  t.end();
});

test('a refused pre-vote does not count toward an election, but its term may be adopted', (t) => {
  const request = { type: 'PreVote', from: 'A', to: 'B' };
  const refusal = { type: 'PreVoteReply', from: 'B', to: 'A', voteGranted: false };
  const violationIfVotingFor = (votedFor: string | null) =>
    violationIn(
      electionsNeedPreVotes,
      step('A', {}),
      step('A', {}, { type: 'ElectionTimeout' }, send(request)),
      step('B', {}, request, send(refusal)),
      step('A', { role: 'candidate', currentTerm: 3, votedFor, peers: ['B', 'C'] }, refusal),
    );

  t.match(violationIfVotingFor('A')?.later.says ?? '', /starts an election/);
  t.equal(violationIfVotingFor(null), undefined);
  t.end();
});
