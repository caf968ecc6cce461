// Tests the check that a follower installs a snapshot that it needs. It must blame the follower
// only if there is no good reason to refuse. In every run here, the follower B installs nothing.
// `step(node, state, event, ...effects)` is a handwritten step with the node's state after it, by
// default a follower in term 2. `entries(1, 2)` is a log with the terms 1 and 2: x=1, then x=2.

import test from 'tape';
import { neededSnapshotsAreInstalled } from '../../../../lib/checks/requirements/snapshots.ts';
import { compactedLog, entries, send, step, violationIn } from '../written-steps.ts';

/** B's log is longer than A's snapshot, which ends at index 4 of term 2, but is from term 1. */
const conflicting = { log: entries(1, 1, 1, 1, 1) };

/**
 * Two steps: the leader A sends InstallSnapshot with a heartbeat, and B receives it. The message
 * carries `payload`, or else the whole snapshot, which ends at index `end`. `term` is A's term,
 * `follower` is B's state afterward, and `hasTimer` says whether B's timers are running.
 */
function offer(payload, { end = 4, term = 2, follower = conflicting, hasTimer = false } = {}) {
  const leader = { role: 'leader', currentTerm: term, ...compactedLog(end, end, []) };
  const message = {
    type: 'InstallSnapshot',
    from: 'A',
    to: 'B',
    term,
    lastIncludedIndex: end,
    lastIncludedTerm: 2,
    ...(payload ?? { snapshot: leader.snapshot }),
  };
  return [
    step('A', leader, { type: 'HeartbeatTimeout' }, send(message)),
    { ...step('B', follower, message), isRunning: () => hasTimer },
  ];
}

const wholeSnapshot = (options?) => offer(undefined, options);

// A snapshot in chunks has three of them, with two characters each.
const firstChunk = (options?) => offer({ offset: 0, data: 'ab', done: false }, options);
const secondChunk = (options?) => offer({ offset: 2, data: 'ab', done: false }, options);
const lastChunk = () => offer({ offset: 4, data: 'ab', done: true });

/** The check objects once the follower has let three repeats pass, so five times are enough. */
const fiveTimes = (steps) => Array.from({ length: 5 }, () => steps).flat();

/**
 * The number of the step that is blamed, if any. B's initial state is step 0, and an offer takes
 * two steps, so the nth offer arrives in step 2n.
 */
function findBlamedStep(...steps) {
  const initial = step('B', conflicting);
  return violationIn(neededSnapshotsAreInstalled, initial, ...steps.flat())?.earlier.step;
}

test('the step in which a needed snapshot is first complete is blamed', (t) => {
  const lastChunks = fiveTimes(lastChunk());

  t.equal(findBlamedStep(fiveTimes(wholeSnapshot())), 2, 'the first offer');
  t.equal(findBlamedStep(firstChunk(), secondChunk(), lastChunks), 6, 'the third offer');
  t.equal(
    findBlamedStep(firstChunk(), secondChunk(), secondChunk(), lastChunks),
    8,
    'the fourth offer, because one chunk came twice',
  );
  t.end();
});

test('a follower may refuse a snapshot that is stale, or that it does not need', (t) => {
  const fromOlderTerm = wholeSnapshot({ term: 1 });
  const toMatchingLog = wholeSnapshot({ follower: { log: entries(2, 2, 2, 2, 2) } });
  const toSnapshotUpTo6 = wholeSnapshot({ follower: compactedLog(6, 6, []) });
  const startOfNewer = firstChunk({ end: 8 });

  t.equal(findBlamedStep(fiveTimes(fromOlderTerm)), undefined, 'from an earlier leader');
  t.equal(findBlamedStep(fiveTimes(toMatchingLog)), undefined, 'its log has the entry');
  t.equal(findBlamedStep(fiveTimes(toSnapshotUpTo6)), undefined, 'it is ahead');
  t.equal(
    findBlamedStep(startOfNewer, fiveTimes(wholeSnapshot())),
    undefined,
    'a newer snapshot has begun',
  );
  t.end();
});

test('a follower may refuse chunks that do not make a whole snapshot', (t) => {
  const lastChunks = fiveTimes(lastChunk());

  t.equal(findBlamedStep(fiveTimes(firstChunk())), undefined, 'the leader never goes on');
  t.equal(findBlamedStep(firstChunk(), lastChunks), undefined, 'a chunk is missing');
  t.equal(findBlamedStep(secondChunk(), firstChunk(), lastChunks), undefined, 'out of order');

  // If a repeated chunk changes B's state in any way, B may have thrown its chunks away.
  const startsOver = secondChunk({ follower: { ...conflicting, receiving: null } });
  t.equal(
    findBlamedStep(firstChunk(), secondChunk(), startsOver, lastChunks),
    undefined,
    'it starts over on a repeat',
  );

  const restart = { ...step('B', conflicting), restarted: true };
  t.equal(
    findBlamedStep(firstChunk(), secondChunk(), restart, lastChunks),
    undefined,
    'a crash lost the chunks',
  );

  const unknownFormat = offer({ part: 1, text: 'ab' });
  t.equal(
    findBlamedStep(fiveTimes(unknownFormat)),
    undefined,
    "the check can't follow chunks with other fields than Figure 13's",
  );
  t.end();
});

test('a follower may defer the installation until its own timer runs out', (t) => {
  const whileTimerRuns = wholeSnapshot({ hasTimer: true });
  const timeout = step('B', conflicting, { type: 'HeartbeatTimeout' });

  t.equal(findBlamedStep(fiveTimes(whileTimerRuns)), undefined, 'the timer never runs out');
  t.equal(findBlamedStep(fiveTimes([...whileTimerRuns, timeout])), 2, 'it runs out each time');
  t.end();
});
