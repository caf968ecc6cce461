// A property watches the steps of a run. If it is violated, it states two facts that contradict
// each other. The first test replays our chapters' recorded runs with faulty nodes. The next ones
// give a property handwritten steps, and those at the end cover how properties count majorities.

import test from 'tape';
import { clientsAreSentToLeaders } from '../../../../lib/checks/properties/state-machine.ts';
import {
  onlyConflictsTruncate,
  onlyLeadersReplicate,
} from '../../../../lib/checks/properties/follower.ts';
import { acknowledgmentsAdvanceNextIndex } from '../../../../lib/checks/properties/leader.ts';
import { repliesCarryCurrentTerm } from '../../../../lib/checks/properties/rpc-handling.ts';
import {
  commitNeedsJointQuorum,
  candidatesDoNotDisruptLeader,
} from '../../../../lib/checks/properties/membership.ts';
import { readsAreConfirmed } from '../../../../lib/checks/properties/read.ts';
import { Log } from '../../../../lib/node/log.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import { snapshotMatchesAppliedState } from '../../../../lib/checks/properties/snapshot.ts';
import { successorGetsVotes } from '../../../../lib/checks/properties/transfer.ts';
import {
  groupsOf,
  isMajority,
  intersectsEveryQuorum,
  describeVoterCount,
  reportMissingQuorum,
} from '../../../../lib/checks/quorums.ts';
import { replayBehavior } from '../../../../lib/chapter/replay.ts';
import { getPropertyByName } from '../../../../lib/chapter/scenario.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { chapterNamed, ownRuns } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

/**
 * Replays the recorded runs of a bug's chapter with its faulty node. Returns a line for each run
 * that violates the property, in the form "earlier fact; later fact", or else 'nothing'.
 */
function describeViolations(propertyName, bugName) {
  const property = getPropertyByName(propertyName, chapters);
  const bug = bugs.find(({ name }) => name === bugName);
  if (!bug) throw new Error(`there is no bug named ${bugName}`);

  const lines = ownRuns(chapterNamed(bug.chapter)).flatMap((trace) => {
    const { violation } = replayBehavior(trace, bug.node, [property]);
    return violation ? `${violation.earlier.says}; ${violation.later.says}` : [];
  });
  return lines.join('\n') || 'nothing';
}

