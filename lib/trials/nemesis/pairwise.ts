// Chooses a value for each of several factors, run after run, so that the first few runs have every pair of values (pairwise
// testing). By chance alone, that would take several times as many runs.

import { randomFrom } from '../../cluster/random.ts';

/** The values that each factor can have. */
export type Factors<Choice> = { readonly [Name in keyof Choice]: readonly Choice[Name][] };

/** Each choice is the best of this many. More hardly save a run, and every command would wait for them. */
const candidates = 60;

export class Combinations<Choice extends object> {
  /** The first choices. Together, they have every pair of values. */
  readonly covering: readonly Choice[];
  private readonly factors: readonly (readonly [string, readonly unknown[]])[];

  constructor(factors: Factors<Choice>) {
    this.factors = Object.entries<readonly unknown[]>(factors);
    const sizes = this.factors.map(([, values]) => values.length);
    const allPairs = sizes.reduce(
      (sum, size, at) => sum + size * sizes.slice(at + 1).reduce((one, other) => one + other, 0),
      0,
    );
    const covered = new Set<number>();
    const covering: Choice[] = [];
    for (let seed = 0; covered.size < allPairs; seed += candidates) {
      const drawn = Array.from({ length: candidates }, (_, at) => this.draw(seed + at));
      const gains = drawn.map(
        (places) => pairsIn(places).filter((pair) => !covered.has(pair)).length,
      );
      const best = drawn[gains.indexOf(Math.max(...gains))] ?? [];
      for (const pair of pairsIn(best)) covered.add(pair);
      covering.push(this.choiceOf(best));
    }
    this.covering = covering;
  }

  /** Later seeds get their choice by chance. */
  of(seed: number): Choice {
    return this.covering[seed] ?? this.choiceOf(this.draw(seed));
  }

  /** For each factor, the place of one of its values. */
  private draw(seed: number): number[] {
    // The generator begins with similar numbers for similar seeds.
    const random = randomFrom(Math.imul(seed + 1, 0x9e3779b1));
    return this.factors.map(([, values]) => random.between(0, values.length - 1));
  }

  private choiceOf(places: readonly number[]): Choice {
    const entries = this.factors.map(([name, values], at) => [name, values[places[at] ?? 0]]);
    return Object.fromEntries(entries) as Choice;
  }
}

/** Each pair of values as one number, with a byte for each of its two factors and their values. */
function pairsIn(places: readonly number[]): number[] {
  const values = places.map((place, factor) => (factor << 8) | place);
  const pairs: number[] = [];
  for (const one of values)
    for (const other of values) if (one < other) pairs.push((one << 16) | other);
  return pairs;
}
