// The pictures of the runs in traces/ must agree with their runs. A turning point is a step at
// which a run's story stops, a scene is the input for its picture, and a tally is a count toward a
// majority, which turns green when it is enough. Runs in myths/ and harm/ have faulty nodes.
// traces/<run>.md shows the scenes of a run, and explains its steps.

import { join } from 'node:path';
import test from 'tape';
import { listFilesRecursively } from '../../../../apps/generate/walkthroughs/files.ts';
import { createLiveRun, playLiveRun } from '../../../../apps/website/browser/run/live-run.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import { nodeError } from '../../../../lib/cluster/run.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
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

const desktopWidth = 736;
const tracesFolder = join(packageRoot, 'traces');

const readStoredTrace = (run) =>
  normalizeTrace(readTrace(join(tracesFolder, `${run}.trace.jsonl`)));

/** The runs of the chapters, myths, and harm, such as "03-voting/late-vote". */
const listStoredRuns = () =>
  listFilesRecursively(tracesFolder)
    .filter((file) => /^(\d|myths|harm).*\.trace\.jsonl$/.test(file))
    .map((file) => file.replace('.trace.jsonl', ''));

/** The turning points of a stored run. Each has a `step` and a `scene`. */
const storedPoints = (run) => buildTurningPointScenes(readStoredTrace(run), {});

/** The same for a run that is recorded now, from its scenario. */
function recordedPoints(run) {
  const [chapter, scenario] = run.split('/');
  return buildTurningPointScenes(normalizeTrace(runNamed(chapter, scenario).trace), {});
}

const sceneAt = (points, step) => points.find((point) => point.step === step).scene;

/** Whether one element of a scene's SVG has exactly this text. */
const showsText = (scene, text) => renderSceneSvg(scene, '').includes(`>${text}<`);

/** The counts that a scene shows: one for each group of voters in each tally. */
const countsIn = (scene) =>
  selectShownTallies(scene).flatMap((tally) => buildTallyCounts(tally, scene));

/** What the tallies say in all scenes of a stored run. A green one gets a check mark. */
const describeTallies = (run) =>
  storedPoints(run)
    .flatMap(({ scene }) => countsIn(scene))
    .map(({ title, verdict, isEnough }) => `${isEnough ? '✓ ' : ''}${title}: ${verdict}`);

/** The labels of the messages in a picture, sorted, as "<sender>><receiver> <label>". */
const messageLabelsIn = (scene) =>
  drawScenePicture(scene, desktopWidth)
    .messageGroups.filter(({ label }) => label)
    .map(({ shown, label }) => `${shown.from}>${shown.to} ${label}`)
    .toSorted();

/** Whether a tally's node has done what a majority allows: commit, answer, choose, or lead. */
function hasActedOn({ state: { id }, of, index, round }, { states }) {
  const { role, commitIndex, waitingReads = [], chosen } = states[id];
  if (of === 'copies') return commitIndex >= index;
  if (of === 'read') return waitingReads.every((read) => read.round > round);
  if (of === 'acceptances') return typeof chosen === 'string';
  return role === 'leader';
}

function listGreenTallies(run) {
  const trace = readStoredTrace(run);
  const moments = listTraceMoments(trace);
  const setting = buildPictureSetting(trace, moments);
  const { turningPoints = [] } = trace.header;
  return moments.flatMap(({ step, world }) =>
    countsIn(buildSceneAtStep(setting, moments, turningPoints, step))
      .filter(({ isEnough }) => isEnough)
      .map(({ tally }) => ({ tally, world, where: `${run}, step ${step}` })),
  );
}

longTest('no tally is green before its node has acted on it, in any step of a stored run', (t) => {
  // A tally of `reach` counts the nodes that the network connects, so there is nothing to act on.
  const green = listStoredRuns()
    .flatMap(listGreenTallies)
    .filter(({ tally }) => tally.of !== 'reach');

  const kinds = [...new Set(green.map(({ tally }) => tally.of))].toSorted();
  const greenTooEarly = green
    .filter(({ tally, world }) => !hasActedOn(tally, world))
    .map(({ where }) => where);

  t.same(kinds, ['acceptances', 'copies', 'promises', 'read', 'replies', 'votes']);
  t.same(greenTooEarly, []);
  t.end();
});

