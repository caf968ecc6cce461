// The first few choices have every pair of values.

import test from 'tape';
import { PairwiseCombinations } from '../../../../lib/trials/nemesis/pairwise.ts';

const factors = {
  size: [2, 3, 5],
  load: ['a', 'b', 'c', 'd'],
  crash: [true, false],
  loss: [0, 1, 2],
};

test('a few choices cover every pair of values, and later seeds get others', (t) => {
  const combinations = new PairwiseCombinations(factors);
  const covering = combinations.covering.map((_, seed) => combinations.of(seed));
  const values = Object.entries(factors).flatMap(([name, all]) =>
    all.map((value) => ({ name, value })),
  );
  const missing = values.flatMap((one) =>
    values.filter(
      (other) =>
        other.name !== one.name &&
        !covering.some((each) => each[one.name] === one.value && each[other.name] === other.value),
    ),
  );
  t.deepEqual(missing, []);
  t.ok(covering.length <= 15, `${covering.length} of 72`);
  const later = Array.from({ length: 600 }, (_, seed) =>
    JSON.stringify(combinations.of(seed + 20)),
  );
  t.equal(new Set(later).size, 72);
  t.end();
});
