// Summarizes a checked event trace for the terminal or a page: which properties are broken, what
// could not be read, who led when, and how completely each property was checked. A section is a
// heading with lines of the form [label, text].

import { electionSafety } from '../../lib/checks/properties/election.ts';
import type { Violation } from '../../lib/checks/property.ts';
import type { LabeledLine, SummarySection } from '../../lib/terminal/section.ts';
import { onlyTermsLimitation } from './check.ts';
import type { LogCheckReport } from './check-trace.ts';
import { allLogChecks } from './check-trace.ts';
import type { LeadershipTimeline, TimelineLeadership } from './timeline.ts';

/** If there are more leaderships than this, only the first few and the last few are shown. */
const maxLeadershipsShown = 8;

/** Returns the sections, with the most important first. */
export const summarizeEtcdTraces = (report: LogCheckReport): SummarySection[] => [
  ...buildViolationSections(report),
  ...buildLeftOutSections(report),
  { heading: 'Who led when, and why', lines: describeLeaderships(report.timeline) },
  buildPropertySection(report),
];

/** Lists violations of the guarantees in Figure 3 first, and then those that may have led there. */
export function listViolationsSafetyFirst({ violations }: LogCheckReport): readonly Violation[] {
  const isSafety = ({ paper }: Violation) => paper.includes('Fig. 3');
  const all = [...violations.values()];
  return [...all.filter(isSafety), ...all.filter((violation) => !isSafety(violation))];
}

const buildViolationSections = (report: LogCheckReport): SummarySection[] =>
  listViolationsSafetyFirst(report).map(({ property, paper, earlier, later }, position) => ({
    heading: `${position === 0 ? 'Broken' : 'Also broken'}: ${property} (${paper})`,
    isBad: true,
    lines: [earlier, later].map(
      ({ step, says }) => [report.timeline.formatLocation(step), says] as const,
    ),
  }));

function buildLeftOutSections(report: LogCheckReport): SummarySection[] {
  const { unreadable, unreadableCount, gaps, missing, timeline } = report;
  const lines = unreadable.map(({ line, expected }): LabeledLine => [
    timeline.formatLocation(line),
    expected,
  ]);

  const unlistedCount = unreadableCount - unreadable.length;
  if (unlistedCount > 0) {
    lines.push(['', `and ${unlistedCount} more such ${unlistedCount === 1 ? 'line' : 'lines'}`]);
  }
  if (gaps > 0) {
    lines.push(['', `Lines are missing in ${gaps} ${gaps === 1 ? 'place' : 'places'}.`]);
  }
  if (missing.length > 0) {
    lines.push([
      '',
      `The log has no events from ${missing.join(' ')}, so less is known about ${missing.length === 1 ? 'that node' : 'those nodes'}.`,
    ]);
  }
  return lines.length === 0 ? [] : [{ heading: 'Left out', lines }];
}

function describeLeaderships(timeline: LeadershipTimeline): LabeledLine[] {
  const { leaderships } = timeline;
  if (leaderships.length === 0) return [['', 'No node became leader.']];

  const describe = (leadership: TimelineLeadership) => describeLeadership(leadership, timeline);
  const hiddenCount = leaderships.length - maxLeadershipsShown;
  if (hiddenCount <= 0) return leaderships.flatMap(describe);
  return [
    ...leaderships.slice(0, maxLeadershipsShown / 2).flatMap(describe),
    ['', `… ${hiddenCount} more leaders …`],
    ...leaderships.slice(-maxLeadershipsShown / 2).flatMap(describe),
  ];
}

function describeLeadership(
  leadership: TimelineLeadership,
  timeline: LeadershipTimeline,
): LabeledLine[] {
  const { leader, end } = leadership;
  const { node, term, line, voters } = leader;
  const votes = voters ? `, elected by ${[...voters].sort().join(' ')}` : '';
  const lines: LabeledLine[] = [
    [`term ${term}`, `${node} leads from ${timeline.formatLocation(line)}${votes}`],
  ];

  const cause = timeline.describeElectionCause(leadership);
  if (cause !== undefined) lines.push(['', `Why: ${cause}.`]);
  if (end) lines.push(['', `Until ${timeline.formatLocation(end.line)}: ${end.says}.`]);
  return lines;
}

const twoLeadersNote =
  'With two leaders in one term, an index and a term no longer identify an entry.';

/** Lists the properties that are not violated, grouped by what their checks cannot see. */
function buildPropertySection({ violations }: LogCheckReport): SummarySection {
  // Two leaders of one term can append different entries with the same index and term.
  const areTermsAmbiguous = violations.has(electionSafety.name);
  const fullyChecked: string[] = [];
  const undecided: string[] = [];
  const namesByLimitation = new Map<string, string[]>();
  for (const { property, limitation } of allLogChecks) {
    const { name } = property;
    if (violations.has(name)) continue;
    if (limitation === undefined) fullyChecked.push(name);
    else if (areTermsAmbiguous && limitation === onlyTermsLimitation) undecided.push(name);
    else namesByLimitation.set(limitation, [...(namesByLimitation.get(limitation) ?? []), name]);
  }

  const lines: LabeledLine[] = [['yes', fullyChecked.join(', ')]];
  for (const [limitation, names] of namesByLimitation) {
    lines.push(['in part', `${names.join(', ')}. ${limitation}`]);
  }
  if (undecided.length > 0) lines.push(['unknown', `${undecided.join(', ')}. ${twoLeadersNote}`]);
  lines.push(['unknown', 'Everything about commands, clients and disks, such as Linearizability']);
  return {
    heading: violations.size === 0 ? 'Every property that this log can show holds' : 'What holds',
    lines,
  };
}
