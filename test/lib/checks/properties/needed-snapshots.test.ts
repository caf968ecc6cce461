// A follower is blamed for not installing a snapshot only if it has no good reason.

import test from 'tape';
import { neededSnapshotsAreInstalled } from '../../../../lib/checks/requirements/snapshots.ts';
import { compactedLog, entries, send, step, violationIn } from '../written-steps.ts';

/** B's log is longer than A's snapshot, which ends at index 4 of term 2, but is from term 1. */
const conflicting = { log: entries(1, 1, 1, 1, 1) };

/** Two steps: the leader A sends InstallSnapshot with a heartbeat, and B installs nothing. */
function offer(fields, { end = 4, term = 2, follower = conflicting, hasTimer = false } = {}) {
  const leader = { role: 'leader', currentTerm: term, ...compactedLog(end, end, []) };
  const message = {
    type: 'InstallSnapshot',
    from: 'A',
    to: 'B',
    term,
    lastIncludedIndex: end,
    lastIncludedTerm: 2,
    ...(fields ?? { snapshot: leader.snapshot }),
  };
  return [
    step('A', leader, { type: 'HeartbeatTimeout' }, send(message)),
    { ...step('B', follower, message), isRunning: () => hasTimer },
  ];
}

const whole = (options?) => offer(undefined, options);
const chunk = (offset: number, done = false, options?) =>
  offer({ offset, data: 'ab', done }, options);
const again = (each) => Array.from({ length: 5 }, () => each);

/** The number of the step that is blamed, counted from 1, if any. */
const blamedIn = (...steps) =>
  violationIn(neededSnapshotsAreInstalled, step('B', conflicting), ...steps.flat())?.earlier.step;

test('the step in which a needed snapshot is first complete is blamed', (t) => {
  t.equal(blamedIn(...again(whole())), 2, 'the first arrival');
  t.equal(blamedIn(chunk(0), chunk(2), ...again(chunk(4, true))), 6, 'the third arrival');
  t.equal(blamedIn(chunk(0), chunk(2), chunk(2), ...again(chunk(4, true))), 8, 'after a repeat');
  t.end();
});

test('a follower may refuse a snapshot that is stale, or that it does not need', (t) => {
  const matching = { log: entries(2, 2, 2, 2, 2) };

  t.equal(blamedIn(...again(whole({ term: 1 }))), undefined, 'from an earlier leader');
  t.equal(blamedIn(...again(whole({ follower: matching }))), undefined, 'its log has the entry');
  t.equal(
    blamedIn(...again(whole({ follower: compactedLog(6, 6, []) }))),
    undefined,
    'it is ahead',
  );
  t.equal(blamedIn(chunk(0, false, { end: 8 }), ...again(whole())), undefined, 'a newer has begun');
  t.end();
});

test('a follower may refuse chunks that do not make a whole snapshot', (t) => {
  const last = again(chunk(4, true));
  const startsOver = chunk(2, false, { follower: { ...conflicting, receiving: null } });
  const restart = { ...step('B', conflicting), restarted: true };

  t.equal(blamedIn(...again(chunk(0))), undefined, 'the leader never goes on');
  t.equal(blamedIn(chunk(0), ...last), undefined, 'a chunk is missing');
  t.equal(blamedIn(chunk(2), chunk(0), ...last), undefined, 'out of order');
  t.equal(
    blamedIn(chunk(0), chunk(2), startsOver, ...last),
    undefined,
    'it starts over on a repeat',
  );
  t.equal(blamedIn(chunk(0), chunk(2), restart, ...last), undefined, 'a crash lost the chunks');
  t.equal(blamedIn(...again(offer({ part: 1, text: 'ab' }))), undefined, 'fields of its own');
  t.end();
});

test('a follower may defer the installation until its own timer runs out', (t) => {
  const withTimer = whole({ hasTimer: true });
  const timeout = step('B', conflicting, { type: 'HeartbeatTimeout' });

  t.equal(blamedIn(...again(withTimer)), undefined);
  t.equal(blamedIn(...again([...withTimer, timeout])), 2, 'but not forever');
  t.end();
});
