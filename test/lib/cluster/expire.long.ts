// A reader can click "Time out" on a node, in a figure (a lesson's interactive run) or in the
// playground. That move is named `expire B`. It must time out only that node, keep leases safe, and
// replay the same from a link or a trace (a recorded run). See lib/cluster/expire.ts.

import test from 'tape';
import { formatRunAddress, openRunLink } from '../../../apps/website/browser/run/address.ts';
import {
  createLiveRun,
  playLiveRun,
  withLeadUp,
} from '../../../apps/website/browser/run/live-run.ts';
import { parseLiveRun } from '../../../apps/website/browser/run/open-trace.ts';
import * as playground from '../../../apps/website/browser/playground/address.ts';
import { Simulation } from '../../../apps/website/browser/playground/simulation.ts';
import { chapters } from '../../../chapters/chapters.ts';
import { lessonFile } from '../../../lib/chapter/files.ts';
import { makeMove, listPossibleMoves } from '../../../lib/cluster/moves.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { holdsLease } from '../../../lib/presentation/moment/leases.ts';
import { formatTrace } from '../../../lib/trace/format.ts';
import { chapterNamed } from '../../support.ts';
import { isNightly } from '../../tiers.ts';

/** Allows the reader to make `expire` moves. */
const powers = { expire: true };
const nodes = ['A', 'B', 'C'];

/** Lists the node of each election timeout among these acts. */
const listTimedOutNodes = (acts) =>
  acts.filter(({ timer }) => timer === 'election').map(({ node }) => node);

/** Runs a cluster until it has a stable leader. The seed varies the time since a heartbeat. */
function electLeader(chapterName, seed) {
  const { node, properties } = chapterNamed(chapterName);
  const run = new Run(node, { nodes, properties, seed });
  run.runFor(1000 + seed);

  const leader = nodes.find((id) => run.stateOf(id).role === 'leader');
  const [follower, other] = nodes.filter((id) => id !== leader);
  return { run, node, leader, follower, other };
}

/** Yields a figure for each scenario that a lesson shows, once per scenario. */
function* listFigures() {
  const seen = new Set();
  for (const { name: lesson } of chapters) {
    const markdown = readPackageFile(lessonFile(lesson));
    // A figure is `<!-- picture: SCENARIO`, or `<!-- picture: CHAPTER/SCENARIO` if it is borrowed.
    for (const [, path] of markdown.matchAll(/^<!-- picture: (\S+)/gm)) {
      const [scenarioName, chapterName = lesson] = path.split('/').reverse();
      const chapter = chapterNamed(chapterName);
      const scenario = chapter.scenarios.find(({ name }) => name === scenarioName);
      if (!seen.has(scenario)) yield createLiveRun(chapter, scenario);
      seen.add(scenario);
    }
  }
}

/**
 * Plays the first `upTo` steps of a figure, and then the reader's timeout. Lists the nodes that
 * time out from then until an election would be over.
 */
function listTimeoutsAfterClick(figure, upTo, timeoutAct) {
  const electionMs = 100;
  // `withLeadUp` inserts the acts that must precede the timeout, each as a move of one step.
  const clicked = withLeadUp({ ...figure, upTo, moves: [timeoutAct] });
  // A number as a move lets the cluster run by itself for that many steps.
  const continued = { ...clicked, moves: [...clicked.moves, 30] };

  const steps = playLiveRun(continued).trace.steps.slice(upTo);
  const timeoutStep = steps[clicked.moves.length - 1];
  const duringElection = steps.filter(({ time }) => time <= timeoutStep.time + electionMs);
  return listTimedOutNodes(duringElection.map(({ act }) => act));
}

test('in every figure, no other node times out for as long as an election takes', (t) => {
  for (const figure of listFigures()) {
    // The reader takes over at the first step that has a caption, and tries each node in turn.
    const { moments, points } = playLiveRun(figure);
    const upTo = points[0].step;
    const possibleMoves = listPossibleMoves(moments[upTo].world, powers);
    const clicks = possibleMoves.filter(({ label }) => label === 'Time out');

    const timedOutPerClick = clicks.map(({ act }) => listTimeoutsAfterClick(figure, upTo, act));

    const onlyClickedNodes = clicks.map((click) => [click.on]);
    t.deepEqual(timedOutPerClick, onlyClickedNodes, figure.scenario.name);
  }
  t.end();
});

test('timing out an isolated node again and again leaves the others alone', (t) => {
  const clickCount = 5;
  for (const chapterName of ['06-partitions', '07-prevote', '09-clients']) {
    for (let seed = 1; seed <= (isNightly ? 10 : 3); seed++) {
      const label = `${chapterName}, seed ${seed}`;
      const { run, leader, follower, other } = electLeader(chapterName, seed);
      run.partition([follower], [leader, other]);
      const stepsBefore = run.steps;

      for (let click = 0; click < clickCount; click++) makeMove(run, powers, `expire ${follower}`);
      const duringClicks = listTimedOutNodes(run.acts.slice(stepsBefore));
      run.runFor(1000);
      const untilEnd = listTimedOutNodes(run.acts.slice(stepsBefore));

      t.deepEqual(duringClicks, Array(clickCount).fill(follower), label);
      t.notOk(untilEnd.includes(other), `${label}: the other follower never times out`);
      t.equal(run.stateOf(leader).role, 'leader', label);
    }
  }
  t.end();
});