longTest('no two scenes of a stored run have the same picture', (t) => {
  const repeats = listStoredRuns().flatMap((run) => {
    const points = storedPoints(run);
    const fingerprints = points.map(({ scene }) => fingerprintPicture(scene));
    return points.flatMap(({ step }, index) => {
      const firstAlike = points[fingerprints.indexOf(fingerprints[index])];
      return firstAlike.step === step ? [] : `${run}, steps ${firstAlike.step} and ${step}`;
    });
  });

  t.same(repeats, []);
  t.end();
});

const tallyCases = [
  {
    behavior: 'counts the replies that keep a leader in office',
    run: '06-partitions/exact-majority',
    says: '✓ in touch with A: 3 of 5, a majority',
  },
  {
    behavior: 'says that a leader waits in spite of a majority',
    run: 'myths/leader-waits-for-all',
    says: 'A counts copies of x=2: 2 of 3, but still waits',
  },
  {
    behavior: 'shows the reply that is about to make a majority',
    run: '12-paxos/value-adopted',
    says: 'promises to C: 1 of 3, 1 on the way',
  },
  {
    behavior: 'is not green if only one of two groups of voters has a majority',
    run: '11-membership/joint-consensus',
    says: 'copies on new voters: 3 of 5, a majority',
  },
  {
    behavior: 'shows the old entry for which a cut-off leader knows of a majority',
    run: '06-partitions/figure-8-d',
    says: 'A knows x=2 is on: 3 of 5, but an old term',
  },
  {
    behavior: 'names an entry that a snapshot has just replaced',
    run: '11-membership/machine-replaced',
    says: '✓ A counts copies of x=2: 2 of 3, committed',
  },
  {
    behavior: 'counts by the voters that a leader had when it committed',
    run: 'harm/every-group-of-voters-commits',
    says: 'A counts copies of x=1: 1 of 3, needs 2',
  },
];

for (const { behavior, run, says } of tallyCases) {
  test(`a tally ${behavior}`, (t) => {
    const tallies = describeTallies(run);

    t.ok(tallies.includes(says), tallies.join('; '));
    t.end();
  });
}

const textsAtStep = [
  {
    what: 'what only a crashed leader knew',
    run: '04-replication/lost-after-commit',
    step: 1,
    text: 'committed x=1',
  },
  {
    what: 'a commit in the very step of a crash',
    run: '08-persistence/executed-twice',
    step: 3,
    text: 'committed x+=a',
  },
  {
    what: 'the voters that a faulty node uses',
    run: 'harm/the-latest-configuration-is-in-force',
    step: 51,
    text: '2 of ABC',
  },
  {
    what: 'which entries replace others',
    run: '05-conflict-backoff/figure-7',
    step: 28,
    text: 'replaces another',
  },
  {
    what: 'a long legend in full',
    run: '04-replication/far-behind',
    step: 1,
    text: 'filled: known to be committed',
  },
  {
    what: 'what a snapshot holds',
    run: '11-membership/machine-replaced',
    step: 21,
    text: 'x is 2, voters ABD',
  },
  {
    what: 'a stored commitIndex as the fourth line on a disk',
    run: 'harm/commitindex-is-not-ahead-of-the-disk',
    step: 11,
    text: 'commit 1',
  },
];

for (const { what, run, step, text } of textsAtStep) {
  test(`a picture shows ${what}`, (t) => {
    const scene = sceneAt(storedPoints(run), step);

    t.ok(showsText(scene, text), text);
    t.end();
  });
}

test("a winner's tally shows the votes that are still on the way", (t) => {
  const scene = sceneAt(storedPoints('06-partitions/figure-8-d'), 9);

  const [votes] = countsIn(scene);

  t.same(votes.coming, ['D']);
  t.end();
});

