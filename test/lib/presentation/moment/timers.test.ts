// A trace (a recorded run) shows only when an election timer ran out, so pictures invent the other
// timers' lengths. Those must explain who times out, and must be the ones that run after a
// takeover, in which a reader leaves the script and makes their own moves. A live run is a script
// plus such moves, and a world is the cluster's state after a step.

import { join } from 'node:path';
import test from 'tape';
import { listFilesRecursively } from '../../../../apps/generate/walkthroughs/files.ts';
import { formatRunAddress, parseRunAddress } from '../../../../apps/website/browser/run/address.ts';
import { createLiveRun, playLiveRun } from '../../../../apps/website/browser/run/live-run.ts';
import { positionAfterMove } from '../../../../apps/website/browser/run/moves.ts';
import { Visit } from '../../../../chapters/tour/stop.ts';
import { stops } from '../../../../chapters/tour/stops.ts';
import { findReplayMismatch } from '../../../../lib/chapter/replay.ts';
import { recordScenario, getScenarioByName } from '../../../../lib/chapter/scenario.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { drawTimerBar } from '../../../../lib/stepper/drawing/asides.ts';
import { buildSceneAtStop, buildLoadedRun } from '../../../../lib/stepper/loaded-run.ts';
import { makeRunInteractive } from '../../../../lib/stepper/interactive-run.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { listTraceWorlds } from '../../../../lib/presentation/moment/worlds.ts';
import { readTrace } from '../../../../lib/trace/files.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const roles = chapterNamed('01-roles');
const voting = chapterNamed('03-voting');

const recordTrace = (chapter, name) =>
  recordScenario(chapter, getScenarioByName(chapter, name)).trace;

/** When the election timer of each node is due, in ms since the run began: [A's, B's, …]. */
const dueTimesIn = ({ nodes, due }) => nodes.map((node) => due[node]?.election);
const dueTimesByStep = (moments) => moments.map(({ world }) => dueTimesIn(world));

const electionTimeoutsIn = ({ steps }) => steps.filter(({ act }) => act.timer === 'election');

/** Plays a live run, and lists its election timeouts by node and time, such as "A 150". */
const playAndListTimeouts = (live) =>
  electionTimeoutsIn(playLiveRun(live).trace).map(({ node, time }) => `${node} ${time}`);

/** Says what is wrong with a node's timer in the world just before a step, if anything. */
function findTimerFault(node, world, step, timeouts) {
  const dueMs = world.due[node]?.election;
  const timesOutNow = timeouts.includes(step) && step.node === node;
  const timesOutWhenDue = timeouts.some((each) => each.node === node && each.time === dueMs);
  const isTied = dueTimesIn(world).filter((each) => each === dueMs).length > 1;

  if (timesOutNow && dueMs !== step.time) return 'is not due';
  if (dueMs < step.time) return 'is overdue';
  if (dueMs === step.time && !timesOutWhenDue) return 'is at zero, but never times out';
  if (dueMs !== undefined && isTied && !timesOutWhenDue) return 'has the timer of another node';
  return undefined;
}

function listTimerFaults(trace) {
  const worlds = listTraceWorlds(trace);
  const timeouts = electionTimeoutsIn(trace);
  return trace.steps.flatMap((step, index) => {
    const before = worlds[index];
    return before.nodes.flatMap((node) => {
      const fault = findTimerFault(node, before, step, timeouts);
      return fault ? `step ${step.step}: ${node} ${fault}` : [];
    });
  });
}

longTest(
  'in every stored run, timers differ, and a node times out exactly when its timer reaches zero',
  (t) => {
    const folder = join(packageRoot, 'traces');
    const files = listFilesRecursively(folder).filter((file) => file.endsWith('.trace.jsonl'));

    const faults = files.flatMap((file) => {
      const trace = readTrace(join(folder, file));
      // A trace that was made from the log of a real system has no timers.
      if (trace.header.log) return [];
      return listTimerFaults(trace).map((fault) => `${file}, ${fault}`);
    });

    t.ok(files.length > 190, 'the stored runs are found');
    t.deepEqual(faults, []);
    t.end();
  },
);

test('in the pictures of chapters 1 and 2, the next follower to time out is due first', (t) => {
  for (const chapter of [roles, chapterNamed('02-terms')]) {
    for (const { name } of chapter.scenarios) {
      const trace = recordTrace(chapter, name);
      const worlds = listTraceWorlds(trace);

      // The turning points are the steps that get a picture.
      for (const { step } of trace.header.turningPoints) {
        const { nodes, states, due } = worlds[step];
        const followers = nodes.filter((node) => states[node].role !== 'leader' && due[node]);
        const nextTimeout = electionTimeoutsIn(trace).find(
          (each) => each.step > step && followers.includes(each.node),
        );
        if (!nextTimeout) continue;

        const earliestMs = Math.min(...followers.map((node) => due[node].election));
        t.equal(due[nextTimeout.node].election, earliestMs, `${name}, step ${step}`);
      }
    }
  }
  t.end();
});

test('the first run of chapter 1 starts with three clearly different timers', (t) => {
  const [start] = listTraceWorlds(recordTrace(roles, 'first-to-time-out'));

  const [a, b, c] = dueTimesIn(start);

  t.equal(a, 150, 'A is due when the script has it time out');
  const smallestGapMs = Math.min(b - a, c - a, Math.abs(b - c));
  t.ok(
    smallestGapMs >= 30 && Math.max(b, c) <= 300,
    'B and C are due later, at least 30 ms apart, and within the longest election timeout',
  );
  t.end();
});

