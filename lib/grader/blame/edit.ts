// Blame for any node: our node takes the same steps, and we look for a small edit of our rules that makes it do the same and
// fail, too. If there is none, a rule is named only if no other one explains the wrong step as well (only-rule.ts).

import { sameContent } from '../../node/canonical.ts';
import type { NodeState, RaftNode } from '../../node/contract.ts';
import type { RuleNode } from '../../rules/node.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { ruleNamed } from '../../chapter/assignment.ts';
import { Comparison } from './comparison.ts';
import type { ComparedStep } from './difference.ts';
import { sizeOf } from './difference.ts';
import type { Cause, Evidence, HandledStep } from './evidence.ts';
import { stepsIn } from './evidence.ts';
import { comparedFields, pick } from './fields.ts';
import { harmIn } from './harm.ts';
import { withOurNoOps } from './no-ops.ts';
import { onlyRuleFor } from './only-rule.ts';
import type { Edit } from './small-edits.ts';
import { editsOf } from './small-edits.ts';
import { inTheirWords, sayEdit } from './their-words.ts';
import { mayComeFromUnread } from './unread.ts';
import { unwritten } from './unwritten.ts';
import { wrongStart } from './wrong-start.ts';
import { wrongSenderOf, wrongStep } from './wrong-step.ts';

const limits = { actsPerSample: 150, stepsOfFailure: 400, editsToConfirm: 12 };

export function byEditing(
  assignment: Assignment,
  node: RaftNode,
  evidence: Evidence,
): Cause | undefined {
  const [own = assignment.node, ...ahead] = assignment.comparedWith ?? [];
  const { starts, steps: failing } = stepsIn(node, evidence);
  // Of a step in which a node throws, nothing is known that could point to a rule.
  if (failing.at(-1)?.error !== undefined) return undefined;
  const start = wrongStart(own, evidence.nodes, starts);
  if (start) return start;
  const samples = evidence.samples.flatMap(
    (each) => stepsIn(node, { ...each, acts: each.acts.slice(0, limits.actsPerSample) }).steps,
  );
  const comparable = (steps: readonly HandledStep[]) =>
    withOurNoOps(writesToDisk(own) ? steps : steps.map(withoutWrites));
  const compared = closestOf(own, ahead, comparable(samples), comparable(failing));
  const { reference, comparison, usual, steps } = compared;
  const causeIn = (step: ComparedStep, blamed: string | Edit): Cause | undefined => {
    const name = typeof blamed === 'string' ? blamed : blamed.rule;
    // A node need not have a rule of a later milestone. But if it does that job, it can do it wrong.
    const isAhead = step.fields.some(
      (field) =>
        !sameContent(Reflect.get(step.theirs.before, field), Reflect.get(step.theirs.state, field)),
    );
    const rule =
      ruleNamed(assignment, name) ?? reference.rules.find((each) => isAhead && each.name === name);
    const original = failing[steps.findIndex(({ theirs }) => theirs === step.theirs)];
    if (!rule || !original) return undefined;
    return {
      rule: name,
      paper: rule.paper,
      isInSubmission: false,
      ...(typeof blamed !== 'string' && sayEdit(blamed, original)),
      ...inTheirWords(comparison, step, original),
    };
  };
  const ofWrite = unwritten(node, comparison, steps, evidence);
  if (ofWrite) return ofWrite;
  const first = steps.slice(0, limits.stepsOfFailure);
  const exact = sameMistake(reference, comparison, first, usual, evidence);
  if (exact) {
    const { step, edit, isAmbiguous } = exact;
    const [what = ''] = comparison.differencesIn(step);
    const isOpen = isAmbiguous || mayComeFromUnread(reference, comparison, { step, what });
    return isOpen ? undefined : causeIn(step, edit);
  }
  const wrong = wrongStep(comparison, steps, evidence.violation !== undefined);
  if (!wrong || mayComeFromUnread(reference, comparison, wrong)) return undefined;
  // Our node takes a pre-vote that travels as a vote for a real one, so it differs wherever there is one.
  if (failing.some(({ event }) => 'preVote' in event)) return undefined;
  // Where the code for several events looks wrong, only the step that fails says which of them matters.
  // What a node makes of a wrong message is only a consequence.
  const events = new Set(
    steps
      .filter((each) => harmIn(each).length > 0 && !wrongSenderOf(steps, each))
      .map(({ event }) => event.type),
  );
  if (events.size > 1 && wrong.step !== steps.at(-1)) return undefined;
  const blamed = onlyRuleFor(assignment, reference, comparison, wrong, [...usual, ...steps]);
  return blamed === undefined ? undefined : causeIn(wrong.step, blamed);
}

const writesToDisk = (node: RuleNode): boolean =>
  node.init('A', ['B', 'C'], { currentTerm: 1 }).currentTerm === 1;

const withoutWrites = (step: HandledStep): HandledStep => ({
  ...step,
  effects: step.effects.filter(({ type }) => type !== 'persist'),
});

/** Compares a node with those of our rules that it is most like, so that what it does ahead of its milestone is no difference. */
function closestOf(
  own: RuleNode,
  ahead: readonly RuleNode[],
  samples: readonly HandledStep[],
  failing: readonly HandledStep[],
) {
  const comparedWith = (reference: RuleNode) => {
    const comparison = new Comparison(reference, [...samples, ...failing]);
    const usual = samples.map((each) => comparison.follow(each));
    const steps = failing.map((each) => comparison.follow(each));
    const distance = sum([...usual, ...steps].map((step) => harmIn(step).length + sizeOf(step)));
    return { reference, comparison, usual, steps, distance };
  };
  return ahead
    .map(comparedWith)
    .reduce((best, each) => (each.distance < best.distance ? each : best), comparedWith(own));
}

/** By how much an edited node is farther from the other one in each step than ours. It keeps its own private fields. */
function changesBy(
  node: RuleNode,
  comparison: Comparison,
  steps: readonly ComparedStep[],
  see?: (step: ComparedStep, edited: ComparedStep) => void,
): number[] {
  const own = new Map<NodeState, NodeState>();
  return steps.map((step) => {
    const kept = own.get(step.theirs.before);
    const before = kept ? { ...kept, ...pick(step.before, comparedFields) } : step.before;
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
    see?.(step, edited);
    return comparison.distanceIn(edited) - comparison.distanceIn(step);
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
  const edits = new Map(all.map((edit) => [`${edit.rule} ${edit.lacks} ${edit.field}`, edit]));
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
  const failsToo = ({ edit }: { edit: Edit }) => replays.some((fails) => fails(edit.node));
  const found = closer.find(failsToo);
  const step = found && steps[found.changes.findIndex((change) => change < 0)];
  if (!found || !step) return undefined;
  const untouched = steps.filter((_, at) => found.changes[at] === 0);
  let edited = step;
  changesBy(found.edit.node, comparison, steps, (each, instead) => {
    if (each === step) edited = instead;
  });
  // The evidence points to two places if the edit leaves a harmful difference, or if an edit of another rule fits as well.
  const isAmbiguous =
    [edited, ...untouched].some((each) => harmIn(each).length > 0) ||
    closer.some(
      (other) =>
        other.edit.rule !== found.edit.rule &&
        sum(other.changes) === sum(found.changes) &&
        sum(other.elsewhere) === sum(found.elsewhere) &&
        failsToo(other),
    );
  return { edit: found.edit, step, isAmbiguous };
}
