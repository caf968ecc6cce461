// The errors that loading or stepping a submission can throw.

/** A line in one of the submission's files, from 1. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
}

/** The submission's code has thrown or crashed. */
export class ThrownError extends Error {
  /** The frames in its own files, the innermost first. */
  readonly locations: readonly SourceLocation[];

  constructor(message: string, places: readonly SourceLocation[]) {
    super(message);
    this.locations = places;
  }
}

/** A program has ended instead of answering. */
export interface ProgramCrash extends Pick<ThrownError, 'locations'> {
  readonly during: 'start' | 'step';
  readonly says: string;
}

/** The submission cannot be loaded. The message is for its author. */
export class ProgramError extends Error {
  readonly location: SourceLocation | undefined;
  /** What it uses and must not, such as `Date`, if that is the reason. */
  readonly refused: string | undefined;

  constructor(message: string, place?: SourceLocation, refused?: string) {
    super(message);
    this.location = place;
    this.refused = refused;
  }
}

/** The node cannot keep the contract at all, so nothing else is judged. */
export class ContractError extends Error {}

/** This computer gives the sandbox no memory. That says nothing about the submission, so it must not become a grade. */
export class HostMemoryError extends Error {}

/** How a message names a limit: `more than 300,000 characters`. */
export const formatOverLimit = (limit: number, unit: string): string =>
  `more than ${limit.toLocaleString('en')} ${unit}`;

/** Filling the memory takes long, so a node that has done it this often is not asked again. */
export const maxStepsOutOfMemory = 5;

/** The node was stopped at a limit of time, memory, or size. */
export class LimitError extends Error {
  /** Whether it has used up what all of its steps together may use, so that it will never answer again. */
  readonly isFinal: boolean;
  /** Whether the clock stopped it, and not a count, so that another machine might not have. */
  readonly wasTooSlow: boolean;
  /** Where it was stopped, if that is known: the frames in its own files, the innermost first. */
  locations: readonly SourceLocation[] = [];

  constructor(message: string, { isFinal = false, wasTooSlow = false } = {}) {
    super(message);
    this.isFinal = isFinal;
    // A final error ends a test, and tape would print the sandbox's frames.
    if (isFinal) this.stack = `The node has used up its limits: ${message}`;
    this.wasTooSlow = wasTooSlow;
  }
}
