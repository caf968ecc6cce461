// When a student's Go lab crashes (it panics, deadlocks, or spins), the recording ends with the
// stacks of its goroutines. This file puts them into the summary, with the student's own files and
// lines. In a test with several Raft groups, each stack names its group.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import type { StressFinding, StressJudge } from '../judge/judge.ts';
import { isCrashCheck } from '../judge/crashes.ts';
import { formatProofHeading } from './groups.ts';
import { formatLabServerName } from './servers.ts';
import { formatMsAsSeconds } from './format.ts';

function buildStackLines({ header, ending, groups }: StressJudge): LabeledLine[] {
  return (ending?.stacks ?? []).map(({ node = '', group, says, frames }) => {
    const groupHeader = groups.find((each) => each.header.group === group)?.header;
    const server = formatLabServerName(groupHeader ?? header, node);
    const groupSuffix = groupHeader && groups.length > 1 ? ` in ${group}` : '';
    const locations = frames.map(({ name, file, line }) => `  ${file}:${line} in ${name}`);
    const plainLabel = node || 'where';
    const label = server ? `${node}, ${server}${groupSuffix}` : plainLabel;
    return [label, [says, ...locations].join('\n')];
  });
}

export const buildCrashSection = (judge: StressJudge, finding: StressFinding): SummarySection => ({
  heading: formatProofHeading(finding),
  isBad: true,
  lines: [
    ['', finding.says],
    ['time', `${formatMsAsSeconds(finding.ms)} of virtual time`],
    ...buildStackLines(judge),
    ...(finding.assumes === undefined ? [] : [['assumes', finding.assumes] as const]),
  ],
});

/**
 * Shows the stacks of a run whose result is not a crash. The section for a crash has them already.
 */
export function buildStackSections(judge: StressJudge): SummarySection[] {
  const lines = judge.finding && isCrashCheck(judge.finding.rule) ? [] : buildStackLines(judge);
  return lines.length > 0 ? [{ heading: 'Goroutines at the end of the run', lines }] : [];
}
