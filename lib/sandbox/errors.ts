// Why a submission has no answer, apart from what its own code throws.

/** The submission cannot be loaded. The message is for its author. */
export class ProgramError extends Error {
  readonly place: { readonly file: string; readonly line: number } | undefined;

  constructor(message: string, place?: ProgramError['place']) {
    super(message);
    this.place = place;
  }
}

/** The node cannot keep the contract at all, so nothing else is judged. */
export class ContractError extends Error {}

/** The node was stopped at a limit of time, memory, or size. */
export class LimitError extends Error {
  /** Whether it has used up what all of its steps together may use, so that it will never answer again. */
  readonly isFinal: boolean;

  constructor(message: string, { isFinal = false } = {}) {
    super(message);
    this.isFinal = isFinal;
  }
}
