// Says what the judge has seen of each Raft group in a test of a later lab, and what it could not see.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import { isCrashCheck } from '../judge/crashes.ts';
import type { Proof } from '../judge/checks.ts';
import type { StressJudge } from '../judge/judge.ts';
import { messageRules, listCheckedRules } from './coverage.ts';
import { formatMsAsSeconds } from './format.ts';

/** Some tests start a new group for each join. */
const maxListed = 6;

export const raftNotClearedNote =
  "The judge's silence doesn't clear your Raft. Here it sees only the messages between Rafts: not applyCh, the commands, or what a snapshot holds.";

const noGroup =
  'No server was seen to start. The judge needs labrpc, the persister, and the tester as the course has them.';

/** What it means that the judge has found nothing in a test of a later lab. */
export function buildNoFindingLines({ header: { group, nodes } }: StressJudge): LabeledLine[] {
  if (nodes.length === 0) return [['', noGroup]];
  return group === undefined ? [] : [['', raftNotClearedNote]];
}

/** ` in gid 100`, or nothing if the run has only one group. */
export const formatGroupSuffix = ({ header, groups }: StressJudge): string =>
  groups.length > 1 ? ` in ${header.group}` : '';

/** Only a proof is called broken. `where` is from `formatGroupSuffix`. */
export const formatProofHeading = (
  { rule, wrong = rule.wrong, assumes }: Proof,
  where = '',
): string => `${assumes === undefined ? 'Broken' : 'Check this'}${where}: ${wrong}`;

const brokenIn = ({ finding }: StressJudge) =>
  finding && !isCrashCheck(finding.rule) ? finding : undefined;

function sayGroup(judge: StressJudge): string {
  const { messages } = judge;
  const broken = brokenIn(judge);
  if (broken) return `${broken.rule.wrong}, at ${formatMsAsSeconds(broken.ms)}`;
  if (messages === 0) return 'no message of Raft was seen';
  const on = listCheckedRules(judge);
  return `no broken rule in ${messages.toLocaleString('en-US')} messages; ${on.length} of ${messageRules.length} rules could be checked`;
}

export function buildGroupSections(shown: StressJudge): SummarySection[] {
  const { groups, header } = shown;
  if (groups.length < 2) return [];
  const listed = groups.filter((each, at) => at < maxListed || each === shown);
  const lines = listed.map((each): LabeledLine => [each.header.group ?? '', sayGroup(each)]);
  const rest = groups.filter((each) => !listed.includes(each));
  const broken = rest.filter(brokenIn).length;
  const is = rest.some((each) => brokenIn(each)?.assumes) ? 'may be' : 'is';
  if (rest.length > 0) {
    lines.push([
      `${rest.length} more`,
      broken ? `a rule ${is} broken in ${broken}` : 'no broken rule',
    ]);
  }
  lines.push(['', `The sections below and the diagram show only ${header.group}.`]);
  return [{ heading: 'Raft groups', lines }];
}
