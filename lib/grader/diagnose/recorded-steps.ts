// Prepares a failing run for display. It records the run's steps, links each message to the step
// that sent it, and picks the steps to point out. A `Cause` is the step and the rule that the
// diagnosis blames for the failure, if it has found any.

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
  /**
   * The number of the step that sent the message which this step delivers, drops, or duplicates.
   */
  readonly sentInStep: number | undefined;
  /** The effects exactly as the node returned them. */
  readonly returned?: readonly Effect[] | null | undefined;
}

/** Replays a run up to its end, or its first exception. */
export function recordSteps(node: RaftNode, { nodes, start, acts }: Schedule): RecordedStep[] {
  // A run's steps don't keep the effects as they were returned. So the node's wrapper leaves them
  // here, and the listener below, which is called right after each step, picks them up.
  let returned: RecordedStep['returned'];
  const recordingNode: RaftNode = {
    init: (...args) => node.init(...args),
    step(state, event) {
      const result = node.step(state, event);
      // If a program answers with `effects: null`, its adapter substitutes a list, on which users
      // of the API rely. This flag preserves the original answer.
      returned = 'hadNullEffects' in result ? null : result.effects;
      return result;
    },
  };

  const run = new Run(withStartOnDisk(start, recordingNode), { nodes });
  const steps: RecordedStep[] = [];
  const sendingSteps = new Map<object | undefined, number>();
  run.listen((step) => {
    const sentInStep = sendingSteps.get(step.envelope?.message);
    steps.push({ ...step, number: run.steps, sentInStep, returned });
    returned = undefined;
    for (const { message } of step.sent ?? []) sendingSteps.set(message, run.steps);
  });

  for (const act of acts) {
    if (steps.at(-1)?.error !== undefined) break;
    run.attempt(act);
  }
  return steps;
}

/** Given the step that delivers a request, finds the step in which its sender gets the reply. */
export function findReceiptOfReply(steps: readonly RecordedStep[], request: RecordedStep) {
  const requester = request.envelope?.message.from;
  if (requester === undefined) return undefined;
  return steps.find(({ node, sentInStep }) => node === requester && sentInStep === request.number);
}

/** Returns the numbers of at most two steps that may be at fault, the likelier step first. */
export function findSuspectSteps(failure: Failure, cause: Cause | undefined): number[] {
  // Without a cause, suspect the step that completes the violation. A missed goal has no such step.
  if (!cause) return failure.kind === 'miss' ? [] : [failure.violation.later.step];

  // The diagnosis has found the very code that is wrong, so there is no second suspect.
  if (cause.isInSubmission) return [cause.step];

  // 'line' means that the cause is only the first step to violate a requirement of the paper. An
  // exception need not follow from that, so the step that throws is a suspect, too.
  if (cause.foundBy === 'line' && failure.kind === 'throw') {
    return [cause.step, failure.violation.later.step];
  }

  // The fault may lie with either side of an exchange of messages.
  const sendingStep = cause.line?.otherStep;
  return sendingStep === undefined ? [cause.step] : [cause.step, sendingStep];
}

/**
 * Returns the suspect steps. For a missed goal without a cause, returns the steps that deliver the
 * request and the reply that keep repeating. Those steps are evidence, but are often correct.
 */
export function findKeySteps(
  steps: readonly RecordedStep[],
  failure: Failure,
  cause: Cause | undefined,
): number[] {
  if (cause || failure.kind !== 'miss') return findSuspectSteps(failure, cause);

  // The last fact about a standstill is the first delivery of the request that repeats.
  const firstRepeatedStep = failure.standstill?.facts.at(-1)?.step;
  const request = steps.find(({ number }) => number === firstRepeatedStep);
  if (!request) return [];
  const reply = findReceiptOfReply(steps, request);
  return reply ? [request.number, reply.number] : [request.number];
}
