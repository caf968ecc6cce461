// Compares a student's rules with the reference rules of the same names, and builds nodes that mix
// the two. blame-by-swapping.ts replays a failing run with such nodes to find the faulty rule. To
// "swap" a rule is to use its reference version. A "part" of a rule's result is a field of the
// state, or a kind of effect, such as `AppendEntries` or `election timer`.

import { differences, sameContent } from '../../node/canonical.ts';
import type { Effect, NodeEvent, NodeState, RaftNode, StepResult } from '../../node/contract.ts';
import { publicPart } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import type { RuleNode } from '../../rules/node.ts';
import { listenersTo } from '../../rules/step.ts';
import { compareEffects } from '../../chapter/compare-effects.ts';
import type { CauseBySwapping, HandledStep } from './evidence.ts';
import { pairFieldValues } from './evidence.ts';

/** What one rule does with an event. If the rule throws, `error` is present. */
interface RuleResult extends StepResult<NodeState> {
  readonly isFired: boolean;
  /** Whether later rules do not see the event. */
  readonly isLast: boolean;
  readonly error?: unknown;
}

/** How the student's rule differs from the reference rule, given the same state and event. */
export interface RuleDifference extends Pick<CauseBySwapping, 'fields' | 'missing' | 'extra'> {
  readonly rule: string;
  readonly step: HandledStep;
  /** The state as the student's earlier rules in this step have left it. */
  readonly state: NodeState;
  readonly event: NodeEvent;
  readonly submittedResult: RuleResult;
  readonly referenceResult: RuleResult;
}

export class RuleMixer {
  readonly referenceRules: ByRule;
  readonly submittedRules: ByRule;
  readonly reference: RuleNode;
  private readonly submittedNode: RaftNode;
  /**
   * The names of all rules in the student's order, including reference rules that the student
   * lacks.
   */
  private readonly order: string[];

  constructor(
    reference: RuleNode,
    referenceRules: ByRule,
    submittedNode: RaftNode,
    submittedRules: ByRule,
  ) {
    this.reference = reference;
    this.referenceRules = referenceRules;
    this.submittedNode = submittedNode;
    this.submittedRules = submittedRules;

    // Insert each missing rule right after the rule that precedes it in the reference.
    this.order = [...new Set(submittedRules.rules.map(({ name }) => name))];
    // Starting at -1 puts the reference's first rule, if it is missing, at the front.
    let previousPosition = -1;
    for (const { name } of referenceRules.rules) {
      if (!this.order.includes(name)) this.order.splice(previousPosition + 1, 0, name);
      previousPosition = this.order.indexOf(name);
    }
  }

  /**
   * Builds the student's node with the named rules swapped, in the steps that `isSwappedIn`
   * accepts. The name `init` swaps the node's `init`.
   */
  buildMixedNode(
    swapped: ReadonlySet<string>,
    isSwappedIn: (before: NodeState, event: NodeEvent) => boolean = () => true,
  ): RaftNode {
    const allRules = [...this.referenceRules.rules, ...this.submittedRules.rules];
    const swappedRules = allRules.filter(({ name }) => swapped.has(name));

    return {
      init: (...args) => ({
        ...this.submittedNode.init(...args),
        ...(swapped.has('init') && this.reference.init(...args)),
      }),
      step: (before, event) => {
        // Taking a whole step is several times cheaper than running the rules one by one.
        if (listenersTo(event, swappedRules).length === 0 || !isSwappedIn(before, event)) {
          return this.submittedNode.step(before, event);
        }

        const effects: Effect[] = [];
        let state = before;
        for (const rule of this.order) {
          const rules = swapped.has(rule) ? this.referenceRules : this.submittedRules;
          const result = runRule(rules, rule, state, event);
          if ('error' in result) throw result.error;
          state = result.state;
          effects.push(...result.effects);
          if (result.isLast) break;
        }
        return { state, effects };
      },
    };
  }

  /**
   * Returns a mixer in which swapping `rule` takes only the given parts from the reference rule,
   * and everything else from the student's rule.
   */
  swapOnlyParts(rule: string, parts: readonly string[]): RuleMixer {
    const stepBy: ByRule['stepBy'] = (name, state, event) => {
      const expected = this.referenceRules.stepBy(name, state, event);
      if (name !== rule) return expected;

      const actual = this.submittedRules.stepBy(name, state, event);
      const fields = Object.entries(expected.state).filter(([field]) => parts.includes(field));
      const effects = [
        ...actual.effects.filter((each) => !parts.includes(kindOf(each))),
        ...expected.effects.filter((each) => parts.includes(kindOf(each))),
      ];
      return {
        ...actual,
        state: { ...actual.state, ...Object.fromEntries(fields) },
        // Mixing must not put a message before the write that it relies on.
        effects: [...effects.filter(isWrite), ...effects.filter((each) => !isWrite(each))],
      };
    };

    // The new mixer treats this blend as its reference rules.
    const partlySwapped = { ...this.referenceRules, stepBy };
    return new RuleMixer(this.reference, partlySwapped, this.submittedNode, this.submittedRules);
  }

