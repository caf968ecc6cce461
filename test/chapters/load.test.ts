// Our rules keep up with a steady load when nothing goes wrong. Each test also shows what happens without the rule that it is about.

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

function ledByA(node, size, options = {}) {
  const run = new Run(node, { nodes: firstNodeIds(size), seed: 1, ...options });
  run.timeout('A');
  run.settle();
  run.runFor(60);
  return run;
}

function write(run, count, everyMs, keys = 1) {
  for (let number = 0; number < count; number++) {
    run.request('A', `k${number % keys}=${run.steps}`);
    run.runFor(everyMs);
  }
}

longTest(
  'a follower that has lost its disk gets no more messages than a healthy one, and stays empty',
  (t) => {
    const thirdSecondOf = (node, losesDisk) => {
      const run = ledByA(node, 3);
      write(run, 1, 60);
      if (losesDisk) {
        run.crash('B');
        run.act({ type: 'restart', node: 'B', disk: 'lost' });
      }
      write(run, 1, 2000);
      let messages = 0;
      run.listen(({ sent = [] }) => (messages += sent.length));
      run.runFor(1000);
      return { messages, lastIndex: run.stateOf('B').log.lastIndex };
    };
    const names = ['05-conflict-backoff', '08-persistence', '09-clients', '10-snapshots'];
    for (const name of [...names, '11-membership', '13-database']) {
      const { node } = chapterNamed(name);
      const { messages } = thirdSecondOf(node, false);
      t.deepEqual(thirdSecondOf(node, true), { messages, lastIndex: 0 }, name);
      const repeats = node.without('catch-up', 'it would not repeat a rejected attempt');
      t.ok(thirdSecondOf(repeats, true).messages > 1.5 * messages, `${name} without the condition`);
    }
    const [then, now] = [3, 4].map(
      (revision) => thirdSecondOf(buildDatabaseAtRevision(revision), true).messages,
    );
    t.ok(then > 1.5 * now, 'a record of revision 3 is replayed without it');
    t.end();
  },
);

longTest('a write every 10 ms costs about ten messages', (t) => {
  const messagesPerWrite = (node) => {
    const run = ledByA(node, 3);
    let count = 0;
    run.listen(({ sent = [] }) => (count += sent.length));
    write(run, 100, 10);
    return count / 100;
  };
  for (const name of ['05-conflict-backoff', '08-persistence', '09-clients', '11-membership']) {
    const { node } = chapterNamed(name);
    t.ok(messagesPerWrite(node) < 11, name);
    t.ok(
      messagesPerWrite(node.without('skip-old-acknowledgment')) > 30,
      `${name} without the rule`,
    );
  }
  t.end();
});

longTest('a follower gets back to entries while clients keep writing', (t) => {
  const snapshotsInstalled = (node) => {
    const run = ledByA(node, 3);
    run.crash('C');
    write(run, 40, 30, 40);
    run.restart('C');
    let count = 0;
    run.listen(({ event, before, after }) => {
      if (event?.type === 'InstallSnapshot' && after.snapshot !== before.snapshot) count++;
    });
    write(run, 100, 50);
    return count;
  };
  const { node } = chapterNamed('10-snapshots');
  t.equal(snapshotsInstalled(node), 2);
  t.ok(snapshotsInstalled(node.without('postpone-compaction')) > 10);
  t.end();
});

test('a leader compacts its log in the end, even if a follower crashes during a snapshot', (t) => {
  const run = ledByA(chapterNamed('10-snapshots').node, 3);
  run.crash('C');
  write(run, 12, 30, 6);
  run.restart('C');
  while (!run.stateOf('A').nextChunk.C) run.runFor(1);
  run.crash('C');
  const kept = () => run.stateOf('A').lastApplied - run.stateOf('A').log.lastIncludedIndex;
  let most = 0;
  run.listen(() => (most = Math.max(most, kept())));
  write(run, 200, 30);
  t.equal(most, 8 * (4 + 6) - 1);
  t.end();
});

test('a distant node becomes a voter while clients keep reading', (t) => {
  const joins = (node) => {
    const timing = (random) => ({
      ...createSeededTiming(random),
      latency: ({ from, to }) => (from === 'D' || to === 'D' ? 40 : random.between(5, 15)),
    });
    const run = ledByA(node, 4, { timing, start: foundedBy(firstNodeIds(3), firstNodeIds(4)) });
    run.change('A', ...firstNodeIds(4));
    for (let count = 0; count < 100; count++) {
      run.request('A', { command: 'k0?', read: 'index' });
      write(run, 1, 10);
    }
    return run.stateOf('A').configuration.flat().includes('D');
  };
  t.ok(joins(chapterNamed('13-database').node));
  t.notOk(joins(legacyDatabase), 'it did not while rounds of messages were the only clock');
  t.end();
});

test('the only voter answers a read in the same step, even if it has a learner', (t) => {
  const isAnswered = (node, size) => {
    const start = size > 1 ? foundedBy(['A'], firstNodeIds(size)) : {};
    const run = ledByA(node, size, { start });
    if (size > 1) run.change('A', ...firstNodeIds(size));
    const { effects } = run.request('A', { command: 'x?', read: 'index' });
    return effects.some(({ type, applied }) => type === 'answer' && applied);
  };
  for (const [name, size] of [
    ['09-clients', 1],
    ['11-membership', 2],
    ['13-database', 1],
  ]) {
    const { node } = chapterNamed(name);
    t.ok(isAnswered(node, size), name);
    t.notOk(isAnswered(node.without('read-alone'), size), `${name} without the rule`);
  }
  t.end();
});

test('the only voter may read at once, even after it has told a former member to take over', (t) => {
  const chapter = chapterNamed('11-membership');
  const run = ledByA(chapter.node, 2, { properties: listChapterProperties(chapter) });
  run.settle();
  run.transfer('A', 'B');
  run.drop('TimeoutNow', 'A', 'B');
  run.runFor(400);
  run.change('A', 'A');
  run.runFor(100);
  const { effects } = run.request('A', {
    client: 'Ann',
    sequence: 1,
    command: 'x?',
    read: 'lease',
  });
  t.ok(effects.some(({ applied }) => applied));
  t.equal(run.violation, undefined);
  t.end();
});

test('if a reader lets trim-log fire with no follower behind, it discards the applied entries', (t) => {
  const chapter = chapterNamed('13-database');
  const node = chapter.node.without(
    'trim-log',
    'a follower that got a snapshot lacks some of them',
  );
  const run = new Run(node, compacted);
  elect(run, 'A', 'B');

  run.roundTrip('AppendEntries', 'A', 'B');

  const { log, lastApplied } = run.stateOf('A');
  t.deepEqual([log.lastIncludedIndex, lastApplied], [1000, 1000]);
  t.end();
});
