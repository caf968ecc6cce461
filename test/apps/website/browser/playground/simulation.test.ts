// The playground's `Simulation` is a cluster that runs by itself, with a client that keeps writing.
// `make()` performs a reader's "move", such as `crash A`. A "step" is a move, or one thing that
// happens by itself. `at(step)` advances the simulation, or returns a new one if it must rewind.
// An "address" is the part of a shared link after `#`, from which the run is replayed.

import test from 'tape';
import { chapter } from '../../../../../chapters/08-persistence/teaching/chapter.ts';
import { chapters } from '../../../../../chapters/chapters.ts';
import { randomFrom } from '../../../../../lib/cluster/random.ts';
import { worldOf } from '../../../../../lib/cluster/world.ts';
import { renderSceneSvg } from '../../../../../lib/presentation/picture/svg-file.ts';
import { Simulation } from '../../../../../apps/website/browser/playground/simulation.ts';
import {
  formatPlaygroundAddress,
  formatSavedRun,
  openSavedRun,
  playgroundLimits,
  openPlaygroundLink,
  buildSimulationSetup,
} from '../../../../../apps/website/browser/playground/address.ts';
import { longTest } from '../../../../tiers.ts';

/** Five nodes with the rules of chapter 8, none of which is switched off. */
const defaultOptions = { chapter, size: 5, without: [] };

const startSimulation = (options = defaultOptions) => new Simulation(buildSimulationSetup(options));

/** The cluster's whole state as JSON, for comparisons. */
const serializeCluster = ({ run }) =>
  JSON.stringify(worldOf(run.cluster), (_, value) => (value instanceof Set ? [...value] : value));

/** Returns a simulation in which a reader has made random moves at random times. */
function playRandomMoves(options, { seed, moveCount }) {
  const simulation = startSimulation(options);
  const random = randomFrom(seed);
  // The pauses include fractions of a millisecond, as the times between a browser's frames do.
  for (let count = 0; count < moveCount; count++) {
    simulation.advance(random.between(0, 1200) / 7);
    simulation.make(random.pick(simulation.moves).name);
  }
  simulation.advance(33.3);
  return simulation;
}

/** Shares a simulation with the default options, and returns the one that its link opens. */
function shareAndOpen(simulation) {
  const address = formatPlaygroundAddress(defaultOptions, simulation);
  return openPlaygroundLink(address).shared.simulation;
}

longTest('a second has the same result in 4,000 frames as in one', (t) => {
  const smooth = startSimulation();
  const jerky = startSimulation();

  for (let frame = 0; frame < 4000; frame++) smooth.advance(0.25);
  jerky.advance(1000);

  t.ok(jerky.writes > 2, 'the client writes');
  t.equal(serializeCluster(smooth), serializeCluster(jerky));
  t.end();
});

longTest('an address opens the same state, in every chapter and after random moves', (t) => {
  for (const [seed, chapter] of chapters.entries()) {
    // The clusters have 3 to 7 nodes, and every second one lacks its chapter's last rule.
    const without = seed % 2 === 1 ? [{ rule: chapter.node.rules.at(-1).name }] : [];
    const options = { chapter, size: 3 + (seed % 5), without };
    const simulation = playRandomMoves(options, { seed, moveCount: 12 });

    const { shared, warning } = openPlaygroundLink(formatPlaygroundAddress(options, simulation));

    t.deepEqual(
      [warning, shared.options.without],
      [undefined, without],
      'there is no warning, and the same rules are off',
    );
    t.equal(serializeCluster(shared.simulation), serializeCluster(simulation), chapter.name);
  }
  t.end();
});

longTest('after rewinds and new moves, the picture is the same as in a fresh replay', (t) => {
  const replayFromScratch = ({ readerMoves, steps }) =>
    new Simulation(buildSimulationSetup(defaultOptions), readerMoves).at(steps);
  const draw = ({ scene, notice }) => renderSceneSvg(scene, notice) + scene.moment.step;
  // A rewind uses checkpoints from every 100th step, and a new move must discard the later ones.
  // So these steps are on, next to, and between checkpoints.
  const moves = [
    { step: 200, move: 'crash A' },
    { step: 330, move: 'cut B' },
    { step: 99, move: 'crash C' },
  ];
  const stepsToCompare = [620, 400, 301, 599];

  let simulation = startSimulation().at(450);
  for (const { step, move } of moves) {
    simulation = simulation.at(step);
    simulation.make(move);

    for (const comparedStep of stepsToCompare) {
      simulation = simulation.at(comparedStep);
      const fresh = replayFromScratch(simulation);
      t.ok(draw(simulation) === draw(fresh), `step ${comparedStep} after ${move}`);
    }
  }
  t.end();
});

