// Builds the explanation for a failure: a headline and a list of notes, which ../render/ lays out.
// There are four cases: the node throws, it violates a requirement of the paper, one of its rules
// acts differently from the reference solution, or the cluster stalls for no known reason.
//
// A "cause" is the step and the rule that the grader blames, and `cause.line` is the requirement
// that this step violates, if any. A "miss" is a run that doesn't reach its goal in time.
//
// A note's priority decides whether it gets space in the full text that `grade` prints. A live
// screen, such as `watch`, shows the `summary` and `stake` notes instead, so some sentences are
// made into two notes. A spoiler note may give the repair away, and a live screen holds it back.

import type { Assignment } from '../../chapter/assignment.ts';
import { listViolationFacts } from '../../checks/property.ts';
import { nodeError } from '../../cluster/run.ts';
import { sameContent } from '../../node/canonical.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import type { Cause, ViolatedRequirement } from '../diagnose/evidence.ts';
import { findSuspectSteps } from '../diagnose/recorded-steps.ts';
import type { Failure } from '../judge/verdict.ts';
import { isContractBreach } from '../judge/verdict.ts';
import type { SourceLocation } from '../../student-code/errors.ts';
import type { FunctionUse } from './assigned-functions.ts';
import {
  describeSuspectFunctions,
  describeFunctionUseBriefly,
  findFunctionUseByCause,
} from './assigned-functions.ts';
import { blamesRule, describeCause } from './cause.ts';
import type { Explanation, ExplanationNote, RunEnding } from './explanation.ts';
import { makeNotes, makeSpoilerNotes } from './explanation.ts';
import { describeDifferencesFromReference, describeBlamedEvent } from './differences.ts';
import { formatHarmRunCommand } from './harm-runs.ts';
import { describeOmission } from './omissions.ts';
import {
  clauseToSentence,
  describeHarm,
  describeSymptom,
  describeThrowSite,
  findFailedRequirement,
  formatFacts,
  truncateFact,
} from './sentences.ts';
import type { GradedSource } from './source.ts';
import { describeMisencodedValue } from './misencoded-values.ts';
import { formatDeliveryRemark } from './format-step.ts';
import { selectStepsToNarrate } from './select-steps.ts';
import { isStackEnough, summarizeCause } from './summary.ts';
import { describeNextIndex, describeSavedLog } from './throw-inputs.ts';
import { describeSharedVariable } from './variables.ts';

/** What to describe. Only a node's worst failure is diagnosed, so the others have no cause. */
type Subject = Diagnosis | { readonly undiagnosed: Failure };

/** What we know about the graded code, apart from its failure. */
interface Context {
  readonly assignment: Assignment;
  readonly source: GradedSource | undefined;
  readonly stack: readonly SourceLocation[];
  readonly node: RaftNode | undefined;
}

/** The part of an explanation that depends on which of the four cases applies. */
type Wording = Pick<Explanation, 'headline' | 'liveHeadline' | 'gist' | 'notes' | 'isStopped'>;

/**
 * `stack` has the locations in the submission at which the node throws, the innermost first. If
 * `node` is given, we call the student's functions in it, to show what they return.
 */
export function buildExplanation(
  assignment: Assignment,
  subject: Subject,
  source?: GradedSource,
  stack: readonly SourceLocation[] = [],
  node?: RaftNode,
): Explanation {
  if ('undiagnosed' in subject) return describeUndiagnosed(subject.undiagnosed, stack);
  return describeDiagnosed(subject, { assignment, source, stack, node });
}

function describeUndiagnosed(failure: Failure, stack: readonly SourceLocation[]): Explanation {
  const diagnosis = { shortest: failure };
  const violated = findFailedRequirement(failure);
  const wording = violated
    ? describeViolation(diagnosis, violated)
    : describeThrow(diagnosis, stack);
  return { ...wording, code: [] };
}

