// Finds the rule to blame when a node that is a list of named rules fails a run. Every rule that
// behaves differently from the reference solution is swapped for its reference version. If the run
// then passes, the swap "cures" it. The student's rules are put back one at a time, and a rule that
// can't be put back without failing the run again is to blame. Finally, one step of that rule is
// picked to show to the student. `evidence.ifCheap` runs an optional refinement, and returns
// undefined if it takes too many steps. A "replay" returns true if a node fails its run.

import type { Chapter } from '../../chapter/scenario.ts';
import { sameContent } from '../../node/canonical.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { byRule } from '../../rules/by-rule.ts';
import type { RuleNode } from '../../rules/node.ts';
import type { ConditionExplanation } from '../../rules/step.ts';
import { listenersTo } from '../../rules/step.ts';
import { LimitError } from '../../student-code/errors.ts';
import { hasSecretConditions } from '../judge/reference.ts';
import type { CauseBySwapping, BlameInput, HandledStep, FailsOnReplay } from './evidence.ts';
import { replaySteps } from './evidence.ts';
import type { RuleDifference } from './rule-mixer.ts';
import { compareWholeStep, narrowDifference, listDifferingParts, RuleMixer } from './rule-mixer.ts';
import { pickRelevantFields } from './relevant-fields.ts';
import { findWrongStart } from './wrong-start.ts';

/**
 * A long run repeats itself, so of the steps that differ from the reference in the same manner,
 * only this many at the start and at the end are compared rule by rule.
 */
const stepsPerEnd = 4;

/** How many suspect steps to test. Each test costs a replay. */
const maxStepsToTry = 6;

/**
 * A swap that cures a run: `replay` passes once the `swapped` rules, including `rule`, are swapped.
 */
interface Cure {
  readonly mixer: RuleMixer;
  readonly rule: string;
  readonly swapped: ReadonlySet<string>;
  readonly replay: FailsOnReplay;
}

/**
 * Finds the rule to blame. Returns undefined if the reference rules can't work with this node's
 * state, or if swapping doesn't cure the run.
 */
export function blameBySwapping(
  chapter: Chapter,
  node: RaftNode,
  submittedRules: ByRule,
  evidence: BlameInput,
): CauseBySwapping | undefined {
  const cause = findDeepestCause(chapter.node, node, submittedRules, evidence);
  return cause && omitSecretConditions(chapter, cause);
}

/** Students read the verdict, in which either suspect may come first. */
function omitSecretConditions(chapter: Chapter, cause: CauseBySwapping): CauseBySwapping {
  const { condition: _condition, lacksCondition, ...withoutName } = cause;
  const shown = lacksCondition && hasSecretConditions(chapter, cause.rule) ? withoutName : cause;
  if (!cause.alternative) return shown;
  return { ...shown, alternative: omitSecretConditions(chapter, cause.alternative) };
}

function findDeepestCause(
  reference: RuleNode,
  node: RaftNode,
  submittedRules: ByRule,
  evidence: BlameInput,
): CauseBySwapping | undefined {
  const cause = findCause(reference, node, submittedRules, evidence);
  const [replay] = evidence.replays;
  if (!cause?.lacksCondition || !replay) return cause;

  // The student's rule lacks a condition of the reference rule. But if the reference passes this
  // run even without that condition, the real mistake is probably in the rule's action. So search
  // again, against a reference that lacks the condition, too.
  const lenientReference = reference.without(cause.rule, cause.condition);
  const causeInAction = evidence.ifCheap?.(() => {
    const isConditionNeeded = replay(lenientReference);
    if (isConditionNeeded) return undefined;
    const singleReplay = { ...evidence, replays: [replay] };
    return findCause(lenientReference, node, submittedRules, singleReplay, cause.rule);
  });
  return causeInAction?.rule === cause.rule ? causeInAction : cause;
}

/**
 * If `mustFireAlike` names a rule, there is a cause only if the student's version of that rule
 * fires exactly when the reference version does.
 */
