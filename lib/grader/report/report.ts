// The report on one submission, from which every output format is written, and helpers to query it.
// Each chapter has a test for each of its goals (such as electing a leader), and two more: `paper`
// checks that the node keeps to the Raft paper, and `safety` that it is safe. A course may add
// tests of its own. The "main" failure is the one that a student should look at first.

import type { AttackResult } from '../../exercise/attack-progress.ts';
import type { Problem } from '../../exercise/problem.ts';
import type { Assignment } from '../../chapter/assignment.ts';

/** The rule that governs what a node did wrong. */
export interface BlamedRule {
  readonly rule: string;
  /** Where the paper or the dissertation states the rule. */
  readonly paper: string;
  /** The name of the rule's condition that is at fault, if the diagnosis has found one. */
  readonly condition?: string | undefined;
  /** The step of the failing run, from 1; 0 is its start. */
  readonly step: number;
}

/** A test is `missing` if the points manifest lists it, but it never ran. */
export type TestStatus = 'passed' | 'failed' | 'missing';

/** When Gradescope shows a hidden test. The other formats never show its name or details. */
export const visibilities = ['hidden', 'after_due_date', 'after_published'] as const;

export type Visibility = (typeof visibilities)[number];

/** The result of one test. */
export interface TestResult {
  /** `03-voting/one-vote-a-term`: chapter and test, as the manifest lists them. */
  readonly id: string;
  /** The display name: `Voting: one vote a term`. */
  readonly name: string;
  readonly chapter: string;
  /**
   * The heading under which a report lists the test: `attacks` for the test of an attack, and
   * `safety` for the safety test and the tests that need it. Any other test stands by itself.
   */
  readonly section?: 'attacks' | 'safety';
  readonly status: TestStatus;
  readonly points: number;
  readonly maxPoints: number;
  /** One line: what is wrong. */
  readonly verdict: string;
  /** Replaces `verdict` where the details are left out, if it makes no sense without them. */
  readonly gist?: string;
  /** For a failure, several lines that help find the mistake. For a pass, what it covers, or ''. */
  readonly details: string;
  /** Remarks for the student that cost no points, such as a type error. */
  readonly notes?: readonly string[];
  /** Whether the test fails only because a rule is still to be written. */
  readonly waitsForTodo?: true;
  /** Whether the test fails only because `safety` does, and so shows no mistake of its own. */
  readonly waitsForSafety?: true;
  /**
   * Whether `safety` or `paper` fails only because the node misses a goal, or can't be run at all.
   * No run has then shown what the test looks for.
   */
  readonly waitsForGoal?: true;
  /**
   * Why an instructor should review this result: the file may be the wrong one or fail to load, the
   * points may be too high, or the grading computer may be to blame.
   */
  readonly doubt?: string;
  /** The test as a tape suite would have it. */
  readonly code?: string;
  /** Set if a course hides the test from its students. */
  readonly visibility?: Visibility;
  /** How long the test took, by the wall clock. */
  readonly milliseconds: number;

  // Where the mistake is, and the run that shows it.

  /** Whether this is the failure to look at first in its chapter. */
  readonly isMain?: true;
  /** The rule that the diagnosis blames for this failure. */
  readonly finding?: BlamedRule;
  /** The short form of the verdict, for the failure to look at first. */
  readonly problem?: Problem;
  /** A location in the submission, if one is known. The line counts from 1. */
  readonly file?: string;
  readonly line?: number;
  /** The shell command that opens the failing run, on the computer that graded it. */
  readonly command?: string;
  /** For a student's own check, the command that plays a run in which their node does harm. */
  readonly harmCommand?: string;
  /** The command that debugs a step of the failing run, if one file is graded in a terminal. */
  readonly debug?: DebugCommand & {
    /** A step of the node at the other end of a message, if the fault can be there, too. */
    readonly other?: DebugCommand;
  };
  /** An SVG of the run that went wrong. */
  readonly picture?: string;
  /** The failing run, as the content of a trace file. */
  readonly trace?: string;

  // What grading found out about the chapter's submission as a whole. A report has no record for a
  // chapter, so its tests carry these fields.

