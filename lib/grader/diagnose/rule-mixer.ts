// Mixes a student's rules with ours, and finds the steps in which one of them does something different from its counterpart.

import { differences, sameContent } from '../../node/canonical.ts';
import type { Effect, NodeEvent, NodeState, RaftNode, StepResult } from '../../node/contract.ts';
import { publicPart } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import type { RuleNode } from '../../rules/node.ts';
import { listenersTo } from '../../rules/step.ts';
import { compareEffects } from '../../chapter/compare-effects.ts';
import type { CauseBySwapping, HandledStep } from './evidence.ts';
import { pairFieldValues } from './evidence.ts';

/** What a rule does with an event, or throws. */
interface RuleResult extends StepResult<NodeState> {
  readonly isFired: boolean;
  /** Whether later rules do not see the event. */
  readonly isLast: boolean;
  readonly error?: unknown;
}

/** What the student's rule and ours do with the same state and event. */
export interface RuleDifference extends Pick<CauseBySwapping, 'fields' | 'missing' | 'extra'> {
  readonly rule: string;
  readonly step: HandledStep;
  /** What the earlier rules of that step have left. */
  readonly state: NodeState;
  readonly event: NodeEvent;
  readonly submittedResult: RuleResult;
  readonly referenceResult: RuleResult;
}

export class RuleMixer {
  readonly referenceRules: ByRule;
  readonly submittedRules: ByRule;
  readonly reference: RuleNode;
  private readonly node: RaftNode;
  /** The student's order, with those of our rules that are missing there. */
  private readonly order: string[];

  constructor(reference: RuleNode, ours: ByRule, node: RaftNode, theirs: ByRule) {
    [this.reference, this.referenceRules, this.node, this.submittedRules] = [
      reference,
      ours,
      node,
      theirs,
    ];
    this.order = [...new Set(theirs.rules.map(({ name }) => name))];
    let place = -1;
    for (const { name } of ours.rules) {
      if (!this.order.includes(name)) this.order.splice(place + 1, 0, name);
      place = this.order.indexOf(name);
    }
  }

  /** The student's node, with ours in place of these rules: always, or only in some steps. */
  buildMixedNode(
    swapped: ReadonlySet<string>,
    isSwappedIn: (before: NodeState, event: NodeEvent) => boolean = () => true,
  ): RaftNode {
    const rules = [...this.referenceRules.rules, ...this.submittedRules.rules].filter(({ name }) =>
      swapped.has(name),
    );
    return {
      init: (...given) => ({
        ...this.node.init(...given),
        ...(swapped.has('init') && this.reference.init(...given)),
      }),
      step: (before, event) => {
        // To ask for a whole step is several times cheaper than to ask each rule.
        if (listenersTo(event, rules).length === 0 || !isSwappedIn(before, event)) {
          return this.node.step(before, event);
        }
        const effects: Effect[] = [];
        let state = before;
        for (const rule of this.order) {
          const done = resultOfRule(
            swapped.has(rule) ? this.referenceRules : this.submittedRules,
            rule,
            state,
            event,
          );
          if ('error' in done) throw done.error;
          state = done.state;
          effects.push(...done.effects);
          if (done.isLast) break;
        }
        return { state, effects };
      },
    };
  }

  /** A mixer in which our version of a rule is the student's, except for these parts (see `listDifferingParts`). */
  swapOnlyParts(rule: string, parts: readonly string[]): RuleMixer {
    const stepBy: ByRule['stepBy'] = (name, state, event) => {
      const ours = this.referenceRules.stepBy(name, state, event);
      if (name !== rule) return ours;
      const theirs = this.submittedRules.stepBy(name, state, event);
      const fields = Object.entries(ours.state).filter(([field]) => parts.includes(field));
      const effects = [
        ...theirs.effects.filter((each) => !parts.includes(kindOf(each))),
        ...ours.effects.filter((each) => parts.includes(kindOf(each))),
      ];
      return {
        ...theirs,
        state: { ...theirs.state, ...Object.fromEntries(fields) },
        // Mixing must not put a message before the write that it relies on.
        effects: [...effects.filter(isWrite), ...effects.filter((each) => !isWrite(each))],
      };
    };
    return new RuleMixer(
      this.reference,
      { ...this.referenceRules, stepBy },
      this.node,
      this.submittedRules,
    );
  }

