// Start here. This folder reads the ordinary logs of etcd's members, and this file summarizes them:
// who led when, what triggered each change, and how long nobody led. Read the rest in this order:
//
// - phrases.ts recognizes a line, and facts.ts makes it a "fact" by adding its member and term.
// - leaderships.ts finds the leader of each term, and leadership-ends.ts finds what ended it.
// - campaigns.ts, refusals.ts, and warnings.ts supply the other parts of the summary.

import { electionSafety } from '../../../lib/checks/properties/election.ts';
import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import { binarySearchFirst } from '../binary-search.ts';
import { isKnownBefore, msBetween, formatApproximateDuration } from '../times.ts';
import { describeFailedCampaign, findFailedCampaigns } from './campaigns.ts';
import type { LeadershipEnd } from './leadership-ends.ts';
import { findLeadershipEnd } from './leadership-ends.ts';
import type { ServerLogFact, ServerLogs } from './facts.ts';
import { formatTimeOrLine } from './facts.ts';
import { LaterTermLookup } from './later-terms.ts';
import { describeVoteRefusals } from './refusals.ts';
import type { LoggedLeadership, LoggedLeaderships } from './leaderships.ts';
import { findProvenLeader, findLoggedLeaderships } from './leaderships.ts';
import type { LeaderChange, EtcdWarning, EtcdWarningKind } from './warnings.ts';
import { describeEtcdWarnings, groupWarningsByLeaderChange } from './warnings.ts';

/** What a lesson can explain. */
export type LogLessonTopic =
  | 'slow disk'
  | 'lost disk'
  | 'lost majority'
  | 'broken link'
  | 'reading logs';

/** The line that sends a reader to the lesson about a topic. */
export type LessonLineBuilder = (topic: LogLessonTopic) => LabeledLine;

/** A lost peer has no topic, because a crash and a broken link both look like that. */
const topics: Partial<Record<EtcdWarningKind, LogLessonTopic>> = {
  'slow disk': 'slow disk',
  'late heartbeat': 'slow disk',
  'lost entries': 'lost disk',
};

interface LeadershipAnalysis {
  readonly leadership: LoggedLeadership;
  readonly end: LeadershipEnd | undefined;
  /** True if a newer term had already overtaken the election, so its end is not another loss. */
  readonly isOvertaken: boolean;
  /** The first line of any member in a later term. */
  readonly later: ServerLogFact | undefined;
}

/** Returns the sections, with the most important first. */
export function summarizeServerLogs(
  logs: ServerLogs,
  lessonLine: LessonLineBuilder,
): SummarySection[] {
  const { facts } = logs;
  const { leaderships, conflict } = findLoggedLeaderships(facts);
  const analyses = analyzeLeaderships(leaderships, facts);
  return [
    ...conflictSection(conflict, logs),
    memberSection(facts, listMembersWithoutLogs(facts)),
    { heading: 'Who led when, and why', lines: describeHistory(analyses, logs, lessonLine) },
    ...lossSection(analyses),
    campaignSection(facts, lessonLine),
    { heading: 'Refused votes', lines: describeVoteRefusals(facts) },
    ...temporarySection(logs),
    limitsSection(conflict !== undefined),
  ].filter((section) => section.lines.length > 0);
}

/** Another leader of the same term is not a successor. */
const findSuccessor = (leaderships: readonly LoggedLeadership[], { term }: LoggedLeadership) =>
  leaderships[binarySearchFirst(leaderships, (other) => other.term > term)];

function analyzeLeaderships(
  leaderships: readonly LoggedLeadership[],
  facts: readonly ServerLogFact[],
): LeadershipAnalysis[] {
  const laterTerms = new LaterTermLookup(facts);
  return leaderships.map((leadership, position) => {
    const { leader, term, start } = leadership;
    const next = findSuccessor(leaderships, leadership);
    const end = findLeadershipEnd(leadership, next, laterTerms.findForMember(leader, term));

    const isBetweenLeaders = position > 0 && next !== undefined;
    const deposedBy = end?.trigger === 'newer term' ? end.at?.other : undefined;
    const isOvertaken =
      isBetweenLeaders &&
      deposedBy !== undefined &&
      laterTerms.wasAhead(deposedBy, term, start?.time);
    return { leadership, end, isOvertaken, later: laterTerms.findForAnyMember(term) };
  });
}

