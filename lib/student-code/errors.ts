// The errors that loading or stepping a student's node can throw. Their classes let the grader tell
// a bug in a step from code that doesn't load, an exceeded limit, or a problem of this computer.

/** A line in one of the submission's files, counted from 1. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
}

/** The submission's code has thrown or crashed. */
export class ThrownError extends Error {
  /** The stack frames in the submission's files, the innermost first. */
  readonly locations: readonly SourceLocation[];

  constructor(message: string, locations: readonly SourceLocation[]) {
    super(message);
    this.locations = locations;
  }
}

/** Describes how a node that runs as a process has ended instead of answering. */
export interface ProgramCrash extends Pick<ThrownError, 'locations'> {
  readonly during: 'start' | 'step';
  readonly says: string;
}

/** The submission cannot be loaded. The message is for its author. */
export class ProgramError extends Error {
  readonly location: SourceLocation | undefined;
  /** The forbidden global, such as `Date`, whose use kept the submission from loading. */
  readonly refused: string | undefined;

  constructor(message: string, location?: SourceLocation, refused?: string) {
    super(message);
    this.location = location;
    this.refused = refused;
  }
}

/** The node is so far from the required interface or protocol that nothing else is judged. */
export class ContractError extends Error {}

/**
 * This computer gives the sandbox no memory. That says nothing about the submission, so it must not
 * become a grade.
 */
export class HostMemoryError extends Error {}

/** Formats a limit for a message: `more than 300,000 characters`. */
export const formatOverLimit = (limit: number, unit: string): string =>
  `more than ${limit.toLocaleString('en')} ${unit}`;

/** Running out of memory is slow, so a node gets no more requests after this many such steps. */
export const maxStepsOutOfMemory = 5;

/**
 * The node was stopped at a limit of time, memory, or size. The error names no line: a budget can
 * run out in correct code, and QuickJS reports a loop's jump at the line before the loop.
 */
export class LimitError extends Error {
  /** Whether the node has used up what all its steps together may use, and answers no more. */
  readonly isFinal: boolean;
  /** Whether the clock or a kill stopped the node, and not a count, so that a retry may pass. */
  readonly wasTooSlow: boolean;
  /** Whether a call was stopped before it returned, as happens to an endless loop. */
  readonly mayBeLoop: boolean;

  constructor(message: string, { isFinal = false, wasTooSlow = false, mayBeLoop = false } = {}) {
    super(message);
    this.isFinal = isFinal;
    // A final error ends a test, and the test library, tape, would print the sandbox's frames.
    if (isFinal) this.stack = `The node has exceeded its limits: ${message}`;
    this.wasTooSlow = wasTooSlow;
    this.mayBeLoop = mayBeLoop;
  }
}

export function describeStoppedStep({ message, mayBeLoop }: LimitError): string {
  const sentence = `The grader stops a step because ${message}.`;
  return mayBeLoop ? `${sentence} Is there an endless loop?` : sentence;
}
