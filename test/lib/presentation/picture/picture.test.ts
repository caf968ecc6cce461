// What the picture of a cluster shows and leaves out, mostly judged by the texts in its SVG. A
// trace is a recorded run, a scene is the input for the picture of one step, and a tally is a count
// toward a majority. To see what a scenario's steps do, read traces/<chapter>/<scenario>.md.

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
import { drawLogsPictures } from '../../../../apps/generate/walkthroughs/pictures.ts';
import { chapterNamed, runNamed, traceOf } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const desktopWidth = 736;
const phoneWidth = 340;

function buildScene(chapter, trace, step = trace.steps.length) {
  const moments = listTraceMoments(trace);
  const setting = buildPictureSetting(trace, moments, resolveChapterNode(chapter, trace.header));
  return buildSceneAtStep(setting, moments, [], step);
}

/** Returns the contents of the <text> elements. Throws if the SVG is not well formed. */
function textsIn(svg) {
  const parser = new SaxesParser();
  const texts = [];
  let tag;
  parser.on('opentag', ({ name }) => {
    tag = name;
  });
  parser.on('text', (text) => {
    if (tag === 'text' && text.trim()) texts.push(text);
  });
  parser.write(svg).close();
  return texts;
}

/** Draws a step of a scenario, by default the last, and returns the picture's texts. */
function drawScenario(chapterName, scenario, step?) {
  const { chapter, trace } = runNamed(chapterName, scenario);
  return textsIn(renderSceneSvg(buildScene(chapter, trace, step), scenario));
}

/** Elects the first node, plays the script, and returns the texts of the last step's picture. */
function drawAfterElection(chapterName, script, nodes = ['A', 'B', 'C']) {
  const electAndPlay = (run) => {
    run.timeout(nodes[0]);
    run.settle();
    script(run);
  };
  const trace = traceOf(chapterName, electAndPlay, nodes);
  return textsIn(renderSceneSvg(buildScene(chapterNamed(chapterName), trace), 'own'));
}

/** Asserts that each wanted string is one of the texts. A failure lists the missing ones. */
function assertShows(t, texts, ...wanted) {
  const missing = wanted.filter((each) => !texts.includes(each));
  t.deepEqual(missing, []);
}

const countOf = (wanted, texts) => texts.filter((each) => each === wanted).length;

test('a joint configuration is drawn as two groups, each with its own count', (t) => {
  const texts = drawScenario('11-membership', 'whole-new-cluster', 5);

  assertShows(t, texts, 'old voters', 'new voters', '1 of 3, needs 2', '2 of 3, a majority');
  t.end();
});

test('the sides of a partition name their voters only if they have different ones', (t) => {
  const twoMajorities = drawScenario('11-membership', 'changed-at-once');
  const withMinority = drawScenario('11-membership', 'no-own-entry-first', 1);
  const joint = drawScenario('11-membership', 'joint-consensus', 14);
  const sameVoters = drawScenario('11-membership', 'changed-at-once', 2);

  assertShows(t, twoMajorities, 'a majority', 'of ABCDE', 'of ABC');
  assertShows(t, withMinority, 'no majority', 'of ABCD');
  const votersOfMinority = joint[joint.indexOf('no majority') + 1];
  t.equal(votersOfMinority, 'of ABC', 'of two groups, only the one without a majority is named');
  t.notOk(sameVoters.includes('of ABC'));
  t.end();
});

test('two leaders with different configurations each get their own group of voters', (t) => {
  // Without this condition, a leader may change several voters at once, and a rival is elected.
  const without = [{ rule: 'change-one', condition: 'one node is added or removed' }];
  const { chapter, scenario } = runNamed('11-membership', 'joint-consensus');
  const live = { ...createLiveRun(chapter, scenario), without };
  const { setting, moments, violations } = playLiveRun(live);
  const { step } = violations.get('Leader Completeness').later;

  const texts = textsIn(renderSceneSvg(buildSceneAtStep(setting, moments, [], step), 'own'));

  assertShows(t, texts, 'A’s voters', 'B’s voters');
  t.notOk(texts.includes('no vote'));
  // For comparison, a picture that does have this label:
  assertShows(t, drawScenario('11-membership', 'begins-alone', 3), 'no vote');
  t.end();
});

test('the tally of an entry from an old term says "1 of 3", without "needs 2"', (t) => {
  // No number of copies would commit such an entry.
  const texts = drawScenario('04-replication', 'never-catches-up', 1);

  assertShows(t, texts, '1 of 3');
  t.end();
});

test('the consistency check shows the entry that a message names, and why it fails', (t) => {
  const atRequest = drawScenario('04-replication', 'entry-before', 1);
  const atRejection = drawScenario('04-replication', 'entry-before', 4);

  assertShows(t, atRequest, 'y=1 after index 3, term 2', 'compared');
  assertShows(t, atRejection, 'no: index 3 differs');
  t.end();
});

