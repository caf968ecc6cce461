// The lessons of commit 140f19b3 taught three faults. Our rules no longer have them, and those who followed the lessons lose nothing.

import test from 'tape';
import { database } from '../../chapters/13-database/database.ts';
import { randomFrom } from '../../lib/cluster/random.ts';
import { Run } from '../../lib/cluster/run.ts';
import { Log } from '../../lib/node/log.ts';
import { listChapterProperties } from '../../lib/chapter/scenario.ts';
import { waitForLeader, expectAnswered } from '../../lib/trials/drivers/expectations.ts';
import { repeatTransferRequests } from '../../lib/trials/liveness/transfers.ts';
import { firstNodeIds, nodesExcept } from '../../lib/trials/trial.ts';
import {
  formatRunAddress,
  describeChangesSinceLink,
  parseRunAddress,
} from '../../apps/website/browser/run/address.ts';
import { playLiveRun } from '../../apps/website/browser/run/live-run.ts';
import { openPlaygroundLink } from '../../apps/website/browser/playground/address.ts';
import { chapterNamed } from '../support.ts';
import { filesOf } from './files.ts';

const chapters = ['11-membership', '13-database'].map(chapterNamed);

test('clients are served while an administrator keeps asking for a transfer', (t) => {
  for (const chapter of chapters) {
    for (const fault of ['the target is down', 'the leader hears nobody']) {
      const properties = listChapterProperties(chapter);
      const run = new Run(chapter.node, { nodes: firstNodeIds(3), seed: 1, properties });
      const leader = waitForLeader(run).id;
      const [target, other] = nodesExcept(run, leader);
      if (fault === 'the target is down') run.crash(target);
      else for (const id of [target, other]) run.cut(id, leader);
      run.request(leader, 'x=0');
      let served = 0;
      run.listen(({ effects = [] }) => {
        served += effects.filter((each) => each.applied && each.command.startsWith('y')).length;
      });
      for (let count = 0; count < 30; count++) {
        run.transfer(leader, target);
        run.runFor(90);
        for (const node of run.cluster.nodes)
          run.attempt({ type: 'request', node, command: 'y=1' });
        run.runFor(10);
      }
      t.ok(served > 3 && !run.violation, `${chapter.name}, ${fault}: ${served}`);
    }
  }
  t.end();
});

test('the successor leads, even if a change is asked for during the transfer', (t) => {
  for (const removed of ['B', 'E']) {
    const run = new Run(chapters[0].node, { nodes: firstNodeIds(5) });
    run.timeout('A');
    run.settle();
    run.transfer('A', 'B');
    run.change('A', ...nodesExcept(run, removed));
    run.settle();
    t.equal(run.stateOf('B').role, 'leader');
  }
  t.end();
});

test('the cluster serves again after repeated and overlapping requests of administrators', (t) => {
  for (const chapter of chapters) {
    for (let seed = 0; seed < 12; seed++) {
      const properties = listChapterProperties(chapter);
      const run = new Run(chapter.node, { nodes: firstNodeIds(5), seed, properties });
      repeatTransferRequests(run, randomFrom(seed), chapter.rubric.abilities);
      expectAnswered(run, 'last=1');
      t.equal(run.violation, undefined, `${chapter.name}, seed ${seed}`);
    }
  }
  t.end();
});

test('a snapshot of 30 chunks takes fewer than 60 messages', (t) => {
  const keys = 30_000;
  const machine = Object.fromEntries(Array.from({ length: keys }, (_, key) => [`k${key}`, 'v']));
  const end = { lastIncludedIndex: keys, lastIncludedTerm: 1 };
  const snapshot = { ...end, machine, sessions: {}, configuration: [firstNodeIds(3)] };
  const log = Log.empty.compactedTo(keys, 1);
  const full = { currentTerm: 1, snapshot, machine, log, commitIndex: keys, lastApplied: keys };
  const run = new Run(database, { nodes: firstNodeIds(3), seed: 1, start: { A: full, B: full } });
  let chunks = 0;
  run.listen(({ sent = [] }) => {
    chunks += sent.filter(({ message }) => message.type === 'InstallSnapshot').length;
  });
  while (run.stateOf('C').lastApplied < keys && run.cluster.now < 5000) run.runFor(10);
  t.ok(run.stateOf('C').lastApplied >= keys && chunks < 60, `${chunks} chunks`);
  t.end();
});

