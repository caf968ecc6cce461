// Plays one plan (a script and a seed) with a submission's nodes, and collects everything that goes
// wrong: broken checks, exceptions, and a missed goal. A check is a graded property, such as
// Election Safety. A goal is something that the cluster must do in time. A run with a goal goes on
// after a violation, because the goal is judged only by whether it is reached.

import { createChecker } from '../../checks/checker.ts';
import type { Property, Violation } from '../../checks/property.ts';
import type { Check } from '../../checks/stakes.ts';
import { doesCheckApply, isAboutSafety } from '../../checks/stakes.ts';
import type { Run } from '../../cluster/run.ts';
import { nodeError, nodeStepOf } from '../../cluster/run.ts';
import type { Act } from '../../cluster/step.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Rubric } from '../../chapter/rubric.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import { findFloodReason, MissedGoalError, createTrialRun } from '../../trials/trial.ts';
import { rethrowIfFromChapter } from './chapter-code.ts';
import type { Plan } from './plan.ts';
import { runPolicies } from './run-policies.ts';

/** Ends a run early for a reason other than a missed deadline, such as too many exceptions. */
class AbandonedError extends Error {}

/** Ends a run in which the nodes send too many messages. */
export class FloodError extends AbandonedError {}

/** A step in which a node throws. */
interface Throw {
  readonly violation: Violation;
  /** The message of the exception. */
  readonly error: string;
}

export interface RunOutcome {
  readonly acts: readonly Act[];
  /** The first violation of each check. Checking ends at the first violation of safety. */
  readonly broken: ReadonlyMap<Check, Violation>;
  /** The properties that were checked up to the last step, and never violated. */
  readonly held: ReadonlySet<Property>;
  /** The first time that a node threw. */
  readonly threw?: Throw;
  /** The number of steps in which a node threw. */
  readonly throws: number;
  /** A safety check that threw on a node's state, which leaves the node's safety unknown. */
  readonly unread?: Check;
  /** Why the run did not get to its end. */
  readonly stopped?: Error;
  /** Whether the run got to its end, no node threw, and the checks could read every state. */
  readonly isComplete: boolean;
}

export interface PlayPlanOptions {
  readonly checks: readonly Check[];
  /** Further properties to check. They affect only `held` in the outcome. */
  readonly alsoWatched?: readonly Property[];
  /** The run is abandoned when the nodes have thrown this often. */
  readonly maxThrows: number;
}

/** Names a run by its script and its seed, as in `steady-leader 3`. */
export const nameOfRun = ({ script, seed }: Plan): string => `${script.name} ${seed}`;

export function playPlan(
  plan: Plan,
  node: RaftNode,
  rubric: Rubric,
  options: PlayPlanOptions,
): RunOutcome {
  const planOptions = { ...options, checks: selectChecksForPlan(plan, options.checks) };
  if (runPolicies[plan.kind].failedStep !== 'ends the run') {
    return playMonitored(plan, node, rubric, planOptions);
  }

  // In this kind of run, an exception ends the run, and costs nothing. Only the checks count.
  const outcome = playMonitored(plan, node, rubric, { ...planOptions, maxThrows: 1 });
  const { acts, broken, held, isComplete } = outcome;
  return { acts, broken, held, isComplete, throws: 0 };
}

/** Selects the checks that count in this run. */
export function selectChecksForPlan(plan: Plan, checks: readonly Check[]): readonly Check[] {
  if (runPolicies[plan.kind].checks === 'all') return checks;
  return checks.filter(
    (check) => isAboutSafety(check) && !plan.unchecked?.includes(check.property),
  );
}

/**
 * Whether a run adds nothing to a verdict, apart from its broken checks. More is asked of a `small`
 * run, which sets up one enumerated case: it must reach its end, because a verdict counts those.
 */
export const hasEndedCleanly = ({ kind }: Plan, outcome: RunOutcome): boolean =>
  kind === 'small' ? outcome.isComplete : !outcome.threw && !outcome.stopped && !outcome.unread;