function describeDiagnosed(subject: Diagnosis, context: Context): Explanation {
  const { assignment, source, stack, node } = context;
  const { shortest: failure, cause, error } = subject;
  const diagnosis = addDeliveryRemark(subject);

  // If the stack of a throw already points to the faulty code, no function needs to be suspected.
  const blamed = isStackEnough(stack, cause) ? undefined : cause;
  const functionNotes = blamed ? describeSuspectFunctions(assignment, blamed, source, node) : [];
  const use = blamed && findFunctionUseByCause(assignment, blamed, source);
  const summary = summarizeCause(assignment, diagnosis, source, stack, functionNotes);

  // The functions that a rule uses are mentioned right after the rule.
  const wording = describeByCase(diagnosis, source, stack);
  const caseNotes = wording.notes.flatMap((note) => {
    if (note.kind !== 'rule') return [note];
    return [{ ...note, text: appendFunctionUse(note.text, use, source) }, ...functionNotes];
  });

  // If a rule is blamed, the list of steps ends at its step, and the rule's values follow.
  const lastStep = cause && blamesRule(cause) ? cause.step : Infinity;
  const steps = selectStepsToNarrate(subject).filter(({ step }) => step <= lastStep);

  const harmCommand = formatHarmRunCommand(assignment, failure.check);
  const harmAdvice =
    harmCommand &&
    `To see what harm this can do, watch a run of a faulty example node:\n  ${harmCommand}`;
  const sharedVariable = describeSharedVariable(source);
  const misencodedValue = describeMisencodedValue(failure, subject.steps);
  const omission = describeOmission(subject);
  const searchError = error && truncateFact(`The search for the cause failed: ${error}`);
  const notes = [
    ...makeNotes(
      { kind: 'summary', priority: 'notInFullText' },
      sharedVariable,
      misencodedValue,
      omission,
    ),
    ...makeNotes({ kind: 'remark', priority: 'required' }, misencodedValue, omission),
    ...summary.notes,
    ...describeMistake(failure, cause?.line),
    ...caseNotes,
    ...describeMissingCause(diagnosis),
    ...makeNotes({ kind: 'remark', priority: 'required' }, sharedVariable, searchError),
    ...makeNotes({ kind: 'harm run', priority: 'low' }, harmAdvice),
  ];

  const ending = describeEnding(failure, harmCommand);
  const requirement = findRequirementToName(assignment, subject);
  return {
    ...summary,
    ...wording,
    notes,
    ending,
    ...(requirement && { requirement: formatViolated(requirement) }),
    ...(steps.length > 0 && { steps }),
  };
}

/** Finds the violated requirement that may be named before the student asks for a hint. */
function findRequirementToName(
  assignment: Assignment,
  { shortest: failure, cause }: Diagnosis,
): ViolatedRequirement | undefined {
  // A chapter's exercise asks for just what the requirement says, so naming it would be a hint.
  // Other assignments usually grade a whole Raft, which is written from the paper.
  const isChapterExercise = !assignment.standsIn;
  if (isChapterExercise) return undefined;

  if (failure.kind === 'throw') return undefined;
  return cause?.line ?? findFailedRequirement(failure);
}

function appendFunctionUse(
  ruleText: string,
  use: FunctionUse | undefined,
  source: GradedSource | undefined,
): string {
  return use ? `${ruleText} ${describeFunctionUseBriefly(use, source)}` : ruleText;
}

/** Records in the cause whether the network has duplicated or delayed the blamed message. */
function addDeliveryRemark(diagnosis: Diagnosis): Diagnosis {
  const { cause, steps = [] } = diagnosis;
  const step = steps.find(({ number }) => number === cause?.step);
  if (!cause || !step) return diagnosis;
  return { ...diagnosis, cause: { ...cause, fate: formatDeliveryRemark(steps, step) } };
}

/**
 * The grader finds a cause only by a violated requirement, or by swapping rules for the reference
 * solution's. Without a cause, a marked step is just where the run fails, so we warn the reader.
 */
function describeMissingCause({ shortest, cause, steps = [] }: Diagnosis): ExplanationNote[] {
  if (cause || steps.length === 0) return [];

  const [step] = findSuspectSteps(shortest, cause);
  const text = step
    ? `The mistake shows up in step ${step}, but might have been made earlier.`
    : 'The grader could not find the faulty step.';
  return [
    ...makeNotes({ kind: 'no cause', priority: 'required' }, text),
    ...makeNotes({ kind: 'summary', priority: 'notInFullText' }, text),
  ];
}

function describeByCase(
  diagnosis: Diagnosis,
  source: GradedSource | undefined,
  stack: readonly SourceLocation[],
): Wording {
  const { shortest: failure, cause } = diagnosis;

  // Without a violated check, a violation is a throw, and a run with no acts has failed to start.
  if (!failure.check) {
    const throws = failure.violation !== undefined;
    const cannotStart = failure.acts.length === 0;
    if (throws || cannotStart) return describeThrow(diagnosis, stack, source);
  }

  const violated = cause?.line ?? findFailedRequirement(failure);
  if (violated) return describeViolation(diagnosis, violated, source);

  return cause ? describeDifferingRule(failure, cause, source) : describeStall(failure);
}

