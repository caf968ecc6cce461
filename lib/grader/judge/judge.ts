// Judges a node by playing the simulated runs of its rubric. The verdict says which goals its
// clusters miss (such as electing a leader in time), and which checks they break (such as Election
// Safety). Along the way, the node is validated against the contract for its states and effects. It
// may also hit a limit on time or memory. After a "final" limit, it no longer answers at all.
// A plan is the script and the seed of one run. A gap is a rule that is still a `todo`.

import type { NodeEvent, NodeState, RaftNode } from '../../node/contract.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import type { Check } from '../../checks/stakes.ts';
import { checkLiveness } from './liveness.ts';
import { ValidatingNode } from '../contract/contract.ts';
import { ThrownError } from '../../student-code/errors.ts';
import { JsonNode } from '../../student-code/json-node.ts';
import { Lookahead } from './lookahead.ts';
import { VerdictBuilder, buildPlayedSchedule } from './verdict-builder.ts';
import type { Plan } from './plan.ts';
import { planRuns } from './plans.ts';
import type { RunOutcome } from './play.ts';
import { playPlan, selectChecksForNode } from './play.ts';
import { maxFloods, throwLimits, runPolicies } from './run-policies.ts';
import type { Precheck } from './precheck.ts';
import type { LivenessFailure, Verdict } from './verdict.ts';

export interface JudgeOptions {
  /** The runs to play. By default, all runs of the rubric. */
  readonly plans?: readonly Plan[];
  /** Knows which runs have already been passed elsewhere, and may be skipped. */
  readonly precheck?: Precheck | undefined;
  /** Notes which runs the node passes for later stages of the same grading. */
  readonly lookahead?: Lookahead;
  /** Whether to play no more runs once a node is unsafe, throws, or misses a goal. */
  readonly stopsAtFailure?: boolean;
  /** Called before each run. It may throw to cancel the judging. */
  readonly beforeRun?: () => void;
  /**
   * Called at once for each step of a run in which the node's code throws or crashes, even if that
   * costs no points.
   */
  readonly onThrow?: ((error: ThrownError, state: NodeState, event: NodeEvent) => void) | undefined;
}

/** A validating node that reports the exceptions of the student's code to `onThrow`. */
class ObservedNode extends ValidatingNode {
  onThrow: JudgeOptions['onThrow'];

  override step(state: NodeState, event: NodeEvent) {
    try {
      return super.step(state, event);
    } catch (error) {
      if (error instanceof ThrownError) this.onThrow?.(error, state, event);
      throw error;
    }
  }
}

/** Judges a node. The same seed gives the same verdict. */
export function computeVerdict(
  assignment: Assignment,
  submitted: RaftNode,
  seed: number,
  options: JudgeOptions = {},
): Verdict {
  return new Judge(assignment, submitted, seed, options).run();
}

/** A run may go on after a breach. Its step is known only if nothing has thrown before it. */
function cutAtBreach(plan: Plan, outcome: RunOutcome, breach: string): Verdict['breach'] {
  const { acts, threw } = outcome;
  const stepCount = threw?.error === breach ? threw.violation.later.step : acts.length;
  return { ...buildPlayedSchedule(plan, outcome), acts: acts.slice(0, stepCount) };
}

/** Holds the state of one call of `computeVerdict`. */
class Judge {
  private readonly assignment: Assignment;
  private readonly submitted: RaftNode;
  private readonly seed: number;
  private readonly options: JudgeOptions;
  private readonly lookahead: Lookahead;
  private readonly plans: readonly Plan[];
  private readonly node: ObservedNode;
  private readonly allChecks: readonly Check[];
  private readonly results = new VerdictBuilder();
  /** The first run in which the node broke the contract. */
  private breach: Verdict['breach'];

  constructor(assignment: Assignment, submitted: RaftNode, seed: number, options: JudgeOptions) {
    this.assignment = assignment;
    this.submitted = submitted;
    this.seed = seed;
    this.options = options;
    this.lookahead = options.lookahead ?? new Lookahead([], seed);
    this.plans = options.plans ?? planRuns(assignment, seed);
    this.node = new ObservedNode(submitted, assignment);

    // Selecting the checks probes the node with steps that belong to no run, so `onThrow` is set
    // afterward.
    this.allChecks = selectChecksForNode(this.node, assignment.rubric);
    this.node.onThrow = options.onThrow;
  }

  run(): Verdict {
    const { node, results } = this;
    if (node.broken !== undefined) this.breach = this.findRunWithBreach(node.broken);
    const postponed = this.playMainRuns();
    node.checkNamesAfterRuns(results.missed.size > 0 || results.unsafe !== undefined);

    // The postponed runs must not change the following findings, for example by using up the node's
    // limits, so the findings are taken first.
    const canGoOn = this.keepsContract() && !node.limit?.isFinal;
    const isFullGrading = !this.options.plans;
    const noProgress = canGoOn && isFullGrading ? this.findLivenessFailure() : undefined;
    const findings: Partial<Verdict> = {
      ...this.describeContractProblem(),
      ...(this.keepsFlooding() && { keepsFlooding: true }),
      ...(noProgress && { noProgress }),
    };

    const hadHitLimitEarlier = node.limit !== undefined;
    if (canGoOn) {
      for (const [position, plan] of postponed) this.playIfNeeded(plan, position);
    }
    this.options.precheck?.end();

    // A node that has used up its limits is not known to be safe, or else an endless loop could
    // evade the remaining checks. But a node that hit its first limit in the postponed runs is
    // excused: those were then only stress runs, with more load than it is required to handle.
    const isExhausted = hadHitLimitEarlier && node.limit?.isFinal;
    const exhausted = isExhausted ? node.limit?.message : undefined;
    return { ...results.verdict, ...findings, ...(exhausted && { exhausted }) };
  }

