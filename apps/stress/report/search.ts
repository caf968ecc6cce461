// Says what many runs in virtual time have shown together.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import type { StressJudge } from '../judge/judge.ts';
import type { ScenarioOutcome } from '../virtual/scenario-run.ts';
import type { SeedSearchTally } from '../virtual/search.ts';
import { describeApplyCoverage } from './applied.ts';
import { messageRules, describeRuleCoverage } from './coverage.ts';
import { buildAdviceSections } from './slowness.ts';
import type { LessonLinker } from './lessons.ts';
import { buildMessageSections, summarizeStressRun, computeStressVerdict } from './summary.ts';
import { formatGroupedCount, formatMsAsSeconds } from './format.ts';

/** `45 s`, `12 min`, or `3.5 h` */
export function formatCoarseDuration(ms: number): string {
  const seconds = Math.round(ms / 1000);
  if (seconds < 120) return `${seconds} s`;
  return seconds < 7200 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3600).toFixed(1)} h`;
}

const uncheckedLine: LabeledLine = [
  'unchecked',
  "Data races, and how much CPU time your code needs: virtual time can't show them. Run go test -race, too. Other seeds may still fail.",
];

/** In a few runs, a stall in Start makes writes wait. A lab that waits for its heartbeat does so in most. */
const minShareOfSlowCommands = 0.25;

export const listRecurringAdvice = ({ advice, runs }: Pick<SeedSearchTally, 'advice' | 'runs'>) =>
  [...advice.values()].filter(
    (each) => each.first.topic !== 'commands' || each.runs >= minShareOfSlowCommands * runs,
  );

const interruptionLines = ({ isInterrupted, runs, planned }: SeedSearchTally): LabeledLine[] =>
  isInterrupted
    ? [
        [
          'stopped',
          `The search was interrupted after ${runs.toLocaleString('en-US')} of ${formatGroupedCount(planned, 'run')}, so the exit code is 2. With --runs, it makes fewer.`,
        ],
      ]
    : [];

/** One run that can't be judged must not hide what the others have shown. */
function partlySections(tally: SeedSearchTally): SummarySection[] {
  const { runs, undecided, firstUndecided, failure } = tally;
  if (failure || !firstUndecided || undecided === runs) return [];
  const which = undecided === 1 ? 'that run' : 'the first of them';
  return [
    {
      heading: `${undecided.toLocaleString('en-US')} of ${formatGroupedCount(runs, 'run')} could not be judged to the end, and no broken rule was found`,
      lines: [
        ['', `Below is ${which}, with seed ${firstUndecided.seed}.`],
        ...interruptionLines(tally),
      ],
    },
  ];
}

/** `judge` has seen the run that is shown. A clean one stands for all runs; any other is reported as it is. */
export function summarizeSeedSearch(
  tally: SeedSearchTally,
  judge: StressJudge,
  lessonOf: LessonLinker,
): SummarySection[] {
  const isClean = computeStressVerdict(judge) === 'holds';
  if (judge.finding) return summarizeStressRun(judge, lessonOf);
  if (tally.planned === 1) {
    const note = isClean ? [{ heading: 'In virtual time', lines: [uncheckedLine] }] : [];
    return [...summarizeStressRun(judge, lessonOf), ...note];
  }
  if (!isClean || tally.undecided > 0 || tally.failure) {
    return [
      ...partlySections(tally),
      ...summarizeStressRun(judge, lessonOf),
      buildAllRunsSection(tally),
    ];
  }
  const advice = listRecurringAdvice(tally).map(({ first, seed, runs }) => ({
    ...first,
    says: `In ${runs.toLocaleString('en-US')} of ${formatGroupedCount(tally.runs, 'run')}, first with seed ${seed}: ${first.says}`,
  }));
  return [
    {
      heading: describeRuleCoverage(
        judge,
        `Nothing is broken in ${formatGroupedCount(tally.runs, 'run')}`,
      ),
      lines: [
        ['', 'The answers are linearizable, and the cluster serves at the end of each run.'],
        ...interruptionLines(tally),
        uncheckedLine,
      ],
    },
    ...buildAdviceSections(advice, judge, lessonOf),
    buildAllRunsSection(tally),
    ...buildMessageSections(judge).map((each) => ({
      ...each,
      heading: `${each.heading}, in the last run`,
    })),
  ];
}

export function buildAllRunsSection(tally: SeedSearchTally): SummarySection {
  const { runs, sums, first, last, undecided, runsByRules } = tally;
  const rules = [...runsByRules]
    .sort(([a], [b]) => b - a)
    .map(([count, times]) => `${count} in ${formatGroupedCount(times, 'run')}`);
  const gaveUp = tally.isHopeless
    ? '. The search has stopped, because several in a row could not go on'
    : '';
  const lines: (LabeledLine | false)[] = [
    [
      'runs',
      `${formatGroupedCount(runs, 'run')} with ${formatGroupedCount(first?.plan.nodes ?? 0, 'node')}, seeds ${first?.seed} to ${last?.seed}`,
    ],
    undecided > 0 && ['undecided', `${formatGroupedCount(undecided, 'run')}${gaveUp}`],
    ['time', `${formatCoarseDuration(sums.ms)} of virtual time`],
    [
      'elections',
      `${formatGroupedCount(sums.elections, 'election')}, ${formatGroupedCount(sums.leaders, 'leader')}`,
    ],
    [
      'traffic',
      `${formatGroupedCount(sums.messages, 'message')}, ${formatGroupedCount(sums.answered, 'answered operation')}`,
    ],
    ['applied', describeApplyCoverage({ isShown: true, ...sums })],
    ['faults', first?.plan.faults.join(', ') || 'none'],
    rules.length > 1 && [
      'rules',
      `checked of the ${messageRules.length} for messages: ${rules.join(', ')}`,
    ],
  ];
  return { heading: 'All runs', lines: lines.filter((line) => line !== false) };
}

/** How the search came to the failure that is shown. */
export function describeHowFound(
  { runs, failure }: SeedSearchTally,
  shown: ScenarioOutcome,
): string {
  const found = `in run ${runs.toLocaleString('en-US')}, with seed ${failure?.seed}`;
  return failure && failure !== shown
    ? `${found}, after ${formatMsAsSeconds(failure.ms)}. The run above is a simpler one that fails in the same way.`
    : found;
}

/** There is none if the two runs of one plan agree. */
export function buildNondeterminismSections(
  first: ScenarioOutcome,
  second: ScenarioOutcome,
): SummarySection[] {
  const say = ({ wrong, verdict, ms, messages }: ScenarioOutcome) =>
    `${wrong ?? (verdict === 'holds' ? 'Nothing was broken' : 'It could not be judged')}, after ${formatMsAsSeconds(ms)} and ${formatGroupedCount(messages, 'message')}.`;
  // The first run keeps its last events in a buffer. If it is cut off, they are lost, and even a proof may be among them.
  const isWhole = ['done', 'proof', 'no-service'].includes(first.ending?.reason ?? '');
  const isSame = isWhole
    ? (['verdict', 'rule', 'ms', 'messages'] as const).every((part) => first[part] === second[part])
    : second.verdict === 'broken' || second.verdict === first.verdict;
  if (isSame) return [];
  return [
    {
      heading: `Seed ${first.seed} did not give the same run twice`,
      isBad: true,
      lines: [
        ['first', [say(first), first.says ?? first.ending?.says ?? ''].join(' ').trim()],
        ['second', `${say(second)} The rest of this result is about that run.`],
        [
          '',
          [first, second].some(
            ({ exitCode, ending }) => exitCode === null && ending?.reason === 'trouble',
          )
            ? 'Memory and CPU time vary a little, so a run that comes near their limits is not stopped each time.'
            : 'A seed repeats only if the lab takes nothing from outside, such as files, its process ID, or crypto/rand.',
        ],
      ],
    },
  ];
}
