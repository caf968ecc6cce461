// Each property notices the mistake that it is for in a recorded run, and says which two facts contradict each other.

import test from 'tape';
import { clientsAreSentToLeaders } from '../../../../lib/checks/properties/state-machine.ts';
import {
  onlyConflictsTruncate,
  onlyLeadersReplicate,
} from '../../../../lib/checks/properties/follower.ts';
import { acknowledgmentsAdvanceNextIndex } from '../../../../lib/checks/properties/leader.ts';
import { repliesCarryCurrentTerm } from '../../../../lib/checks/properties/rpc-handling.ts';
import type { NodeStep, Property } from '../../../../lib/checks/property.ts';
import type { Effect, NodeState } from '../../../../lib/node/contract.ts';
import {
  commitNeedsJointQuorum,
  candidatesDoNotDisruptLeader,
} from '../../../../lib/checks/properties/membership.ts';
import { readsAreConfirmed } from '../../../../lib/checks/properties/read.ts';
import type { KeyValues } from '../../../../lib/node/key-value.ts';
import type { Entry } from '../../../../lib/node/log.ts';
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

/** The first violation of a property in each run of a chapter, when a mistake is made in it. */
function found(name: string, mistake: string): string {
  const property = getPropertyByName(name, chapters);
  const bug = bugs.find(({ name }) => name === mistake);
  if (!bug) throw new Error(`there is no mistake named ${mistake}`);
  const all = ownRuns(chapterNamed(bug.chapter)).flatMap((trace) => {
    const { violation } = replayBehavior(trace, bug.node, [property]);
    return violation ? `${violation.earlier.says}; ${violation.later.says}` : [];
  });
  return all.join('\n') || 'nothing';
}

/** Property, mistake, and a part of what the property says about it. */
const notices = `
  Nothing is promised before it is written | vote-said-before-written | sends RequestVoteReply
  A candidate writes its own vote | candidacy-not-written | A sends RequestVote
  A candidate writes its own vote | own-vote-not-written | A has a vote for nobody
  Nothing is promised before it is written | entries-not-written | sends AppendEntriesReply
  A committed entry is on disk | entries-not-written | only 1 of 3 disks would still hold the entry
  A node restarts from its disk | starts-with-an-empty-disk | restarts in term 0
  A node restarts as a follower | starts-as-leader | leader
  The state machine follows the log | executed-each-time | holds x=aa
  An answer is the result of the command | sessions-without-results | answers that x+=a gave none
  A read sees what was committed before it | read-at-once | answers x? with lastApplied
  A node that hears from a leader does not vote | lease-without-vote-block | votes for C in term 2
  Linearizability | read-at-once | Ann read x = 1 (request 2), although Ben was told that x=2 is done
  Linearizability | executed-each-time | was told that x+=a is done and gave aa
  The snapshot covers what the log lacks | log-gone-before-its-snapshot | begins after index 4; B has no snapshot
  A snapshot is applied | installed-and-not-committed | C has lastApplied 0
  A snapshot is the state after its last entry | chunks-of-two-snapshots | has a snapshot up to index 8 whose machine holds
  A snapshot is the state after its last entry | snapshot-without-sessions | has a snapshot up to index 4 whose sessions hold no
  A snapshot deletes no entry that follows it | suffix-discarded | has a snapshot, and its log ends at
  A chunk is a sign of life | no-sign-of-life | does not reset its election timer
  The latest configuration is in force | no-way-back | uses the voters (old A B C, new A B C D E)
  One change at a time | second-change-too-soon | does not know that the configuration at index 2 is committed
  One change at a time | change-before-an-own-entry | leads term 2 and has not yet committed an entry from that term (commitIndex
  Old and new voters overlap | two-nodes-at-once | appends a configuration with voters A B C D E
  A leader stays until its removal is committed | removed-leader-goes-too-soon | steps down with commitIndex
  A snapshot holds the members of the cluster | later-members-in-the-snapshot | has a snapshot up to index 4 with the voters
  A leader has a majority | majority-set-up-once | has received no vote for term 3 from
  Every group of voters commits | strangers-count | (one half of its joint configuration), and does not count B or C
  A new voter has caught up | a-vote-at-once | ended at index 1 with term 1 when A was asked to add D, but the log of D now ends at index 0
  A successor gets votes | transfer-disregarded | C does not vote for B
  A leader is not disturbed | disturbed-by-anybody | adopts term 2 from a candidate
  A follower commits only what its leader has committed | only-voter-commits-as-follower | raises its commitIndex
  A successor stores the whole log | handed-over-too-soon | whose log ends at index 1 with term 1, to start an election
  A lease ends with a transfer | lease-kept-in-a-transfer | answers the lease read x? immediately
  Nobody obeys a former leader | told-in-a-former-term | the leader of term 1 asks it to take over
`;

