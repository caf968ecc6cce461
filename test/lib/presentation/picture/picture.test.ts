// What the picture of a moment draws, and what it leaves out.

import { SaxesParser } from 'saxes';
import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { renderSceneSvg } from '../../../../lib/presentation/picture/svg-file.ts';
import { drawScenePicture } from '../../../../lib/presentation/picture/picture.ts';
import {
  buildSceneAtStep,
  buildPictureSetting,
} from '../../../../lib/presentation/picture/recorded.ts';
import { resolveChapterNode } from '../../../../lib/chapter/scenario.ts';
import { createLiveRun, playLiveRun } from '../../../../apps/website/browser/run/live-run.ts';
import { Simulation } from '../../../../apps/website/browser/playground/simulation.ts';
import { drawLogsPictures } from '../../../../apps/website/markdown/pictures.ts';
import { chapterNamed, runNamed, traceOf } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

function sceneOf(chapter, trace, step = trace.steps.length) {
  const moments = listTraceMoments(trace);
  return buildSceneAtStep(
    buildPictureSetting(trace, moments, resolveChapterNode(chapter, trace.header)),
    moments,
    [],
    step,
  );
}

/** The texts of a file, which must be well formed. */
function wordsIn(svg) {
  const [parser, words] = [new SaxesParser(), []];
  let tag;
  parser.on('opentag', ({ name }) => (tag = name));
  parser.on('text', (text) => tag === 'text' && text.trim() && words.push(text));
  parser.write(svg).close();
  return words;
}

function drawn(name, scenario, step?) {
  const { chapter, trace } = runNamed(name, scenario);
  return wordsIn(renderSceneSvg(sceneOf(chapter, trace, step), scenario));
}

function played(name, script, nodes = ['A', 'B', 'C']) {
  const electFirst = (run) => {
    run.timeout(nodes[0]);
    run.settle();
    script(run);
  };
  return wordsIn(
    renderSceneSvg(sceneOf(chapterNamed(name), traceOf(name, electFirst, nodes)), 'own'),
  );
}

const has = (t, words, ...wanted) =>
  t.deepEqual(
    wanted.filter((each) => !words.includes(each)),
    [],
  );

test('joint consensus has two groups, each with its own count', (t) => {
  has(
    t,
    drawn('11-membership', 'whole-new-cluster', 5),
    'old voters',
    'new voters',
    '1 of 3, needs 2',
    '2 of 3, a majority',
  );
  t.end();
});

test('each side of a partition names its voters, if the sides count by different ones', (t) => {
  has(t, drawn('11-membership', 'changed-at-once'), 'a majority', 'of ABCDE', 'of ABC');
  has(t, drawn('11-membership', 'no-own-entry-first', 1), 'no majority', 'of ABCD');
  const joint = drawn('11-membership', 'joint-consensus', 14);
  t.equal(joint[joint.indexOf('no majority') + 1], 'of ABC', 'only the group that is lacking');
  t.notOk(drawn('11-membership', 'changed-at-once', 2).includes('of ABC'));
  t.end();
});

test('two leaders that count by different lists each have their own group of voters', (t) => {
  const { chapter, scenario } = runNamed('11-membership', 'joint-consensus');
  const without = [{ rule: 'change-one', condition: 'one node is added or removed' }];
  const { setting, moments, violations } = playLiveRun({
    ...createLiveRun(chapter, scenario),
    without,
  });
  const { step } = violations.get('Leader Completeness').later;
  const words = wordsIn(renderSceneSvg(buildSceneAtStep(setting, moments, [], step), 'own'));
  has(t, words, 'A’s voters', 'B’s voters');
  t.notOk(words.includes('no vote'));
  has(t, drawn('11-membership', 'begins-alone', 3), 'no vote');
  t.end();
});

test('a tally promises no number of copies that would commit an entry from an old term', (t) => {
  has(t, drawn('04-replication', 'never-catches-up', 1), '1 of 3');
  t.end();
});

test('the consistency check shows the entry that a message names, and why it fails', (t) => {
  has(t, drawn('04-replication', 'entry-before', 1), 'y=1 after index 3, term 2', 'compared');
  has(t, drawn('04-replication', 'entry-before', 4), 'no: index 3 differs');
  t.end();
});

test('a read that a write has overtaken does not look like a stale read, but a stale read does', (t) => {
  has(t, drawn('09-clients', 'read-by-lease', 43), 'read x earlier', 'x was 1');
  t.notOk(drawn('09-clients', 'stale-read').includes('x was 1'));
  t.end();
});

test('a run with a retry shows the number of the command, and the session on each node', (t) => {
  const before = drawn('09-clients', 'executed-once', 14);
  has(t, before, '#1: x+=a', 'Ann #1', 'Ann’s session:');
  t.notOk(before.includes('#1, result a'), 'a session changes only when the entry is applied');
  has(t, drawn('09-clients', 'executed-once'), '#1 again: x+=a', '#1, result a');
  t.doesNotMatch(drawn('08-persistence', 'executed-twice').join(), /session/);
  t.end();
});

