// Plays the acts of a recorded run (its deliveries, timeouts, and crashes) on any node. The stepper
// does so to show a lesson with a reader's code, to return to the step at which a reader makes a
// move, and to find out what a node prints, which a trace does not record.
//
// The nodes send their own messages. So an act may be impossible, such as the delivery of a message
// that was never sent, and it is then skipped.

import { clusterOptionsOf } from '../chapter/replay.ts';
import type { Chapter, TraceRecording } from '../chapter/scenario.ts';
import { listFaultProperties, recordRun } from '../chapter/scenario.ts';
import { createChecker } from '../checks/checker.ts';
import type { Property, Violation } from '../checks/property.ts';
import { describeViolationFacts } from '../checks/property.ts';
import { doesCheckApply } from '../checks/stakes.ts';
import type { Start } from '../cluster/cluster.ts';
import { ImpossibleAct } from '../cluster/network.ts';
import type { Run, RunOptions } from '../cluster/run.ts';
import { nodeStepOf } from '../cluster/run.ts';
import type { Step } from '../cluster/step.ts';
import type { World } from '../cluster/world.ts';
import type { NodeEvent, NodeId, NodeState, RaftNode, Saved } from '../node/contract.ts';
import { list } from '../trace/format-values.ts';
import type { Trace, TraceStep, TurningPoint } from '../trace/trace.ts';

/** Finds out what a user's code prints. */
export interface PrintCapture {
  /** Returns the lines that the node prints while it handles an event. */
  readonly printsIn?: ((state: NodeState, event: NodeEvent) => readonly string[]) | undefined;
  /** Returns the lines that the node prints in `init`. */
  readonly printsInInit?:
    | ((id: NodeId, peers: readonly NodeId[], saved?: Saved) => readonly string[])
    | undefined;
}

interface ReplayOptions extends Pick<RunOptions, 'properties' | 'timing'> {
  /** Replaces the recorded states, if the run starts from given states. */
  readonly start?: Start | undefined;
  /** When the election timers are due, by the number of steps so far. */
  readonly timersByStep?: readonly World['due'][];
  readonly capture?: PrintCapture;
  /** Ends the replay at the first exception. Stopping an endless loop takes seconds each time. */
  readonly endsAtError?: boolean;
}

/** If the caller goes on with `run`, then `trace` and the lists grow with it. */
export interface Replay extends TraceRecording {
  /** The first violation of each property, in the order of their steps. */
  readonly violations: readonly Violation[];
  /** A caption for each step in which a node has thrown, crashed, or been stopped. */
  readonly exceptions: readonly TurningPoint[];
  /** What the nodes have printed, by step. Step 0 is their start. */
  readonly prints: readonly (readonly string[])[];
  /** How many acts were impossible. */
  readonly skipped: number;
}

export function replayActs(recorded: Trace, node: RaftNode, options: ReplayOptions = {}): Replay {
  const { properties = [], start, timing, timersByStep = [], capture = {}, endsAtError } = options;

  // These fields tell what has happened to the recorded nodes.
  const { story: _story, violation: _violation, findings: _findings, ...header } = recorded.header;
  const runOptions = {
    ...clusterOptionsOf(header),
    ...(header.given && start && { start }),
    ...(timing && { timing }),
  };

  const violations: Violation[] = [];
  const exceptions: TurningPoint[] = [];
  const prints: (readonly string[])[] = [];
  let skipped = 0;

  const recording = recordRun(header, node, runOptions, (run) => {
    const { nodes } = run.cluster;
    prints.push(nodes.flatMap((id) => capture.printsInInit?.(id, peersOf(id, nodes)) ?? []));
    run.listen((step) => {
      prints.push(capturePrints(step, nodes, capture));
      if (step.error !== undefined) exceptions.push(buildErrorPoint(run.steps, step));
    });
    collectViolations(run, properties, violations);

    run.cluster.setElectionTimers(timersByStep[0]);
    for (const step of recorded.steps) {
      if (endsAtError && exceptions.length > 0) break;
      if (!attemptOnTime(run, step)) skipped++;
      run.cluster.setElectionTimers(timersByStep[run.steps]);
    }
  });
  return { ...recording, violations, exceptions, prints, skipped };
}

