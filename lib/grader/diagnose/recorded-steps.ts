// Records the steps of a failing run, follows its messages from sender to receiver, and names the steps that may be at fault.

import { withStartOnDisk } from '../../chapter/start.ts';
import { Run } from '../../cluster/run.ts';
import type { Step } from '../../cluster/step.ts';
import type { Effect, RaftNode } from '../../node/contract.ts';
import type { Schedule } from '../../search/shorten.ts';
import type { Failure } from '../judge/verdict.ts';
import type { Cause } from './evidence.ts';

export interface RecordedStep extends Step {
  /** The step's number in the run, from 1. */
  readonly number: number;
  /** The step that sent the message which this one delivers, drops, or duplicates. */
  readonly sentInStep: number | undefined;
  /** The effects as the node spelled them. */
  readonly returned?: readonly Effect[] | null | undefined;
}

/** Replays a run up to its end, or its first exception. */
export function recordSteps(node: RaftNode, { nodes, start, acts }: Schedule): RecordedStep[] {
  let returned: RecordedStep['returned'];
  const recording: RaftNode = {
    init: (...given) => node.init(...given),
    step(state, event) {
      const result = node.step(state, event);
      // A program's null is already a list here, because users of the API rely on that.
      returned = 'hadNullEffects' in result ? null : result.effects;
      return result;
    },
  };
  const run = new Run(withStartOnDisk(start, recording), { nodes });
  const steps: RecordedStep[] = [];
  const senders = new Map<object | undefined, number>();
  run.listen((step) => {
    const sentIn = senders.get(step.envelope?.message);
    steps.push({ ...step, number: run.steps, sentInStep: sentIn, returned });
    returned = undefined;
    for (const { message } of step.sent ?? []) senders.set(message, run.steps);
  });
  for (const act of acts) if (steps.at(-1)?.error === undefined) run.attempt(act);
  return steps;
}

/** The step in which the sender of a request receives the reply to it. */
export const findReceiptOfReply = (steps: readonly RecordedStep[], request: RecordedStep) =>
  steps.find(
    ({ node, sentInStep: sentIn }) =>
      node !== undefined && node === request.envelope?.message.from && sentIn === request.number,
  );

/**
 * The numbers of the steps that may be at fault, the likelier one first. Two steps are the two sides of one exchange, or a broken
 * requirement and a later throw, which need not follow from it.
 */
export function findSuspectSteps(failure: Failure, cause: Cause | undefined): number[] {
  if (cause?.foundBy === 'line' && !cause.isInSubmission && failure.kind === 'throw') {
    return [cause.step, failure.violation.later.step];
  }
  if (cause) return [cause.step, cause.isInSubmission ? [] : (cause.line?.otherStep ?? [])].flat();
  return failure.kind === 'miss' ? [] : [failure.violation.later.step];
}

/** The suspects, or else the request and the reply that repeat in a stall. Those are evidence, but as often correct as not. */
export function findKeySteps(
  steps: readonly RecordedStep[],
  failure: Failure,
  cause: Cause | undefined,
): number[] {
  if (cause || failure.kind !== 'miss') return findSuspectSteps(failure, cause);
  const request = steps.find(({ number }) => number === failure.standstill?.facts.at(-1)?.step);
  return request ? [request.number, findReceiptOfReply(steps, request)?.number ?? []].flat() : [];
}
