// Decides what to say about a failure. The cases are a throw, a violated requirement, a rule that differs from ours, and a stall.

import type { Assignment } from '../../chapter/assignment.ts';
import { listViolationFacts } from '../../checks/property.ts';
import { sameContent } from '../../node/canonical.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import type { Cause, ViolatedRequirement } from '../diagnose/evidence.ts';
import { findSuspectSteps } from '../diagnose/recorded-steps.ts';
import type { Failure } from '../judge/verdict.ts';
import type { SourceLocation } from '../sandbox/errors.ts';
import type { FunctionUse } from './assigned-functions.ts';
import {
  describeSuspectFunctions,
  describeFunctionUseBriefly,
  findFunctionUseByCause,
} from './assigned-functions.ts';
import { blamesRule, describeCause, describeBlamedRule } from './cause.ts';
import type { Diagnostic, DiagnosticNote, RunEnding } from './diagnostic.ts';
import { makeNotes, makeSpoilerNotes } from './diagnostic.ts';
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

type Diagnosed = Pick<Diagnosis, 'shortest' | 'cause' | 'steps' | 'error'>;

/** What to describe. Only a node's worst failure is diagnosed, and a breach of the contract has a cause but no run. */
type Subject =
  | Diagnosed
  | { readonly undiagnosed: Failure }
  | { readonly breach: string; readonly cause: Cause };

type Wording = Pick<Diagnostic, 'headline' | 'liveHeadline' | 'notes'>;

/** `stack` has the places in the submission at which the node throws, the innermost first. `node` is asked what its functions return. */
export function buildDiagnostic(
  assignment: Assignment,
  subject: Subject,
  source?: GradedSource,
  stack: readonly SourceLocation[] = [],
  node?: RaftNode,
): Diagnostic {
  if ('undiagnosed' in subject) {
    const bare = { shortest: subject.undiagnosed };
    const failed = findFailedRequirement(subject.undiagnosed);
    return { ...(failed ? describeViolation(bare, failed) : describeThrow(bare, stack)), code: [] };
  }
  if ('breach' in subject) {
    const functions = describeSuspectFunctions(assignment, subject.cause, source, node);
    const summary = summarizeCause(assignment, subject, source, stack, functions);
    const notes = [
      ...summary.notes,
      ...makeSpoilerNotes('rule', 'required', describeBlamedRule(subject.cause, source)).map(
        withUse(findFunctionUseByCause(assignment, subject.cause, source), source),
      ),
      ...functions,
    ];
    return {
      ...summary,
      headline: subject.breach,
      liveHeadline: clauseToSentence(subject.breach),
      notes,
    };
  }
  const { shortest: failure, cause, error } = subject;
  const diagnosis = withFate(subject);
  const blamed = isStackEnough(stack, cause) ? undefined : cause;
  const functions = blamed ? describeSuspectFunctions(assignment, blamed, source, node) : [];
  const extend = withUse(blamed && findFunctionUseByCause(assignment, blamed, source), source);
  const summary = summarizeCause(assignment, diagnosis, source, stack, functions);
  const wording = describeByCase(diagnosis, source, stack);
  // A blamed rule's own values go on from its step.
  const end = cause && blamesRule(cause) ? cause.step : Infinity;
  const steps = selectStepsToNarrate(subject).filter(({ step }) => step <= end);
  const command = formatHarmRunCommand(assignment, failure.check);
  const shared = describeSharedVariable(source);
  const spelling = describeMisencodedValue(failure, subject.steps);
  const omission = describeOmission(subject);
  const notes = [
    ...makeNotes('summary', 'none', shared, spelling, omission),
    ...makeNotes('remark', 'required', spelling, omission),
    ...summary.notes,
    ...describeMistake(failure, cause?.line),
    ...wording.notes.flatMap((each) =>
      each.kind === 'rule' ? [extend(each), ...functions] : each,
    ),
    ...describeMark(diagnosis),
    ...makeNotes('remark', 'required', shared),
    ...makeNotes(
      'remark',
      'required',
      error && truncateFact(`The search for the cause failed: ${error}`),
    ),
    ...makeNotes(
      'harm run',
      'low',
      command && `See the harm in another faulty node:\n  ${command}`,
    ),
  ];
  const ending = describeEnding(failure, command);
  // An exercise asks for what a requirement says, so there it is a hint. A whole Raft is written from the paper.
  const violated =
    assignment.standsIn &&
    failure.kind !== 'throw' &&
    (cause?.line ?? findFailedRequirement(failure));
  return {
    ...summary,
    ...wording,
    notes,
    ending,
    ...(violated && { requirement: formatViolated(violated) }),
    ...(steps.length > 0 && { steps }),
  };
}

