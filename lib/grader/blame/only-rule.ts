// Names the rule behind a wrong step, unless another rule could be behind it just as well. A student who is sent to the wrong
// place is worse off than one who has only the facts.

import { sameContent } from '../../node/canonical.ts';
import { isMessage } from '../../node/contract.ts';
import type { RuleNode } from '../../rules/node.ts';
import type { RuleExplanation } from '../../rules/step.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import type { Comparison } from './comparison.ts';
import type { ComparedStep } from './difference.ts';
import { pick } from './fields.ts';
import { outputOfField, outputsOfRule } from './harm.ts';
import { editsOf, withValue } from './small-edits.ts';
import { outputOfValue, usualOutputs } from './usual-outputs.ts';
import type { WrongStep } from './wrong-step.ts';

export function onlyRuleFor(...given: Parameters<typeof closestRuleFor>): string | undefined {
  const [, , comparison, { step, what }] = given;
  const blamed = closestRuleFor(...given);
  // A rule for any message comes first. If the node ends with neither that rule's value nor the old one, later code may have set it.
  const isSetEarly = comparison
    .explain(step)
    .some(
      ({ rule, changed }) => rule.name === blamed && rule.on === 'any message' && what in changed,
    );
  const [old, own] = [step.theirs.before, step.theirs.state].map((state) => pick(state, [what]));
  return isSetEarly && step.fields.includes(what) && !sameContent(old, own) ? undefined : blamed;
}

function closestRuleFor(
  chapter: Chapter,
  reference: RuleNode,
  comparison: Comparison,
  wrong: WrongStep,
  seen: readonly ComparedStep[],
): string | undefined {
  const { step, what } = wrong;
  const explanations = comparison.explain(step);
  const writers = namesOf(
    explanations.filter((each) => outputsOfRule(each).includes(outputOfField(what))),
  );
  const { rules, isComplete } = bestEdits(chapter, reference, comparison, wrong, seen);
  // What the edit leaves unexplained may come from the other writer.
  if (rules.length > 0 && !isComplete && writers.length > 1) return undefined;
  if (rules.length > 0) return only(rules) ?? only(rules.filter((rule) => writers.includes(rule)));
  if (writers.length > 0) return only(writers);
  // The node does what ours does not do here at all. That is in its code for this event, unless a general rule does just that.
  const differences = comparison.differencesIn(step);
  const looksTheSame = ({ rule }: RuleExplanation) => {
    const outputs = [...usualOutputs(chapter, rule.name, 'any event')];
    return outputs.includes(what) && outputs.every((each) => differences.includes(each));
  };
  if (explanations.some((each) => each.rule.on === 'any event' && looksTheSame(each)))
    return undefined;
  const handlers = explanations.filter(({ rule }) => rule.on === step.event.type);
  const active = handlers.filter((each) => outputsOfRule(each).length > 0);
  return only(namesOf(active)) ?? only(namesOf(handlers));
}

/** The rules whose edits remove what is wrong and leave the least of a difference, and whether they leave none. */
function bestEdits(
  chapter: Chapter,
  reference: RuleNode,
  comparison: Comparison,
  wrong: WrongStep,
  seen: readonly ComparedStep[],
) {
  const { step, what } = wrong;
  const { theirs, event } = step;
  const values = Object.entries(pick(theirs.state, step.fields));
  const maySet = ({ rule, changed }: RuleExplanation, field: string, value: unknown) =>
    field in changed ||
    (rule.on !== 'any message' &&
      usualOutputs(chapter, rule.name, event.type).has(outputOfValue(field, value)));
  const edits = comparison
    .explain(step)
    .filter((each) => !isRuledOut(each, comparison, wrong, seen))
    .flatMap((each) => [
      ...editsOf(reference, each),
      ...values
        .filter(([field, value]) => maySet(each, field, value))
        .map(([field, value]) => withValue(reference, each, field, value)),
    ]);
  const distance = comparison.distanceIn(comparison.stepOf(reference, step) ?? step);
  const cures = edits
    .flatMap(({ rule, node }) => {
      const rest = comparison.stepOf(node, step);
      const isCured = rest && !comparison.differencesIn(rest).includes(what);
      return isCured ? { rule, left: comparison.distanceIn(rest) } : [];
    })
    .filter(({ left }) => left < distance);
  const least = Math.min(...cures.map(({ left }) => left));
  const best = cures.filter(({ left }) => left === least);
  return { rules: [...new Set(best.map(({ rule }) => rule))], isComplete: least === 0 };
}

/**
 * A rule for any message would do the same if it fired here. But then the node would go wrong after other types of messages, too.
 * If it has handled those without this difference, the mistake is in the code for this one type.
 */
function isRuledOut(
  { rule, fired }: RuleExplanation,
  comparison: Comparison,
  { step, what }: WrongStep,
  seen: readonly ComparedStep[],
): boolean {
  // Several wrong fields at once are the mark of that rule, whatever the message.
  if (fired || rule.on !== 'any message' || step.fields.length > 1) return false;
  const others = seen.filter(({ event }) => isMessage(event) && event.type !== step.event.type);
  return (
    others.length > 0 && others.every((each) => !comparison.differencesIn(each).includes(what))
  );
}

const namesOf = (explanations: readonly RuleExplanation[]) => [
  ...new Set(explanations.map(({ rule }) => rule.name)),
];

const only = (rules: readonly string[]) => (rules.length === 1 ? rules[0] : undefined);
