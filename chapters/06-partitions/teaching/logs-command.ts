// `--logs`: answers the questions about some logs in the terminal, opens the runs that prove the answers, or writes a worksheet.

import type { LogAnalysis } from '../../../lib/log-puzzles/analyze.ts';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { describeAmbiguousLogs } from '../../../lib/log-puzzles/ambiguous-input.ts';
import type { Grid } from '../../../lib/log-puzzles/grid.ts';
import {
  formatLogs,
  buildLogGrid,
  listGridIndexes,
  nameIn,
  describeSkippedEntries,
} from '../../../lib/log-puzzles/grid.ts';
import { compareUpToDate, findMostUpToDateLog } from '../../../lib/log-puzzles/logs.ts';
import { findEntryMark } from '../../../lib/log-puzzles/marks.ts';
import { UnclearLogsError } from '../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import {
  findAnswerAbout,
  buildPuzzleAnswers,
  listProofs,
  restartAssumption,
} from '../../../lib/log-puzzles/answers.ts';
import type { StepperFlags } from '../../../lib/stepper/open.ts';
import { openStepper } from '../../../lib/stepper/open.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { wrapToColumns } from '../../../lib/terminal/text.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import { joinLineBlocks } from '../../../lib/trace/format-values.ts';
import { nameOfProof, proofOf } from '../scenarios/proofs.ts';
import { chapter } from './chapter.ts';

export async function openLogs(text: string, flags: StepperFlags): Promise<void> {
  const other = (['trace', 'challenge', 'moves'] as const).find(
    (flag) => flags[flag] !== undefined,
  );
  if (other) throw new UsageError(`--logs has runs of its own; leave out --${other}.`);
  const grid = gridIn(text);
  const analysis = analyzeLogPuzzle(grid.logs);
  const answers = buildPuzzleAnswers(grid, analysis);
  if (flags.list || flags.scenario !== undefined) {
    const proofs = listProofs(answers);
    const scenarios = proofs.map((proof) => proofOf(grid, proof));
    if (scenarios.length === 0) {
      throw new UsageError(`There is no run to show. ${answers.possible.verdict}`);
    }
    const byRow = proofs.find(
      (proof) => nameOfProof(buildLogGrid(grid.logs), proof) === flags.scenario,
    );
    return openStepper(
      { ...chapter, scenarios, testScenarios: [], challenges: [] },
      { ...flags, ...(byRow && { scenario: nameOfProof(grid, byRow) }) },
    );
  }
  if (flags.step !== undefined) throw new UsageError('With --logs, --step needs --scenario.');
  const doubt = describeAmbiguousLogs(text, analysis);
  if (flags.out === undefined) return void process.stdout.write(printed(grid, analysis, doubt));
  if (flags.print) throw new UsageError('--out writes the answers to a file; leave out --print.');
  if (!/\.md$/i.test(flags.out)) {
    throw new UsageError(
      `With --logs, --out needs a file whose name ends in .md, not ${quoteForShell(flags.out)}. For the trace of one run, add --scenario.`,
    );
  }
  const { writeWorksheet } = await import('./worksheet.ts');
  const count = writeWorksheet(grid, answers, flags.out);
  process.stdout.write(
    `Wrote ${quoteForShell(flags.out)}, and ${count} ${count === 1 ? 'picture' : 'pictures'} beside it.${doubt && ` ${doubt}`}\n`,
  );
}

function gridIn(text: string): Grid {
  try {
    return parseLogs(text);
  } catch (error) {
    throw error instanceof UnclearLogsError ? new UsageError(error.message) : error;
  }
}

/** The logs with their marks, the votes for each node, and a key. */
function drawn(grid: Grid, analysis: LogAnalysis): string[] {
  const indexes = listGridIndexes(grid);
  const nameWidth = Math.max(5, ...grid.names.map(({ length }) => length));
  const row = (label: string, cells: readonly string[], rest = '') =>
    `${label.padEnd(nameWidth)}${cells.map((cell) => cell.padStart(4)).join('')}  ${rest}`.trimEnd();
  const isImpossible = analysis.possible.answer === 'impossible';
  const rows = analysis.votes.map(({ voters, canWin }, node) => {
    const cells = indexes.map((index) => {
      const term = grid.logs[node]?.[index - 1];
      const mark = findEntryMark(analysis, node, index);
      if (term === undefined) return index === indexes[0] ? '- ' : '';
      return `${term}${mark ? signs[mark] : ' '}`;
    });
    const votes = `${canWin ? 'wins' : 'loses'} with ${voters.map((voter) => nameIn(grid, voter)).join(' ')}`;
    return row(nameIn(grid, node), cells, isImpossible ? '' : votes);
  });
  const key = Object.entries(signs)
    .filter(([, sign]) => rows.some((each) => each.includes(sign)))
    .map(([mark, sign]) => `(${sign} = ${mark})`);
  return [
    row(
      'index',
      indexes.map((index) => `${index} `),
      [...(isImpossible ? [] : ['votes in a new term']), ...key].join('   '),
    ),
    ...rows,
  ];
}

const signs = { safe: '*', contradiction: '!', undecided: '?' };

/** The three answers, the grid, and the reasons that the grid doesn't show: why the safe entries end where they do. */
function printed(grid: Grid, analysis: LogAnalysis, doubt: string): string {
  const width = Math.min(100, process.stdout.columns || 100);
  const answers = buildPuzzleAnswers(grid, analysis);
  const { possible, elections, winners, safety } = answers;
  const { safeUpTo = 0 } = analysis;
  const node = grid.logs.findIndex(
    (log) => compareUpToDate(log, findMostUpToDateLog(grid.logs)) === 0,
  );
  const border = [safeUpTo, safeUpTo + 1].map((index) =>
    findAnswerAbout(grid, answers, { node, index }),
  );
  const reasons = [
    ...(analysis.possible.answer === 'possible' ? [] : [possible.reason]),
    ...border
      .filter((each) => each !== possible)
      .map(({ verdict, reason }) => `${verdict} ${reason}`),
  ];
  const example = border.at(-1)?.proof ?? listProofs(answers)[0];
  const command = `  ${formatCommand('run')} 6 --logs "${formatLogs(grid, '; ')}"`;
  const lines = joinLineBlocks(
    [possible.verdict, ...(elections.length > 0 ? [winners, safety] : [])],
    drawn(grid, analysis),
    doubt ? [doubt] : [],
    reasons.flatMap((reason) => wrapToColumns(reason, width)),
    wrapToColumns(
      `${describeSkippedEntries(grid)} ${elections.length > 0 ? restartAssumption : ''}`.trim(),
      width,
    ).filter(Boolean),
    example
      ? [
          'Step through a run that shows an answer (--list names all):',
          `${command} --scenario ${nameOfProof(grid, example)}`,
        ]
      : [],
  );
  return `${lines.join('\n')}\n`;
}
