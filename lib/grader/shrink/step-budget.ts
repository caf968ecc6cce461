// Limits the work that goes into explaining a failure. It counts steps, not time, so an explanation is the same on every machine.

import type { NodeEvent, NodeState, RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { ContractError, LimitError } from '../sandbox/errors.ts';

/** A step of a submission counts as one, and as one more for each this many characters of JSON that it is given. */
const charactersPerStep = 4000;

/** A step that needs no sandbox takes about this share of the time: one of our nodes, or one whose answer is remembered. */
const cheapStep = 1 / 40;

/** Nothing is learned about a run from fewer attempts. */
const fewestReplays = 3;

/**
 * Once a budget is spent, every node that it counts throws, which soon ends any run. Such a run shows nothing about the node, so
 * whoever plays one must ask `isSpent` afterward.
 */
export class StepBudget {
  private stepsLeft = 0;
  /** Whether the submission has reached a limit of its own, after which it no longer answers. */
  private isGone = false;
  private readonly asked = new Set<string>();
  private readonly texts = new WeakMap<NodeState, string>();

  readonly isSpent = (): boolean => this.isGone || this.stepsLeft < 0;

  /** Adds to what is left. */
  grant(steps: number): void {
    this.stepsLeft = Math.max(0, this.stepsLeft) + steps;
  }

  /** Whether it is worth beginning work that plays this many new steps again and again. */
  coversReplaysOf(steps: number): boolean {
    return this.stepsLeft >= fewestReplays * steps;
  }

  /** What some work comes to. Undefined if the budget did not last until its end. */
  outcomeOf<T>(work: () => T): T | undefined {
    try {
      const outcome = work();
      return this.isSpent() ? undefined : outcome;
    } catch (error) {
      if (this.isSpent()) return undefined;
      throw error;
    }
  }

  /** Does some work without charge, if it takes at most so many steps. The answers that it gets are remembered, so they are cheap from then on. */
  forFree<T>(work: () => T, maxSteps = Infinity): T | undefined {
    const { stepsLeft } = this;
    this.stepsLeft = maxSteps;
    try {
      return this.outcomeOf(work);
    } finally {
      this.stepsLeft = stepsLeft;
    }
  }

  submitted(node: RaftNode): RaftNode {
    return {
      init: (...given) => this.paid(cheapStep, () => node.init(...given)),
      step: (state, event) => this.paid(this.costOf(state, event), () => node.step(state, event)),
    };
  }

  submittedRules(rules: ByRule): ByRule {
    return {
      ...rules,
      stepBy: (rule, state, event) =>
        this.paid(this.costOf(state, event, rule), () => rules.stepBy(rule, state, event)),
    };
  }

  ours(node: RaftNode): RaftNode {
    return {
      init: (...given) => node.init(...given),
      step: (state, event) => this.paid(cheapStep, () => node.step(state, event)),
    };
  }

  private costOf(state: NodeState, event: NodeEvent, rule = ''): number {
    if (this.isSpent()) return 0;
    const text = this.texts.get(state) ?? textOf(state);
    this.texts.set(state, text);
    const question = text + textOf(event) + rule;
    const isKnown = this.asked.has(question);
    this.asked.add(question);
    return (1 + question.length / charactersPerStep) * (isKnown ? cheapStep : 1);
  }

  private paid<T>(steps: number, ask: () => T): T {
    this.stepsLeft -= steps;
    if (this.isSpent()) throw new Error('the budget is spent');
    try {
      return ask();
    } catch (error) {
      this.isGone = isLastAnswer(error);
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
const isLastAnswer = (error: unknown): boolean =>
  error instanceof ContractError || (error instanceof LimitError && error.isFinal);
