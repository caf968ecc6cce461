// Chooses the recorded steps that tell how a run came to fail. It only selects facts, and leaves their meaning to the reader.

import { listViolationFacts } from '../../checks/property.ts';
import type { ToldStep } from '../../exercise/problem.ts';
import { isReply } from '../../node/contract.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import type { RecordedStep } from '../diagnose/recorded-steps.ts';
import { findKeySteps, findReceiptOfReply, findSuspectSteps } from '../diagnose/recorded-steps.ts';
import { isCustomField, buildShortStepRow, buildFullStepRows } from './step-rows.ts';
import {
  optionalFieldOf,
  findOriginalDelivery,
  isSameContentSafely,
  listChangedFields,
} from './format-step.ts';

/** No screen has room for more. */
const maxStepsTold = 12;

/** How far we look back in a node's history. Comparing large states takes time. */
const maxStepsOfHistory = 200;

/** The steps that led to a failure, the most telling first. */
export function selectStepsToNarrate({
  shortest: failure,
  cause,
  steps = [],
}: Pick<Diagnosis, 'shortest' | 'cause' | 'steps'>): ToldStep[] {
  if (steps.length === 0) return [];
  const byNumber = new Map<number | undefined, RecordedStep>(
    steps.map((step) => [step.number, step]),
  );
  const at = (numbers: readonly (number | undefined)[]) =>
    numbers.flatMap((number) => byNumber.get(number) ?? []);
  const keySteps = at(findKeySteps(steps, failure, cause));
  const isMiss = failure.kind === 'miss';
  const otherSides = keySteps.flatMap((step) => {
    const message = step.envelope?.message;
    if (message && isReply(message)) {
      return isMiss || step.error !== undefined ? at([step.sentInStep]) : [];
    }
    return isMiss ? (findReceiptOfReply(steps, step) ?? []) : [];
  });
  const facts = [
    ...(cause?.line?.facts ?? []),
    ...(isMiss
      ? cause
        ? []
        : (failure.standstill?.facts ?? [])
      : listViolationFacts(failure.violation)),
  ];
  const named = [...keySteps, ...otherSides, ...at(facts.map(({ step }) => step))];
  // If nothing points at a step, each node's last one shows where the cluster has ended up.
  const anchors =
    named.length > 0
      ? named
      : failure.nodes.flatMap((id) => steps.findLast(({ node }) => node === id) ?? []);
  const histories = [...new Set(anchors)].map((step) => listHistory(steps, step));
  const inTurns = (from: number, to: number) =>
    Array.from({ length: to - from }, (_, turn) =>
      histories.flatMap((history) => history[from + turn] ?? []),
    ).flat();
  const chosen = new Set([
    ...named,
    ...keySteps.flatMap((step) => findOriginalDelivery(steps, step) ?? []),
    ...inTurns(0, 2),
    ...keySteps.flatMap((step) => listFaults(steps, step)),
    ...at(keySteps.map(({ sentInStep: sentIn }) => sentIn)),
    ...anchors,
    ...inTurns(2, maxStepsTold),
  ]);
  const told = [...chosen].slice(0, maxStepsTold).map((step) => {
    const isInFull = keySteps.includes(step) || otherSides.includes(step);
    const matters = (field: string) =>
      named.includes(step) ||
      field === 'log' ||
      field === 'role' ||
      isEvidence(field, step, anchors);
    return {
      step: step.number,
      node: step.node ?? '',
      rows: isInFull ? buildFullStepRows(steps, step) : [buildShortStepRow(steps, step, matters)],
      isInFull,
      isSuspect: findSuspectSteps(failure, cause).includes(step.number),
    };
  });
  // One heartbeat says as much as three.
  const isRepeat = (step: ToldStep, place: number) =>
    place >= new Set(named).size &&
    byNumber.get(step.step)?.act.type === 'timeout' &&
    told
      .slice(0, place)
      .some(({ node, rows }) => node === step.node && isSameContentSafely(rows, step.rows));
  return told.filter((step, place) => !isRepeat(step, place));
}

/**
 * Whether the value that a step gives a field is still there in one of the `anchors`, the steps that the verdict is about, and may
 * decide in it. The verdict's facts have the standard fields that decide, but know none of a node's own.
 */
const isEvidence = (
  field: string,
  { node, number, after }: RecordedStep,
  anchors: readonly RecordedStep[],
) =>
  isCustomField(field) &&
  optionalFieldOf(after, field) !== undefined &&
  anchors.some(
    (anchor) =>
      anchor.node === node &&
      anchor.number > number &&
      isSameContentSafely(optionalFieldOf(anchor.before, field), optionalFieldOf(after, field)),
  );

/**
 * The earlier steps that made a node what it is, the latest first. Those that were the last to set some field come before the
 * rest, or a counter that grows with every heartbeat would crowd them out. A timeout counts even if it changes nothing, because
 * the node may have had to act on it.
 */
function listHistory(steps: readonly RecordedStep[], { node, number }: RecordedStep) {
  const seen = new Set<string>();
  const lastWriters: RecordedStep[] = [];
  const others: RecordedStep[] = [];
  const own = steps.filter((step) => node && step.node === node && step.number < number);
  for (const step of own.slice(-maxStepsOfHistory).reverse()) {
    const { act, event, lost } = step;
    const marks = [
      ...listChangedFields(step),
      ...(act.type === 'timeout' ? [`${act.timer} timer`] : []),
      ...(lost ? ['crash'] : act.type === 'deliver' ? [] : [event?.type ?? act.type]),
    ];
    if (marks.length > 0) (marks.every((mark) => seen.has(mark)) ? others : lastWriters).push(step);
    for (const mark of marks) seen.add(mark);
  }
  return [...lastWriters, ...others];
}

/** What the network did that a step can't show: the last loss of a message like its own, and the last change to the links. */
function listFaults(steps: readonly RecordedStep[], { number, envelope }: RecordedStep) {
  const earlier = steps.filter((step) => step.number < number);
  const { type, from, to } = envelope?.message ?? {};
  const loss = earlier.findLast(
    ({ act }) =>
      act.type === 'drop' &&
      act.message.type === type &&
      act.message.from === from &&
      act.message.to === to,
  );
  const links = earlier.findLast(({ act }) => ['partition', 'cut', 'heal'].includes(act.type));
  return [loss ?? [], links ?? []].flat();
}
