// Says what a stress run has shown: the broken rule and its proof, how hard the run was, and what the judge has understood.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import type { StressFinding, StressJudge } from '../judge/judge.ts';
import type { FaultEvent, TimedEvent } from '../judge/recording.ts';
import { buildSlownessSections } from './slowness.ts';
import { messageRules, describeRuleCoverage } from './coverage.ts';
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
function doubtOf({ header, ending, history }: StressJudge): string | undefined {
  if (!ending) return 'The recording stops before the end of the run.';
  if (ending.reason === 'trouble') return ending.says ?? 'The run could not go on.';
  if (ending.reason === 'proof') {
    return 'The run was stopped by an accusation that does not stand now. Run it again.';
  }
  if (header.test !== undefined) return undefined;
  if (history.answered === 0) {
    return 'No answer came before its client had given up, so linearizability is undecided.';
  }
  if (history.undecided > 0) {
    return `Linearizability is undecided for ${formatGroupedCount(history.undecided, 'key')}, because too many operations overlapped.`;
  }
  return undefined;
}

export const computeStressVerdict = (judge: StressJudge): StressVerdict =>
  judge.finding || judge.ending?.failure
    ? 'broken'
    : doubtOf(judge) === undefined
      ? 'holds'
      : 'undecided';

/** The most important part comes first. */
export function summarizeStressRun(judge: StressJudge, lessonOf: LessonLinker): SummarySection[] {
  const { finding, ending, electionsOnly } = judge;
  const result = finding ? findingSection(judge, finding, lessonOf) : cleanSection(judge);
  const rest = [
    ...buildStackSections(judge),
    ...buildGroupSections(judge),
    ...buildSlownessSections(judge, lessonOf),
    runSection(judge),
    ...buildMessageSections(judge),
  ];
  if (!electionsOnly.isShown) {
    const tester = buildTesterSections(judge);
    const isPassed = ending?.reason === 'done' && !ending.failure;
    return finding && isPassed ? [result, ...tester, ...rest] : [...tester, result, ...rest];
  }
  return [
    ...(finding || ending?.reason !== 'done' ? [result] : []),
    buildElectionsOnlySection(judge),
    ...rest,
  ];
}

function findingSection(
  judge: StressJudge,
  finding: StressFinding,
  lessonOf: LessonLinker,
): SummarySection {
  if (isCrashCheck(finding.rule)) return buildCrashSection(judge, finding);
  const { header } = judge;
  const { rule, says, exhibits, promiser, restartMs, remedy, assumes } = finding;
  const usual = finding.isAboutSnapshot ? 'snapshot' : rule;
  const topic = remedy === undefined ? usual : finding.lesson;
  const restart = `${promiser} was restarted in between, at ${formatMsAsSeconds(restartMs ?? 0)}. Check that it writes its term, its vote, and its log before it replies, and reads them back (Fig. 2 Persistent state).`;
  return {
    heading: formatProofHeading(finding, formatGroupSuffix(judge)),
    isBad: true,
    lines: [
      ['rule', rule.name],
      ['', says],
      ...exhibits.map((exhibit): LabeledLine => [...buildEvidenceLine(exhibit), { isDrawn: true }]),
      ...buildServerNameLines(header),
      ...(restartMs === undefined ? [] : [['restart', restart] as const]),
      ...(assumes === undefined ? [] : [['assumes', assumes] as const]),
      ...(remedy === undefined ? [] : [['remedy', remedy] as const]),
      ...(topic ? [['paper', rule.paper] as const, buildLessonLine(topic, lessonOf)] : []),
      ...(restartMs === undefined ? [] : [buildLessonLine('restart', lessonOf)]),
    ],
  };
}

function cleanSection(judge: StressJudge): SummarySection {
  const doubt = doubtOf(judge);
  if (doubt !== undefined) {
    const lines = [
      ['', `${doubt} ${describeRuleCoverage(judge, 'Up to there, nothing is broken')}.`],
    ] as const;
    return { heading: 'Could not judge', isBad: true, lines };
  }
  if (judge.header.test !== undefined) {
    return {
      heading:
        describeRuleCoverage(judge, 'The judge has found no broken rule') +
        formatGroupSuffix(judge),
      lines: buildNoFindingLines(judge),
    };
  }
  return {
    heading: describeRuleCoverage(judge, 'Nothing is broken in this run'),
    lines: [['', 'The answers are linearizable, and the cluster serves at the end.']],
  };
}

