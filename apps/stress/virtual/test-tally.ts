// Counts how the runs of MIT 6.5840's own tests have ended, and writes a summary for each test.
//
// Each run has two verdicts. The course's tester passes or fails it, and our judge, which watches
// the messages, may find that a rule of Raft is broken, even in a run that the tester passes.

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
  /** The run that stands for the group: the first with advice on slowness, or else the first. */
  readonly job: CourseTestJob;
  readonly outcome: CourseTestOutcome;
  runs: number;
}

/**
 * The run could not be finished: 'trouble' is any end without a verdict, and 'spin' is a busy loop,
 * which stops virtual time, but may well pass `go test`.
 */
const isUndecided = ({ ending }: CourseTestOutcome) =>
  ending?.reason === 'trouble' || ending?.reason === 'spin';
const isPassed = ({ ending }: CourseTestOutcome) => ending?.reason === 'done' && !ending.failure;
/** A panic fails a test, too. */
const isFailed = (outcome: CourseTestOutcome) => !isPassed(outcome) && !isUndecided(outcome);
const provesBrokenRule = ({ breaksRule, isAssumed }: CourseTestOutcome) => breaksRule && !isAssumed;
/** The finding rests on an assumption that a correct program need not meet. */
const suggestsBrokenRule = ({ breaksRule, isAssumed }: CourseTestOutcome) =>
  breaksRule && isAssumed;
const hasFinding = ({ heading }: CourseTestOutcome) => heading !== undefined;
const hidesRules = ({ hasHiddenRules }: CourseTestOutcome) => hasHiddenRules;
/** Porcupine, the tester's linearizability checker, ran out of time. */
const isHistoryUnchecked = ({ ending }: CourseTestOutcome) => ending?.isHistoryUnchecked === true;

/** Each sign outweighs all later ones together: they are the binary digits of the score. */
const signsOfInterest = [
  isFailed,
  provesBrokenRule,
  hasFinding,
  isUndecided,
  hidesRules,
  (each: CourseTestOutcome) => each.hasAdvice,
];
const scoreInterest = (outcome: CourseTestOutcome) =>
  signsOfInterest.reduce((sum, has) => 2 * sum + Number(has(outcome)), 0);

/** Prefers the tester's verdict, then the reason for an early end, then the judge's finding. */
function describeOutcome({ ending, wrong }: CourseTestOutcome): string {
  if (ending?.reason === 'done') return `tester: ${ending.failure?.words ?? 'passed'}`;
  return ending?.says ?? wrong ?? 'The run was stopped.';
}

/** Returns the `file:line` at which the lab crashed or the test failed, or '' if there is none. */
function findFailureLocation({ ending }: CourseTestOutcome): string {
  const frame = ending?.reason === 'panic' ? ending.stacks?.[0]?.frames[0] : undefined;
  if (frame) return `${basename(frame.file)}:${frame.line}`;
  const lines = ending?.failure?.lines.split(', ') ?? [];
  // The lines are a call stack. The test's own line says more than that of a helper.
  const lineInTest = lines.find((line) => line.includes('_test.go'));
  const [innermostLine = ''] = lines;
  return lineInTest ?? innermostLine;
}

/**
 * Reduces a message to what similar failures share: the start of its first line, without numbers.
 * After its first words, a tester quotes keys and values, which differ in each run.
 */
const computeSignature = (outcome: CourseTestOutcome) =>
  describeOutcome(outcome).replace(/-?\d+/g, '0').replace(/\n.*/s, '').slice(0, 48);

const countRuns = (
  groups: readonly Group[],
  has: (outcome: CourseTestOutcome) => boolean = () => true,
) => groups.reduce((sum, { outcome, runs }) => sum + (has(outcome) ? runs : 0), 0);

/** A tester may quote a whole log. The command that repeats the run shows more. */
const shownCharacters = 160;

export class CourseTestTally {
  /** The most rules that the judge could check in any one run. */
  private rules = 0;
  private last: CourseTestJob | undefined;
  private readonly byKind = new Map<string, Group>();

