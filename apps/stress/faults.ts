// The kinds of faults that a stress run can cause, and the parser for the `--faults` flag.

import { requireByName } from '../../lib/terminal/flags.ts';

/**
 * Add a new fault at the end, and record it when it happens, or the judge may blame a correct
 * program for its effects. Released seeds must keep their runs, so unless the fault is on, draw no
 * random number (even `r.chance(0)` draws one), start no goroutine, and set no timer.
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

/**
 * `restart` is off by default: most programs for the Maelstrom test bench have no disk, and a node
 * that forgets its state breaks Raft at once.
 */
export const defaultStressFaults: readonly Fault[] = allFaults.filter(
  (fault) => fault !== 'restart',
);

/** Parses `all`, `none`, or a list such as `drop,delay`. Throws UsageError. */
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
