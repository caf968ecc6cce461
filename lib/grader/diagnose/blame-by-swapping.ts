// Blame for a list of rules: put in all our rules, and give the student's back one at a time, as long as the failing run still
// passes. What cannot be given back is to blame.

import { sameContent } from '../../node/canonical.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { byRule } from '../../rules/by-rule.ts';
import type { RuleNode } from '../../rules/node.ts';
import { listenersTo } from '../../rules/step.ts';
import { LimitError } from '../sandbox/errors.ts';
import type { CauseBySwapping, BlameInput, HandledStep, FailsOnReplay } from './evidence.ts';
import { replaySteps } from './evidence.ts';
import type { RuleDifference } from './rule-mixer.ts';
import { compareWholeStep, narrowDifference, listDifferingParts, RuleMixer } from './rule-mixer.ts';
import { pickRelevantFields } from './relevant-fields.ts';
import { findWrongStart } from './wrong-start.ts';

/** A long run repeats itself, so only the first and the last few steps that differ from ours in one way are taken apart. */
const stepsPerEnd = 4;

/** How many suspect steps to test. Each one costs a replay. */
const stepsToTry = 6;

/** Finds the rule to blame. Undefined if our rules can't work with this node's state, or if no single rule makes the difference. */
export function blameBySwapping(
  reference: RuleNode,
  node: RaftNode,
  theirs: ByRule,
  evidence: BlameInput,
): CauseBySwapping | undefined {
  const cause = findCause(reference, node, theirs, evidence);
  const [replay] = evidence.replays;
  if (!cause?.lacksCondition || !replay) return cause;
  // If our rule passes this run without that condition, too, the condition would only have hidden a wrong action.
  const lenient = reference.without(cause.rule, cause.condition);
  const other = evidence.ifCheap?.(() =>
    replay(lenient)
      ? undefined
      : findCause(lenient, node, theirs, { ...evidence, replays: [replay] }, cause.rule),
  );
  return other?.rule === cause.rule ? other : cause;
}

/** If `firingAlike` names a rule, there is a cause only if that rule fires exactly when the reference's does. */
function findCause(
  reference: RuleNode,
  node: RaftNode,
  theirs: ByRule,
  evidence: BlameInput,
  firingAlike?: string,
): CauseBySwapping | undefined {
  const ours = byRule(reference);
  const fresh = node.init('A', ['B', 'C']);
  if (!ours || Object.keys(reference.init('A', ['B', 'C'])).some((field) => !(field in fresh))) {
    return undefined;
  }
  const mixer = new RuleMixer(reference, ours, node, theirs);
  const { starts, steps } = replaySteps(node, evidence);
  const start = findWrongStart(reference, evidence.nodes, starts);
  const found = sampleDifferingSteps(mixer, steps).flatMap((step) => mixer.listDifferences(step));
  if (
    found.some(
      (each) =>
        each.rule === firingAlike && each.submittedResult.isFired !== each.referenceResult.isFired,
    )
  ) {
    return undefined;
  }
  const suspects = [...new Set([...(start ? ['init'] : []), ...found.map(({ rule }) => rule)])];
  if (suspects.length === 0) return undefined;
  const swapped = new Set(suspects);
  const decisiveReplays = evidence.replays.filter(
    (fails) => !fails(mixer.buildMixedNode(swapped)) && fails(node),
  );
  const [replay] = decisiveReplays;
  if (!replay) return undefined;
  // A harmless difference early in a run can derail all of it, so the earliest are given back first.
  for (const rule of suspects) {
    swapped.delete(rule);
    if (
      swapped.size === 0 ||
      decisiveReplays.some((fails) => fails(mixer.buildMixedNode(swapped)))
    ) {
      swapped.add(rule);
    }
  }
  const [blamed = ''] = swapped;
  const causeIn = (rule: string) => {
    if (rule === 'init') return start;
    const own = found.filter((each) => each.rule === rule);
    return pickStepToBlame(own, { mixer, rule, swapped: insteadOfBlamed(rule), replay }, evidence);
  };
  const insteadOfBlamed = (rule: string) => new Set([...swapped].with(0, rule));
  const curedBy = (rule: string) => mixer.buildMixedNode(insteadOfBlamed(rule));
  const cause = causeIn(blamed);
  const { ifCheap } = evidence;
  // A solution may divide the work among its rules in another way than ours. Then a rule of ours can hide a mistake in another.
  const rivals = suspects.filter(
    (rule) =>
      !swapped.has(rule) && ifCheap?.(() => !decisiveReplays.some((fails) => fails(curedBy(rule)))),
  );
  const likeliest = narrowSuspects([blamed, ...rivals], curedBy, evidence);
  // A rule that we don't have is removed, not replaced. Other runs may fail for lack of it, so they can't clear it.
  const isAdded = blamed !== 'init' && reference.rules.every(({ name }) => name !== blamed);
  const [first, alternative] = [...new Set(isAdded ? [blamed, ...likeliest] : likeliest)]
    .slice(0, 2)
    .flatMap((rule) => (rule === blamed ? cause : ifCheap?.(() => causeIn(rule))) ?? [])
    // Blame the earlier step first: the later one may just have failed to repair its damage.
    .sort((one, other) => one.step - other.step);
  return first ? { ...first, ...(alternative && { alternative }) } : cause;
}

