// A failing run can have hundreds of steps, and a verdict has space for about a dozen. This file
// chooses the steps that best show how the run came to fail. It only selects facts, and leaves
// their meaning to the reader.
//
// The "key steps" are the steps that may be at fault, or the request and reply that repeat in a
// stall. The "main steps" add their counterparts (the other half of a request and its reply), and
// the steps that the verdict cites. An "anchor" is a step for whose node we show earlier history.

import { listViolationFacts } from '../../checks/property.ts';
import type { ToldStep } from '../../exercise/problem.ts';
import { withCrashesBetween } from '../../exercise/problem.ts';
import { isReply } from '../../node/contract.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import type { Cause } from '../diagnose/evidence.ts';
import type { RecordedStep } from '../diagnose/recorded-steps.ts';
import { findKeySteps, findReceiptOfReply, findSuspectSteps } from '../diagnose/recorded-steps.ts';
import type { Failure } from '../judge/verdict.ts';
import { isContractBreach } from '../judge/verdict.ts';
import { isCustomField, buildShortStepRow, buildFullStepRows } from './step-rows.ts';
import {
  optionalFieldOf,
  findOriginalDelivery,
  isSameContentSafely,
  listChangedFields,
} from './format-step.ts';

/** No screen has space for more. The crashes and restarts between these steps come on top. */
const maxNarratedSteps = 12;

/** This many steps of each anchor's history rank above the network's faults, and the rest below. */
const urgentStepsOfHistory = 2;

/** How far we look back in a node's history. Comparing large states takes time. */
const maxStepsOfHistory = 200;

/** Returns the steps that led to a failure, most important first, since not all may fit. */
export function selectStepsToNarrate({
  shortest: failure,
  cause,
  steps = [],
}: Diagnosis): ToldStep[] {
  if (steps.length === 0) return [];

  const keySteps = findStepsByNumber(steps, findKeySteps(steps, failure, cause));
  const counterparts = keySteps.flatMap((step) => findCounterpart(steps, step, failure) ?? []);
  const citedSteps = findStepsByNumber(steps, listCitedStepNumbers(failure, cause));
  const mainSteps = new Set([...keySteps, ...counterparts, ...citedSteps]);

  // The anchors are the main steps. Without any, each node's last step shows where it has ended up.
  const anchors =
    mainSteps.size > 0
      ? [...mainSteps]
      : failure.nodes.flatMap((id) => steps.findLast(({ node }) => node === id) ?? []);
  const histories = anchors.map((step) => listHistory(steps, step));

  const sendingStepNumbers = keySteps.map(({ sentInStep }) => sentInStep);

  // These are in order of importance. A step that is listed twice keeps its earlier place.
  const ranked = new Set([
    ...mainSteps,
    ...keySteps.flatMap((step) => findOriginalDelivery(steps, step) ?? []),
    ...interleave(histories, 0, urgentStepsOfHistory),
    ...keySteps.flatMap((step) => listNetworkFaults(steps, step)),
    ...findStepsByNumber(steps, sendingStepNumbers),
    ...anchors,
    ...interleave(histories, urgentStepsOfHistory, maxNarratedSteps),
  ]);

  const errorLabel = isContractBreach(failure) ? 'violates the contract' : 'throws';
  const narrate = (step: RecordedStep): ToldStep => {
    const isMain = mainSteps.has(step);
    const isInFull = keySteps.includes(step) || counterparts.includes(step);
    // A change that counts as evidence is shown even if it takes up another line.
    const isEvidence = (field: string) =>
      isMain || field === 'log' || field === 'role' || mayDecideInAnchor(field, step, anchors);
    return {
      step: step.number,
      node: step.node ?? '',
      rows: isInFull
        ? buildFullStepRows(steps, step, errorLabel)
        : [buildShortStepRow(steps, step, isEvidence, errorLabel)],
      isInFull,
      isSuspect: findSuspectSteps(failure, cause).includes(step.number),
      ...(isCrashOrRestart(step) && { isCrashOrRestart: true }),
    };
  };

  const narrated: ToldStep[] = [];
  for (const step of [...ranked].slice(0, maxNarratedSteps)) {
    const narration = narrate(step);

    // One heartbeat says as much as three, so we skip a timeout that reads like a chosen step.
    const isRepeat =
      !mainSteps.has(step) &&
      step.act.type === 'timeout' &&
      narrated.some((other) => readsAlike(other, narration));
    if (!isRepeat) narrated.push(narration);
  }

  const isOmitted = ({ number }: RecordedStep) => !narrated.some(({ step }) => step === number);
  const omittedCrashes = steps.filter((step) => isCrashOrRestart(step) && isOmitted(step));
  return withCrashesBetween(narrated, omittedCrashes.map(narrate));
}

const isCrashOrRestart = ({ act, lost: crashesMidway }: RecordedStep): boolean =>
  act.type === 'crash' || act.type === 'restart' || crashesMidway !== undefined;