test('a rewound run repeats its moves, until the reader makes another', (t) => {
  // The reader crashes A after step 80, and watches until step 120.
  let simulation = startSimulation().at(60);
  const stateAt60 = serializeCluster(simulation);
  simulation = simulation.at(80);
  simulation.make('crash A');
  simulation = simulation.at(120);
  const stateAt120 = serializeCluster(simulation);

  simulation = simulation.at(60);
  t.deepEqual(
    [serializeCluster(simulation), simulation.lastStep],
    [stateAt60, 120],
    'a rewind restores the state, and remembers how far the run went',
  );

  simulation = simulation.at(120);
  t.equal(serializeCluster(simulation), stateAt120, 'A crashes again');

  simulation = simulation.at(60);
  simulation.make('crash B');
  t.equal(simulation.lastStep, 61, 'the new move is the last step');

  simulation = simulation.at(120);
  t.deepEqual([...worldOf(simulation.run.cluster).down], ['B'], 'A no longer crashes');
  t.end();
});

test('a network link is cut and mended in one direction, and the others stay as they are', (t) => {
  const simulation = startSimulation({ ...defaultOptions, size: 3 });
  // `A>B` is the link from A to B.
  const listCutLinks = () => [...worldOf(simulation.run.cluster).cut].sort();

  for (const move of ['cut A B', 'cut B C', 'mend B C']) simulation.make(move);
  t.deepEqual([listCutLinks(), simulation.steps], [['A>B'], 3], 'one cut is left after 3 steps');

  simulation.make('cut C');
  t.deepEqual(listCutLinks(), ['A>B', 'A>C', 'B>C', 'C>A', 'C>B']);

  // The same move again reconnects C.
  simulation.make('cut C');
  t.deepEqual(listCutLinks(), ['A>B']);

  simulation.make('heal');
  t.deepEqual(listCutLinks(), []);
  t.end();
});

test('an address that is cut off anywhere, or has an impossible field, is called damaged', (t) => {
  const simulation = playRandomMoves(defaultOptions, { seed: 1, moveCount: 3 });
  const address = formatPlaygroundAddress(defaultOptions, simulation);
  // An address without the whole word `chapter` is not about the playground at all.
  const cutOff = [];
  for (let end = 'chapter'.length; end < address.length; end++) cutOff.push(address.slice(0, end));
  // A move is written as step.time.name.
  const impossibleFields = [
    'nodes=99',
    'chapter=x',
    'step=-1',
    'time=0', // The clock is past this at the address's step.
    'without=[7]', // 7 is not a rule.
    'without=[',
    'moves=0.130.restart+A', // A has not crashed.
    'moves=x',
    'moves=2.200.crash+A_1.200.crash+B', // The steps are out of order.
  ];
  // If a field occurs twice, the first one counts.
  const changed = impossibleFields.map((field) => `${field}&${address}`);

  const notCalledDamaged = [...cutOff, ...changed].filter(
    (each) => !/incomplete or damaged/.test(openPlaygroundLink(each).warning),
  );

  t.deepEqual(notCalledDamaged, []);
  t.end();
});

test('an empty address, or an anchor such as #main, opens no run and gets no warning', (t) => {
  t.deepEqual([openPlaygroundLink(''), openPlaygroundLink('main')], [{}, {}]);
  t.end();
});

longTest('an address with too many steps or moves is refused', (t) => {
  const address = formatPlaygroundAddress(defaultOptions, startSimulation());
  const hugeFields = ['step=99999999999999', `moves=${'0.130.crash+A_'.repeat(100_000)}`];

  for (const field of hugeFields) {
    // If a field occurs twice, the first one counts.
    const { warning } = openPlaygroundLink(`${field}&${address}`);

    t.match(warning, /more than the playground can replay/);
  }
  t.end();
});