/** Of the rules that cure the failing run, keeps those that also cure other runs, and then those that the student has written. */
function narrowSuspects(
  rules: readonly string[],
  curedBy: (rule: string) => RaftNode,
  { ifCheap, otherRuns = [], written = [] }: BlameInput,
): readonly string[] {
  let left = rules;
  for (const fails of otherRuns) {
    const passing =
      left.length > 1 && ifCheap?.(() => left.filter((rule) => !fails(curedBy(rule))));
    if (!passing) break;
    if (passing.length > 0) left = passing;
  }
  const own = left.filter((rule) => rule === 'init' || written.includes(rule));
  return own.length > 0 ? own : left;
}

/** With our rules for the `swapped` ones, the replay passes. `rule` is one of them. */
interface Cure {
  readonly mixer: RuleMixer;
  readonly rule: string;
  readonly swapped: ReadonlySet<string>;
  readonly replay: FailsOnReplay;
}

/** Picks the step to show from those in which a rule differs from ours. */
function pickStepToBlame(
  found: readonly RuleDifference[],
  cure: Cure,
  evidence: BlameInput,
): CauseBySwapping | undefined {
  const { mixer, swapped, replay } = cure;
  const telling = found.filter((each) => !isOnlyBookkeeping(each, mixer.reference));
  const suspects = telling.length > 0 ? telling : found;
  const own = evidence.ifCheap?.(() => keepHarmfulParts(suspects, cure)) ?? suspects;
  const isDecisive = ({ step }: RuleDifference) => {
    const isThatStep = (before: unknown, event: unknown) =>
      sameContent(event, step.event) && sameContent(before, step.before);
    return !replay(mixer.buildMixedNode(swapped, isThatStep));
  };
  // A rule may also differ without harm. The step to show is the last one in which ours prevents the violation.
  const tried = evidence.violation && own.length > 1 ? own.slice(-stepsToTry) : [];
  const clearest = pickClearest(own);
  // Before a stall, it is the first such step, because the later ones may only repeat it.
  const stalling = () =>
    [...new Set([clearest ?? [], own].flat())].slice(0, stepsToTry).find(isDecisive);
  const isStall = !evidence.violation && own.length > 1;
  const wrong = (isStall ? evidence.ifCheap?.(stalling) : tried.findLast(isDecisive)) ?? clearest;
  if (!wrong) return undefined;
  const { step, event } = wrong;
  const { fields, missing, extra } =
    evidence.ifCheap?.(() => compareWholeStep(wrong, mixer.buildMixedNode(swapped))) ?? wrong;
  const at = {
    step: step.number,
    node: step.before.id,
    event,
    ...(step.crashes && { crashes: step.crashes }),
  };
  const cause = {
    ...at,
    fields,
    missing,
    extra,
    effects: step.effects,
    ...classifyMistake(mixer, wrong),
  };
  const state = pickRelevantFields(mixer.reference, cause, wrong.state, event);
  return { foundBy: 'swapping', ...cause, state, wholeState: wrong.state };
}

/**
 * Whether a rule does what ours does, apart from the student's own fields and the order of a list of nodes. Ours can cure a run in
 * such a step just because it doesn't fill those fields.
 */
function isOnlyBookkeeping(difference: RuleDifference, reference: RuleNode): boolean {
  const { fields, missing, extra } = difference;
  if (fields.length === 0 || missing.length + extra.length > 0) return false;
  const known = reference.init('A', ['B', 'C']);
  const sort = (value: unknown) =>
    Array.isArray(value) && value.every((id) => typeof id === 'string') ? value.toSorted() : value;
  return (
    difference.submittedResult.isFired === difference.referenceResult.isFired &&
    fields.every(
      ({ name, theirs, ours }) => !(name in known) || sameContent(sort(theirs), sort(ours)),
    )
  );
}

