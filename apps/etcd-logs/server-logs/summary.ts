// Says what etcd's ordinary logs show: who led when, what triggered each change, and how long nobody led.

import { electionSafety } from '../../../lib/checks/properties/election.ts';
import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import { binarySearchFirst } from '../binary-search.ts';
import { msBetween, formatApproximateDuration } from '../times.ts';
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

interface Told {
  readonly reign: LoggedLeadership;
  readonly ending: LeadershipEnd | undefined;
  /** True if it won an election that a newer term had already overtaken. That is part of the search for a leader, not another loss. */
  readonly isOvertaken: boolean;
  /** The first line of any member in a later term. */
  readonly later: ServerLogFact | undefined;
}

/** The most important part comes first. */
export function summarizeServerLogs(
  logs: ServerLogs,
  lessonLine: LessonLineBuilder,
): SummarySection[] {
  const { facts, warnings } = logs;
  const { leaderships: reigns, conflict } = findLoggedLeaderships(facts);
  const laterTerms = new LaterTermLookup(facts);
  const told = reigns.map((reign, index): Told => {
    const next = reigns[binarySearchFirst(reigns, ({ term }) => term > reign.term)];
    const ending = findLeadershipEnd(
      reign,
      next,
      laterTerms.findForMember(reign.leader, reign.term),
    );
    const isOvertaken =
      ending?.trigger === 'newer term' &&
      laterTerms.wasAhead(ending.at?.other ?? '', reign.term, reign.start?.time) &&
      index > 0 &&
      !!next;
    return { reign, ending, isOvertaken, later: laterTerms.findForAnyMember(reign.term) };
  });
  const writers = new Set(facts.map(({ node }) => node));
  const missing = [
    ...new Set(
      facts.flatMap(({ kind, other, former }) =>
        kind === 'removes' ? [] : [other ?? [], former ?? []].flat(),
      ),
    ),
  ]
    .filter((id) => !writers.has(id))
    .sort();
  const lasting = told.filter(({ isOvertaken }) => !isOvertaken).map(({ reign }) => reign);
  // Another leader of the same term is no successor.
  const nextOf = ({ reign }: Told) =>
    lasting[binarySearchFirst(lasting, ({ term }) => term > reign.term)];
  const changes = told.map((each) => changeOf(each, nextOf(each)));
  const near = groupWarningsByLeaderChange(changes, warnings);
  const lines = told.flatMap((each, index) => [
    ...linesOf(each, nextOf(each), missing.length === 0),
    ...(changes[index] ? hintLines(near[index] ?? [], each.ending, lessonLine) : []),
  ]);
  return [
    ...conflictSection(conflict, logs),
    memberSection(facts, missing),
    {
      heading: 'Who led when, and why',
      lines:
        lines.length > 0 ? lines : [noLeader(facts), ...hintLines(warnings, undefined, lessonLine)],
    },
    ...lossSection(told),
    campaignSection(facts, lessonLine),
    { heading: 'Refused votes', lines: describeVoteRefusals(facts) },
    ...temporarySection(logs),
    limits(conflict !== undefined),
  ].filter((section) => section.lines.length > 0);
}

function changeOf(
  { reign: { leader, term }, ending, isOvertaken }: Told,
  next: LoggedLeadership | undefined,
): LeaderChange | undefined {
  if (!ending || isOvertaken) return undefined;
  // If the next leader is known only from a later log, the warnings in between are from no particular time.
  const to = next?.start?.kind === 'leads' || !ending.at ? next?.start?.time : undefined;
  return { leader, term, from: ending.at?.time, to };
}

/** etcd's own warnings, and the lessons about them. */
function hintLines(
  warnings: readonly EtcdWarning[],
  ending: LeadershipEnd | undefined,
  lessonLine: LessonLineBuilder,
): LabeledLine[] {
  const about = new Set(warnings.flatMap(({ kind }) => topics[kind] ?? []));
  if (ending?.trigger === 'lost majority') about.add('lost majority');
  if (about.size === 0) about.add('reading logs');
  const quotes = describeEtcdWarnings(warnings).map((says): LabeledLine => ['', says]);
  const intro = ending
    ? 'From about that time; they may or may not be the cause:'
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
      "A member that doesn't answer may be down, slow, or cut off, or may still hear from a leader.",
    ]);
  }
  if (campaigns.some(({ minority, isBack }) => minority && !isBack)) {
    lines.push(lessonLine('lost majority'));
  }
  if (campaigns.some(({ isBack }) => isBack)) lines.push(lessonLine('broken link'));
  return { heading: 'Elections in vain', lines };
}

function temporarySection({ temporary }: ServerLogs): SummarySection[] {
  const lines = temporary.map(([first, last]): LabeledLine => {
    const from = Math.min(first.line, last.line);
    const to = Math.max(first.line, last.line);
    return ['', `${from === to ? `line ${from}` : `lines ${from} to ${to}`} of ${first.file}`];
  });
  if (lines.length === 0) return [];
  const why =
    'When k3s or RKE2 starts, it runs one member alone on a copy of its data. That is not your cluster.';
  return [{ heading: 'Left out: a temporary etcd', lines: [['', why], ...lines] }];
}

function conflictSection(
  conflict: LoggedLeaderships['conflict'],
  logs: ServerLogs,
): SummarySection[] {
  if (!conflict) return [];
  const lines = conflict.map((fact): LabeledLine => [
    `line ${fact.line}`,
    `${findProvenLeader(fact)} leads term ${fact.term}, says ${fact.file}`,
  ]);
  const heading = `Broken: ${electionSafety.name} (${electionSafety.paper})`;
  return [
    {
      heading,
      isBad: true,
      lines: [...lines, ...causeLines(conflict, logs)],
    },
  ];
}