test('a vote from an earlier term is not shown as on the way', (t) => {
  const [whileVoteIsInFlight] = describeTallies('03-voting/late-vote');

  t.equal(whileVoteIsInFlight, 'votes for A: 1 of 3, needs 2');
  t.end();
});

test("a broken guarantee shows a leader's votes only if its election is at fault", (t) => {
  const afterDoubleVote = describeTallies('harm/a-vote-counts-for-one-candidate').at(-1);
  const afterWrongEntry = describeTallies('harm/only-a-leader-creates-entries').at(-1);

  // "✓ votes for C: 2 of 3, a majority"
  t.match(afterDoubleVote, /votes for/);
  t.doesNotMatch(afterWrongEntry, /votes for/);
  t.end();
});

test('an election timer is drawn as a share of the longest timeout, down to zero', (t) => {
  // B's last message resets its timer to 150 ms, which is half of the longest timeout.
  const moments = listTraceMoments(runNamed('01-roles', 'leader-crashes').trace);
  const reset = moments.findLast(({ lastStep }) => lastStep?.event?.to === 'B');
  const momentAfter = (ms) => ({
    ...reset,
    world: { ...reset.world, time: reset.world.time + ms },
  });

  const shares = [0, 75, 150].map((ms) => electionTimerFraction(momentAfter(ms), 'B'));

  t.same(shares, [0.5, 0.25, 0]);
  t.end();
});

test('derived turning points with the same picture are merged, and keep both texts', (t) => {
  const { header, steps } = traceOf('03-voting', (run) => {
    run.timeout('A');
    run.settle();
    for (let round = 0; round < 2; round++) {
      run.timeout('A', 'heartbeat');
      run.settle();
    }
  });
  // Each finding (a remark on a step) becomes a turning point: one after each round of heartbeats.
  const findings = [
    { step: steps.length - 3, title: 'One round', says: 'Nothing changes.' },
    { step: steps.length, title: 'Another round', says: 'Nothing changes again.' },
  ];
  const trace = { header: { ...header, findings }, steps };

  const points = buildTurningPointScenes(trace, { node: chapterNamed('03-voting').node });

  const [previous, merged] = points.slice(-2);
  t.same(
    [merged.title, merged.says],
    ['Another round', 'One round. Nothing changes. Nothing changes again.'],
  );
  t.notEqual(fingerprintPicture(previous.scene), fingerprintPicture(merged.scene));
  t.end();
});

test('a lost message beside one in flight gets its own label, not a bare cross', (t) => {
  const { scene } = storedPoints('10-snapshots/newer-meanwhile').find(
    ({ scene: { moment } }) => moment.lost.length > 0 && moment.world.inFlight.length > 0,
  );

  const svg = renderSceneSvg(scene, '');

  t.match(svg, />lost[:<]/, 'a label is "lost", or begins with "lost:"');
  t.doesNotMatch(svg, />lost message</, 'the legend has no bare cross to explain');
  t.match(svg, />send more</, 'the message in flight keeps its label');
  t.end();
});

const textsInSomeScene = [
  {
    what: 'the late message that it is about',
    run: '02-terms/late-heartbeat',
    text: 'arrived: heartbeat, term 1',
  },
  {
    what: 'a rejection on its way to a crashed node',
    run: '02-terms/late-heartbeat',
    text: 'rejected, term 2',
  },
  {
    what: 'a late copy that changes nothing',
    run: '05-conflict-backoff/only-what-conflicts',
    text: 'arrived: x=1',
  },
  {
    what: 'where a lost message was going',
    run: '06-partitions/two-sides',
    text: 'lost: no-op to B',
  },
  {
    what: 'the term that a pre-vote asks about',
    run: '07-prevote/behind',
    text: 'pre-vote, term 3?',
  },
  {
    what: 'the term that a rejection names',
    run: '05-conflict-backoff/conflict-repaired',
    text: 'no: mine is of term 1',
  },
  { what: 'what a green arrow means', run: '06-partitions/one-way', text: 'link works this way' },
];