function findCause(
  reference: RuleNode,
  node: RaftNode,
  submittedRules: ByRule,
  evidence: BlameInput,
  mustFireAlike?: string,
): CauseBySwapping | undefined {
  const mixer = createMixer(reference, node, submittedRules);
  if (!mixer) return undefined;

  // The suspects are the rules that differ from the reference, in the order of the run.
  const { starts, steps } = replaySteps(node, evidence);
  const wrongStart = findWrongStart(reference, evidence.nodes, starts);
  const differences = sampleDifferingSteps(mixer, steps).flatMap((step) =>
    mixer.listDifferences(step),
  );
  if (differences.some((each) => each.rule === mustFireAlike && !firesAlike(each))) {
    return undefined;
  }
  const differingRules = [...new Set(differences.map(({ rule }) => rule))];
  const suspects = wrongStart ? [...new Set(['init', ...differingRules])] : differingRules;
  if (suspects.length === 0) return undefined;

  // A replay is useful only if the student's node fails it, and swapping all suspects cures it.
  const usefulReplays = evidence.replays.filter(
    (fails) => !fails(mixer.buildMixedNode(new Set(suspects))) && fails(node),
  );
  const [replay] = usefulReplays;
  if (!replay) return undefined;
  const isCuredBy = (rules: ReadonlySet<string>) =>
    !usefulReplays.some((fails) => fails(mixer.buildMixedNode(rules)));

  const swapped = minimizeSwap(suspects, isCuredBy);
  // The cure may need several rules. The first of them is blamed, and the others stay swapped.
  // (`swapped` is never empty.)
  const [blamed = ''] = swapped;
  // Returns the cure's rules with `rule` instead of `blamed`.
  const swapInstead = (rule: string) => new Set([...swapped].with(0, rule));
  const explainRule = (rule: string) => {
    if (rule === 'init') return wrongStart;
    const ruleDifferences = differences.filter((each) => each.rule === rule);
    const cure = { mixer, rule, swapped: swapInstead(rule), replay };
    return pickStepToBlame(ruleDifferences, cure, evidence);
  };
  const cause = explainRule(blamed);

  // A solution may divide the work among its rules differently from the reference, so swapping one
  // rule can hide a mistake in another. A rival is another rule whose swap cures the run as well.
  const { ifCheap } = evidence;
  const rivals = suspects.filter(
    (rule) => !swapped.has(rule) && ifCheap?.(() => isCuredBy(swapInstead(rule))),
  );
  const buildCuredNode = (rule: string) => mixer.buildMixedNode(swapInstead(rule));
  const likeliest = narrowSuspects([blamed, ...rivals], buildCuredNode, evidence);

  // A rule that the student has added stays a finalist in any case. Swapping it means removing it,
  // and other runs may fail just for lack of that rule, so they can't show it to be innocent.
  const isAdded = blamed !== 'init' && reference.rules.every(({ name }) => name !== blamed);
  const finalists = [...new Set(isAdded ? [blamed, ...likeliest] : likeliest)].slice(0, 2);

  // Blame the earlier step first: the later step may just have failed to repair its damage.
  const [first, alternative] = finalists
    .map((rule) => (rule === blamed ? cause : ifCheap?.(() => explainRule(rule))))
    .filter((each) => each !== undefined)
    .sort((a, b) => a.step - b.step);
  if (!first) return cause;
  return { ...first, ...(alternative && { alternative }) };
}

/** Returns undefined unless the student's state has every field that the reference state has. */
function createMixer(
  reference: RuleNode,
  node: RaftNode,
  submittedRules: ByRule,
): RuleMixer | undefined {
  const referenceRules = byRule(reference);
  const submittedState = node.init('A', ['B', 'C']);
  if (!referenceRules) return undefined;

  const requiredFields = Object.keys(reference.init('A', ['B', 'C']));
  if (!requiredFields.every((field) => field in submittedState)) return undefined;
  return new RuleMixer(reference, referenceRules, node, submittedRules);
}

/**
 * Starts with all suspects swapped, and puts back each of the student's rules that the cure does
 * not need. A harmless difference early in a run can derail all of it, so the earliest go back
 * first.
 */
function minimizeSwap(
  suspects: readonly string[],
  isCuredBy: (swapped: ReadonlySet<string>) => boolean,
): ReadonlySet<string> {
  const swapped = new Set(suspects);
  for (const rule of suspects) {
    swapped.delete(rule);
    // With nothing swapped, the node is the student's, which is known to fail.
    const isNeeded = swapped.size === 0 || !isCuredBy(swapped);
    if (isNeeded) swapped.add(rule);
  }
  return swapped;
}

/**
 * Breaks a tie between rules whose swap cures the failing run. It prefers the rules whose swap also
 * cures other runs, and then the rules that the exercise asked the student to write.
 */
function narrowSuspects(
  rules: readonly string[],
  buildCuredNode: (rule: string) => RaftNode,
  { ifCheap, otherRuns = [], assignedRules = [] }: BlameInput,
): readonly string[] {
  let remaining = rules;
  for (const fails of otherRuns) {
    if (remaining.length <= 1) break;
    const curing = ifCheap?.(() => remaining.filter((rule) => !fails(buildCuredNode(rule))));
    const isTooExpensive = curing === undefined;
    if (isTooExpensive) break;
    // A run that no swap cures says nothing about these rules.
    if (curing.length > 0) remaining = curing;
  }

  const assigned = remaining.filter((rule) => rule === 'init' || assignedRules.includes(rule));
  return assigned.length > 0 ? assigned : remaining;
}

