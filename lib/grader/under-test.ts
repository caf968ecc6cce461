// What a tape suite can do with the node that it tests: start clusters of it, and ask for our own goals and checks.

import { AsyncLocalStorage } from 'node:async_hooks';
import type { Test } from 'tape';
import type { Check } from '../checks/stakes.ts';
import { describeViolation } from '../checks/property.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';
import type { Assignment } from '../chapter/assignment.ts';
import type { Schedule } from '../search/shorten.ts';
import { named } from '../terminal/flags.ts';
import type { Trial } from '../trials/trial.ts';
import type { Diagnosis } from './diagnose-run.ts';
import { diagnoseRun } from './diagnose-run.ts';
import { plansOf } from './plans.ts';
import type { Plan } from './plans.ts';
import type { Played } from './play.ts';
import { checksFor, play } from './play.ts';
import { oneLine, severalLines } from './report/clean.ts';
import { TestRun } from './test-run.ts';
import type { Source } from './words.ts';

/** The node that is tested. */
export interface Subject {
  readonly node: RaftNode;
  readonly seed: number;
  readonly source?: Source | undefined;
  /** Whether to look for the cause of a failure. That can use up a node's limits, so not where tests are worth points. */
  readonly explains?: boolean;
  /** Gets each run that may explain a failure. Its acts may still grow. */
  readonly show?: (run: Schedule & { readonly seed: number }) => void;
}

export interface UnderTest {
  /** Starts a cluster of these nodes, by default A, B, and C. */
  readonly start: (...nodes: NodeId[]) => TestRun;
  /** Plays the runs of one of our goals, and says how it is missed. Undefined if it is reached. */
  readonly missed: (goal: string) => string | undefined;
  /** Says how one of our checks is broken in any of our runs. Undefined if it holds. */
  readonly broken: (check: string) => string | undefined;
  /** Asserts that the node reaches one of our goals, and explains a failure in comments. */
  readonly reaches: (t: Test, goal: string) => void;
  /** The same for one of our checks. */
  readonly keeps: (t: Test, check: string) => void;
}

/** Whose node a suite tests, for the first and the last line of its output. */
export const sayWhose = (
  { name }: Assignment,
  submission: string | undefined,
  seed: number,
): string =>
  submission === undefined
    ? `our own solution, not a submission (${name}, seed ${seed})`
    : `${oneLine(submission)} (${name}, seed ${seed})`;

/** Why `reaches` or `keeps` fails. It is no Error, because tape would print the stack, and `prove` stops at that. */
export class Unmet {
  readonly message: string;

  constructor(message: string) {
    this.message = message;
  }
}

/** A run that misses a goal, or in which a check is not kept. */
interface Found {
  readonly plan: Plan;
  readonly acts: Played['acts'];
  readonly says: string;
  readonly check?: Check | undefined;
}

/** `subject` is asked only once a test runs, because a submission takes time to load. */
export function underTestOf(assignment: Assignment, subject: () => Subject): UnderTest {
  const { rubric } = assignment;
  const properties = rubric.checks.map(({ property }) => property);
  const misses = new Map<Trial, Found | undefined>();
  const diagnoses = new Map<Found, Diagnosis | undefined>();
  let breaches: Found[] | undefined;

  const missOf = (goal: Trial) => {
    if (!misses.has(goal)) misses.set(goal, firstMiss(assignment, subject(), goal));
    return misses.get(goal);
  };
  const allBreaches = () => (breaches ??= breachesIn(assignment, subject()));
  // A node that throws has not shown that it keeps anything.
  const breachOf = (wanted: Check['property']) =>
    allBreaches().find(({ check }) => !check || check.property === wanted);

  function shown(found: Found, diagnosis?: Diagnosis): string {
    const { script, seed, start } = found.plan;
    const { acts } = diagnosis?.shortest ?? found;
    subject().show?.({ nodes: script.nodes(seed), acts, seed, ...(start && { start }) });
    return (diagnosis ?? found).says;
  }

  function assert(t: Test, claim: string, found: Found | undefined): void {
    if (!found) return t.pass(claim);
    if (subject().explains && !diagnoses.has(found)) {
      // These come first, so that no result depends on what explaining leaves of the node's limits.
      rubric.goals.forEach(missOf);
      allBreaches();
      diagnoses.set(found, diagnoseRun(assignment, subject(), found.plan, found.check));
    }
    fail(t, claim, shown(found, diagnoses.get(found)));
  }

  return {
    start(...given) {
      const { node, seed, show } = subject();
      const nodes = given.length > 0 ? given : ['A', 'B', 'C'];
      const run = new TestRun(node, rubric, nodes, seed);
      show?.({ nodes, acts: run.acts, seed });
      return run;
    },
    missed(name) {
      const found = missOf(named(name, rubric.goals, 'goal'));
      return found && shown(found);
    },
    broken(name) {
      const found = breachOf(named(name, properties, 'check'));
      return found && shown(found);
    },
    reaches(t, name) {
      const goal = named(name, rubric.goals, 'goal');
      assert(t, `reaches the goal "${goal.title}"`, missOf(goal));
    },
    keeps(t, name) {
      const property = named(name, properties, 'check');
      assert(t, `shows no violation of "${property.name}"`, breachOf(property));
    },
  };
}

function firstMiss(
  assignment: Assignment,
  { node, seed }: Subject,
  goal: Trial,
): Found | undefined {
  for (const plan of plansOf(assignment, seed).filter((each) => each.goal === goal)) {
    const { acts, stopped } = play(plan, node, assignment.rubric, { checks: [], maxThrows: 100 });
    if (stopped) return { plan, acts, says: stopped.message };
  }
  return undefined;
}

function breachesIn(assignment: Assignment, { node, seed }: Subject): Found[] {
  const watching = { checks: checksFor(node, assignment.rubric), maxThrows: 1 };
  return plansOf(assignment, seed).flatMap((plan) => {
    const { acts, broken, threw } = play(plan, node, assignment.rubric, watching);
    const all = [...broken, ...(threw ? [[undefined, threw.violation] as const] : [])];
    return all.map(([check, violation]) => ({
      plan,
      check,
      acts: acts.slice(0, violation.later.step),
      says: describeViolation(violation),
    }));
  });
}

function fail(t: Test, claim: string, why: string): void {
  // tape would name this line as the place of the failure.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    const extra = { message: claim, error: new Unmet(why) };
    t.fail(claim, extra);
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
  // tape trims each line of a comment, and the bar keeps its indentation.
  t.comment(severalLines(why).replace(/^/gm, '| '));
}

const graded = new AsyncLocalStorage<Subject>();

/** The node that the grader tests while it runs a suite; undefined if the suite runs by itself. */
export const gradedSubject = (): Subject | undefined => graded.getStore();

export const whileGrading = <T>(subject: Subject, run: () => T): T => graded.run(subject, run);
