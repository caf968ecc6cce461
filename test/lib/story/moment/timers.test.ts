// The timers that are drawn explain who times out, and they are the ones that run when a reader takes over.

import { join } from 'node:path';
import test from 'tape';
import { filesUnder } from '../../../../apps/website/markdown/files.ts';
import { addressOf, placeIn } from '../../../../apps/website/browser/run/address.ts';
import { asRecorded, play } from '../../../../apps/website/browser/run/live-run.ts';
import { afterMove } from '../../../../apps/website/browser/run/moves.ts';
import { Visit } from '../../../../chapters/tour/stop.ts';
import { stops } from '../../../../chapters/tour/stops.ts';
import { firstMismatch } from '../../../../lib/chapter/replay.ts';
import { record, scenarioOf } from '../../../../lib/chapter/scenario.ts';
import { root } from '../../../../lib/root.ts';
import { timerOf } from '../../../../lib/stepper/drawing/asides.ts';
import { pictureAt, sceneOf } from '../../../../lib/stepper/scene.ts';
import { stageOf } from '../../../../lib/stepper/stage.ts';
import { momentsOf } from '../../../../lib/story/moment/moment.ts';
import { worldsOf } from '../../../../lib/story/moment/worlds.ts';
import { readTrace } from '../../../../lib/trace/files.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const roles = chapterNamed('01-roles');
const voting = chapterNamed('03-voting');
const traceOf = (chapter, name) => record(chapter, scenarioOf(chapter, name)).trace;
const dueIn = ({ nodes, due }) => nodes.map((node) => due[node]?.election);
const timersIn = (moments) => moments.map(({ world }) => dueIn(world));
const timeoutsIn = ({ steps }) => steps.filter(({ act }) => act.timer === 'election');
const sayTimeouts = (live) =>
  timeoutsIn(play(live).trace).map(({ node, time }) => `${node} ${time}`);

function faultsIn(trace) {
  const worlds = worldsOf(trace);
  const timeouts = timeoutsIn(trace);
  return trace.steps.flatMap((step, place) => {
    const world = worlds[place];
    return world.nodes.flatMap((node) => {
      const dueMs = world.due[node]?.election;
      const runsOut = timeouts.some((each) => each.node === node && each.time === dueMs);
      const isTied = dueIn(world).filter((each) => each === dueMs).length > 1;
      const fault =
        (timeouts.includes(step) && step.node === node && dueMs !== step.time && 'is not due') ||
        (dueMs < step.time && 'is overdue') ||
        (dueMs === step.time && !runsOut && 'is at zero, but never times out') ||
        (dueMs !== undefined && isTied && !runsOut && 'has the timer of another node');
      return fault ? `step ${step.step}: ${node} ${fault}` : [];
    });
  });
}

longTest(
  'in every stored run, timers differ, and a node times out exactly when its timer reaches zero',
  (t) => {
    const folder = join(root, 'traces');
    const files = filesUnder(folder).filter((file) => file.endsWith('.trace.jsonl'));
    const faults = files.flatMap((file) => {
      const trace = readTrace(join(folder, file));
      return trace.header.log ? [] : faultsIn(trace).map((fault) => `${file}, ${fault}`);
    });
    t.ok(files.length > 190);
    t.deepEqual(faults, []);
    t.end();
  },
);

test('at the turning points of chapters 1 and 2, the follower that times out next has the least time left', (t) => {
  for (const chapter of [roles, chapterNamed('02-terms')]) {
    for (const { name } of chapter.scenarios) {
      const trace = traceOf(chapter, name);
      const worlds = worldsOf(trace);
      for (const { step } of trace.header.turningPoints) {
        const { nodes, states, due } = worlds[step];
        const followers = nodes.filter((node) => states[node].role !== 'leader' && due[node]);
        const next = timeoutsIn(trace).find(
          (each) => each.step > step && followers.includes(each.node),
        );
        const leastMs = Math.min(...followers.map((node) => due[node].election));
        if (next) t.equal(due[next.node].election, leastMs, `${name}, step ${step}`);
      }
    }
  }
  t.end();
});