/** A cluster that was forced keeps its ID, and counts on from the term of its one member. */
function causeLines(
  [first, second]: readonly [ServerLogFact, ServerLogFact],
  { forced }: ServerLogs,
): LabeledLine[] {
  const before = forced.filter(({ term, time }) =>
    term === undefined
      ? !(msBetween(first.time, time) > 0 && msBetween(second.time, time) > 0)
      : term < first.term,
  );
  const ofLeader = before.findLast(
    ({ node }) => node === findProvenLeader(first) || node === findProvenLeader(second),
  );
  const cause = ofLeader ?? before.at(-1);
  if (!cause) return [['', 'Unless these logs are from different clusters.']];
  const { node = 'A member', time, line, file } = cause;
  return [
    [
      `line ${line}`,
      `${node} was forced to start a new cluster (--force-new-cluster)${time ? ` at ${time.text}` : ''}, says ${file}`,
    ],
    [
      '',
      `That made it the only voter, without asking the others. If they kept running, there were two clusters, and each could elect a leader for the same term. Raft's guarantees don't hold across a forced restart. If both clusters took writes, their data may differ.`,
    ],
  ];
}

function memberSection(
  facts: readonly ServerLogFact[],
  missing: readonly string[],
): SummarySection {
  const files = new Map<string, Set<string>>();
  for (const { node, file } of facts) {
    files.set(node, (files.get(node) ?? new Set<string>()).add(file));
  }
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

function noLeader(facts: readonly ServerLogFact[]): LabeledLine {
  const elections = facts.filter(({ kind }) => kind === 'campaigns');
  const first = elections[0];
  const last = elections.at(-1);
  const tried =
    first && last
      ? first === last
        ? ` ${first.node} started an election at ${formatTimeOrLine(first)}.`
        : ` Members started ${elections.length} elections, such as at ${formatTimeOrLine(first)} and at ${formatTimeOrLine(last)}.`
      : '';
  return ['', `These logs name no leader.${tried}`];
}

function linesOf(
  { reign, ending, isOvertaken, later }: Told,
  next: LoggedLeadership | undefined,
  hasAll: boolean,
): LabeledLine[] {
  const { leader, term, start, voters, isTermUnsure } = reign;
  const label = `term ${isTermUnsure ? '≤' : ''}${term}`;
  if (isOvertaken && start) {
    return [
      [
        label,
        `${leader} won at ${formatTimeOrLine(start)}, but gave way: ${ending?.at?.other} was already in term ${ending?.at?.term}.`,
      ],
    ];
  }
  const since = !start
    ? "led; the logs don't show since when"
    : start.kind === 'leads'
      ? `leads from ${formatTimeOrLine(start)}`
      : `leads, as ${start.node} learns at ${formatTimeOrLine(start)}`;
  const votes = voters.length > 0 ? `, with votes from ${voters.join(' ')}` : '';
  const first: LabeledLine = [label, `${leader} ${since}${votes}`];
  if (!ending) {
    const but = later
      ? `, but ${later.node} was in term ${later.term} by ${formatTimeOrLine(later)}`
      : '';
    return [first, ['', `The logs show no end of this leadership${but}.`]];
  }
  if (ending.isUnsure) {
    return [
      first,
      [
        '',
        `${ending.says} The logs name no later leader, and don't show whether ${leader} went on leading the others.`,
      ],
    ];
  }
  return [
    first,
    ['', `End: ${ending.trigger}. ${ending.says}`],
    ['', sayGap(reign, ending, next, hasAll)],
  ];
}

function sayGap(
  reign: LoggedLeadership,
  { at, isNoticed }: LeadershipEnd,
  next: LoggedLeadership | undefined,
  hasAll: boolean,
): string {
  if (!next) return 'The logs name no later leader.';
  const from = at?.time;
  const to = next.start?.time;
  const ms = msBetween(from, to);
  const isRough = from?.isWholeSeconds === true || to?.isWholeSeconds === true;
  if (Number.isNaN(ms)) return "The logs don't show how long nobody led.";
  if (ms <= (isRough ? -1000 : -100)) {
    return "The clocks disagree, so the logs don't show how long nobody led.";
  }
  // A member whose log is missing may have led a term in between, or long before another one heard of it.
  const isSure = next.start?.kind === 'leads' && (hasAll || next.term === reign.term + 1);
  const noticed = isNoticed ? ', plus the time that it took to notice' : '';
  return `${isSure ? 'Nobody led' : 'No leader is known'} for ${formatApproximateDuration(ms, isRough)}${noticed}.`;
}

function lossSection(told: readonly Told[]): SummarySection[] {
  const losses = told.flatMap(({ reign, ending, isOvertaken }) =>
    ending && !ending.isUnsure && !isOvertaken
      ? [{ term: reign.term, trigger: ending.trigger }]
      : [],
  );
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

const limits = (isBroken: boolean): SummarySection => ({
  heading: 'What such logs cannot show',
  lines: [
    [
      'silence',
      'Why a leader was not heard. Heartbeats are not logged. A warning from that time is a hint, not proof, and trouble may leave no warning.',
    ],
    [
      'safety',
      `Anything about replication, commits, or clients.${isBroken ? '' : ' No term has two leaders in these logs; no other property of Raft was checked.'}`,
    ],
    [
      'times',
      'Exact durations. Times come from the clock of each member and may be whole seconds, so leaders are ordered by term.',
    ],
  ],
});