test('the session is that of the client who will retry, even if another has written since', (t) => {
  has(t, drawn('10-snapshots', 'retry-after-snapshot', 33), 'Ann’s session:', '#1, result a');
  t.end();
});

test('no session is drawn before its client has asked, and each retry shows its own', (t) => {
  const ends = [];
  const trace = traceOf('09-clients', (run) => {
    run.timeout('A');
    run.settle();
    ends.push(run.acts.length);
    for (const client of ['Ann', 'Ben']) {
      for (let tries = 0; tries < 2; tries++) {
        run.request('A', { command: 'x+=a', client, sequence: 1 });
        run.settle();
      }
      ends.push(run.acts.length);
    }
  });
  const sessionAt = (step) =>
    wordsIn(renderSceneSvg(sceneOf(chapterNamed('09-clients'), trace, step), 'own')).find((words) =>
      words.includes('session'),
    );
  t.deepEqual(ends.map(sessionAt), [undefined, 'Ann’s session:', 'Ben’s session:']);
  t.end();
});

test('a client that asks again is one person, and so is one with two answers', (t) => {
  const count = (words, name) => words.filter((each) => each === name).length;
  const retry = drawn('08-persistence', 'executed-twice');
  has(t, retry, 'retry x+=a');
  t.equal(count(retry, 'client'), 1);
  const twice = drawn('09-clients', 'read-too-early');
  has(t, twice, 'write x=1', 'read x');
  t.equal(count(twice, 'Ann'), 1);
  t.equal(count(drawn('06-partitions', 'two-sides'), 'client'), 2, 'different commands');
  const anew = played('08-persistence', (run) => {
    run.request('A', 'x+=a');
    run.settle();
    run.request('A', 'x+=a');
  });
  has(t, anew, 'write x+=a');
  t.end();
});

/** The points of each path of this class. */
function pathsIn({ attributes, children }, name) {
  if (attributes.class !== name)
    return Array.isArray(children) ? children.flatMap((each) => pathsIn(each, name)) : [];
  const pairs = [...attributes.d.matchAll(/([\d.]+) ([\d.]+)/g)];
  return [pairs.map(([, x, y]) => ({ x: Number(x), y: Number(y) }))];
}

test('a one-way link shows the direction that works', (t) => {
  const { chapter, trace } = runNamed('07-prevote', 'stalled');
  const scene = sceneOf(chapter, trace);
  const { shape, nodes } = drawScenePicture(scene, 736);
  const nodeAt = ({ x, y }) => nodes.find(({ at }) => Math.hypot(at.x - x, at.y - y) < 65)?.id;
  t.deepEqual(
    pathsIn(shape, 'works').map(([from, , to]) => [from, to].map(nodeAt)),
    [['A', 'B']],
  );
  t.match(renderSceneSvg(scene, 'stalled'), /Messages get from A to B, but not back/);
  t.end();
});

test('a message stays on its side of a partition, at rest and in motion', (t) => {
  const { chapter, trace } = runNamed('09-clients', 'slow-clock');
  for (const wayOf of [undefined, () => 0.9]) {
    const {
      shape,
      nodes,
      messageGroups: parcels,
    } = drawScenePicture({ ...sceneOf(chapter, trace), progressOf: wayOf }, 736);
    const [[crack]] = pathsIn(shape, 'crack');
    const { box, shown } = parcels.find((each) => each.shown.to === 'A');
    t.equal(box.x < crack.x, nodes.find(({ id }) => id === shown.from).at.x < crack.x);
  }
  t.end();
});

