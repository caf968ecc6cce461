// The exhaustive search works on compact states, and remembers only which state led to which. When
// it finds a violation, this file recovers the steps between those states, and replays them in a
// simulated cluster. That confirms the violation, and yields a run that can be shown to a reader.

import { Run } from '../../cluster/run.ts';
import type { Step } from '../../cluster/step.ts';
import { canonical } from '../../node/canonical.ts';
import type { LocalEvent, NodeId } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import type { SearchEvent } from './node-steps.ts';
import type { SearchProblem } from './problem.ts';
import type { StateSpace } from './state-space.ts';

/** One step of a search. */
export interface SearchStep {
  readonly node: NodeId;
  readonly event: SearchEvent;
}

/**
 * Finds the steps that lead from the start through the states of `path`, and then a step that
 * violates `property`. The path holds canonical states (see symmetry.ts), whose nodes may be
 * renamed at each step. So this follows the actual states, and compares their canonical forms with
 * the path.
 */
export function reconstructSearchSteps(
  space: StateSpace,
  nodes: readonly NodeId[],
  path: readonly Int32Array[],
  property: string,
): SearchStep[] {
  const current = Int32Array.from(space.start);

  /** Advances `current` by the first possible step that `isWanted` accepts. */
  const takeStep = (isWanted: (violated?: string) => boolean): SearchStep => {
    let step: SearchStep | undefined;
    const after = Int32Array.from(current);

    // `expand` calls this for every possible step, with a property's name if the step violates it.
    // Otherwise, `space.reached` holds the new state, and `space.next` its canonical form, but only
    // during the call.
    const consider = (position: number, eventId: number, violated?: string) => {
      if (step || !isWanted(violated)) return;
      const event = space.localSteps.nodeSteps.events.value(eventId);
      step = { node: nodes[position] ?? '', event };
      after.set(space.reached);
    };
    space.expand(current, { reach: consider, violate: consider });
    if (!step) throw new Error('the search cannot repeat a step');
    current.set(after);
    return step;
  };

  const steps: SearchStep[] = [];
  for (const target of path) {
    const isAtTarget = () => space.next.every((id, column) => id === target[column]);
    steps.push(takeStep((violated) => violated === undefined && isAtTarget()));
  }
  steps.push(takeStep((violated) => violated === property));
  return steps;
}

/**
 * Plays a search's steps in a simulated cluster. In the search, a message can arrive many times,
 * but in a cluster, it must be duplicated before it is delivered. So whenever a message is missing,
 * the replay starts over, and duplicates that message at its previous delivery.
 */
export function replaySearchSteps(problem: SearchProblem, steps: readonly SearchStep[]): Run {
  const duplicateAt = new Set<number>();
  for (;;) {
    const run = new Run(problem.node, problem);
    const stepToDuplicate = tryReplay(run, steps, duplicateAt);
    if (stepToDuplicate === undefined) return run;
    duplicateAt.add(stepToDuplicate);
  }
}

/** Plays the steps. If a message is missing, returns the position of its previous delivery. */
function tryReplay(
  run: Run,
  steps: readonly SearchStep[],
  duplicateAt: ReadonlySet<number>,
): number | undefined {
  const lastDeliveries = new Map<string, number>();
  for (const [position, { node, event }] of steps.entries()) {
    // The node handles a message or a local event, and may crash after `crashAfter` of its effects.
    // A step that handles nothing is just a crash. A restart follows every crash.
    const { handles, crashAfter } = event;
    if (handles && isMessage(handles)) {
      const key = canonical(handles);
      const envelope = run.cluster.inFlight.find(({ message }) => canonical(message) === key);
      if (!envelope) return lastDeliveries.get(key);
      lastDeliveries.set(key, position);

      const message = run.cluster.addressOf(envelope);
      if (duplicateAt.has(position)) run.act({ type: 'duplicate', message });
      if (crashAfter !== undefined) run.crashAfter(crashAfter);
      run.act({ type: 'deliver', message });
    } else if (handles) {
      if (crashAfter !== undefined) run.crashAfter(crashAfter);
      triggerLocalEvent(run, node, handles);
    }

    const includesCrash = !handles || crashAfter !== undefined;
    if (includesCrash && !run.violation) {
      if (run.cluster.isUp(node)) run.crash(node);
      run.restart(node);
    }
  }
  return undefined;
}

function triggerLocalEvent(run: Run, node: NodeId, event: LocalEvent): Step {
  switch (event.type) {
    case 'ElectionTimeout':
      return run.timeout(node);
    case 'HeartbeatTimeout':
      return run.timeout(node, 'heartbeat');
    case 'ContactTimeout':
      return run.timeout(node, 'contact');
    case 'ClientRequest':
      return run.request(node, event.command);
    case 'ChangeConfiguration':
      return run.change(node, ...event.voters);
    case 'TransferLeadership':
      return run.transfer(node, event.target);
  }
}