  /**
   * Set on `safety`: the attacks that an exercise has faced. If `safety` passes, each is decided as
   * survived or lost.
   */
  readonly attacks?: readonly AttackResult[];
  /** Set on `safety` if a safe, finished exercise has a function that returns a wrong result. */
  readonly wrongFunction?: Problem;
  /** Set on a course's own tests: a hash of each file that their suite has read, by its path. */
  readonly filesRead?: Readonly<Record<string, string>>;
  /** Whether nothing could run, as after a syntax error. */
  readonly failsToLoad?: true;
  /** Whether the program hit a time limit, so that a faster machine might give another result. */
  readonly wasTooSlow?: true;
  /**
   * A sample of what the node printed, if no run fails. Otherwise, the prints are in `problem`, and
   * only the text format shows them.
   */
  readonly printed?: readonly string[];
}

/** A test's result, before the manifest has given it points. */
export type UnscoredResult = Omit<TestResult, 'points' | 'maxPoints'>;

interface DebugCommand {
  readonly step: number;
  readonly command: string;
}

/** The results of one submission. */
export interface Report {
  /** The random seed. With the same seed, the same submission gets the same result. */
  readonly seed?: number;
  /** The submission's path as it was given, for display. */
  readonly submission: string;
  /** The submission's author, if the course platform names one. */
  readonly student?: string;
  /** Set if the error leaves the submission without a grade, and not with 0 points. */
  readonly isUngraded?: true;
  /** Set if the instructor's grading may give other points, because this one used a handout. */
  readonly isEstimate?: true;
  /** Set if the points may change once the student has followed this advice. */
  readonly notFinal?: string;
  /** Why the submission could not run at all. Then every test is `missing`. */
  readonly error?: string;
  /** The file with the exercise of each chapter, where there is one. */
  readonly files?: ReadonlyMap<string, string>;
  /** The chapter to look at first, if its failure matters more than those before it. */
  readonly mainChapter?: string;
  readonly tests: readonly TestResult[];
}

export const isPassed = ({ status }: Pick<TestResult, 'status'>): boolean => status === 'passed';

type Waits = Pick<TestResult, 'waitsForGoal' | 'waitsForSafety' | 'waitsForTodo'>;

/** Whether a test earns nothing, but shows no mistake of its own. Its `status` is `failed`. */
export const isWaiting = ({ waitsForGoal, waitsForSafety, waitsForTodo }: Waits): boolean =>
  waitsForGoal === true || waitsForSafety === true || waitsForTodo === true;

/**
 * A handout lacks the solution, without which an attack can't tell one rule from the others. So its
 * points are exact only if every test passes.
 */
export function markEstimate(
  assignments: readonly Assignment[],
  tests: readonly TestResult[],
): Pick<Report, 'isEstimate'> {
  const usesHandout = assignments.some(({ recorded }) => recorded);
  return usesHandout && !tests.every(isPassed) ? { isEstimate: true } : {};
}

export const estimateNotice =
  "These points are an estimate until every test passes, because a handout lacks the solution. Your instructor's grading may also have more tests.";

export const formatNotFinal = (advice: string): string => `Not final: ${advice}`;

/** For a format that shows only tests, this turns `notFinal` into a first test without points. */
export function addNotFinalTest(report: Report): Report {
  const { notFinal, tests } = report;
  const chapter = tests[0]?.chapter;
  if (notFinal === undefined || chapter === undefined) return report;

  const notice: TestResult = {
    id: `${chapter}/not-final`,
    name: 'Not final',
    chapter,
    status: 'failed',
    points: 0,
    maxPoints: 0,
    verdict: 'Not final: the submission needs a repair.',
    details: formatNotFinal(notFinal),
    milliseconds: 0,
  };
  return { ...report, tests: [notice, ...tests] };
}

export interface Score {
  readonly points: number;
  readonly maxPoints: number;
}

/** Sums the points, rounded to a thousandth, so that 0.1 and 0.2 make exactly 0.3. */
export const computeScore = (tests: readonly TestResult[]): Score => ({
  points: sumPoints(tests.map(({ points }) => points)),
  maxPoints: sumPoints(tests.map(({ maxPoints }) => maxPoints)),
});

export function formatScore(tests: readonly TestResult[]): string {
  const { points, maxPoints } = computeScore(tests);
  return `${points} of ${maxPoints} points`;
}

export const sumPoints = (numbers: readonly number[]): number =>
  Math.round(numbers.reduce((total, each) => total + each, 0) * 1000) / 1000;

