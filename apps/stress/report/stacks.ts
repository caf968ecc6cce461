// Says where a lab's goroutines were when its run ended, in the student's own files and lines.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import type { StressFinding, StressJudge } from '../judge/judge.ts';
import { isCrashCheck } from '../judge/crashes.ts';
import { formatProofHeading } from './groups.ts';
import { formatLabServerName } from './servers.ts';
import { formatMsAsSeconds } from './format.ts';

function stackLines({ header, ending, groups }: StressJudge): LabeledLine[] {
  return (ending?.stacks ?? []).map(({ node = '', group, says, frames }) => {
    const own = groups.find((each) => each.header.group === group)?.header;
    const server = formatLabServerName(own ?? header, node);
    const where = own && groups.length > 1 ? ` in ${group}` : '';
    const places = frames.map(({ name, file, line }) => `  ${file}:${line} in ${name}`);
    return [server ? `${node}, ${server}${where}` : node || 'where', [says, ...places].join('\n')];
  });
}

export const buildCrashSection = (judge: StressJudge, finding: StressFinding): SummarySection => ({
  heading: formatProofHeading(finding),
  isBad: true,
  lines: [
    ['', finding.says],
    ['time', `${formatMsAsSeconds(finding.ms)} of virtual time`],
    ...stackLines(judge),
    ...(finding.assumes === undefined ? [] : [['assumes', finding.assumes] as const]),
  ],
});

/** For a run whose result is no crash, but that has ended with stacks. */
export function buildStackSections(judge: StressJudge): SummarySection[] {
  const lines = judge.finding && isCrashCheck(judge.finding.rule) ? [] : stackLines(judge);
  return lines.length > 0 ? [{ heading: 'Goroutines at the end of the run', lines }] : [];
}
