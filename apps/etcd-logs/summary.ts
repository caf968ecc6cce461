// Says in a few lines what a log shows: what is broken, who led when, and how much of each property was checked.

import { electionSafety } from '../../lib/checks/properties/election.ts';
import type { Violation } from '../../lib/checks/property.ts';
import type { SummarySection } from '../../lib/terminal/section.ts';
import { onlyTermsLimitation } from './check.ts';
import type { LogCheckReport } from './check-trace.ts';
import { allLogChecks } from './check-trace.ts';
import type { TimelineLeadership } from './timeline.ts';

/** Leaders seldom change. If there are more of them, only the first and the last are shown. */
const maxReigns = 8;

/** The most important part comes first. */
export const summarizeEtcdTraces = (report: LogCheckReport): SummarySection[] => [
  ...violationSections(report),
  ...troubleSection(report),
  leaderSection(report),
  propertySection(report),
];

/** The broken properties: first those of Figure 3, then those that may have led to it. */
export function listViolationsSafetyFirst({ violations }: LogCheckReport): readonly Violation[] {
  const isSafety = ({ paper }: Violation) => paper.includes('Fig. 3');
  const all = [...violations.values()];
  return [...all.filter(isSafety), ...all.filter((each) => !isSafety(each))];
}

const violationSections = (report: LogCheckReport): SummarySection[] =>
  listViolationsSafetyFirst(report).map(({ property, paper, earlier, later }, place) => ({
    heading: `${place === 0 ? 'Broken' : 'Also broken'}: ${property} (${paper})`,
    isBad: true,
    lines: [earlier, later].map(
      ({ step, says }) => [report.timeline.formatLocation(step), says] as const,
    ),
  }));

/** What could not be read. */
function troubleSection({
  unreadable,
  unreadableCount,
  gaps,
  missing,
  timeline,
}: LogCheckReport): SummarySection[] {
  const more = unreadableCount - unreadable.length;
  const lines = [
    ...unreadable.map(({ line, expected }) => [timeline.formatLocation(line), expected] as const),
    ...(more > 0 ? [['', `and ${more} more such lines`] as const] : []),
    ...(gaps > 0 ? [['', `Lines are missing in ${gaps} places.`] as const] : []),
    ...(missing.length > 0
      ? [['', `There are no events of ${missing.join(' ')}, so less is known of them.`] as const]
      : []),
  ];
  return lines.length === 0 ? [] : [{ heading: 'Left out', lines }];
}

function leaderSection({ timeline }: LogCheckReport): SummarySection {
  const { leaderships: reigns } = timeline;
  const hidden = reigns.length - maxReigns;
  const say = (reign: TimelineLeadership) => {
    const { leader, end } = reign;
    const { node, term, line, voters } = leader;
    const votes = voters ? `, elected by ${[...voters].sort().join(' ')}` : '';
    const why = timeline.describeElectionCause(reign);
    return [
      [`term ${term}`, `${node} leads from ${timeline.formatLocation(line)}${votes}`] as const,
      ...(why === undefined ? [] : [['', `Why: ${why}.`] as const]),
      ...(end ? [['', `Until ${timeline.formatLocation(end.line)}: ${end.says}.`] as const] : []),
    ];
  };
  return {
    heading: 'Who led when, and why',
    lines:
      reigns.length === 0
        ? [['', 'No node became leader.']]
        : hidden <= 0
          ? reigns.flatMap(say)
          : [
              ...reigns.slice(0, maxReigns / 2).flatMap(say),
              ['', `… ${hidden} more leaders …`],
              ...reigns.slice(-maxReigns / 2).flatMap(say),
            ],
  };
}

const twoLeaders = 'With two leaders in one term, terms no longer tell entries apart.';

function propertySection({ violations }: LogCheckReport): SummarySection {
  const holding = allLogChecks.filter(({ property }) => !violations.has(property.name));
  const reasons = new Map<string, string[]>();
  for (const { property, limitation: hidden = '' } of holding) {
    reasons.set(hidden, [...(reasons.get(hidden) ?? []), property.name]);
  }
  const whole = reasons.get('') ?? [];
  reasons.delete('');
  // Two leaders of one term can append different entries with the same index and term.
  const ambiguous = violations.has(electionSafety.name)
    ? reasons.get(onlyTermsLimitation)
    : undefined;
  if (ambiguous) reasons.delete(onlyTermsLimitation);
  return {
    heading: violations.size === 0 ? 'Every property that this log can show holds' : 'What holds',
    lines: [
      ['yes', whole.join(', ')],
      ...[...reasons].map(
        ([reason, names]) => ['in part', `${names.join(', ')}. ${reason}`] as const,
      ),
      ...(ambiguous ? [['unknown', `${ambiguous.join(', ')}. ${twoLeaders}`] as const] : []),
      ['unknown', 'Everything about commands, clients and disks, such as Linearizability'],
    ],
  };
}