  add(job: CourseTestJob, outcome: CourseTestOutcome): void {
    // A run in which no rule could be checked must not stand for runs in which some were.
    if (outcome.rules > 0 || this.rules === 0) this.last = job;
    this.rules = Math.max(this.rules, outcome.rules);

    const kind = [
      job.test,
      computeSignature(outcome),
      findFailureLocation(outcome),
      outcome.rule,
      outcome.isAssumed,
      isHistoryUnchecked(outcome),
      hidesRules(outcome),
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
      (a, b) => scoreInterest(b.outcome) - scoreInterest(a.outcome) || b.runs - a.runs,
    );
  }

  /** The most telling run, or the last one if none is of interest. */
  get chosen(): CourseTestJob | undefined {
    const [first] = this.groups;
    return first && scoreInterest(first.outcome) > 0 ? first.job : this.last;
  }

  get verdict(): StressVerdict {
    const { groups } = this;
    if (countRuns(groups, isFailed) + countRuns(groups, hasFinding) > 0) return 'broken';
    if (this.rules === 0 || countRuns(groups, hidesRules) > 0) return 'undecided';
    return countRuns(groups, isUndecided) > 0 ? 'undecided' : 'holds';
  }

  /** `3 of 200 runs failed; a rule is broken in 37` */
  get counts(): string {
    return describeCounts(this.groups);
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
    const finding = countRuns(groups, isFailed) === 0 ? groups[0]?.outcome.heading : undefined;
    const overview: SummarySection = {
      heading: finding ?? counts,
      ...(this.verdict !== 'holds' && { isBad: true }),
      lines: [
        ...(finding ? [['', `${counts}.`] as const] : []),
        ...byTest.map(([test, testGroups]): LabeledLine => [test, describeCounts(testGroups)]),
      ],
    };

    const details = byTest.flatMap(([test, testGroups]) => {
      const lines = testGroups
        .filter(({ outcome }) => !isPassed(outcome) || outcome.breaksRule)
        .flatMap((group) => describeGroup(group, repeat(group.job)));
      return lines.length === 0 ? [] : { heading: test, lines };
    });

    const applies = watchesApplyCh
      ? 'checked'
      : "not checked, because your tester doesn't read applyCh the way the course's tester does";
    const watched: SummarySection = {
      heading: 'What the judge checked',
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

/** Names the problems first: `3 of 200 runs failed; a rule is broken in 37`. */
function describeCounts(groups: readonly Group[]): string {
  const runs = countRuns(groups);
  const passed = countRuns(groups, isPassed);
  const unchecked = countRuns(groups, isHistoryUnchecked);
  if (!runs) return 'not run';

  const allRuns = formatGroupedCount(runs, 'run');
  const problems = [
    [isFailed, '# failed'],
    [provesBrokenRule, 'a rule is broken in #'],
    [suggestsBrokenRule, 'a rule may be broken in #'],
    [isUndecided, '# could not be finished'],
    [hidesRules, 'unknown names kept rules from being checked in #'],
  ] as const;

  const phrases: string[] = [];
  for (const [hasProblem, template] of problems) {
    const count = countRuns(groups, hasProblem);
    if (count === 0) continue;
    // Only the first phrase gives the total.
    phrases.push(
      template.replace('#', phrases.length === 0 ? `${count} of ${allRuns}` : `${count}`),
    );
  }

  if (passed > 0 && countRuns(groups, isFailed) === 0) {
    phrases.push(phrases.length > 0 ? `the tester passed ${passed}` : `${allRuns} passed`);
  }
  if (unchecked > 0) phrases.push(`Porcupine timed out in ${unchecked}`);
  return phrases.join('; ');
}

function describeGroup({ outcome, runs }: Group, command: string): LabeledLine[] {
  const message = truncateToChars(describeOutcome(outcome).replace(/\s+/g, ' '), shownCharacters);
  const location = findFailureLocation(outcome);
  const shown = location === '' ? message : `${message} (${location})`;
  const where = outcome.where && ` (with this seed,${outcome.where})`;
  return [
    [
      formatGroupedCount(runs, 'run'),
      outcome.breaksRule ? `${shown}\njudge: ${outcome.wrong}${where}` : shown,
    ],
    ['', command],
  ];
}