/** Picks one of the steps in which a rule differs from the reference, and makes a cause of it. */
function pickStepToBlame(
  differences: readonly RuleDifference[],
  cure: Cure,
  evidence: BlameInput,
): CauseBySwapping | undefined {
  const { mixer, swapped } = cure;

  // Each stage narrows the choice, and keeps the wider choice if it finds nothing.
  const substantial = differences.filter((each) => !isOnlyBookkeeping(each, mixer.reference));
  const suspects = substantial.length > 0 ? substantial : differences;
  const harmful = evidence.ifCheap?.(() => keepHarmfulParts(suspects, cure)) ?? suspects;
  const blamed = findDecisiveDifference(harmful, cure, evidence) ?? pickClearest(harmful);
  if (!blamed) return undefined;

  const { step, event } = blamed;
  // Report how the whole step differs, if that is affordable, and otherwise how the rule differs.
  const { fields, missing, extra } =
    evidence.ifCheap?.(() => compareWholeStep(blamed, mixer.buildMixedNode(swapped))) ?? blamed;
  const cause = {
    step: step.number,
    node: step.before.id,
    event,
    ...(step.crashes && { crashes: step.crashes }),
    fields,
    missing,
    extra,
    effects: step.effects,
    ...classifyMistake(mixer, blamed),
  };
  const state = pickRelevantFields(mixer.reference, cause, blamed.state, event);
  return { foundBy: 'swapping', ...cause, state, wholeState: blamed.state };
}

/**
 * A rule may also differ without harm. This finds a decisive difference among several: swapping
 * just for the state and event of its step is enough to cure the run.
 */
function findDecisiveDifference(
  differences: readonly RuleDifference[],
  { mixer, swapped, replay }: Cure,
  evidence: BlameInput,
): RuleDifference | undefined {
  if (differences.length <= 1) return undefined;

  const isDecisive = ({ step }: RuleDifference) => {
    const isSameStep = (before: unknown, event: unknown) =>
      sameContent(event, step.event) && sameContent(before, step.before);
    return !replay(mixer.buildMixedNode(swapped, isSameStep));
  };

  // For a violation, show the last step in which the reference rule would have prevented it.
  if (evidence.violation) return differences.slice(-maxStepsToTry).findLast(isDecisive);

  // For a missed goal, show an early step, because the later steps may only repeat it.
  const clearest = pickClearest(differences);
  const candidates = clearest ? [...new Set([clearest, ...differences])] : differences;
  return evidence.ifCheap?.(() => candidates.slice(0, maxStepsToTry).find(isDecisive));
}

/**
 * Whether a rule differs only in fields that the student has added, or in the order of a list of
 * nodes. A swap can cure a run in such a step just because the reference doesn't fill those fields.
 */
function isOnlyBookkeeping(difference: RuleDifference, reference: RuleNode): boolean {
  const { fields, missing, extra } = difference;
  if (fields.length === 0) return false;
  if (missing.length + extra.length > 0) return false;

  const referenceState = reference.init('A', ['B', 'C']);
  if (!firesAlike(difference)) return false;
  return fields.every(({ name, theirs: submittedValue, ours: referenceValue }) => {
    const isAddedField = !(name in referenceState);
    return (
      isAddedField || sameContent(sortIfNodeList(submittedValue), sortIfNodeList(referenceValue))
    );
  });
}

const sortIfNodeList = (value: unknown) =>
  Array.isArray(value) && value.every((id) => typeof id === 'string') ? value.toSorted() : value;

/**
 * Narrows the differences to their harmful parts. A part (a field, or a kind of effect) is harmful
 * if swapping it alone cures the run, or if swapping all the other parts does not.
 */
function keepHarmfulParts(
  differences: readonly RuleDifference[],
  { mixer, rule, swapped, replay }: Cure,
): readonly RuleDifference[] {
  const parts = [...new Set(differences.flatMap(listDifferingParts))];
  if (parts.length < 2) return differences;
  // If the rule differs only by firing at the wrong times, everything that it does then is wrong.
  if (!differences.some(firesAlike)) return differences;

  const cures = (swappedParts: string[]) =>
    !replay(mixer.swapOnlyParts(rule, swappedParts).buildMixedNode(swapped));
  if (!cures(parts)) return differences;

  const harmful = parts.filter(
    (part) => cures([part]) || !cures(parts.filter((other) => other !== part)),
  );
  if (harmful.length === 0 || harmful.length === parts.length) return differences;
  return differences
    .map((each) => narrowDifference(harmful, each))
    .filter((each) => listDifferingParts(each).length > 0);
}