function listMembersWithoutLogs(facts: readonly ServerLogFact[]): string[] {
  const mentioned = new Set<string>();
  for (const { kind, other, former } of facts) {
    if (kind === 'removes') continue;
    if (other !== undefined) mentioned.add(other);
    if (former !== undefined) mentioned.add(former);
  }
  const writers = new Set(facts.map(({ node }) => node));
  return [...mentioned].filter((id) => !writers.has(id)).sort();
}

/** Describes each leadership, followed by the warnings from the time of its end. */
function describeHistory(
  analyses: readonly LeadershipAnalysis[],
  { facts, warnings }: ServerLogs,
  lessonLine: LessonLineBuilder,
): LabeledLine[] {
  if (analyses.length === 0) {
    return [
      describeNoLeader(facts),
      ...describeWarningsAndLessons(warnings, undefined, lessonLine),
    ];
  }

  const hasAllLogs = listMembersWithoutLogs(facts).length === 0;
  const lasting = analyses
    .filter(({ isOvertaken }) => !isOvertaken)
    .map(({ leadership }) => leadership);
  const successorOf = ({ leadership }: LeadershipAnalysis) => findSuccessor(lasting, leadership);
  const changes = analyses.map((analysis) => findLeaderChange(analysis, successorOf(analysis)));
  const warningsByChange = groupWarningsByLeaderChange(changes, warnings);
  return analyses.flatMap((analysis, position) => {
    const lines = describeLeadership(analysis, successorOf(analysis), hasAllLogs);
    if (!changes[position]) return lines;
    return [
      ...lines,
      ...describeWarningsAndLessons(warningsByChange[position] ?? [], analysis.end, lessonLine),
    ];
  });
}

function findLeaderChange(
  { leadership: { leader, term }, end, isOvertaken }: LeadershipAnalysis,
  next: LoggedLeadership | undefined,
): LeaderChange | undefined {
  if (!end || isOvertaken) return undefined;
  // The change lasts until the next leader wins. A line in which another member merely learns of
  // that leader may come much later, so it is used only if no line marks this leadership's end.
  const isWinLogged = next?.start?.kind === 'leads';
  const to = isWinLogged || !end.at ? next?.start?.time : undefined;
  return { leader, term, from: end.at?.time, to };
}

/** etcd's own warnings, and the lessons about them. */
function describeWarningsAndLessons(
  warnings: readonly EtcdWarning[],
  end: LeadershipEnd | undefined,
  lessonLine: LessonLineBuilder,
): LabeledLine[] {
  const about = new Set(warnings.flatMap(({ kind }) => topics[kind] ?? []));
  if (end?.trigger === 'lost majority') about.add('lost majority');
  if (about.size === 0) about.add('reading logs');
  const quotes = describeEtcdWarnings(warnings).map((says): LabeledLine => ['', says]);
  const intro = end
    ? 'These were logged around that time, and may or may not be the cause:'
    : 'In these logs:';
  return [
    ...(quotes.length > 0 ? [['warnings', intro] as const, ...quotes] : []),
    ...[...about].map(lessonLine),
  ];
}

function campaignSection(
  facts: readonly ServerLogFact[],
  lessonLine: LessonLineBuilder,
): SummarySection {
  const campaigns = findFailedCampaigns(facts);
  const lines = campaigns.map((each): LabeledLine => [
    `term ${each.first.term}`,
    describeFailedCampaign(each),
  ]);
  if (campaigns.some(({ minority }) => minority)) {
    lines.push([
      '',
      "A member that doesn't respond might be down, slow, or cut off. It might also be ignoring the election because it still hears from a leader.",
    ]);
  }
  if (campaigns.some(({ minority, isBack }) => minority && !isBack)) {
    lines.push(lessonLine('lost majority'));
  }
  if (campaigns.some(({ isBack }) => isBack)) lines.push(lessonLine('broken link'));
  return { heading: 'Unsuccessful elections', lines };
}

