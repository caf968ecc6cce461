// What a lesson adds to a run to make it a figure. Reads the marker `picture`, which names the run, and what to watch for.

import type { Invitation, RuleSwitch } from '../../../../lib/chapter/invitation.ts';
import type { RunPosition } from '../run/address.ts';

export interface FigureMarker {
  readonly run: string;
  /** What to watch for while pressing Next. */
  readonly watchFor?: string | undefined;
  /** The switch that the run's chapter has for it, in `teaching/invitations.ts`. */
  readonly rule?: RuleSwitch | undefined;
}

/** A run, with what its lesson adds to it. */
export interface Figure {
  /** The run as it was recorded, where it gets interesting. */
  readonly original: RunPosition;
  readonly marker?: FigureMarker | undefined;
  readonly invitation?: Invitation | undefined;
}

/** `argument` is what follows `picture:`, as in `late-vote | try: Press Next.` Throws if it makes no sense. */
export function parseFigureMarker(argument: string): FigureMarker {
  const [, run, watchFor] = /^(\S+)(?: \| try: ([^|]+))?$/.exec(argument.trim()) ?? [];
  if (!run) throw new Error(`expected a run, and at most “ | try: …”, but got ${argument}`);
  return { run, watchFor };
}
