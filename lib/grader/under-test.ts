// What a tape suite can do with the node that it tests: start clusters of it, and ask for our own goals and checks.

import { describeViolation } from '../checks/property.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';
import type { Assignment } from '../chapter/assignment.ts';
import type { Schedule } from '../search/shorten.ts';
import { named } from '../terminal/flags.ts';
import { plansOf } from './plans.ts';
import type { Plan } from './plans.ts';
import type { Played } from './play.ts';
import { checksFor, play } from './play.ts';
import { TestRun } from './test-run.ts';

/** The node that is tested. */
export interface Subject {
  readonly node: RaftNode;
  readonly seed: number;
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
}

/** `subject` is asked only once a test runs, because a submission takes time to load. */
export function underTestOf(assignment: Assignment, subject: () => Subject): UnderTest {
  const { rubric } = assignment;
  const show = ({ trial, seed, start }: Plan, { acts }: Played) =>
    subject().show?.({ nodes: trial.nodes(seed), acts, seed, ...(start && { start }) });
  let failing: (readonly [Plan, Played])[] | undefined;
  return {
    start(...given) {
      const { node, seed, show } = subject();
      const nodes = given.length > 0 ? given : ['A', 'B', 'C'];
      const run = new TestRun(node, rubric, nodes, seed);
      show?.({ nodes, acts: run.acts, seed });
      return run;
    },
    missed(name) {
      const { node, seed } = subject();
      const goal = named(name, rubric.goals, 'goal');
      for (const plan of plansOf(assignment, seed).filter((each) => each.goal === goal)) {
        const played = play(plan, node, rubric, { checks: [], maxThrows: 100 });
        if (!played.stopped) continue;
        show(plan, played);
        return played.stopped.message;
      }
      return undefined;
    },
    broken(name) {
      const { node, seed } = subject();
      const wanted = named(
        name,
        rubric.checks.map(({ property }) => property),
        'check',
      );
      const watching = { checks: checksFor(node, rubric), maxThrows: 1 };
      failing ??= plansOf(assignment, seed).flatMap((plan) => {
        const played = play(plan, node, rubric, watching);
        return played.broken.size > 0 || played.threw ? [[plan, played] as const] : [];
      });
      for (const [plan, played] of failing) {
        // A node that throws has not shown that it keeps anything.
        const violation =
          [...played.broken].find(([{ property }]) => property === wanted)?.[1] ??
          played.threw?.violation;
        if (!violation) continue;
        show(plan, { ...played, acts: played.acts.slice(0, violation.later.step) });
        return describeViolation(violation);
      }
      return undefined;
    },
  };
}

let graded: Subject | undefined;

/** The node that the grader tests while it loads a suite; undefined if the suite runs by itself. */
export const gradedSubject = (): Subject | undefined => graded;

export function whileGrading<T>(subject: Subject, load: () => T): T {
  graded = subject;
  try {
    return load();
  } finally {
    graded = undefined;
  }
}
