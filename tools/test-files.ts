// Decides in which order the test files run, into how many parts the longest are split, and which shard gets each.

import { InvalidArgumentError } from 'commander';
import { isOfBook } from './test-report.ts';

/** How the names of test files end, the slowest first. */
export const tiers = ['nightly', 'long', 'test'] as const;

export type Tier = (typeof tiers)[number];

/** The second of four is `{ number: 2, count: 4 }`. */
export interface Shard {
  readonly number: number;
  readonly count: number;
}

/** A test file, or the part of it that `inThisPart` of test/tiers.ts picks. */
export interface TestJob {
  readonly file: string;
  readonly part?: Shard;
}

/** The files that are slowest in the nightly tier, and how many parts it takes to keep each part to a few minutes. */
export const nightlyParts: Readonly<Record<string, number>> = {
  'test/plain/family/all-members.long.ts': 15,
  'test/bugs/zoo.nightly.ts': 8,
  'test/apps/stress/planted-bugs.nightly.ts': 2,
  'test/lib/grader/judge/stopping.long.ts': 4,
  'test/plain/family/mistakes.long.ts': 3,
  'test/lib/trials/nemesis/storm.long.ts': 3,
  'test/chapters/mutants/survivors.nightly.ts': 5,
};

/** These take minutes in every tier. If one of them started last, the other cores would idle meanwhile. */
export const longestFiles = ['test/package.long.ts', 'test/tools/scripts.long.ts'];

/** Long jobs come first. Only the quick tests begin with the book, because a student reads their output. */
export function jobsFor(files: readonly string[], tier: Tier): TestJob[] {
  const partsOf = (file: string) => (tier === 'nightly' && nightlyParts[file]) || 1;
  const rankOf = (file: string) => {
    if (longestFiles.includes(file)) return -2;
    if (partsOf(file) > 1 || (tier === 'test' && isOfBook(file))) return -1;
    return tiers.findIndex((each) => file.endsWith(`.${each}.ts`));
  };
  return files
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .flatMap((file): TestJob[] => {
      const count = partsOf(file);
      if (count === 1) return [{ file }];
      return Array.from({ length: count }, (_, at) => ({ file, part: { number: at + 1, count } }));
    });
}

/** Deals the items out like cards. Neighbors take about equally long, so the shards do, too. */
export const inShard = <T>(items: readonly T[], { number, count }: Shard): T[] =>
  items.filter((_, place) => place % count === number - 1);

export const formatShard = ({ number, count }: Shard): string => `${number}/${count}`;

export function parseShard(text: string): Shard {
  const [, number = 0, count = 0] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number);
  if (number >= 1 && number <= count) return { number, count };
  throw new InvalidArgumentError('Expected a part and the number of parts, such as 2/4.');
}
