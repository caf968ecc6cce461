// `--logs`: answers the questions about some logs in the terminal, opens the runs that prove the answers, or writes a worksheet.

import { analyze } from '../../../lib/logs/analyze.ts';
import type { Logs } from '../../../lib/logs/logs.ts';
import { nameOf } from '../../../lib/logs/logs.ts';
import { formatLogs, parseLogs, UnclearLogs } from '../../../lib/logs/parse.ts';
import type { Answer, Answers } from '../../../lib/logs/words.ts';
import { answersOf, assumptions, proofsIn, questionsIn } from '../../../lib/logs/words.ts';
import type { StepperFlags } from '../../../lib/stepper/open.ts';
import { open } from '../../../lib/stepper/open.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { beside, wrap } from '../../../lib/terminal/text.ts';
import { quoted, typed } from '../../../lib/terminal/typed.ts';
import { blocks } from '../../../lib/trace/words.ts';
import { nameOfProof, proofOf } from '../scenarios/proofs.ts';
import { chapter } from './chapter.ts';

export async function openLogs(text: string, flags: StepperFlags): Promise<void> {
  const other = (['trace', 'challenge', 'moves'] as const).find(
    (flag) => flags[flag] !== undefined,
  );
  if (other) throw new UsageError(`--logs has runs of its own; leave out --${other}.`);
  const logs = logsIn(text);
  const answers = answersOf(logs, analyze(logs));
  if (flags.list || flags.scenario !== undefined) {
    const scenarios = proofsIn(answers).map((proof) => proofOf(logs, proof));
    if (scenarios.length === 0)
      throw new UsageError(`There is no run to show. ${answers.possible.verdict}`);
    return open({ ...chapter, scenarios, testScenarios: [], challenges: [] }, flags);
  }
  if (flags.step !== undefined) throw new UsageError('With --logs, --step needs --scenario.');
  if (flags.out === undefined) return void process.stdout.write(printed(logs, answers));
  if (flags.print) throw new UsageError('--out writes the answers to a file; leave out --print.');
  if (!/\.md$/i.test(flags.out))
    throw new UsageError(
      `With --logs, --out needs a file whose name ends in .md, not ${quoted(flags.out)}. For the trace of one run, add --scenario.`,
    );
  const { writeWorksheet } = await import('./worksheet.ts');
  const count = writeWorksheet(logs, answers, flags.out);
  process.stdout.write(
    `Wrote ${quoted(flags.out)}, and ${count} ${count === 1 ? 'picture' : 'pictures'} beside it.\n`,
  );
}

function logsIn(text: string): Logs {
  try {
    return parseLogs(text);
  } catch (error) {
    throw error instanceof UnclearLogs ? new UsageError(error.message) : error;
  }
}

function printed(logs: Logs, answers: Answers): string {
  const width = Math.min(100, process.stdout.columns || 100);
  const row = (label: string, cells: readonly (number | string)[]) =>
    label.padEnd(5) + cells.map((cell) => String(cell).padStart(3)).join('');
  const longest = Math.max(...logs.map(({ length }) => length));
  const item = ({ verdict, reason, proof }: Answer) =>
    beside('  - ', `${verdict} ${reason}${proof ? ` [${nameOfProof(proof)}]` : ''}`, width);
  const proofs = proofsIn(answers);
  const example = proofs.find(({ kind }) => kind === 'loss') ?? proofs[0];
  const lines = blocks(
    [
      row(
        'index',
        Array.from({ length: longest }, (_, at) => at + 1),
      ),
      ...logs.map((log, node) => row(nameOf(node), log.length > 0 ? log : ['-'])),
    ],
    ...questionsIn(answers).map(({ asks, summary, parts, remark }) =>
      blocks(
        [...wrap(`${asks} ${summary}`.trim(), width), ...parts.flatMap(item)],
        remark ? wrap(remark, width) : [],
      ),
    ),
    wrap(assumptions, width),
    example
      ? [
          ...wrap(
            'Each name in brackets is a run that shows the answer. To step through one:',
            width,
          ),
          `  ${typed('run')} 6 --logs "${formatLogs(logs)}" --scenario ${nameOfProof(example)}`,
        ]
      : [],
  );
  return `${lines.join('\n')}\n`;
}
