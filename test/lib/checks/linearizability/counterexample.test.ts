// If a history of clients' operations is not linearizable, the checker shrinks it to a minimal
// `part` whose operations contradict each other, and gives a `reason`. These tests check both.
// `K2 x? from 3 to 4 told 1` means that client K2 asks for x at time 3, and is told 1 at time 4.
// Without `to`, no answer comes. `K2 #1` names the first operation of K2.

import test from 'tape';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import type { Operation } from '../../../../lib/checks/operation.ts';
import { historyKeyOf, operationIdOf, asPending } from '../../../../lib/checks/operation.ts';
import type { MinimalCounterexample } from '../../../../lib/checks/linearizability/counterexample.ts';
import { isContradictory } from '../../../../lib/checks/linearizability/counterexample.ts';
import { randomHistory } from './random-history.ts';
import { findLinearization } from '../../../../lib/checks/linearizability/search.ts';
import { explains, isOrderOf } from './brute-force.ts';
import { contradictionIn, historyOf } from './histories.ts';
import { longTest } from '../../../tiers.ts';

function findContradiction(...lines: readonly string[]): MinimalCounterexample {
  const found = contradictionIn(historyOf(...lines));
  if (!found) throw new Error('expected a contradiction');
  return found;
}

const namesOf = (operations: readonly Operation[]) => operations.map(operationIdOf).join(', ');

test('a stale read is reported with the write that it missed, and without unrelated operations', (t) => {
  const found = findContradiction(
    'K3 y=1 from 1 to 2',
    'K1 x=1 from 1 to 4',
    'K3 x? from 3 to 20 told 2',
    'K1 x=2 from 5 to 8',
    'K2 x? from 10 to 12 told 1',
    'K1 x=3 from 14 to 16',
  );

  t.equal(namesOf(found.part), 'K1 #2, K2 #1', 'the write x=2, and the read of 1');
  t.equal(namesOf(found.context), 'K1 #1', 'the context shows where the 1 came from');
  t.equal(operationIdOf(found.unexplained), 'K2 #1');
  t.equal(found.key, 'x');
  t.equal(found.at, 12, 'the time of the stale answer');
  t.equal(
    found.reason,
    'K2 read x = 1 (request 1), although K1 was told that x=2 is done (request 2) before K2 asked.',
  );
  t.end();
});

test('a read that shows an append twice is reported with that append', (t) => {
  const found = findContradiction(
    'K1 x+=a from 1 to 2 told a',
    'K2 x+=b from 3',
    'K1 x? from 5 to 9 told abb',
  );

  t.equal(namesOf(found.part), 'K2 #1, K1 #2');
  t.equal(
    found.reason,
    'K1 read x = abb (request 2), although x+=b (K2 #1) can take effect only once.',
  );
  t.end();
});

test('a read of a value that nobody wrote is reported alone', (t) => {
  const found = findContradiction('K1 x=1 from 1 to 2', 'K2 x? from 3 to 4 told 7');

  t.equal(namesOf(found.part), 'K2 #1');
  t.equal(
    found.reason,
    'K2 read x = 7 (request 1), and no order of the commands on x gives that result.',
  );
  t.end();
});

test('two reads that go back in time contradict each other', (t) => {
  const found = findContradiction(
    'K1 x=1 from 1 to 20',
    'K2 x? from 3 to 5 told 1',
    'K3 x? from 6 to 8 told none',
  );

  t.equal(namesOf(found.part), 'K2 #1, K3 #1');
  t.equal(
    found.reason,
    'K3 read that x has no value (request 1), although K2 read x = 1 (request 1) before K3 asked.',
  );
  t.equal(found.part.length + found.context.length, 3, 'the write is the context');
  t.equal(found.context[0]?.answered, undefined, 'the write had no answer yet at time 8');
  t.end();
});

test('if both operations are from one client, the reason says "before asking again"', (t) => {
  const found = findContradiction('K1 x=1 from 1 to 2', 'K1 x? from 3 to 4 told none');

  t.equal(
    found.reason,
    'K1 read that x has no value (request 2), although K1 was told that x=1 is done (request 1) before asking again.',
  );
  t.end();
});

test('of several stale reads, only the first is reported', (t) => {
  const found = findContradiction(
    'K1 x=1 from 1 to 2',
    'K2 x? from 3 to 4 told none',
    'K2 x? from 5 to 6 told none',
    'K2 x? from 7 to 8 told none',
  );

  t.equal(found.at, 4);
  t.equal(namesOf(found.part), 'K1 #1, K2 #1');
  t.end();
});

longTest(
  'in random histories, the part contradicts itself, and needs each of its operations',
  (t) => {
    // `unknown` is the chance that no answer comes, and `broken` that the store makes a mistake.
    const settings = { clients: 3, keys: 2, operations: 12, values: 2, unknown: 0.1, broken: 0.2 };
    const wrongSeeds: number[] = [];
    const partSizes = new Set<number>();
    let partCount = 0;

    for (let seed = 1; seed <= 300; seed++) {
      const history = randomHistory(randomFrom(seed), settings);
      const found = contradictionIn(history);
      if (!found) continue;

      partCount += 1;
      partSizes.add(found.part.length);
      if (!isMinimalContradiction(history, found)) wrongSeeds.push(seed);
    }

    t.deepEqual(
      wrongSeeds,
      [],
      'no seed with a part that is too large, or that does not contradict',
    );
    // The sample must be large and varied enough to mean something.
    t.ok(partCount > 100, `${partCount} parts`);
    t.ok(partSizes.size > 2, `of ${[...partSizes].sort().join(', ')} operations`);
    t.end();
  },
);

/**
 * Whether the part has no linearization, but has one as soon as any operation is left out. The
 * operations outside of the part are "free": they may take effect, but their results don't count.
 */
function isMinimalContradiction(
  history: readonly Operation[],
  { part, at, key }: MinimalCounterexample,
): boolean {
  const idsInPart = part.map(operationIdOf);
  const free = history.filter(
    (operation) =>
      historyKeyOf(operation.command) === key &&
      operation.invoked <= at &&
      !idsInPart.includes(operationIdOf(operation)),
  );

  const isLinearizableWithout = (omitted: Operation) => {
    const rest = part.filter((each) => each !== omitted);
    const order = findLinearization(rest, [omitted, ...free]) ?? [];

    // Don't trust the search: verify its order with the helpers of the brute-force checker.
    const orderOfRest = order.filter((each) => rest.includes(each));
    const withoutFreeResults = order.map((each) => (rest.includes(each) ? each : asPending(each)));
    return isOrderOf(orderOfRest, rest) && explains(withoutFreeResults);
  };

  return isContradictory(part, free) && part.every(isLinearizableWithout);
}
