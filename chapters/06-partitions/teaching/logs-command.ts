// Implements `--logs`, which takes a cluster's logs and answers three questions: can they occur,
// who can win the next election, and which entries are safe (every future leader has them)? It
// prints the answers, writes them as a worksheet, or opens their proofs in the stepper, which shows
// a run in the terminal. A proof is a scripted run, such as one in which an entry is lost. A `Grid`
// holds the logs, with the reader's names for the nodes.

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
import type { Proof, PuzzleAnswer, PuzzleAnswers } from '../../../lib/log-puzzles/answers.ts';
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

/** The symbol that follows an entry's term in the table, for each mark that an entry can have. */
const symbolByMark = { safe: '*', contradiction: '!', undecided: '?' };

const maxColumns = 100;
const cellWidth = 4;

export async function openLogs(text: string, flags: StepperFlags): Promise<void> {
  const conflictingFlag = (['trace', 'challenge', 'moves'] as const).find(
    (flag) => flags[flag] !== undefined,
  );
  if (conflictingFlag) {
    throw new UsageError(
      `\`--logs\` creates its own runs, so it can't be combined with \`--${conflictingFlag}\`. Remove \`--${conflictingFlag}\`.`,
    );
  }

  const grid = parseLogsArgument(text);
  const analysis = analyzeLogPuzzle(grid.logs);
  const answers = buildPuzzleAnswers(grid, analysis);
  const asksForProofs = flags.list || flags.scenario !== undefined;
  if (asksForProofs) return openProofs(grid, answers, flags);
  if (flags.step !== undefined) {
    throw new UsageError(
      'With `--logs`, `--step` needs a run to step through. Choose a run with `--scenario`.',
    );
  }

  // This is empty unless the reader may have meant other logs, such as "1 1" by "11".
  const ambiguityNote = describeAmbiguousLogs(text, analysis);
  if (flags.out === undefined) {
    process.stdout.write(formatReport(grid, analysis, answers, ambiguityNote));
    return;
  }

  if (flags.print) {
    throw new UsageError(
      "`--out` writes the answers to a file, so it can't be combined with `--print`. Remove `--print`.",
    );
  }
  await saveWorksheet(grid, answers, flags.out, ambiguityNote);
}

function parseLogsArgument(text: string): Grid {
  try {
    return parseLogs(text);
  } catch (error) {
    throw error instanceof UnclearLogsError ? new UsageError(error.message) : error;
  }
}

/** Opens the stepper with the proofs in place of the chapter's own runs. */
function openProofs(grid: Grid, answers: PuzzleAnswers, flags: StepperFlags): Promise<void> {
  const proofs = listProofs(answers);
  const scenarios = proofs.map((proof) => proofOf(grid, proof));
  if (scenarios.length === 0) {
    throw new UsageError(`There is no run to show. ${answers.possible.verdict}`);
  }

  // `--scenario elect-a` means the first row, even if the reader has named that node S1. The
  // stepper knows that run as `candidate-s1`, so the name has to be translated.
  const gridWithDefaultNames = buildLogGrid(grid.logs);
  const chosen = proofs.find(
    (proof) => nameOfProof(gridWithDefaultNames, proof) === flags.scenario,
  );
  const stepperFlags = chosen ? { ...flags, scenario: nameOfProof(grid, chosen) } : flags;
  return openStepper({ ...chapter, scenarios, testScenarios: [], challenges: [] }, stepperFlags);
}

async function saveWorksheet(
  grid: Grid,
  answers: PuzzleAnswers,
  file: string,
  ambiguityNote: string,
): Promise<void> {
  if (!/\.md$/i.test(file)) {
    throw new UsageError(
      `With \`--logs\`, \`--out\` writes a worksheet, so the file name must end in .md, and ${quoteForShell(file)} does not. To save the trace of one run instead, add \`--scenario\`.`,
    );
  }

  const { writeWorksheet } = await import('./worksheet.ts');
  const pictureCount = writeWorksheet(grid, answers, file);

  const pictures = `${pictureCount} ${pictureCount === 1 ? 'picture' : 'pictures'}`;
  const note = ambiguityNote ? ` ${ambiguityNote}` : '';
  process.stdout.write(`Wrote ${quoteForShell(file)}, and ${pictures} beside it.${note}\n`);
}

