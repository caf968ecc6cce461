// In the scenes of all stored runs, the picture agrees with the run, and shows something new.

import { join } from 'node:path';
import test from 'tape';
import { listFilesRecursively } from '../../../../apps/website/markdown/files.ts';
import { createLiveRun, playLiveRun } from '../../../../apps/website/browser/run/live-run.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import { packageRoot } from '../../../../lib/root.ts';
import {
  listTraceMoments,
  electionTimerFraction,
} from '../../../../lib/presentation/moment/moment.ts';
import { pictureColor } from '../../../../lib/presentation/picture/colors.ts';
import {
  fingerprintPicture,
  renderSceneSvg,
} from '../../../../lib/presentation/picture/svg-file.ts';
import { buildNodeLogRows } from '../../../../lib/presentation/picture/log-contents.ts';
import { drawMessageGroup } from '../../../../lib/presentation/picture/messages.ts';
import { drawScenePicture } from '../../../../lib/presentation/picture/picture.ts';
import {
  buildSceneAtStep,
  buildPictureSetting,
} from '../../../../lib/presentation/picture/recorded.ts';
import {
  buildTallyCounts,
  selectShownTallies,
} from '../../../../lib/presentation/picture/tallies.ts';
import { buildTurningPointScenes } from '../../../../lib/presentation/walkthrough/pictures.ts';
import { readTrace } from '../../../../lib/trace/files.ts';
import { normalizeTrace } from '../../../../lib/trace/readable.ts';
import { chapterNamed, runNamed, shownRuns, traceOf } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const folder = join(packageRoot, 'traces');
const stored = (name) => normalizeTrace(readTrace(join(folder, `${name}.trace.jsonl`)));
const names = () =>
  listFilesRecursively(folder)
    .filter((file) => /^(\d|myths|harm).*\.trace\.jsonl$/.test(file))
    .map((file) => file.replace('.trace.jsonl', ''));

const countsIn = (scene) =>
  selectShownTallies(scene).flatMap((tally) => buildTallyCounts(tally, scene));

/** What the tallies say in each scene of a run. A green one has a check mark. */
const verdictsIn = (name) =>
  buildTurningPointScenes(stored(name), {}).flatMap(({ scene }) =>
    countsIn(scene).map(
      ({ title, verdict, isEnough }) => `${isEnough ? '✓ ' : ''}${title}: ${verdict}`,
    ),
  );

function hasActedOn({ state: { id }, of, index, round }, { states }) {
  const { role, commitIndex, waitingReads = [], chosen } = states[id];
  if (of === 'copies') return commitIndex >= index;
  if (of === 'read') return waitingReads.every((read) => read.round > round);
  if (of === 'acceptances') return typeof chosen === 'string';
  return role === 'leader';
}

longTest('no tally is green before its node has acted on it, in any step of a stored run', (t) => {
  const green = names().flatMap((name) => {
    const trace = stored(name);
    const moments = listTraceMoments(trace);
    const setting = buildPictureSetting(trace, moments);
    const { turningPoints = [] } = trace.header;
    return moments.flatMap(({ step, world }) =>
      countsIn(buildSceneAtStep(setting, moments, turningPoints, step))
        .filter(({ isEnough, tally }) => isEnough && tally.of !== 'reach')
        .map(({ tally }) => ({ tally, world, at: `${name}, step ${step}` })),
    );
  });
  t.same([...new Set(green.map(({ tally }) => tally.of))].toSorted(), [
    'acceptances',
    'copies',
    'promises',
    'read',
    'replies',
    'votes',
  ]);
  t.same(
    green.filter(({ tally, world }) => !hasActedOn(tally, world)).map(({ at }) => at),
    [],
  );
  t.end();
});

longTest('no two scenes of a stored run have the same picture', (t) => {
  const repeats = names().flatMap((name) => {
    const scenes = buildTurningPointScenes(stored(name), {});
    const looks = scenes.map(({ scene }) => fingerprintPicture(scene));
    return scenes.flatMap(({ step }, place) => {
      const first = scenes[looks.indexOf(looks[place])].step;
      return first === step ? [] : `${name}, steps ${first} and ${step}`;
    });
  });
  t.same(repeats, []);
  t.end();
});