test('the logs of Figure 7 show the term of every entry, in a picture as narrow as a phone', (t) => {
  const { trace } = runNamed('05-conflict-backoff', 'figure-7');
  const [{ svg }] = drawLogsPictures('README.md', trace, ['start']);
  t.ok(Number(/viewBox="0 0 (\d+)/.exec(svg)[1]) <= 375);
  t.equal(wordsIn(svg).filter((each) => /^t\d$/.test(each)).length, 10 + 9 + 4 + 11 + 12 + 7 + 11);
  t.end();
});

test('a heartbeat that the story is about to lose is in the picture', (t) => {
  has(t, drawn('01-roles', 'lost-heartbeat', 2), 'heartbeat');
  t.end();
});

test('a read shows the round that it waits for, and a late reply its older one', (t) => {
  const at = (step) => drawn('09-clients', 'read-waits', step);
  has(t, at(44), 'waits for round 7', 'sent round 7', 'lost: round 7', 'ok, round 3');
  has(t, at(46), 'round 3: too old', 'confirm A in round 7', '1 of 3, needs 2');
  t.doesNotMatch(drawn('09-clients', 'stale-read').join(), /round|session/);
  t.end();
});

longTest('a change shows whether the majorities of two configurations must overlap', (t) => {
  const at = (name, step?) => drawn('11-membership', name, step);
  has(
    t,
    at('machine-replaced', 11),
    '2 of ABC',
    '3 of ABCD',
    'No: 2 + 3 > 4 nodes, so one is in both',
  );
  has(t, at('machine-replaced', 14), '3 of ABCD', '2 of ABD');
  has(t, at('changed-at-once'), '2 of ABC', '3 of ABCDE', 'Yes: 2 + 3 fit into 5 nodes');
  has(t, at('no-own-entry-first', 19), '3 of ABCDE', '2 of BCD', 'Yes: 3 + 2 fit into 5 nodes');
  const question = /avoid/;
  t.match(at('changed-at-once').join(), question);
  t.doesNotMatch(at('changed-at-once', 14).join(), question, 'the end is not given away');
  t.doesNotMatch(at('machine-replaced').join(), question, 'C is two changes behind');
  t.doesNotMatch(at('joint-consensus', 14).join(), question);
  t.end();
});

test('a node that has crashed knows of no committed entry', (t) => {
  const key = 'filled: known to be committed';
  has(t, drawn('08-persistence', 'whole-cluster', 2), key);
  t.notOk(drawn('08-persistence', 'whole-cluster', 3).includes(key));
  t.end();
});

test('a new leader holds its lease before it may use it', (t) => {
  has(t, drawn('09-clients', 'no-lease-yet', 28), 'holds a lease');
  t.notOk(drawn('09-clients', 'no-lease-yet', 27).includes('holds a lease'));
  t.end();
});

longTest('an arrow without words has a key', (t) => {
  const { chapter, trace } = runNamed('05-conflict-backoff', 'figure-8');
  for (const width of [340, 736]) {
    const wrong = trace.steps.filter(({ step }) => {
      const { shape, messageGroups: parcels } = drawScenePicture(
        sceneOf(chapter, trace, step),
        width,
      );
      const isBare = parcels.some(({ label, deliveryStatus: fate }) => !label && fate === 'flying');
      return isBare !== JSON.stringify(shape).includes('message in flight');
    });
    t.deepEqual(
      wrong.map(({ step }) => step),
      [],
      `${width} px`,
    );
  }
  t.end();
});

test('a run about an election draws no logs, clients, or disks', (t) => {
  const election = drawn('07-prevote', 'clean-pre-vote').join('\n');
  const others = [
    ...drawn('08-persistence', 'whole-cluster', 3),
    ...drawn('08-persistence', 'executed-twice'),
  ].join('\n');
  for (const part of [/index/, /client/, /no-op/, /voted [A-E]$/m]) {
    t.match(others, part);
    t.doesNotMatch(election, part);
  }
  t.end();
});

test('a stalled disk holds its messages back until one of them moves', (t) => {
  const stall = (run) => {
    run.stallDisk();
    run.request('A', 'x=1');
  };
  has(t, played('08-persistence', stall), 'slow write', 'x=1 waits', 'not on disk', 'waiting');
  const later = played('08-persistence', (run) => {
    stall(run);
    run.deliver('AppendEntries', 'A', 'B');
  });
  t.deepEqual(
    later.filter((each) => /slow write|waits|not on disk/.test(each)),
    [],
  );
  t.end();
});

test('a crash leaves the disk, unless that is destroyed or lost', (t) => {
  const after = (last) =>
    played('08-persistence', (run) => {
      run.crash('C');
      run.restart('C');
      last(run);
    });
  const votes = (words) => words.filter((each) => each === 'voted A').length;
  t.equal(votes(after((run) => run.crash('B'))), 3);
  const destroyed = after((run) => run.destroy('B'));
  has(t, destroyed, 'disk destroyed');
  t.equal(votes(destroyed), 2);
  has(
    t,
    after((run) => (run.crash('B'), run.restartEmpty('B'))),
    'lost its old disk',
    'empty',
  );
  t.end();
});

test('what users have named stays text, and is cut to fit', (t) => {
  const words = played(
    '04-replication',
    (run) => run.request('<b>', `</text>&${'x'.repeat(5000)}`),
    ['<b>', 'n2'],
  );
  has(t, words, '<b>');
  t.ok(words.some((each) => each.startsWith('</') && each.endsWith('…')));
  t.ok(words.every(({ length }) => length < 80));
  t.end();
});

longTest(
  'every node and every message in flight has a place, for any size of cluster and any width',
  (t) => {
    for (const [place, { node }] of [...chapters.entries()].filter(([place]) => place % 3 === 1)) {
      const size = 1 + (place % 7);
      const simulation = new Simulation({
        node,
        rules: node.rules,
        size,
        cutsLinks: true,
        losesDisks: true,
      });
      const faults = [];
      for (let round = 0; round < 25; round++) {
        simulation.advance(37);
        simulation.make(simulation.run.random.pick(simulation.moves).name);
        const { scene } = simulation;
        const {
          shape,
          nodes,
          messageGroups: parcels,
        } = drawScenePicture(scene, round % 2 ? 340 : 900);
        const flying = new Set(parcels.flatMap(({ messages }) => messages)).size;
        const isWhole = nodes.length === size && flying === scene.moment.world.inFlight.length;
        if (!isWhole || /NaN|Infinity|undefined|null/.test(JSON.stringify(shape)))
          faults.push(round);
      }
      t.deepEqual(faults, [], `${size} nodes of chapter ${place + 1}`);
    }
    t.end();
  },
);