/** Keeps the fields and effects that cure the run by themselves, or without which it isn't cured. */
function keepHarmfulParts(
  found: readonly RuleDifference[],
  { mixer, rule, swapped, replay }: Cure,
): readonly RuleDifference[] {
  const parts = [...new Set(found.flatMap(listDifferingParts))];
  // If a rule only fires at the wrong times, all that follows is wrong.
  const isInAction = found.some(
    ({ submittedResult: theirs, referenceResult: ours }) => theirs.isFired === ours.isFired,
  );
  if (parts.length < 2 || !isInAction) return found;
  const cures = (taken: string[]) =>
    !replay(mixer.swapOnlyParts(rule, taken).buildMixedNode(swapped));
  if (!cures(parts)) return found;
  const harmful = parts.filter(
    (part) => cures([part]) || !cures(parts.filter((other) => other !== part)),
  );
  if (harmful.length === 0 || harmful.length === parts.length) return found;
  return found
    .map((each) => narrowDifference(harmful, each))
    .filter((each) => listDifferingParts(each).length > 0);
}

/** Samples the first and last few steps for each way in which the node differs from ours. */
function sampleDifferingSteps(mixer: RuleMixer, steps: readonly HandledStep[]): HandledStep[] {
  const byKind = new Map<string, HandledStep[]>();
  for (const step of steps) {
    const kind = mixer.classifyDifference(step);
    if (kind === undefined) continue;
    if (!byKind.has(kind)) byKind.set(kind, []);
    byKind.get(kind)?.push(step);
  }
  return [...byKind.values()]
    .flatMap((all) => all.filter((_, at) => at < stepsPerEnd || at >= all.length - stepsPerEnd))
    .sort((one, other) => one.number - other.number);
}

/** That a rule fires when it should not, or the reverse, says more than a detail of what it does. */
const pickClearest = (found: readonly RuleDifference[]) =>
  found.find(
    ({ submittedResult: theirs, referenceResult: ours }) => theirs.isFired !== ours.isFired,
  ) ?? found[0];

/** What is wrong with a rule, as far as its conditions tell. */
function classifyMistake(
  { submittedRules: submitted, referenceRules: reference }: RuleMixer,
  { rule, state, event, submittedResult: theirs, referenceResult: ours }: RuleDifference,
) {
  const [own, known] = [submitted, reference].map(({ rules }) =>
    rules.find(({ name }) => name === rule),
  );
  const place = {
    rule,
    paper: known?.paper ?? own?.paper ?? '',
    isInSubmission: own !== undefined,
  };
  if (!own) {
    // A rule with another name may be meant to do its job.
    const hasOthers = listenersTo(event, submitted.rules).some(
      ({ name }) => !reference.rules.some((each) => each.name === name),
    );
    return hasOthers ? place : { ...place, says: 'The list of rules lacks it.' };
  }
  if (!known) {
    return {
      ...place,
      isAdded: true as const,
      says: 'We have no such rule, and the run passes without it.',
    };
  }
  if (listenersTo(event, [own]).length === 0) {
    return { ...place, says: `It does not listen to ${event.type}.` };
  }
  // A condition that loops would be stopped again.
  if (theirs.error instanceof LimitError) return place;
  const conditions = submitted.conditionsOf(rule, state, event);
  // An action often throws because a condition has let the wrong event through.
  const isFired = 'error' in theirs ? conditions.every(({ held }) => held) : theirs.isFired;
  if (isFired === ours.isFired || ('error' in theirs && !isFired)) {
    const isOtherEnd = !('error' in theirs) && theirs.isLast !== ours.isLast;
    const says = theirs.isLast
      ? 'It keeps the event from later rules.'
      : 'Later rules still see the event.';
    return { ...place, ...(isOtherEnd && { says }) };
  }
  const refusing = isFired ? reference.conditionsOf(rule, state, event) : conditions;
  const condition = refusing.find(({ held }) => held !== true)?.name;
  const wrong = conditions.filter(({ name }) => name === condition);
  const lacksCondition = condition !== undefined && wrong.length === 0;
  return {
    ...place,
    says: isFired ? 'It fires, and must not.' : 'It does not fire, and must.',
    ...(condition !== undefined && { condition }),
    ...(lacksCondition && { lacksCondition }),
    conditions: wrong.length > 0 ? wrong : conditions,
  };
}
