// Pairwise testing: a choice gives each factor a value, and there are too many choices to try all.
// So the first few seeds get choices that together have every pair of values of two factors.

import test from 'tape';
import { PairwiseCombinations } from '../../../../lib/trials/nemesis/pairwise.ts';

const factors = {
  size: [2, 3, 5],
  load: ['a', 'b', 'c', 'd'],
  crash: [true, false],
  loss: [0, 1, 2],
};
const possibleChoices = 3 * 4 * 2 * 3;

test('at most 15 choices cover every pair of values', (t) => {
  const settings = Object.entries(factors).flatMap(([factor, values]) =>
    values.map((value) => ({ factor, value })),
  );
  const pairs = settings.flatMap((one) =>
    settings.filter(({ factor }) => factor !== one.factor).map((other) => [one, other]),
  );

  const combinations = new PairwiseCombinations(factors);
  const firstChoices = combinations.covering.map((_, seed) => combinations.of(seed));

  const isCovered = (pair) =>
    firstChoices.some((choice) => pair.every(({ factor, value }) => choice[factor] === value));
  const missingPairs = pairs.filter((pair) => !isCovered(pair));
  t.deepEqual(missingPairs, []);
  // The pairs of size and load alone take 3 × 4 = 12 choices.
  t.ok(firstChoices.length <= 15, `${firstChoices.length} of ${possibleChoices}`);
  t.end();
});

test('later seeds get every possible choice', (t) => {
  const combinations = new PairwiseCombinations(factors);
  const laterSeeds = Array.from({ length: 600 }, (_, index) => 20 + index);

  const choices = laterSeeds.map((seed) => JSON.stringify(combinations.of(seed)));

  t.equal(new Set(choices).size, possibleChoices);
  t.end();
});
