// The "family" is a Raft node whose design choices, all of them correct, are drawn from a seed.
// Each seed is one "member", and a "switch" is one design question with its possible choices.
// all-members.long.ts grades the members. These tests check that they are varied enough for that.

import test from 'tape';
import { designOf, features, firstWithFeatures, slownessOf, switches } from './design.ts';

const drawDesigns = (firstSeed: number, count: number) =>
  Array.from({ length: count }, (_, offset) => designOf(firstSeed + offset));

/** Lists the switches with a choice that none of these designs makes. */
function listUncoveredSwitches(designs: readonly object[]) {
  const isChosen = (name, choice) => designs.some((design) => design[name] === choice);
  return Object.entries(switches)
    .filter(([name, choices]) => choices.some((choice) => !isChosen(name, choice)))
    .map(([name]) => name);
}

test('the first 20 members cover every choice that concerns Figure 2 of the paper', (t) => {
  // The switches for features beyond Figure 2 come last, beginning with guardsLeader.
  const names = Object.keys(switches);
  const figure2Switches = names.slice(0, names.indexOf('guardsLeader'));

  const uncovered = listUncoveredSwitches(drawDesigns(0, 20));

  t.deepEqual(
    uncovered.filter((name) => figure2Switches.includes(name)),
    [],
  );
  t.end();
});

test('the first 100 members with features cover every choice', (t) => {
  const designs = drawDesigns(firstWithFeatures, 100);

  t.deepEqual(listUncoveredSwitches(designs), []);
  t.end();
});

test('each feature is missing from some of the first 100 members with features', (t) => {
  const designs = drawDesigns(firstWithFeatures, 100);

  for (const feature of features) {
    t.ok(
      designs.some((design) => !design.features.includes(feature)),
      feature,
    );
  }
  t.end();
});

// A slow member only has to be safe, so too many of them would leave the deadlines untested.
test('some of the first 100 members with features are slow, but fewer than 40', (t) => {
  const designs = drawDesigns(firstWithFeatures, 100);

  const slowCount = designs.filter(slownessOf).length;

  t.ok(slowCount > 0 && slowCount < 40, `${slowCount} are slow`);
  t.end();
});
