// Summarizes a stress run from its judge, which has read the run's recorded messages. A finding is
// a broken rule, and its exhibits are the messages that prove it. The summary is a list of sections
// with labeled lines, for the terminal or a page. Start here; the rest of this folder is:
//
// - one file for each kind of section or line, such as tester.ts, stacks.ts, and slowness.ts;
// - search.ts, the summary of many runs;
// - excerpt.ts and excerpt-*.ts, which cut the events around a finding out of the recording;
// - page.ts and page-*.ts, which draw that excerpt in HTML.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import type { StressFinding, StressJudge } from '../judge/judge.ts';
import type { MessageTypeStats } from '../judge/message-coverage.ts';
import type { FaultEvent, TimedEvent } from '../judge/recording.ts';
import { hasHiddenRules } from '../judge/unknown-names.ts';
import { buildSlownessSections } from './slowness.ts';
import { messageRules, describeRuleCoverage, listCheckedRules } from './coverage.ts';
import { describeUnreadMessageType, listUnreadMessageTypes } from './names-draft.ts';
import {
  buildGroupSections,
  formatProofHeading,
  formatGroupSuffix,
  buildNoFindingLines,
} from './groups.ts';
import type { LessonLinker } from './lessons.ts';
import { buildLessonLine } from './lessons.ts';
import { buildServerNameLines } from './servers.ts';
import { buildCrashSection, buildStackSections } from './stacks.ts';
import { isCrashCheck } from '../judge/crashes.ts';
import { buildTesterSections } from './tester.ts';
import { describeApplyCoverage } from './applied.ts';
import { buildElectionsOnlySection, lacksOnlyEntries } from './elections-only.ts';
import { buildEvidenceLine, formatGroupedCount, formatMsAsSeconds } from './format.ts';

export type StressVerdict = 'holds' | 'broken' | 'undecided';

/** With fewer leaders than this, most bugs have had no chance to show. */
const fewLeaders = 10;

/** Why the run can't be called clean, although nothing is proven. */
function findInconclusiveReason({ header, ending, history }: StressJudge): string | undefined {
  if (!ending) return 'The recording stops before the end of the run.';
  if (ending.reason === 'trouble') return ending.says ?? 'The run could not continue.';
  // The judge of the live run stopped it with a proof, but this judge has found none in it.
  if (ending.reason === 'proof') {
    return 'The run was stopped because a node appeared to violate a rule of Raft, but the recording does not confirm that. Repeat the run.';
  }

  // A run that one of the course's tests has made (`header.test`) has no clients of ours.
  if (header.test !== undefined) return undefined;
  if (history.answered === 0) {
    return 'No client request was answered in time, so linearizability could not be checked.';
  }
  if (history.undecided > 0) {
    return `Linearizability could not be decided for ${formatGroupedCount(history.undecided, 'key')}, because too many operations overlapped.`;
  }
  return undefined;
}

/** True if no message rule was checked, or if an unknown name kept one off. */
const hasCheckedTooLittle = (judge: StressJudge) =>
  listCheckedRules(judge).length === 0 || hasHiddenRules(judge.messageCoverage);

export function computeStressVerdict(judge: StressJudge): StressVerdict {
  if (judge.finding || judge.ending?.failure) return 'broken';
  if (hasCheckedTooLittle(judge)) return 'undecided';
  return findInconclusiveReason(judge) === undefined ? 'holds' : 'undecided';
}

/** The most important part comes first. */
export function summarizeStressRun(judge: StressJudge, lessonOf: LessonLinker): SummarySection[] {
  const { finding, ending, electionsOnly } = judge;
  const result = finding
    ? buildFindingSection(judge, finding, lessonOf)
    : buildNoFindingSection(judge);
  const rest = [
    ...buildStackSections(judge),
    ...buildGroupSections(judge),
    ...buildSlownessSections(judge, lessonOf),
    buildRunSection(judge),
    ...buildMessageSections(judge),
  ];

  // A lab that has only elections so far gets its own section, which replaces a clean result.
  if (electionsOnly.isShown) {
    const isClean = !finding && ending?.reason === 'done';
    return [...(isClean ? [] : [result]), buildElectionsOnlySection(judge), ...rest];
  }

  // If the run was a test of MIT's course, its tester's verdict comes first, unless it passed a run
  // in which we found a broken rule.
  const tester = buildTesterSections(judge);
  const isPassed = ending?.reason === 'done' && !ending.failure;
  return finding && isPassed ? [result, ...tester, ...rest] : [...tester, result, ...rest];
}

