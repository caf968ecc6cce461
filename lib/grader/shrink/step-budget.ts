// Shrinking a failing run and searching for its cause replay the run many times, so that work needs
// a limit. We count the nodes' steps, not time, so that a diagnosis is the same on every machine.
// To "meter" a node is to wrap it, so that each of its steps is charged to the budget.

import type { NodeEvent, NodeState, RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { ContractError, LimitError } from '../../student-code/errors.ts';

/** Large inputs cost more: a submission's step on 8,000 characters of JSON costs 1 + 2 steps. */
const charactersPerStep = 4000;

/**
 * A step that needs no sandbox takes about this share of the time. That applies to a step of the
 * reference solution, and to a submission's step whose result is cached.
 */
const cheapStepCost = 1 / 40;

/** A search isn't worth starting unless the budget covers this many replays. */
const minReplays = 3;

/**
 * Once a budget is spent, every metered node throws, which soon ends any run. Such a run shows
 * nothing about the node, so a caller must check `isSpent` after each run.
 */
export class StepBudget {
  private stepsLeft = 0;
  /** Whether the submission has had a fatal error, after which it answers no more steps. */
  private isNodeExhausted = false;
  /** The inputs of the submission's steps so far. We charge a repeated input as a cached step. */
  private readonly seenInputs = new Set<string>();
  private readonly jsonByState = new WeakMap<NodeState, string>();

  readonly isSpent = (): boolean => this.isNodeExhausted || this.stepsLeft < 0;

  /** Adds steps to the budget, and forgives any overdraft. */
  grant(steps: number): void {
    this.stepsLeft = Math.max(0, this.stepsLeft) + steps;
  }

  /** Whether the budget covers several replays of a run with this many steps. */
  coversReplaysOf(steps: number): boolean {
    return this.stepsLeft >= minReplays * steps;
  }

  /** Runs `work` and returns its result, or undefined if the budget ran out on the way. */
  runUnlessSpent<T>(work: () => T): T | undefined {
    try {
      const outcome = work();
      return this.isSpent() ? undefined : outcome;
    } catch (error) {
      if (this.isSpent()) return undefined;
      throw error;
    }
  }

  /**
   * Runs `work` with `maxSteps` of its own, and leaves the remaining budget as it was. The inputs
   * of its steps stay in `seenInputs`, so repeating those steps later is cheap.
   */
  runOnSeparateBudget<T>(work: () => T, maxSteps = Infinity): T | undefined {
    const { stepsLeft } = this;
    this.stepsLeft = maxSteps;
    try {
      return this.runUnlessSpent(work);
    } finally {
      this.stepsLeft = stepsLeft;
    }
  }

  meterSubmittedNode(node: RaftNode): RaftNode {
    return {
      init: (...args) => this.charge(cheapStepCost, () => node.init(...args)),
      step: (state, event) =>
        this.charge(this.priceStep(state, event), () => node.step(state, event)),
    };
  }

  meterSubmittedRules(rules: ByRule): ByRule {
    return {
      ...rules,
      stepBy: (rule, state, event) =>
        this.charge(this.priceStep(state, event, rule), () => rules.stepBy(rule, state, event)),
    };
  }

  meterReferenceNode(node: RaftNode): RaftNode {
    return {
      init: (...args) => node.init(...args),
      step: (state, event) => this.charge(cheapStepCost, () => node.step(state, event)),
    };
  }

  /** Returns the cost of a submission's step, and remembers its input. */
  private priceStep(state: NodeState, event: NodeEvent, rule = ''): number {
    // `charge` is about to throw anyway, so the input must not be remembered as cached.
    if (this.isSpent()) return 0;

    const stateJson = this.jsonByState.get(state) ?? toJsonOrEmpty(state);
    this.jsonByState.set(state, stateJson);

    const input = stateJson + toJsonOrEmpty(event) + rule;
    const isCached = this.seenInputs.has(input);
    this.seenInputs.add(input);

    const fullCost = 1 + input.length / charactersPerStep;
    return isCached ? fullCost * cheapStepCost : fullCost;
  }

  private charge<T>(cost: number, callNode: () => T): T {
    this.stepsLeft -= cost;
    if (this.isSpent()) throw new Error('the budget is spent');

    try {
      return callNode();
    } catch (error) {
      this.isNodeExhausted = isFatal(error);
      throw error;
    }
  }
}

/** A node outside the sandbox may have a state that JSON can't hold. Its steps are cheap anyway. */
function toJsonOrEmpty(value: object): string {
  try {
    return JSON.stringify(value);
  } catch {
    return '';
  }
}

/** Whether a node that fails like this will fail in every later step, whatever its code says. */
const isFatal = (error: unknown): boolean =>
  error instanceof ContractError || (error instanceof LimitError && error.isFinal);