for (const { what, run, text } of textsInSomeScene) {
  test(`a scene shows ${what}`, (t) => {
    const isShown = storedPoints(run).some(({ scene }) => showsText(scene, text));

    t.ok(isShown, text);
    t.end();
  });
}

test('messages to crashed nodes do not crowd out the replies of the others', (t) => {
  const [{ scene }] = storedPoints('06-partitions/exact-majority');

  const okLabels = renderSceneSvg(scene, '').match(/>ok\b/g);

  t.equal(okLabels?.length, 2, 'both running followers are seen to reply');
  t.end();
});

/** Turning points, each with the labels of the messages that its text speaks of. */
const labelCases = [
  {
    run: '01-roles/first-to-time-out',
    step: 2,
    labels: ['A>B arrived: heartbeat', 'A>C heartbeat'],
  },
  {
    run: '02-terms/two-leaders-in-one-term',
    step: 2,
    labels: ['A>B heartbeat', 'A>C heartbeat', 'B>A heartbeat', 'B>C heartbeat'],
  },
  {
    run: '03-voting/nothing-is-stored',
    step: 12,
    labels: ['A>B arrived: heartbeat', 'A>C arrived: heartbeat'],
  },
  { run: '04-replication/lost-before-commit', step: 4, labels: ['A>B lost: x=1', 'A>C lost: x=1'] },
  {
    run: '08-persistence/reply-after-write',
    step: 3,
    labels: ['A>B arrived: x=1', 'A>C lost: x=1'],
  },
  {
    run: '09-clients/executed-once',
    step: 16,
    labels: ['A>B arrived: x+=a', 'A>C x+=a', 'B>A arrived: ok'],
  },
  { run: '14-operations/slow-follower', step: 4, labels: ['B>A arrived: ok', 'C>A ok waits'] },
];

for (const { run, step, labels } of labelCases) {
  test(`step ${step} of ${run} labels exactly the messages that its text speaks of`, (t) => {
    const scene = sceneAt(recordedPoints(run), step);

    // A quiet picture leaves out the messages that are only there to be clicked.
    t.same(messageLabelsIn({ ...scene, isQuiet: true }), labels, 'in a file');
    t.same(messageLabelsIn(scene), labels, 'in the browser');
    t.end();
  });
}

/** How each message of a scene looks, as [its delivery status, is it red, is it dashed]. */
function describeMessageStyles(scene) {
  return drawScenePicture(scene, desktopWidth).messageGroups.map((group) => {
    const shape = JSON.stringify(drawMessageGroup(group));
    const isRed = shape.includes(pictureColor('bad'));
    const isDashed = shape.includes('"3 3"');
    return [group.deliveryStatus, isRed, isDashed];
  });
}

test('a lost message is red and dashed, but a vote that arrives and is ignored is not', (t) => {
  const withSpareVote = sceneAt(recordedPoints('03-voting/clean-election'), 7);
  const withLoss = sceneAt(recordedPoints('04-replication/lost-before-commit'), 4);

  t.same(describeMessageStyles(withSpareVote), [
    ['ignored', false, false],
    ['arrived', false, false],
    ['arrived', false, false],
  ]);
  t.same(describeMessageStyles(withLoss)[0], ['lost', true, true]);
  t.end();
});

test('a message on which its receiver fails is not drawn as ignored', (t) => {
  // The picture of step 7 shows a spare vote, which arrives in step 5 and changes nothing.
  const trace = readStoredTrace('03-voting/clean-election');
  const fact = { step: 5, says: 'it fails: boom' };
  const failure = { property: nodeError, paper: '', earlier: fact, later: fact };
  const isIgnoredWith = (violation) => {
    const header = { ...trace.header, violation };
    const scene = sceneAt(buildTurningPointScenes({ ...trace, header }, {}), 7);
    return describeMessageStyles(scene).some(([status]) => status === 'ignored');
  };

  t.ok(isIgnoredWith(undefined));
  t.notOk(isIgnoredWith(failure));
  t.end();
});