/** Case 1. The error comes first, because it says more than any requirement of the paper. */
function describeThrow(
  { shortest: failure, cause, steps }: Diagnosis,
  stack: readonly SourceLocation[],
  source?: GradedSource,
): Wording {
  const { violation } = failure;
  const symptom = describeSymptom(failure);
  const symptomAtStep = violation ? { step: violation.later.step, says: symptom } : symptom;
  const violated = cause?.line ? [formatFacts(cause.line.facts), formatViolated(cause.line)] : [];
  const input = describeSavedLog(failure, stack, source) ?? describeNextIndex(steps?.at(-1));

  const notes = [
    ...makeNotes({ kind: 'symptom', priority: 'required' }, symptomAtStep),
    ...makeNotes({ kind: 'remark', priority: 'required' }, describeThrowSite(stack), input),
    ...makeSpoilerNotes({ kind: 'requirement', priority: 'required' }, ...violated),
    ...(cause ? describeCause(cause, source) : []),
    // A blamed rule has its own summary, from `summarizeCause`.
    ...(blamesRule(cause)
      ? []
      : makeNotes({ kind: 'summary', priority: 'notInFullText' }, symptom, input)),
  ];
  return {
    headline: failure.harm,
    ...(isContractBreach(failure) && { liveHeadline: clauseToSentence(failure.harm) }),
    notes,
    ...(failure.kind === 'limit' && { isStopped: true }),
  };
}

/** Case 2. Says what the node did, which requirement that violates, the rule, and then the harm. */
function describeViolation(
  diagnosis: Diagnosis,
  violated: ViolatedRequirement,
  source?: GradedSource,
): Wording {
  const { shortest: failure, cause } = diagnosis;
  const harm = describeHarm(failure, violated);
  const failedCheck = findFailedRequirement(failure);

  // Some symptoms name the fault or the load that led to the failure. They come before the harm,
  // because a crowded screen keeps only the first row of this note.
  const hasCircumstances = failure.kind === 'miss' && failure.plan.script.namesCircumstances;
  const consequence = hasCircumstances ? `${describeSymptom(failure)} ${harm}` : harm;

  const notes = [
    ...makeSpoilerNotes({ kind: 'requirement', priority: 'required' }, formatViolated(violated)),
    ...makeSpoilerNotes({ kind: 'requirement', priority: 'medium' }, violated.says),
    ...(cause ? describeCause(cause, source) : []),
    ...describeSenderOrReceiver(cause),
    ...makeNotes({ kind: 'harm', priority: 'required' }, harm),
    ...(failedCheck ? describeLaterViolation(failedCheck, violated) : describeWait(failure)),
    ...makeNotes({ kind: 'stake', priority: 'notInFullText' }, consequence),
  ];
  return { headline: formatFacts(violated.facts), notes };
}

/** Case 3. The blamed step of a miss violates no requirement, but differs from the reference. */
function describeDifferingRule(failure: Failure, cause: Cause, source?: GradedSource): Wording {
  const event = formatFacts([describeBlamedEvent(cause)]);
  const [difference] = describeDifferencesFromReference(cause);
  return {
    headline: difference === undefined ? event : `${event} ${clauseToSentence(difference)}`,
    liveHeadline: describeHarmAndSymptom(failure),
    gist: describeHarmAndSymptom(failure),
    notes: [
      ...describeCause(cause, source, { isInHeadline: true }),
      ...makeNotes({ kind: 'harm', priority: 'required' }, describeHarm(failure)),
      ...describeWait(failure),
      ...makeNotes({ kind: 'stake', priority: 'notInFullText' }, stallOf(failure)?.says),
    ],
  };
}

/** Case 4. A miss has no known cause, so we can only say what the cluster does instead. */
function describeStall(failure: Failure): Wording {
  const stall = stallOf(failure);
  // `stuck` lists the values that don't move. The headline already has the first.
  const evidence = stall?.stuck.slice(1) ?? [];
  return {
    headline: stall?.says ?? describeSymptom(failure),
    liveHeadline: describeHarmAndSymptom(failure),
    notes: [
      ...makeNotes({ kind: 'evidence', priority: 'high' }, ...evidence),
      ...makeNotes({ kind: 'harm', priority: 'required' }, describeHarm(failure)),
      ...describeWait(failure, stall ? 'stall' : 'symptom'),
      ...makeNotes({ kind: 'summary', priority: 'notInFullText' }, stall?.says, ...evidence),
    ],
  };
}

const stallOf = (failure: Failure) => (failure.kind === 'miss' ? failure.standstill : undefined);

const describeHarmAndSymptom = (failure: Failure) => `${failure.harm} ${describeSymptom(failure)}`;

