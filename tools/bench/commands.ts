// Measures how long the commands take and how much memory they need.

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import { readMergedSolution } from '../../apps/grader/exercises/exercises.ts';
import { packageRoot, readPackageFile } from '../../lib/root.ts';
import { nodeAfter } from '../../test/chapters/capstone/partial.ts';
import type { Cost } from './process.ts';
import { costOf } from './process.ts';
import { inScratchFolder, median } from './support.ts';
import { benchTypos } from './typos.ts';

interface Part {
  readonly title: string;
  /** What follows `raft-notebook`. Results go into the folder `out`. */
  readonly line: string;
  /** Its input, by path. */
  readonly files: () => Readonly<Record<string, string>>;
  readonly exitCode: number;
  /** Whether the command is then repeated with `--continue`. Such a class is large, so it gets one round. */
  readonly isContinued?: true;
}

const correct = (chapter: string): Part => ({
  title: `Grading a correct chapter ${chapter}`,
  line: `grade exercise.ts --chapter ${chapter} --seed 1 --format tap --out out/results.tap`,
  files: () => ({ 'exercise.ts': readMergedSolution(parseChapterArgument(chapter)) }),
  exitCode: 0,
});

function classOfTwelve(): Record<string, string> {
  const solution = readMergedSolution(parseChapterArgument('3'));
  const texts = [
    ...Array.from({ length: 8 }, () => solution),
    solution.replace('me.votedFor === null', 'true'),
    readPackageFile('chapters/03-voting/exercise.ts'),
    solution.replace('me.votedFor = me.id', 'me.votedFor = null'),
    `${solution}\nexport const typeError: number = 'one';\n`,
  ];
  return Object.fromEntries(texts.map((text, place) => [`class/student${place + 1}.ts`, text]));
}

const parts = {
  start: {
    title: 'Opening chapter 3',
    line: 'run 3 --print --scenario clean-election',
    files: () => ({}),
    exitCode: 0,
  },
  '3': correct('3'),
  '11': correct('11'),
  class: {
    title: 'Grading a class of 12 in chapter 3, of whom 4 have made a mistake',
    line: 'grade class --all --chapter 3 --seed 1 --out out',
    files: classOfTwelve,
    exitCode: 1,
  },
  continue: {
    title: 'Grading a class of 200 in chapter 1',
    line: 'grade class --all --chapter 1 --seed 1 --out out',
    files() {
      const solution = readMergedSolution(parseChapterArgument('1'));
      return Object.fromEntries(
        Array.from({ length: 200 }, (_, place) => [
          `class/student_${4000 + place}_${90_000 + place}_exercise.ts`,
          `${solution}\nexport const student = ${place};\n`,
        ]),
      );
    },
    exitCode: 0,
    isContinued: true,
  },
} satisfies Record<string, Part>;

export type PartName = keyof typeof parts | 'typos';

export const partNames = [...Object.keys(parts), 'typos'] as PartName[];

export async function benchCommands(names: readonly PartName[], rounds = 3): Promise<void> {
  for (const name of names) {
    await (name === 'typos' ? benchTypos(rounds) : measure(parts[name], rounds));
  }
}

/** How many milestones each of ten students passes. Most stop early, because a whole Raft takes the longest to grade. */
const milestonesPassed = [1, 2, 1, 1, 5, 1, 1, 2, 1, 1];

/** No two are the same, so nothing that is remembered of one helps with another. */
const capstoneOf = (student: number) =>
  `${nodeAfter(milestonesPassed[student % milestonesPassed.length] ?? 1)}\nexport const student = ${student};\n`;

export const benchCapstones = (count: number): Promise<void> =>
  measure({
    title: `Grading ${count} capstones`,
    line: 'grade class --all --chapter capstone --seed 1 --out out',
    files: () =>
      Object.fromEntries(
        Array.from({ length: count }, (_, place) => [
          `class/student${place}.ts`,
          capstoneOf(place),
        ]),
      ),
    exitCode: 1,
  });

async function measure(
  { title, line, files, exitCode, isContinued }: Part,
  wanted = 1,
): Promise<void> {
  const rounds = isContinued ? 1 : wanted;
  console.log(`\n${title}, ${rounds === 1 ? 'one round' : `median of ${rounds} rounds`}:`);
  execFileSync(process.execPath, [join(packageRoot, 'bin/refresh.js')]);
  const args = [join(packageRoot, 'bin/raft-notebook.js'), ...line.split(' ')];
  const costs: Cost[] = [];
  while (costs.length < rounds) {
    await inScratchFolder(async (folder) => {
      for (const each of ['class', 'out']) mkdirSync(join(folder, each));
      for (const [path, text] of Object.entries(files())) writeFileSync(join(folder, path), text);
      const cost = await costOf(args, folder, exitCode);
      costs.push(cost);
      if (!isContinued) return;
      const { seconds } = await costOf([...args, '--continue'], folder, exitCode);
      console.log(
        `  continuing it unchanged: ${seconds.toFixed(2)} s, or ${((100 * seconds) / cost.seconds).toFixed(1)}% of`,
      );
    });
  }
  const seconds = median(costs.map((cost) => cost.seconds));
  const cpuSeconds = median(costs.map((cost) => cost.cpuSeconds));
  const megabytes = Math.max(...costs.map((cost) => cost.megabytes));
  const onLinux = `, ${cpuSeconds.toFixed(2)} s of CPU, at most ${megabytes.toFixed(0)} MB`;
  console.log(`  ${seconds.toFixed(2)} s${megabytes > 0 ? onLinux : ''}`);
}