test('an old link says that a rule on its way has been corrected, and shows no fault', (t) => {
  const [chapter] = chapters;
  const transfer = { type: 'transfer', node: 'A', target: 'B' };
  const moves = JSON.stringify([transfer, transfer, 20]);
  const place = parseRunAddress(`run=handed-over&step=2&up-to=0&moves=${moves}`, chapter);
  t.match(
    describeChangesSinceLink(place),
    /transfer-leadership has been corrected.*From step 1 on/,
  );
  t.equal(playLiveRun(place.live).violations.size, 0);
  t.equal(
    describeChangesSinceLink(parseRunAddress(formatRunAddress(place), chapter)),
    undefined,
    'a new link does not',
  );
  t.equal(
    describeChangesSinceLink(parseRunAddress('run=changed-at-once&step=2', chapter)),
    undefined,
    'nor does a link to other rules',
  );
  t.end();
});

test('a link from before a rule was added opens without that rule, and says so', (t) => {
  const chapter = chapterNamed('05-conflict-backoff');
  const writes = [...'123456789'].map((value) => ({
    type: 'request',
    node: 'A',
    command: `x=${value}`,
  }));
  const moves = JSON.stringify([
    { type: 'timeout', node: 'A', timer: 'election' },
    100,
    ...writes,
    60,
  ]);
  const link = `run=late-refusal&step=3&up-to=0&moves=${moves}`;
  const place = parseRunAddress(link, chapter);
  t.deepEqual(place.live.without, [{ rule: 'skip-old-acknowledgment' }]);
  t.match(
    describeChangesSinceLink(place),
    /skip-old-acknowledgment was added after this link was made/,
  );
  t.deepEqual(parseRunAddress(`${link}&rules=3`, chapter).live.without, [], 'a new link');
  t.deepEqual(
    parseRunAddress('run=figure-7&step=3', chapter).live.without,
    [],
    'a run without that rule',
  );
  t.end();
});

test('a link from before catch-up got its second condition opens without it, if that changes the run', (t) => {
  const condition = 'it would not repeat a rejected attempt';
  const moves = JSON.stringify([
    { type: 'timeout', node: 'A', timer: 'election' },
    100,
    { type: 'crash', node: 'B' },
    { type: 'restart', node: 'B', disk: 'lost' },
    { type: 'request', node: 'A', command: 'x=1' },
    40,
  ]);
  // Links of revision 3 to chapter 14 name no revision.
  for (const [name, revision] of [
    ['08-persistence', '&rules=3'],
    ['14-operations', ''],
  ]) {
    const chapter = chapterNamed(name);
    const link = `run=${chapter.scenarios[0].name}&step=2&up-to=0`;
    const place = parseRunAddress(`${link}&moves=${moves}${revision}`, chapter);
    t.deepEqual(place.live.without, [{ rule: 'catch-up', condition }], name);
    t.match(
      describeChangesSinceLink(place),
      /condition “it would not repeat.*” of catch-up was added after this link/,
    );
    t.deepEqual(
      parseRunAddress(link + revision, chapter).live.without,
      [],
      'a run without a lost disk',
    );
    t.deepEqual(
      parseRunAddress(`${link}&moves=${moves}&rules=4`, chapter).live.without,
      [],
      'a new link',
    );
  }
  t.end();
});

test('a link in which a leader heeded a reply from an older term opens as it was, and says so', (t) => {
  const chapter = chapterNamed('09-clients');
  const { runs } = filesOf('6ed37a5d').storedJson('steps/09-clients.json.gz');
  const { acts } = runs.find(({ name }) => name === 'scenario leads-again');
  const link = `run=fresh-3&step=2&up-to=0&moves=${encodeURIComponent(JSON.stringify(acts))}`;
  const place = parseRunAddress(`${link}&rules=4`, chapter);
  const condition = 'the reply is from the current term';
  t.deepEqual(place.live.without, [{ rule: 'catch-up', condition }]);
  t.match(describeChangesSinceLink(place), /current term” of catch-up was added after this link/);
  t.deepEqual(parseRunAddress(`${link}&rules=5`, chapter).live.without, [], 'a new link');
  t.end();
});

test('an old link to the playground has the newer condition switched off only if that changes the run', (t) => {
  const withoutIn = (moves) =>
    openPlaygroundLink(`chapter=08-persistence&nodes=3${moves}&step=300&time=100000&rules=3`).shared
      .options.without;
  t.deepEqual(withoutIn(''), []);
  t.deepEqual(withoutIn('&moves=60.900.crash+A_61.900.wipe+A'), [
    { rule: 'catch-up', condition: 'it would not repeat a rejected attempt' },
  ]);
  t.end();
});

test('of several newer parts, a link to the playground switches off only those that change its run', (t) => {
  const link = 'chapter=09-clients&nodes=3&moves=60.900.crash+A_61.900.wipe+A&step=300&time=100000';
  const off = openPlaygroundLink(`${link}&rules=2`).shared.options.without.map(({ rule }) => rule);
  t.deepEqual([off.includes('catch-up'), off.includes('read-alone')], [true, false]);
  t.end();
});