test('a read from before a later write is put in the past tense, but a stale read is not', (t) => {
  const earlierRead = drawScenario('09-clients', 'read-by-lease', 43);
  const staleRead = drawScenario('09-clients', 'stale-read');

  assertShows(t, earlierRead, 'read x earlier', 'x was 1');
  t.notOk(staleRead.includes('x was 1'));
  t.end();
});

test("a run with a retry shows the command's number, and the client's session", (t) => {
  const beforeApplying = drawScenario('09-clients', 'executed-once', 14);
  const afterRetry = drawScenario('09-clients', 'executed-once');
  const chapterWithoutSessions = drawScenario('08-persistence', 'executed-twice');

  assertShows(t, beforeApplying, '#1: x+=a', 'Ann #1', 'Ann’s session:');
  t.notOk(beforeApplying.includes('#1, result a'), 'only an applied entry changes a session');
  assertShows(t, afterRetry, '#1 again: x+=a', '#1, result a');
  t.doesNotMatch(chapterWithoutSessions.join(), /session/);
  t.end();
});

test('the session shown is that of the client who will retry, not of the latest writer', (t) => {
  const texts = drawScenario('10-snapshots', 'retry-after-snapshot', 33);

  assertShows(t, texts, 'Ann’s session:', '#1, result a');
  t.end();
});

test("no session is drawn before any request, and after a retry, that client's is", (t) => {
  // The last step of the election, of Ann's two tries, and of Ben's.
  const lastSteps = [];
  const trace = traceOf('09-clients', (run) => {
    run.timeout('A');
    run.settle();
    lastSteps.push(run.acts.length);
    for (const client of ['Ann', 'Ben']) {
      for (let tries = 0; tries < 2; tries++) {
        run.request('A', { command: 'x+=a', client, sequence: 1 });
        run.settle();
      }
      lastSteps.push(run.acts.length);
    }
  });

  const sessions = lastSteps.map((step) => {
    const scene = buildScene(chapterNamed('09-clients'), trace, step);
    return textsIn(renderSceneSvg(scene, 'own')).find((text) => text.includes('session'));
  });

  t.deepEqual(sessions, [undefined, 'Ann’s session:', 'Ben’s session:']);
  t.end();
});

test('a client that retries is drawn once', (t) => {
  const texts = drawScenario('08-persistence', 'executed-twice');

  assertShows(t, texts, 'retry x+=a');
  t.equal(countOf('client', texts), 1);
  t.end();
});

test('a named client with two requests is drawn once', (t) => {
  const texts = drawScenario('09-clients', 'read-too-early');

  assertShows(t, texts, 'write x=1', 'read x');
  t.equal(countOf('Ann', texts), 1);
  t.end();
});

test('two different commands from unnamed clients are drawn as two clients', (t) => {
  const texts = drawScenario('06-partitions', 'two-sides');

  t.equal(countOf('client', texts), 2);
  t.end();
});

test('a command that is repeated after its answer is a new write, not a retry', (t) => {
  const texts = drawAfterElection('08-persistence', (run) => {
    run.request('A', 'x+=a');
    run.settle();
    run.request('A', 'x+=a');
  });

  assertShows(t, texts, 'write x+=a');
  t.end();
});

/** Finds the paths of this class in a tree of shapes, and returns the points of each. */
function findPaths({ attributes, children }, className) {
  if (attributes.class !== className) {
    return Array.isArray(children) ? children.flatMap((child) => findPaths(child, className)) : [];
  }
  // In a path's data, a point is two numbers with a space between them.
  const pairs = [...attributes.d.matchAll(/([\d.]+) ([\d.]+)/g)];
  return [pairs.map(([, x, y]) => ({ x: Number(x), y: Number(y) }))];
}

test('a one-way link gets an arrow in the direction that works', (t) => {
  const { chapter, trace } = runNamed('07-prevote', 'stalled');
  const scene = buildScene(chapter, trace);

  const { shape, nodes } = drawScenePicture(scene, desktopWidth);

  // The arrow's first and third points are its ends, which lie a bit outside of their nodes.
  const nodeNear = ({ x, y }) => nodes.find(({ at }) => Math.hypot(at.x - x, at.y - y) < 65)?.id;
  const arrows = findPaths(shape, 'works').map(([from, , to]) => [nodeNear(from), nodeNear(to)]);
  t.deepEqual(arrows, [['A', 'B']]);
  t.match(renderSceneSvg(scene, 'stalled'), /Messages get from A to B, but not back/);
  t.end();
});

