// A run of the playground can be rewound and shared.

import test from 'tape';
import { chapter } from '../../../../../chapters/08-persistence/teaching/chapter.ts';
import { chapters } from '../../../../../chapters/chapters.ts';
import { randomFrom } from '../../../../../lib/cluster/random.ts';
import { worldOf } from '../../../../../lib/cluster/world.ts';
import { renderSceneSvg } from '../../../../../lib/presentation/picture/svg-file.ts';
import { Simulation } from '../../../../../apps/website/browser/playground/simulation.ts';
import {
  formatPlaygroundAddress,
  playgroundLimits,
  openPlaygroundLink,
  buildSimulationSetup,
} from '../../../../../apps/website/browser/playground/address.ts';
import { longTest } from '../../../../tiers.ts';

const usual = { chapter, size: 5, without: [] };
const start = (options = usual) => new Simulation(buildSimulationSetup(options));
const cutIn = ({ run }) => [...worldOf(run.cluster).cut].sort();
const pictureOf = ({ run }) =>
  JSON.stringify(worldOf(run.cluster), (_, value) => (value instanceof Set ? [...value] : value));

/** A reader makes random moves at random times. */
function played(options, seed, moves = 12) {
  const [simulation, random] = [start(options), randomFrom(seed)];
  for (let count = 0; count < moves; count++) {
    simulation.advance(random.between(0, 1200) / 7);
    simulation.make(random.pick(simulation.moves).name);
  }
  simulation.advance(33.3);
  return simulation;
}

longTest('what happens in the playground does not depend on the frame rate', (t) => {
  const [smooth, jerky] = [start(), start()];
  for (let frame = 0; frame < 4000; frame++) smooth.advance(0.25);
  jerky.advance(1000);
  t.ok(jerky.writes > 2, 'the client writes');
  t.equal(pictureOf(smooth), pictureOf(jerky));
  t.end();
});

longTest('a link opens the same moment, in every chapter and after any moves', (t) => {
  chapters.forEach((chapter, seed) => {
    const without = seed % 2 ? [{ rule: chapter.node.rules.at(-1).name }] : [];
    const options = { chapter, size: 3 + (seed % 5), without };
    const simulation = played(options, seed);
    const { shared, warning } = openPlaygroundLink(formatPlaygroundAddress(options, simulation));
    t.deepEqual([warning, shared.options.without], [undefined, without]);
    t.equal(pictureOf(shared.simulation), pictureOf(simulation), chapter.name);
  });
  t.end();
});

longTest('a rewound run looks as it did, also after a new move has replaced its future', (t) => {
  const fresh = ({ readerMoves: made, steps }) =>
    new Simulation(buildSimulationSetup(usual), made).at(steps);
  const drawn = (simulation) =>
    renderSceneSvg(simulation.scene, simulation.notice) + simulation.scene.moment.step;
  let simulation = start().at(450);
  for (const [step, move] of [
    [200, 'crash A'],
    [330, 'cut B'],
    [99, 'crash C'],
  ] as const) {
    simulation = simulation.at(step);
    simulation.make(move);
    for (const to of [620, 400, 301, 599]) {
      simulation = simulation.at(to);
      t.ok(drawn(simulation) === drawn(fresh(simulation)), `step ${to} after ${move}`);
    }
  }
  t.end();
});

test('a rewound run repeats its moves, until the reader makes another', (t) => {
  let simulation = start().at(60);
  const before = pictureOf(simulation);
  simulation = simulation.at(80);
  simulation.make('crash A');
  const after = pictureOf(simulation.at(120));
  simulation = simulation.at(60);
  t.deepEqual([pictureOf(simulation), simulation.lastStep], [before, 120]);
  t.equal(pictureOf(simulation.at(120)), after);
  simulation = simulation.at(60);
  simulation.make('crash B');
  t.equal(simulation.lastStep, 61);
  t.deepEqual([...worldOf(simulation.at(120).run.cluster).down], ['B']);
  t.end();
});

