// Plays one run with the nodes of a submission, and notes all that goes wrong in it. The run goes on after a violation, because
// its goal is judged only by whether it is reached.

import { createChecker } from '../../checks/checker.ts';
import type { Property, Violation } from '../../checks/property.ts';
import type { Check } from '../../checks/stakes.ts';
import { isAboutSafety } from '../../checks/stakes.ts';
import type { Run } from '../../cluster/run.ts';
import { nodeError, nodeStepOf } from '../../cluster/run.ts';
import type { Act } from '../../cluster/step.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Rubric } from '../../chapter/rubric.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import { findFloodReason, MissedGoalError, createTrialRun } from '../../trials/trial.ts';
import type { Plan } from './plans.ts';
import { runPolicies } from './run-policies.ts';

/** Ends a run early for a reason other than a missed deadline, such as too many exceptions. */
class Abandoned extends Error {}

export class FloodError extends Abandoned {}

/** A step in which a node throws. */
interface Throw {
  readonly violation: Violation;
  /** The message of its error. */
  readonly error: string;
}

export interface RunOutcome {
  readonly acts: readonly Act[];
  /** The first violation of each check, up to the first one that is about safety. */
  readonly broken: ReadonlyMap<Check, Violation>;
  /** The properties that were checked up to the last step, and never violated. */
  readonly held: ReadonlySet<Property>;
  /** The first time that a node threw. */
  readonly threw?: Throw;
  readonly throws: number;
  /** A check of safety that could not read a state. That shows neither a mistake nor that there is none. */
  readonly unread?: Check;
  /** Why the run did not get to its end. */
  readonly stopped?: Error;
  /** Whether the run got to its end, no node threw, and the checks could read every state. */
  readonly isComplete: boolean;
}

export interface PlayPlanOptions {
  readonly checks: readonly Check[];
  /** More properties, which change nothing in the outcome but `held`. */
  readonly alsoWatched?: readonly Property[];
  /** The run is abandoned when the nodes have thrown this often. */
  readonly maxThrows: number;
}

export function playPlan(
  plan: Plan,
  node: RaftNode,
  rubric: Rubric,
  watching: PlayPlanOptions,
): RunOutcome {
  const options = { ...watching, checks: selectChecksForPlan(plan, watching.checks) };
  if (runPolicies[plan.kind].failedStep !== 'ends the run') {
    return playAndWatch(plan, node, rubric, options);
  }
  const played = playAndWatch(plan, node, rubric, { ...options, maxThrows: 1 });
  const { acts, broken, held, isComplete } = played;
  return { acts, broken, held, isComplete, throws: 0 };
}

/** Those of the checks that count in this kind of run. */
export const selectChecksForPlan = ({ kind }: Plan, checks: readonly Check[]): readonly Check[] =>
  runPolicies[kind].checks === 'all' ? checks : checks.filter(isAboutSafety);

/** Whether a run gives a verdict nothing to tell, apart from its checks. A small case must be complete, because verdicts count those. */
export const hasEndedCleanly = ({ kind }: Plan, played: RunOutcome): boolean =>
  kind === 'small' ? played.isComplete : !played.threw && !played.stopped && !played.unread;

function playAndWatch(
  plan: Plan,
  node: RaftNode,
  rubric: Rubric,
  watching: PlayPlanOptions,
): RunOutcome {
  const { script, seed, start, goal, abilities = rubric.abilities } = plan;
  const watch = new Watch(watching.checks, rubric);
  let acts: readonly Act[] = [];
  const throws: Throw[] = [];
  let stopped: Error | undefined;
  let isComplete = false;
  try {
    const run = createTrialRun(script, withStartOnDisk(start, node), seed);
    acts = run.acts;
    watch.begin(run, watching.alsoWatched);
    run.listen(({ error }) => {
      const { violation } = run;
      if (violation?.property === nodeError && error !== undefined) {
        throws.push({ violation, error });
      }
      // A node that throws has done nothing in that step. Trials stop as soon as a run has a violation.
      run.violation = goal ? undefined : watch.unsafe;
      if (error !== undefined && throws.length >= watching.maxThrows) throw new Abandoned(error);
      const flood = findFloodReason(run);
      if (flood !== undefined) throw new FloodError(flood);
    });
    script.play(run, seed, abilities);
    isComplete = throws.length === 0 && !watch.unread;
  } catch (error) {
    // After a loss that the protocol itself allows, nothing can be expected any more.
    const isExcused = error instanceof MissedGoalError && (watch.isExcused || !goal);
    if (!isExcused) stopped = error instanceof Error ? error : new Error(String(error));
  }
  const [threw] = throws;
  return {
    acts,
    broken: watch.broken,
    held: watch.unsafe || watch.isExcused ? new Set() : watch.held,
    throws: throws.length,
    isComplete,
    ...(watch.unread && { unread: watch.unread }),
    ...(threw && { threw }),
    ...(stopped && { stopped }),
  };
}

/** Checks the steps of a run until it is known to be unsafe. */
class Watch {
  readonly broken = new Map<Check, Violation>();
  held = new Set<Property>();
  unsafe: Violation | undefined;
  /** Whether something unsafe has followed from what the rubric tolerates. */
  isExcused = false;
  unread: Check | undefined;
  private toleratedAt = Infinity;
  private readonly checks: readonly Check[];
  private readonly rubric: Rubric;

  constructor(checks: readonly Check[], rubric: Rubric) {
    this.checks = checks;
    this.rubric = rubric;
  }

  begin(run: Run, alsoWatched: readonly Property[] = []): void {
    const { tolerates } = this.rubric;
    this.held = new Set([
      ...this.checks.map(({ property }) => property),
      ...(tolerates ? [tolerates] : []),
      ...alsoWatched,
    ]);
    const check = createChecker(
      [...this.held],
      (violation, property) => {
        this.held.delete(property);
        if (property === tolerates) this.toleratedAt = Math.min(this.toleratedAt, run.steps);
        for (const each of this.checks) if (each.property === property) this.note(each, violation);
      },
      (error, property) => {
        this.held.delete(property);
        this.unread ??= this.checks.find(
          (each) => each.property === property && isAboutSafety(each),
        );
      },
    );
    for (const node of run.cluster.nodes) check({ step: 0, node, state: run.stateOf(node) });
    run.listen((step) => {
      if (this.unsafe || this.isExcused || step.error !== undefined) return;
      const now = nodeStepOf(run.steps, step, run.cluster);
      if (now) check(now);
    });
  }

  private note(check: Check, violation: Violation): void {
    if (this.unsafe || this.isExcused || this.broken.has(check)) return;
    if (isAboutSafety(check)) {
      this.isExcused = violation.later.step > this.toleratedAt;
      if (this.isExcused) return;
      this.unsafe = violation;
    }
    this.broken.set(check, violation);
  }
}

/** The checks that apply to this node. If the node throws while a check probes it, that check applies. */
export const selectChecksForNode = (node: RaftNode, { checks }: Rubric): readonly Check[] =>
  checks.filter(({ appliesTo }) => {
    try {
      return appliesTo?.(node) ?? true;
    } catch {
      return true;
    }
  });
