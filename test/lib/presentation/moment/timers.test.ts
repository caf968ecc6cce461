// The timers that are drawn explain who times out, and they are the ones that run when a reader takes over.

import { join } from 'node:path';
import test from 'tape';
import { listFilesRecursively } from '../../../../apps/website/markdown/files.ts';
import { formatRunAddress, parseRunAddress } from '../../../../apps/website/browser/run/address.ts';
import { createLiveRun, playLiveRun } from '../../../../apps/website/browser/run/live-run.ts';
import { positionAfterMove } from '../../../../apps/website/browser/run/moves.ts';
import { Visit } from '../../../../chapters/tour/stop.ts';
import { stops } from '../../../../chapters/tour/stops.ts';
import { findReplayMismatch } from '../../../../lib/chapter/replay.ts';
import { recordScenario, getScenarioByName } from '../../../../lib/chapter/scenario.ts';
import { packageRoot } from '../../../../lib/root.ts';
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
const traceOf = (chapter, name) => recordScenario(chapter, getScenarioByName(chapter, name)).trace;
const dueIn = ({ nodes, due }) => nodes.map((node) => due[node]?.election);
const timersIn = (moments) => moments.map(({ world }) => dueIn(world));
const timeoutsIn = ({ steps }) => steps.filter(({ act }) => act.timer === 'election');
const sayTimeouts = (live) =>
  timeoutsIn(playLiveRun(live).trace).map(({ node, time }) => `${node} ${time}`);

function faultsIn(trace) {
  const worlds = listTraceWorlds(trace);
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
    const folder = join(packageRoot, 'traces');
    const files = listFilesRecursively(folder).filter((file) => file.endsWith('.trace.jsonl'));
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
      const worlds = listTraceWorlds(trace);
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
  const [a, b, c] = dueIn(listTraceWorlds(traceOf(roles, 'first-to-time-out'))[0]);
  t.equal(a, 150);
  t.ok(Math.min(b - a, c - a, Math.abs(b - c)) >= 30 && Math.max(b, c) <= 300);
  t.end();
});

test('a figure has the timers of its walkthrough, also with a seed', (t) => {
  const shown = timersIn(listTraceMoments(traceOf(voting, 'split-vote')));
  t.deepEqual(shown[0].slice(0, 3), [151, 153, 150]);
  t.deepEqual(
    timersIn(playLiveRun(createLiveRun(voting, getScenarioByName(voting, 'split-vote'))).moments),
    shown,
  );
  t.end();
});

test('after a takeover in the browser, the timers that were shown run out, also without a rule', (t) => {
  for (const without of [[], [{ rule: 'follow-leader' }]]) {
    const live = {
      ...createLiveRun(roles, getScenarioByName(roles, 'first-to-time-out')),
      without,
    };
    const shown = timersIn(playLiveRun(live).moments).slice(0, 2);
    const apart = positionAfterMove(
      { live, step: 1 },
      { type: 'partition', groups: [['A'], ['B'], ['C']] },
    );
    const later = positionAfterMove(apart, 12);
    t.deepEqual(timersIn(playLiveRun(later.live).moments).slice(0, 2), shown);
    const timeouts = sayTimeouts(later.live);
    t.ok(timeouts.includes(`B ${shown[1][1]}`) && timeouts.includes(`C ${shown[1][2]}`));
    t.deepEqual(sayTimeouts(parseRunAddress(formatRunAddress(later), roles).live), timeouts);
  }
  t.end();
});

test('an old link keeps its equal timers, also when it is shared again', (t) => {
  const link = 'run=first-to-time-out&step=3&up-to=1&moves=[2]';
  for (const rules of ['', '&rules=5']) {
    const old = parseRunAddress(link + rules, roles);
    for (const { live } of [old, parseRunAddress(formatRunAddress(old), roles)])
      t.deepEqual(sayTimeouts(live), ['A 150', 'B 150', 'C 150']);
  }
  t.deepEqual(sayTimeouts(parseRunAddress(`${link}&rules=6`, roles).live), ['A 150']);
  t.end();
});

test('a takeover in the terminal keeps the timers and the clock, and its run replays', (t) => {
  const loaded = buildLoadedRun(voting, traceOf(voting, 'split-vote'));
  const interactive = makeRunInteractive(loaded).turnAt(6).make('cut E');
  const shown = timersIn(loaded.momentsByStep).slice(0, 7);
  t.deepEqual(timersIn(interactive.loaded.momentsByStep), [...shown, shown[6]]);
  t.equal(interactive.loaded.momentsByStep[7].world.time, loaded.momentsByStep[6].world.time);
  const forced = interactive.turnAt(7).make('expire E').loaded;
  t.ok(
    timersIn(forced.momentsByStep)[8].every((dueMs) => dueMs > forced.momentsByStep[8].world.time),
  );
  t.equal(findReplayMismatch(forced.recorded, voting.node), undefined);
  t.end();
});

test('the terminal says so if the moves of a reader hold back a timeout', (t) => {
  let interactive = makeRunInteractive(buildLoadedRun(roles, traceOf(roles, 'first-to-time-out')));
  for (const step of [1, 2, 3, 4]) interactive = interactive.turnAt(step).make('heartbeat A');
  const picture = buildSceneAtStop(interactive.loaded, interactive.loaded.stops.at(-1));
  t.match(drawTimerBar(picture.moment.world.states.B, picture), /timeout held/);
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
