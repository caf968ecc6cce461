// What the checks count, and what they say about it.

import test from 'tape';
import {
  maxMissedChances,
  commitsAreLearned,
} from '../../../../lib/checks/requirements/followers.ts';
import { halfDoesNotCommit } from '../../../../lib/checks/properties/leader.ts';
import { electionsNeedPreVotes } from '../../../../lib/checks/properties/pre-vote.ts';
import { entries, isViolated, send, step, violationIn } from '../written-steps.ts';

const tick = { type: 'HeartbeatTimeout' };

test('a follower has to commit up to leaderCommit or the end of the request, whichever is lower', (t) => {
  const log = entries(2, 2, 2);
  const breaks = (prevLogIndex: number, leaderCommit: number, success = true) => {
    const request = { type: 'AppendEntries', from: 'A', prevLogIndex, entries: [], leaderCommit };
    const state = { log, commitIndex: 1 };
    const replies = step('B', state, request, send({ type: 'AppendEntriesReply', success }));
    return isViolated(
      commitsAreLearned,
      step('A', { role: 'leader', log }, tick, send(request)),
      step('B', state),
      ...Array(maxMissedChances).fill(replies),
    );
  };
  t.ok(breaks(2, 2));
  t.notOk(breaks(1, 3), 'the request ends at its commitIndex');
  t.notOk(breaks(3, 1), 'the leader has committed no more');
  t.notOk(breaks(2, 2, false), 'it rejects the request');
  t.end();
});

test('a commit by half of the voters gets its note as long as the voters have not changed', (t) => {
  const state = { role: 'leader', log: entries(2), configuration: [['A', 'B']] };
  const breaks = (...first) =>
    isViolated(
      halfDoesNotCommit,
      step('A', { ...state, configuration: [first] }),
      step('A', state, tick),
      step('A', { ...state, commitIndex: 1 }, tick),
    );
  t.ok(breaks('A', 'B'));
  t.notOk(breaks('A', 'C'));
  t.end();
});

test('a node that counts an old pre-vote is told which one that was', (t) => {
  const timeout = { type: 'ElectionTimeout' };
  const asks = { type: 'PreVote', from: 'A', to: 'B' };
  const yes = { type: 'PreVoteReply', from: 'B', to: 'A', voteGranted: true };
  const violationIfAskedIn = (currentTerm: number) =>
    violationIn(
      electionsNeedPreVotes,
      step('A', { currentTerm }),
      step('A', { currentTerm }, timeout, send(asks)),
      step('B', {}, asks, send(yes)),
      step('A', {}, tick),
      step('A', {}, timeout),
      step('A', { role: 'candidate', currentTerm: 3, peers: ['B', 'C'] }, yes),
    );
  t.equal(
    violationIfAskedIn(1)?.earlier.says,
    "B's pre-vote answers a request that A sent in term 1",
  );
  t.equal(violationIfAskedIn(2), undefined);
  t.end();
});