const withUse =
  (use: FunctionUse | undefined, source: GradedSource | undefined) =>
  (rule: DiagnosticNote): DiagnosticNote =>
    use ? { ...rule, text: `${rule.text} ${describeFunctionUseBriefly(use, source)}` } : rule;

function withFate(diagnosis: Diagnosed): Diagnosed {
  const { cause, steps = [] } = diagnosis;
  const step = steps.find(({ number }) => number === cause?.step);
  return cause && step
    ? { ...diagnosis, cause: { ...cause, fate: formatDeliveryRemark(steps, step) } }
    : diagnosis;
}

/** Only a requirement or an exchange of rules finds a cause. Any other mark is just where the run fails. */
function describeMark({ shortest, cause, steps = [] }: Diagnosed): DiagnosticNote[] {
  if (cause || steps.length === 0) return [];
  const [step] = findSuspectSteps(shortest, cause);
  const says = step
    ? `The mistake shows in step ${step}, but may have been made earlier.`
    : 'The grader has not found the faulty step.';
  return [...makeNotes('no cause', 'required', says), ...makeNotes('summary', 'none', says)];
}

/** A message's fields are the node's own, so we can't tell whether its sender wrote a wrong value, or its receiver misread it. */
function describeDoubt({ cause }: Diagnosed): DiagnosticNote[] {
  if (cause?.line?.otherStep === undefined || blamesRule(cause)) return [];
  const [one, other] = [cause.step, cause.line.otherStep].sort((a, b) => a - b);
  const says = `The fault may be in step ${one}, which sends the message, or in step ${other}, which receives it.`;
  return [...makeNotes('doubt', 'required', says), ...makeNotes('summary', 'none', says)];
}

function describeByCase(
  diagnosis: Diagnosed,
  source: GradedSource | undefined,
  stack: readonly SourceLocation[],
): Wording {
  const { shortest: failure, cause } = diagnosis;
  const throwsOrCannotStart = !failure.check && (failure.violation || failure.acts.length === 0);
  if (throwsOrCannotStart) return describeThrow(diagnosis, stack, source);
  const violated = cause?.line ?? findFailedRequirement(failure);
  if (violated) return describeViolation(diagnosis, violated, source);
  return cause ? describeDifferingRule(failure, cause, source) : describeStall(diagnosis);
}

/** The error comes first, because it says more than any requirement of the paper. */
function describeThrow(
  { shortest: failure, cause, steps }: Diagnosed,
  stack: readonly SourceLocation[],
  source?: GradedSource,
): Wording {
  const says = describeSymptom(failure);
  const { violation } = failure;
  const violated = cause?.line ? [formatFacts(cause.line.facts), formatViolated(cause.line)] : [];
  const input = describeSavedLog(failure, stack, source) ?? describeNextIndex(steps?.at(-1));
  const notes = [
    ...makeNotes('symptom', 'required', violation ? { step: violation.later.step, says } : says),
    ...makeNotes('remark', 'required', describeThrowSite(failure, stack), input),
    ...makeSpoilerNotes('requirement', 'required', ...violated),
    ...(cause ? describeCause(cause, source) : []),
    ...(blamesRule(cause) ? [] : makeNotes('summary', 'none', says, input)),
  ];
  return { headline: failure.harm, notes };
}

/** What the node did, the requirement that this violates, the rule, and then the harm. */
function describeViolation(
  diagnosis: Diagnosed,
  violated: ViolatedRequirement,
  source?: GradedSource,
): Wording {
  const { shortest: failure, cause } = diagnosis;
  const headline = formatFacts(violated.facts);
  const harm = describeHarm(failure, violated);
  const failed = findFailedRequirement(failure);
  const notes = [
    ...makeSpoilerNotes('requirement', 'required', formatViolated(violated)),
    ...makeSpoilerNotes('requirement', 'medium', violated.says),
    ...(cause ? describeCause(cause, source) : []),
    ...describeDoubt(diagnosis),
    ...makeNotes('harm', 'required', harm),
    ...(failed ? describeLaterViolation(failed, violated) : describeWait(failure)),
  ];
  const hasCircumstances = failure.kind === 'miss' && failure.plan.script.namesCircumstances;
  // The circumstances come first, because a full screen keeps only one row of the stake.
  const stake = hasCircumstances ? `${describeSymptom(failure)} ${harm}` : harm;
  return { headline, notes: [...notes, ...makeNotes('stake', 'none', stake)] };
}