/** What a property says about a node that was in one state, handles a message, and is then in another state. */
function says(
  property: Property,
  was: Partial<NodeState>,
  is: Partial<NodeState>,
  effect?: Effect,
) {
  const start = { id: 'A', peers: ['B', 'C'], role: 'follower' as const, currentTerm: 2 };
  const step = { node: 'A', event: { type: 'Late', from: 'B', to: 'A' } };
  const before: NodeStep = { ...step, step: 1, state: { ...start, ...was } };
  const effects = effect ? [effect] : [];
  const after: NodeStep = { ...step, step: 2, state: { ...before.state, ...is }, effects };
  return property.watch()(after, before)?.[1];
}

test('a follower neither sends entries, deletes them by itself, nor sends clients to itself', (t) => {
  const message = { type: 'AppendEntries', from: 'A', to: 'C' };
  const sends = says(onlyLeadersReplicate, {}, {}, { type: 'send', message });
  t.equal(sends, 'A sends AppendEntries to C');
  const log = Log.of([{ term: 1, command: 'x=1' }]);
  const deletes = says(onlyConflictsTruncate, { log }, { log: Log.empty });
  t.equal(deletes, 'A handles Late and deletes that entry');
  const answer = { type: 'answer', command: 'x=1', applied: false, leaderId: 'A' } as const;
  t.equal(says(clientsAreSentToLeaders, {}, {}, answer), 'A redirects a client to itself');
  t.end();
});

test('a node replies with its own term', (t) => {
  const reply = (term: number) => {
    const message = { type: 'AppendEntriesReply', from: 'A', to: 'B', term };
    return says(repliesCarryCurrentTerm, {}, {}, { type: 'send', message });
  };
  t.equal(reply(1), 'A replies to B with term 1');
  t.equal(reply(2), undefined);
  t.end();
});

test('a leader does not send again what was just acknowledged', (t) => {
  const was = { role: 'leader', matchIndex: { B: 0, C: 0 }, nextIndex: { B: 1, C: 1 } } as const;
  const is = { matchIndex: { B: 1, C: 0 } };
  t.equal(says(acknowledgmentsAdvanceNextIndex, was, is), 'A still has nextIndex 1 for B');
  t.equal(
    says(acknowledgmentsAdvanceNextIndex, was, { ...is, nextIndex: { B: 2, C: 1 } }),
    undefined,
  );
  t.end();
});

test('a leader that commits is not accused for a reply that it has counted and forgotten', (t) => {
  const event = { type: 'AppendEntriesReply', from: 'B', to: 'A' };
  const configuration = [['B', 'C']];
  const log = Log.of([{ term: 1, command: 'voters B C', configuration }]);
  const state = {
    id: 'A',
    peers: ['B', 'C'],
    role: 'leader',
    log,
    configuration,
    matchIndex: { B: 0, C: 1 },
  };
  const commitsWith = (matchIndex: object) =>
    commitNeedsJointQuorum.watch()(
      { step: 2, node: 'A', event, state: { ...state, commitIndex: 1, matchIndex } },
      { step: 1, node: 'A', state },
    );
  t.equal(commitsWith({}), undefined);
  t.deepEqual(commitsWith(state.matchIndex), [
    'A needs a majority of B C, and does not count B as storing the entry at index 1',
    'A commits up to index 1',
  ]);
  t.end();
});

longTest('each property notices the mistake that it is for', (t) => {
  for (const line of notices.trim().split('\n')) {
    const [property = '', mistake = '', says = ''] = line.trim().split(' | ');
    const violation = found(property, mistake);
    t.ok(violation.includes(says), `${property}: ${mistake}: ${violation}`);
  }
  t.end();
});