for (const [behavior, name, verdict] of [
  [
    'counts the replies that keep a leader in office',
    '06-partitions/exact-majority',
    '✓ in touch with A: 3 of 5, a majority',
  ],
  [
    'says that a leader waits in spite of a majority',
    'myths/leader-waits-for-all',
    'A counts copies of x=2: 2 of 3, but still waits',
  ],
  [
    'shows the reply that is about to make a majority',
    '12-paxos/value-adopted',
    'promises to C: 1 of 3, 1 on the way',
  ],
  [
    'is not green for one of two groups of voters',
    '11-membership/joint-consensus',
    'copies on new voters: 3 of 5, a majority',
  ],
  [
    'shows the old entry for which a cut-off leader knows of a majority',
    '06-partitions/figure-8-d',
    'A knows x=2 is on: 3 of 5, but an old term',
  ],
  [
    'names an entry that a snapshot has just replaced',
    '11-membership/machine-replaced',
    '✓ A counts copies of x=2: 2 of 3, committed',
  ],
  [
    'counts by the voters that a leader had when it committed',
    'harm/every-group-of-voters-commits',
    'A counts copies of x=1: 1 of 3, needs 2',
  ],
])
  test(`a tally ${behavior}`, (t) => {
    const verdicts = verdictsIn(name);
    t.ok(verdicts.includes(verdict), verdicts.join('; '));
    t.end();
  });

const sceneIn = (name, step) =>
  buildTurningPointScenes(stored(name), {}).find((each) => each.step === step).scene;

for (const [what, name, step, words] of [
  ['what only a crashed leader knew', '04-replication/lost-after-commit', 1, 'committed x=1'],
  [
    'the voters that a faulty node uses',
    'harm/the-latest-configuration-is-in-force',
    51,
    '2 of ABC',
  ],
  ['which entries replace others', '05-conflict-backoff/figure-7', 28, 'replaces another'],
  ['all of a long key', '04-replication/far-behind', 1, 'filled: known to be committed'],
  ['what a snapshot holds', '11-membership/machine-replaced', 21, 'x is 2, voters ABD'],
  ['a fourth line on a disk', 'harm/commitindex-is-not-ahead-of-the-disk', 11, 'commit 1'],
])
  test(`a picture shows ${what}`, (t) => {
    t.ok(renderSceneSvg(sceneIn(name, step), '').includes(`>${words}<`), words);
    t.end();
  });

test("a winner's tally shows the votes that are still on the way", (t) => {
  t.same(countsIn(sceneIn('06-partitions/figure-8-d', 9))[0].coming, ['D']);
  t.end();
});

test('a vote from an earlier term is not shown as on the way', (t) => {
  t.equal(verdictsIn('03-voting/late-vote')[0], 'votes for A: 1 of 3, needs 2');
  t.end();
});

test('a contradiction shows the votes for a leader only if it is about the election', (t) => {
  t.match(verdictsIn('harm/a-vote-counts-for-one-candidate').at(-1), /votes for/);
  t.doesNotMatch(verdictsIn('harm/only-a-leader-creates-entries').at(-1), /votes for/);
  t.end();
});

test('an election timer is drawn as a share of the longest timeout, and is empty when it runs out', (t) => {
  const moments = listTraceMoments(runNamed('01-roles', 'leader-crashes').trace);
  const reset = moments.findLast(({ lastStep: happened }) => happened?.event?.to === 'B');
  const after = (ms) => ({ ...reset, world: { ...reset.world, time: reset.world.time + ms } });
  t.same(
    [0, 75, 150].map((ms) => electionTimerFraction(after(ms), 'B')),
    [0.5, 0.25, 0],
  );
  t.end();
});

test('generated turning points with the same picture become one scene that says it all', (t) => {
  const { header, steps } = traceOf('03-voting', (run) => {
    run.timeout('A');
    run.settle();
    for (let round = 0; round < 2; round++) {
      run.timeout('A', 'heartbeat');
      run.settle();
    }
  });
  const findings = [
    { step: steps.length - 3, title: 'One round', says: 'Nothing changes.' },
    { step: steps.length, title: 'Another round', says: 'Nothing changes again.' },
  ];
  const { node } = chapterNamed('03-voting');
  const [before, last] = buildTurningPointScenes(
    { header: { ...header, findings }, steps },
    { node },
  ).slice(-2);
  t.same(
    [last.title, last.says],
    ['Another round', 'One round. Nothing changes. Nothing changes again.'],
  );
  t.notEqual(fingerprintPicture(before.scene), fingerprintPicture(last.scene));
  t.end();
});

test('a loss beside a message that arrives has a label of its own, not a bare cross', (t) => {
  const { scene } = buildTurningPointScenes(stored('10-snapshots/newer-meanwhile'), {}).find(
    ({ scene: { moment } }) => moment.lost.length > 0 && moment.world.inFlight.length > 0,
  );
  const svg = renderSceneSvg(scene, '');
  t.match(svg, />lost[:<]/);
  t.doesNotMatch(svg, />lost message</);
  t.match(svg, />send more</);
  t.end();
});

