// Replays a trace (a recorded run) on another implementation of Raft. The replay repeats the
// trace's acts, such as "deliver A's RequestVote to B", but the nodes send their own messages.
// `replayBehavior` asks only whether the run ends the same way, while `findReplayMismatch` demands
// that every step is the same.

import type { Property, Violation } from '../checks/property.ts';
import { Run } from '../cluster/run.ts';
import type { FieldDifference } from '../node/canonical.ts';
import { differences } from '../node/canonical.ts';
import type { RaftNode } from '../node/contract.ts';
import type { Trace, TraceStep } from '../trace/trace.ts';
import { computeStatesByStep } from '../trace/trace.ts';
import type { Mismatch } from '../trace/mismatch.ts';
import { findValueMismatch } from '../trace/mismatch.ts';
import type { ClusterOptions } from '../cluster/cluster.ts';
import { recordRun } from './scenario.ts';

interface Behavior {
  readonly violation: Violation | undefined;
  /** The fields that ended with another value than the trace's outcome lists. */
  readonly unreached: readonly (FieldDifference & { readonly node: string })[];
  /** The steps whose acts were impossible, for example because the message was never sent. */
  readonly skipped: readonly TraceStep[];
}

/** Returns the options that recreate the cluster in which a recorded run began. */
export function clusterOptionsOf(header: Trace['header']): ClusterOptions {
  const { nodes, given: startsFromGivenStates, initial, clockRates } = header;
  return {
    nodes,
    ...(startsFromGivenStates && { start: initial }),
    ...(clockRates && { clockRates }),
  };
}

/** Another implementation may need more messages to reach the outcome. These rounds suffice. */
const maxExtraRounds = 12;

export function replayBehavior(
  { header, steps }: Trace,
  implementation: RaftNode,
  properties: readonly Property[],
): Behavior {
  const run = new Run(implementation, { ...clusterOptionsOf(header), properties });
  const skipped: TraceStep[] = [];
  for (const step of steps) {
    const wasPossible = run.attempt(step.act);
    if (!wasPossible) skipped.push(step);
  }

  const listUnreached = () =>
    Object.entries(header.outcome.nodes).flatMap(([node, fields]) =>
      differences(fields, run.stateOf(node)).map((difference) => ({ node, ...difference })),
    );
  for (let round = 0; round < maxExtraRounds && listUnreached().length > 0; round++) {
    playHeartbeatRound(run);
  }

  return { violation: run.violation, unreached: listUnreached(), skipped };
}

/** Delivers every message that can arrive, and then lets each leader send heartbeats. */
function playHeartbeatRound(run: Run): void {
  run.deliverAll();
  for (const node of run.cluster.nodes) {
    if (run.stateOf(node).role === 'leader') {
      run.attempt({ type: 'timeout', node, timer: 'heartbeat' });
    }
  }
}

/**
 * Finds the first state, message, or effect that is not as recorded. An exception counts as a
 * mismatch in the field `error`.
 */
export function findReplayMismatch(trace: Trace, node: RaftNode): Mismatch | undefined {
  const { header, steps } = trace;
  const statesByStep = computeStatesByStep(trace);

  // A step that throws is recorded as a step that does nothing. So if the trace shows a failure, an
  // exception in the replay may be just what happened in the original run.
  const recordedFailure = header.violation ?? header.findings ?? header.outcome.violates;
  const mayHaveThrown = recordedFailure !== undefined;

  let stepNumber = 0;
  try {
    // The recording starts empty, and grows with each call of `run.act` below.
    const { trace: replay, run } = recordRun(header, node, clusterOptionsOf(header), () => {});
    const initialMismatch = findValueMismatch(0, header.initial, replay.header.initial, 'initial');
    if (initialMismatch) return initialMismatch;

    for (const recorded of steps) {
      const stateBefore = statesByStep[stepNumber]?.[recorded.node ?? ''];
      stepNumber++;

      const { error } = run.act(recorded.act);
      const mismatch = findValueMismatch(
        stepNumber,
        pickComparedFields(stateBefore, recorded),
        pickComparedFields(stateBefore, replay.steps.at(-1)),
      );
      const isErrorAsRecorded = mayHaveThrown && !mismatch;
      if (error !== undefined && !isErrorAsRecorded) return toErrorMismatch(stepNumber, error);
      if (mismatch) return mismatch;
    }
    return undefined;
  } catch (error) {
    // `run.act` returns a node's own errors, but throws if the recorded act is impossible.
    return toErrorMismatch(stepNumber, error instanceof Error ? error.message : String(error));
  }
}

function toErrorMismatch(step: number, message: string): Mismatch {
  return { step, field: 'error', recorded: undefined, replayed: message };
}

/** Leaves out times, notes, and the names of rules, because they are not what a node does. */
function pickComparedFields(stateBefore: object | undefined, step: Partial<TraceStep> = {}) {
  return {
    node: step.node,
    event: step.event,
    state: { ...stateBefore, ...step.changed },
    effects: step.effects,
    message: step.message,
    copy: step.copy,
    others: step.others,
  };
}

/** Returns the number of the first step that differs, or 0 if the initial states differ. */
export function findMismatchStep(trace: Trace, node: RaftNode): number | undefined {
  return findReplayMismatch(trace, node)?.step;
}