  /** In which parts our node would end a step differently. Undefined if it would do the same. */
  classifyDifference({ before, event, state, effects, error }: HandledStep): string | undefined {
    if (error !== undefined) return 'theirs throws';
    try {
      const ours = this.reference.step(before, event);
      const fields = differences(publicPart(ours.state), state).map(({ field }) => field);
      if (fields.length === 0 && sameContent(ours.effects, effects)) return undefined;
      const kinds = [ours.effects, effects].map((each) => [...new Set(each.map(kindOf))]);
      return JSON.stringify([event.type, before.role, fields, kinds]);
    } catch {
      return 'ours throws';
    }
  }

  /** The rules that do something different from ours in a step. */
  listDifferences(step: HandledStep): RuleDifference[] {
    const found: RuleDifference[] = [];
    const { event } = step;
    let state = step.before;
    for (const rule of this.order) {
      const theirs = resultOfRule(this.submittedRules, rule, state, event);
      const ours = resultOfRule(this.referenceRules, rule, state, event);
      const difference = differenceOf(theirs, ours, state);
      if (difference) {
        found.push({
          ...difference,
          rule,
          step,
          state,
          event,
          submittedResult: theirs,
          referenceResult: ours,
        });
      }
      if (theirs.isLast || 'error' in theirs) break;
      state = theirs.state;
    }
    return found;
  }
}

function resultOfRule(rules: ByRule, rule: string, state: NodeState, event: NodeEvent): RuleResult {
  const nothing = { state, effects: [], isFired: false, isLast: false };
  const [listener] = listenersTo(
    event,
    rules.rules.filter(({ name }) => name === rule),
  );
  if (!listener) return nothing;
  try {
    const result = rules.stepBy(rule, state, event);
    const isFired = result.fired?.some(({ refused }) => refused === undefined) ?? false;
    return { ...result, isFired, isLast: isFired && listener.last };
  } catch (error) {
    return { ...nothing, error };
  }
}

function differenceOf(
  theirs: RuleResult,
  ours: RuleResult,
  before: NodeState,
): Pick<CauseBySwapping, 'fields' | 'missing' | 'extra'> | undefined {
  if ('error' in theirs) {
    return 'error' in ours ? undefined : { fields: [], missing: [], extra: [] };
  }
  const names =
    theirs.state === ours.state
      ? []
      : differences(publicPart(ours.state), theirs.state).map(({ field }) => field);
  const [missing, extra] = compareEffects(ours.effects, theirs.effects);
  const isOrder = JSON.stringify(writesIn(ours)) !== JSON.stringify(writesIn(theirs));
  if (
    names.length + missing.length + extra.length === 0 &&
    theirs.isLast === ours.isLast &&
    !isOrder
  ) {
    return undefined;
  }
  return { fields: pairFieldValues(names, theirs.state, ours.state, before), missing, extra };
}

/** The names of the fields, and the kinds of the effects, that differ. */
export const listDifferingParts = ({ fields, missing, extra }: RuleDifference): string[] => [
  ...fields.map(({ name }) => name),
  ...[...missing, ...extra].map(kindOf),
];

export const narrowDifference = (
  parts: readonly string[],
  found: RuleDifference,
): RuleDifference => ({
  ...found,
  fields: found.fields.filter(({ name }) => parts.includes(name)),
  missing: found.missing.filter((each) => parts.includes(kindOf(each))),
  extra: found.extra.filter((each) => parts.includes(kindOf(each))),
});

/**
 * A verdict speaks of whole steps, and a later rule may do in the same step what this one leaves out. So this gives the same fields and
 * kinds of effects as they are at the end, compared with the `cured` node. If none of them differs then, it gives all that does.
 */
export function compareWholeStep(found: RuleDifference, cured: RaftNode): RuleDifference {
  const { step } = found;
  const parts = listDifferingParts(found);
  if (step.error !== undefined || parts.length === 0) return found;
  let ours;
  try {
    ours = cured.step(step.before, step.event);
  } catch {
    return found;
  }
  const [missing, extra] = compareEffects(ours.effects, step.effects);
  const names = differences(publicPart(ours.state), step.state).map(({ field }) => field);
  const fields = pairFieldValues(names, step.state, ours.state, step.before);
  const whole = { ...found, fields, missing, extra };
  const narrowed = narrowDifference(parts, whole);
  return listDifferingParts(narrowed).length > 0 ? narrowed : whole;
}

const isWrite = ({ type }: Effect) => type === 'persist';

/** A crash can come between two writes, so their order matters. */
const writesIn = ({ effects }: RuleResult) => effects.filter(isWrite);

/** What a rule is about if it has this effect: a type of message, a timer, … */
function kindOf(effect: Effect): string {
  if (effect.type === 'send') return effect.message.type;
  if (effect.type === 'answer' && !effect.applied) return 'refusal';
  return 'timer' in effect ? `${effect.timer} timer` : effect.type;
}