const readsAlike = (one: ToldStep, other: ToldStep): boolean =>
  one.node === other.node && isSameContentSafely(one.rows, other.rows);

const findStepsByNumber = (
  steps: readonly RecordedStep[],
  numbers: readonly (number | undefined)[],
): RecordedStep[] =>
  numbers.flatMap((number) => steps.findLast((step) => step.number === number) ?? []);

/**
 * Finds the other half of an exchange of a request and its reply. That half is worth showing if the
 * run misses a goal, or if the node throws on receiving the reply.
 */
function findCounterpart(
  steps: readonly RecordedStep[],
  step: RecordedStep,
  failure: Failure,
): RecordedStep | undefined {
  const missesGoal = failure.kind === 'miss';
  const message = step.envelope?.message;
  if (message && isReply(message)) {
    if (!missesGoal && step.error === undefined) return undefined;
    return findStepsByNumber(steps, [step.sentInStep])[0];
  }
  return missesGoal ? findReceiptOfReply(steps, step) : undefined;
}

/** Lists the steps that the verdict's facts refer to. */
function listCitedStepNumbers(failure: Failure, cause: Cause | undefined): number[] {
  const violatedRequirement = cause?.line;
  const facts = [...(violatedRequirement?.facts ?? [])];

  if (failure.kind !== 'miss') {
    facts.push(...listViolationFacts(failure.violation));
  } else if (!cause) {
    // A missed goal with no known cause is explained by what the cluster keeps doing instead.
    facts.push(...(failure.standstill?.facts ?? []));
  }
  return facts.map(({ step }) => step);
}

/** Takes positions `start` to `end - 1` of each list in turns: a0, b0, a1, b1, and so on. */
function interleave<T>(lists: readonly (readonly T[])[], start: number, end: number): T[] {
  const items: T[] = [];
  for (let position = start; position < end; position++) {
    for (const list of lists) items.push(...list.slice(position, position + 1));
  }
  return items;
}

/**
 * Whether a step gives a nonstandard field a value that the node still has in a later anchor, where
 * it may decide what the node does. Standard fields don't count: the verdict's facts already show
 * the deciding ones, but they know nothing about the fields that a student has invented.
 */
function mayDecideInAnchor(
  field: string,
  { node, number, after }: RecordedStep,
  anchors: readonly RecordedStep[],
): boolean {
  if (!isCustomField(field)) return false;
  const value = optionalFieldOf(after, field);
  if (value === undefined) return false;

  return anchors
    .filter((anchor) => anchor.node === node && anchor.number > number)
    .some((anchor) => isSameContentSafely(optionalFieldOf(anchor.before, field), value));
}

/**
 * Lists the earlier steps that shaped the anchor's node, the latest first. Steps that were the last
 * to change something come before the rest, or a counter that grows with every heartbeat would
 * crowd them out.
 */
function listHistory(steps: readonly RecordedStep[], anchor: RecordedStep): RecordedStep[] {
  if (!anchor.node) return [];
  const earlier = steps.filter(
    ({ node, number }) => node === anchor.node && number < anchor.number,
  );

  const laterChanges = new Set<string>();
  const lastWriters: RecordedStep[] = [];
  const overwritten: RecordedStep[] = [];
  for (const step of earlier.slice(-maxStepsOfHistory).reverse()) {
    const changes = listChangeKeys(step);
    if (changes.length === 0) continue;

    if (changes.every((change) => laterChanges.has(change))) overwritten.push(step);
    else lastWriters.push(step);
    for (const change of changes) laterChanges.add(change);
  }
  return [...lastWriters, ...overwritten];
}

/** Names the fields that a step changes, and its event, unless that is an ordinary delivery. */
function listChangeKeys(step: RecordedStep): string[] {
  const { act, event, lost: crashesMidway } = step;
  const keys = listChangedFields(step);

  // A timeout counts even if it changes nothing, because the node may have had to act on it.
  if (act.type === 'timeout') keys.push(`${act.timer} timer`);

  if (crashesMidway) keys.push('crash');
  else if (act.type !== 'deliver') keys.push(event?.type ?? act.type);
  return keys;
}

/**
 * Finds what the network did earlier that a step itself can't show: the last loss of a message like
 * the step's, and the last change to the links between the nodes.
 */
function listNetworkFaults(steps: readonly RecordedStep[], { number, envelope }: RecordedStep) {
  const earlier = steps.filter((step) => step.number < number);
  const { type, from, to } = envelope?.message ?? {};

  const loss = earlier.findLast(
    ({ act }) =>
      act.type === 'drop' &&
      act.message.type === type &&
      act.message.from === from &&
      act.message.to === to,
  );
  const linkChange = earlier.findLast(({ act }) => ['partition', 'cut', 'heal'].includes(act.type));
  return [loss, linkChange].filter((step) => step !== undefined);
}
