// Says where a lab's goroutines were when its run ended, in the student's own files and lines.

import type { LabeledLine, Section } from '../../../lib/terminal/section.ts';
import type { Accusation, Judge } from '../judge/judge.ts';
import { isCrash } from '../judge/crashes.ts';
import { headingOf } from './groups.ts';
import { serverOf } from './servers.ts';
import { saySeconds } from './words.ts';

function stackLines({ header, ending, groups }: Judge): LabeledLine[] {
  return (ending?.stacks ?? []).map(({ node = '', group, says, frames }) => {
    const own = groups.find((each) => each.header.group === group)?.header;
    const server = serverOf(own ?? header, node);
    const where = own && groups.length > 1 ? ` in ${group}` : '';
    const places = frames.map(({ name, file, line }) => `  ${file}:${line} in ${name}`);
    return [server ? `${node}, ${server}${where}` : node || 'where', [says, ...places].join('\n')];
  });
}

export const crashSection = (judge: Judge, finding: Accusation): Section => ({
  heading: headingOf(finding),
  isBad: true,
  lines: [
    ['', finding.says],
    ['time', `${saySeconds(finding.ms)} of virtual time`],
    ...stackLines(judge),
    ...(finding.assumes === undefined ? [] : [['assumes', finding.assumes] as const]),
  ],
});

/** For a run whose result is no crash, but that has ended with stacks. */
export function stackSections(judge: Judge): Section[] {
  const lines = judge.finding && isCrash(judge.finding.rule) ? [] : stackLines(judge);
  return lines.length > 0 ? [{ heading: 'Goroutines at the end of the run', lines }] : [];
}