test('a majority of two groups is a majority of each', (t) => {
  const joint = [
    ['A', 'B', 'C'],
    ['C', 'D', 'E'],
  ];
  t.ok(isMajority(joint, new Set(['A', 'C', 'D'])));
  t.notOk(isMajority(joint, new Set(['C', 'D', 'E'])), 'one of three old voters');
  t.notOk(isMajority(joint, new Set(['A', 'B', 'X'])), 'no new voter');
  t.ok(intersectsEveryQuorum([['A', 'B']], new Set(['A'])), 'half of two share a node with both');
  t.notOk(intersectsEveryQuorum([['A', 'B', 'C']], new Set(['A'])));
  t.equal(describeVoterCount([['B']], 'nodes', new Set(['A'])), '0 of 1 node');
  t.deepEqual(
    reportMissingQuorum(
      new Set(['A']),
      { id: 'A', configuration: [['B']] },
      (others) => `has no vote from ${others}`,
      'leads',
    ),
    ['A needs the only voter, B, and has no vote from B', 'A leads'],
  );
  t.equal(
    describeVoterCount(joint, 'nodes', new Set(['C', 'D'])),
    'in the joint configuration, 1 of the nodes A B C and 2 of C D E',
  );
  t.deepEqual(
    groupsOf({ id: 'A', peers: ['B', 'C'], role: 'follower' }),
    [['A', 'B', 'C']],
    'without a configuration, everybody counts',
  );
  t.end();
});

test('any node may answer a read at once if it went into the log, whatever its fields are called', (t) => {
  const state = { id: 'B', peers: ['A', 'C'], currentTerm: 1, role: 'follower' } as const;
  const read = { command: 'x?', client: 'Ann', sequence: 1 };
  const answerAfter = (log: readonly Entry[]) => {
    const watch = readsAreConfirmed.watch();
    watch({ step: 1, node: 'B', state: { ...state, log: Log.of(log) } }, undefined);
    const event = { type: 'ClientRequest', read: 'index', ...read } as const;
    const answer = { type: 'answer', applied: true, leaderId: 'A', result: null, ...read } as const;
    return watch({ step: 2, node: 'B', state, event, effects: [answer] }, undefined);
  };
  t.equal(answerAfter([{ term: 1, ...read }]), undefined);
  t.ok(answerAfter([]));
  t.end();
});

test('snapshots are compared even if nodes have their own names for the state machine', (t) => {
  const watch = snapshotMatchesAppliedState.watch();
  const install = (step: number, node: string, machine: KeyValues) => {
    const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 1, machine, sessions: {} };
    const state = { id: node, peers: [], role: 'follower', snapshot, keys: machine } as const;
    return watch({ step, node, state }, undefined);
  };
  t.equal(install(1, 'A', { x: '1' }), undefined);
  t.equal(install(2, 'B', { x: '1' }), undefined);
  t.ok(install(3, 'C', {}));
  t.end();
});

test('a vote that a leader has asked for may be late, even if its candidate was asked again since then', (t) => {
  const watch = candidatesDoNotDisruptLeader.watch();
  const node = (id: string, currentTerm: number, more: object = {}) => ({
    ...{ id, peers: [], role: 'candidate' as const, currentTerm },
    ...more,
  });
  const told = { type: 'TimeoutNow', from: 'C', to: 'B' };
  for (const [step, term] of [2, 4].entries()) {
    const before = { step, node: 'B', state: node('B', term - 1) };
    watch({ step: step + 1, node: 'B', state: node('B', term), event: told }, before);
  }
  const hearing = { step: 3, node: 'A', state: node('A', 1, { hearsLeader: true }) };
  const adopts = (term: number) => {
    const event = { type: 'RequestVote', from: 'B', to: 'A' };
    const received = { sender: node('B', term) };
    return watch({ step: 4, node: 'A', state: node('A', term), event, received }, hearing);
  };
  t.equal(adopts(2), undefined);
  t.match(
    JSON.stringify(adopts(3)),
    /hears from the leader of term 1/,
    'nobody asked for this one',
  );
  hearing.state = node('A', 0, { hearsLeader: true, leaderId: null });
  t.match(JSON.stringify(adopts(3)), /A might have heard from a leader/, 'term 0 has no leader');
  t.end();
});

test('a node that crashes before it writes its new term has not begun the election that a leader asked for', (t) => {
  const node = (id: string, currentTerm: number) =>
    ({ id, peers: [], role: 'follower', currentTerm }) as const;
  const step = (id: string, term: number) => ({ step: 0, node: id, state: node(id, term) });
  /** What A may say to B, which crashed in term 1 and now asks in term 2. */
  const refusal = (written: number) => {
    const watch = successorGetsVotes.watch();
    const interrupted = { type: 'TimeoutNow', from: 'A', to: 'B' };
    watch({ ...step('B', written), interrupted, lost: node('B', 2) }, step('B', 1));
    const event = { type: 'RequestVote', from: 'B', to: 'A' };
    return watch({ ...step('A', 1), event, received: { sender: node('B', 2) } }, step('A', 1));
  };
  t.equal(refusal(1), undefined);
  t.ok(refusal(2));
  t.end();
});
