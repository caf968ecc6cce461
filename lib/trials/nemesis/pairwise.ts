// Pairwise testing. A test has several factors, such as cluster size and kind of crash, and a
// "choice" gives each factor a value. There are too many choices to try them all, so this file
// finds a short list in which every pair of values of two factors occurs. Random choices would
// need several times as many runs for that.

import { randomFrom } from '../../cluster/random.ts';

/** The values that each factor can have. */
type Factors<Choice> = { readonly [Name in keyof Choice]: readonly Choice[Name][] };

/**
 * The search is greedy: of this many random choices, it takes the one with the most new pairs. More
 * would hardly save a run, and would slow the start of every command.
 */
const candidatesPerChoice = 60;

export class PairwiseCombinations<Choice extends object> {
  /**
   * The covering array: choices for the first seeds, which together have every pair of values of
   * two factors.
   */
  readonly covering: readonly Choice[];
  private readonly factors: readonly (readonly [string, readonly unknown[]])[];

  constructor(factors: Factors<Choice>) {
    this.factors = Object.entries<readonly unknown[]>(factors);
    this.covering = this.findCoveringChoices();
  }

  private findCoveringChoices(): Choice[] {
    const pairCount = countPairs(this.factors.map(([, values]) => values.length));
    const coveredPairs = new Set<number>();
    const countNewPairs = (indexes: readonly number[]) =>
      encodePairs(indexes).filter((pair) => !coveredPairs.has(pair)).length;

    const choices: Choice[] = [];
    for (let seed = 0; coveredPairs.size < pairCount; seed += candidatesPerChoice) {
      const candidates = Array.from({ length: candidatesPerChoice }, (_, i) =>
        this.drawValueIndexes(seed + i),
      );
      const gains = candidates.map(countNewPairs);
      const best = candidates[gains.indexOf(Math.max(...gains))] ?? [];

      for (const pair of encodePairs(best)) coveredPairs.add(pair);
      choices.push(this.choiceOf(best));
    }
    return choices;
  }

  /**
   * The choice for a seed: a row of the covering array, or a random choice for a seed beyond it.
   */
  of(seed: number): Choice {
    return this.covering[seed] ?? this.choiceOf(this.drawValueIndexes(seed));
  }

  /** For each factor, the index of a random value. */
  private drawValueIndexes(seed: number): number[] {
    // Scrambles the seed, because the generator begins with similar numbers for similar seeds.
    const random = randomFrom(Math.imul(seed + 1, 0x9e3779b1));
    return this.factors.map(([, values]) => random.between(0, values.length - 1));
  }

  private choiceOf(indexes: readonly number[]): Choice {
    const entries = this.factors.map(([name, values], i) => [name, values[indexes[i] ?? 0]]);
    return Object.fromEntries(entries) as Choice;
  }
}

/** Factors with 3, 4, and 2 values have 3·4 + 3·2 + 4·2 = 26 pairs of values. */
function countPairs(valueCounts: readonly number[]): number {
  let pairs = 0;
  let earlierValues = 0;
  for (const count of valueCounts) {
    pairs += count * earlierValues;
    earlierValues += count;
  }
  return pairs;
}

/**
 * Encodes each pair of values in a choice as one number of four bytes: factor, value index, other
 * factor, and other value index. Value 2 of factor 0 with value 1 of factor 3 is 0x00_02_03_01.
 */
function encodePairs(indexes: readonly number[]): number[] {
  // Each value gets two bytes. `one < other` then lists each pair once, the earlier factor first.
  const values = indexes.map((index, factor) => (factor << 8) | index);
  const pairs: number[] = [];
  for (const one of values) {
    for (const other of values) if (one < other) pairs.push((one << 16) | other);
  }
  return pairs;
}
