// Tracks the disk faults of a run from step to step, so that a picture can show them for as long as
// they last. A step mentions a fault only when it begins, so its end is inferred here.

import type { World } from '../../cluster/world.ts';
import type { NodeId, Saved } from '../../node/contract.ts';
import type { StepSummary } from './step-summary.ts';

export type DiskFault =
  /** A write has begun, but is not durable yet. */
  | {
      readonly type: 'stalls';
      readonly sinceMs: number;
      /** What was durable before the stalled write. */
      readonly safe: Saved;
      /** The ids of the messages that wait for the write. */
      readonly held: readonly number[];
    }
  /**
   * - `destroyed`: the node is down, and its disk is gone.
   * - `lost`: the node has restarted on a new, empty disk.
   * - `forced`: an operator has edited the disk to make the node the only voter.
   */
  | { readonly type: 'destroyed' | 'lost' | 'forced' };

export type DiskFaults = Readonly<Record<NodeId, DiskFault>>;

const isInFlight = ({ inFlight }: World, id: number) => inFlight.some((each) => each.id === id);

/** Returns the faults after a step: those that persist, and any that the step's node begins. */
export function updateDiskFaults(
  faults: DiskFaults,
  { act, node, disk }: StepSummary,
  before: World,
  after: World,
): DiskFaults {
  const persists = ([owner, fault]: [NodeId, DiskFault]) => {
    if (fault.type === 'destroyed') return after.down.has(owner);
    // A new or edited disk stays that way until another fault replaces it.
    if (fault.type !== 'stalls') return true;

    // The write has finished if its node acts again, or if a held message has arrived or was lost.
    const hasFinished = owner === node || fault.held.some((id) => !isInFlight(after, id));
    return !hasFinished;
  };
  const ongoing = Object.fromEntries(Object.entries(faults).filter(persists));

  if (node === undefined) return ongoing;

  // A restart reports `lost` or `forced` in its act. The step's own `disk` reports the other two.
  if (act.type === 'restart' && act.disk) return { ...ongoing, [node]: { type: act.disk } };
  if (disk === 'destroyed') return { ...ongoing, [node]: { type: disk } };
  if (disk !== 'stalls') return ongoing;

  // The messages that this step has sent are the ones that wait for its write.
  const held = after.inFlight.map(({ id }) => id).filter((id) => !isInFlight(before, id));
  const safe = before.disks?.[node] ?? {};
  return { ...ongoing, [node]: { type: disk, sinceMs: after.time, safe, held } };
}