/** The tests of each chapter, chapters and tests in the order of the report. */
export function groupTestsByChapter({ tests }: Report): ReadonlyMap<string, readonly TestResult[]> {
  const chapters = new Map<string, TestResult[]>();
  for (const test of tests) {
    const chapterTests = chapters.get(test.chapter);
    if (chapterTests) chapterTests.push(test);
    else chapters.set(test.chapter, [test]);
  }
  return chapters;
}

/** The files that were graded, each once. */
export const listGradedFiles = ({ files }: Report): string[] => [...new Set(files?.values())];

/** The number a chapter starts with: 3 for `03-voting`; undefined when there is none. */
export function tryParseChapterNumber(chapter: string): number | undefined {
  const [digits] = /^\d+/.exec(chapter) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

/** Returns the failure to look at first among these tests, or undefined if none has any to show. */
export function findMainFailure<
  Test extends Pick<TestResult, 'isMain' | 'finding' | 'status' | 'details' | 'waitsForSafety'>,
>(tests: readonly Test[]): Test | undefined {
  const diagnosed = tests.find(({ isMain, finding }) => isMain ?? finding);
  if (diagnosed) return diagnosed;

  const failed = tests.find(({ status, waitsForSafety }) => status === 'failed' && !waitsForSafety);
  if (failed) return failed;

  // A test that never ran is worth showing only if it says why.
  return tests.find(({ status, details }) => status === 'missing' && details !== '');
}

/** The failure to look at first in a whole report, preferably from its `mainChapter`. */
export const findMainFailureInReport = ({ tests, mainChapter }: Report): TestResult | undefined =>
  findMainFailure(tests.filter(({ chapter }) => chapter === mainChapter)) ?? findMainFailure(tests);

/**
 * Splits the chapters into those that ran and those that didn't. The latter are summed up in one
 * line for each reason, such as `04-log, 05-backoff: never ran`.
 */
export function splitChaptersByWhetherRan(report: Report): {
  readonly ran: readonly (readonly [chapter: string, tests: readonly TestResult[]])[];
  readonly neverRan: readonly string[];
} {
  const chapters = [...groupTestsByChapter(report)];
  const reasons = chapters.map(([, tests]) => findWhyChapterNeverRan(tests));

  const neverRan: string[] = [];
  for (const reason of new Set(reasons)) {
    if (reason === undefined) continue;

    const names = chapters
      .filter((_, position) => reasons[position] === reason)
      .map(([name]) => name);
    // Three or more chapters in a row are written as a range, such as `04-log to 07-snapshots`.
    const areAdjacent = reasons.lastIndexOf(reason) - reasons.indexOf(reason) === names.length - 1;
    const isRange = areAdjacent && names.length > 2;
    const label = isRange ? `${names[0]} to ${names.at(-1)}` : names.join(', ');
    neverRan.push(`${label}: ${reason}`);
  }

  return { ran: chapters.filter((_, position) => reasons[position] === undefined), neverRan };
}

/** Returns undefined if a test of the chapter ran, or has details to show. */
function findWhyChapterNeverRan(tests: readonly TestResult[]): string | undefined {
  const isBlank = tests.every(({ status, details }) => status === 'missing' && details === '');
  return isBlank ? tests[0]?.verdict : undefined;
}

/**
 * Replaces each hidden test with a numbered one that shows little but its status and points. It
 * also leaves its section, whose heading would tell what kind of test it is.
 */
export function redactHiddenTests(report: Report): Report {
  let hiddenCount = 0;
  const tests = report.tests.map((test): TestResult => {
    if (test.visibility === undefined) return test;

    hiddenCount++;
    const { chapter, status, points, maxPoints } = test;
    const score = { status, points, maxPoints };
    const id = `${chapter}/hidden-${hiddenCount}`;
    const name = `Hidden test ${hiddenCount}`;
    const redacted = { id, name, chapter, ...score, details: '', milliseconds: 0 };
    // A test that waits for a todo has not run, so its verdict gives nothing away.
    if (test.waitsForTodo) return { ...redacted, verdict: test.verdict, waitsForTodo: true };

    const verdict =
      status === 'failed' ? 'The course hides the details of this failure.' : test.verdict;
    return { ...redacted, verdict };
  });
  return { ...report, tests };
}