longTest('a run that has reached the limit on steps, moves, or messages can be shared', (t) => {
  const mostSteps = startSimulation().at(Infinity);
  const mostMoves = startSimulation();
  while (!mostMoves.isFull) mostMoves.make(mostMoves.steps % 2 === 1 ? 'restart A' : 'crash A');
  // Each timeout sends messages, and none of them is delivered.
  const mostMessages = startSimulation();
  while (!mostMessages.isFull) mostMessages.make('timeout A');

  t.deepEqual([mostSteps.steps, mostMoves.steps], [playgroundLimits.steps, playgroundLimits.moves]);
  t.ok(mostMessages.steps < playgroundLimits.moves, 'the limit on messages is reached first');
  for (const simulation of [mostSteps, mostMoves, mostMessages]) {
    const opened = shareAndOpen(simulation);
    t.equal(serializeCluster(opened), serializeCluster(simulation));
  }
  t.end();
});

test('an address from the first version of the format opens what it showed then', (t) => {
  const address =
    'chapter=08-persistence&nodes=5&moves=0.130.cut+A+B_90.474.crash+C&step=200&time=882&rules=3';

  const { simulation } = openPlaygroundLink(address).shared;

  // Such links have been shared, so the expected states must not change. C lags, as it has crashed.
  const states = Object.values(worldOf(simulation.run.cluster).states);
  t.deepEqual(
    states.map(({ role, currentTerm, commitIndex }) => `${role} ${currentTerm} ${commitIndex}`),
    ['follower 1 6', 'follower 1 6', 'follower 1 3', 'leader 1 6', 'follower 1 6'],
  );
  t.end();
});

/** The writes that the client and the reader have sent, in order. */
const listWrites = ({ run }) => run.acts.flatMap(({ command }) => command ?? []);

test("the reader's writes differ from the client's and from each other, also when shared", (t) => {
  const simulation = startSimulation();
  while (simulation.writes === 0) simulation.step();

  for (let count = 0; count < 2; count++) {
    const write = simulation.moves.find(({ act }) => act.type === 'request');
    simulation.make(write.name);
  }
  const opened = shareAndOpen(simulation);

  // The client writes to x, starting with 2. The reader writes to y.
  t.deepEqual(listWrites(simulation), ['x=2', 'y=1', 'y=2']);
  t.deepEqual(listWrites(opened), listWrites(simulation));
  t.end();
});

test('an address from version 0.11.0, in which the reader writes to x, plays as it did', (t) => {
  // The only move is `ask A x=2`.
  const address =
    'chapter=08-persistence&nodes=5&moves=25.257.ask+A+x%3D2&step=68&time=407&rules=7';

  const { simulation } = openPlaygroundLink(address).shared;

  // The first and the last write are the client's.
  t.deepEqual(listWrites(simulation), ['x=2', 'x=2', 'x=3']);
  t.end();
});

test('a link, and a rewind past a checkpoint, have the caption that the reader saw', (t) => {
  const simulation = playRandomMoves(defaultOptions, { seed: 1, moveCount: 6 });
  const { steps, caption } = simulation;
  const linked = openPlaygroundLink(formatPlaygroundAddress(defaultOptions, simulation)).shared;

  simulation.advance(100);
  const rewound = simulation.at(steps);

  t.ok(steps > 100, 'the first checkpoint after the start is at step 100');
  t.notEqual(caption.says, '');
  t.deepEqual([linked.simulation.caption.says, rewound.caption.says], [caption.says, caption.says]);
  t.end();
});

test('a run that is saved after a rewind opens at that step, and keeps its later moves', (t) => {
  const simulation = playRandomMoves(defaultOptions, { seed: 2, moveCount: 3 });

  const opened = openSavedRun(formatSavedRun(defaultOptions, simulation.at(1))).shared.simulation;

  t.deepEqual([opened.steps, opened.lastStep], [1, simulation.steps]);
  t.deepEqual(opened.at(opened.lastStep).run.acts, simulation.run.acts);
  t.end();
});

test('Paxos needs a request until a node gets a write, and draws no client that waits', (t) => {
  const paxos = chapters.find(({ name }) => name === '12-paxos');
  const simulation = startSimulation({ chapter: paxos, size: 3, without: [] });
  simulation.advance(500);
  t.ok(simulation.needsRequest);

  simulation.make('ask A y=1');
  simulation.advance(500);

  t.notOk(simulation.needsRequest);
  t.equal(simulation.run.stateOf('A').chosen, 'y=1');
  t.notOk(simulation.scene.features.clients);
  t.end();
});

test('Raft needs no request from the reader, and draws its client', (t) => {
  const { needsRequest, scene } = startSimulation();

  t.deepEqual([needsRequest, scene.features.clients], [false, true]);
  t.end();
});
