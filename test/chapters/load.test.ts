// Some of our rules and conditions exist only so that a cluster keeps up with a steady load. These
// tests simulate such a load with a fixed seed. Most of them also run a node `without` the rule or
// condition, to show that it makes the difference. A "learner" is a member that can't vote yet.

import test from 'tape';
import { foundedBy } from '../../chapters/11-membership/state.ts';
import { elect } from '../../chapters/08-persistence/scenarios/lead.ts';
import { compacted } from '../../chapters/13-database/scenarios/rare.ts';
import { buildDatabaseAtRevision, legacyDatabase } from '../../apps/database/limits.ts';
import { createSeededTiming } from '../../lib/cluster/random.ts';
import { Run } from '../../lib/cluster/run.ts';
import { listChapterProperties } from '../../lib/chapter/scenario.ts';
import { firstNodeIds } from '../../lib/trials/trial.ts';
import { chapterNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

/** Starts a cluster of the nodes A, B, …, and lets A win the first election. */
function startLedByA(node, size, options = {}) {
  const run = new Run(node, { nodes: firstNodeIds(size), seed: 1, ...options });
  run.timeout('A');
  run.settle();
  run.runFor(60);
  return run;
}

/** Sends writes to A, which take turns among the keys, and lets time pass after each. */
function sendWrites(run, { count, everyMs, keys = 1 }) {
  for (let number = 0; number < count; number++) {
    run.request('A', `k${number % keys}=${run.steps}`);
    run.runFor(everyMs);
  }
}

/** Returns a counter of the messages that any node sends from now on. */
function startCountingMessages(run) {
  const counter = { messages: 0 };
  run.listen(({ sent = [] }) => {
    counter.messages += sent.length;
  });
  return counter;
}

/** Counts the messages in one second, which begins two seconds after the last write. */
function measureIdleSecond(node, { bLosesDisk }) {
  const run = startLedByA(node, 3);
  sendWrites(run, { count: 1, everyMs: 60 });
  if (bLosesDisk) {
    run.crash('B');
    run.act({ type: 'restart', node: 'B', disk: 'lost' });
  }
  sendWrites(run, { count: 1, everyMs: 2000 });

  const counter = startCountingMessages(run);
  run.runFor(1000);
  return { messages: counter.messages, lastIndex: run.stateOf('B').log.lastIndex };
}

// The leader believes that B still has what it acknowledged, so B rejects every attempt to send it
// entries. If the leader answered each rejection with the same attempt, they would never rest.
longTest('a follower that has lost its disk stays empty, and causes no extra messages', (t) => {
  const chapterNames = [
    '05-conflict-backoff',
    '08-persistence',
    '09-clients',
    '10-snapshots',
    '11-membership',
    '13-database',
  ];
  for (const name of chapterNames) {
    const { node } = chapterNamed(name);
    const repeatingNode = node.without('catch-up', 'it would not repeat a rejected attempt');

    const healthy = measureIdleSecond(node, { bLosesDisk: false });
    const withLostDisk = measureIdleSecond(node, { bLosesDisk: true });
    const withRepeats = measureIdleSecond(repeatingNode, { bLosesDisk: true });

    t.deepEqual(withLostDisk, { messages: healthy.messages, lastIndex: 0 }, name);
    t.ok(withRepeats.messages > 1.5 * healthy.messages, `${name} without the condition`);
  }
  t.end();
});

longTest("the database's rules of revision 3 still repeat rejected attempts, for replays", (t) => {
  // Revision 4 added the condition 'it would not repeat a rejected attempt'.
  const revision3 = measureIdleSecond(buildDatabaseAtRevision(3), { bLosesDisk: true });
  const revision4 = measureIdleSecond(buildDatabaseAtRevision(4), { bLosesDisk: true });

  t.ok(revision3.messages > 1.5 * revision4.messages);
  t.end();
});

longTest('a write every 10 ms costs about ten messages', (t) => {
  function measureMessagesPerWrite(node) {
    const run = startLedByA(node, 3);
    const counter = startCountingMessages(run);
    sendWrites(run, { count: 100, everyMs: 10 });
    return counter.messages / 100;
  }

  for (const name of ['05-conflict-backoff', '08-persistence', '09-clients', '11-membership']) {
    const { node } = chapterNamed(name);

    const withRule = measureMessagesPerWrite(node);
    // This leader sends entries again whenever it gets a repeated acknowledgment.
    const withoutRule = measureMessagesPerWrite(node.without('skip-old-acknowledgment'));

    t.ok(withRule < 11, name);
    t.ok(withoutRule > 30, `${name} without the rule`);
  }
  t.end();
});

longTest('while clients keep writing, a follower that is behind needs only two snapshots', (t) => {
  function countSnapshotsInstalled(node) {
    // C misses 40 keys, so a snapshot is large, and takes a while to arrive.
    const run = startLedByA(node, 3);
    run.crash('C');
    sendWrites(run, { count: 40, everyMs: 30, keys: 40 });
    run.restart('C');

    let installed = 0;
    run.listen(({ event, before, after }) => {
      if (event?.type === 'InstallSnapshot' && after.snapshot !== before.snapshot) installed++;
    });
    sendWrites(run, { count: 100, everyMs: 50 });
    return installed;
  }
  const { node } = chapterNamed('10-snapshots');

  // The 2 is measured, not derived. What matters is that C soon goes on with entries.
  t.equal(countSnapshotsInstalled(node), 2);
  // This leader compacts its log while a snapshot is on its way, so C keeps needing another one.
  t.ok(countSnapshotsInstalled(node.without('postpone-compaction')) > 10);
  t.end();
});

test('a leader compacts its log in the end, even if a follower crashes during a snapshot', (t) => {
  const run = startLedByA(chapterNamed('10-snapshots').node, 3);
  run.crash('C');
  sendWrites(run, { count: 12, everyMs: 30, keys: 6 });
  // C comes back, and crashes for good once it has asked for a further chunk of A's snapshot.
  run.restart('C');
  while (!run.stateOf('A').nextChunk.C) run.runFor(1);
  run.crash('C');

  let mostAppliedEntriesKept = 0;
  run.listen(() => {
    const { lastApplied, log } = run.stateOf('A');
    mostAppliedEntriesKept = Math.max(mostAppliedEntriesKept, lastApplied - log.lastIncludedIndex);
  });
  sendWrites(run, { count: 200, everyMs: 30 });

  // A compacts as soon as it reaches chapter 10's `mostKept`, which is `expansionFactor` (8) times
  // the sum of `compactAfter` (4) and the pieces of the snapshot (6, one for each key).
  t.equal(mostAppliedEntriesKept, 8 * (4 + 6) - 1);
  t.end();
});

test('a distant node becomes a voter while clients keep reading', (t) => {
  function becomesVoter(node) {
    const timing = (random) => ({
      ...createSeededTiming(random),
      latency: ({ from, to }) => (from === 'D' || to === 'D' ? 40 : random.between(5, 15)),
    });
    const start = foundedBy(['A', 'B', 'C'], ['A', 'B', 'C', 'D']);
    const run = startLedByA(node, 4, { timing, start });

    run.change('A', 'A', 'B', 'C', 'D'); // Asks A to make A, B, C, and D the voters.
    for (let count = 0; count < 100; count++) {
      run.request('A', { command: 'k0?', read: 'index' });
      sendWrites(run, { count: 1, everyMs: 10 });
    }
    return run.stateOf('A').configuration.flat().includes('D');
  }

  t.ok(becomesVoter(chapterNamed('13-database').node));
  // The legacy rules time D's catch-up by rounds of messages alone, and reads start more rounds.
  t.notOk(becomesVoter(legacyDatabase), 'with the legacy rules, it does not');
  t.end();
});

test('the only voter answers a read in the same step, even if it has a learner', (t) => {
  function answersAtOnce(node, hasLearner) {
    const start = hasLearner ? foundedBy(['A'], ['A', 'B']) : {};
    const run = startLedByA(node, hasLearner ? 2 : 1, { start });
    // Asks A to make A and B the voters. B is a learner until it has caught up.
    if (hasLearner) run.change('A', 'A', 'B');

    const { effects } = run.request('A', { command: 'x?', read: 'index' });
    return effects.some(({ type, applied }) => type === 'answer' && applied);
  }
  const cases = [
    { name: '09-clients', hasLearner: false },
    { name: '11-membership', hasLearner: true },
    { name: '13-database', hasLearner: false },
  ];

  for (const { name, hasLearner } of cases) {
    const { node } = chapterNamed(name);

    t.ok(answersAtOnce(node, hasLearner), name);
    t.notOk(answersAtOnce(node.without('read-alone'), hasLearner), `${name} without the rule`);
  }
  t.end();
});

test('the only voter may read at once, even after it has told a former member to take over', (t) => {
  const chapter = chapterNamed('11-membership');
  const run = startLedByA(chapter.node, 2, { properties: listChapterProperties(chapter) });
  run.settle();
  // A tries to hand its leadership to B, but the message is lost.
  run.transfer('A', 'B');
  run.drop('TimeoutNow', 'A', 'B');
  run.runFor(400);
  // A makes itself the only voter.
  run.change('A', 'A');
  run.runFor(100);

  const read = { client: 'Ann', sequence: 1, command: 'x?', read: 'lease' };
  const { effects } = run.request('A', read);

  const isAnswered = effects.some(({ applied }) => applied);
  t.ok(isAnswered);
  t.equal(run.violation, undefined, "none of the chapter's checks objects");
  t.end();
});

test('if a reader lets trim-log fire with no follower behind, it discards the applied entries', (t) => {
  // trim-log discards the entries that a lagging follower already has. A reader can switch off the
  // condition that there is such a follower.
  const node = chapterNamed('13-database').node.without(
    'trim-log',
    'a follower that got a snapshot lacks some of them',
  );
  // A and B start one entry short of the 1,000 at which the database compacts its log.
  const run = new Run(node, compacted);
  elect(run, 'A', 'B');

  // This commits the entry that A appended when it became the leader.
  run.roundTrip('AppendEntries', 'A', 'B');

  const { log, lastApplied } = run.stateOf('A');
  t.deepEqual([log.lastIncludedIndex, lastApplied], [1000, 1000], 'last discarded, last applied');
  t.end();
});
