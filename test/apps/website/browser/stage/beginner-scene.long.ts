// The cluster of the first page, whatever a reader does to it, is told without the words of Raft.

import test from 'tape';
import { persistence } from '../../../../../chapters/08-persistence/persistence.ts';
import { boxesOverlap } from '../../../../../lib/presentation/picture/geometry.ts';
import { drawScenePicture } from '../../../../../lib/presentation/picture/picture.ts';
import { Simulation } from '../../../../../apps/website/browser/playground/simulation.ts';
import {
  buildBeginnerScene,
  describeForBeginner,
} from '../../../../../apps/website/browser/stage/beginner-scene.ts';

test('the first page says in plain words who leads, and when too few servers are left', (t) => {
  const simulation = new Simulation({ node: persistence, rules: persistence.rules, size: 5 });
  let drawn = '';
  const captionsFor = (...moves) => {
    for (const move of moves) simulation.make(move);
    const captions = new Set();
    for (let count = 0; count < 120; count++) {
      simulation.advance(7);
      const scene = { ...buildBeginnerScene(simulation.scene), progressOf: simulation.wayOf };
      drawn += JSON.stringify(drawScenePicture(scene, 640).shape);
      captions.add(describeForBeginner(scene.moment.world));
    }
    return [...captions];
  };
  const [leader] = captionsFor().at(-1);
  const [second, third] = ['A', 'B', 'C'].filter((id) => id !== leader);
  const [lost, found] = captionsFor(`crash ${leader}`);
  t.match(lost, /no leader/);
  t.match(found, /^[A-E] leads. 4 of 5 servers/);
  t.match(
    captionsFor(`crash ${second}`, `crash ${third}`).join(),
    /^You stopped them[^,]*, [^,]*$/,
  );
  t.match(captionsFor(`restart ${leader}`).at(-1), /leads. 3 of 5 servers/);
  t.match(drawn, /would you vote\?/);
  t.doesNotMatch(drawn, /term \d|pre-|no-op|commit|majority|entries/);
  t.end();
});

test('the cluster of the first page is calm: nodes stay, labels cover nothing, and x only goes up', (t) => {
  const { rules } = persistence;
  const simulation = new Simulation({ node: persistence, rules, size: 5, isSimple: true });
  const [places, covered, labels, values] = [new Set(), new Set(), new Set(), []];
  const cracks = ['', 'cut A', 'cut D', 'heal', 'crash B', 'restart B'].map((move) => {
    simulation.make(move);
    let picture;
    for (let count = 0; count < 70; count++) {
      simulation.advance(11);
      const scene = { ...buildBeginnerScene(simulation.scene), progressOf: simulation.wayOf };
      picture = drawScenePicture(scene, count % 2 ? 640 : 358);
      places.add(JSON.stringify(picture.nodes.map(({ at }) => at)));
      const boxes = picture.nodes.flatMap((node) => node.boxes);
      for (const { label, box } of picture.messageGroups.filter((each) => each.label)) {
        if (boxes.some((other) => boxesOverlap(box, other))) covered.add(label);
        boxes.push(box);
        labels.add(label);
      }
      values.push(...scene.moment.exchanges.map(({ command }) => Number(command.slice(2))));
    }
    return JSON.stringify(picture.shape).split('"crack"').length - 1;
  });
  t.equal(places.size, 2, 'one set of places for each width');
  t.deepEqual(cracks, [0, 1, 2, 0, 0, 0]);
  t.deepEqual([...covered], []);
  t.ok(labels.has('x=10'));
  t.ok(values.every((value, place) => value >= (values[place - 1] ?? 1)));
  t.end();
});

test('once the leader has crashed, no server is said to have voted for it', (t) => {
  const simulation = new Simulation({ node: persistence, rules: persistence.rules, size: 5 });
  simulation.advance(840);
  const [leader] = describeForBeginner(simulation.scene.moment.world);
  simulation.make(`crash ${leader}`);
  const votes = new Set();
  for (let count = 0; count < 120; count++) {
    simulation.advance(7);
    const drawn = JSON.stringify(drawScenePicture(buildBeginnerScene(simulation.scene), 640).shape);
    for (const [, node] of drawn.matchAll(/voted for (\w)/g)) votes.add(node);
  }
  t.ok(votes.size > 0 && !votes.has(leader), [...votes].join());
  t.end();
});