/** `bug` names a faulty node in test/bugs/, and `says` is part of what the property reports. */
const bugsToNotice = [
  {
    property: 'Nothing is promised before it is written',
    bug: 'vote-said-before-written',
    says: 'sends RequestVoteReply',
  },
  {
    property: 'A candidate writes its own vote',
    bug: 'candidacy-not-written',
    says: 'A sends RequestVote',
  },
  {
    property: 'A candidate writes its own vote',
    bug: 'own-vote-not-written',
    says: 'A has a vote for nobody',
  },
  {
    property: 'Nothing is promised before it is written',
    bug: 'entries-not-written',
    says: 'sends AppendEntriesReply',
  },
  {
    property: 'A committed entry is on disk',
    bug: 'entries-not-written',
    says: 'only 1 of 3 disks would still hold the entry',
  },
  {
    property: 'A node restarts from its disk',
    bug: 'starts-with-an-empty-disk',
    says: 'restarts in term 0',
  },
  {
    property: 'A node restarts as a follower',
    bug: 'starts-as-leader',
    says: 'leader',
  },
  {
    property: 'The state machine follows the log',
    bug: 'executed-each-time',
    says: 'holds x=aa',
  },
  {
    property: 'An answer is the result of the command',
    bug: 'sessions-without-results',
    says: 'answers that x+=a gave none',
  },
  {
    property: 'A read sees what was committed before it',
    bug: 'read-at-once',
    says: 'answers x? with lastApplied',
  },
  {
    property: 'A node that hears from a leader does not vote',
    bug: 'lease-without-vote-block',
    says: 'votes for C in term 2',
  },
  {
    property: 'Linearizability',
    bug: 'read-at-once',
    says: 'Ann read x = 1 (request 2), although Ben was told that x=2 is done',
  },
  {
    property: 'Linearizability',
    bug: 'executed-each-time',
    says: 'was told that x+=a is done and gave aa',
  },
  {
    property: 'The snapshot covers what the log lacks',
    bug: 'log-gone-before-its-snapshot',
    says: 'begins after index 4; B has no snapshot',
  },
  {
    property: 'A snapshot is applied',
    bug: 'installed-and-not-committed',
    says: 'C has lastApplied 0',
  },
  {
    property: 'A snapshot is the state after its last entry',
    bug: 'chunks-of-two-snapshots',
    says: 'has a snapshot up to index 8 whose machine holds',
  },
  {
    property: 'A snapshot is the state after its last entry',
    bug: 'snapshot-without-sessions',
    says: 'has a snapshot up to index 4 whose sessions hold no',
  },
  {
    property: 'A snapshot deletes no entry that follows it',
    bug: 'suffix-discarded',
    says: 'has a snapshot, and its log ends at',
  },
  {
    property: 'A chunk is a sign of life',
    bug: 'no-sign-of-life',
    says: 'does not reset its election timer',
  },
  {
    property: 'The latest configuration is in force',
    bug: 'no-way-back',
    says: 'uses the voters (old A B C, new A B C D E)',
  },
  {
    property: 'One change at a time',
    bug: 'second-change-too-soon',
    says: 'does not know that the configuration at index 2 is committed',
  },
  {
    property: 'One change at a time',
    bug: 'change-before-an-own-entry',
    says: 'leads term 2 and has not yet committed an entry from that term (commitIndex',
  },
  {
    property: 'Old and new voters overlap',
    bug: 'two-nodes-at-once',
    says: 'appends a configuration with voters A B C D E',
  },
  {
    property: 'A leader stays until its removal is committed',
    bug: 'removed-leader-goes-too-soon',
    says: 'steps down with commitIndex',
  },
  {
    property: 'A snapshot holds the members of the cluster',
    bug: 'later-members-in-the-snapshot',
    says: 'has a snapshot up to index 4 with the voters',
  },
  {
    property: 'A leader has a majority',
    bug: 'majority-set-up-once',
    says: 'has received no vote for term 3 from',
  },
  {
    property: 'Every group of voters commits',
    bug: 'strangers-count',
    says: '(one half of its joint configuration), and does not count B or C',
  },
  {
    property: 'A new voter has caught up',
    bug: 'a-vote-at-once',
    says: 'ended at index 1 with term 1 when A was asked to add D, but the log of D now ends at index 0',
  },
  {
    property: 'A successor gets votes',
    bug: 'transfer-disregarded',
    says: 'C does not vote for B',
  },
  {
    property: 'A leader is not disturbed',
    bug: 'disturbed-by-anybody',
    says: 'adopts term 2 from a candidate',
  },
  {
    property: 'A follower commits only what its leader has committed',
    bug: 'only-voter-commits-as-follower',
    says: 'raises its commitIndex',
  },
  {
    property: 'A successor stores the whole log',
    bug: 'handed-over-too-soon',
    says: 'whose log ends at index 1 with term 1, to start an election',
  },
  {
    property: 'A lease ends with a transfer',
    bug: 'lease-kept-in-a-transfer',
    says: 'answers the lease read x? immediately',
  },
  {
    property: 'Nobody obeys a former leader',
    bug: 'told-in-a-former-term',
    says: 'the leader of term 1 asks it to take over',
  },
];

longTest('each property reports the faulty node that it is meant to catch', (t) => {
  for (const { property, bug, says } of bugsToNotice) {
    const violations = describeViolations(property, bug);

    t.ok(violations.includes(says), `${property}: ${bug}: ${violations}`);
  }
  t.end();
});

// The next tests call a property directly. `property.watch()` returns a function that takes a step
// and the same node's previous step, and returns the two facts, or undefined if all is well.

/**
 * Shows a property one step in which A handles a message of the made-up type `Late`. A starts as a
 * follower in term 2 with the fields in `before`. Returns the later fact of the violation, if any.
 */
function checkOneStep(property, { before = {}, changes = {}, effects = [] }) {
  const stateBefore = { id: 'A', peers: ['B', 'C'], role: 'follower', currentTerm: 2, ...before };
  const common = { node: 'A', event: { type: 'Late', from: 'B', to: 'A' } };
  const previous = { ...common, step: 1, state: stateBefore };
  const current = { ...common, step: 2, state: { ...stateBefore, ...changes }, effects };

  const facts = property.watch()(current, previous);
  return facts?.[1];
}

test('a follower that sends AppendEntries is reported', (t) => {
  const message = { type: 'AppendEntries', from: 'A', to: 'C' };

  const fact = checkOneStep(onlyLeadersReplicate, { effects: [{ type: 'send', message }] });

  t.equal(fact, 'A sends AppendEntries to C');
  t.end();
});

test('a follower that deletes an entry without a conflict is reported', (t) => {
  const fact = checkOneStep(onlyConflictsTruncate, {
    before: { log: Log.of([{ term: 1, command: 'x=1' }]) },
    changes: { log: Log.empty },
  });

  t.equal(fact, 'A handles Late and deletes that entry');
  t.end();
});