test('the first screen shows three clearly different timeouts', (t) => {
  const [a, b, c] = dueIn(worldsOf(traceOf(roles, 'first-to-time-out'))[0]);
  t.equal(a, 150);
  t.ok(Math.min(b - a, c - a, Math.abs(b - c)) >= 30 && Math.max(b, c) <= 300);
  t.end();
});

test('a figure has the timers of its walkthrough, also with a seed', (t) => {
  const shown = timersIn(momentsOf(traceOf(voting, 'split-vote')));
  t.deepEqual(shown[0].slice(0, 3), [151, 153, 150]);
  t.deepEqual(timersIn(play(asRecorded(voting, scenarioOf(voting, 'split-vote'))).moments), shown);
  t.end();
});

test('after a takeover in the browser, the timers that were shown run out, also without a rule', (t) => {
  for (const without of [[], [{ rule: 'follow-leader' }]]) {
    const live = { ...asRecorded(roles, scenarioOf(roles, 'first-to-time-out')), without };
    const shown = timersIn(play(live).moments).slice(0, 2);
    const apart = afterMove(
      { live, step: 1 },
      { type: 'partition', groups: [['A'], ['B'], ['C']] },
    );
    const later = afterMove(apart, 12);
    t.deepEqual(timersIn(play(later.live).moments).slice(0, 2), shown);
    const timeouts = sayTimeouts(later.live);
    t.ok(timeouts.includes(`B ${shown[1][1]}`) && timeouts.includes(`C ${shown[1][2]}`));
    t.deepEqual(sayTimeouts(placeIn(addressOf(later), roles).live), timeouts);
  }
  t.end();
});

test('an old link keeps its equal timers, also when it is shared again', (t) => {
  const link = 'run=first-to-time-out&step=3&up-to=1&moves=[2]';
  for (const rules of ['', '&rules=5']) {
    const old = placeIn(link + rules, roles);
    for (const { live } of [old, placeIn(addressOf(old), roles)])
      t.deepEqual(sayTimeouts(live), ['A 150', 'B 150', 'C 150']);
  }
  t.deepEqual(sayTimeouts(placeIn(`${link}&rules=6`, roles).live), ['A 150']);
  t.end();
});

test('a takeover in the terminal keeps the timers and the clock, and its run replays', (t) => {
  const scene = sceneOf(voting, traceOf(voting, 'split-vote'));
  const stage = stageOf(scene).turnAt(6).make('cut E');
  const shown = timersIn(scene.known).slice(0, 7);
  t.deepEqual(timersIn(stage.scene.known), [...shown, shown[6]]);
  t.equal(stage.scene.known[7].world.time, scene.known[6].world.time);
  const forced = stage.turnAt(7).make('expire E').scene;
  t.ok(timersIn(forced.known)[8].every((dueMs) => dueMs > forced.known[8].world.time));
  t.equal(firstMismatch(forced.recorded, voting.node), undefined);
  t.end();
});

test('the terminal says so if the moves of a reader hold back a timeout', (t) => {
  let stage = stageOf(sceneOf(roles, traceOf(roles, 'first-to-time-out')));
  for (const step of [1, 2, 3, 4]) stage = stage.turnAt(step).make('heartbeat A');
  const picture = pictureAt(stage.scene, stage.scene.moments.at(-1));
  t.match(timerOf(picture.moment.world.states.B, picture), /timeout held/);
  t.end();
});

longTest(
  'no timer of the tour is at zero while time passes, however long the reader waits',
  (t) => {
    for (const stop of stops) {
      const visit = new Visit(stop);
      const overdue = new Set();
      for (;;) {
        for (let count = 0; count < 10; count++) visit.play.rest();
        for (const {
          moment: { world },
          untilMs,
          paused,
        } of visit.play.takeFrames()) {
          for (const node of visit.shown.timers ? world.nodes : []) {
            const endMs = paused.includes(node) ? world.time + 1 : untilMs;
            if (world.states[node].role !== 'leader' && world.due[node].election < endMs)
              overdue.add(node);
          }
        }
        if (visit.state === 'choosing') visit.showMe();
        else if (visit.isLast) break;
        else visit.goOn();
      }
      t.deepEqual([...overdue], [], stop.name);
    }
    t.end();
  },
);