  /** Finds a run that shows a breach which the probing for checks has met outside any run. */
  private findRunWithBreach(breach: string): Verdict['breach'] {
    // A process that has stopped would fail in an innocent step.
    if (this.node.hasContractError) return undefined;

    const validated = new ValidatingNode(this.submitted, this.assignment);
    for (const plan of this.plans) {
      this.options.beforeRun?.();
      const outcome = playPlan(plan, validated, this.assignment.rubric, {
        checks: [],
        maxThrows: 1,
      });
      if (validated.broken === breach) return cutAtBreach(plan, outcome, breach);
      if (validated.broken !== undefined || validated.limit) break;
    }
    return undefined;
  }

  /**
   * Plays the plans in order, and returns those that must wait until the end, by their position.
   */
  private playMainRuns(): Map<number, Plan> {
    const postponed = new Map<number, Plan>();
    for (const [position, plan] of this.plans.entries()) {
      const { isLast, afterLimit } = runPolicies[plan.kind];
      // Stress runs always wait. Some other runs wait once the node has hit a limit, so that they
      // can't use up what the runs for the goals need.
      const mustWait = isLast || (this.node.limit && afterLimit === 'postponed');
      if (mustWait) postponed.set(position, plan);
      else if (this.keepsContract()) this.playIfNeeded(plan, position);
    }
    return postponed;
  }

  /** Plays a run, unless it can't change the verdict. */
  private playIfNeeded(plan: Plan, position: number): void {
    const { node, results } = this;
    const { stopsAtFailure, precheck, beforeRun } = this.options;
    if (stopsAtFailure && results.hasFailed) return;

    const checks = this.listOpenChecks();
    const hasOpenGoal = plan.goal && !results.missed.has(plan.goal);
    if (checks.length === 0 && !hasOpenGoal) return;

    // If only some plans were picked, `place` is the position among all of the rubric's plans.
    const isAlreadyPassed = precheck?.advanceAndMaySkip(plan.place ?? position);
    if (isAlreadyPassed && !this.isNeededForInspection(plan)) {
      results.countComplete(plan);
      return;
    }

    beforeRun?.();
    const startMs = performance.now();
    const hasThrownTooOften = results.throws >= throwLimits.throwsInAll;
    const maxThrows = hasThrownTooOften ? 1 : this.maxThrowsPerRun();
    const outcome = this.lookahead.play(plan, node, this.assignment.rubric, { checks, maxThrows });
    results.add(plan, outcome, performance.now() - startMs, node.limitsByMessage);
    if (node.broken !== undefined) this.breach ??= cutAtBreach(plan, outcome, node.broken);
  }

  /** Lists the checks that can still cost points. Once a node is known to be unsafe, none can. */
  private listOpenChecks(): readonly Check[] {
    if (this.results.unsafe || this.keepsFlooding()) return [];
    return this.allChecks.filter((check) => !this.results.broken.has(check));
  }

  /** Checks that the node also makes progress in random runs, which it can't have memorized. */
  private findLivenessFailure(): LivenessFailure | undefined {
    const { node } = this;
    const hadHitLimit = node.limit !== undefined;
    const failure = checkLiveness(node, this.assignment, this.seed, this.maxThrowsPerRun());

    // Don't charge for liveness if the node only ran out of limits that earlier runs had nearly
    // used up.
    return hadHitLimit && node.limit?.isFinal ? undefined : failure;
  }

  /** An unwritten rule takes precedence over a breach of the contract. */
  private describeContractProblem(): Partial<Verdict> {
    const { gap, broken } = this.node;
    const { breach } = this;
    if (gap !== undefined) return { gap };
    if (broken === undefined) return {};
    return { contract: broken, ...(breach && { breach }) };
  }

  /** A gap counts like a breach here: after either, the node can't be judged. */
  private keepsContract(): boolean {
    return this.node.broken === undefined && this.node.gap === undefined;
  }

  /**
   * Whether to give up checking a node whose runs are often stopped for too many messages, which is
   * slow. It must also have missed a goal in `rubric.idea`, on which the points for safety depend.
   */
  private keepsFlooding(): boolean {
    const { floods, missed } = this.results;
    return floods >= maxFloods && this.assignment.rubric.idea.some((goal) => missed.has(goal));
  }

  /**
   * Hitting a limit is slow, so once a node has hit one, each run ends at its first failed step.
   */
  private maxThrowsPerRun(): number {
    return this.node.limit ? 1 : throwLimits.throwsPerRun;
  }

  /**
   * The first runs also inspect the node, so they are played even if they are known to pass. They
   * show which messages it sends, and a sandboxed node checks in its first ("careful") steps that
   * its states are plain data. The stress runs at the end are no part of this inspection.
   */
  private isNeededForInspection({ kind }: Plan): boolean {
    if (runPolicies[kind].isLast) return false;
    if (!this.node.hasSentAll) return true;
    return this.submitted instanceof JsonNode && this.submitted.isCareful;
  }
}