test('a follower that names itself to a client as the leader is reported', (t) => {
  const redirect = { type: 'answer', command: 'x=1', applied: false, leaderId: 'A' };

  const fact = checkOneStep(clientsAreSentToLeaders, { effects: [redirect] });

  t.equal(fact, 'A redirects a client to itself');
  t.end();
});

test('a node in term 2 is reported for a reply with term 1, but not with term 2', (t) => {
  function checkReplyWithTerm(term) {
    const message = { type: 'AppendEntriesReply', from: 'A', to: 'B', term };
    return checkOneStep(repliesCarryCurrentTerm, { effects: [{ type: 'send', message }] });
  }

  t.equal(checkReplyWithTerm(1), 'A replies to B with term 1');
  t.equal(checkReplyWithTerm(2), undefined);
  t.end();
});

test('a leader that raises matchIndex is reported unless it raises nextIndex, too', (t) => {
  const before = { role: 'leader', matchIndex: { B: 0, C: 0 }, nextIndex: { B: 1, C: 1 } };
  const check = (changes) => checkOneStep(acknowledgmentsAdvanceNextIndex, { before, changes });

  const withoutNextIndex = check({ matchIndex: { B: 1, C: 0 } });
  const withNextIndex = check({ matchIndex: { B: 1, C: 0 }, nextIndex: { B: 2, C: 1 } });

  t.equal(withoutNextIndex, 'A still has nextIndex 1 for B');
  t.equal(withNextIndex, undefined);
  t.end();
});

test('a leader may count a reply, commit, and clear its matchIndex in one step', (t) => {
  // A's only entry removes A from the cluster. C has stored it, and now B's reply arrives.
  const configuration = [['B', 'C']];
  const leader = {
    id: 'A',
    peers: ['B', 'C'],
    role: 'leader',
    log: Log.of([{ term: 1, command: 'voters B C', configuration }]),
    configuration,
    matchIndex: { B: 0, C: 1 },
  };
  const event = { type: 'AppendEntriesReply', from: 'B', to: 'A' };
  const commitAndEndWith = (matchIndex) =>
    commitNeedsJointQuorum.watch()(
      { step: 2, node: 'A', event, state: { ...leader, commitIndex: 1, matchIndex } },
      { step: 1, node: 'A', state: leader },
    );

  const whenCleared = commitAndEndWith({});
  const whenUnchanged = commitAndEndWith(leader.matchIndex);

  t.equal(whenCleared, undefined, 'A may have counted B before it cleared matchIndex');
  t.deepEqual(whenUnchanged, [
    'A needs a majority of B C, and does not count B as storing the entry at index 1',
    'A commits up to index 1',
  ]);
  t.end();
});

test('a follower may answer a read at once only if the read was in its log earlier', (t) => {
  const follower = { id: 'B', peers: ['A', 'C'], currentTerm: 1, role: 'follower' };
  const read = { command: 'x?', client: 'Ann', sequence: 1 };
  const request = { type: 'ClientRequest', read: 'index', ...read };
  const answer = { type: 'answer', applied: true, leaderId: 'A', result: null, ...read };
  // The follower has no field for sessions, so the property has to go by the log alone.
  function answerAfterHavingLog(entries) {
    const watch = readsAreConfirmed.watch();
    watch({ step: 1, node: 'B', state: { ...follower, log: Log.of(entries) } });
    return watch({ step: 2, node: 'B', state: follower, event: request, effects: [answer] });
  }

  t.equal(answerAfterHavingLog([{ term: 1, ...read }]), undefined);
  t.ok(answerAfterHavingLog([]), 'a read that was never in the log is a violation');
  t.end();
});

test('snapshots are compared even if nodes have their own name for the state machine', (t) => {
  const watch = snapshotMatchesAppliedState.watch();
  // Each node calls its state machine `keys`, where ours call it `machine`.
  function showSnapshotAtIndex2({ step, node, machine }) {
    const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 1, machine, sessions: {} };
    const state = { id: node, peers: [], role: 'follower', snapshot, keys: machine };
    return watch({ step, node, state });
  }

  const afterFirst = showSnapshotAtIndex2({ step: 1, node: 'A', machine: { x: '1' } });
  const afterSame = showSnapshotAtIndex2({ step: 2, node: 'B', machine: { x: '1' } });
  const afterDifferent = showSnapshotAtIndex2({ step: 3, node: 'C', machine: {} });

  t.equal(afterFirst, undefined);
  t.equal(afterSame, undefined);
  t.ok(afterDifferent, "C's snapshot is a violation");
  t.end();
});