const formatViolated = ({ name, paper }: ViolatedRequirement) =>
  `That breaks "${name}" (${paper}).`;

/**
 * A node defines the fields of its messages itself. So we may be unable to tell whether the sender
 * wrote a wrong value or the receiver misread it, and then we name both steps.
 */
function describeSenderOrReceiver(cause: Cause | undefined): ExplanationNote[] {
  if (cause?.line?.otherStep === undefined || blamesRule(cause)) return [];

  const sendingStep = Math.min(cause.step, cause.line.otherStep);
  const receivingStep = Math.max(cause.step, cause.line.otherStep);
  const text = `The mistake might be in step ${sendingStep}, which sends the message, or in step ${receivingStep}, which receives it.`;
  return [
    ...makeNotes({ kind: 'doubt', priority: 'required' }, text),
    ...makeNotes({ kind: 'summary', priority: 'notInFullText' }, text),
  ];
}

/** Says what a test waited for in vain. `inHeadline` names the note that the headline repeats. */
function describeWait(failure: Failure, inHeadline?: 'symptom' | 'stall'): ExplanationNote[] {
  const symptomPriority = inHeadline === 'symptom' ? 'notInFullText' : 'required';
  const stallPriority = inHeadline === 'stall' ? 'notInFullText' : 'lowest';

  // Without this remark, the clock of a run that is cut short would contradict the deadline.
  const cutRemark =
    failure.kind === 'miss' && failure.isCut
      ? `The saved run ends at step ${failure.acts.length}, because the same steps then keep repeating.`
      : undefined;

  return [
    ...makeNotes({ kind: 'symptom', priority: symptomPriority }, describeSymptom(failure)),
    ...makeNotes({ kind: 'remark', priority: 'required' }, cutRemark),
    ...makeNotes({ kind: 'stall', priority: stallPriority }, stallOf(failure)?.says),
  ];
}

/** Describes the violation that ends the run, unless the headline has the same facts. */
function describeLaterViolation(
  { name, paper, facts }: ViolatedRequirement,
  inHeadline: ViolatedRequirement,
): ExplanationNote[] {
  if (sameContent(facts, inHeadline.facts)) return [];
  return [
    ...makeSpoilerNotes(
      { kind: 'requirement', priority: 'required' },
      `This run also breaks "${name}" (${paper}).`,
    ),
    ...makeNotes({ kind: 'remark', priority: 'medium' }, formatFacts(facts)),
  ];
}

/** Describes the violation in the blamed step, unless the same violation ends the run. */
function describeMistake(
  { violation }: Failure,
  violated?: ViolatedRequirement,
): ExplanationNote[] {
  if (!violated) return [];
  const { name, facts, paper, says } = violated;
  if (name === violation?.property) return [];
  if (violation && sameContent(facts, listViolationFacts(violation))) return [];

  const lesson = `What must hold (${paper}): ${says}`;
  return makeSpoilerNotes(
    { kind: 'mistake', priority: 'notInFullText' },
    formatFacts(facts),
    lesson,
  );
}

function describeEnding(failure: Failure, harmCommand: string | undefined): RunEnding {
  if (isContractBreach(failure)) {
    const harm = clauseToSentence(failure.harm);
    const summary = `${harm} ${describeSymptom(failure)}`;
    return { harm, summary, lesson: '', title: 'A node violates the contract' };
  }

  const { check, violation, plan } = failure;
  if (!check) {
    // No check is violated, so a node has thrown (recorded as a violation), or a goal was missed.
    const expected = violation ? `${nodeError}.` : plan.goal?.says;
    const lesson = expected === undefined ? '' : `What must hold: ${expected}`;
    const failedStep = failure.kind === 'limit' ? 'A step is stopped' : 'A node throws';
    const title = violation ? failedStep : 'The test fails';
    return { harm: failure.harm, summary: describeHarmAndSymptom(failure), lesson, title };
  }

  // An `unsafe` check is an invariant that safety rests on. Its run ends at the mistake, before any
  // harm is done, so the text must not claim more.
  const harm =
    check.stake === 'unsafe'
      ? `${failure.harm} A safeguard against that has failed.`
      : failure.harm;
  const summary = `${harm} ${violation.property} (${violation.paper}): ${violation.later.says}.`;

  const { says, isAboutDisks } = check.property;
  const harmAdvice = harmCommand ? ` To see the harm that this can do, run “${harmCommand}”.` : '';
  return { harm, summary, lesson: `What must hold: ${says}${harmAdvice}`, violation, isAboutDisks };
}
