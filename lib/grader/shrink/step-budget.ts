// Limits the work of shrinking and diagnosing. It counts steps, not time, so a diagnosis is the same on every machine.

import type { NodeEvent, NodeState, RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { ContractError, LimitError } from '../sandbox/errors.ts';

/** Large states cost more: a submission's step with 8,000 characters of JSON as input counts as 1 + 2 steps. */
const charactersPerStep = 4000;

/** A step that needs no sandbox takes about this share of the time: one of our nodes, or one whose answer is remembered. */
const cheapStepCost = 1 / 40;

/** A search isn't worth starting unless the budget covers this many replays. */
const fewestReplays = 3;

/**
 * Once a budget is spent, every node that it counts throws, which soon ends any run. Such a run shows nothing about the node, so
 * whoever plays one must ask `isSpent` afterward.
 */
export class StepBudget {
  private stepsLeft = 0;
  /** Whether the submission has reached a limit of its own, after which it no longer answers. */
  private isNodeExhausted = false;
  private readonly asked = new Set<string>();
  private readonly texts = new WeakMap<NodeState, string>();

  readonly isSpent = (): boolean => this.isNodeExhausted || this.stepsLeft < 0;

  /** Adds steps to the budget, and forgives any overdraft. */
  grant(steps: number): void {
    this.stepsLeft = Math.max(0, this.stepsLeft) + steps;
  }

  /** Whether the budget covers several replays of a run with this many steps. */
  coversReplaysOf(steps: number): boolean {
    return this.stepsLeft >= fewestReplays * steps;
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

  /** Runs `work` on a separate budget of `maxSteps`. The steps that it takes are cached, so they are cheap from then on. */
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
      init: (...given) => this.charge(cheapStepCost, () => node.init(...given)),
      step: (state, event) => this.charge(this.costOf(state, event), () => node.step(state, event)),
    };
  }

  meterSubmittedRules(rules: ByRule): ByRule {
    return {
      ...rules,
      stepBy: (rule, state, event) =>
        this.charge(this.costOf(state, event, rule), () => rules.stepBy(rule, state, event)),
    };
  }

  meterReferenceNode(node: RaftNode): RaftNode {
    return {
      init: (...given) => node.init(...given),
      step: (state, event) => this.charge(cheapStepCost, () => node.step(state, event)),
    };
  }

  private costOf(state: NodeState, event: NodeEvent, rule = ''): number {
    if (this.isSpent()) return 0;
    const text = this.texts.get(state) ?? textOf(state);
    this.texts.set(state, text);
    const question = text + textOf(event) + rule;
    const isKnown = this.asked.has(question);
    this.asked.add(question);
    return (1 + question.length / charactersPerStep) * (isKnown ? cheapStepCost : 1);
  }

  private charge<T>(steps: number, ask: () => T): T {
    this.stepsLeft -= steps;
    if (this.isSpent()) throw new Error('the budget is spent');
    try {
      return ask();
    } catch (error) {
      this.isNodeExhausted = isFatal(error);
      throw error;
    }
  }
}

/** A node outside of the sandbox may have a state that JSON cannot hold. Its steps are cheap anyway. */
function textOf(value: object): string {
  try {
    return JSON.stringify(value);
  } catch {
    return '';
  }
}

/** Whether a node that fails like this will fail in every step from now on, whatever its code says. */
const isFatal = (error: unknown): boolean =>
  error instanceof ContractError || (error instanceof LimitError && error.isFinal);
