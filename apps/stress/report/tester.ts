// Says what the course's tester made of a run. The judge has a verdict of its own.

import type { SummarySection } from '../../../lib/terminal/section.ts';
import type { StressJudge } from '../judge/judge.ts';

const beside =
  'The finding below is from the same run. That does not show that it made the test fail.';

const unchecked =
  'Porcupine ran out of time, which the tester counts as a pass. Linearizability was not shown.';

const maxLines = 12;

/** A tester may quote values of many kilobytes. They tend to differ at their ends. */
function shortened(words: string): string {
  const lines = words
    .split('\n')
    .map((line) => line.replace(/^(.{100}).{20,}(.{120})$/, '$1 … $2'));
  return [...lines.slice(0, maxLines), ...(lines.length > maxLines ? ['…'] : [])].join('\n');
}

/** There is none if the run is no test of the course, or if the judge's section says why it has ended. */
export function buildTesterSections({
  header: { test },
  ending,
  finding,
}: StressJudge): SummarySection[] {
  if (test !== undefined && finding && ending?.reason === 'trouble') {
    return [{ heading: `${test} could not be finished`, lines: [['', ending.says ?? '']] }];
  }
  if (test === undefined || ending?.reason !== 'done') return [];
  const { failure } = ending;
  if (!failure) {
    const heading = `${test} passed${finding ? ' in spite of this' : ''}`;
    return [{ heading, lines: ending.isHistoryUnchecked ? [['history', unchecked]] : [] }];
  }
  const lines: SummarySection['lines'] = [
    ['tester', shortened(failure.words)],
    ...(failure.lines === '' ? [] : [['at', failure.lines] as const]),
    ...(ending.says === undefined ? [] : [['calls', ending.says] as const]),
    ...(finding ? [['', beside] as const] : []),
  ];
  return [{ heading: `${test} failed`, isBad: true, lines }];
}
