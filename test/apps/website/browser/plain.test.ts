// The cluster of the first page, whatever a reader does to it, is told without the words of Raft.

import test from 'tape';
import { persistence } from '../../../../chapters/08-persistence/persistence.ts';
import { pictureOf } from '../../../../lib/picture/picture.ts';
import { Simulation } from '../../../../apps/website/browser/playground/simulation.ts';
import { plainScene, sayPlainly } from '../../../../apps/website/browser/plain.ts';

test('the first page says in plain words who leads, and when too few servers are left', (t) => {
  const simulation = new Simulation({ node: persistence, rules: persistence.rules, size: 5 });
  let drawn = '';
  const captionsFor = (...moves) => {
    for (const move of moves) simulation.make(move);
    const captions = new Set();
    for (let count = 0; count < 120; count++) {
      simulation.advance(7);
      const scene = { ...plainScene(simulation.scene), wayOf: simulation.wayOf };
      drawn += JSON.stringify(pictureOf(scene, 640).shape);
      captions.add(sayPlainly(scene.moment.world));
    }
    return [...captions];
  };
  const [leader] = captionsFor().at(-1);
  const [second, third] = ['A', 'B', 'C'].filter((id) => id !== leader);
  const [lost, found] = captionsFor(`crash ${leader}`);
  t.match(lost, /no leader/);
  t.match(found, /^[A-E] leads. 4 of 5 servers/);
  t.match(captionsFor(`crash ${second}`, `crash ${third}`).join(), /^Too few[^,]*, [^,]*$/);
  t.match(captionsFor(`restart ${leader}`).at(-1), /leads. 3 of 5 servers/);
  t.match(drawn, /would you vote\?/);
  t.doesNotMatch(drawn, /term \d|pre-|no-op|commit|majority|entries/);
  t.end();
});