function buildFindingSection(
  judge: StressJudge,
  finding: StressFinding,
  lessonOf: LessonLinker,
): SummarySection {
  if (isCrashCheck(finding.rule)) return buildCrashSection(judge, finding);

  const { rule, says, exhibits, promiser, restartMs, remedy, assumes } = finding;
  const lines: LabeledLine[] = [
    ['rule', rule.name],
    ['', says],
    ...exhibits.map((exhibit): LabeledLine => [...buildEvidenceLine(exhibit), { isDrawn: true }]),
    ...buildServerNameLines(judge.header),
  ];
  if (restartMs !== undefined) {
    lines.push([
      'restart',
      `${promiser} was restarted between these events, at ${formatMsAsSeconds(restartMs)}. Check that a node persists its term, its vote, and its log before it replies, and restores them after a restart (Fig. 2 Persistent state).`,
    ]);
  }
  if (assumes !== undefined) lines.push(['assumes', assumes]);
  if (remedy !== undefined) lines.push(['remedy', remedy]);

  // A specific remedy replaces the rule's lesson, and may bring a lesson of its own.
  const defaultTopic = finding.isAboutSnapshot ? 'snapshot' : rule;
  const topic = remedy === undefined ? defaultTopic : finding.lesson;
  if (topic) lines.push(['paper', rule.paper], buildLessonLine(topic, lessonOf));
  if (restartMs !== undefined) lines.push(buildLessonLine('restart', lessonOf));

  return { heading: formatProofHeading(finding, formatGroupSuffix(judge)), isBad: true, lines };
}

const hiddenRulesLine: LabeledLine = [
  '',
  'The messages have names that `stress` does not know, so a bug might have gone unnoticed, and the exit code is 2. See "Rules that were off" below.',
];

function buildNoFindingSection(judge: StressJudge): SummarySection {
  const reason = findInconclusiveReason(judge);
  if (reason !== undefined) {
    const coverage = describeRuleCoverage(judge, 'Nothing was broken up to that point');
    // A reason of several lines can end with the program's output, which no sentence may join.
    const separator = reason.includes('\n') ? '\n' : ' ';
    const lines = [['', `${reason}${separator}${coverage}.`]] as const;
    return { heading: 'Could not judge', isBad: true, lines };
  }

  const warning = hasCheckedTooLittle(judge) && ({ isBad: true } as const);
  const nameLines = hasHiddenRules(judge.messageCoverage) ? [hiddenRulesLine] : [];
  if (judge.header.test !== undefined) {
    return {
      ...warning,
      heading:
        describeRuleCoverage(judge, 'The judge found no broken rule') + formatGroupSuffix(judge),
      lines: [...nameLines, ...buildNoFindingLines(judge)],
    };
  }
  return {
    ...warning,
    heading: describeRuleCoverage(judge, 'Nothing is broken in this run'),
    lines: [
      ...nameLines,
      [
        '',
        'The answers to clients were linearizable, and the cluster was serving requests at the end.',
      ],
    ],
  };
}

function buildRunSection(judge: StressJudge): SummarySection {
  const { header, history, messages, ms } = judge;
  const traffic = [formatGroupedCount(messages, 'message')];
  if (header.test === undefined) {
    traffic.push(formatGroupedCount(history.answered, 'answered operation'));
  }

  const nodes = formatGroupedCount(header.nodes.length, 'node');
  const lines: LabeledLine[] = [
    ['time', `${(ms / 1000).toFixed(1)} s with ${nodes}, seed ${header.seed}`],
    ['elections', describeElections(judge)],
    ['traffic', traffic.join(', ')],
  ];
  // For a Raft group under a service, the verdict already says that applied entries are not seen.
  if (header.group === undefined) lines.push(['applied', describeApplyCoverage(judge.applies)]);
  lines.push(['faults', describeFaults(judge)]);
  return { heading: 'The run', lines };
}

function describeElections(judge: StressJudge): string {
  const { terms, leaders } = judge.elections;
  if (judge.messages > 0 && terms.size === 0 && leaders.size === 0) {
    return 'unknown, because the messages are not understood';
  }

  const counts = `${formatGroupedCount(terms.size, 'election')}, ${formatGroupedCount(leaders.size, 'leader')}`;
  const areFew = terms.size > 0 && leaders.size < fewLeaders;
  const isCourseTest = judge.header.test !== undefined;
  if (areFew && !isCourseTest && computeStressVerdict(judge) === 'holds') {
    return `${counts}. With so few leaders, bugs can go unnoticed. Run for longer, or shorten the election timeout.`;
  }
  return counts;
}

function describeFaults({ faults }: StressJudge): string {
  const countOf = (type: TimedEvent['type']) => faults.get(type) ?? 0;

  // The type makes the compiler ask about each new kind of fault. The ends of faults are not
  // listed.
  const tally: Record<
    FaultEvent['type'] | 'drop' | 'copy',
    readonly [count: number, noun: string] | undefined
  > = {
    partition: [countOf('partition'), 'partition'],
    pause: [countOf('pause'), 'pause'],
    restart: [countOf('restart'), 'restart'],
    // Each restart follows a kill, which must not be counted twice.
    kill: [countOf('kill') - countOf('restart'), 'kill'],
    drop: [countOf('drop'), 'lost message'],
    copy: [countOf('copy'), 'duplicate'],
    heal: undefined,
    resume: undefined,
    calm: undefined,
  };
  const counts = Object.values(tally)
    .filter((each) => each !== undefined)
    .filter(([count]) => count > 0)
    .map(([count, noun]) => formatGroupedCount(count, noun));
  return counts.join(', ') || 'none';
}

