// `stress` can record one of MIT 6.5840's own tests. Such a run has two verdicts: that of the
// course's tester, and that of our judge, whose finding is a broken rule of Raft. This file writes
// the section of the summary for the tester's verdict.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import type { StressJudge } from '../judge/judge.ts';

const findingNote =
  'The problem below was found in the same run, but it is not necessarily why the test failed.';

const uncheckedHistoryNote =
  'The linearizability checker (Porcupine) timed out. The tester counts that as a pass, but linearizability was not verified.';

const maxLines = 12;

/** A tester may quote values of many kilobytes. They tend to differ at their ends. */
function shortenFailure(text: string): string {
  // A line of 240 characters or more keeps its first 100 and its last 120.
  const lines = text.split('\n').map((line) => line.replace(/^(.{100}).{20,}(.{120})$/, '$1 … $2'));
  return [...lines.slice(0, maxLines), ...(lines.length > maxLines ? ['…'] : [])].join('\n');
}

/**
 * Returns no section if the run is not a test of the course, or if the judge's section already says
 * why it has ended.
 */
export function buildTesterSections({
  header: { test },
  ending,
  finding,
}: StressJudge): SummarySection[] {
  if (test === undefined) return [];

  // 'trouble' means that the run could not go on. Without a finding, the judge's section says so.
  if (finding && ending?.reason === 'trouble') {
    return [{ heading: `${test} could not be finished`, lines: [['', ending.says ?? '']] }];
  }
  const hasTesterVerdict = ending?.reason === 'done';
  if (!hasTesterVerdict) return [];

  const { failure } = ending;
  if (!failure) {
    const heading = `${test} passed${finding ? ' despite the problem above' : ''}`;
    return [
      { heading, lines: ending.isHistoryUnchecked ? [['history', uncheckedHistoryNote]] : [] },
    ];
  }

  const lines: LabeledLine[] = [['tester', shortenFailure(failure.words)]];
  if (failure.lines !== '') lines.push(['at', failure.lines]);
  if (ending.says !== undefined) lines.push(['calls', ending.says]);
  if (finding) lines.push(['', findingNote]);
  return [{ heading: `${test} failed`, isBad: true, lines }];
}