test('in Paxos, a reply that refuses a Prepare is not drawn as a promise to its receiver', (t) => {
  const trace = traceOf('12-paxos', (run) => {
    // In steps 1 to 3, B promises term 3 to C. In steps 4 to 6, it refuses A's lower term.
    for (const node of ['C', 'A']) {
      run.request(node, `x=${node}`);
      run.timeout(node);
      run.deliver('Prepare', node, 'B');
    }
    // In step 7, A learns of term 3, while B's refusal is still in flight.
    run.deliver('Prepare', 'C', 'A');
  });
  const moments = listTraceMoments(trace);
  const refusalAt = (step) => {
    const scene = buildSceneAtStep(buildPictureSetting(trace, moments), moments, [], step);
    return messageLabelsIn(scene).find((label) => label.startsWith('B>A'));
  };

  t.equal(refusalAt(6), 'B>A rejected, term 3');
  t.equal(refusalAt(7), 'B>A promised term 3', 'once A is in the term of its rival, too');
  t.end();
});

/** The fields in which a turning point names messages, and how those may be drawn. */
const statusesByField = { arrived: ['arrived', 'ignored'], lost: ['lost'], inFlight: ['flying'] };

function findUndrawnMessages(point) {
  const { messageGroups } = drawScenePicture({ ...point.scene, isQuiet: true }, desktopWidth);
  return Object.entries(statusesByField).flatMap(([field, statuses]) => {
    // A turning point names a message as "A>B", or with its type, as "AppendEntries A>B".
    const drawn = messageGroups
      .filter(({ deliveryStatus }) => statuses.includes(deliveryStatus))
      .flatMap(({ shown: { type, from, to } }) => [`${from}>${to}`, `${type} ${from}>${to}`]);
    return (point[field] ?? [])
      .filter((name) => !drawn.includes(name))
      .map((name) => `${point.run}, step ${point.step}: ${field} ${name}`);
  });
}

longTest('every message that a turning point names is in its picture', (t) => {
  const allPoints = chapters.flatMap(shownRuns).flatMap(({ trace }) => {
    const points = buildTurningPointScenes(normalizeTrace(trace), {});
    return points.map((point) => ({ ...point, run: trace.header.scenario }));
  });
  const withMessages = allPoints.filter(
    ({ arrived, lost, inFlight }) => arrived ?? lost ?? inFlight,
  );

  const missing = withMessages.flatMap(findUndrawnMessages);

  t.ok(withMessages.length > 0);
  t.same(missing, []);
  t.end();
});

test('when D replaces C, C stays to the left of D in every scene', (t) => {
  for (const { step, scene } of recordedPoints('11-membership/machine-replaced')) {
    const { nodes } = drawScenePicture(scene, desktopWidth);

    const xOf = (name) => nodes.find(({ id }) => id === name).at.x;
    t.ok(xOf('C') < xOf('D'), `step ${step}`);
  }
  t.end();
});

test('a reply that confirms one read is "ok", not "too old", although later reads wait', (t) => {
  const scene = sceneAt(recordedPoints('13-database/read-together'), 5);

  t.ok(messageLabelsIn(scene).includes('B>A arrived: ok'));
  t.end();
});

longTest('in a run with one partition, three nodes never move, even after a takeover', (t) => {
  const chapter = chapterNamed('06-partitions');
  const scenario = chapter.scenarios.find(({ name }) => name === 'minority-returns');
  const live = createLiveRun(chapter, scenario);
  const scripted = playLiveRun(live);
  // The reader takes over before the first step, so this run doesn't contain the partition.
  const takenOver = playLiveRun({ ...live, upTo: 0 });
  const scenes = [scripted, takenOver].flatMap(({ setting: { sides }, moments }) =>
    moments.map((moment) => ({ ...scripted.setting, sides, moment })),
  );
  const [phoneWidth, minHeight] = [358, 400];

  for (const width of [phoneWidth, desktopWidth]) {
    const layouts = scenes.map((scene) => {
      const { nodes } = drawScenePicture(scene, width, minHeight);
      return JSON.stringify(nodes.map(({ at }) => at));
    });

    t.equal(new Set(layouts).size, 1, `${width} px`);
  }
  t.end();
});