function playMonitored(
  plan: Plan,
  node: RaftNode,
  rubric: Rubric,
  options: PlayPlanOptions,
): RunOutcome {
  const { script, seed, start, goal } = plan;
  const monitor = new RunMonitor(options.checks, rubric);
  let acts: readonly Act[] = [];
  const nodeThrows: Throw[] = [];
  let endingError: Error | undefined;
  let isComplete = false;

  try {
    const run = createTrialRun(script, withStartOnDisk(start, node), seed);
    acts = run.acts;
    // The monitor must listen first, so that `monitor.unsafe` is up to date in the listener below.
    monitor.begin(run, options.alsoWatched);

    run.listen(({ error }) => {
      // A run reports a node's exception as a violation of the pseudo-property `nodeError`.
      const { violation } = run;
      if (violation?.property === nodeError && error !== undefined) {
        nodeThrows.push({ violation, error });
      }

      // `run.violation` is also the script's stop signal, so we overwrite it after each step:
      // - With a goal, it is cleared, and the run goes on whatever was violated.
      // - Without a goal, it is the first violation of safety, if any, which ends the run.
      // Either way, a node's exception is cleared, because an exception only undoes its step.
      run.violation = goal ? undefined : monitor.unsafe;

      if (error !== undefined && nodeThrows.length >= options.maxThrows) {
        throw new AbandonedError(error);
      }
      const flood = findFloodReason(run);
      if (flood !== undefined) throw new FloodError(flood);
    });

    script.play(run, seed, plan.abilities ?? rubric.abilities);
    isComplete = nodeThrows.length === 0 && !monitor.unread;
  } catch (error) {
    // A script can't be expected to cope with a step that an exception has undone, or with a run
    // that a violation has cut short.
    const isDisturbed = nodeThrows.length > 0 || (!goal && monitor.hasStopped);
    if (!isDisturbed) rethrowIfFromChapter(error);

    // A missed deadline counts only in a run with a goal, and not after damage that the protocol
    // itself allows.
    const deadlinesCount = goal !== undefined && !monitor.isExcused;
    const isIgnored = error instanceof MissedGoalError && !deadlinesCount;
    if (!isIgnored) endingError = error instanceof Error ? error : new Error(String(error));
  }

  const [firstThrow] = nodeThrows;
  return {
    acts,
    broken: monitor.broken,
    // If checking ended early, no property is known to have held up to the last step.
    held: monitor.hasStopped ? new Set() : monitor.held,
    throws: nodeThrows.length,
    isComplete,
    ...(monitor.unread && { unread: monitor.unread }),
    ...(firstThrow && { threw: firstThrow }),
    ...(endingError && { stopped: endingError }),
  };
}

/** Checks the steps of a run until it is known to be unsafe. */
class RunMonitor {
  readonly broken = new Map<Check, Violation>();
  /** The properties that have neither been violated nor thrown so far. */
  held = new Set<Property>();
  /** The first violation of a safety check. */
  unsafe: Violation | undefined;
  /**
   * Whether safety was violated after a violation of `rubric.tolerates`, a property that this
   * chapter's protocol still breaks by design. What follows from that is not the node's fault.
   */
  isExcused = false;
  /** The first safety check that threw on a node's state. */
  unread: Check | undefined;
  /** The step that first violated `rubric.tolerates`, or Infinity if none has. */
  private firstToleratedStep = Infinity;
  private readonly checks: readonly Check[];
  private readonly rubric: Rubric;

  constructor(checks: readonly Check[], rubric: Rubric) {
    this.checks = checks;
    this.rubric = rubric;
  }

  /** Checking stops at the first violation of safety, whether or not it is excused. */
  get hasStopped(): boolean {
    return this.unsafe !== undefined || this.isExcused;
  }

  begin(run: Run, alsoWatched: readonly Property[] = []): void {
    const { tolerates } = this.rubric;
    this.held = new Set([
      ...this.checks.map(({ property }) => property),
      ...(tolerates ? [tolerates] : []),
      ...alsoWatched,
    ]);

    const onViolation = (violation: Violation, property: Property) => {
      this.held.delete(property);
      if (property === tolerates) {
        this.firstToleratedStep = Math.min(this.firstToleratedStep, run.steps);
      }
      for (const check of this.checks) {
        if (check.property === property) this.recordViolation(check, violation);
      }
    };
    const onPropertyThrows = (error: unknown, property: Property) => {
      rethrowIfFromChapter(error);
      this.held.delete(property);
      this.unread ??= this.checks.find(
        (check) => check.property === property && isAboutSafety(check),
      );
    };
    const checkStep = createChecker([...this.held], onViolation, onPropertyThrows);

    for (const node of run.cluster.nodes) checkStep({ step: 0, node, state: run.stateOf(node) });
    run.listen((step) => {
      if (this.hasStopped) return;
      if (step.error !== undefined) return;
      const nodeStep = nodeStepOf(run.steps, step, run.cluster);
      if (nodeStep) checkStep(nodeStep);
    });
  }

  private recordViolation(check: Check, violation: Violation): void {
    if (this.hasStopped) return;
    if (this.broken.has(check)) return;

    if (isAboutSafety(check)) {
      // `later` is the step that completes the violation.
      this.isExcused = violation.later.step > this.firstToleratedStep;
      if (this.isExcused) return;
      this.unsafe = violation;
    }
    this.broken.set(check, violation);
  }
}

export const selectChecksForNode = (node: RaftNode, { checks }: Rubric): readonly Check[] =>
  checks.filter((check) => doesCheckApply(check, node));
