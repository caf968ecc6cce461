// Plans the work of `npm test`: the order of the test files, and how the slowest files are split
// into parts that can run in parallel. A job is a file or such a part. A shard is the share of all
// jobs that one run takes, as with `--shard 2/4`.

import { InvalidArgumentError } from 'commander';
import { isOfBook } from './test-report.ts';

/**
 * A test file's tier is the end of its name, as in `zoo.long.ts`. The slowest tier comes first, and
 * `test` is the quick tier. Running a tier also runs the quicker tiers.
 */
export const tiers = ['nightly', 'long', 'test'] as const;

export type Tier = (typeof tiers)[number];

/**
 * One of several shares of the jobs, or of the cases in a file. The second of four shares is
 * `{ number: 2, count: 4 }`.
 */
export interface Shard {
  readonly number: number;
  readonly count: number;
}

/** A test file, or the part of it that `inThisPart` of test/tiers.ts picks. */
export interface TestJob {
  readonly file: string;
  readonly part?: Shard;
}

/** The slowest files of a nightly run, and how many parts keep each part to a few minutes. */
export const nightlyParts: Readonly<Record<string, number>> = {
  'test/plain/family/all-members.long.ts': 15,
  'test/bugs/zoo.nightly.ts': 8,
  'test/apps/stress/planted-bugs.nightly.ts': 2,
  'test/lib/grader/judge/stopping.long.ts': 4,
  'test/plain/family/mistakes.long.ts': 3,
  'test/lib/trials/nemesis/storm.long.ts': 3,
  'test/chapters/mutants/survivors.nightly.ts': 5,
};

/** These files take minutes in any tier. If one started last, the other cores would sit idle. */
export const longestFiles = ['test/package.long.ts', 'test/tools/scripts.long.ts'];

export function jobsFor(files: readonly string[], tier: Tier): TestJob[] {
  return files
    .toSorted((one, other) => rankFile(one, tier) - rankFile(other, tier))
    .flatMap((file) => splitIntoJobs(file, tier));
}

/**
 * Files with a lower rank start earlier. In general, the slower files come first: the longest files
 * (-2), then the files that are split into parts (-1), and then the rest by tier.
 */
function rankFile(file: string, tier: Tier): number {
  if (longestFiles.includes(file)) return -2;
  if (countParts(file, tier) > 1) return -1;

  // Students read the output of the quick tests, so it begins with the book's chapters and myths.
  if (tier === 'test' && isOfBook(file)) return -1;

  // The other files have the position of their own tier, from 0 for nightly to 2 for quick.
  return tiers.findIndex((fileTier) => file.endsWith(`.${fileTier}.ts`));
}

function countParts(file: string, tier: Tier): number {
  if (tier !== 'nightly') return 1;
  return nightlyParts[file] ?? 1;
}

function splitIntoJobs(file: string, tier: Tier): TestJob[] {
  const count = countParts(file, tier);
  if (count === 1) return [{ file }];
  return Array.from({ length: count }, (_, position) => ({
    file,
    part: { number: position + 1, count },
  }));
}

/**
 * Returns the items of one shard. They are dealt out like cards: shard 2/3 gets the 2nd, the 5th,
 * and so on. Neighboring items take about equally long, so the shards do, too.
 */
export const inShard = <T>(items: readonly T[], { number, count }: Shard): T[] =>
  items.filter((_, position) => position % count === number - 1);

export const formatShard = ({ number, count }: Shard): string => `${number}/${count}`;

export function parseShard(text: string): Shard {
  const match = /^(\d+)\/(\d+)$/.exec(text);
  if (match) {
    const number = Number(match[1]);
    const count = Number(match[2]);
    if (number >= 1 && number <= count) return { number, count };
  }
  throw new InvalidArgumentError(
    'Expected a shard number and the total number of shards, such as 2/4.',
  );
}
