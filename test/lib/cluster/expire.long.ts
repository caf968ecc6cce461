// "Time out" times out one node alone, keeps leases safe, and survives links and traces.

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
import { readPackageFile } from '../../../lib/root.ts';
import { holdsLease } from '../../../lib/presentation/moment/leases.ts';
import { formatTrace } from '../../../lib/trace/format.ts';

const powers = { expire: true };
const nodes = ['A', 'B', 'C'];
const chapterNamed = (name) => chapters.find((each) => each.name === name);
const timedOut = (acts) => acts.filter(({ timer }) => timer === 'election').map(({ node }) => node);

/** A cluster with a settled leader, at a point between two heartbeats that depends on the seed. */
function settled(name, seed) {
  const { node, properties } = chapterNamed(name);
  const run = new Run(node, { nodes, properties, seed });
  run.runFor(1000 + seed);
  const leader = nodes.find((id) => run.stateOf(id).role === 'leader');
  const [follower, other] = nodes.filter((id) => id !== leader);
  return { run, node, leader, follower, other };
}

function* figures() {
  const seen = new Set();
  for (const { name: lesson } of chapters) {
    for (const [, path] of readPackageFile(lessonFile(lesson)).matchAll(/^<!-- picture: (\S+)/gm)) {
      const [name, folder = lesson] = path.split('/').reverse();
      const chapter = chapterNamed(folder);
      const scenario = chapter.scenarios.find((each) => each.name === name);
      if (!seen.has(scenario)) yield createLiveRun(chapter, scenario);
      seen.add(scenario);
    }
  }
}

test('in every figure, no other node times out for as long as an election takes', (t) => {
  for (const figure of figures()) {
    const { moments, points } = playLiveRun(figure);
    const upTo = points[0].step;
    const moves = listPossibleMoves(moments[upTo].world, powers).filter(
      ({ label }) => label === 'Time out',
    );
    const found = moves.map(({ act }) => {
      const live = withLeadUp({ ...figure, upTo, moves: [act] });
      const steps = playLiveRun({ ...live, moves: [...live.moves, 30] }).trace.steps.slice(upTo);
      const endMs = steps[live.moves.length - 1].time + 100;
      return timedOut(steps.filter(({ time }) => time <= endMs).map((step) => step.act));
    });
    t.deepEqual(
      found,
      moves.map(({ on }) => [on]),
      figure.scenario.name,
    );
  }
  t.end();
});

test('timing out an isolated node again and again leaves the others alone', (t) => {
  for (const name of ['06-partitions', '07-prevote', '09-clients']) {
    for (let seed = 1; seed <= 10; seed++) {
      const { run, leader, follower, other } = settled(name, seed);
      run.partition([follower], [leader, other]);
      const { steps } = run;
      for (let count = 0; count < 5; count++) makeMove(run, powers, `expire ${follower}`);
      t.deepEqual(timedOut(run.acts.slice(steps)), Array(5).fill(follower));
      run.runFor(1000);
      t.notOk(timedOut(run.acts.slice(steps)).includes(other));
      t.equal(run.stateOf(leader).role, 'leader');
    }
  }
  t.end();
});

test('after a crash of the leader, the node that the reader times out takes over', (t) => {
  for (const name of ['01-roles', '03-voting', '07-prevote', '11-membership']) {
    const losing = Array.from({ length: 50 }, (_, seed) => seed).filter((seed) => {
      const { run, leader, follower } = settled(name, seed);
      run.crash(leader);
      run.deliverAll();
      makeMove(run, powers, `expire ${follower}`);
      run.runFor(400);
      return run.stateOf(follower).role !== 'leader';
    });
    t.deepEqual(losing, [], name);
  }
  t.end();
});

test('a lease is over before the node that it rests on times out, also after a restart', (t) => {
  for (const name of ['09-clients', '11-membership']) {
    for (let seed = 1; seed <= 20; seed++) {
      const { run, node, leader, follower, other } = settled(name, seed);
      run.cut(leader, other);
      run.runFor(400);
      run.partition([leader], [follower, other]);
      if (seed % 2 === 0) {
        run.crash(follower);
        run.restart(follower);
      }
      t.ok(holdsLease(node, run.stateOf(leader)));
      makeMove(run, powers, `expire ${follower}`);
      run.settle(follower, other);
      t.equal(run.stateOf(follower).role, 'leader');
      const read = { client: 'Ann', sequence: 1, command: 'x?', read: 'lease' } as const;
      t.notOk(run.request(leader, read).effects.some(({ applied }) => applied));
      t.equal(run.violation, undefined);
    }
  }
  t.end();
});

test('a run with the move opens from its link, and from its trace', (t) => {
  const did = (live) => playLiveRun(live).trace.steps.map(({ act, changed }) => [act, changed]);
  for (const name of ['01-roles', '09-clients']) {
    const chapter = chapterNamed(name);
    const figure = createLiveRun(chapter, chapter.scenarios[0]);
    const { world } = playLiveRun(figure).moments.at(-1);
    const { act } = listPossibleMoves(world, powers).find((move) => move.name === 'expire C');
    const moved = withLeadUp({ ...figure, moves: [act] });
    const live = { ...moved, moves: [...moved.moves, 20] };
    t.deepEqual(
      did(openRunLink(formatRunAddress({ live, step: 0 }), chapter).shared.live),
      did(live),
    );
    const opened = parseLiveRun(formatTrace(playLiveRun(live).trace, 'mine'), 'mine', chapters);
    t.deepEqual([opened.own, did(opened)], [undefined, did(live)]);
  }
  t.end();
});

test('the playground offers only expire, and its links replay both moves', (t) => {
  const options = { chapter: chapterNamed('09-clients'), size: 5, without: [] };
  const simulation = new Simulation(playground.buildSimulationSetup(options));
  for (const name of ['expire B', 'expire C', 'timeout D']) {
    simulation.advance(500);
    t.equal(
      simulation.moves.some((move) => move.name === name),
      name !== 'timeout D',
    );
    simulation.make(name);
  }
  t.equal(simulation.readerMoves.length, 3);
  const { shared } = playground.openPlaygroundLink(
    playground.formatPlaygroundAddress(options, simulation),
  );
  t.deepEqual(shared.simulation.run.acts, simulation.run.acts);
  t.end();
});