test('a scenario with a seed has the same timers in its trace and in its live run', (t) => {
  const live = createLiveRun(voting, getScenarioByName(voting, 'split-vote'));

  const inTrace = dueTimesByStep(listTraceMoments(recordTrace(voting, 'split-vote')));
  const inLiveRun = dueTimesByStep(playLiveRun(live).moments);

  // The vote splits because A, B, and C time out almost at once.
  t.deepEqual(inTrace[0].slice(0, 3), [151, 153, 150]);
  t.deepEqual(inLiveRun, inTrace);
  t.end();
});

test('after a takeover in the browser, nodes time out when the timers shown were due', (t) => {
  const scenario = getScenarioByName(roles, 'first-to-time-out');
  const timersUpToStep1 = (live) => dueTimesByStep(playLiveRun(live).moments).slice(0, 2);

  // With a rule switched off, a takeover stores the earlier steps differently, so try both.
  for (const without of [[], [{ rule: 'follow-leader' }]]) {
    const live = { ...createLiveRun(roles, scenario), without };
    const shown = timersUpToStep1(live);
    const [, dueOfB, dueOfC] = shown[1];

    // After step 1, the reader isolates every node, and lets the cluster run for 12 steps.
    const isolateAll = { type: 'partition', groups: [['A'], ['B'], ['C']] };
    const isolated = positionAfterMove({ live, step: 1 }, isolateAll);
    const later = positionAfterMove(isolated, 12);

    t.deepEqual(timersUpToStep1(later.live), shown, 'the earlier timers are unchanged');
    const timeouts = playAndListTimeouts(later.live);
    t.ok(timeouts.includes(`B ${dueOfB}`) && timeouts.includes(`C ${dueOfC}`), timeouts.join());
    const fromLink = parseRunAddress(formatRunAddress(later), roles);
    t.deepEqual(playAndListTimeouts(fromLink.live), timeouts, 'a link replays the same timeouts');
  }
  t.end();
});

test("an old link keeps the script's equal timers, also when it is shared again", (t) => {
  // This link takes over after step 1, and lets the cluster run for two steps. Up to revision 5 of
  // the rules, a takeover used the script's timers. A link without `rules` is of revision 1.
  const link = 'run=first-to-time-out&step=3&up-to=1&moves=[2]';

  for (const revision of ['', '&rules=5']) {
    const opened = parseRunAddress(link + revision, roles);
    const sharedAgain = parseRunAddress(formatRunAddress(opened), roles);

    t.deepEqual(playAndListTimeouts(opened.live), ['A 150', 'B 150', 'C 150']);
    t.deepEqual(playAndListTimeouts(sharedAgain.live), ['A 150', 'B 150', 'C 150']);
  }

  const newer = parseRunAddress(`${link}&rules=6`, roles);
  t.deepEqual(playAndListTimeouts(newer.live), ['A 150'], 'from revision 6 on, the timers differ');
  t.end();
});

test('a takeover in the terminal keeps the timers and the clock, and its run replays', (t) => {
  const scripted = buildLoadedRun(voting, recordTrace(voting, 'split-vote'));
  const shownUpToStep6 = dueTimesByStep(scripted.momentsByStep).slice(0, 7);

  // The reader takes over after step 6. Cutting off E becomes step 7.
  const afterCut = makeRunInteractive(scripted).turnAt(6).make('cut E');

  const { momentsByStep } = afterCut.loaded;
  t.deepEqual(dueTimesByStep(momentsByStep), [...shownUpToStep6, shownUpToStep6[6]]);
  t.equal(momentsByStep[7].world.time, scripted.momentsByStep[6].world.time, 'no time passes');

  // In step 8, the reader forces E to time out.
  const afterTimeout = afterCut.turnAt(7).make('expire E').loaded;

  const { world } = afterTimeout.momentsByStep[8];
  t.ok(
    dueTimesIn(world).every((dueMs) => dueMs > world.time),
    'every timer still has time left',
  );
  t.equal(findReplayMismatch(afterTimeout.recorded, voting.node), undefined);
  t.end();
});

test('the terminal says "timeout held" if moves advance the clock past a timer', (t) => {
  const scripted = buildLoadedRun(roles, recordTrace(roles, 'first-to-time-out'));
  let interactive = makeRunInteractive(scripted);

  // Each heartbeat advances the clock, and none is delivered to B.
  for (const step of [1, 2, 3, 4]) interactive = interactive.turnAt(step).make('heartbeat A');

  const scene = buildSceneAtStop(interactive.loaded, interactive.loaded.stops.at(-1));
  t.match(drawTimerBar(scene.moment.world.states.B, scene), /timeout held/);
  t.end();
});

/** Finds the nodes, except leaders, whose timers are due before a frame of an animation ends. */
function findOverdueNodes({ moment: { world }, untilMs, paused }) {
  return world.nodes.filter((node) => {
    // A paused timer stands still, so it only needs time left when the frame begins.
    const endMs = paused.includes(node) ? world.time + 1 : untilMs;
    return world.states[node].role !== 'leader' && world.due[node].election < endMs;
  });
}

longTest('in the guided tour, no timer sits at zero, however long the reader waits', (t) => {
  // A stop is one part of the tour, and a visit is a reader's way through it.
  for (const stop of stops) {
    const visit = new Visit(stop);
    const overdue = new Set();

    for (;;) {
      // The reader hesitates before each click, and time passes.
      for (let count = 0; count < 10; count++) visit.play.rest();
      const frames = visit.play.takeFrames();
      if (visit.shown.timers) {
        for (const node of frames.flatMap(findOverdueNodes)) overdue.add(node);
      }

      if (visit.state === 'choosing') visit.showMe();
      else if (visit.isLast) break;
      else visit.goOn();
    }

    t.deepEqual([...overdue], [], stop.name);
  }
  t.end();
});