for (const [what, name, words] of [
  ['the late message that it is about', '02-terms/late-heartbeat', 'arrived: heartbeat, term 1'],
  ['a rejection on its way to a crashed node', '02-terms/late-heartbeat', 'rejected, term 2'],
  ['a late copy that changes nothing', '05-conflict-backoff/only-what-conflicts', 'arrived: x=1'],
  ['where a lost message was going', '06-partitions/two-sides', 'lost: no-op to B'],
  ['the term that a pre-vote asks about', '07-prevote/behind', 'pre-vote, term 3?'],
  [
    'the term that a rejection names',
    '05-conflict-backoff/conflict-repaired',
    'no: mine is of term 1',
  ],
  ['what a green arrow means', '06-partitions/one-way', 'link works this way'],
])
  test(`a scene shows ${what}`, (t) => {
    t.ok(
      buildTurningPointScenes(stored(name), {}).some(({ scene }) =>
        renderSceneSvg(scene, '').includes(`>${words}<`),
      ),
    );
    t.end();
  });

test('messages to crashed nodes do not crowd out the replies of the others', (t) => {
  const [{ scene }] = buildTurningPointScenes(stored('06-partitions/exact-majority'), {});
  t.equal(renderSceneSvg(scene, '').match(/>ok\b/g)?.length, 2);
  t.end();
});

const freshScenes = (name) =>
  buildTurningPointScenes(normalizeTrace(runNamed(...name.split('/')).trace), {});

/** The messages that have words in a picture, as `A>B heartbeat`. */
const labelsIn = (scene) =>
  drawScenePicture(scene, 736)
    .messageGroups.flatMap(({ shown, label }) =>
      label ? `${shown.from}>${shown.to} ${label}` : [],
    )
    .toSorted();

for (const [name, step, ...labels] of [
  ['01-roles/first-to-time-out', 2, 'A>B arrived: heartbeat', 'A>C heartbeat'],
  [
    '02-terms/two-leaders-in-one-term',
    2,
    'A>B heartbeat',
    'A>C heartbeat',
    'B>A heartbeat',
    'B>C heartbeat',
  ],
  ['03-voting/nothing-is-stored', 12, 'A>B arrived: heartbeat', 'A>C arrived: heartbeat'],
  ['04-replication/lost-before-commit', 4, 'A>B lost: x=1', 'A>C lost: x=1'],
  ['08-persistence/reply-after-write', 3, 'A>B arrived: x=1', 'A>C lost: x=1'],
  ['09-clients/executed-once', 16, 'A>B arrived: x+=a', 'A>C x+=a', 'B>A arrived: ok'],
  ['14-operations/slow-follower', 4, 'B>A arrived: ok', 'C>A ok waits'],
])
  test(`step ${step} of ${name} draws the messages of its text, in a file and in the browser`, (t) => {
    const { scene } = freshScenes(name).find((each) => each.step === step);
    t.same(labelsIn({ ...scene, isQuiet: true }), labels);
    t.same(labelsIn(scene), labels);
    t.end();
  });

test('a vote that arrives does not look lost, even if it is not needed', (t) => {
  const looksOf = (name, step) =>
    drawScenePicture(
      freshScenes(name).find((each) => each.step === step).scene,
      736,
    ).messageGroups.map((each) => {
      const drawn = JSON.stringify(drawMessageGroup(each));
      return [each.deliveryStatus, drawn.includes(pictureColor('bad')), drawn.includes('"3 3"')];
    });
  t.same(looksOf('07-prevote/clean-pre-vote', 13), [
    ['arrived', false, false],
    ['ignored', false, false],
  ]);
  t.same(looksOf('04-replication/lost-before-commit', 4)[0], ['lost', true, true]);
  t.end();
});

test('a reply that refuses a Prepare is not drawn as a promise to its receiver', (t) => {
  const trace = traceOf('12-paxos', (run) => {
    for (const node of ['C', 'A']) {
      run.request(node, `x=${node}`);
      run.timeout(node);
      run.deliver('Prepare', node, 'B');
    }
    run.deliver('Prepare', 'C', 'A');
  });
  const moments = listTraceMoments(trace);
  const replyAt = (step) =>
    labelsIn(buildSceneAtStep(buildPictureSetting(trace, moments), moments, [], step)).find(
      (label) => label.startsWith('B>A'),
    );
  t.equal(replyAt(6), 'B>A rejected, term 3');
  t.equal(replyAt(7), 'B>A promised term 3', 'once A is in the term of its rival, too');
  t.end();
});