  /**
   * Returns a key that is equal for steps that differ from the reference node in the same manner,
   * or undefined if the reference node would do the same as the student's.
   */
  classifyDifference({ before, event, state, effects, error }: HandledStep): string | undefined {
    if (error !== undefined) return 'theirs throws';
    try {
      const expected = this.reference.step(before, event);
      const fields = listDifferingFields(expected.state, state);
      if (fields.length === 0 && sameContent(expected.effects, effects)) return undefined;

      const kinds = [expected.effects, effects].map((each) => [...new Set(each.map(kindOf))]);
      return JSON.stringify([event.type, before.role, fields, kinds]);
    } catch {
      return 'ours throws';
    }
  }

  /** Takes a step again rule by rule, and lists the rules that differ from the reference. */
  listDifferences(step: HandledStep): RuleDifference[] {
    const ruleDifferences: RuleDifference[] = [];
    const { event } = step;
    let state = step.before;
    for (const rule of this.order) {
      const submittedResult = runRule(this.submittedRules, rule, state, event);
      const referenceResult = runRule(this.referenceRules, rule, state, event);
      const difference = compareResults(submittedResult, referenceResult, state);
      if (difference) {
        ruleDifferences.push({
          ...difference,
          rule,
          step,
          state,
          event,
          submittedResult,
          referenceResult,
        });
      }

      if (submittedResult.isLast || 'error' in submittedResult) break;
      state = submittedResult.state;
    }
    return ruleDifferences;
  }
}

/** Runs one rule. A rule that is missing, or doesn't listen to the event, changes nothing. */
function runRule(rules: ByRule, rule: string, state: NodeState, event: NodeEvent): RuleResult {
  const unchanged = { state, effects: [], isFired: false, isLast: false };
  const namedRules = rules.rules.filter(({ name }) => name === rule);
  const [listener] = listenersTo(event, namedRules);
  if (!listener) return unchanged;

  try {
    const result = rules.stepBy(rule, state, event);
    // `fired` also lists a rule that a condition has `refused`, which did not fire.
    const isFired = result.fired?.some(({ refused }) => refused === undefined) ?? false;
    return { ...result, isFired, isLast: isFired && listener.last };
  } catch (error) {
    return { ...unchanged, error };
  }
}

/**
 * Returns undefined if the results are equivalent. The lists may be empty although the results
 * differ: by an exception, by the order of writes, or by hiding the event from later rules.
 */
function compareResults(
  actual: RuleResult,
  expected: RuleResult,
  before: NodeState,
): Pick<CauseBySwapping, 'fields' | 'missing' | 'extra'> | undefined {
  if ('error' in actual) {
    // If both rules throw, they are equivalent. If only the student's does, no parts can be listed.
    return 'error' in expected ? undefined : { fields: [], missing: [], extra: [] };
  }

  // Identical states need no comparison, as when neither rule changes anything.
  const names =
    actual.state === expected.state ? [] : listDifferingFields(expected.state, actual.state);
  const [missing, extra] = compareEffects(expected.effects, actual.effects);
  const hasSameParts = names.length + missing.length + extra.length === 0;
  // A crash can come between two writes, so their order matters.
  const hasSameWrites = JSON.stringify(writesIn(expected)) === JSON.stringify(writesIn(actual));
  if (hasSameParts && hasSameWrites && actual.isLast === expected.isLast) return undefined;

  return { fields: pairFieldValues(names, actual.state, expected.state, before), missing, extra };
}

const listDifferingFields = (expected: NodeState, actual: NodeState): string[] =>
  differences(publicPart(expected), actual).map(({ field }) => field);

/** Lists the names of the fields, and the kinds of the effects, that differ. */
export const listDifferingParts = ({ fields, missing, extra }: RuleDifference): string[] => [
  ...fields.map(({ name }) => name),
  ...[...missing, ...extra].map(kindOf),
];

/** Keeps only the given parts of a difference. */
export const narrowDifference = (
  parts: readonly string[],
  difference: RuleDifference,
): RuleDifference => ({
  ...difference,
  fields: difference.fields.filter(({ name }) => parts.includes(name)),
  missing: difference.missing.filter((each) => parts.includes(kindOf(each))),
  extra: difference.extra.filter((each) => parts.includes(kindOf(each))),
});

/**
 * A verdict speaks of whole steps, and a later rule in the same step may do what this rule leaves
 * out. So this compares the same parts at the end of the step, against `curedNode`, which passes
 * the run. If none of those parts differs by then, it returns everything that does differ.
 */
export function compareWholeStep(difference: RuleDifference, curedNode: RaftNode): RuleDifference {
  const { step } = difference;
  const parts = listDifferingParts(difference);
  if (step.error !== undefined || parts.length === 0) return difference;

  let expected;
  try {
    expected = curedNode.step(step.before, step.event);
  } catch {
    return difference;
  }

  const [missing, extra] = compareEffects(expected.effects, step.effects);
  const names = listDifferingFields(expected.state, step.state);
  const fields = pairFieldValues(names, step.state, expected.state, step.before);
  const wholeStep = { ...difference, fields, missing, extra };
  const narrowed = narrowDifference(parts, wholeStep);
  return listDifferingParts(narrowed).length > 0 ? narrowed : wholeStep;
}

const isWrite = ({ type }: Effect) => type === 'persist';

const writesIn = ({ effects }: RuleResult) => effects.filter(isWrite);

/** Names the part to which an effect belongs, such as `RequestVote` or `election timer`. */
function kindOf(effect: Effect): string {
  if (effect.type === 'send') return effect.message.type;
  if (effect.type === 'answer' && !effect.applied) return 'refusal';
  return 'timer' in effect ? `${effect.timer} timer` : effect.type;
}
