// The faults that a stress run can have, and how `--faults` names them.

import { requireByName } from '../../lib/terminal/flags.ts';

/**
 * Add a new one at the end, and record it, or the judge may blame a correct program for its effects. Released seeds must keep their
 * runs, so draw no random number (even `r.chance(0)` draws one), start no goroutine, and set no timer unless the fault is on.
 */
export const allFaults = [
  'drop',
  'delay',
  'duplicate',
  'partition',
  'pause',
  'kill',
  'restart',
] as const;

export type Fault = (typeof allFaults)[number];

/** Most programs for Maelstrom have no disk, and a node that forgets breaks Raft at once. */
export const defaultStressFaults: readonly Fault[] = allFaults.filter(
  (fault) => fault !== 'restart',
);

/** Reads `all`, `none`, or a list with commas. Throws UsageError. */
export function parseFaultList(text: string): readonly Fault[] {
  const sets = [
    ...allFaults.map((name) => ({ name, faults: [name] })),
    { name: 'all', faults: allFaults },
    { name: 'none', faults: [] },
  ];
  const chosen = text
    .split(',')
    .flatMap((name): readonly Fault[] => requireByName(name.trim(), sets, 'fault').faults);
  return allFaults.filter((fault) => chosen.includes(fault));
}