longTest('every message that a turning point names is in its picture', (t) => {
  const scenes = chapters
    .flatMap(shownRuns)
    .flatMap(({ trace }) =>
      buildTurningPointScenes(normalizeTrace(trace), {}).map((point) => ({
        ...point,
        run: trace.header.scenario,
      })),
    )
    .filter(({ arrived, lost, inFlight }) => arrived ?? lost ?? inFlight);
  const fates = { arrived: ['arrived', 'ignored'], lost: ['lost'], inFlight: ['flying'] };
  const missing = scenes.flatMap((point) => {
    const { messageGroups: parcels } = drawScenePicture({ ...point.scene, isQuiet: true }, 736);
    return Object.entries(fates).flatMap(([field, some]) => {
      const drawn = parcels
        .filter(({ deliveryStatus: fate }) => some.includes(fate))
        .flatMap(({ shown: { type, from, to } }) => [`${from}>${to}`, `${type} ${from}>${to}`]);
      return (point[field] ?? [])
        .filter((name) => !drawn.includes(name))
        .map((name) => `${point.run}, step ${point.step}: ${field} ${name}`);
    });
  });
  t.ok(scenes.length > 0);
  t.same(missing, []);
  t.end();
});

test('a node that is replaced stays to the left of the one that replaces it', (t) => {
  for (const { step, scene } of freshScenes('11-membership/machine-replaced')) {
    const { nodes } = drawScenePicture(scene, 736);
    const [old, next] = ['C', 'D'].map((name) => nodes.find(({ id }) => id === name).at.x);
    t.ok(old < next, `step ${step}`);
  }
  t.end();
});

test('a reply that answers one read is not called too old because others still wait', (t) => {
  const { scene } = freshScenes('13-database/read-together').find(({ step }) => step === 5);
  t.ok(labelsIn(scene).includes('B>A arrived: ok'));
  t.end();
});

longTest(
  'three nodes keep their places around their only partition, also if the reader takes over',
  (t) => {
    const chapter = chapterNamed('06-partitions');
    const live = createLiveRun(
      chapter,
      chapter.scenarios.find(({ name }) => name === 'minority-returns'),
    );
    const whole = playLiveRun(live);
    const takenOver = playLiveRun({ ...live, upTo: 0 });
    for (const width of [358, 736]) {
      const places = [whole, takenOver].flatMap(({ setting: { sides }, moments }) =>
        moments.map((moment) =>
          drawScenePicture({ ...whole.setting, sides, moment }, width, 400).nodes.map(
            ({ at }) => at,
          ),
        ),
      );
      t.equal(new Set(places.map((each) => JSON.stringify(each))).size, 1, `${width} px`);
    }
    t.end();
  },
);

test('five nodes, or three with several partitions, stand in a ring while the network is whole', (t) => {
  const twice = traceOf('01-roles', (run) => {
    run.partition(['A'], ['B', 'C']);
    run.heal();
    run.partition(['A', 'B'], ['C']);
  });
  for (const trace of [twice, stored('06-partitions/figure-8-e')])
    t.equal(buildPictureSetting(trace, listTraceMoments(trace)).sides, undefined);
  t.end();
});

test('a message that arrives twice says so, and counts as ignored only if both copies were', (t) => {
  const labelsOf = (name) =>
    buildTurningPointScenes(stored(name), {})
      .flatMap(({ scene }) => labelsIn(scene))
      .join('\n');
  t.match(
    labelsOf('03-voting/duplicate-vote'),
    /B>A arrived: my vote, twice[^]*A>C arrived: vote for me, twice/,
  );
  t.match(labelsOf('10-snapshots/chunks-twice'), /C>A ignored: installed/);
  t.end();
});

test('stores are marked as unequal only if they differ, whatever their nodes have applied', (t) => {
  const trace = stored('myths/commit-up-to-the-length-of-the-log');
  const moments = listTraceMoments(trace);
  const scene = buildSceneAtStep(
    buildPictureSetting(trace, moments),
    moments,
    [],
    trace.steps.length,
  );
  const countMarked = (valueOn) => {
    const { world } = scene.moment;
    const states = Object.fromEntries(
      Object.entries(world.states).map(([id, state]) => [
        id,
        { ...state, machine: { x: valueOn(id) } },
      ]),
    );
    const moment = { ...scene.moment, world: { ...world, states } };
    const svg = renderSceneSvg(
      { ...scene, moment, features: { ...scene.features, stores: true } },
      'a run',
    );
    return svg.match(/font-weight[^>]*>x is /g)?.length ?? 0;
  };
  t.deepEqual([countMarked((id) => id), countMarked(() => 7)], [2, 0]);
  t.end();
});

test('an entry that replaces an applied one does not inherit its mark as committed', (t) => {
  const trace = stored('05-conflict-backoff/figure-8');
  const moments = listTraceMoments(trace);
  const scene = buildSceneAtStep(buildPictureSetting(trace, moments), moments, [{ step: 26 }], 26);
  const marked = buildNodeLogRows(scene).filter(({ entries }) => entries[1]?.committed);
  t.equal(scene.moment.world.states.A.commitIndex, 2);
  t.deepEqual(
    marked.map(({ node }) => node),
    ['E'],
  );
  t.end();
});