function temporarySection({ temporary }: ServerLogs): SummarySection[] {
  const lines = temporary.map(([first, last]): LabeledLine => {
    const from = Math.min(first.line, last.line);
    const to = Math.max(first.line, last.line);
    return ['', `${from === to ? `line ${from}` : `lines ${from} to ${to}`} of ${first.file}`];
  });
  if (lines.length === 0) return [];
  const why =
    'When k3s or RKE2 starts, it runs one member alone on a copy of its data. That temporary member is not part of your cluster, so these lines were ignored:';
  return [{ heading: 'Left out: a temporary etcd', lines: [['', why], ...lines] }];
}

function conflictSection(
  conflict: LoggedLeaderships['conflict'],
  logs: ServerLogs,
): SummarySection[] {
  if (!conflict) return [];
  const lines = conflict.map((fact): LabeledLine => [
    `line ${fact.line}`,
    `${findProvenLeader(fact)} leads term ${fact.term}, according to ${fact.file}`,
  ]);
  const heading = `Broken: ${electionSafety.name} (${electionSafety.paper})`;
  return [
    {
      heading,
      isBad: true,
      lines: [...lines, ...describeConflictCause(conflict, logs)],
    },
  ];
}

/** A cluster that was forced keeps its ID, and counts on from the term of its one member. */
function describeConflictCause(
  [first, second]: readonly [ServerLogFact, ServerLogFact],
  { forced }: ServerLogs,
): LabeledLine[] {
  // A forced start can be the cause if its term is earlier. If it has no term, times must decide.
  const before = forced.filter(({ term, time }) => {
    if (term !== undefined) return term < first.term;
    const isAfterBoth = isKnownBefore(first.time, time) && isKnownBefore(second.time, time);
    return !isAfterBoth;
  });
  const ofLeader = before.findLast(
    ({ node }) => node === findProvenLeader(first) || node === findProvenLeader(second),
  );
  // A forced start of one of the two leaders is the likeliest cause. Otherwise, take the last one.
  const cause = ofLeader ?? before.at(-1);
  if (!cause) return [['', 'This is a violation only if these logs are from the same cluster.']];
  const { node = 'A member', time, line, file } = cause;
  return [
    [
      `line ${line}`,
      `${node} was forced to start a new cluster (--force-new-cluster)${time ? ` at ${time.text}` : ''}, according to ${file}`,
    ],
    [
      '',
      `The forced restart made that member the only voter, without the consent of the other members. If those members kept running, there were two clusters, and each could elect a leader for the same term. Raft's guarantees don't hold across a forced restart. If both clusters took writes, their data might differ.`,
    ],
  ];
}

function memberSection(
  facts: readonly ServerLogFact[],
  missing: readonly string[],
): SummarySection {
  const files = new Map<string, Set<string>>();
  for (const { node, file } of facts) files.getOrInsert(node, new Set()).add(file);
  return {
    heading: 'Members',
    lines: [
      ...[...files]
        .map(([node, names]): LabeledLine => ['', `${node} in ${[...names].join(', ')}`])
        .sort((a, b) => a[1].localeCompare(b[1])),
      ...missing.map((node): LabeledLine => ['', `${node}, only mentioned by others`]),
    ],
  };
}

function describeNoLeader(facts: readonly ServerLogFact[]): LabeledLine {
  const elections = facts.filter(({ kind }) => kind === 'campaigns');
  const first = elections[0];
  const last = elections.at(-1);
  const says = 'These logs name no leader.';
  if (!first || !last) return ['', says];
  const attempts =
    first === last
      ? `${first.node} started an election at ${formatTimeOrLine(first)}.`
      : `Members started ${elections.length} elections, including one at ${formatTimeOrLine(first)} and one at ${formatTimeOrLine(last)}.`;
  return ['', `${says} ${attempts}`];
}

function describeStart(start: ServerLogFact | undefined): string {
  if (!start) return "led; the logs don't show when it was elected";
  if (start.kind === 'leads') return `leads from ${formatTimeOrLine(start)}`;
  return `leads, as ${start.node} learns at ${formatTimeOrLine(start)}`;
}

