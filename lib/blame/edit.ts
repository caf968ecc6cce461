// Blame for any node: our node takes the same steps, and we look for a small edit of our rules that makes it do the same and
// fail, too. If there is none, the rule that sets what is wrong is named.

import { sameContent } from '../node/canonical.ts';
import type { NodeState, RaftNode } from '../node/contract.ts';
import type { RuleNode } from '../rules/node.ts';
import type { RuleExplanation } from '../rules/step.ts';
import type { Chapter } from '../scenario/scenario.ts';
import { Comparison } from './comparison.ts';
import type { ComparedStep } from './difference.ts';
import { sizeOf } from './difference.ts';
import type { Cause, Evidence } from './evidence.ts';
import { stepsIn, valuesIn } from './evidence.ts';
import { contractFields, pick } from './fields.ts';
import { usualOutputs } from './usual-outputs.ts';
import { harmIn, outputsOfRule, outputOfField } from './harm.ts';
import { withOurNoOps } from './no-ops.ts';
import type { Edit } from './small-edits.ts';
import { editsOf, withValue } from './small-edits.ts';
import { wrongStart } from './wrong-start.ts';
import type { WrongStep } from './wrong-step.ts';
import { wrongStep } from './wrong-step.ts';

const limits = { actsPerSample: 150, stepsOfFailure: 400, editsToConfirm: 12 };

export function byEditing(chapter: Chapter, node: RaftNode, evidence: Evidence): Cause | undefined {
  const { node: reference } = chapter;
  const { starts, steps: failing } = stepsIn(node, evidence);
  // Of a step in which a node throws, nothing is known that could point to a rule.
  if (failing.at(-1)?.error !== undefined) return undefined;
  const start = wrongStart(reference, evidence.nodes, starts);
  if (start) return start;
  const samples = evidence.samples.flatMap(
    (each) => stepsIn(node, { ...each, acts: each.acts.slice(0, limits.actsPerSample) }).steps,
  );
  const [known, seen] = [withOurNoOps(samples), withOurNoOps(failing)];
  const comparison = new Comparison(reference, [...known, ...seen]);
  const usual = known.map((each) => comparison.follow(each));
  const steps = seen.map((each) => comparison.follow(each));
  const exact = sameMistake(
    reference,
    comparison,
    steps.slice(0, limits.stepsOfFailure),
    usual,
    evidence,
  );
  if (exact) return causeAt(reference, comparison, exact.step, exact.edit, true);
  const wrong = wrongStep(comparison, steps, evidence.violation !== undefined);
  if (!wrong) {
    return wrongStart(reference, evidence.nodes, starts, (ours, theirs) =>
      comparison.fields.differenceOf(ours, theirs),
    );
  }
  const blamed = ruleFor(chapter, comparison, wrong);
  if (blamed === undefined) return undefined;
  return causeAt(reference, comparison, wrong.step, { rule: blamed }, false);
}

/** In how many things our node differs from the other one in a step. */
const distanceIn = (comparison: Comparison, step: ComparedStep): number =>
  harmIn(step).length +
  sizeOf(step) +
  comparison.fields.differenceOf(step.ours.state, step.theirs.state).length;