/** Returns whether the act was possible. */
function attemptOnTime(run: Run, { act, time }: TraceStep): boolean {
  const { cluster } = run;
  try {
    // The original may have had random delays. Make the message due just when it arrived there.
    const envelope = act.type === 'deliver' && cluster.find(act.message);
    if (envelope) cluster.delay(envelope, time - envelope.dueAt);

    cluster.advanceTo(time);
    run.act(act);
    return true;
  } catch (error) {
    if (error instanceof ImpossibleAct) return false;
    throw error;
  }
}

const peersOf = (id: NodeId, nodes: readonly NodeId[]) => nodes.filter((other) => other !== id);

/** Asks with the node's own objects. A state from a trace would still have any deleted field. */
function capturePrints(
  { act, before, event, diskBefore }: Step,
  nodes: readonly NodeId[],
  { printsIn, printsInInit }: PrintCapture,
): readonly string[] {
  if (act.type === 'restart') {
    const saved = act.disk === 'lost' ? undefined : diskBefore?.synced;
    return printsInInit?.(act.node, peersOf(act.node, nodes), saved) ?? [];
  }
  return before && event && printsIn ? printsIn(before, event) : [];
}

function buildErrorPoint(step: number, { node, error = '' }: Step): TurningPoint {
  // The message comes from the user's code, and must not control the terminal.
  const message = error.replace(/\p{Cc}+/gu, ' ');
  const sentence = /[.?]$/.test(message) ? message : `${message}.`;
  const says = `${sentence} So ${node} does nothing in this step.`;
  return { step, title: 'Your code fails', says };
}

/**
 * Adds the first violation of each property to `violations` as the run goes on. A run itself keeps
 * only one violation, so a second vote would hide the second leader that it leads to.
 */
function collectViolations(
  run: Run,
  properties: readonly Property[],
  violations: Violation[],
): void {
  const report = (violation: Violation) => {
    if (violations.every(({ property }) => property !== violation.property)) {
      violations.push(violation);
    }
  };
  // A property may be unable to read a faulty state. The other properties go on.
  const check = createChecker(properties, report, () => {});

  for (const node of run.cluster.nodes) check({ step: 0, node, state: run.stateOf(node) });
  run.listen((step) => {
    if (step.error !== undefined) return;
    const nodeStep = nodeStepOf(run.steps, step, run.cluster);
    if (nodeStep) check(nodeStep);
  });
}

/** Lists the properties that the grader holds against this node, in a chapter or an assignment. */
export function listGradedProperties(chapter: Chapter, node: RaftNode): Property[] {
  const exempt = chapter.rubric.checks.filter((check) => !doesCheckApply(check, node));
  return listFaultProperties(chapter).filter((property) =>
    exempt.every((check) => check.property !== property),
  );
}

/** A trace's header has room for one violation. An exception counts as one, too. */
export function findFirstViolation({ run, violations }: Replay): Violation | undefined {
  // A violation names two conflicting steps, and happens at the `later` one.
  const all = run.violation ? [run.violation, ...violations] : violations;
  return all.toSorted((one, other) => one.later.step - other.later.step).at(0);
}

/**
 * Most failed checks after the first are its echoes, so a later one is kept only if it is one of
 * the chapter's own properties.
 */
export const selectTellingViolations = (chapter: Chapter, { violations }: Replay): Violation[] =>
  violations.filter(
    ({ property }, position) =>
      position === 0 || chapter.properties.some(({ name }) => name === property),
  );

export const buildViolationPoint = (violation: Violation): TurningPoint => ({
  step: violation.later.step,
  title: `This breaks “${violation.property}”`,
  says: describeViolationFacts(violation),
});

/** Formats violations as in `“Log Matching” (Fig. 3) at step 7`. */
export const formatViolations = (violations: readonly Violation[]): string =>
  list(
    violations.map(
      ({ property, paper, later }) => `“${property}” (${paper}) at step ${later.step}`,
    ),
  );
