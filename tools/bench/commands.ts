// Measures how long the commands take and how much memory they need, beside an earlier commit on the same machine.

import { execFileSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { chapterFrom } from '../../apps/cli/choose-chapter.ts';
import { solutionText } from '../../apps/grader/exercises.ts';
import { root, textOf } from '../../lib/root.ts';
import type { Cost } from './process.ts';
import { costOf } from './process.ts';

const baseline = '867e81db';

interface Part {
  readonly title: string;
  readonly rounds: number;
  /** What follows `raft-notebook`. Results go into the folder `out`. */
  readonly line: string;
  /** Its input, by path. */
  readonly files: () => Readonly<Record<string, string>>;
  readonly exitCode: number;
}

const correct = (chapter: string, rounds: number): Part => ({
  title: `Grading a correct chapter ${chapter}`,
  rounds,
  line: `grade exercise.ts --chapter ${chapter} --seed 1 --format tap --out out/results.tap`,
  files: () => ({ 'exercise.ts': solutionText(chapterFrom(chapter)) }),
  exitCode: 0,
});

function classOfTwelve(): Record<string, string> {
  const solution = solutionText(chapterFrom('3'));
  const texts = [
    ...Array.from({ length: 8 }, () => solution),
    solution.replace('me.votedFor === null', 'true'),
    textOf('chapters/03-voting/exercise.ts'),
    solution.replace('me.votedFor = me.id', 'me.votedFor = null'),
    `${solution}\nexport const typeError: number = 'one';\n`,
  ];
  return Object.fromEntries(texts.map((text, place) => [`class/student${place + 1}.ts`, text]));
}

const parts = {
  start: {
    title: 'Opening chapter 3',
    rounds: 3,
    line: 'run 3 --print --scenario clean-election',
    files: () => ({}),
    exitCode: 0,
  },
  '3': correct('3', 3),
  '11': correct('11', 1),
  class: {
    title: 'Grading a class of 12 in chapter 3, of whom 4 have made a mistake',
    rounds: 3,
    line: 'grade class --all --chapter 3 --seed 1 --out out',
    files: classOfTwelve,
    exitCode: 1,
  },
} satisfies Record<string, Part>;

export type PartName = keyof typeof parts;

export const partNames = Object.keys(parts) as PartName[];

interface Settings {
  /** In place of the usual number of each part. */
  readonly rounds?: number | undefined;
  /** The baseline needs the history of the repository, and doubles the time. */
  readonly skipsBaseline?: boolean;
}

export async function benchCommands(names: readonly PartName[], settings: Settings): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-bench-'));
  try {
    const checkouts = new Map(settings.skipsBaseline ? [] : [[baseline, checkOut(folder)]]);
    checkouts.set('now', root);
    for (const each of checkouts.values())
      execFileSync(process.execPath, [join(each, 'bin/refresh.js')]);
    for (const name of names) {
      const rounds = settings.rounds ?? parts[name].rounds;
      await compare({ ...parts[name], rounds }, checkouts, join(folder, name));
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function checkOut(folder: string): string {
  const earlier = join(folder, baseline);
  mkdirSync(earlier);
  execFileSync('git', ['archive', '--output', `${earlier}.tar`, baseline], { cwd: root });
  execFileSync('tar', ['-xf', `${earlier}.tar`], { cwd: earlier });
  symlinkSync(join(root, 'node_modules'), join(earlier, 'node_modules'), 'junction');
  return earlier;
}

async function compare(part: Part, checkouts: ReadonlyMap<string, string>, folder: string) {
  const { title, rounds, line, files, exitCode } = part;
  console.log(`\n${title}, ${rounds === 1 ? 'one round' : `median of ${rounds} rounds`}:`);
  mkdirSync(join(folder, 'class'), { recursive: true });
  for (const [path, text] of Object.entries(files())) writeFileSync(join(folder, path), text);
  const out = join(folder, 'out');
  const rows = [...checkouts].map(([name, checkout]) => ({ name, checkout, costs: [] as Cost[] }));
  const results: unknown[] = [];
  // In turns, so that a busy machine slows down all of them.
  for (let round = 0; round < rounds; round++) {
    for (const { checkout, costs } of rows) {
      mkdirSync(out);
      const args = [join(checkout, 'bin/raft-notebook.js'), ...line.split(' ')];
      costs.push(await costOf(args, folder, exitCode));
      results.push(filesIn(out));
      rmSync(out, { recursive: true });
    }
  }
  const [before, now] = rows.map(({ name, costs }) => {
    const seconds = median(costs.map((cost) => cost.seconds));
    const cpuSeconds = median(costs.map((cost) => cost.cpuSeconds));
    const megabytes = Math.max(...costs.map((cost) => cost.megabytes));
    const onLinux = `, ${cpuSeconds.toFixed(2)} s of CPU, at most ${megabytes.toFixed(0)} MB`;
    console.log(`  ${name.padEnd(24)} ${seconds.toFixed(2)} s${megabytes > 0 ? onLinux : ''}`);
    return seconds;
  });
  if (before === undefined || now === undefined) return;
  console.log(`  ${(before / now).toFixed(2)} times as fast`);
  if (!results.every((each) => isDeepStrictEqual(each, results[0])))
    console.log('  The result files differ.');
}

const filesIn = (folder: string) =>
  new Map(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((path) => [path, readFileSync(path)]),
  );

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? NaN) + (sorted[Math.ceil(middle)] ?? NaN)) / 2;
}