function describeLeadership(
  { leadership, end, isOvertaken, later }: LeadershipAnalysis,
  next: LoggedLeadership | undefined,
  hasAllLogs: boolean,
): LabeledLine[] {
  const { leader, term, start, voters, isTermUnsure } = leadership;
  const label = `term ${isTermUnsure ? '≤' : ''}${term}`;
  if (isOvertaken && start) {
    return [
      [
        label,
        `${leader} won at ${formatTimeOrLine(start)}, but stepped down because ${end?.at?.other} was already in term ${end?.at?.term}.`,
      ],
    ];
  }

  const votes = voters.length > 0 ? `, with votes from ${voters.join(' ')}` : '';
  const first: LabeledLine = [label, `${leader} ${describeStart(start)}${votes}`];
  if (!end) {
    const but = later
      ? `, but ${later.node} was in term ${later.term} by ${formatTimeOrLine(later)}`
      : '';
    return [first, ['', `The logs don't show this leadership ending${but}.`]];
  }
  if (end.isUnsure) {
    return [
      first,
      [
        '',
        `${end.says} The logs name no later leader, and don't show whether ${leader} continued to lead the other members.`,
      ],
    ];
  }
  return [
    first,
    ['', `End: ${end.trigger}. ${end.says}`],
    ['', describeTimeWithoutLeader(leadership, end, next, hasAllLogs)],
  ];
}

function describeTimeWithoutLeader(
  leadership: LoggedLeadership,
  { at, isNoticed }: LeadershipEnd,
  next: LoggedLeadership | undefined,
  hasAllLogs: boolean,
): string {
  if (!next) return 'The logs name no later leader.';
  const from = at?.time;
  const to = next.start?.time;
  const ms = msBetween(from, to);
  const isRough = from?.isWholeSeconds === true || to?.isWholeSeconds === true;
  if (Number.isNaN(ms)) return "The logs don't show how long there was no leader.";
  // A slightly negative gap is put down to rounding or to a small difference between clocks.
  const toleranceMs = isRough ? 1000 : 100;
  if (ms <= -toleranceMs) {
    return "The clocks disagree, so the logs don't show how long there was no leader.";
  }
  // A member whose log is missing may have led a term in between, or long before another one heard
  // of it.
  const isWinLogged = next.start?.kind === 'leads';
  const isNoLeaderMissed = hasAllLogs || next.term === leadership.term + 1;
  const isSure = isWinLogged && isNoLeaderMissed;
  const noticed = isNoticed ? ', plus the time that it took to notice the loss' : '';
  return `${isSure ? 'There was no leader' : 'No leader is known'} for ${formatApproximateDuration(ms, isRough)}${noticed}.`;
}

function lossSection(analyses: readonly LeadershipAnalysis[]): SummarySection[] {
  const losses: { term: number; trigger: LeadershipEnd['trigger'] }[] = [];
  for (const { leadership, end, isOvertaken } of analyses) {
    if (!end || end.isUnsure || isOvertaken) continue;
    losses.push({ term: leadership.term, trigger: end.trigger });
  }
  if (losses.length === 0) return [];
  const lines = [...new Set(losses.map(({ trigger }) => trigger))].map((trigger): LabeledLine => {
    const terms = losses.filter((each) => each.trigger === trigger).map(({ term }) => term);
    return [
      `${terms.length}`,
      `${trigger} (${terms.length === 1 ? 'term' : 'terms'} ${terms.join(', ')})`,
    ];
  });
  return [
    { heading: `${losses.length} ${losses.length === 1 ? 'loss' : 'losses'} of leadership`, lines },
  ];
}

const limitsSection = (isBroken: boolean): SummarySection => ({
  heading: 'What these logs cannot show',
  lines: [
    [
      'silence',
      'The reason that members stopped hearing from a leader. Heartbeats are not logged. A warning logged around the same time is a hint, not proof, and some problems leave no warning.',
    ],
    [
      'safety',
      `Anything about replication, commits, or clients.${isBroken ? '' : ' No term has two leaders in these logs; no other property of Raft was checked.'}`,
    ],
    [
      'times',
      'Exact durations. Each member uses its own clock, and some logs show only whole seconds. That is why leaders are listed in order of term, not time.',
    ],
  ],
});
