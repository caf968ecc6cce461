// What a grader finds: one model, from which every format is written.

import type { AttackResult } from '../../exercise/attack-progress.ts';
import type { Problem } from '../../exercise/problem.ts';

/** The rule that governs what a node did wrong. */
export interface BlamedRule {
  readonly rule: string;
  readonly paper: string;
  readonly condition?: string | undefined;
  /** The step of the failing run, from 1; 0 is its start. */
  readonly step: number;
}

/** `missing`: the list of points has the test, and it never ran. */
export type TestStatus = 'passed' | 'failed' | 'missing';

/** When Gradescope shows a hidden test. Every other format never does. */
export const visibilities = ['hidden', 'after_due_date', 'after_published'] as const;

export type Visibility = (typeof visibilities)[number];

/** The verdict on one test. */
export interface TestResult {
  /** `03-voting/one-vote-a-term`: chapter and test, as the manifest lists them. */
  readonly id: string;
  /** The display name: `Voting: one vote a term`. */
  readonly name: string;
  readonly chapter: string;
  readonly status: TestStatus;
  readonly points: number;
  readonly maxPoints: number;
  /** One line: what is wrong. */
  readonly verdict: string;
  /** Everything a student needs to find the mistake; several lines. For a pass: what it covers, or empty. */
  readonly details: string;
  /** Whether this is the failure to look at first in its chapter. */
  readonly isMain?: true;
  readonly finding?: BlamedRule;
  /** The short form of the verdict, for the failure to look at first. */
  readonly problem?: Problem;
  /** On `safety`: the attacks that an exercise has faced. If `safety` passes, none is left disputed. */
  readonly attacks?: readonly AttackResult[];
  /** On `safety` of a safe and finished exercise: a function that it was asked for, and that returns a wrong result. */
  readonly wrongFunction?: Problem;
  /** Whether nothing could run, as after a syntax error. */
  readonly failsToLoad?: true;
  /** Whether the test fails only because a rule is still to be written. */
  readonly waitsForTodo?: true;
  /** A sample of what the node printed, if no run fails. Otherwise, `problem` has the prints, which only the text format shows. */
  readonly printed?: readonly string[];
  /** Whether a program was stopped by the clock, so that a faster machine might give another result. */
  readonly wasTooSlow?: true;
  /** Why an instructor should look at a result: the file may be the wrong one, or not load, the points may be too high, or this computer may be to blame. */
  readonly doubt?: string;
  /** Remarks for the student that cost no points, such as a type error. */
  readonly notes?: readonly string[];
  /** Whether one of its notes reports a type error. */
  readonly hasTypeError?: true;
  /** The fraction of its points that the test earns, whatever its status. Without it, a pass earns all, and a failure none. */
  readonly share?: number;
  /** The shell command that opens the failing run, on the computer that graded it. */
  readonly command?: string;
  /** The command that debugs a step of the failing run. Set only when one file is graded in a terminal. */
  readonly debug?: DebugCommand & {
    /** The other side of the exchange, if the fault can be there, too. */
    readonly other?: DebugCommand;
  };
  /** An SVG of the run that went wrong. */
  readonly picture?: string;
  /** The failing run, as the content of a trace file. */
  readonly trace?: string;
  /** The test as a tape suite would have it. */
  readonly code?: string;
  /** Set if a course hides the test from its students. */
  readonly visibility?: Visibility;
  /** A place in the submission, when one is known; the line counts from 1. */
  readonly file?: string;
  readonly line?: number;
  /** How long the test took, by the wall clock. */
  readonly milliseconds: number;
}

interface DebugCommand {
  readonly step: number;
  readonly command: string;
}

/** The verdict on one submission. */
export interface Report {
  /** The random seed. With the same seed, the same submission gets the same result. */
  readonly seed?: number;
  /** The submission's path as it was given, for display. */
  readonly submission: string;
  /** The submission's author, if the course platform names one. */
  readonly student?: string;
  /** Set if the error leaves the submission without a grade, and not with 0 points. */
  readonly isUngraded?: true;
  /** Why the submission could not run at all. Then every test is `missing`. */
  readonly error?: string;
  /** The file with the exercise of each chapter, where there is one. */
  readonly files?: ReadonlyMap<string, string>;
  /** The chapter to look at first, if its failure matters more than those before it. */
  readonly mainChapter?: string;
  readonly tests: readonly TestResult[];
}

export const isPassed = ({ status }: Pick<TestResult, 'status'>): boolean => status === 'passed';

export const timeLimitNote =
  'The clock decided this result: the node was stopped at a limit of time, even when it was graded alone. Another machine may give other points.';

/** `timeLimitNote`, if any of these tests timed out. For formats that don't show the chapter's notes. */
export const listTimeLimitNotes = (tests: readonly TestResult[]): string[] =>
  tests.some(({ wasTooSlow }) => wasTooSlow) ? [timeLimitNote] : [];

export interface Score {
  readonly points: number;
  readonly maxPoints: number;
}

/** The points of all these tests together, to a thousandth: 0.1 and 0.2 make 0.3. */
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
    const those = chapters.get(test.chapter);
    if (those) those.push(test);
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

/** The failure to look at first; when nothing fails, the first test that never ran and says why. */
export const findMainFailure = <
  Test extends Pick<TestResult, 'isMain' | 'finding' | 'status' | 'details'>,
>(
  tests: readonly Test[],
): Test | undefined =>
  tests.find(({ isMain, finding }) => isMain ?? finding) ??
  tests.find(({ status }) => status === 'failed') ??
  tests.find(({ status, details }) => status === 'missing' && details !== '');

/** The failure to look at first in a whole report, preferably from its `mainChapter`. */
export const findMainFailureInReport = ({ tests, mainChapter }: Report): TestResult | undefined =>
  findMainFailure(tests.filter(({ chapter }) => chapter === mainChapter)) ?? findMainFailure(tests);

/** Splits the chapters into those that ran and those that didn't. The latter get one line of text per reason. */
export function splitChaptersByWhetherRan(report: Report): {
  readonly ran: readonly (readonly [chapter: string, tests: readonly TestResult[]])[];
  readonly neverRan: readonly string[];
} {
  const chapters = [...groupTestsByChapter(report)];
  const reasons = chapters.map(([, tests]) =>
    tests.every(({ status, details }) => status === 'missing' && details === '')
      ? tests[0]?.verdict
      : undefined,
  );
  const neverRan = [...new Set(reasons)].flatMap((reason) => {
    if (reason === undefined) return [];
    const names = chapters.flatMap(([name], place) => (reasons[place] === reason ? name : []));
    const isRange = reasons.lastIndexOf(reason) - reasons.indexOf(reason) === names.length - 1;
    const which = isRange && names.length > 2 ? `${names[0]} to ${names.at(-1)}` : names.join(', ');
    return `${which}: ${reason}`;
  });
  return { ran: chapters.filter((_, place) => reasons[place] === undefined), neverRan };
}

/** The report in which each hidden test has nothing but its points. */
export function redactHiddenTests(report: Report): Report {
  let count = 0;
  const tests = report.tests.map((test): TestResult => {
    if (test.visibility === undefined) return test;
    const { chapter, status, points, maxPoints } = test;
    const id = `${chapter}/hidden-${++count}`;
    const name = `Hidden test ${count}`;
    const verdict = status === 'failed' ? 'The course does not show why.' : test.verdict;
    return { id, name, chapter, status, points, maxPoints, verdict, details: '', milliseconds: 0 };
  });
  return { ...report, tests };
}
