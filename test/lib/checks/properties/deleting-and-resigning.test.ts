// Two kinds of steps that are easy to overlook: a follower deletes entries on its leader's message, and a leader commits as it resigns.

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

const logWith = (...terms: number[]) =>
  Log.of(terms.map((term) => ({ term, command: `x=${term}` })));

function stepOf(id: string, fields: object, more: object = {}) {
  const state = { id, peers: [], role: 'follower', currentTerm: 3, log: Log.empty, ...fields };
  const saved = { log: state.log };
  return { step: 1, node: id, state, diskAfter: { synced: saved, latest: saved }, ...more };
}

test('a follower keeps each entry that the sender held, unless a snapshot covers it', (t) => {
  const isAccused = (after: object) => {
    const check = createChecker([onlyConflictsTruncate]);
    const message = { type: 'AppendEntries', from: 'A', to: 'B' };
    check(
      stepOf('A', { role: 'leader', log: logWith(1, 3) }, { effects: [{ type: 'send', message }] }),
    );
    check(stepOf('B', { log: logWith(1, 2, 2) }));
    return check(stepOf('B', after, { event: message })) !== undefined;
  };
  t.ok(isAccused({ log: logWith() }));
  t.notOk(isAccused({ log: logWith(1) }), 'it may delete what conflicts, and append nothing');
  t.notOk(isAccused({ log: logWith(1, 3) }));
  t.notOk(isAccused({ log: Log.of({ lastIncludedIndex: 1, lastIncludedTerm: 1, entries: [] }) }));
  t.end();
});

const commitChecks = [
  commitNeedsMajority,
  commitNeedsOwnTerm,
  committedIsOnDisk,
  commitNeedsJointQuorum,
  leaderCompleteness,
];

/** A has removed itself, and becomes a follower in the step in which it commits. Then C is elected. */
function brokenBy(isOnC: boolean, after: object = {}, type = 'AppendEntriesReply') {
  const broken: string[] = [];
  const check = createChecker(commitChecks, ({ property }) => broken.push(property));
  const log = logWith(3);
  const ofC = isOnC ? { log } : {};
  const ofA = {
    log,
    configuration: [['B', 'C', 'D']],
    matchIndex: { B: 0, C: isOnC ? 1 : 0, D: 0 },
  };
  check(stepOf('A', { ...ofA, role: 'leader' }));
  check(stepOf('B', { log }));
  check(stepOf('C', ofC));
  const committed = { ...ofA, commitIndex: 1, matchIndex: { ...ofA.matchIndex, B: 1 }, ...after };
  check(stepOf('A', committed, { event: { type, from: 'B', to: 'A' } }));
  check(stepOf('C', { ...ofC, role: 'leader', currentTerm: 5 }));
  return broken;
}

test('the checks of commits see a leader that resigns in the same step', (t) => {
  t.deepEqual(
    brokenBy(false),
    commitChecks.map(({ name }) => name),
  );
  t.deepEqual(brokenBy(true), []);
  t.deepEqual(brokenBy(true, { matchIndex: { B: 0, C: 0, D: 0 } }), [], 'it may reset matchIndex');
  t.deepEqual(
    brokenBy(false, { currentTerm: 4 }, 'AppendEntries'),
    [],
    "a newer leader's commit is not its own",
  );
  t.end();
});

test('a voter that wins and resigns in one step is told so, and is not called a mere follower', (t) => {
  const request = send({ type: 'AppendEntries', from: 'A', to: 'B', entries: entries(2) });
  const vote = { type: 'RequestVoteReply', from: 'B', to: 'A', term: 2, voteGranted: true };
  const voter = { votedFor: 'A', configuration: [['A', 'B', 'C']] };
  for (const property of [entriesComeFromLeaders, onlyLeadersReplicate]) {
    const toldOf = (role: string) =>
      violationIn(property, step('A', { ...voter, role }), step('A', voter, vote, request)).earlier
        .says;
    t.equal(
      toldOf('candidate'),
      'A becomes leader in term 2 and steps down in the same step, although it is a voter',
    );
    t.match(toldOf('follower'), /was not elected|is a follower/);
  }
  t.end();
});
