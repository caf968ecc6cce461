// Checks (the properties by which a node is graded) must see two kinds of steps that are easy to
// overlook: a follower deletes entries on its leader's message, and a node acts as the leader but
// ends the step as a follower. The steps are handwritten, and show a node's state after its event.

import test from 'tape';
import { createChecker } from '../../../../lib/checks/checker.ts';
import {
  entriesComeFromLeaders,
  onlyConflictsTruncate,
  onlyLeadersReplicate,
} from '../../../../lib/checks/properties/follower.ts';
import {
  commitNeedsMajority,
  commitNeedsOwnTerm,
} from '../../../../lib/checks/properties/leader.ts';
import { leaderCompleteness } from '../../../../lib/checks/properties/log.ts';
import { commitNeedsJointQuorum } from '../../../../lib/checks/properties/membership.ts';
import { committedIsOnDisk } from '../../../../lib/checks/properties/persistence.ts';
import { Log } from '../../../../lib/node/log.ts';
import { entries, send, step, violationIn } from '../written-steps.ts';

/** A log whose entries have these terms. */
const logWithTerms = (...terms: number[]) => Log.of(entries(...terms));

/** A step after which the node's log is on disk. By default, the node is a follower in term 3. */
function stepWithDisk(id: string, fields: object, eventAndEffects: object = {}) {
  const state = { id, peers: [], role: 'follower', currentTerm: 3, log: Log.empty, ...fields };
  const saved = { log: state.log };
  const diskAfter = { synced: saved, latest: saved };
  return { step: 1, node: id, state, diskAfter, ...eventAndEffects };
}

test('a follower must keep each entry that its leader has too, unless a snapshot covers it', (t) => {
  // The logs of A and B agree at index 1, and conflict from index 2 on.
  const isAccusedIfLeftWith = (log: Log) => {
    const check = createChecker([onlyConflictsTruncate]);
    const append = { type: 'AppendEntries', from: 'A', to: 'B' };
    check(
      stepWithDisk('A', { role: 'leader', log: logWithTerms(1, 3) }, { effects: [send(append)] }),
    );
    check(stepWithDisk('B', { log: logWithTerms(1, 2, 2) }));
    const violation = check(stepWithDisk('B', { log }, { event: append }));
    return violation !== undefined;
  };
  const compacted = Log.of({ lastIncludedIndex: 1, lastIncludedTerm: 1, entries: [] });

  t.ok(isAccusedIfLeftWith(logWithTerms()), 'it deletes index 1, too');
  t.notOk(isAccusedIfLeftWith(logWithTerms(1)), 'it may delete what conflicts, and append nothing');
  t.notOk(isAccusedIfLeftWith(logWithTerms(1, 3)), "it may take over the leader's log");
  t.notOk(isAccusedIfLeftWith(compacted), 'it may compact index 1');
  t.end();
});

const commitChecks = [
  commitNeedsMajority,
  commitNeedsOwnTerm,
  committedIsOnDisk,
  commitNeedsJointQuorum,
  leaderCompleteness,
];

/**
 * Returns the names of the commit checks that this run violates: The leader A has removed itself,
 * so the voters are B, C, and D. On a message from B, it commits an entry that B stores, and
 * becomes a follower in the same step. Then C is elected. The commit is safe if C has the entry.
 */
function listViolatedChecks({ isEntryOnC, changesOfA = {}, messageType = 'AppendEntriesReply' }) {
  const violated: string[] = [];
  const check = createChecker(commitChecks, ({ property }) => violated.push(property));
  const log = logWithTerms(3);
  const stateOfC = isEntryOnC ? { log } : {};
  const matchIndex = { B: 0, C: isEntryOnC ? 1 : 0, D: 0 };
  const beforeCommit = { log, configuration: [['B', 'C', 'D']], matchIndex };
  const afterCommit = {
    ...beforeCommit,
    commitIndex: 1,
    matchIndex: { ...matchIndex, B: 1 },
    ...changesOfA,
  };

  check(stepWithDisk('A', { ...beforeCommit, role: 'leader' }));
  check(stepWithDisk('B', { log }));
  check(stepWithDisk('C', stateOfC));
  check(stepWithDisk('A', afterCommit, { event: { type: messageType, from: 'B', to: 'A' } }));
  check(stepWithDisk('C', { ...stateOfC, role: 'leader', currentTerm: 5 }));
  return violated;
}

test('a leader that commits without a majority violates each commit check, even as it resigns', (t) => {
  const allNames = commitChecks.map(({ name }) => name);

  t.deepEqual(listViolatedChecks({ isEntryOnC: false }), allNames);
  t.end();
});

test('a leader that commits with a majority as it resigns violates no commit check', (t) => {
  const reset = { matchIndex: { B: 0, C: 0, D: 0 } };

  t.deepEqual(listViolatedChecks({ isEntryOnC: true }), []);
  t.deepEqual(
    listViolatedChecks({ isEntryOnC: true, changesOfA: reset }),
    [],
    'it may reset matchIndex',
  );
  t.end();
});

test('a deposed leader is not blamed for a commit that it learns from a newer leader', (t) => {
  const violated = listViolatedChecks({
    isEntryOnC: false,
    changesOfA: { currentTerm: 4 },
    messageType: 'AppendEntries',
  });

  t.deepEqual(violated, []);
  t.end();
});

test('a voter that wins and resigns in one step is told so, and is not called a mere follower', (t) => {
  const vote = { type: 'RequestVoteReply', from: 'B', to: 'A', term: 2, voteGranted: true };
  const sendEntries = send({ type: 'AppendEntries', from: 'A', to: 'B', entries: entries(2) });
  const voter = { votedFor: 'A', configuration: [['A', 'B', 'C']] };

  for (const property of [entriesComeFromLeaders, onlyLeadersReplicate]) {
    // A has this role. Then it gets a vote, sends entries, and ends that step as a follower in
    // term 2. The result is the first of the violation's two sentences.
    const explanationFor = (role: string) => {
      const steps = [step('A', { ...voter, role }), step('A', voter, vote, sendEntries)];
      return violationIn(property, ...steps).earlier.says;
    };

    t.equal(
      explanationFor('candidate'),
      'A becomes leader in term 2 and steps down in the same step, although it is a voter',
    );
    // The two checks say "A was not elected in term 2" and "A is a follower in term 2".
    t.match(explanationFor('follower'), /was not elected|is a follower/);
  }
  t.end();
});
