// Measures the time and memory that `raft-notebook` needs to open a chapter, to grade one exercise,
// and to grade a whole class. Each round runs the real command in a new scratch folder.

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import { readMergedSolution } from '../../apps/generate/exercises/exercises.ts';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { nodeAfter } from '../../test/chapters/capstone/partial.ts';
import type { ProcessCost } from './process.ts';
import { measureProcess } from './process.ts';
import { inScratchFolder, median } from './support.ts';
import { benchTypos } from './typos.ts';

interface CommandBenchmark {
  readonly title: string;
  /** The arguments of `raft-notebook`, separated by spaces. Results go into the folder `out`. */
  readonly commandLine: string;
  /** Returns the text of each input file, by its path in the scratch folder. */
  readonly buildFiles: () => Readonly<Record<string, string>>;
  /** The exit code to expect. Grading exits with 1 if a submission fails. */
  readonly exitCode: number;
  /**
   * Whether the command is then repeated with `--continue`, which reuses the earlier results. The
   * class for that is large, so it is measured in a single round.
   */
  readonly isContinued?: true;
}

const gradingOfCorrectSolution = (chapter: string): CommandBenchmark => ({
  title: `Grading a correct chapter ${chapter}`,
  commandLine: `grade exercise.ts --chapter ${chapter} --seed 1 --format tap --out out/results.tap`,
  buildFiles: () => ({ 'exercise.ts': readMergedSolution(parseChapterArgument(chapter)) }),
  exitCode: 0,
});

/** Eight correct submissions, two with a wrong vote, an unsolved exercise, and a type error. */
function buildClassOfTwelve(): Record<string, string> {
  const solution = readMergedSolution(parseChapterArgument('3'));
  const submissions = [
    ...Array.from({ length: 8 }, () => solution),
    solution.replace('me.votedFor === null', 'true'),
    readPackageFile('chapters/03-voting/exercise.ts'),
    solution.replace('me.votedFor = me.id', 'me.votedFor = null'),
    `${solution}\nexport const typeError: number = 'one';\n`,
  ];
  return Object.fromEntries(
    submissions.map((text, position) => [`class/student${position + 1}.ts`, text]),
  );
}

const benchmarks = {
  start: {
    title: 'Opening chapter 3',
    commandLine: 'run 3 --print --scenario clean-election',
    buildFiles: () => ({}),
    exitCode: 0,
  },
  '3': gradingOfCorrectSolution('3'),
  '11': gradingOfCorrectSolution('11'),
  class: {
    title: 'Grading a class of 12 in chapter 3, of whom 4 have made a mistake',
    commandLine: 'grade class --all --chapter 3 --seed 1 --out out',
    buildFiles: buildClassOfTwelve,
    exitCode: 1,
  },
  continue: {
    title: 'Grading a class of 200 in chapter 1',
    commandLine: 'grade class --all --chapter 1 --seed 1 --out out',
    buildFiles() {
      const solution = readMergedSolution(parseChapterArgument('1'));
      return Object.fromEntries(
        Array.from({ length: 200 }, (_, position) => [
          `class/student_${4000 + position}_${90_000 + position}_exercise.ts`,
          `${solution}\nexport const student = ${position};\n`,
        ]),
      );
    },
    exitCode: 0,
    isContinued: true,
  },
} satisfies Record<string, CommandBenchmark>;

/** The benchmark `typos` is not a single command, so it has its own file, typos.ts. */
export type CommandBenchmarkName = keyof typeof benchmarks | 'typos';

export const commandBenchmarkNames = [
  ...Object.keys(benchmarks),
  'typos',
] as CommandBenchmarkName[];

export async function benchCommands(
  names: readonly CommandBenchmarkName[],
  rounds = 3,
): Promise<void> {
  for (const name of names) {
    if (name === 'typos') await benchTypos(rounds);
    else await runBenchmark(benchmarks[name], rounds);
  }
}

/**
 * The capstone asks for a whole Raft in five stages, or milestones. This is how many of them each
 * of ten students passes. Most stop early, because a whole Raft takes the longest to grade.
 */
const milestonesPassed = [1, 2, 1, 1, 5, 1, 1, 2, 1, 1];

/**
 * `nodeAfter` returns the source of a node that passes so many milestones. The added export makes
 * each source unique, so that no cached result helps with another student.
 */
function buildCapstoneSource(student: number): string {
  const milestones = milestonesPassed[student % milestonesPassed.length] ?? 1;
  return `${nodeAfter(milestones)}\nexport const student = ${student};\n`;
}

export const benchCapstones = (count: number): Promise<void> =>
  runBenchmark({
    title: `Grading ${count} capstones`,
    commandLine: 'grade class --all --chapter capstone --seed 1 --out out',
    buildFiles: () =>
      Object.fromEntries(
        Array.from({ length: count }, (_, position) => [
          `class/student${position}.ts`,
          buildCapstoneSource(position),
        ]),
      ),
    exitCode: 1,
  });

async function runBenchmark(
  { title, commandLine, buildFiles, exitCode, isContinued }: CommandBenchmark,
  requestedRounds = 1,
): Promise<void> {
  const rounds = isContinued ? 1 : requestedRounds;
  const roundsLabel = rounds === 1 ? 'one round' : `median of ${rounds} rounds`;
  console.log(`\n${title}, ${roundsLabel}:`);

  // Compile changed sources now, so that the first round does not pay for it.
  execFileSync(process.execPath, [join(packageRoot, 'bin/refresh.js')]);

  const args = [join(packageRoot, 'bin/raft-notebook.js'), ...commandLine.split(' ')];
  const costs: ProcessCost[] = [];
  while (costs.length < rounds) {
    await inScratchFolder(async (folder) => {
      for (const name of ['class', 'out']) mkdirSync(join(folder, name));
      for (const [path, text] of Object.entries(buildFiles())) {
        writeFileSync(join(folder, path), text);
      }

      const cost = await measureProcess(args, folder, exitCode);
      costs.push(cost);
      if (!isContinued) return;

      // This sentence ends with "of", and continues with the total time that is printed below.
      const { seconds } = await measureProcess([...args, '--continue'], folder, exitCode);
      console.log(
        `  continuing it unchanged: ${seconds.toFixed(2)} s, or ${((100 * seconds) / cost.seconds).toFixed(1)}% of`,
      );
    });
  }

  const seconds = median(costs.map((cost) => cost.seconds));
  const cpuSeconds = median(costs.map((cost) => cost.cpuSeconds));
  const megabytes = Math.max(...costs.map((cost) => cost.megabytes));

  // CPU time and memory are measured only on Linux. Elsewhere, `megabytes` is 0.
  const linuxDetails = `, ${cpuSeconds.toFixed(2)} s of CPU, at most ${megabytes.toFixed(0)} MB`;
  console.log(`  ${seconds.toFixed(2)} s${megabytes > 0 ? linuxDetails : ''}`);
}
