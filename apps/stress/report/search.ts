// In virtual time, `stress` searches for a failure by running a student's Go lab with many seeds.
// This file summarizes such a search from its tally, the totals of all runs. One run is also shown
// in detail, through its judge. A run is undecided if it could be called neither clean nor broken.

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
  "Virtual time can't reveal data races or how much CPU time your code needs, so also run `go test -race`. Other seeds might still fail.",
];

/**
 * A stall in Start can make writes wait in a few runs by chance. A lab that waits for its heartbeat
 * is slow in most runs, so that advice needs this share of them.
 */
const minShareOfSlowCommands = 0.25;

export const listRecurringAdvice = ({ advice, runs }: Pick<SeedSearchTally, 'advice' | 'runs'>) =>
  [...advice.values()].filter(
    (each) => each.first.topic !== 'commands' || each.runs >= minShareOfSlowCommands * runs,
  );

const buildInterruptionLines = ({ isInterrupted, runs, planned }: SeedSearchTally): LabeledLine[] =>
  isInterrupted
    ? [
        [
          'stopped',
          `The search was interrupted after ${runs.toLocaleString('en-US')} of ${formatGroupedCount(planned, 'run')}, so the exit code is 2. For a shorter search, use \`--runs\` to set the number of runs.`,
        ],
      ]
    : [];

/** One run that can't be judged must not hide what the others have shown. */
function buildUndecidedSections(tally: SeedSearchTally): SummarySection[] {
  const { runs, undecided, firstUndecided, failure } = tally;
  if (failure || !firstUndecided) return [];
  const hasDecidedRuns = undecided !== runs;
  if (!hasDecidedRuns) return [];

  const which = undecided === 1 ? 'that run' : 'the first of those runs';
  return [
    {
      heading: `${undecided.toLocaleString('en-US')} of ${formatGroupedCount(runs, 'run')} could not be judged to the end, and no broken rule was found`,
      lines: [
        ['', `The report below is about ${which}, which has seed ${firstUndecided.seed}.`],
        ...buildInterruptionLines(tally),
      ],
    },
  ];
}

/**
 * `judge` has seen the run that is shown. A clean run stands for all runs; any other is reported as
 * it is.
 */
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
      ...buildUndecidedSections(tally),
      ...summarizeStressRun(judge, lessonOf),
      buildAllRunsSection(tally),
    ];
  }
  return summarizeCleanSearch(tally, judge, lessonOf);
}

function summarizeCleanSearch(
  tally: SeedSearchTally,
  judge: StressJudge,
  lessonOf: LessonLinker,
): SummarySection[] {
  const advice = listRecurringAdvice(tally).map(({ first, seed, runs }) => ({
    ...first,
    says: `In ${runs.toLocaleString('en-US')} of ${formatGroupedCount(tally.runs, 'run')} (first seen with seed ${seed}): ${first.says}`,
  }));
  return [
    {
      heading: describeRuleCoverage(
        judge,
        `Nothing is broken in ${formatGroupedCount(tally.runs, 'run')}`,
      ),
      lines: [
        [
          '',
          'The answers to clients were linearizable, and the cluster was serving requests at the end of each run.',
        ],
        ...buildInterruptionLines(tally),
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
  const nodes = formatGroupedCount(first?.plan.nodes ?? 0, 'node');
  const lines: LabeledLine[] = [
    [
      'runs',
      `${formatGroupedCount(runs, 'run')} with ${nodes}, seeds ${first?.seed} to ${last?.seed}`,
    ],
  ];

  if (undecided > 0) {
    const gaveUp = tally.isHopeless
      ? '. The search stopped early, because several runs in a row could not be finished'
      : '';
    lines.push(['undecided', `${formatGroupedCount(undecided, 'run')}${gaveUp}`]);
  }

  lines.push(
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
  );

  // The number of checked rules is listed only if it differed between runs.
  const coverage = [...runsByRules]
    .sort(([a], [b]) => b - a)
    .map(([ruleCount, runCount]) => `${ruleCount} in ${formatGroupedCount(runCount, 'run')}`);
  if (coverage.length > 1) {
    lines.push([
      'rules',
      `number checked, out of ${messageRules.length} message rules: ${coverage.join(', ')}`,
    ]);
  }
  return { heading: 'All runs', lines };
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

/** A seed is run twice, and should give the same run. Returns a warning if it did not. */
export function buildNondeterminismSections(
  first: ScenarioOutcome,
  second: ScenarioOutcome,
): SummarySection[] {
  if (areOutcomesConsistent(first, second)) return [];

  const firstDetails = first.says ?? first.ending?.says ?? '';
  // A process has no exit code if a signal killed it. 'trouble' means that the run could not go on.
  const mayHaveHitLimit = [first, second].some(
    ({ exitCode, ending }) => exitCode === null && ending?.reason === 'trouble',
  );
  const explanation = mayHaveHitLimit
    ? 'Memory use and CPU time vary slightly, so a run that comes close to either limit might be stopped one time but not the next.'
    : 'A seed reproduces a run only if the lab uses no outside input. Check whether your code uses files, its process ID, or crypto/rand, for example.';
  return [
    {
      heading: `Seed ${first.seed} did not give the same run twice`,
      isBad: true,
      lines: [
        ['first', `${describeOutcome(first)} ${firstDetails}`.trim()],
        ['second', `${describeOutcome(second)} The rest of this report is about the second run.`],
        ['', explanation],
      ],
    },
  ];
}

function areOutcomesConsistent(first: ScenarioOutcome, second: ScenarioOutcome): boolean {
  // These endings are orderly: the run finished, a rule broke, or the cluster stopped serving.
  const isFirstComplete = ['done', 'proof', 'no-service'].includes(first.ending?.reason ?? '');
  if (isFirstComplete) {
    return (['verdict', 'rule', 'ms', 'messages'] as const).every(
      (key) => first[key] === second[key],
    );
  }

  // The first run keeps its last events in a buffer. If it is cut off, they are lost, and even the
  // proof of a broken rule may be among them.
  return second.verdict === 'broken' || second.verdict === first.verdict;
}

function describeOutcome({ wrong, verdict, ms, messages }: ScenarioOutcome): string {
  const withoutFailure = verdict === 'holds' ? 'Nothing was broken' : 'The run could not be judged';
  return `${wrong ?? withoutFailure}, after ${formatMsAsSeconds(ms)} and ${formatGroupedCount(messages, 'message')}.`;
}
