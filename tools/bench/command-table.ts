// Times the commands that commands.ts lists, and prints them as a Markdown table. To compare two
// versions, it alternates between this checkout and another, so that a noisy machine affects both
// alike. A command that fails stops the benchmark, because its time would mean nothing.

import { existsSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { join } from 'node:path';
import { isCommandInstalled } from '../../apps/grader/submission/toolchains.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import type { Checkout } from './checkout.ts';
import { isOlderThan, readCheckout } from './checkout.ts';
import type { CommandInput, CommandRow } from './commands.ts';
import type { ProcessCost } from './process.ts';
import { measureProcess } from './process.ts';
import { measureServer } from './servers.ts';
import { createScratchFolder, median } from './support.ts';

type Cost = Pick<ProcessCost, 'seconds' | 'megabytes'>;

/** One round of a row, in one checkout. */
type Round = Readonly<Record<'small' | 'large', Cost>>;

interface TableOptions {
  readonly rounds?: number | undefined;
  /** The checkout to compare with. */
  readonly other?: Checkout | undefined;
  readonly print?: (line: string) => void;
}

/** Prints each row as soon as it is measured. */
export async function benchCommands(
  rows: readonly CommandRow[],
  { rounds = 1, other, print = console.log }: TableOptions = {},
): Promise<void> {
  for (const row of rows) assertToolsInstalled(row);
  const checkout = readCheckout(packageRoot);
  const printCells = (cells: readonly string[]) => print(`| ${cells.join(' | ')} |`);

  const machine = `${availableParallelism()} cores of ${cpus()[0]?.model}`;
  const method = rounds === 1 ? 'one round' : `median of ${rounds} rounds`;
  print(`Node ${process.version}, ${machine}, ${method}:\n`);

  const headings = ['command', 'small input', 'time', 'large input', 'time', 'peak memory'];
  if (other) headings.push(`small, ratio to ${other.version}`, `large, ratio to ${other.version}`);
  printCells(headings);
  print(`|${'---|'.repeat(headings.length)}`);

  for (const row of rows) {
    const isComparable = other && (row.since === undefined || !isOlderThan(other, row.since));
    const ourRounds: Round[] = [];
    const otherRounds: Round[] = [];
    while (ourRounds.length < rounds) {
      ourRounds.push(await measureRound(row, checkout));
      if (isComparable) otherRounds.push(await measureRound(row, other));
    }

    const ratios = other ? formatRatios(ourRounds, otherRounds) : [];
    printCells([...formatCells(row, ourRounds), ...ratios]);
  }
}

function assertToolsInstalled({ name, needs = [] }: CommandRow): void {
  const missing = needs.find((tool) => !isCommandInstalled(tool));
  if (missing === undefined) return;
  throw new UsageError(
    `The row ${name} needs \`${missing}\`, which is not on the PATH, so nothing was measured. Install it, or choose other rows with \`--only\`.`,
  );
}

async function measureRound(row: CommandRow, checkout: Checkout): Promise<Round> {
  using scratch = createScratchFolder();
  const folder = scratch.path;

  // Up to 0.15.0, the first command in a checkout compiles it, which is not to be measured.
  await measureProcess([checkout.bin, '--version'], folder, 0);
  await row.prepare?.(folder, checkout);

  async function measure(input: CommandInput): Promise<Cost> {
    const args = buildNodeArgs(input, checkout, folder);
    if (row.findRequest) return measureServer(args, folder, row.findRequest);

    const cost = await measureProcess(args, folder, input.exitCode ?? 0);
    if (input.prints && !input.prints.test(cost.stdout)) {
      throw new Error(
        `The output of \`node ${args.join(' ')}\` does not match ${input.prints}:\n${cost.stdout}`,
      );
    }
    return cost;
  }

  if (row.warmsUp) await measure(row.small);
  const large = await measure(row.large);
  return { large, small: await measure(row.small) };
}

export const listArgs = ({ args }: CommandInput): readonly string[] =>
  typeof args === 'string' ? args.split(' ') : args;

function buildNodeArgs(input: CommandInput, { path, bin }: Checkout, folder: string): string[] {
  const args = listArgs(input);
  // Like npx, this prefers the copy that is installed in the folder.
  const installedBin = join(folder, 'node_modules/raft-notebook/bin/raft-notebook.js');
  if (args[0] !== 'tsx') return [existsSync(installedBin) ? installedBin : bin, ...args];

  const [, script = '', ...flags] = args;
  return [join(path, 'node_modules/tsx/dist/cli.mjs'), join(path, script), ...flags];
}

const medianSeconds = (rounds: readonly Round[], size: keyof Round) =>
  median(rounds.map((round) => round[size].seconds));

/** For example, "0.42 s", "4.2 s", or "42 s". The space doesn't break in a narrow column. */
const formatSeconds = (seconds: number) =>
  `${seconds < 10 ? seconds.toPrecision(2) : seconds.toFixed(0)}\u00a0s`;

function formatCells({ title, small, large }: CommandRow, rounds: readonly Round[]): string[] {
  const costs = rounds.flatMap((round) => [round.small, round.large]);
  const megabytes = Math.max(...costs.map((cost) => cost.megabytes));
  return [
    title,
    small.label,
    formatSeconds(medianSeconds(rounds, 'small')),
    large.label,
    formatSeconds(medianSeconds(rounds, 'large')),
    // Memory is measured only on Linux. Elsewhere, `megabytes` is 0.
    megabytes === 0 ? '' : `${megabytes.toFixed(0)} MB`,
  ];
}

/** A cell such as "0.25 of 4.0 s" says that we take 1 s where the other checkout takes 4 s. */
function formatRatios(ourRounds: readonly Round[], otherRounds: readonly Round[]): string[] {
  if (otherRounds.length === 0) return ['', ''];

  return (['small', 'large'] as const).map((size) => {
    const otherSeconds = medianSeconds(otherRounds, size);
    const ratio = medianSeconds(ourRounds, size) / otherSeconds;
    return `${ratio.toFixed(2)} of ${formatSeconds(otherSeconds)}`;
  });
}