test('after a crash of the leader, the node that the reader times out takes over', (t) => {
  for (const chapterName of ['01-roles', '03-voting', '07-prevote', '11-membership']) {
    const failingSeeds = [];

    // The seeds cover the 50 ms between two heartbeats.
    for (let seed = 0; seed < 50; seed += isNightly ? 1 : 4) {
      const { run, leader, follower } = electLeader(chapterName, seed);
      run.crash(leader);
      run.deliverAll();
      makeMove(run, powers, `expire ${follower}`);
      run.runFor(400);
      if (run.stateOf(follower).role !== 'leader') failingSeeds.push(seed);
    }

    t.deepEqual(failingSeeds, [], chapterName);
  }
  t.end();
});

test("a leader's lease ends before the follower that backs it is timed out", (t) => {
  for (const chapterName of ['09-clients', '11-membership']) {
    for (let seed = 1; seed <= (isNightly ? 20 : 6); seed++) {
      const label = `${chapterName}, seed ${seed}`;
      const { run, node, leader, follower, other } = electLeader(chapterName, seed);

      // For a while, only `follower` renews the lease. Then the leader is cut off from both.
      run.cut(leader, other);
      run.runFor(400);
      run.partition([leader], [follower, other]);
      // With half of the seeds, the follower restarts. It then can't tell when it last heard from a
      // leader, so it must still wait for the lease to end.
      if (seed % 2 === 0) {
        run.crash(follower);
        run.restart(follower);
      }
      t.ok(holdsLease(node, run.stateOf(leader)), `${label}: the lease is still valid`);

      makeMove(run, powers, `expire ${follower}`);
      run.settle(follower, other);
      t.equal(run.stateOf(follower).role, 'leader', label);

      const leaseRead = { client: 'Ann', sequence: 1, command: 'x?', read: 'lease' };
      const { effects } = run.request(leader, leaseRead);
      const isAnswered = effects.some(({ applied }) => applied);
      t.notOk(isAnswered, `${label}: the old leader answers no lease read`);
      t.equal(run.violation, undefined, label);
    }
  }
  t.end();
});

/** Plays a live run, and lists each step's act with the changes that it caused. */
const listActsAndChanges = (live) =>
  playLiveRun(live).trace.steps.map(({ act, changed }) => [act, changed]);

test('a figure with an expire move replays the same from its link and from its trace', (t) => {
  for (const chapterName of ['01-roles', '09-clients']) {
    // At the end of the chapter's first scenario, the reader times out C, and watches 20 steps.
    const chapter = chapterNamed(chapterName);
    const figure = createLiveRun(chapter, chapter.scenarios[0]);
    const { world } = playLiveRun(figure).moments.at(-1);
    const { act } = listPossibleMoves(world, powers).find((move) => move.name === 'expire C');
    const clicked = withLeadUp({ ...figure, moves: [act] });
    const live = { ...clicked, moves: [...clicked.moves, 20] };

    const link = formatRunAddress({ live, step: 0 });
    const fromLink = openRunLink(link, chapter).shared.live;
    const traceText = formatTrace(playLiveRun(live).trace, 'mine');
    const fromTrace = parseLiveRun(traceText, 'mine', chapters);

    const expected = listActsAndChanges(live);
    t.deepEqual(listActsAndChanges(fromLink), expected, `${chapterName}: the link`);
    t.deepEqual(
      [fromTrace.own, listActsAndChanges(fromTrace)],
      [undefined, expected],
      `${chapterName}: the trace is not taken for a reader's own node, and has the same steps`,
    );
  }
  t.end();
});

test('the playground offers expire rather than timeout, but its links replay both', (t) => {
  const options = { chapter: chapterNamed('09-clients'), size: 5, without: [] };
  const simulation = new Simulation(playground.buildSimulationSetup(options));

  for (const { name, isOffered } of [
    { name: 'expire B', isOffered: true },
    { name: 'expire C', isOffered: true },
    { name: 'timeout D', isOffered: false },
  ]) {
    simulation.advance(500);
    const offeredNames = simulation.moves.map((move) => move.name);
    t.equal(offeredNames.includes(name), isOffered, name);
    simulation.make(name);
  }
  t.equal(simulation.readerMoves.length, 3, 'all three moves were made');

  const link = playground.formatPlaygroundAddress(options, simulation);
  const { shared } = playground.openPlaygroundLink(link);

  t.deepEqual(shared.simulation.run.acts, simulation.run.acts);
  t.end();
});