test('five nodes, or three with several partitions, get no fixed sides', (t) => {
  // Without `sides`, the nodes stand in a ring while the network is whole.
  const twoPartitions = traceOf('01-roles', (run) => {
    run.partition(['A'], ['B', 'C']);
    run.heal();
    run.partition(['A', 'B'], ['C']);
  });
  const fiveNodes = readStoredTrace('06-partitions/figure-8-e');

  for (const trace of [twoPartitions, fiveNodes]) {
    const { sides } = buildPictureSetting(trace, listTraceMoments(trace));

    t.equal(sides, undefined);
  }
  t.end();
});

test('a message that arrives twice says so, and is "ignored" only if both copies were', (t) => {
  const listAllLabels = (run) =>
    storedPoints(run)
      .flatMap(({ scene }) => messageLabelsIn(scene))
      .join('\n');

  const firstCopyCounts = listAllLabels('03-voting/duplicate-vote');
  const noCopyCounts = listAllLabels('10-snapshots/chunks-twice');

  // Other labels may come between these two.
  t.match(firstCopyCounts, /B>A arrived: my vote, twice[^]*A>C arrived: vote for me, twice/);
  t.match(noCopyCounts, /C>A ignored: installed/);
  t.end();
});

test('after two nodes apply different entries, their stores are marked only if they differ', (t) => {
  // At the end of this run, A and B have applied different entries at index 1.
  const trace = readStoredTrace('myths/commit-up-to-the-length-of-the-log');
  const moments = listTraceMoments(trace);
  const setting = buildPictureSetting(trace, moments);
  const scene = buildSceneAtStep(setting, moments, [], trace.steps.length);

  /** Sets x in each node's key-value store (`machine`), and counts the stores that are marked. */
  function countMarkedStores(valueOnNode) {
    const { world } = scene.moment;
    const states = Object.fromEntries(
      Object.entries(world.states).map(([id, state]) => [
        id,
        { ...state, machine: { x: valueOnNode(id) } },
      ]),
    );
    const moment = { ...scene.moment, world: { ...world, states } };
    const features = { ...scene.features, stores: true };
    const svg = renderSceneSvg({ ...scene, moment, features }, 'a run');
    // A marked store is bold: <text … font-weight="bold" …>x is A</text>
    return svg.match(/font-weight[^>]*>x is /g)?.length ?? 0;
  }

  const withDifferentValues = countMarkedStores((id) => id);
  const withEqualValues = countMarkedStores(() => 7);

  t.deepEqual([withDifferentValues, withEqualValues], [2, 0]);
  t.end();
});

test("a crashed leader's entry is filled only if the leader committed it before the crash", (t) => {
  const isFilledOnA = (run, step) => {
    const trace = readStoredTrace(run);
    const moments = listTraceMoments(trace);
    const scene = buildSceneAtStep(buildPictureSetting(trace, moments), moments, [{ step }], step);
    // Ann's command follows the no-op.
    return buildNodeLogRows(scene).find(({ node }) => node === 'A').entries[1].committed;
  };

  t.ok(isFilledOnA('09-clients/executed-once', 16), 'A commits and crashes in the same step');
  t.notOk(isFilledOnA('09-clients/twice-in-the-log', 16), "A crashes before B's reply arrives");
  t.end();
});

test('an entry that replaces an applied one does not inherit its mark as committed', (t) => {
  // By step 26, E's x=3 has replaced x=2 at index 2 on A, which had committed x=2.
  const step = 26;
  const trace = readStoredTrace('05-conflict-backoff/figure-8');
  const moments = listTraceMoments(trace);
  const scene = buildSceneAtStep(buildPictureSetting(trace, moments), moments, [{ step }], step);

  const showIndex2AsCommitted = buildNodeLogRows(scene)
    .filter(({ entries }) => entries[1]?.committed)
    .map(({ node }) => node);

  t.equal(scene.moment.world.states.A.commitIndex, 2, "A's commitIndex still covers the entry");
  t.deepEqual(showIndex2AsCommitted, ['E']);
  t.end();
});
