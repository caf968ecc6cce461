// A figure is an interactive run in a lesson. The lesson's Markdown asks for it with a "marker",
// which is a comment such as `<!-- picture: late-vote | try: Press Next. -->`. This file parses the
// marker, and defines the data that makes up a figure.

import type { Invitation, RuleSwitch } from '../../../../lib/chapter/invitation.ts';
import type { RunPosition } from '../run/address.ts';

export interface FigureMarker {
  readonly run: string;
  /** What to watch for while pressing Next. */
  readonly watchFor?: string | undefined;
  /** The switch that turns a rule off, from `teaching/invitations.ts` of the run's chapter. */
  readonly rule?: RuleSwitch | undefined;
}

/** A run, with what its lesson adds to it. */
export interface Figure {
  /** The unchanged run, at the step where the figure opens. */
  readonly original: RunPosition;
  /** Undefined for a run outside a lesson. */
  readonly marker?: FigureMarker | undefined;
  /** An experiment that the figure suggests to the reader. */
  readonly invitation?: Invitation | undefined;
}

/** Parses the text after `picture:`, such as `late-vote | try: Press Next.`, or throws. */
export function parseFigureMarker(argument: string): FigureMarker {
  const [, run, watchFor] = /^(\S+)(?: \| try: ([^|]+))?$/.exec(argument.trim()) ?? [];
  if (!run) {
    throw new Error(
      `expected the name of a run, optionally followed by “ | try: …”, but got “${argument}”`,
    );
  }
  return { run, watchFor };
}
