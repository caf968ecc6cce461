// `--logs`: answers the questions about some logs in the terminal, opens the runs that prove the answers, or writes a worksheet.

import type { Analysis } from '../../../lib/logs/analyze.ts';
import { analyze } from '../../../lib/logs/analyze.ts';
import { sayDoubt } from '../../../lib/logs/doubt.ts';
import type { Grid } from '../../../lib/logs/grid.ts';
import { formatLogs, gridOf, indexesIn, nameIn, sayAssumed } from '../../../lib/logs/grid.ts';
import { compare, newestOf } from '../../../lib/logs/logs.ts';
import { markAt } from '../../../lib/logs/marks.ts';
import { UnclearLogs } from '../../../lib/logs/limits.ts';
import { parseLogs } from '../../../lib/logs/parse.ts';
import { answerAbout, answersOf, proofsIn, restarted } from '../../../lib/logs/words.ts';
import type { StepperFlags } from '../../../lib/stepper/open.ts';
import { open } from '../../../lib/stepper/open.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { wrap } from '../../../lib/terminal/text.ts';
import { quoted, typed } from '../../../lib/terminal/typed.ts';
import { blocks } from '../../../lib/trace/words.ts';
import { nameOfProof, proofOf } from '../scenarios/proofs.ts';
import { chapter } from './chapter.ts';

export async function openLogs(text: string, flags: StepperFlags): Promise<void> {
  const other = (['trace', 'challenge', 'moves'] as const).find(
    (flag) => flags[flag] !== undefined,
  );
  if (other) throw new UsageError(`--logs has runs of its own; leave out --${other}.`);
  const grid = gridIn(text);
  const analysis = analyze(grid.logs);
  const answers = answersOf(grid, analysis);
  if (flags.list || flags.scenario !== undefined) {
    const proofs = proofsIn(answers);
    const scenarios = proofs.map((proof) => proofOf(grid, proof));
    if (scenarios.length === 0)
      throw new UsageError(`There is no run to show. ${answers.possible.verdict}`);
    const byRow = proofs.find((proof) => nameOfProof(gridOf(grid.logs), proof) === flags.scenario);
    return open(
      { ...chapter, scenarios, testScenarios: [], challenges: [] },
      { ...flags, ...(byRow && { scenario: nameOfProof(grid, byRow) }) },
    );
  }
  if (flags.step !== undefined) throw new UsageError('With --logs, --step needs --scenario.');
  const doubt = sayDoubt(text, analysis);
  if (flags.out === undefined) return void process.stdout.write(printed(grid, analysis, doubt));
  if (flags.print) throw new UsageError('--out writes the answers to a file; leave out --print.');
  if (!/\.md$/i.test(flags.out))
    throw new UsageError(
      `With --logs, --out needs a file whose name ends in .md, not ${quoted(flags.out)}. For the trace of one run, add --scenario.`,
    );
  const { writeWorksheet } = await import('./worksheet.ts');
  const count = writeWorksheet(grid, answers, flags.out);
  process.stdout.write(
    `Wrote ${quoted(flags.out)}, and ${count} ${count === 1 ? 'picture' : 'pictures'} beside it.${doubt && ` ${doubt}`}\n`,
  );
}

function gridIn(text: string): Grid {
  try {
    return parseLogs(text);
  } catch (error) {
    throw error instanceof UnclearLogs ? new UsageError(error.message) : error;
  }
}

/** The logs with their marks, the votes for each node, and a key. */
function drawn(grid: Grid, analysis: Analysis): string[] {
  const indexes = indexesIn(grid);
  const nameWidth = Math.max(5, ...grid.names.map(({ length }) => length));
  const row = (label: string, cells: readonly string[], rest = '') =>
    `${label.padEnd(nameWidth)}${cells.map((cell) => cell.padStart(4)).join('')}  ${rest}`.trimEnd();
  const isImpossible = analysis.possible.answer === 'impossible';
  const rows = analysis.votes.map(({ voters, canWin }, node) => {
    const cells = indexes.map((index) => {
      const term = grid.logs[node]?.[index - 1];
      const mark = markAt(analysis, node, index);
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
function printed(grid: Grid, analysis: Analysis, doubt: string): string {
  const width = Math.min(100, process.stdout.columns || 100);
  const answers = answersOf(grid, analysis);
  const { possible, elections, winners, safety } = answers;
  const { safeUpTo = 0 } = analysis;
  const node = grid.logs.findIndex((log) => compare(log, newestOf(grid.logs)) === 0);
  const border = [safeUpTo, safeUpTo + 1].map((index) =>
    answerAbout(grid, answers, { node, index }),
  );
  const reasons = [
    ...(analysis.possible.answer === 'possible' ? [] : [possible.reason]),
    ...border
      .filter((each) => each !== possible)
      .map(({ verdict, reason }) => `${verdict} ${reason}`),
  ];
  const example = border.at(-1)?.proof ?? proofsIn(answers)[0];
  const command = `  ${typed('run')} 6 --logs "${formatLogs(grid, '; ')}"`;
  const lines = blocks(
    [possible.verdict, ...(elections.length > 0 ? [winners, safety] : [])],
    drawn(grid, analysis),
    doubt ? [doubt] : [],
    reasons.flatMap((reason) => wrap(reason, width)),
    wrap(`${sayAssumed(grid)} ${elections.length > 0 ? restarted : ''}`.trim(), width).filter(
      Boolean,
    ),
    example
      ? [
          'Step through a run that shows an answer (--list names all):',
          `${command} --scenario ${nameOfProof(grid, example)}`,
        ]
      : [],
  );
  return `${lines.join('\n')}\n`;
}