/** A goal is missed, and the blamed step violates no requirement, but a rule acts differently from ours in it. */
function describeDifferingRule(failure: Failure, cause: Cause, source?: GradedSource): Wording {
  const event = formatFacts([describeBlamedEvent(cause)]);
  return {
    headline: [
      event,
      ...describeDifferencesFromReference(cause).slice(0, 1).map(clauseToSentence),
    ].join(' '),
    liveHeadline: summarize(failure),
    notes: [
      ...describeCause(cause, source, { isInHeadline: true }),
      ...makeNotes('harm', 'required', describeHarm(failure)),
      ...describeWait(failure),
      ...makeNotes('stake', 'none', stallOf(failure)?.says),
    ],
  };
}

/** A goal is missed for no known cause, so all there is to tell is what the cluster does instead. */
function describeStall(diagnosis: Diagnosed): Wording {
  const { shortest: failure } = diagnosis;
  const { says, stuck = [] } = stallOf(failure) ?? {};
  return {
    headline: says ?? describeSymptom(failure),
    liveHeadline: summarize(failure),
    notes: [
      ...makeNotes('evidence', 'high', ...stuck.slice(1)),
      ...makeNotes('harm', 'required', describeHarm(failure)),
      ...describeWait(failure, says === undefined ? 'symptom' : 'stall'),
      ...makeNotes('summary', 'none', says, ...stuck.slice(1)),
    ],
  };
}

const stallOf = (failure: Failure) => (failure.kind === 'miss' ? failure.standstill : undefined);

const summarize = (failure: Failure) => `${failure.harm} ${describeSymptom(failure)}`;

const formatViolated = ({ name, paper }: ViolatedRequirement) =>
  `That breaks "${name}" (${paper}).`;

/** What a test has waited for in vain. A run that is cut short says so, or its clock would contradict the deadline. */
function describeWait(failure: Failure, inHeadline?: 'symptom' | 'stall'): DiagnosticNote[] {
  const cut = `The saved run ends at step ${failure.acts.length}, because the rest only repeats.`;
  return [
    ...makeNotes(
      'symptom',
      inHeadline === 'symptom' ? 'none' : 'required',
      describeSymptom(failure),
    ),
    ...(failure.kind === 'miss' && failure.isCut ? makeNotes('remark', 'required', cut) : []),
    ...makeNotes('stall', inHeadline === 'stall' ? 'none' : 'lowest', stallOf(failure)?.says),
  ];
}

/** The violation that ends the run, unless the headline has the same facts. */
function describeLaterViolation(
  { name, paper, facts }: ViolatedRequirement,
  first: ViolatedRequirement,
): DiagnosticNote[] {
  if (sameContent(facts, first.facts)) return [];
  return [
    ...makeSpoilerNotes('requirement', 'required', `This run also breaks "${name}" (${paper}).`),
    ...makeNotes('remark', 'medium', formatFacts(facts)),
  ];
}

/** The violation in the blamed step, unless it is the one that ends the run. */
function describeMistake({ violation }: Failure, violated?: ViolatedRequirement): DiagnosticNote[] {
  if (!violated || violated.name === violation?.property) return [];
  const { facts, paper, says } = violated;
  if (violation && sameContent(facts, listViolationFacts(violation))) return [];
  return makeSpoilerNotes(
    'mistake',
    'none',
    formatFacts(facts),
    `What must hold (${paper}): ${says}`,
  );
}

function describeEnding(failure: Failure, harmCommand: string | undefined): RunEnding {
  const { check, violation, plan } = failure;
  if (!check) {
    const expected = violation ? 'A node never throws.' : plan.goal?.says;
    const lesson = expected === undefined ? '' : `What must hold: ${expected}`;
    const title = violation ? 'A node throws' : 'The test fails';
    return { harm: failure.harm, summary: summarize(failure), lesson, title };
  }
  // The run of an `unsafe` check ends at the mistake, before any harm is done, so it must not claim more.
  const harm = `${failure.harm}${check.stake === 'unsafe' ? ' A safeguard against that fails.' : ''}`;
  const summary = `${harm} ${violation.property} (${violation.paper}): ${violation.later.says}.`;
  const more = harmCommand ? ` To see how this does harm, run “${harmCommand}”.` : '';
  const { says, isAboutDisks } = check.property;
  return { harm, summary, lesson: `What must hold: ${says}${more}`, violation, isAboutDisks };
}
