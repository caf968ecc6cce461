// Counts how the runs of the course's tests have ended, and says so for each test.

import { basename } from 'node:path';
import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import { messageRules } from '../report/coverage.ts';
import { raftNotClearedNote } from '../report/groups.ts';
import type { StressVerdict } from '../report/summary.ts';
import { truncateToChars, formatGroupedCount } from '../report/format.ts';
import type { BuiltCourseTests } from './course-tests.ts';
import type { CourseTestJob, CourseTestOutcome } from './test-run.ts';

/** The runs of one test that ended in the same way, for the tester and for the judge. */
interface Group {
  /** The first of them, and its outcome. */
  readonly job: CourseTestJob;
  readonly outcome: CourseTestOutcome;
  runs: number;
}

/** A loop that virtual time can't run may well pass the test. */
const isUndecided = ({ ending }: CourseTestOutcome) =>
  ending?.reason === 'trouble' || ending?.reason === 'spin';
const isPassed = ({ ending }: CourseTestOutcome) => ending?.reason === 'done' && !ending.failure;
/** A panic fails a test, too. */
const isFailed = (outcome: CourseTestOutcome) => !isPassed(outcome) && !isUndecided(outcome);
const isAccused = ({ breaksRule, isAssumed }: CourseTestOutcome) => breaksRule && !isAssumed;
const isSuspected = ({ breaksRule, isAssumed }: CourseTestOutcome) => breaksRule && isAssumed;
const hasFinding = ({ heading }: CourseTestOutcome) => heading !== undefined;
const isUnchecked = ({ ending }: CourseTestOutcome) => ending?.isHistoryUnchecked === true;

/** Each of these tells more than all after it. */
const signsOfInterest = [
  isFailed,
  isAccused,
  hasFinding,
  isUndecided,
  (each: CourseTestOutcome) => each.hasAdvice,
];
const interestIn = (outcome: CourseTestOutcome) =>
  signsOfInterest.reduce((sum, has) => 2 * sum + Number(has(outcome)), 0);

function wordsOf({ ending, wrong }: CourseTestOutcome): string {
  if (ending?.reason === 'done') return `tester: ${ending.failure?.words ?? 'passed'}`;
  return ending?.says ?? wrong ?? 'The run was stopped.';
}

/** The line of the test that has failed, or that at which the lab crashed. */
function placeOf({ ending }: CourseTestOutcome): string {
  const frame = ending?.reason === 'panic' ? ending.stacks?.[0]?.frames[0] : undefined;
  if (frame) return `${basename(frame.file)}:${frame.line}`;
  const lines = ending?.failure?.lines.split(', ') ?? [];
  return lines.find((line) => line.includes('_test.go')) ?? lines[0] ?? '';
}

/** After its first words, a tester quotes keys and values, which differ in each run. */
const gistOf = (outcome: CourseTestOutcome) =>
  wordsOf(outcome).replace(/-?\d+/g, '0').replace(/\n.*/s, '').slice(0, 48);

const runsIn = (
  groups: readonly Group[],
  has: (outcome: CourseTestOutcome) => boolean = () => true,
) => groups.reduce((sum, { outcome, runs }) => sum + (has(outcome) ? runs : 0), 0);

/** A tester may quote a whole log. The command that repeats the run shows more. */
const shownCharacters = 160;

export class CourseTestTally {
  private rules = 0;
  private last: CourseTestJob | undefined;
  private readonly byKind = new Map<string, Group>();

  add(job: CourseTestJob, outcome: CourseTestOutcome): void {
    this.last = job;
    this.rules = Math.max(this.rules, outcome.rules);
    const kind = [
      job.test,
      gistOf(outcome),
      placeOf(outcome),
      outcome.rule,
      outcome.isAssumed,
      isUnchecked(outcome),
    ].join('\n');
    const known = this.byKind.get(kind);
    const isBetter = !known || (outcome.hasAdvice && !known.outcome.hasAdvice);
    this.byKind.set(kind, {
      ...(isBetter ? { job, outcome } : known),
      runs: (known?.runs ?? 0) + 1,
    });
  }

