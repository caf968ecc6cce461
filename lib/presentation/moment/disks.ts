// Follows what has gone wrong with the disks.

import type { World } from '../../cluster/world.ts';
import type { NodeId, Saved } from '../../node/contract.ts';
import type { StepSummary } from './step-summary.ts';

export type DiskFault =
  | {
      readonly type: 'stalls';
      readonly sinceMs: number;
      /** What was safe before the write that is not done. */
      readonly safe: Saved;
      /** The ids of the messages that wait for it. */
      readonly held: readonly number[];
    }
  /** A node that has `lost` its disk runs on a new one. */
  | { readonly type: 'destroyed' | 'lost' | 'forced' };

export type DiskFaults = Readonly<Record<NodeId, DiskFault>>;

export function updateDiskFaults(
  faults: DiskFaults,
  { act, node, disk }: StepSummary,
  before: World,
  after: World,
): DiskFaults {
  const isIn = ({ inFlight }: World, id: number) => inFlight.some((each) => each.id === id);
  const lasts = ([owner, fault]: [NodeId, DiskFault]) =>
    fault.type === 'stalls'
      ? owner !== node && fault.held.every((id) => isIn(after, id))
      : fault.type !== 'destroyed' || after.down.has(owner);
  const left = Object.fromEntries(Object.entries(faults).filter(lasts));
  if (node === undefined) return left;
  if (act.type === 'restart' && act.disk) return { ...left, [node]: { type: act.disk } };
  if (disk === 'destroyed') return { ...left, [node]: { type: disk } };
  if (disk !== 'stalls') return left;
  const held = after.inFlight.map(({ id }) => id).filter((id) => !isIn(before, id));
  const safe = before.disks?.[node] ?? {};
  return { ...left, [node]: { type: disk, sinceMs: after.time, safe, held } };
}
