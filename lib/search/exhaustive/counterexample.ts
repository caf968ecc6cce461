// Turns the state at which a search found a violation back into a run of a real cluster, which confirms the violation.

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
 * The steps through these states, which stand for others that differ in names, and then the step that violates the
 * property.
 */
export function reconstructSearchSteps(
  space: StateSpace,
  nodes: readonly NodeId[],
  states: readonly Int32Array[],
  property: string,
): SearchStep[] {
  const now = Int32Array.from(space.start);
  const stepWhere = (isWanted: (violated?: string) => boolean): SearchStep => {
    let found: SearchStep | undefined;
    const after = Int32Array.from(now);
    const see = (place: number, event: number, violated?: string) => {
      if (found || !isWanted(violated)) return;
      found = { node: nodes[place] ?? '', event: space.localSteps.nodeSteps.events.value(event) };
      after.set(space.reached);
    };
    space.expand(now, { reach: see, violate: see });
    if (!found) throw new Error('the search cannot repeat a step');
    now.set(after);
    return found;
  };
  return [
    ...states.map((wanted) =>
      stepWhere(
        (violated) => violated === undefined && space.next.every((word, at) => word === wanted[at]),
      ),
    ),
    stepWhere((violated) => violated === property),
  ];
}

/** Carries out the steps in a cluster. */
export function replaySearchSteps(problem: SearchProblem, steps: readonly SearchStep[]): Run {
  // A message that is sent once and arrives twice must be duplicated before it first arrives.
  const duplicated = new Set<number>();
  for (;;) {
    const run = new Run(problem.node, problem);
    const missing = follow(run, steps, duplicated);
    if (missing === undefined) return run;
    duplicated.add(missing);
  }
}

/** Carries out the steps. If a message is missing, returns the step before which it must be duplicated. */
function follow(
  run: Run,
  steps: readonly SearchStep[],
  duplicated: ReadonlySet<number>,
): number | undefined {
  const arrivals = new Map<string, number>();
  for (const [index, { node, event }] of steps.entries()) {
    const { handles, crashAfter } = event;
    if (handles && isMessage(handles)) {
      const key = canonical(handles);
      const envelope = run.cluster.inFlight.find(({ message }) => canonical(message) === key);
      if (!envelope) return arrivals.get(key);
      arrivals.set(key, index);
      const message = run.cluster.addressOf(envelope);
      if (duplicated.has(index)) run.act({ type: 'duplicate', message });
      if (crashAfter !== undefined) run.crashAfter(crashAfter);
      run.act({ type: 'deliver', message });
    } else if (handles) {
      if (crashAfter !== undefined) run.crashAfter(crashAfter);
      letHappen(run, node, handles);
    }
    if (run.violation || (handles && crashAfter === undefined)) continue;
    if (run.cluster.isUp(node)) run.crash(node);
    run.restart(node);
  }
  return undefined;
}

function letHappen(run: Run, node: NodeId, event: LocalEvent): Step {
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