/** Formats the answers, the table of logs, and the reasons that the table doesn't show. */
function formatReport(
  grid: Grid,
  analysis: LogAnalysis,
  answers: PuzzleAnswers,
  ambiguityNote: string,
): string {
  const width = Math.min(maxColumns, process.stdout.columns || maxColumns);
  const { possible, elections, winners, safety } = answers;
  // If the logs can't occur, the other two questions don't arise.
  const hasAllAnswers = elections.length > 0;
  const verdicts = hasAllAnswers ? [possible.verdict, winners, safety] : [possible.verdict];

  const boundary = findSafeBoundary(grid, analysis, answers);
  // Whether the logs can occur needs a reason only if the answer is not a clear yes.
  const reasons = analysis.possible.answer === 'possible' ? [] : [possible.reason];
  for (const answer of [boundary.lastSafe, boundary.next]) {
    if (answer) reasons.push(`${answer.verdict} ${answer.reason}`);
  }

  // As an example, prefer the run that loses the first entry that is not safe.
  const exampleProof = boundary.next?.proof ?? listProofs(answers)[0];

  const assumptions = `${describeSkippedEntries(grid)} ${hasAllAnswers ? restartAssumption : ''}`;
  const lines = joinLineBlocks(
    verdicts,
    formatLogTable(grid, analysis),
    ambiguityNote ? [ambiguityNote] : [],
    reasons.flatMap((reason) => wrapToColumns(reason, width)),
    wrapToColumns(assumptions.trim(), width).filter(Boolean),
    exampleProof ? describeHowToOpen(grid, exampleProof) : [],
  );
  return `${lines.join('\n')}\n`;
}

/**
 * Explains why the safe entries end where they do, with the answers about the last safe entry of
 * the most up-to-date log and about the entry after it. Either is undefined if there is none.
 */
function findSafeBoundary(grid: Grid, analysis: LogAnalysis, answers: PuzzleAnswers) {
  // If it is unknown where the safe entries end, the answer about the first entry is shown.
  const lastSafeIndex = analysis.safeUpTo ?? 0;
  const mostUpToDate = findMostUpToDateLog(grid.logs);
  const node = grid.logs.findIndex((log) => compareUpToDate(log, mostUpToDate) === 0);

  function findAnswerAt(index: number): PuzzleAnswer | undefined {
    // `findAnswerAbout` falls back on `answers.possible` if it has no answer about that entry.
    const answer = findAnswerAbout(grid, answers, { node, index });
    return answer === answers.possible ? undefined : answer;
  }
  return { lastSafe: findAnswerAt(lastSafeIndex), next: findAnswerAt(lastSafeIndex + 1) };
}

function describeHowToOpen(grid: Grid, proof: Proof): string[] {
  const command = `  ${formatCommand('run')} 6 --logs "${formatLogs(grid, '; ')}"`;
  return [
    'Step through a run that shows an answer (`--list` shows all the runs):',
    `${command} --scenario ${nameOfProof(grid, proof)}`,
  ];
}

/**
 * Draws the logs with their marks, the votes for each node, and a legend:
 *
 *     index  1   2   votes in a new term   (* = safe)
 *     A      1*  2   wins with A B C
 */
function formatLogTable(grid: Grid, analysis: LogAnalysis): string[] {
  const indexes = listGridIndexes(grid);
  const showsVotes = analysis.possible.answer !== 'impossible';
  const labelWidth = Math.max('index'.length, ...grid.names.map(({ length }) => length));

  function formatRow(label: string, cells: readonly string[], remark: string): string {
    const paddedCells = cells.map((cell) => cell.padStart(cellWidth)).join('');
    return `${label.padEnd(labelWidth)}${paddedCells}  ${remark}`.trimEnd();
  }

  // A cell ends in a symbol or a space, so that the digits line up. An empty log is a dash.
  function formatCell(node: number, index: number): string {
    const term = grid.logs[node]?.[index - 1];
    if (term === undefined) return index === indexes[0] ? '- ' : '';
    const mark = findEntryMark(analysis, node, index);
    return `${term}${mark ? symbolByMark[mark] : ' '}`;
  }

  const rows = analysis.votes.map(({ voters, canWin }, node) => {
    const cells = indexes.map((index) => formatCell(node, index));
    const voterNames = voters.map((voter) => nameIn(grid, voter)).join(' ');
    const votes = `${canWin ? 'wins' : 'loses'} with ${voterNames}`;
    return formatRow(nameIn(grid, node), cells, showsVotes ? votes : '');
  });

  const legend = Object.entries(symbolByMark)
    .filter(([, symbol]) => rows.some((row) => row.includes(symbol)))
    .map(([mark, symbol]) => `(${symbol} = ${mark})`);
  const headings = showsVotes ? ['votes in a new term', ...legend] : legend;
  const indexCells = indexes.map((index) => `${index} `);
  return [formatRow('index', indexCells, headings.join('   ')), ...rows];
}
