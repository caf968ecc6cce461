// Chooses a value for each of several factors, run after run, so that the first few runs have every pair of values (pairwise
// testing). By chance alone, that would take several times as many runs.

import { randomFrom } from '../../cluster/random.ts';

/** The values that each factor can have. */
type Factors<Choice> = { readonly [Name in keyof Choice]: readonly Choice[Name][] };

/**
 * The search is greedy: of this many random choices, it takes the one with the most new pairs. More would hardly save a run,
 * and would slow the start of every command.
 */
const candidatesPerChoice = 60;

export class PairwiseCombinations<Choice extends object> {
  /** The covering array: choices for the first seeds, which together have every pair of values of two factors. */
  readonly covering: readonly Choice[];
  private readonly factors: readonly (readonly [string, readonly unknown[]])[];

  constructor(factors: Factors<Choice>) {
    this.factors = Object.entries<readonly unknown[]>(factors);
    const sizes = this.factors.map(([, values]) => values.length);
    const allPairs = sizes.reduce(
      (sum, size, i) => sum + size * sizes.slice(i + 1).reduce((one, other) => one + other, 0),
      0,
    );
    const covered = new Set<number>();
    const covering: Choice[] = [];
    for (let seed = 0; covered.size < allPairs; seed += candidatesPerChoice) {
      const drawn = Array.from({ length: candidatesPerChoice }, (_, i) => this.draw(seed + i));
      const gains = drawn.map(
        (indexes) => pairsIn(indexes).filter((pair) => !covered.has(pair)).length,
      );
      const best = drawn[gains.indexOf(Math.max(...gains))] ?? [];
      for (const pair of pairsIn(best)) covered.add(pair);
      covering.push(this.choiceOf(best));
    }
    this.covering = covering;
  }

  /** The choice for a seed: a row of the covering array, or a random choice for a seed beyond it. */
  of(seed: number): Choice {
    return this.covering[seed] ?? this.choiceOf(this.draw(seed));
  }

  /** For each factor, the index of a random value. */
  private draw(seed: number): number[] {
    // Scrambles the seed, because the generator begins with similar numbers for similar seeds.
    const random = randomFrom(Math.imul(seed + 1, 0x9e3779b1));
    return this.factors.map(([, values]) => random.between(0, values.length - 1));
  }

  private choiceOf(indexes: readonly number[]): Choice {
    const entries = this.factors.map(([name, values], i) => [name, values[indexes[i] ?? 0]]);
    return Object.fromEntries(entries) as Choice;
  }
}

/** Encodes each pair of values as one number of four bytes: factor, value index, other factor, other value index. */
function pairsIn(indexes: readonly number[]): number[] {
  const values = indexes.map((index, factor) => (factor << 8) | index);
  const pairs: number[] = [];
  for (const one of values) {
    for (const other of values) if (one < other) pairs.push((one << 16) | other);
  }
  return pairs;
}
