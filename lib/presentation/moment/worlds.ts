// Rebuilds the state of the whole cluster (a "world") before the first step of a recorded run and
// after each step. It needs only the recording, so a run can be drawn without running its nodes.

import { SimulatedNetwork } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import type { Trace } from '../../trace/trace.ts';
import {
  computeDisksByStep,
  computeDownNodesByStep,
  computeInFlightByStep,
  memoizePerTrace,
  computeStatesByStep,
} from '../../trace/trace.ts';
import { deriveElectionTimers } from './timers.ts';

export const listTraceWorlds = memoizePerTrace((trace): readonly World[] => {
  const { nodes } = trace.header;
  const down = computeDownNodesByStep(trace);
  const inFlight = computeInFlightByStep(trace);
  const disks = computeDisksByStep(trace);
  const cuts = computeCutLinksByStep(trace);
  const timers = deriveElectionTimers(trace);
  return computeStatesByStep(trace).map((states, step) => ({
    nodes,
    time: trace.steps[step - 1]?.time ?? 0,
    states,
    down: down[step] ?? new Set(),
    cut: cuts[step] ?? new Set(),
    due: timers[step] ?? {},
    disks: Object.fromEntries(nodes.map((node) => [node, disks[step]?.[node]?.synced ?? {}])),
    inFlight: inFlight[step] ?? [],
  }));
});

/** Replays the network's changes, and returns the cut links at the start and after each step. */
function computeCutLinksByStep({ header: { nodes }, steps }: Trace): ReadonlySet<string>[] {
  const network = new SimulatedNetwork();
  const after = steps.map(({ act }) => {
    if (act.type === 'heal') network.heal();
    if (act.type === 'cut') network.cut(act.from, act.to);
    if (act.type === 'partition') {
      // A trace from a real system's log may leave some nodes out of the groups.
      const groupedNodes = act.groups.flat().filter((node) => nodes.includes(node));
      network.partition(groupedNodes, act.groups);
    }
    return new Set(network.cutLinks);
  });
  return [new Set(), ...after];
}