  /** The most telling first. */
  private get groups(): Group[] {
    return [...this.byKind.values()].sort(
      (a, b) => interestIn(b.outcome) - interestIn(a.outcome) || b.runs - a.runs,
    );
  }

  /** The run that tells most, or else the last. */
  get chosen(): CourseTestJob | undefined {
    const [first] = this.groups;
    return first && interestIn(first.outcome) > 0 ? first.job : this.last;
  }

  get verdict(): StressVerdict {
    const { groups } = this;
    if (runsIn(groups, isFailed) + runsIn(groups, hasFinding) > 0) return 'broken';
    return runsIn(groups, isUndecided) > 0 ? 'undecided' : 'holds';
  }

  /** `3 of 200 runs failed; a rule is broken in 37` */
  get counts(): string {
    return sayCounts(this.groups);
  }

  /** `repeat` gives the command for one run. */
  sections(
    { tests, watchesApplyCh, isService }: BuiltCourseTests,
    repeat: (job: CourseTestJob) => string,
  ): SummarySection[] {
    const { groups } = this;
    const byTest = tests.map(
      (test) => [test, groups.filter(({ job }) => job.test === test)] as const,
    );
    const counts = `The course's tests: ${this.counts}`;
    // If no test has failed, what is wrong is the judge's finding.
    const finding = runsIn(groups, isFailed) === 0 ? groups[0]?.outcome.heading : undefined;
    const overview: SummarySection = {
      heading: finding ?? counts,
      ...(this.verdict !== 'holds' && { isBad: true }),
      lines: [
        ...(finding ? [['', `${counts}.`] as const] : []),
        ...byTest.map(([test, own]): LabeledLine => [test, sayCounts(own)]),
      ],
    };
    const details = byTest.flatMap(([test, own]) => {
      const lines = own
        .filter(({ outcome }) => !isPassed(outcome) || outcome.breaksRule)
        .flatMap((group) => linesOf(group, repeat(group.job)));
      return lines.length === 0 ? [] : { heading: test, lines };
    });
    const applies = watchesApplyCh
      ? 'checked'
      : "not checked, because your tester doesn't read it as the course's does";
    const watched: SummarySection = {
      heading: 'What the judge has watched',
      lines: [
        [
          'messages',
          `up to ${this.rules} of the ${messageRules.length} rules could be checked in a run`,
        ],
        isService ? ['', raftNotClearedNote] : ['applyCh', applies],
      ],
    };
    return [overview, ...details, watched];
  }
}

/** What is wrong comes first. */
function sayCounts(groups: readonly Group[]): string {
  const runs = runsIn(groups);
  const passed = runsIn(groups, isPassed);
  const unchecked = runsIn(groups, isUnchecked);
  if (!runs) return 'not run';
  const wrongs = (
    [
      [isFailed, '# failed'],
      [isAccused, 'a rule is broken in #'],
      [isSuspected, 'a rule may be broken in #'],
      [isUndecided, '# could not be finished'],
    ] as const
  )
    .filter(([has]) => runsIn(groups, has) > 0)
    .map(([has, words], at) =>
      words.replace(
        '#',
        `${runsIn(groups, has)}${at === 0 ? ` of ${formatGroupedCount(runs, 'run')}` : ''}`,
      ),
    );
  const passes =
    wrongs.length > 0 ? `the tester passed ${passed}` : `${formatGroupedCount(runs, 'run')} passed`;
  return [
    ...wrongs,
    ...(passed && !runsIn(groups, isFailed) ? [passes] : []),
    ...(unchecked ? [`Porcupine ran out of time in ${unchecked}`] : []),
  ].join('; ');
}

function linesOf({ outcome, runs }: Group, command: string): LabeledLine[] {
  const words = truncateToChars(wordsOf(outcome).replace(/\s+/g, ' '), shownCharacters);
  const place = placeOf(outcome);
  const shown = place === '' ? words : `${words} (${place})`;
  const where = outcome.where && ` (with this seed,${outcome.where})`;
  return [
    [
      formatGroupedCount(runs, 'run'),
      outcome.breaksRule ? `${shown}\njudge: ${outcome.wrong}${where}` : shown,
    ],
    ['', command],
  ];
}