/** Samples the first and last few steps for each kind of difference from the reference node. */
function sampleDifferingSteps(mixer: RuleMixer, steps: readonly HandledStep[]): HandledStep[] {
  const stepsByKind = new Map<string, HandledStep[]>();
  for (const step of steps) {
    const kind = mixer.classifyDifference(step);
    if (kind === undefined) continue;
    if (!stepsByKind.has(kind)) stepsByKind.set(kind, []);
    stepsByKind.get(kind)?.push(step);
  }

  const keepEnds = (group: readonly HandledStep[]) =>
    group.filter((_, position) => position < stepsPerEnd || position >= group.length - stepsPerEnd);
  return [...stepsByKind.values()].flatMap(keepEnds).sort((a, b) => a.number - b.number);
}

const firesAlike = ({ submittedResult, referenceResult }: RuleDifference): boolean =>
  submittedResult.isFired === referenceResult.isFired;

/** A rule that wrongly fires, or fails to fire, is easier to see than a detail of its action. */
const pickClearest = (differences: readonly RuleDifference[]) =>
  differences.find((each) => !firesAlike(each)) ?? differences[0];

type Mistake = Pick<
  CauseBySwapping,
  'says' | 'isAdded' | 'condition' | 'lacksCondition' | 'conditions'
>;

/**
 * Names the rule, and says what is wrong with it, as far as its declaration and conditions show.
 */
function classifyMistake(mixer: RuleMixer, difference: RuleDifference) {
  const { submittedRules, referenceRules } = mixer;
  const { rule, event } = difference;
  const submittedRule = submittedRules.rules.find(({ name }) => name === rule);
  const referenceRule = referenceRules.rules.find(({ name }) => name === rule);

  let mistake: Mistake;
  if (!submittedRule) {
    // Don't say that the rule is missing if a rule with another name may be meant to do its job.
    const hasSubstitute = listenersTo(event, submittedRules.rules).some(
      ({ name }) => !referenceRules.rules.some((each) => each.name === name),
    );
    mistake = hasSubstitute ? {} : { says: 'This rule is missing from your list of rules.' };
  } else if (!referenceRule) {
    mistake = { isAdded: true, says: 'Our node has no such rule, and the run passes without it.' };
  } else if (listenersTo(event, [submittedRule]).length === 0) {
    mistake = { says: `It does not listen to ${event.type}.` };
  } else {
    mistake = classifyFiring(mixer, difference);
  }

  return {
    rule,
    paper: referenceRule?.paper ?? submittedRule?.paper ?? '',
    isInSubmission: submittedRule !== undefined,
    ...mistake,
  };
}

/** Compares whether the two versions of a rule fire, and whether they hide the event afterward. */
function classifyFiring(mixer: RuleMixer, difference: RuleDifference): Mistake {
  const { rule, state, event, submittedResult, referenceResult } = difference;
  // If a condition loops forever, evaluating it again would hit the same limit.
  if (submittedResult.error instanceof LimitError) return {};
  const conditions = mixer.submittedRules.conditionsOf(rule, state, event);

  if ('error' in submittedResult) {
    // An action often throws because a condition has let the wrong event through.
    const firesWrongly = conditions.every(({ held }) => held) && !referenceResult.isFired;
    return firesWrongly
      ? blameCondition(mixer, difference, conditions, { doesSubmittedFire: true })
      : {};
  }
  if (!firesAlike(difference)) {
    const doesSubmittedFire = submittedResult.isFired;
    return blameCondition(mixer, difference, conditions, { doesSubmittedFire });
  }

  if (submittedResult.isLast === referenceResult.isLast) return {};
  const says = submittedResult.isLast
    ? 'It stops later rules from seeing the event.'
    : 'It does not stop later rules from seeing the event.';
  return { says };
}

/** Only one version of the rule fires. Blames the condition that stops the other version. */
function blameCondition(
  mixer: RuleMixer,
  { rule, state, event }: RuleDifference,
  submittedConditions: readonly ConditionExplanation[],
  { doesSubmittedFire }: { readonly doesSubmittedFire: boolean },
): Mistake {
  const refusingConditions = doesSubmittedFire
    ? mixer.referenceRules.conditionsOf(rule, state, event)
    : submittedConditions;
  // `held` is undefined if a condition throws, which stops the rule, too.
  const condition = refusingConditions.find(({ held }) => held !== true)?.name;

  // If the student's rule has a condition of that name, it is wrong. Otherwise, the rule lacks it.
  const wrongConditions = submittedConditions.filter(({ name }) => name === condition);
  const lacksCondition = condition !== undefined && wrongConditions.length === 0;

  return {
    says: doesSubmittedFire ? 'It fires when it must not.' : 'It does not fire when it must.',
    ...(condition !== undefined && { condition }),
    ...(lacksCondition && { lacksCondition }),
    conditions: wrongConditions.length > 0 ? wrongConditions : submittedConditions,
  };
}