test('a link is cut and mended in one direction, and other links stay as they are', (t) => {
  const simulation = start({ ...usual, size: 3 });
  for (const move of ['cut A B', 'cut B C', 'mend B C']) simulation.make(move);
  t.deepEqual([cutIn(simulation), simulation.steps], [['A>B'], 3]);
  simulation.make('cut C');
  t.deepEqual(cutIn(simulation), ['A>B', 'A>C', 'B>C', 'C>A', 'C>B']);
  simulation.make('cut C');
  t.deepEqual(cutIn(simulation), ['A>B']);
  simulation.make('heal');
  t.deepEqual(cutIn(simulation), []);
  t.end();
});

test('a link that was cut off anywhere, or changed to nonsense, is called damaged', (t) => {
  const address = formatPlaygroundAddress(usual, played(usual, 1, 3));
  const cutOff = [...address].map((_, end) => address.slice(0, end)).slice('chapter'.length);
  const changed = ['nodes=99', 'chapter=x', 'step=-1', 'time=0', 'without=[7]', 'without=[']
    .concat('moves=0.130.restart+A', 'moves=x', 'moves=2.200.crash+A_1.200.crash+B')
    .map((field) => `${field}&${address}`);
  const accepted = [...cutOff, ...changed].filter(
    (each) => !/damaged/.test(openPlaygroundLink(each).warning),
  );
  t.deepEqual(accepted, []);
  t.deepEqual([openPlaygroundLink(''), openPlaygroundLink('main')], [{}, {}]);
  t.end();
});

longTest('a link to a huge run is refused, and the biggest runs of the playground open', (t) => {
  const address = formatPlaygroundAddress(usual, start());
  for (const field of ['step=99999999999999', `moves=${'0.130.crash+A_'.repeat(100_000)}`])
    t.match(
      openPlaygroundLink(`${field}&${address}`).warning,
      /more than the playground can replay/,
    );
  const [long, busy, flooded] = [start().at(Infinity), start(), start()];
  while (!busy.isFull) busy.make(busy.steps % 2 ? 'restart A' : 'crash A');
  while (!flooded.isFull) flooded.make('timeout A');
  t.deepEqual([long.steps, busy.steps], [playgroundLimits.steps, playgroundLimits.moves]);
  t.ok(flooded.steps < playgroundLimits.moves);
  for (const simulation of [long, busy, flooded])
    t.equal(
      pictureOf(openPlaygroundLink(formatPlaygroundAddress(usual, simulation)).shared.simulation),
      pictureOf(simulation),
    );
  t.end();
});

test('a link from the first version of the format opens what it showed then', (t) => {
  const { simulation } = openPlaygroundLink(
    'chapter=08-persistence&nodes=5&moves=0.130.cut+A+B_90.474.crash+C&step=200&time=882&rules=3',
  ).shared;
  const states = Object.values(worldOf(simulation.run.cluster).states);
  t.deepEqual(
    states.map(({ role, currentTerm, commitIndex }) => `${role} ${currentTerm} ${commitIndex}`),
    ['follower 1 6', 'follower 1 6', 'follower 1 3', 'leader 1 6', 'follower 1 6'],
  );
  t.end();
});

const commandsIn = ({ run }) => run.acts.flatMap(({ command }) => command ?? []);

test("a reader's writes differ from the client's, and from each other", (t) => {
  const simulation = start();
  while (simulation.writes === 0) simulation.step();
  const write = () =>
    simulation.make(simulation.moves.find(({ act }) => act.type === 'request').name);
  write();
  write();
  t.deepEqual(commandsIn(simulation), ['x=2', 'y=1', 'y=2']);
  t.deepEqual(
    commandsIn(openPlaygroundLink(formatPlaygroundAddress(usual, simulation)).shared.simulation),
    commandsIn(simulation),
  );
  t.end();
});

test('a link from 0.11.0, in which the reader writes to x, plays as it did', (t) => {
  const link = 'chapter=08-persistence&nodes=5&moves=25.257.ask+A+x%3D2&step=68&time=407&rules=7';
  t.deepEqual(commandsIn(openPlaygroundLink(link).shared.simulation), ['x=2', 'x=2', 'x=3']);
  t.end();
});
