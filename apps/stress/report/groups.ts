// The later labs of MIT 6.5840 build services on Raft, and one of their tests may run several Raft
// groups. Each group has its own judge, and a report shows one of them in detail. This file writes
// the overview of all groups, and says what the judge could not see. A finding is a broken rule.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import { isCrashCheck } from '../judge/crashes.ts';
import type { Proof } from '../judge/checks.ts';
import type { StressJudge } from '../judge/judge.ts';
import { messageRules, listCheckedRules } from './coverage.ts';
import { formatMsAsSeconds } from './format.ts';

/** Some tests start a new group for each join. */
const maxListed = 6;

export const raftNotClearedNote =
  "Your Raft might have a bug even if no broken rule is found, because in these tests the judge sees only the messages between Raft peers. The judge can't see applyCh, the commands, or the contents of snapshots.";

const noGroupNote =
  "The judge did not see any server start. To see the servers, the judge needs the course's original versions of labrpc, the persister, and the tester.";

/** What it means that the judge has found nothing in a test of a later lab. */
export function buildNoFindingLines({ header: { group, nodes } }: StressJudge): LabeledLine[] {
  if (nodes.length === 0) return [['', noGroupNote]];

  const isRaftUnderService = group !== undefined;
  return isRaftUnderService ? [['', raftNotClearedNote]] : [];
}

/** ` in gid 100`, or nothing if the run has only one group. */
export const formatGroupSuffix = ({ header, groups }: StressJudge): string =>
  groups.length > 1 ? ` in ${header.group}` : '';

/**
 * A finding that rests on an assumption is not called broken. `groupSuffix` comes from
 * `formatGroupSuffix`.
 */
export function formatProofHeading({ rule, wrong, assumes }: Proof, groupSuffix = ''): string {
  const verdict = assumes === undefined ? 'Broken' : 'Check this';
  return `${verdict}${groupSuffix}: ${wrong ?? rule.wrong}`;
}

/** A crash is a finding, too, but it breaks no rule of Raft. */
const findBrokenRule = ({ finding }: StressJudge) =>
  finding && !isCrashCheck(finding.rule) ? finding : undefined;

function describeGroup(judge: StressJudge): string {
  const { messages } = judge;
  const broken = findBrokenRule(judge);
  if (broken) return `${broken.rule.wrong}, at ${formatMsAsSeconds(broken.ms)}`;
  if (messages === 0) return 'no Raft messages were seen';
  const checked = listCheckedRules(judge);
  return `no broken rule in ${messages.toLocaleString('en-US')} messages; ${checked.length} of ${messageRules.length} rules could be checked`;
}

export function buildGroupSections(shown: StressJudge): SummarySection[] {
  const { groups, header } = shown;
  if (groups.length < 2) return [];

  const listed = groups.filter((each, position) => position < maxListed || each === shown);
  const lines = listed.map((each): LabeledLine => [each.header.group ?? '', describeGroup(each)]);
  const unlisted = groups.filter((each) => !listed.includes(each));
  if (unlisted.length > 0) lines.push([`${unlisted.length} more`, describeUnlisted(unlisted)]);
  lines.push(['', `The sections below and the diagram show only ${header.group}.`]);
  return [{ heading: 'Raft groups', lines }];
}

function describeUnlisted(groups: readonly StressJudge[]): string {
  const brokenCount = groups.filter(findBrokenRule).length;
  if (brokenCount === 0) return 'no broken rule';

  const restsOnAssumption = groups.some((each) => findBrokenRule(each)?.assumes);
  return `a rule ${restsOnAssumption ? 'may be' : 'is'} broken in ${brokenCount}`;
}