/** A line of its own, so that the command is not wrapped. */
const seeNames = ['', "See: npx raft-notebook notebook 'stress-reference#other-names'"] as const;
const namesAdvice = [
  ['', 'Use `--names` to say what these message types and fields mean.'],
  seeNames,
] as const;

/**
 * Programs name their messages freely, so these sections say how the judge has read them, and which
 * rules were off because it could not. A rule's `needs` are the fields that it relies on.
 */
export function buildMessageSections(judge: StressJudge): SummarySection[] {
  const { finding, messages, header } = judge;
  if (messages === 0 || lacksOnlyEntries(judge)) return [];

  const rulesOff = groupRulesByMissingFeature(judge);
  const areAllRulesOn = rulesOff.size === 0;
  const findingRestsOnNames = finding !== undefined && finding.rule.needs.length > 0;

  // In a test of a service, the names of Raft's messages are noise unless something rests on them.
  if (header.group !== undefined && areAllRulesOn && !findingRestsOnNames) return [];

  const lines = buildMessageLines(judge, { listsUnusedFields: areAllRulesOn && !finding });
  if (findingRestsOnNames) {
    lines.push(
      ['', 'If a message type above was misinterpreted, use `--names` to say what it means.'],
      seeNames,
    );
  }
  const understood = { heading: 'Messages between nodes', lines };

  // After a finding, there is a bug to fix first. And the run may not have come to some messages.
  if (areAllRulesOn || finding) return [understood];
  return [understood, buildRulesOffSection(judge, rulesOff)];
}

/** Groups the names of the rules that were off by the first thing that each of them lacked. */
function groupRulesByMissingFeature({ messageCoverage }: StressJudge): Map<string, string[]> {
  const rulesOff = new Map<string, string[]>();
  for (const rule of messageRules) {
    const [feature] = messageCoverage.listMissingFeatures(rule);
    if (feature !== undefined) rulesOff.set(feature, [...(rulesOff.get(feature) ?? []), rule.name]);
  }
  return rulesOff;
}

function buildMessageLines(
  { messageCoverage, finder }: StressJudge,
  { listsUnusedFields }: { listsUnusedFields: boolean },
): LabeledLine[] {
  const types = [...messageCoverage.messageTypes.values()].sort((a, b) =>
    a.type.localeCompare(b.type, 'en'),
  );
  const lines = types
    .filter(({ isPassedOn }) => !isPassedOn)
    .map((stats): LabeledLine => [stats.type, describeMessageType(stats, listsUnusedFields)]);

  const passedOn = types.filter(({ isPassedOn }) => isPassedOn).map(({ type }) => type);
  if (passedOn.length > 0) {
    lines.push(['clients', `forwarded between nodes: ${passedOn.join(', ')}`]);
  }
  if (finder.oddEntryTerm !== undefined) {
    lines.push(['entries', `entries.${finder.oddEntryTerm} is read as the term of an entry`]);
  }
  if (finder.unused.size > 0) {
    lines.push([
      'names',
      `in your names file, but not in any message: ${[...finder.unused].join(', ')}`,
    ]);
  }
  return lines;
}

function describeMessageType(
  { means, because, unread, count, unpaired }: MessageTypeStats,
  listsUnusedFields: boolean,
): string {
  const total = count.toLocaleString('en-US');
  if (means !== undefined) {
    // A reply is unpaired if we can't tell which request it answers. Up to a tenth go unmentioned.
    if (unpaired <= count / 10) return `${means} (${total})`;
    const percent = Math.round((100 * unpaired) / count);
    return `${means} (${total}); ${percent}% of these replies can't be matched to a specific request, so they are weaker evidence`;
  }

  const reason = because ? `, because ${because}` : '';
  const fields =
    listsUnusedFields && unread.size > 0
      ? `; fields not used: ${[...unread.keys()].join(', ')}`
      : '';
  return `not understood${reason} (${total})${fields}`;
}

/** How a sentence puts the features whose names alone would be unclear. */
const featureDescriptions: Readonly<Record<string, string>> = {
  'entries with their place and term': 'log entries with a recognizable index and term',
  'the field voteGranted': 'the field voteGranted set to true',
  'the field success': 'the field success set to true',
};

function buildRulesOffSection(
  judge: StressJudge,
  rulesOff: ReadonlyMap<string, readonly string[]>,
): SummarySection {
  const lines: LabeledLine[] = [];
  for (const [feature, names] of rulesOff) {
    const rules = names.length === 1 ? 'this rule' : 'these rules';
    lines.push([
      '',
      `No message showed ${featureDescriptions[feature] ?? feature}, so ${rules} could not be checked: ${names.join('; ')}.`,
    ]);
  }

  const suspects = listUnreadMessageTypes(judge);
  for (const stats of suspects) lines.push(['cause', describeUnreadMessageType(stats)]);
  if (suspects.length > 0) lines.push(...namesAdvice);
  return { heading: 'Rules that were off', lines };
}
