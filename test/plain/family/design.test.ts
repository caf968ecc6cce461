// The seeds of the family of correct nodes cover every choice. all-members.long.ts grades them.

import test from 'tape';
import { designOf, features, firstWithFeatures, slownessOf, switches } from './design.ts';

const designsFrom = (first: number, length: number) =>
  Array.from({ length }, (_, place) => designOf(first + place));

/** The switches of which these members lack a choice. */
const incomplete = (designs: readonly object[]) =>
  Object.entries(switches)
    .filter(([name, choices]) =>
      choices.some(
        (choice: unknown) => !designs.some((design) => Reflect.get(design, name) === choice),
      ),
    )
    .map(([name]) => name);

test('the first twenty members have every choice of Figure 2, and those with features every choice', (t) => {
  const names = Object.keys(switches);
  const ofFigure2 = names.slice(0, names.indexOf('guardsLeader'));
  t.deepEqual(
    incomplete(designsFrom(0, 20)).filter((name) => ofFigure2.includes(name)),
    [],
  );
  t.deepEqual(incomplete(designsFrom(firstWithFeatures, 100)), []);
  t.end();
});

test('of a hundred members with features, some lack each one, and most are not slow', (t) => {
  const designs = designsFrom(firstWithFeatures, 100);
  for (const feature of features)
    t.ok(
      designs.some((design) => !design.features.includes(feature)),
      feature,
    );
  const slow = designs.filter(slownessOf).length;
  t.ok(slow > 0 && slow < 40, `${slow} are slow`);
  t.end();
});