/** By how much an edited node is farther from the other one in each step than ours. It keeps its own private fields. */
function changesBy(
  node: RuleNode,
  comparison: Comparison,
  steps: readonly ComparedStep[],
): number[] {
  const own = new Map<NodeState, NodeState>();
  return steps.map((step) => {
    const kept = own.get(step.theirs.before);
    const before = kept ? { ...kept, ...pick(step.before, contractFields) } : step.before;
    try {
      const { state, effects } = node.step(before, step.event);
      own.delete(step.theirs.before);
      if (sameContent(state, step.ours.state) && sameContent(effects, step.ours.effects)) return 0;
    } catch {
      return 1;
    }
    const edited = comparison.stepOf(node, { ...step, before });
    if (!edited) return 1;
    own.set(step.theirs.state, edited.ours.state);
    return distanceIn(comparison, edited) - distanceIn(comparison, step);
  });
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

/** An edit with which our node comes closer to the other one in the failing run, stays as close in others, and fails. */
function sameMistake(
  reference: RuleNode,
  comparison: Comparison,
  steps: readonly ComparedStep[],
  usual: readonly ComparedStep[],
  { replays }: Evidence,
) {
  const all = steps
    .flatMap((step) => comparison.explain(step))
    .flatMap((each) => editsOf(reference, each));
  const edits = new Map(all.map((edit) => [`${edit.rule} ${edit.lacks}`, edit]));
  const closer = [...edits.values()]
    .map((edit) => ({ edit, changes: changesBy(edit.node, comparison, steps) }))
    .filter(({ changes }) => sum(changes) < 0)
    .sort((one, other) => sum(one.changes) - sum(other.changes))
    .slice(0, limits.editsToConfirm)
    .map((each) => ({ ...each, elsewhere: changesBy(each.edit.node, comparison, usual) }))
    .filter(({ changes, elsewhere }) => [...changes, ...elsewhere].every((change) => change <= 0))
    .sort(
      (one, other) =>
        sum(one.changes) - sum(other.changes) || sum(one.elsewhere) - sum(other.elsewhere),
    );
  const found = closer.find(({ edit }) => replays.some((fails) => fails(edit.node)));
  const step = found && steps[found.changes.findIndex((change) => change < 0)];
  return found && step && { edit: found.edit, step };
}

/**
 * The rule whose edit leaves the least of a difference in one step. If several do, or none: the rule that does what is wrong,
 * here or usually, and otherwise the only one that handles this type of event.
 */
function ruleFor(
  chapter: Chapter,
  comparison: Comparison,
  { step, what }: WrongStep,
): string | undefined {
  const { node: reference } = chapter;
  const { ours, theirs, event } = step;
  const explanations = comparison.explain(step);
  const usually = ({ rule }: RuleExplanation, output: string) =>
    usualOutputs(chapter, rule.name, event.type).has(outputOfField(output));
  const handlers = explanations.filter(({ rule }) => rule.on === event.type);
  const likely = [
    ...explanations.filter((each) => outputsOfRule(each).includes(outputOfField(what))).reverse(),
    ...handlers.filter((each) => usually(each, what)),
    ...ifAlone(handlers.filter((each) => outputsOfRule(each).length > 0)),
    ...ifAlone(handlers),
    ...explanations.filter((each) => usually(each, what)),
  ].map(({ rule }) => rule.name);
  const rankOf = (rule: string) => (likely.includes(rule) ? likely.indexOf(rule) : likely.length);
  const values = Object.entries({
    ...pick(theirs.state, step.fields),
    ...comparison.fields.valuesOf(ours.state, theirs.state),
  });
  const edits = explanations.flatMap((each) => [
    ...editsOf(reference, each),
    ...values
      .filter(
        ([field]) =>
          field in each.changed || (each.rule.on !== 'any message' && usually(each, field)),
      )
      .map(([field, value]) => withValue(reference, each, field, value)),
  ]);
  const distance = distanceIn(comparison, comparison.stepOf(reference, step) ?? step);
  const [best] = edits
    .flatMap(({ rule, node }) => {
      const rest = comparison.stepOf(node, step);
      const isCured = rest && !comparison.differencesIn(rest).includes(what);
      return isCured ? { rule, left: distanceIn(comparison, rest) } : [];
    })
    .filter(({ left }) => left < distance)
    .sort((one, other) => one.left - other.left || rankOf(one.rule) - rankOf(other.rule));
  return best?.rule ?? likely[0];
}

const ifAlone = <T>(items: readonly T[]) => (items.length === 1 ? items : []);

function causeAt(
  { rules }: RuleNode,
  comparison: Comparison,
  { theirs, ours, fields, missing, extra }: ComparedStep,
  { rule, condition, lacks }: Pick<Edit, 'rule'> & Partial<Edit>,
  isExact: boolean,
): Cause {
  const without = lacks === 'everything' ? 'that rule' : lacks;
  return {
    rule,
    paper: rules.find(({ name }) => name === rule)?.paper ?? '',
    isOwn: false,
    ...(isExact && { says: `Without ${without}, our node does the same, and fails, too.` }),
    ...(isExact && condition !== undefined && { condition }),
    step: theirs.number,
    node: theirs.before.id,
    event: theirs.event,
    fields: [
      ...valuesIn(fields, theirs.state, ours.state),
      ...comparison.fields.valuesIn(ours.state, theirs.state),
    ],
    missing,
    extra,
  };
}