function runSection(judge: StressJudge): SummarySection {
  const { header, elections, history, faults, messages, ms } = judge;
  const count = (type: TimedEvent['type']) => faults.get(type) ?? 0;
  const tally: Record<FaultEvent['type'] | 'drop' | 'copy', readonly [number, string] | undefined> =
    {
      partition: [count('partition'), 'partition'],
      pause: [count('pause'), 'pause'],
      restart: [count('restart'), 'restart'],
      kill: [count('kill') - count('restart'), 'kill'],
      drop: [count('drop'), 'lost message'],
      copy: [count('copy'), 'duplicate'],
      heal: undefined,
      resume: undefined,
      calm: undefined,
    };
  const counts = Object.values(tally).flatMap((each) =>
    each && each[0] > 0 ? formatGroupedCount(...each) : [],
  );
  const { terms, leaders } = elections;
  const isFew =
    computeStressVerdict(judge) === 'holds' && terms.size > 0 && leaders.size < fewLeaders;
  const advice =
    isFew && header.test === undefined
      ? '. That is few: run it longer, or shorten the election timeout.'
      : '';
  const seen = `${formatGroupedCount(terms.size, 'election')}, ${formatGroupedCount(leaders.size, 'leader')}${advice}`;
  const answered = `, ${formatGroupedCount(history.answered, 'answered operation')}`;
  const isBlind = messages > 0 && terms.size + leaders.size === 0;
  return {
    heading: 'The run',
    lines: [
      [
        'time',
        `${(ms / 1000).toFixed(1)} s with ${formatGroupedCount(header.nodes.length, 'node')}, seed ${header.seed}`,
      ],
      ['elections', isBlind ? 'unknown, because the messages are not understood' : seen],
      [
        'traffic',
        `${formatGroupedCount(messages, 'message')}${header.test === undefined ? answered : ''}`,
      ],
      // In a later lab, the verdict says already that this is not watched.
      ...(header.group === undefined
        ? [['applied', describeApplyCoverage(judge.applies)] as const]
        : []),
      ['faults', counts.join(', ') || 'none'],
    ],
  };
}

/** A line of its own, so that the command is not wrapped. */
const seeNames = ['', "See: npx raft-notebook notebook 'stress-reference#other-names'"] as const;
const namesAdvice = [['', 'Say what these mean with --names.'], seeNames] as const;

export function buildMessageSections(judge: StressJudge): SummarySection[] {
  const { messageCoverage: vocabulary, finder, finding, messages } = judge;
  if (messages === 0 || lacksOnlyEntries(judge)) return [];
  const off = new Map<string, string[]>();
  for (const rule of messageRules) {
    const [lack] = vocabulary.listMissingFeatures(rule);
    if (lack !== undefined) off.set(lack, [...(off.get(lack) ?? []), rule.name]);
  }
  const words = [...vocabulary.messageTypes.values()].sort((a, b) =>
    a.type.localeCompare(b.type, 'en'),
  );
  const passedOn = words.filter(({ isPassedOn }) => isPassedOn).map(({ type }) => type);
  const lines: (readonly [string, string])[] = words
    .filter(({ isPassedOn }) => !isPassedOn)
    .map(({ type, means, because, unread, count, unpaired }) => {
      const reading = means ?? `not understood${because ? `, because ${because}` : ''}`;
      const isOfUse = unread.size > 0 && !means && off.size === 0 && !finding;
      const doubt =
        means && unpaired > count / 10
          ? `; ${Math.round((100 * unpaired) / count)}% prove little, because their request is not certain`
          : '';
      const rest = isOfUse ? `; fields not used: ${[...unread.keys()].join(', ')}` : '';
      return [type, `${reading} (${count.toLocaleString('en-US')})${doubt}${rest}`] as const;
    });
  if (passedOn.length > 0) {
    lines.push(['clients', `passed on between nodes: ${passedOn.join(', ')}`]);
  }
  if (finder.oddEntryTerm !== undefined) {
    lines.push(['entries', `entries.${finder.oddEntryTerm} is read as the term of an entry`]);
  }
  if (finder.unused.size > 0) {
    lines.push(['names', `in your file, but in no message: ${[...finder.unused].join(', ')}`]);
  }
  if (finding?.rule.needs.length) {
    lines.push(['', 'If one of these is read wrongly, say what it means with --names.'], seeNames);
  }
  const understood = { heading: 'Messages between nodes', lines };
  // Beside a service's failure, the names of Raft's messages are noise unless something rests on them.
  if (off.size === 0 && !finding?.rule.needs.length && judge.header.group !== undefined) return [];
  // After a proof, there is a bug to fix first. And the run may not have come to some messages.
  if (off.size === 0 || finding) return [understood];
  const suspects = listUnreadMessageTypes(judge);
  return [
    understood,
    {
      heading: 'Rules that were off',
      lines: [
        ...[...off].map(
          ([lack, names]) =>
            ['', `No message showed ${lack}, which these need: ${names.join('; ')}.`] as const,
        ),
        ...suspects.map((word) => ['cause', describeUnreadMessageType(word)] as const),
        ...(suspects.length > 0 ? namesAdvice : []),
      ],
    },
  ];
}