test("a message stays on its sender's side of a partition, at rest and in motion", (t) => {
  const { chapter, trace } = runNamed('09-clients', 'slow-clock');
  const progressByCase = { 'at rest': undefined, 'after 90% of its way': () => 0.9 };

  for (const [name, progressOf] of Object.entries(progressByCase)) {
    const scene = { ...buildScene(chapter, trace), progressOf };
    const { shape, nodes, messageGroups } = drawScenePicture(scene, desktopWidth);

    // The crack is the line between the two sides.
    const [[crackStart]] = findPaths(shape, 'crack');
    const message = messageGroups.find(({ shown }) => shown.to === 'A');
    const sender = nodes.find(({ id }) => id === message.shown.from);
    t.equal(message.box.x < crackStart.x, sender.at.x < crackStart.x, name);
  }
  t.end();
});

test("the logs of the paper's Figure 7 fit a phone, and show the term of every entry", (t) => {
  const { trace } = runNamed('05-conflict-backoff', 'figure-7');

  const [{ svg }] = drawLogsPictures('README.md', trace, ['start']);

  const width = Number(/viewBox="0 0 (\d+)/.exec(svg)[1]);
  t.ok(width <= 375, `${width} px`);
  // A term is labeled like "t4". The sum has the lengths of the leader's log, and of (a) to (f).
  const termLabels = textsIn(svg).filter((text) => /^t\d$/.test(text));
  t.equal(termLabels.length, 10 + 9 + 4 + 11 + 12 + 7 + 11);
  t.end();
});

test('a heartbeat, although routine, is labeled if the scenario is about to lose it', (t) => {
  const texts = drawScenario('01-roles', 'lost-heartbeat', 2);

  assertShows(t, texts, 'heartbeat');
  t.end();
});

test('a read shows the round of heartbeats that it waits for, and a late reply its own', (t) => {
  const whileWaiting = drawScenario('09-clients', 'read-waits', 44);
  const afterLateReply = drawScenario('09-clients', 'read-waits', 46);
  const readWithoutRounds = drawScenario('09-clients', 'stale-read');

  assertShows(t, whileWaiting, 'waits for round 7', 'sent round 7', 'lost: round 7', 'ok, round 3');
  assertShows(t, afterLateReply, 'round 3: too old', 'confirm A in round 7', '1 of 3, needs 2');
  t.doesNotMatch(readWithoutRounds.join(), /round|session/);
  t.end();
});

longTest('a change of voters shows whether an old and a new majority can avoid each other', (t) => {
  const draw = (scenario, step?) => drawScenario('11-membership', scenario, step);

  // If two configurations differ by one voter, their majorities always overlap.
  const addsD = draw('machine-replaced', 11);
  const removesC = draw('machine-replaced', 14);
  assertShows(t, addsD, '2 of ABC', '3 of ABCD', 'No: 2 + 3 > 4 nodes, so one is in both');
  assertShows(t, removesC, '3 of ABCD', '2 of ABD');

  // These differ by two voters, so their majorities need not overlap.
  const addsTwo = draw('changed-at-once');
  const rivalChanges = draw('no-own-entry-first', 19);
  assertShows(t, addsTwo, '2 of ABC', '3 of ABCDE', 'Yes: 2 + 3 fit into 5 nodes');
  assertShows(t, rivalChanges, '3 of ABCDE', '2 of BCD', 'Yes: 3 + 2 fit into 5 nodes');

  // Other pictures leave out the question.
  const question = /Can two majorities avoid each other/;
  t.match(addsTwo.join(), question);
  t.doesNotMatch(draw('changed-at-once', 14).join(), question, 'the end is not given away');
  t.doesNotMatch(draw('machine-replaced').join(), question, 'C is two changes behind');
  t.doesNotMatch(draw('joint-consensus', 14).join(), question, 'the configuration is joint');
  t.end();
});

test('once all nodes have crashed, no entry is drawn as known to be committed', (t) => {
  const legend = 'filled: known to be committed';

  const oneStillUp = drawScenario('08-persistence', 'whole-cluster', 2);
  const allDown = drawScenario('08-persistence', 'whole-cluster', 3);

  assertShows(t, oneStillUp, legend);
  t.notOk(allDown.includes(legend));
  t.end();
});

test('a new leader is shown to hold its lease, even before it may use it', (t) => {
  const withLease = drawScenario('09-clients', 'no-lease-yet', 28);
  const oneStepEarlier = drawScenario('09-clients', 'no-lease-yet', 27);

  assertShows(t, withLease, 'holds a lease');
  t.notOk(oneStepEarlier.includes('holds a lease'));
  t.end();
});

longTest('the legend says "message in flight" exactly if such a message has no label', (t) => {
  const { chapter, trace } = runNamed('05-conflict-backoff', 'figure-8');
  const steps = trace.steps.map(({ step }) => step);

  for (const width of [phoneWidth, desktopWidth]) {
    const wrongSteps = steps.filter((step) => {
      const { shape, messageGroups } = drawScenePicture(buildScene(chapter, trace, step), width);
      const hasBareArrow = messageGroups.some(
        ({ label, deliveryStatus }) => !label && deliveryStatus === 'flying',
      );
      const hasLegend = JSON.stringify(shape).includes('message in flight');
      return hasBareArrow !== hasLegend;
    });

    t.deepEqual(wrongSteps, [], `${width} px`);
  }
  t.end();
});

test('a run about an election draws no logs, clients, or disks', (t) => {
  const election = drawScenario('07-prevote', 'clean-pre-vote').join('\n');
  const runsWithEverything = [
    ...drawScenario('08-persistence', 'whole-cluster', 3),
    ...drawScenario('08-persistence', 'executed-twice'),
  ].join('\n');
  const patternByPart = {
    'the heading of the logs': /index/,
    'a client': /client/,
    'an entry': /no-op/,
    'a vote on a disk, such as "voted A"': /voted [A-E]$/m,
  };

  for (const [part, pattern] of Object.entries(patternByPart)) {
    t.match(runsWithEverything, pattern, part);
    t.doesNotMatch(election, pattern, part);
  }
  t.end();
});

test('a stalled disk is shown to hold back messages, until one of them is delivered', (t) => {
  const writeToStalledDisk = (run) => {
    run.stallDisk();
    run.request('A', 'x=1');
  };

  const stalled = drawAfterElection('08-persistence', writeToStalledDisk);
  const delivered = drawAfterElection('08-persistence', (run) => {
    writeToStalledDisk(run);
    run.deliver('AppendEntries', 'A', 'B');
  });

  assertShows(t, stalled, 'slow write', 'x=1 waits', 'not on disk', 'waiting');
  const signsOfStall = delivered.filter((text) => /slow write|waits|not on disk/.test(text));
  t.deepEqual(signsOfStall, []);
  t.end();
});

test("a crashed node's disk keeps its contents, unless it is destroyed or replaced", (t) => {
  // C crashes and restarts in all three runs, which differ only in what happens to B.
  const drawAfter = (fault) =>
    drawAfterElection('08-persistence', (run) => {
      run.crash('C');
      run.restart('C');
      fault(run);
    });

  const crashed = drawAfter((run) => run.crash('B'));
  const destroyed = drawAfter((run) => run.destroy('B'));
  const replaced = drawAfter((run) => {
    run.crash('B');
    run.restartEmpty('B');
  });

  t.equal(countOf('voted A', crashed), 3, 'all three disks show their vote');
  assertShows(t, destroyed, 'disk destroyed');
  t.equal(countOf('voted A', destroyed), 2, "B's vote is gone");
  assertShows(t, replaced, 'lost its old disk', 'empty');
  t.end();
});

test("markup in a node's name or a command stays text, and a long command is cut", (t) => {
  const nodes = ['<b>', 'n2'];
  const command = `</text>&${'x'.repeat(5000)}`;

  const texts = drawAfterElection('04-replication', (run) => run.request('<b>', command), nodes);

  assertShows(t, texts, '<b>');
  t.ok(texts.some((text) => text.startsWith('</') && text.endsWith('…')));
  t.ok(texts.every((text) => text.length < 80));
  t.end();
});

longTest('in random runs, every node and every message in flight is drawn', (t) => {
  for (const [index, { node }] of chapters.entries()) {
    // Every third chapter is enough, each with another number of nodes.
    if (index % 3 !== 1) continue;
    const size = 1 + (index % 7);
    const simulation = new Simulation({
      node,
      rules: node.rules,
      size,
      cutsLinks: true,
      losesDisks: true,
    });

    const faultyRounds = [];
    for (let round = 0; round < 25; round++) {
      simulation.advance(37);
      const randomMove = simulation.run.random.pick(simulation.moves);
      simulation.make(randomMove.name);

      const { scene } = simulation;
      const width = round % 2 ? phoneWidth : 900;
      const { shape, nodes, messageGroups } = drawScenePicture(scene, width);

      const drawnMessages = new Set(messageGroups.flatMap(({ messages }) => messages));
      const isComplete =
        nodes.length === size && drawnMessages.size === scene.moment.world.inFlight.length;
      const hasBadValue = /NaN|Infinity|undefined|null/.test(JSON.stringify(shape));
      if (!isComplete || hasBadValue) faultyRounds.push(round);
    }

    t.deepEqual(faultyRounds, [], `${size} nodes of chapter ${index + 1}`);
  }
  t.end();
});