test('a node that hears from a leader may adopt only the term of a leadership transfer', (t) => {
  const watch = candidatesDoNotDisruptLeader.watch();
  const stateOf = (id, currentTerm, fields = {}) => ({
    id,
    peers: [],
    role: 'candidate',
    currentTerm,
    ...fields,
  });

  // B is told twice to take over. It starts term 2 the first time, and term 4 the second time.
  const timeoutNow = { type: 'TimeoutNow', from: 'C', to: 'B' };
  for (const [step, term] of [2, 4].entries()) {
    const before = { step, node: 'B', state: stateOf('B', term - 1) };
    watch({ step: step + 1, node: 'B', state: stateOf('B', term), event: timeoutNow }, before);
  }

  /** A, in this state, gets B's RequestVote of this term, and adopts the term. */
  function adoptTerm(stateBefore, term) {
    const event = { type: 'RequestVote', from: 'B', to: 'A' };
    const received = { sender: stateOf('B', term) };
    const before = { step: 3, node: 'A', state: stateBefore };
    return watch({ step: 4, node: 'A', state: stateOf('A', term), event, received }, before);
  }
  const hearsLeader = stateOf('A', 1, { hearsLeader: true });
  const inTerm0 = stateOf('A', 0, { hearsLeader: true, leaderId: null });

  const ofFirstTransfer = adoptTerm(hearsLeader, 2);
  const ofNoTransfer = adoptTerm(hearsLeader, 3);
  const ofNoTransferInTerm0 = adoptTerm(inTerm0, 3);

  t.equal(ofFirstTransfer, undefined, 'the first transfer still counts after the second');
  t.match(JSON.stringify(ofNoTransfer), /hears from the leader of term 1/);
  t.match(
    JSON.stringify(ofNoTransferInTerm0),
    /A might have heard from a leader/,
    'term 0 has no leader to name',
  );
  t.end();
});

test('a successor that crashed is owed a vote only if it had written its new term', (t) => {
  const follower = (id, currentTerm) => ({ id, peers: [], role: 'follower', currentTerm });
  const stepOf = (id, term) => ({ step: 0, node: id, state: follower(id, term) });

  function ignoreSuccessor({ termOnDisk }) {
    const watch = successorGetsVotes.watch();

    // A tells B to take over. B crashes during that step, on its way from term 1 to term 2.
    const interrupted = { type: 'TimeoutNow', from: 'A', to: 'B' };
    watch({ ...stepOf('B', termOnDisk), interrupted, lost: follower('B', 2) }, stepOf('B', 1));

    // Later, B asks for a vote in term 2. A ignores the request, and stays in term 1.
    const event = { type: 'RequestVote', from: 'B', to: 'A' };
    const received = { sender: follower('B', 2) };
    return watch({ ...stepOf('A', 1), event, received }, stepOf('A', 1));
  }

  t.equal(ignoreSuccessor({ termOnDisk: 1 }), undefined, 'term 2 is an ordinary election');
  t.ok(ignoreSuccessor({ termOnDisk: 2 }), 'term 2 is the election that A asked for');
  t.end();
});

/** A configuration is a list of groups of voters. A joint one has the old and the new group. */
const joint = [
  ['A', 'B', 'C'],
  ['C', 'D', 'E'],
];

test('a majority of a joint configuration is a majority of each group', (t) => {
  t.ok(isMajority(joint, new Set(['A', 'C', 'D'])), 'two old and two new voters');
  t.notOk(isMajority(joint, new Set(['C', 'D', 'E'])), 'one of three old voters');
  t.notOk(isMajority(joint, new Set(['A', 'B', 'X'])), 'no new voter');
  t.end();
});

test('one of two voters is in every quorum, but one of three is not', (t) => {
  t.ok(intersectsEveryQuorum([['A', 'B']], new Set(['A'])));
  t.notOk(intersectsEveryQuorum([['A', 'B', 'C']], new Set(['A'])));
  t.end();
});

test('sentences about a configuration with one voter are in the singular', (t) => {
  const configuration = [['B']];
  const supporters = new Set(['A']);

  const count = describeVoterCount(configuration, 'nodes', supporters);
  const facts = reportMissingQuorum(
    supporters,
    { id: 'A', configuration },
    (missingVoters) => `has no vote from ${missingVoters}`,
    'leads',
  );

  t.equal(count, '0 of 1 node');
  t.deepEqual(facts, ['A needs the only voter, B, and has no vote from B', 'A leads']);
  t.end();
});

test('the voters of a joint configuration are counted for each group', (t) => {
  const count = describeVoterCount(joint, 'nodes', new Set(['C', 'D']));

  t.equal(count, 'in the joint configuration, 1 of the nodes A B C and 2 of C D E');
  t.end();
});

test('without a configuration, the voters are the node and all of its peers', (t) => {
  t.deepEqual(groupsOf({ id: 'A', peers: ['B', 'C'], role: 'follower' }), [['A', 'B', 'C']]);
  t.end();
});
